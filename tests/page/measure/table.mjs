// Prints the costs of the features, and marks those that are over a limit.

/** The longest that a task may block the page. */
const MAX_TASK_MS = 200;
/** The most that ten times the input may multiply the time and the memory. */
const MAX_RATIO = 12;
/** Smaller costs are mostly noise, so a ratio counts them as this much. */
const LEAST = { ms: 20, bytes: 2 ** 20 };

const COLUMNS = ["shown ms", "CPU ms", "task ms", "render ms", "MB", "nodes", "× shown", "× CPU", "× MB"];

const number = (value, digits = 0) => value?.toLocaleString("en", { minimumFractionDigits: digits, maximumFractionDigits: digits }) ?? "";
const shortened = (text, length) => text.replace(/\s+/g, " ").trim().slice(0, length);
const print = (name, size, cells, note) =>
  console.log(`${name.padEnd(16)}${size.padEnd(16)}${cells.map((cell) => cell.padStart(10)).join("")}  ${note}`.trimEnd());

export function printHead(seed) {
  console.log(`features with a usual input and with ten times as much, from seed ${seed}:
  shown   wall-clock time until the result or the refusal is shown
  CPU     processor time of the main thread and the workers, or of raft-lab
  task    processor time of the longest task on the main thread (budget ${MAX_TASK_MS} ms); render is its style, layout and paint
  MB      growth of the JavaScript heap and the wasm memory, or the peak memory of raft-lab
  ×       ratio to the usual input, which counts as at least ${LEAST.ms} ms and 1 MB (budget ${MAX_RATIO} for CPU and MB)`);
  print("feature", "size", COLUMNS, "result");
}

/** Prints the cost of a feature at one size, or its `error`. `usual` is the cost at the usual size, if this is the large one. */
export function printRow(name, feature, size, cost, usual) {
  const sizeText = `${number(size)} ${feature.unit}`;
  if (cost.error) {
    print(name, sizeText, [], `FAILED: ${shortened(cost.error.message, 200)}`);
    return;
  }
  const ratio = (field, least) => (usual?.[field] === undefined ? undefined : Math.max(cost[field], 0) / Math.max(usual[field], least));
  const ratios = { shown: ratio("ms", LEAST.ms), processor: ratio("processorMs", LEAST.ms), memory: ratio("bytes", LEAST.bytes) };
  const over = [];
  if (cost.taskMs > MAX_TASK_MS && !feature.mayBlock) over.push("task");
  if (!feature.isExhaustive) {
    // Wall-clock time depends on what else the machine is doing, so it counts only if the processor time is unknown.
    if ((ratios.processor ?? ratios.shown) > MAX_RATIO) over.push("time");
    if (ratios.memory > MAX_RATIO) over.push("memory");
  }
  const times = [cost.ms, cost.processorMs, cost.taskMs, cost.renderingMs].map((ms) => number(ms));
  const megabytes = number(cost.bytes && cost.bytes / 2 ** 20, 1);
  const cells = [...times, megabytes, number(cost.nodes), ...Object.values(ratios).map((ratio) => number(ratio, 1))];
  const mark = over.length ? `OVER (${over.join(", ")})  ` : "";
  print(name, sizeText, cells, mark + shortened(cost.result, 60));
}
