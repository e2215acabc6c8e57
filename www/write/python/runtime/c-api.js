// Calls bridge.py through CPython's C API. A check makes over half a million calls, and Pyodide's proxies with JSON took longer for each
// than the learner's code.
import { inCamelCase } from "../names.js";
/** @import { Anything } from "../../judge/types.js" */

/** @typedef {number} Pointer the address of a Python object */
/** @typedef {(job: unknown[]) => Anything[] | undefined} Call `call` in bridge.py. Returns nothing if the interpreter has crashed */

/** The same few names cross in every call, so short strings are converted only once. */
const [MAX_NAME_LENGTH, MAX_NAMES] = [40, 2_000];
/**
 * Where the words of an object are, as in the macros `Py_TYPE`, `Py_SIZE`, `PyList_GET_ITEM` and `PyTuple_GET_ITEM` of CPython 3.14.
 * Reading them is much faster than a call for each item.
 */
const [TYPE, SIZE, LIST_ITEMS, TUPLE_ITEMS] = [1, 2, 3, 4];
/** An integer has a tag in place of its size. These tags are those of 0, and of a positive number whose only digit follows. */
const [ZERO, ONE_DIGIT, IMMORTAL] = [1, 8, 4];

/**
 * @param {Anything} c Emscripten's module, which has the memory, and each function of the C API with `_` before its name
 * @param {(expression: string) => Pointer} addressOf evaluates Python
 * @returns {Call}
 */
export function bridgeOn(c, addressOf) {
  const [call, loads] = ["__import__('bridge').call", "__import__('json').loads"].map(addressOf);
  const [NONE, TRUE, BOOL, INT, STR, TUPLE, LIST, DICT] = "None True bool int str tuple list dict".split(" ").map(addressOf);
  const { _Py_IncRef, _Py_DecRef, _PyObject_CallOneArg, _PyErr_Occurred, _PyErr_Clear, _PyLong_AsDouble, _PyLong_FromLong } = c;
  const { _PyTuple_New, _PyTuple_SetItem, _PyDict_Next, _PyUnicode_GetLength, _PyUnicode_ReadChar } = c;
  /** Three words, in which `PyDict_Next` leaves its position, a key and a value. */
  const cursor = c._malloc(12);
  /** @type {Int32Array} */
  let words;
  /** @type {Map<Pointer, string>} Holds a reference to each string, so that no other object gets its address. */
  const namesRead = new Map();
  /** @type {Map<Pointer, string>} Those of them that were keys, in camel case. */
  const keysRead = new Map();
  /** @type {Map<unknown, Pointer>} */
  const namesWritten = new Map([[null, NONE]]);

  /** Passes a new reference to `use`, and releases it. @template T @param {Pointer} object @param {(object: Pointer) => T} use */
  function consume(object, use) {
    if (!object) throw new Error("Python has raised an exception outside a job.");
    // The memory may have grown.
    words = c.HEAP32;
    const result = use(object);
    _Py_DecRef(object);
    return result;
  }

  /** @param {Pointer} object @returns {Anything} */
  function read(object) {
    const start = object >>> 2;
    const type = words[start + TYPE];
    if (type === INT) return readNumber(object);
    if (type === STR) return namesRead.get(object) ?? readString(object);
    if (type === DICT) return readDict(object);
    if (type === BOOL) return object === TRUE;
    if (type !== TUPLE && type !== LIST) return object === NONE ? null : consume(c._PyObject_Str(object), readString);
    const first = type === TUPLE ? start + TUPLE_ITEMS : words[start + LIST_ITEMS] >>> 2;
    const items = new Array(words[start + SIZE]);
    for (let at = 0; at < items.length; at += 1) items[at] = read(words[first + at]);
    return items;
  }

  /** @param {Pointer} object */
  function readNumber(object) {
    const at = (object >>> 2) + SIZE;
    const tag = words[at] & ~IMMORTAL;
    if (tag === ZERO) return 0;
    if (tag === ONE_DIGIT) return words[at + 1];
    const number = _PyLong_AsDouble(object);
    if (number !== -1 || !_PyErr_Occurred()) return number;
    _PyErr_Clear();
    return Infinity;
  }

  /** @param {Pointer} object */
  function readString(object) {
    const length = _PyUnicode_GetLength(object);
    let text = "";
    for (let at = 0; at < length; at += 1) text += String.fromCodePoint(_PyUnicode_ReadChar(object, at));
    if (MAX_NAME_LENGTH < length) return text;
    if (namesRead.size === MAX_NAMES) {
      for (const name of namesRead.keys()) _Py_DecRef(name);
      namesRead.clear();
      keysRead.clear();
    }
    _Py_IncRef(object);
    namesRead.set(object, text);
    return text;
  }

  /** The judge's names are in camel case. @param {Pointer} object */
  function readKey(object) {
    const name = read(object);
    if (typeof name !== "string") return name;
    const key = inCamelCase(name);
    if (namesRead.has(object)) keysRead.set(object, key);
    return key;
  }

  /** @param {Pointer} object */
  function readDict(object) {
    /** @type {Record<string, unknown>} */
    const fields = {};
    const at = cursor >>> 2;
    words[at] = 0;
    while (_PyDict_Next(object, cursor, cursor + 4, cursor + 8)) {
      const position = words[at];
      const key = words[at + 1];
      const value = words[at + 2];
      fields[keysRead.get(key) ?? readKey(key)] = read(value);
      // A dictionary in the value has used the same cursor.
      words[at] = position;
    }
    return fields;
  }

  /** Returns a new reference. Only small numbers and names are frequent, so all else goes by JSON. @param {unknown} value */
  function write(value) {
    if (typeof value === "number" && value === (value | 0)) return _PyLong_FromLong(value);
    let object = namesWritten.get(value);
    if (!object) {
      const bytes = c.stringToNewUTF8(JSON.stringify(value ?? null));
      object = Number(consume(c._PyUnicode_FromString(bytes), (text) => _PyObject_CallOneArg(loads, text)));
      c._free(bytes);
      if (typeof value !== "string" || MAX_NAME_LENGTH < value.length) return object;
      namesWritten.set(value, object);
    }
    _Py_IncRef(object);
    return object;
  }

  const answerTo = (/** @type {Pointer} */ job) => consume(_PyObject_CallOneArg(call, job), read);
  return (job) => {
    try {
      const tuple = _PyTuple_New(job.length);
      for (let at = 0; at < job.length; at += 1) _PyTuple_SetItem(tuple, at, write(job[at]));
      return consume(tuple, answerTo);
    } catch {
      // The browser's stack has overflowed. The sandbox replaces the interpreter after that.
      return undefined;
    }
  };
}
