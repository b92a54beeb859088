// The users of the presence servers, each with a home.

import { h } from "../page/dom.js";
import { $, field, form, query, save, send } from "../page/form.js";
import { groupPicker } from "../page/grouppicker.js";
import { list } from "../page/list.js";
import { attempt, button, choice, confirmAction, get, mark, openListing, reload } from "../page/listing.js";
import { may } from "../page/me.js";
import { PagedRows, fromRoute } from "../page/pagedrows.js";
import { readSheets, sheets } from "../page/sheets.js";
import { tabs } from "../page/tabs.js";
import { number, t } from "../page/text.js";

const rows = new PagedRows(fromRoute("presence/users"), { filters: ["home"], sort: { "presence.name": "name", "presence.home": "home" } });
const model = { state: null };

async function read() {
  [model.state] = await Promise.all([get("presence"), rows.read()]);
  if (may("presence.change")) {
    await readSheets("presence", "users");
  }
}

const homes = () => model.state.homes.map((one) => [one.name, one.name]);
const path = (name) => `presence/users/${encodeURIComponent(name)}`;

function home(user) {
  const address = model.state.homes.find((one) => one.name === user.home)?.address;
  return user.home ? [user.home, " ", h("small", {}, [address, user.pinned && t("presence.pinned")].filter(Boolean).join(" · "))] : mark("warn", t("presence.no-home"));
}

const remove = ({ name }) => send("DELETE", path(name));

function users() {
  const change = may("presence.change");
  return list({
    name: "users", title: "presence.users", rows, search: "presence.name", empty: "presence.no-users",
    actions: change && [button("presence.add", "add", "", "main"), button("presence.export", "export")],
    filters: [{ name: "home", label: "presence.home", options: [["", `${t("presence.home")}: ${t("presence.any-home")}`], ...homes()] }],
    columns: [
      ["presence.name", (one) => [`${one.name}@${model.state.domain} `, one.directory && h("small", {}, t("presence.directory"), " "),
        (one.disabled || one.suspended) && mark("warn", t(one.disabled ? "presence.blocked" : "presence.suspended"))]],
      ["presence.home", home], ["presence.groups", (one) => one.groups.join(", ") || "–"], ["presence.waiting", (one) => number(one.waiting)],
    ],
    menu: change && (({ name }) => [button("presence.change", "change", name), button("presence.remove", "remove", name)]),
    bulk: change && [{ label: "presence.remove", about: "presence.remove-why", run: remove }],
  });
}

// Without `user` it asks for a new one.
function edit(user) {
  const groups = groupPicker("presence.groups", rows.rows.flatMap((one) => one.groups).sort(), user?.groups ?? []);
  const unchosen = t(model.state.assignment === "NONE" ? "presence.no-choice" : "presence.even");
  form(user?.name ?? t("presence.add"), [h("div", { class: "form" },
    !user && field("ask-name", "presence.name", { required: true, maxlength: 200 }),
    field("ask-password", "presence.password", { type: "password", autocomplete: "new-password" }, user ? "presence.password-stays" : "presence.password-hint"),
    choice("ask-home", "presence.home", [["", unchosen], ...homes()], user?.pinned ? user.home : ""),
    groups.element,
    user && h("label", { class: "check" }, h("input", { type: "checkbox", id: "ask-disabled", checked: user.disabled }), " ", t("presence.blocked")))],
  t("presence.save"), async () => {
    await send(user ? "PUT" : "POST", path(user?.name ?? $("ask-name").value), {
      password: $("ask-password").value || null, home: $("ask-home").value, version: user?.version,
      groups: user || groups.value().length > 0 ? groups.value() : null, disabled: user && $("ask-disabled").checked,
    });
    await reload();
  }, user ? "ask-password" : "ask-name");
}

openListing({
  title: "presence.users", needs: "presence.users", read,
  contents: () => tabs(["list", "policy.list-users", users()], may("presence.change") && ["import", "sheet.title", sheets("presence", "users")]),
  clicks: {
    add: () => edit(),
    change: (name) => edit(rows.rows.find((one) => one.name === name)),
    remove: (name) => confirmAction(name, "presence.remove-why", "presence.remove", () => remove({ name })),
    export: () => attempt(() => save(query("presence/table", rows.filter()), "users.csv")),
  },
});
