// What a user sees while setting up an authenticator app, in the console and in self-service.

import { h } from "../page/dom.js";
import { t } from "../page/text.js";

/** @typedef {{ secret: string, uri: string, qr: string[] }} TotpSecret */

const QUIET_MODULES = 4;
const MODULE_PIXELS = 4;

/**
 * Draws a QR code, black on white in any colour scheme.
 * @param {string[]} rows
 * @param {string} label
 */
export function qrCode(rows, label) {
  const size = (rows.length + 2 * QUIET_MODULES) * MODULE_PIXELS;
  const canvas = /** @type {HTMLCanvasElement} */ (h("canvas", { width: size, height: size, role: "img", "aria-label": label }));
  const context = canvas.getContext("2d");
  if (context) {
    context.fillStyle = "#fff";
    context.fillRect(0, 0, size, size);
    context.fillStyle = "#000";
    context.scale(MODULE_PIXELS, MODULE_PIXELS);
    rows.forEach((row, y) => [...row].forEach((module, x) => module === "1" && context.fillRect(x + QUIET_MODULES, y + QUIET_MODULES, 1, 1)));
  }
  return canvas;
}

/** @param {TotpSecret} token */
export function secretView(token) {
  return h("div", { class: "totp-secret" }, qrCode(token.qr, t("totp.qr")),
    h("div", {}, h("p", {}, t("totp.scan")), h("code", { id: "totp-secret" }, token.secret.replace(/.{4}(?=.)/g, "$& "))));
}

/** @param {string[]} codes */
export function recoveryView(codes) {
  return [h("p", {}, t("totp.recovery-why")), h("ul", { id: "totp-recovery", class: "totp-recovery" }, codes.map((code) => h("li", {}, h("code", {}, code))))];
}

/**
 * @param {string} id
 * @param {string} label the key of its text
 */
export function codeField(id, label) {
  return h("label", {}, h("span", {}, t(label)),
    h("input", { id, autocomplete: "one-time-code", autocapitalize: "none", spellcheck: "false", maxlength: 32, required: true }));
}

/** @param {string} id */
export function valueOf(id) {
  return /** @type {HTMLInputElement | null} */ (document.getElementById(id))?.value ?? "";
}
