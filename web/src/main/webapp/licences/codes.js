// The issuer's authorisation codes, and the licences that are issued for them.

import { h } from "../page/dom.js";
import { ENCODINGS, fileText, isEncodingMismatch, legacyEncoding } from "../page/encodings.js";
import { field, form, query, save, send } from "../page/form.js";
import { list } from "../page/list.js";
import { attempt, button, choice, get, keep, mark, openListing, reload, small } from "../page/listing.js";
import { Refusal } from "../page/node.js";
import { PagedRows, fromRoute } from "../page/pagedrows.js";
import { minute, number, t } from "../page/text.js";
import { grantText, input, showIssued } from "./issued.js";

/**
 * @typedef {{ id: number, code: string, product: string, quantity: number, months: number | null, note: string, created: string,
 *   state: "UNUSED" | "USED" | "REVOKED", used: string, ends: string, licence: string, node: string, endUser: string, renewal: boolean }} Code
 */

const TONES = { UNUSED: "good", USED: "quiet", REVOKED: "refused" };

const codes = new PagedRows(fromRoute("licences/codes"), { filters: ["state"] });
const model = { issues: false };

async function read() {
  const [server] = await Promise.all([get("licences"), codes.read()]);
  model.issues = !server.centre;
}

/** @param {Code} code */
function grant({ quantity, months, ends }) {
  return months && !ends ? t("licences.grant-months", { quantity: number(quantity), months: number(months) }) : grantText({ quantity, ends });
}

/** @param {Code} code */
function status({ state, used, licence, node, endUser }) {
  return [mark(TONES[state], t(`licences.${state}`)), used && small(minute(used)), small(licence, "mono"), small([endUser, node].filter(Boolean).join(" · "))];
}

/** @param {Code} code */
function action({ id, state, licence }) {
  return state === "UNUSED" ? button("licences.revoke", "revoke", String(id)) : licence && button("licences.download", "download", licence);
}

function contents() {
  return [list({
    name: "codes", title: "licences.codes", rows: codes, search: "licences.find-code", empty: "licences.no-codes", describe: (one) => one.code,
    about: t(model.issues ? "licences.codes-why" : "licences.codes-at-centre"),
    actions: [model.issues && [button("licences.create-codes", "create", "", "main"), button("licences.redeem", "redeem"), button("licences.codes-template", "template")],
      button("licences.export-codes", "export")],
    filters: [{ name: "state", label: "licences.state", options: [["", t("devices.all-states")], ...Object.keys(TONES).map((one) => [one, t(`licences.${one}`)])] }],
    columns: [
      ["licences.code", (one) => [h("span", { class: "mono" }, one.code), small(one.note)]], ["licences.product", (one) => one.product],
      ["licences.count", (one) => [grant(one), one.renewal && small(t("licences.renewal"))]], ["licences.state", status],
    ],
    menu: action,
    bulk: [{ label: "licences.revoke", about: "licences.revoke-code-why", run: ({ id }) => send("DELETE", `licences/codes/${id}`) }],
  })];
}

function create() {
  form(t("licences.create-codes"), [h("div", { class: "form" },
    field("ask-product", "licences.product", { required: true, maxlength: 80 }, "licences.product-hint"),
    field("ask-quantity", "licences.count", { type: "number", required: true, min: 1, max: 1000000 }, "licences.quantity-hint"),
    field("ask-months", "licences.months", { type: "number", min: 1, max: 1000 }, "licences.months-hint"),
    field("ask-number", "licences.code-count", { type: "number", required: true, min: 1, max: 1000, value: 1 }, undefined),
    field("ask-note", "licences.note", { maxlength: 160 }, "licences.entitlement-hint")),
  h("label", { class: "check" }, h("input", { type: "checkbox", id: "ask-renewal" }), " ", t("licences.renewal-hint"))], t("licences.make"), async () => {
    await send("POST", "licences/codes", {
      product: input("ask-product").value, quantity: input("ask-quantity").valueAsNumber, months: input("ask-months").valueAsNumber || null,
      codes: input("ask-number").valueAsNumber, note: input("ask-note").value, renewal: input("ask-renewal").checked,
    });
    // A filter would hide the new codes.
    await (location.search ? location.assign("codes.html") : reload());
  }, "ask-product");
}

/** @param {File} file */
async function base64(file) {
  return btoa(Array.from(new Uint8Array(await file.arrayBuffer()), (byte) => String.fromCharCode(byte)).join(""));
}

function redeem() {
  form(t("licences.redeem"), [h("p", {}, t("licences.redeem-why")),
    h("div", { class: "form" }, field("ask-file", "licences.host-file", { type: "file", required: true }, undefined),
      field("ask-sheet", "licences.codes-file", { type: "file" }, "licences.codes-file-hint"),
      choice("ask-encoding", "sheet.encoding", ENCODINGS.map((one) => [one, one]), "UTF-8")),
    h("label", {}, h("span", {}, t("licences.codes-typed")), h("textarea", { id: "ask-codes", rows: 4, spellcheck: "false", autocapitalize: "characters" })),
  ], t("licences.redeem-now"), async () => {
    const sheet = input("ask-sheet").files?.[0];
    const host = input("ask-file").files?.[0];
    const hostFile = host && await fileText(host, { fatal: false });
    const encodings = input("ask-encoding");
    const encoding = encodings.value;
    try {
      showIssued(await send("POST", "licences/codes/licences", { hostFile, codes: [input("ask-codes").value], spreadsheet: sheet && await base64(sheet), encoding }));
    } catch (failure) {
      if (!isEncodingMismatch(failure)) {
        throw failure;
      }
      encodings.value = encoding === "UTF-8" ? legacyEncoding() : encoding;
      throw new Refusal({ detail: t("sheet.other-encoding", { name: sheet?.name, encoding }), next: null });
    }
    await reload();
  }, "ask-file");
}

/** @param {string} id */
function revoke(id) {
  const code = codes.rows.find((one) => String(one.id) === id)?.code;
  form(t("licences.revoke-code", { code }), [h("p", {}, t("licences.revoke-code-why"))], t("licences.revoke"), async () => {
    await send("DELETE", `licences/codes/${id}`, undefined);
    await reload();
  }, undefined);
}

openListing({
  title: "licences.codes", needs: "licences.change", read, contents,
  clicks: {
    create, redeem, revoke,
    template: () => keep({ name: "codes.csv", text: "code,note\r\n" }),
    
    download: (/** @type {string} */ licence) => attempt(async () => showIssued([await get(`licences/codes/licences/${licence}`)])),
    export: () => attempt(() => save(query("licences/codes/table", codes.criteria()), "codes.csv")),
  },
  
});
