// Whether the browser is about to print. It doesn't wait for a download or a timer then.

export const PRINT_EVENTS = ["beforeprint", "afterprint"];

let latest = "";
for (const type of PRINT_EVENTS) globalThis.addEventListener?.(type, () => (latest = type));

export const isPrinting = () => latest === "beforeprint";
