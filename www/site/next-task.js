/** Ends the current task, so that the browser can draw and handle input before the work goes on. */
export const nextTask = () => new Promise((resolve) => setTimeout(resolve));
