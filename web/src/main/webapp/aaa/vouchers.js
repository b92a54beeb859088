// Voucher batches, the use of one batch, and its cards for printing.

import { h } from "../page/dom.js";
import { field, form, query, send } from "../page/form.js";
import { actions, button, card, choice, day, get, mark, openListing, small, table } from "../page/listing.js";
import { may } from "../page/me.js";
import { download } from "../page/request.js";
import { sortBy } from "../page/sortkey.js";
import { sortable } from "../page/sorting.js";
import { bytes, duration, minute, number, t } from "../page/text.js";
import { openLimits, quotaText, valueOf } from "./limits.js";

/**
 * @typedef {import("./limits.js").Limits} Limits
 * @typedef {{id: number, plan: string, title: string | null, count: number, expires: string | null, created: string, creator: string}} Batch
 * @typedef {{name: string, state: string, firstUse: string | null, seconds: number, bytes: number, online: boolean}} Voucher
 * @typedef {{batch: Batch, vouchers: Voucher[]}} Details
 * @typedef {{name: string, code: string, quotas: import("./limits.js").Quota[], expires: string | null}} Card
 */

const BATCHES = "aaa/voucher-batches";
const STATES = ["UNUSED", "ACTIVE", "USED_UP", "EXPIRED", "REVOKED", "DELETED"];
const batchId = Number(new URLSearchParams(location.search).get("batch"));
const batchPath = `${BATCHES}/${batchId}`;

const model = {
  batches: /** @type {Batch[] | null} */ (null),
  plans: /** @type {Limits[]} */ ([]),
  details: /** @type {Details | null} */ (null),
  cards: /** @type {Card[] | null} */ (null),
  combined: false,
  silent: null,
  problem: null,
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

/** @param {Batch} batch */
const batchName = ({ id, title }) => [t("voucher.batch-number", { id }), title].filter(Boolean).join(" · ");

/** @param {Batch[]} batches */
function batchesCard(batches) {
  const change = may("aaa.users.change");
  const planned = model.plans.length > 0;
  return card("voucher.batches", small(t(planned ? "voucher.why" : "voucher.no-plan")),
    sortable(table(batches, "voucher.none",
      ["voucher.batch", (/** @type {Batch} */ one) => sortBy(one.id, h("a", { href: query("vouchers.html", { batch: one.id }) }, batchName(one)))],
      ["voucher.plan", (/** @type {Batch} */ one) => one.plan],
      ["voucher.count", (/** @type {Batch} */ one) => sortBy(one.count, number(one.count))],
      ["voucher.created", (/** @type {Batch} */ one) => sortBy(Date.parse(one.created), day(one.created), small(one.creator))],
      ["voucher.expires", (/** @type {Batch} */ one) => one.expires ? day(one.expires) : "–"])),
    actions(change && planned && button("voucher.create", "create", "", "main"), change && button("quota.add-plan", "plan", "", planned ? "quiet" : "main")));
}

/** @param {Details} details */
function detailsCard({ batch, vouchers }) {
  const change = may("aaa.users.change");
  const count = (/** @type {string} */ state) => vouchers.filter((one) => one.state === state).length;
  const revocable = (/** @type {Voucher} */ one) => !["REVOKED", "DELETED"].includes(one.state);
  return h("section", { class: "card", "aria-label": batchName(batch) },
    h("p", {}, h("a", { href: "vouchers.html" }, t("voucher.all-batches"))),
    h("h2", {}, batchName(batch)),
    small([t("quota.is", { name: t("voucher.plan"), limit: batch.plan }), batch.expires && t("voucher.until", { day: day(batch.expires) })].filter(Boolean).join(" · ")),
    h("p", { id: "counts" }, STATES.filter(count).map((state) => t("quota.is", { name: t(`voucher.${state}`), limit: number(count(state)) })).join(" · ")),
    actions(change && count("UNUSED") > 0 && [button("voucher.print", "cards", "", "main"), button("voucher.export", "export")],
      change && vouchers.some(revocable) && button("voucher.revoke-all", "revoke"), change && button("voucher.delete", "delete")),
    sortable(table(vouchers, "voucher.none",
      ["voucher.name", (/** @type {Voucher} */ one) => h("a", { href: query("quotas.html", { name: one.name }) }, one.name)],
      ["quota.state", (/** @type {Voucher} */ one) => one.online && one.state !== "ACTIVE"
        ? mark("warn", t("voucher.still-online", { state: t(`voucher.${one.state}`) })) : mark(one.state === "ACTIVE" ? "good" : "quiet", t(`voucher.${one.state}`))],
      ["voucher.first-use", (/** @type {Voucher} */ one) => one.firstUse ? sortBy(Date.parse(one.firstUse), minute(one.firstUse)) : "–"],
      ["quota.of-Session", (/** @type {Voucher} */ one) => one.firstUse ? sortBy(one.seconds, duration(one.seconds)) : "–"],
      ["quota.of-Octets", (/** @type {Voucher} */ one) => one.firstUse ? sortBy(one.bytes, bytes(one.bytes)) : "–"],
      change && ["aaa.do", (/** @type {Voucher} */ one) => revocable(one) ? button("voucher.revoke", "revoke", one.name) : "–"])));
}

/**
 * @param {Batch} batch
 * @param {Card[]} cards
 */
function printout(batch, cards) {
  return [
    h("section", { class: "card print-tools", "aria-label": batchName(batch) }, h("h2", {}, batchName(batch)), h("p", {}, t("voucher.secret")),
      actions(button("voucher.print-now", "print", "", "main"), button(model.combined ? "voucher.two-fields" : "voucher.one-field", "combine"), button("voucher.back", "back"))),
    h("ul", { class: "vouchers" }, cards.map(({ name, code, quotas, expires }) => h("li", {},
      batch.title && h("strong", {}, batch.title),
      h("dl", {}, !model.combined && [h("dt", {}, t("voucher.name")), h("dd", { class: "mono" }, name)],
        h("dt", {}, t("voucher.code")), h("dd", { class: "mono" }, model.combined ? `${name}-${code}` : code)),
      quotas.map((quota) => small(quotaText(quota))), expires && small(t("voucher.until", { day: day(expires) })))))];
}

function contents() {
  const { batches, details, cards } = model;
  if (details) {
    return cards ? printout(details.batch, cards) : [detailsCard(details)];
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
  form(name ? t("voucher.revoke-title", { name }) : t("voucher.revoke-all"), [h("p", {}, t("voucher.revoke-why"))], t("voucher.revoke"), async () => {
    await send("DELETE", `${batchPath}/vouchers${name ? `/${encodeURIComponent(name)}` : ""}`);
    await act(read);
  });
}

function remove() {
  form(t("voucher.delete"), [h("p", {}, t("voucher.delete-why"))], t("aaa.remove"), async () => {
    await send("DELETE", batchPath);
    location.assign("vouchers.html");
  });
}

/** @type {(work: () => unknown) => Promise<void>} */
const act = openListing({
  title: "voucher.page", needs: "aaa.read", model, read, contents, searched: () => {},
  clicks: {
    create: () => create(),
    plan: () => act(() => openLimits("group", null, async (name) => {
      await act(read);
      if (model.plans.some((one) => one.name === name)) {
        create(name);
      }
    })),
    cards: () => act(async () => { model.cards = await send("POST", `${batchPath}/printouts`); }),
    print: () => window.print(),
    combine: () => act(() => { model.combined = !model.combined; }),
    back: () => act(read),
    export: () => act(() => download(`${batchPath}/codes`, "text/csv", `vouchers-${batchId}.csv`)),
    revoke,
    delete: remove,
  },
});
