// The exports of host.js, for TypeScript 5.1 and newer. docs/embedding.md explains them.
import type { RaftPlaygroundElement, RaftPlaygroundEventMap, RaftPlaygroundState } from "./raft-playground.js";

/** The events of a frame: those of the element, and the height that it asks for. */
export interface RaftFrameEventMap extends RaftPlaygroundEventMap {
  resize: CustomEvent<{ height: number }>;
}

/** A playground in an iframe, with the methods of the element. Controls that `controls` locks are rejected. */
export class RaftFrame extends EventTarget {
  /** The instance for this iframe; always the same one. */
  static of(iframe: HTMLIFrameElement): RaftFrame;
  private constructor();

  play: RaftPlaygroundElement["play"];
  pause: RaftPlaygroundElement["pause"];
  step: RaftPlaygroundElement["step"];
  seek: RaftPlaygroundElement["seek"];
  run: RaftPlaygroundElement["run"];
  open: RaftPlaygroundElement["open"];
  holds: RaftPlaygroundElement["holds"];
  value: RaftPlaygroundElement["value"];
  /** Null until the program has loaded. */
  get state(): Promise<RaftPlaygroundState | null>;
  get link(): Promise<string>;

  addEventListener<Type extends keyof RaftFrameEventMap>(
    type: Type,
    listener: (this: RaftFrame, event: RaftFrameEventMap[Type]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(type: string, listener: EventListenerOrEventListenerObject | null, options?: boolean | AddEventListenerOptions): void;
}
