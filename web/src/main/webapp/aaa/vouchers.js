// Voucher batches, the use of one batch, and its cards for printing.

import { h } from "../page/dom.js";
import { field, form, query, send } from "../page/form.js";
import { list } from "../page/list.js";
import { actions, attempt, button, choice, confirmAction, day, get, link, mark, openListing, reload, small } from "../page/listing.js";
import { may } from "../page/me.js";
import { download } from "../page/request.js";
import { sortBy } from "../page/sortkey.js";
import { objectBar } from "../page/tabs.js";
import { bytes, duration, minute, number, t } from "../page/text.js";
import { qrCode } from "../totp/setup.js";
import { batchList, batchName } from "./batches.js";
import { openLimits, quotaText, valueOf } from "./limits.js";

/**
 * @typedef {import("./limits.js").Limits} Limits
 * @typedef {import("./batches.js").Batch} Batch
 * @typedef {{name: string, state: string, firstUse: string | null, seconds: number, bytes: number, online: boolean}} Voucher
 * @typedef {{batch: Batch, vouchers: Voucher[]}} Details
 * @typedef {{name: string, code: string, quotas: import("./limits.js").Quota[], expires: string | null, qr: string[]}} Card
 */

const BATCHES = "aaa/voucher-batches";
/** @type {Record<string, string>} */
const TONES = { UNUSED: "away", ACTIVE: "good", USED_UP: "warn", EXPIRED: "quiet", REVOKED: "refused", DELETED: "refused" };
const STATES = Object.keys(TONES);
const batchId = Number(new URLSearchParams(location.search).get("batch"));
const batchPath = `${BATCHES}/${batchId}`;

const model = {
  batches: /** @type {Batch[] | null} */ (null),
  plans: /** @type {Limits[]} */ ([]),
  details: /** @type {Details | null} */ (null),
  cards: /** @type {Card[] | null} */ (null),
  combined: false,
};

async function read() {
  model.cards = null;
  if (batchId) {
    model.details = await get(batchPath);
  } else {
    const [batches, groups] = await Promise.all([get(BATCHES), get("aaa/limits/groups")]);
    Object.assign(model, { batches, plans: groups.filter((/** @type {Limits} */ one) => one.quotas.length > 0) });
  }
}

/** @param {string} name empty for all */
const revokeNow = (name) => send("DELETE", `${batchPath}/vouchers${name ? `/${encodeURIComponent(name)}` : ""}`);

/** @param {Batch[]} batches */
function batchesCard(batches) {
  const planned = model.plans.length > 0;
  return batchList(batches, {
    about: t(planned ? "voucher.why" : "voucher.no-plan"),
    actions: may("aaa.users.change") && [planned && button("voucher.create", "create", "", "main"), button("quota.add-plan", "plan", "", planned ? "quiet" : "main")],
  });
}

/** @param {Details} details */
function detailsCard({ batch, vouchers }) {
  const change = may("aaa.users.change");
  const count = (/** @type {string} */ state) => vouchers.filter((one) => one.state === state).length;
  const revocable = (/** @type {Voucher} */ one) => !["REVOKED", "DELETED"].includes(one.state);
  return [objectBar("vouchers.html", "voucher.all-batches"), list({
    name: "vouchers", title: "voucher.page", rows: vouchers, empty: "voucher.none",
    about: [
      h("p", {}, t("voucher.plan"), " ", link("aaa/plan", { name: batch.plan }, batch.plan), batch.expires && ` · ${t("voucher.until", { day: day(batch.expires) })}`),
      h("p", { id: "counts" }, STATES.filter(count).map((state) => t("quota.is", { name: t(`voucher.${state}`), limit: number(count(state)) })).join(" · ")),
    ],
    actions: change && [count("UNUSED") > 0 && [button("voucher.print", "cards", "", "main"), button("voucher.export", "export")],
      vouchers.some(revocable) && button("voucher.revoke-all", "revoke"), button("voucher.delete", "delete")],
    filters: [{ name: "state", label: "quota.state", options: [["", t("devices.all-states")], ...STATES.map((one) => [one, t(`voucher.${one}`)])] }],
    columns: [
      ["voucher.name", ({ name }) => link("aaa/user", { name }, name)],
      ["quota.state", ({ online, state }) => online && state !== "ACTIVE"
        ? mark("warn", t("voucher.still-online", { state: t(`voucher.${state}`) })) : mark(TONES[state], t(`voucher.${state}`))],
      ["voucher.first-use", (one) => one.firstUse ? sortBy(one.firstUse, minute(one.firstUse)) : "–"],
      ["quota.of-Session", (one) => one.firstUse ? sortBy(one.seconds, duration(one.seconds)) : "–"],
      ["quota.of-Octets", (one) => one.firstUse ? sortBy(one.bytes, bytes(one.bytes)) : "–"],
    ],
    menu: change && ((one) => revocable(one) && button("voucher.revoke", "revoke", one.name)),
    bulk: change && [{ label: "voucher.revoke", about: "voucher.revoke-why", run: ({ name }) => revokeNow(name) }],
  })];
}

