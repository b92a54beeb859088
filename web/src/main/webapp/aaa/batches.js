// The list of voucher batches, on their own page and on that of a plan.

import { h } from "../page/dom.js";
import { list } from "../page/list.js";
import { day, link } from "../page/listing.js";
import { sortBy } from "../page/sortkey.js";
import { caller, number, t } from "../page/text.js";

/** @typedef {{id: number, plan: string, title: string | null, count: number, expires: string | null, created: string, creator: string}} Batch */

/** @param {Batch} batch */
export const batchName = ({ id, title }) => [t("voucher.batch-number", { id }), title].filter(Boolean).join(" · ");

/**
 * @param {Batch[]} batches
 * @param {Partial<import("../page/list.js").Options>} [more]
 */
export function batchList(batches, more) {
  return list({
    name: "batches", title: "voucher.batches", rows: batches, empty: "voucher.none", ...more,
    columns: [
      ["voucher.batch", (one) => sortBy(one.id, link("aaa/vouchers", { batch: one.id }, batchName(one)))],
      ["voucher.plan", (one) => link("aaa/plan", { name: one.plan }, one.plan)],
      ["voucher.count", (one) => number(one.count)],
      ["voucher.created", (one) => sortBy(one.created, day(one.created), " ", h("small", {}, caller(one.creator)))],
      ["voucher.expires", (one) => one.expires ? day(one.expires) : "–"],
    ],
  });
}
