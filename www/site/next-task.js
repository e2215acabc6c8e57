/** Ends the current task, so that the browser can handle input between two pieces of long work. */
export const nextTask = () => new Promise((resolve) => setTimeout(resolve));
