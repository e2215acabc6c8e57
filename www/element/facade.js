// The class of the custom element. A page can't define an element twice, so this class does nothing itself: a controller
// (controller.js) does. After a deployment, an element that still has to load gets the controller of the new version.
//
// So this file meets the controllers of later versions, which must keep the interface `Controller`.

/** The methods for anyone except the author of the page: locked controls stay locked. */
export const forOthers = Symbol.for("raft-playground for others");
/** Checks for the author of the page, before any visitor uses a control. */
export const forAuthors = Symbol.for("raft-playground for authors");
/** The controller of an element, for that of the element around it. */
export const controllerOf = Symbol.for("raft-playground controller");

const METHODS = ["play", "pause", "step", "seek", "run", "open", "holds", "value"];

/**
 * It also has the methods and the properties of the element.
 *
 * @typedef {{ connect(): void, disconnect(): void, loadingChanged(): void, wake(): Promise<unknown> } & Record<PropertyKey, any>} Controller
 * @typedef {new (host: HTMLElement, replace: (Next: ControllerClass) => void) => Controller} ControllerClass
 */

/**
 * Defines the element. False if another script has done so.
 *
 * @param {string} name
 * @param {ControllerClass} Latest
 * @param {string[]} attributes those that are also properties
 */
export function defineFacade(name, Latest, attributes) {
  if (customElements.get(name)) return false;

  class RaftPlayground extends HTMLElement {
    static observedAttributes = ["loading"];

    /** @param {ControllerClass} Next */
    #replace = (Next) => {
      Latest = Next;
      this.#controller = new Next(this, this.#replace);
      this.#controller.connect();
      // The element shows what has failed.
      this.#controller.wake().catch(() => {});
    };

    /** @type {Controller} */
    #controller = new Latest(this, this.#replace);

    /**
     * A call that a replaced controller has left open goes to the new one.
     *
     * @param {(controller: Controller) => unknown} use
     * @returns {unknown}
     */
    #call(use) {
      const controller = this.#controller;
      const result = use(controller);
      if (!(result instanceof Promise)) return result;
      return result.catch((error) => (controller === this.#controller ? Promise.reject(error) : this.#call(use)));
    }

    /** @param {symbol} group */
    #methods(group) {
      /** @type {(name: string) => (...values: unknown[]) => unknown} */
      const method =
        (name) =>
        (...values) =>
          this.#call((controller) => controller[group][name](...values));
      return Object.fromEntries(Object.keys(this.#controller[group]).map((name) => [name, method(name)]));
    }

    get [forOthers]() {
      return this.#methods(forOthers);
    }

    get [forAuthors]() {
      return this.#methods(forAuthors);
    }

    get [controllerOf]() {
      return this.#controller;
    }

    connectedCallback() {
      // A property that was set before this script had loaded hides the accessor, so it is set again.
      for (const name of [...attributes, "loading"].filter((name) => Object.hasOwn(this, name))) {
        const value = Reflect.get(this, name);
        Reflect.deleteProperty(this, name);
        Reflect.set(this, name, value);
      }
      this.#controller.connect();
    }

    connectedMoveCallback() {}

    disconnectedCallback() {
      this.#controller.disconnect();
    }

    attributeChangedCallback() {
      this.#controller.loadingChanged();
    }

    static {
      /** @type {(name: string, member: PropertyDescriptor & ThisType<RaftPlayground>) => unknown} */
      const add = (name, member) => Object.defineProperty(RaftPlayground.prototype, name, { configurable: true, ...member });
      for (const name of METHODS) {
        add(name, {
          writable: true,
          /** @param {unknown} argument */
          value(argument) {
            return this.#call((controller) => controller[name](argument));
          },
        });
      }
      for (const name of attributes) {
        add(name, {
          enumerable: true,
          get() {
            return this.getAttribute(name);
          },
          set: setterOf(name),
        });
      }
      for (const name of ["version", "state", "link", "loading"]) {
        add(name, {
          get() {
            return this.#call((controller) => controller[name]);
          },
          set: ["link", "loading"].includes(name) ? setterOf(name) : undefined,
        });
      }
    }
  }
  customElements.define(name, RaftPlayground);
  return true;
}

/** Sets an attribute. Null removes it. @param {string} name */
const setterOf = (name) =>
  /** @this {HTMLElement} @param {string | null | undefined} value */
  function (value) {
    if (value === null || value === undefined) this.removeAttribute(name);
    else this.setAttribute(name, value);
  };
