// The "…" menu of a row or a toolbar. It is a popover, so the browser handles Escape, clicks outside and the focus.

import { h } from "./dom.js";
import { t } from "./text.js";

/**
 * Returns a menu of buttons and links. A single one is returned as it is.
 * @param {string} id unique on the page
 * @param {string} subject for screen readers
 * @param {unknown} items nested lists, in which false values are left out
 */
export function actionMenu(id, subject, items) {
  const shown = [items].flat(3).filter(Boolean);
  const target = `actions-${encodeURIComponent(id)}`;
  return shown.length < 2 ? shown : [
    h("button", { type: "button", class: "quiet more-actions", popovertarget: target, "aria-label": t("list.actions-of", { name: subject }) }, "…"),
    h("div", { id: target, class: "action-menu", popover: "auto" }, shown),
  ];
}

/** @returns {HTMLElement | null} */
const openMenu = () => document.querySelector(".action-menu:popover-open");

/** @param {EventTarget | null} menu */
function place(menu) {
  if (menu instanceof HTMLElement && menu.matches(".action-menu") && menu.previousElementSibling) {
    const { top, right, bottom, left } = menu.previousElementSibling.getBoundingClientRect();
    const { clientWidth, clientHeight, style } = document.documentElement;
    // On the root, because a redraw resets the menu's own attributes.
    style.setProperty("--menu-block", bottom < clientHeight * 0.65 ? `${bottom}px auto` : `auto ${clientHeight - top}px`);
    style.setProperty("--menu-inline", right < clientWidth / 2 ? `${left}px auto` : `auto ${clientWidth - right}px`);
  }
}

document.addEventListener("beforetoggle", ({ target, newState }) => newState === "open" && place(target), true);
document.addEventListener("scroll", () => place(openMenu()), true);
window.addEventListener("resize", () => place(openMenu()));
// Before the item acts, so that its dialog returns the focus to the menu's button.
document.addEventListener("click", ({ target }) => target instanceof Element && target.closest(".action-menu") && openMenu()?.hidePopover(), true);
document.addEventListener("keydown", (event) => {
  const items = /** @type {HTMLElement[]} */ ([...openMenu()?.querySelectorAll("a, button:enabled") ?? []]);
  if (items.length > 0 && ["ArrowDown", "ArrowUp"].includes(event.key)) {
    const at = items.findIndex((item) => item === document.activeElement);
    items.at(event.key === "ArrowDown" ? (at + 1) % items.length : Math.max(at, 0) - 1)?.focus();
    event.preventDefault();
  }
});
