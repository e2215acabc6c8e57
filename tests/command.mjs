// Starts commands for tests, and waits for what they print.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";

/** A running command. `printed` grows while it runs, `status` is a promise, and `prints` waits for a text. */
export function start([program, ...args], { env, cwd } = {}) {
  const child = spawn(program, args, { cwd, env: { ...process.env, ...env } });
  child.printed = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (text) => {
      child.printed += text;
      child.emit("printed");
    });
  }
  child.status = once(child, "close").then(([status]) => status);
  child.prints = async (text) => {
    const end = () => child.status.then(() => Promise.reject(new Error(`It has ended without “${text}”:\n${child.printed}`)));
    while (!child.printed.includes(text)) await Promise.race([once(child, "printed"), end()]);
  };
  return child;
}

export async function freePort() {
  const server = createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return String(port);
}
