// The lists of groups and of IP pools, and the leases of one pool.

import { query } from "../page/form.js";
import { list } from "../page/list.js";
import { button, get, link, openListing, reload } from "../page/listing.js";
import { may } from "../page/me.js";
import { tabs } from "../page/tabs.js";
import { number, t } from "../page/text.js";
import { parameter } from "../page/urlstate.js";
import { GROUP_FACTS, groupButtons, readGroups } from "./groups.js";
import { addRange, leaseList, poolsCard, removeRange } from "./pools.js";

if (parameter("name")) {
  location.replace(`${query("user.html", { name: parameter("name") })}#usage`);
}

/** @type {{ groups: import("./groups.js").Group[], pools: import("./pools.js").Pool[], leases: import("./pools.js").Lease[] }} */
const model = { groups: [], pools: [], leases: [] };
const pool = parameter("pool");

async function read() {
  if (pool) {
    model.leases = await get("aaa/pools/leases", { name: pool });
  } else {
    [model.groups, model.pools] = await Promise.all([readGroups(), get("aaa/pools")]);
  }
}

function groupList() {
  return list({
    name: "groups", title: "quota.groups", rows: model.groups, empty: "quota.no-groups", about: t("quota.groups-why"),
    actions: may("aaa.users.change") && [button("aaa.add-group", "group", "", "main"), button("quota.add-plan", "group-limits")],
    columns: [["aaa.name", ({ name }) => link("aaa/plan", { name }, name)], ["aaa.members", (one) => number(one.members)], ...GROUP_FACTS],
    menu: groupButtons,
  });
}

openListing({
  title: pool ? () => t("pool.leases-of", { name: pool }) : "quota.page", needs: "aaa.read", read,
  contents: () => pool ? leaseList(model.leases) : tabs(["groups", "quota.groups", groupList()], ["pools", "pool.title", poolsCard(model.pools)]),
  clicks: {
    "add-range": (name) => addRange(name, reload),
    "remove-range": (name) => removeRange(name, reload),
  },
});
