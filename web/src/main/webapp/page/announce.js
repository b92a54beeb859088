// Confirms an action where the user is looking, however far the page is scrolled.

import { h } from "./dom.js";

const SHOWN_MILLIS = 6000;
const place = h("p", { id: "announcement", role: "status" });
let timer = 0;

document.body.append(place);

/** @param {string} text */
export function announce(text) {
  place.textContent = text;
  clearTimeout(timer);
  timer = setTimeout(() => { place.textContent = ""; }, SHOWN_MILLIS);
}
