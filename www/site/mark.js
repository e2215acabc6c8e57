// The mark of the site: a raft of three log entries. The header, the icon and the loading screen draw it.

/** The attributes of its paths, in a square of 32 units: the two sails, the entries, and the water. */
export const MARK = [
  { d: "M15.5 0v16H28C27 9 22 3 15.5 0z", fill: "#e69f00" },
  { d: "M13 5v11H5c1.5-4.5 4.5-8.5 8-11z", fill: "currentColor" },
  {
    d: "M3 20h5v2.5H3zm10.5 0h5v2.5h-5zM24 20h5v2.5h-5z",
    fill: "currentColor",
    stroke: "currentColor",
    "stroke-width": "4",
    "stroke-linejoin": "round",
  },
  {
    d: "M1.6 29q2.4-2.6 4.8 0t4.8 0 4.8 0 4.8 0 4.8 0 4.8 0",
    fill: "none",
    stroke: "#56b4e9",
    "stroke-width": "2.6",
    "stroke-linecap": "round",
  },
];
