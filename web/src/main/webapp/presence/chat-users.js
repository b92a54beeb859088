// The users of the presence servers, each with a home.

import { h } from "../page/dom.js";
import { $, field, form, save, send } from "../page/form.js";
import { actions, button, card, choice, deeds, get, mark, openListing, small, table } from "../page/listing.js";
import { may } from "../page/me.js";
import { readSheets, sheets } from "../page/sheets.js";
import { ServerOrder, sortable } from "../page/sorting.js";
import { number, t } from "../page/text.js";

const wanted = new URLSearchParams(location.search);
const model = { text: wanted.get("find") ?? "", home: wanted.get("home") ?? "", state: null, found: null, total: 0, next: "", silent: null, problem: null };
const order = new ServerOrder({ "presence.name": "name", "presence.home": "home" }, "name", () => act(() => read()));

async function read(after = "") {
  const { text, home } = model;
  const sort = order.parameter(after);
  const page = await get("presence/users", { text, home, sort, after });
  model.state = await get("presence");
  if (text === model.text && home === model.home && order.accept(sort, after)) {
    Object.assign(model, { found: after ? [...model.found, ...page.users] : page.users, total: page.total, next: page.next });
  }
  if (may("presence.change")) {
    await readSheets("presence", "users");
  }
}

const homes = () => model.state.homes.map((one) => [one.name, one.name]);
const path = (name) => `presence/users/${encodeURIComponent(name)}`;

function home(user) {
  const address = model.state.homes.find((one) => one.name === user.home)?.address;
  return user.home ? [user.home, small([address, user.pinned && t("presence.pinned")].filter(Boolean).join(" · "))] : mark("warn", t("presence.no-home"));
}

function users() {
  const change = may("presence.change");
  return card("presence.users",
    model.total > 0 && small(t("presence.shown", { shown: number(model.found.length), total: number(model.total) })),
    sortable(table(model.found, model.text || model.home ? "presence.none-fits" : "presence.no-users",
      ["presence.name", (one) => [`${one.name}@${model.state.domain}`, small(one.directory && t("presence.directory")),
        (one.disabled || one.suspended) && mark("warn", t(one.disabled ? "presence.blocked" : "presence.suspended"))]],
      ["presence.home", home], ["presence.groups", (one) => one.groups.join(", ") || "–"],
      ["presence.waiting", (one) => number(one.waiting)],
      change && ["presence.do", (one) => deeds(button("presence.change", "change", one.name), button("presence.remove", "remove", one.name))]), order),
    actions(change && button("presence.add", "add", "", "main"), model.next && button("presence.more", "more"), change && button("presence.export", "export")));
}

function contents() {
  return !model.found ? [] : [
    h("form", { id: "search", class: "card find", role: "search", "aria-label": t("presence.search") },
      h("label", {}, h("span", {}, t("presence.name")), h("input", { type: "search", id: "find", value: model.text })),
      choice("find-home", "presence.home", [["", t("presence.any-home")], ...homes()], model.home),
      h("button", { type: "submit" }, t("presence.search"))),
    users(), may("presence.change") && sheets("presence", "users", act, read),
  ];
}

// Without `user` it asks for a new one.
function edit(user) {
  const unchosen = t(model.state.assignment === "NONE" ? "presence.no-choice" : "presence.even");
  form(user?.name ?? t("presence.add"), [h("div", { class: "form" },
    !user && field("ask-name", "presence.name", { required: true, maxlength: 200 }),
    field("ask-password", "presence.password", { type: "password", autocomplete: "new-password" }, user ? "presence.password-stays" : "presence.password-hint"),
    choice("ask-home", "presence.home", [["", unchosen], ...homes()], user?.pinned ? user.home : ""),
    field("ask-groups", "presence.groups", { value: user?.groups.join(", ") ?? "", maxlength: 700 }, "presence.contact-groups-hint"),
    user && h("label", { class: "check" }, h("input", { type: "checkbox", id: "ask-disabled", checked: user.disabled }), " ", t("presence.blocked")))],
  t("presence.save"), async () => {
    await send(user ? "PUT" : "POST", path(user?.name ?? $("ask-name").value), {
      password: $("ask-password").value || null, home: $("ask-home").value, version: user?.version,
      groups: user || $("ask-groups").value ? [$("ask-groups").value] : null, disabled: user && $("ask-disabled").checked,
    });
    await act(() => read());
  }, user ? "ask-password" : "ask-name");
}

function remove(name) {
  form(name, [h("p", {}, t("presence.remove-why"))], t("presence.remove").replace(/…$/, ""), async () => {
    await send("DELETE", path(name));
    await act(() => read());
  });
}

const act = openListing({
  title: "presence.users", needs: "presence.users", model, read, contents,
  searched: () => Object.assign(model, { text: $("find").value, home: $("find-home").value }),
  clicks: {
    add: () => edit(), change: (name) => edit(model.found.find((one) => one.name === name)), remove,
    more: () => act(() => read(model.next)), export: () => act(() => save("presence/table", "users.csv")),
  },
});
