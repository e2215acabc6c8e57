// A React component that uses the element and the script for iframes: npm.test.mjs compiles it, strictly.
import "raft-playground";
import type { RaftPlaygroundElement } from "raft-playground";
import { RaftFrame } from "raft-playground/host.js";
import { useRef, useState } from "react";

export function Lesson(): React.JSX.Element {
  const playground = useRef<RaftPlaygroundElement>(null);
  const [servers, setServers] = useState(3);
  return (
    <section>
      <button type="button" onClick={() => setServers(5)}>
        Five servers
      </button>
      <button type="button" onClick={() => playground.current?.run("crash leader")}>
        Crash the leader
      </button>
      <raft-playground
        ref={playground}
        servers={servers}
        speed="1/10"
        autoplay={false}
        page="https://raft.example/"
        className="lesson"
        onleader={({ detail }) => console.log(detail.leader)}
      />
    </section>
  );
}

export async function inFrame(iframe: HTMLIFrameElement): Promise<number | undefined> {
  const playground = RaftFrame.of(iframe);
  playground.addEventListener("resize", ({ detail }) => console.log(detail.height));
  playground.addEventListener("commit", ({ detail }) => console.log(detail.index));
  await playground.run("crash leader");
  return (await playground.state)?.seed;
}

// @ts-expect-error There is no such setting.
export const misspelt = <raft-playground panel="caption" />;
// @ts-expect-error A number of servers is no switch.
export const mistaken = <raft-playground servers={true} />;
