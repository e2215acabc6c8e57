// The screens after a failed download and after a panic.
import { isStored } from "./program/version.js";
import { button, element, paragraph, save, translatorFor } from "./screens.js";

/**
 * @param {string} language
 * @param {{ message: string, isWriteRaft: boolean, isNetworkError: boolean, retry: () => void }} failure
 */
export function loadFailureScreen(language, { message, isWriteRaft, isNetworkError, retry }) {
  const tr = translatorFor(language);
  const title = isWriteRaft ? tr("Write Raft could not be loaded") : tr("The playground could not be loaded");
  const offline = tr(
    "It isn't stored on this device, and there is no connection. Reload the page when you're back online. To download the whole course, choose “Offline” in the menu.",
  );
  const failed = tr(
    "The download failed, or this browser is too old. Check your connection and try again. If that doesn't help, reload the page.",
  );
  const explanation = isNetworkError && isStored() ? [paragraph(offline)] : [paragraph(failed), errorText(message)];
  return screen(language, title, [...explanation, button(tr("Try again"), retry)]);
}

/**
 * @param {string} language
 * @param {object} panic
 * @param {string} panic.message
 * @param {string | undefined} panic.seed
 * @param {string | undefined} panic.session the one from before the visitor's latest action
 * @param {(() => void) | undefined} panic.goBack opens that, if it is safe to
 * @param {() => void} panic.startAgain
 */
export function panicScreen(language, { message, seed, session, goBack, startAgain }) {
  const tr = translatorFor(language);
  const aboutSeed = seed === undefined ? "" : tr(" The seed of this run is #.").replace("#", seed);
  const advice = goBack ? tr("You can undo your last action or save your work as a file.") : tr("You can save your work as a file.");
  return screen(language, tr("The playground has stopped"), [
    paragraph(tr("This is a bug in Raft Playground, not your mistake.") + aboutSeed),
    ...(session ? [paragraph(advice)] : []),
    element("div", { className: "choices" }, [
      ...(goBack ? [button(tr("Go back"), goBack)] : []),
      ...(session ? [button(tr("Save file"), () => save("raft-playground.raft-session", session))] : []),
      button(tr("Start again"), startAgain),
    ]),
    errorText(message),
  ]);
}

/** For the kit and a saved page. @param {string} language */
export function withoutWriteRaftScreen(language) {
  const tr = translatorFor(language);
  return screen(language, tr("Write Raft isn't part of this copy"), [
    paragraph(tr("This copy includes lessons, figures and free play. The exercises need the full Raft Playground site.")),
  ]);
}

/** @param {string} lang @param {string} title @param {Node[]} children */
const screen = (lang, title, children) =>
  element("div", { className: "screen", role: "alert", dir: "ltr", lang }, [element("h2", {}, [title]), ...children]);

const MAX_ERROR_LENGTH = 600;

/** The message of an error, which isn't translated. It can quote a whole script. @param {string} message */
const errorText = (message) =>
  element("pre", { textContent: message.length > MAX_ERROR_LENGTH ? `${message.slice(0, MAX_ERROR_LENGTH)} …` : message, lang: "en" });
