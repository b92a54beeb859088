// The loading and error states of a page, and the pause between two requests that "Retry" cuts short.

import { withCommands } from "./command.js";
import { h } from "./dom.js";
import { t } from "./text.js";

/** @type {Set<() => void>} */
const waiting = new Set();

/**
 * Waits for the given time, or until the user clicks "Retry".
 * @param {number} millis
 * @returns {Promise<void>}
 */
export function pause(millis) {
  return new Promise((done) => {
    const wake = () => {
      clearTimeout(timer);
      waiting.delete(wake);
      done();
    };
    const timer = setTimeout(wake, millis);
    waiting.add(wake);
  });
}

export function loading() {
  return h("p", { class: "loading", role: "status" }, t("page.loading"));
}

export function retryButton() {
  return h("button", { type: "button", class: "retry", "data-retry": true }, t("nav.retry"));
}

/**
 * Returns an error message.
 * @param {string} message
 * @param {boolean} retriable whether the page repeats the failed request after a {@link pause}
 */
export function errorNote(message, retriable) {
  return h("p", { class: "note alarm" }, h("span", {}, withCommands(message)), retriable && retryButton());
}

document.addEventListener("click", ({ target }) => {
  if (target instanceof Element && target.closest("[data-retry]")) {
    [...waiting].forEach((wake) => wake());
  }
});
