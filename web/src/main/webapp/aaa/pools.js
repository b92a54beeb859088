// IP pools with their use, and the forms that change them.

import { h } from "../page/dom.js";
import { field, form, query, send } from "../page/form.js";
import { list } from "../page/list.js";
import { button, link, small } from "../page/listing.js";
import { may } from "../page/me.js";
import { objectBar } from "../page/tabs.js";
import { number, t } from "../page/text.js";
import { valueOf } from "./limits.js";

/**
 * @typedef {{name: string, ranges: string[], size: number, inUse: number, reserved: number}} Pool
 * @typedef {{address: string, state: string, user: string}} Lease
 */

/** @param {Pool} pool */
function use({ name, size, inUse, reserved }) {
  return h("div", {}, h("progress", { max: size, value: inUse + reserved, "aria-label": name }),
    small(t("pool.counts", { used: number(inUse), reserved: number(reserved), free: number(size - inUse - reserved) })));
}

/** @param {Pool[]} pools */
export function poolsCard(pools) {
  const change = may("aaa.devices.change");
  return list({
    name: "pools", title: "pool.title", rows: pools, empty: "pool.none", actions: change && [button("pool.add", "add-range", "", "main")],
    columns: [
      ["aaa.name", ({ name }) => link("aaa/quotas", { pool: name }, name)],
      ["pool.ranges", (/** @type {Pool} */ one) => one.ranges.map((range) => h("div", { class: "mono" }, range))], ["pool.use", use],
    ],
    menu: change && (({ name }) => [button("pool.add-range", "add-range", name), button("pool.remove", "remove-range", name)]),
  });
}

/** @param {Lease[]} leases */
export function leaseList(leases) {
  return [objectBar("quotas.html#pools", "pool.title"), list({
    name: "leases", title: "pool.leases", rows: leases, key: (one) => one.address, empty: "pool.no-leases",
    about: leases.length === 1000 && t("pool.first-leases"),
    columns: [["pool.address", (one) => one.address], ["quota.user", ({ user }) => user && link("aaa/user", { name: user }, user)], ["quota.state", (one) => t(`pool.${one.state}`)]],
  })];
}

/**
 * @param {string} name empty for a new pool
 * @param {() => unknown} done
 */
export function addRange(name, done) {
  form(name ? t("pool.add-to", { name }) : t("pool.add"), [h("div", { class: "form" },
    !name && field("ask-name", "aaa.name", { required: true, maxlength: 200 }),
    field("ask-range", "pool.range", { required: true, maxlength: 100 }, "pool.range-hint"),
    field("ask-length", "pool.length", { type: "number", min: 1, max: 127 }, "pool.length-hint"))],
  t("aaa.save"), async () => {
    await send("POST", "aaa/pools", { name: name || valueOf("ask-name"), range: valueOf("ask-range"), prefixLength: Number(valueOf("ask-length")) || null });
    await done();
  }, name ? "ask-range" : "ask-name");
}

/**
 * @param {string} name
 * @param {() => unknown} done
 */
export function removeRange(name, done) {
  form(t("pool.remove-from", { name }), [h("div", { class: "form" }, field("ask-range", "pool.range", { maxlength: 100 }, "pool.remove-hint"))],
    t("aaa.remove"), async () => {
      await send("DELETE", query("aaa/pools", { name, range: valueOf("ask-range") }));
      await done();
    }, "ask-range");
}
