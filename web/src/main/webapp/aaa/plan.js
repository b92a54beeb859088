// The page of one group or plan: its policy, members and vouchers.

import { h } from "../page/dom.js";
import { get, openListing, small } from "../page/listing.js";
import { fact } from "../page/parts.js";
import { objectBar, tabs } from "../page/tabs.js";
import { number, t } from "../page/text.js";
import { parameter } from "../page/urlstate.js";
import { batchList } from "./batches.js";
import { GROUP_FACTS, groupButtons, readGroups } from "./groups.js";
import { userList, userRows } from "./userlist.js";

const name = parameter("name");
const members = userRows(name);
/** @type {{ groups: import("./groups.js").Group[], batches: import("./batches.js").Batch[] }} */
const model = { groups: [], batches: [] };

/** The attributes that the page already shows in words. */
const LIMIT = /^(Max-\S+-(Octets|Session)|Expire-After) /i;

async function read() {
  [model.groups, model.batches] = await Promise.all([readGroups(), get("aaa/voucher-batches"), members.read()]);
}

function contents() {
  const group = model.groups.find((one) => one.name === name);
  const others = group?.others.filter((rule) => !LIMIT.test(rule)) ?? [];
  return [
    objectBar("quotas.html", "quota.page", group && groupButtons(group)),
    !group ? h("p", { class: "note warn" }, t("list.gone", { name })) : tabs(
      ["policy", "aaa.policy", h("section", { class: "card" },
        h("dl", {}, GROUP_FACTS.map(([label, content]) => fact(label, content(group))), fact("aaa.members", number(group.members)),
          others.length > 0 && fact("plan.others", others.map((rule) => h("div", { class: "mono" }, rule)))),
        small(t("aaa.groups-why")))],
      ["members", "aaa.members", userList(members, model.groups.map((one) => one.name), {})],
      ["vouchers", "voucher.page", batchList(model.batches.filter((one) => one.plan === name))]),
  ];
}

openListing({ title: () => name, needs: "aaa.read", read, contents });