/**
 * @param {Batch} batch
 * @param {Card[]} cards
 */
function printout(batch, cards) {
  return [
    h("section", { class: "card print-tools", "aria-label": batchName(batch) }, h("h2", {}, batchName(batch)), h("p", {}, t("voucher.secret")),
      actions(button("voucher.print-now", "print", "", "main"), button(model.combined ? "voucher.two-fields" : "voucher.one-field", "combine"), button("voucher.back", "back"))),
    h("ul", { class: "vouchers" }, cards.map(({ name, code, quotas, expires, qr }) => h("li", { "data-key": name },
      batch.title && h("strong", {}, batch.title),
      h("dl", {}, !model.combined && [h("dt", {}, t("voucher.name")), h("dd", { class: "mono" }, name)],
        h("dt", {}, t("voucher.code")), h("dd", { class: "mono" }, model.combined ? `${name}-${code}` : code)),
      qrCode(qr, t("voucher.qr")),
      quotas.map((quota) => small(quotaText(quota))), expires && small(t("voucher.until", { day: day(expires) })))))];
}

function contents() {
  const { batches, details, cards } = model;
  if (details) {
    return cards ? printout(details.batch, cards) : detailsCard(details);
  }
  return [batches && batchesCard(batches)];
}

/** @param {string} [plan] the one to offer first */
function create(plan) {
  form(t("voucher.create"), [h("div", { class: "form" },
    h("div", { class: "wide" }, choice("ask-plan", "voucher.plan",
      model.plans.map((one) => [one.name, `${one.name} (${one.quotas.map(quotaText).join(", ")})`]), plan)),
    field("ask-count", "voucher.count", { type: "number", required: true, min: 1, max: 1000, value: 20 }),
    field("ask-expires", "voucher.expires", { type: "date" }, "voucher.expires-hint"),
    field("ask-title", "voucher.title", { maxlength: 80 }, "voucher.title-hint"))],
  t("voucher.create-now"), async () => {
    const { id } = await send("POST", BATCHES, {
      plan: valueOf("ask-plan"), count: Number(valueOf("ask-count")), title: valueOf("ask-title"), expires: valueOf("ask-expires"),
    });
    location.assign(query("vouchers.html", { batch: id }));
  }, "ask-count");
}

/** @param {string} name empty for all */
function revoke(name) {
  confirmAction(name ? t("voucher.revoke-title", { name }) : t("voucher.revoke-all"), "voucher.revoke-why", "voucher.revoke", () => revokeNow(name));
}

function remove() {
  form(t("voucher.delete"), [h("p", {}, t("voucher.delete-why"))], t("aaa.remove"), async () => {
    await send("DELETE", batchPath);
    location.assign("vouchers.html");
  });
}

openListing({
  title: () => model.details ? batchName(model.details.batch) : t("voucher.page"), needs: "aaa.read", read, contents,
  clicks: {
    create: () => create(),
    plan: () => attempt(() => openLimits("group", null, async (name) => {
      await reload();
      if (model.plans.some((one) => one.name === name)) {
        create(name);
      }
    })),
    cards: () => attempt(async () => { model.cards = await send("POST", `${batchPath}/printouts`); }),
    print: () => window.print(),
    combine: () => attempt(() => { model.combined = !model.combined; }),
    back: () => reload(),
    export: () => attempt(() => download(`${batchPath}/codes`, "text/csv", `vouchers-${batchId}.csv`)),
    revoke,
    delete: remove,
  },
});
