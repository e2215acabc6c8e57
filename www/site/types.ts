/** An event in the prerendered picture, with the value that its target had at that moment. */
export interface EarlyEvent {
  event: Event;
  target: Element;
  value: string | undefined;
}

/** What poster.js leaves for the element, as the property `early` of its shadow root. A later version may read it, so its names stay. */
export interface Early {
  /** The root of the prerendered picture. */
  picture: Element;
  /** What the visitor has done in it. */
  events: EarlyEvent[];
  /** Ends the recording of events. */
  over: AbortController;
  /** Fulfilled when the browser has painted the picture. */
  painted?: Promise<unknown>;
  /** The width and height of the cluster, if the picture has it in several sizes. */
  size?: number[];
}

// The build defines these constants in poster.js (xtask/site/template.mjs). No other script has them.
declare global {
  /** The URL parameters that change what the playground shows. */
  const SETTINGS: string[];
}
