// The lists of groups and of IP pools.

import { query } from "../page/form.js";
import { list } from "../page/list.js";
import { attempt, button, get, link, openListing, reload } from "../page/listing.js";
import { may } from "../page/me.js";
import { tabs } from "../page/tabs.js";
import { number, t } from "../page/text.js";
import { parameter } from "../page/urlstate.js";
import { GROUP_FACTS, groupButtons, readGroups } from "./groups.js";
import { addRange, poolsCard, removeRange, showLeases } from "./pools.js";

if (parameter("name")) {
  location.replace(`${query("user.html", { name: parameter("name") })}#usage`);
}

/** @type {{ groups: import("./groups.js").Group[], pools: import("./pools.js").Pool[] }} */
const model = { groups: [], pools: [] };

async function read() {
  [model.groups, model.pools] = await Promise.all([readGroups(), get("aaa/pools")]);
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
  title: "quota.page", needs: "aaa.read", read,
  contents: () => tabs(["groups", "quota.groups", groupList()], ["pools", "pool.title", poolsCard(model.pools)]),
  clicks: {
    "leases": (name) => attempt(() => showLeases(name)),
    "add-range": (name) => addRange(name, reload),
    "remove-range": (name) => removeRange(name, reload),
  },
});
