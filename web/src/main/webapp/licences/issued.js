// The contacts of a licence request, and the dialog that shows an issued licence.

import { closeButton, openDialog } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { field, form, send } from "../page/form.js";
import { keep } from "../page/listing.js";
import { number, t } from "../page/text.js";

/**
 * @typedef {Record<string, string>} Contact
 * @typedef {{ quantity: number, ends: string }} Grant
 * @typedef {{ licence: string, product: string, main: { node: string, id: string }, applicant: string, endUser: Contact,
 *   applicantContact: Contact, replaces: string[], grants: Grant[], file: { name: string, text: string } }} IssuedLicence
 */

const CONTACT = ["organisation", "name", "address", "phone", "email"];

/** @param {string} id */
export const input = (id) => /** @type {HTMLInputElement} */ (document.getElementById(id));

/** @param {"endUser" | "applicantContact"} who */
export function contactFields(who) {
  return h("fieldset", {}, h("legend", {}, t(`licences.${who}`)), h("div", { class: "form" },
    CONTACT.map((part) => field(`ask-${who}-${part}`, `licences.contact-${part}`, { maxlength: part === "address" ? 160 : 80 }, undefined))));
}

/** @param {"endUser" | "applicantContact"} who */
export const enteredContact = (who) => Object.fromEntries(CONTACT.map((part) => [part, input(`ask-${who}-${part}`).value]));

/** @param {Grant} grant */
export const grantText = ({ quantity, ends }) => t(ends ? "licences.grant-until" : "licences.grant-perpetual", { quantity: number(quantity), day: ends });

/**
 * @param {string} licence
 * @param {string} suggested the recipient's address
 */
function mail(licence, suggested) {
  form(t("licences.mail"), [h("div", { class: "form" }, field("ask-to", "licences.contact-email", { required: true, value: suggested }, undefined))], t("licences.mail"), async () => {
    const { to } = await send("POST", `licences/codes/licences/${licence}/mail`, { to: input("ask-to").value });
    openDialog([h("h2", {}, licence), h("p", {}, t("licences.mailed", { to })), closeButton()], () => {}, undefined);
  }, "ask-to");
}

/** @param {IssuedLicence} issued */
function summary({ licence, product, main, applicant, endUser, applicantContact, replaces, grants, file }) {
  /** @type {(key: string, values: string[]) => unknown} */
  const line = (key, values) => values.some(Boolean) && h("p", {}, h("strong", {}, t(key)), h("br", {}), values.filter(Boolean).join(" · "));
  const again = h("button", { type: "button", class: "quiet" }, t("licences.save-file"));
  again.addEventListener("click", () => keep(file));
  const byMail = h("button", { type: "button", class: "quiet" }, t("licences.mail"));
  byMail.addEventListener("click", () => mail(licence, applicantContact.email || endUser.email));
  return [
    h("h2", {}, `${product} ${licence}`), h("p", {}, t("licences.issued", { node: main.node, host: main.id })),
    line("licences.count", grants.map(grantText)),
    line("licences.endUser", CONTACT.map((part) => endUser[part])),
    line("licences.applicantContact", CONTACT.map((part) => applicantContact[part])),
    line("licences.applicant", [applicant]),
    replaces.length > 0 && h("p", {}, t("licences.replaces", { licences: replaces.join(", ") })),
    h("p", {}, again, " ", grants.length > 0 && byMail),
  ];
}

/**
 * Downloads and shows licences. Each has a button too, because a browser may block a second download.
 * @param {IssuedLicence[]} licences
 */
export function showIssued(licences) {
  licences.forEach((one) => keep(one.file));
  openDialog([...licences.flatMap(summary), closeButton()], () => {}, undefined);
}
