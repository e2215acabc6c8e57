/** What a file may import of the standard library. xtask/python.mjs leaves out all that these and bridge.py don't need. */
export const MODULES = `__future__ abc bisect collections contextlib copy dataclasses enum functools heapq itertools json logging math
  operator pprint random re statistics sys time types typing uuid`.split(/\s+/);
