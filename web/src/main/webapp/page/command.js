// Shell commands that are copied with a click and wrap only between words.

import { h } from "./dom.js";
import { t } from "./text.js";

const TOAST_MILLIS = 2500;

// A command in a sentence follows a colon, an opening quote or bracket, a verb, or text in a CJK script.
const START = /(?<=^|[:.] |[('"`]|\b(?:[Rr]un|[Uu]se|[Tt]ry|[Ss]ee|with|then|or|and) |[^ -~] ?)(?:understudy|systemctl|journalctl)(?= [a-z-])/g;
const ARGUMENT = /^ [\w@%+=:,./<>[\]-]*[\w/>\]]/;
// These words end a command in an English sentence, unless they stand where only an argument can.
const PROSE = new Set(("after again and as at before but by first for from has here if in instead is later lists now on once or "
  + "prints shows so that then there to until when where which while with without").split(" "));

/**
 * Returns a command that a click, Enter or Space copies.
 * @param {string} line
 */
export function command(line) {
  return h("code", { class: "command", role: "button", tabindex: 0, title: t("nav.copy"), "data-command": line },
    line.split(" ").map((word, index) => [index > 0 && " ", h("span", {}, word)]));
}

/**
 * Returns a command on a line of its own.
 * @param {string} line
 */
export function commandBlock(line) {
  return h("pre", { class: "line" }, command(line));
}

/**
 * Splits a sentence into text and copyable commands.
 * @param {string | null | undefined} sentence
 * @returns {(string | HTMLElement)[]}
 */
export function withCommands(sentence) {
  const text = sentence ?? "";
  const parts = [];
  let done = 0;
  for (const { index, 0: program } of text.matchAll(START)) {
    const end = endOfCommand(text, index + program.length);
    if (index >= done && end > index + program.length) {
      parts.push(text.slice(done, index), command(text.slice(index, end)));
      done = end;
    }
  }
  return [...parts, text.slice(done)];
}

/**
 * @param {string} text
 * @param {number} start the position after the program's name
 */
function endOfCommand(text, start) {
  let end = start;
  for (;;) {
    const argument = text.slice(end).match(ARGUMENT)?.[0];
    if (!argument || PROSE.has(argument.trim()) && !/^( --|$)/.test(text.slice(end + argument.length))) {
      return end;
    }
    end += argument.length;
  }
}

const toast = h("p", { id: "toast", role: "status", popover: "manual" });
let toastTimer = 0;

/**
 * Copies a text to the clipboard and reports the result.
 * @param {string} text
 * @param {Element | null} shownIn the element to select if the browser refuses
 */
export async function copyText(text, shownIn) {
  let copied = true;
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    // Browsers offer the Clipboard API over HTTPS only.
    copied = copyBySelection(text, shownIn);
  }
  // A modal dialog makes everything outside it inert.
  (document.querySelector("dialog[open]") ?? document.body).append(toast);
  toast.showPopover();
  toast.textContent = t(copied ? "nav.copied" : "nav.copy-failed");
  clearTimeout(toastTimer);
  toastTimer = setTimeout(() => toast.remove(), TOAST_MILLIS);
}

/**
 * @param {string} text
 * @param {Element | null} shownIn
 */
function copyBySelection(text, shownIn) {
  /** @param {ClipboardEvent} event */
  const fill = (event) => {
    event.clipboardData?.setData("text/plain", text);
    event.preventDefault();
  };
  if (shownIn) {
    getSelection()?.selectAllChildren(shownIn);
  }
  document.addEventListener("copy", fill);
  const copied = document.execCommand("copy");
  document.removeEventListener("copy", fill);
  if (copied) {
    getSelection()?.removeAllRanges();
  }
  return copied;
}

/** @param {Event} event */
function copyTarget(event) {
  const target = event.target instanceof Element ? event.target.closest("[data-command]") : null;
  if (target) {
    event.preventDefault();
    copyText(target.getAttribute("data-command") ?? "", target);
  }
}

document.addEventListener("click", copyTarget);
document.addEventListener("keydown", (event) => {
  if (event.key === "Enter" || event.key === " ") {
    copyTarget(event);
  }
});
