// The tabs of a page. The URL's fragment names the open one.

import { h } from "./dom.js";
import { redraw } from "./frame.js";
import { t } from "./text.js";

/** @typedef {[name: string, title: string, content: unknown, extra?: unknown]} Tab `title` is a text key */

/** @param {...(Tab | false | null | undefined)} all */
export function tabs(...all) {
  const shown = all.flatMap((tab) => tab ? [tab] : []);
  const [current] = shown.find(([name]) => `#${name}` === location.hash) ?? shown[0];
  return [
    shown.length > 1 && h("nav", { class: "tabs", "data-key": "tabs", "aria-label": t("list.sections") }, shown.map(([name, title, , extra]) =>
      h("a", { href: `#${name}`, "data-tab": name, "aria-current": name === current && "true" }, extra, t(title)))),
    ...shown.map(([name, , content]) => h("div", { class: "tab-panel", "data-key": `tab-${name}`, hidden: name !== current }, content)),
  ];
}

/**
 * Returns the line below an object's name: the link to its list, and its actions.
 * @param {string} href
 * @param {string} title the list's text key
 * @param {...unknown} buttons
 */
export function objectBar(href, title, ...buttons) {
  return h("div", { class: "toolbar object-bar", "data-key": "object" }, h("a", { href }, t(title)), buttons);
}

document.addEventListener("click", (event) => {
  const link = event.target instanceof Element && event.target.closest("a[data-tab]");
  if (link && !event.ctrlKey && !event.metaKey) {
    // The browser would scroll to an element of that name.
    event.preventDefault();
    history.replaceState(null, "", link.getAttribute("href"));
    redraw();
  }
});
window.addEventListener("hashchange", () => redraw());
