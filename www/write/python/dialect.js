// The entry of All of Raft in Python. This folder is only downloaded when a learner chooses Python.
import { save } from "../../element/screens.js";
import { button, copyButton, make, paragraph } from "../view/dom.js";
import { tr } from "../../language/tr.js";
import { mistakesWith } from "../tasks/all-of-raft.js";
import { extensions } from "./editing.js";
import { interpreterOf } from "./interpreter.js";
import { MISTAKES } from "./mistakes.js";
import { inPython } from "./names.js";
import { PythonOutline } from "./outline.js";
import { judgePython, pyodide, pythonWasm } from "../urls.js";
import { START } from "./start.js";
/** @import { Dialect, Task } from "../types.js" */

const FILE = "my_raft.py";
const COMMANDS = ["raft-lab adapter python-raft > raft.py", `raft-lab try -- python3 raft.py ${FILE}`];

/** @type {Dialect["saveButton"]} */
const saveButton = (text) =>
  button(tr("Save file"), () => save(FILE, text()), { title: tr("Save this code as a file, for an editor and for raft-lab try") });

/** @type {Dialect} */
const PYTHON = {
  name: "Python",
  print: "print",
  localName: inPython,
  outline: (text) => new PythonOutline(text),
  extensions,
  interpreter: interpreterOf([pyodide, judgePython], pythonWasm),
  saveButton,
  nextStep: () =>
    make(
      "details",
      {},
      make("summary", {}, tr("Go on in a terminal")),
      paragraph(tr(`Choose Save file, and install \`raft-lab\` with \`cargo install --path lab\` in a clone of this project. Then:`)),
      COMMANDS.map((command) =>
        make(
          "p",
          { className: "code" },
          make("code", {}, command),
          copyButton(tr("Copy"), () => command),
        ),
      ),
    ),
};

/** @param {Task} task All of Raft in JavaScript @returns {Task} */
export const withPython = (task) => ({ ...task, start: START, mistakes: [...mistakesWith(inPython), ...MISTAKES], dialect: PYTHON });
