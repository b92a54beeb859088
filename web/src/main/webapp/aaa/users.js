// The list of RADIUS users, and their import.

import { h } from "../page/dom.js";
import { query, save } from "../page/form.js";
import { attempt, button, get, link, openListing } from "../page/listing.js";
import { may } from "../page/me.js";
import { readSheets, sheets } from "../page/sheets.js";
import { tabs } from "../page/tabs.js";
import { number, t } from "../page/text.js";
import { parameter } from "../page/urlstate.js";
import { changed } from "./useractions.js";
import { openUser } from "./userform.js";
import { stateFilter, userList, userRows } from "./userlist.js";

if (parameter("name")) {
  location.replace(query("user.html", { name: parameter("name") }));
}

const users = userRows();
const model = { groups: [], unverified: 0 };

async function read() {
  const [groups, toCheck] = await Promise.all([
    get("aaa/groups"), get("aaa/users", { unverified: true, limit: 1 }), users.read(), readSheets("aaa", "users")]);
  Object.assign(model, { groups: groups.map((one) => one.name), unverified: toCheck.total });
}

function contents() {
  const change = may("aaa.users.change");
  return tabs(["list", "policy.list-users", [
    userList(users, model.groups, {
      empty: "aaa.no-users",
      actions: change && [button("aaa.add", "add-user", "", "main"), button("aaa.guest", "guest"), button("aaa.export", "export")],
      filters: [{ name: "group", label: "aaa.groups", options: [["", t("devices.all-groups")], ...model.groups.map((name) => [name, name])] }],
    }),
  ]], change && ["import", "sheet.title", sheets("aaa", "users")]);
}

function accountsToCheck() {
  return model.unverified > 0 && h("p", { id: "unverified", class: "note warn" }, h("span", {},
    t("aaa.unverified", { count: number(model.unverified) }), " ", link("aaa/users", { state: "unverified" }, t("aaa.unverified-show"))));
}

openListing({
  title: "aaa.users", needs: "aaa.read", read, contents: () => [accountsToCheck(), contents()],
  clicks: {
    guest: () => attempt(() => openUser({ guest: true, done: changed })),
    export: () => attempt(() => {
      const { text, group, state } = users.criteria();
      return save(query("aaa/users", { text, group, ...stateFilter(state) }), "users.csv");
    }),
  },
});
