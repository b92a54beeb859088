// Users and groups, and guests with an end date.

import { h } from "../page/dom.js";
import { $, field, form, query, save, send } from "../page/form.js";
import { loadState, openPage, readUntilAnswered, refused } from "../page/frame.js";
import { may } from "../page/me.js";
import { ask } from "../page/node.js";
import { cell, head, sign } from "../page/parts.js";
import { readSheets, sheets } from "../page/sheets.js";
import { ServerOrder, sortable } from "../page/sorting.js";
import { minute, number, t } from "../page/text.js";
import { openUserTotp } from "../totp/user.js";
import { openAttributes } from "./attributes.js";
import { pathOf } from "./paths.js";
import { openUser } from "./userform.js";

const wanted = new URLSearchParams(location.search);
const model = {
  text: wanted.get("name") ?? wanted.get("find") ?? "", exact: wanted.has("name"),
  guests: false, unverified: false, unverifiedCount: 0, users: null, total: 0, next: "", groups: [], silent: null, problem: null,
};
const order = new ServerOrder({ "aaa.name": "name" }, "name", () => act(() => read()));

// `?name=` shows that one user, without the others whose names contain it.
async function onlyUser(name) {
  try {
    return { users: [await ask(pathOf("user", name), {}, 20000)], total: 1, next: "" };
  } catch (failed) {
    if (failed.problem?.status === 404) {
      return { users: [], total: 0, next: "" };
    }
    throw failed;
  }
}

async function read(after = "") {
  const { text, guests, unverified } = model;
  const sort = order.parameter(after);
  const [page, groups, toCheck] = await Promise.all([
    model.exact && text && !unverified ? onlyUser(text) : ask(query("aaa/users", { text, guests, unverified, sort, after, limit: 50 }), {}, 20000),
    ask("aaa/groups", {}, 20000), ask(query("aaa/users", { unverified: true, limit: 1 }), {}, 20000)]);
  model.unverifiedCount = toCheck.total;
  if (text === model.text && guests === model.guests && unverified === model.unverified && order.accept(sort, after)) {
    Object.assign(model, { users: after ? [...model.users, ...page.users] : page.users, total: page.total, next: page.next, groups });
  }
  await readSheets("aaa", "users");
}

function state(user) {
  const over = user.ends && new Date(user.ends) < new Date();
  if (user.blocked || over) {
    return h("span", { class: "mark" }, sign("quiet"), h("span", {}, t(user.blocked ? "aaa.is-blocked" : "aaa.is-over", { at: minute(user.ends ?? "") })));
  }
  return user.ends ? t("aaa.until", { at: minute(user.ends) }) : t("aaa.no-end");
}

function rules(one) {
  return [one.withoutPassword && t("aaa.nopassword"), one.vlan && t("aaa.vlan-is", { vlan: one.vlan }), one.acl, one.times, one.places && t("aaa.places-are", { places: one.places })]
    .filter(Boolean).join(" · ") || "–";
}

function button(key, what, name = "", kind = "quiet") {
  return h("button", { type: "button", class: kind, "data-what": what, "data-name": name }, t(key));
}

function users() {
  const change = may("aaa.users.change");
  return h("section", { class: "card", "aria-label": t("aaa.users") },
    h("h2", {}, t("aaa.users-count", { count: number(model.total) })),
    model.users.length === 0 ? h("p", {}, t(model.text || model.guests || model.unverified ? "aaa.no-user-fits" : "aaa.no-users")) : sortable(h("table", {},
      head("aaa.name", "aaa.groups", "aaa.state", "aaa.policy", "aaa.do"),
      h("tbody", {}, model.users.map((one) => h("tr", {},
        cell("aaa.name", one.name, (one.note || one.host) && h("div", { class: "label" }, [one.note, one.host && t("aaa.guest-of", { host: one.host })].filter(Boolean).join(" · "))),
        cell("aaa.groups", one.groups.join(", ") || "–"), cell("aaa.state", state(one)), cell("aaa.policy", rules(one)),
        cell("aaa.do", h("div", { class: "deeds" }, change && button("aaa.change", "change", one.name),
          button("policy.attributes", "user-attributes", one.name), change && button("totp.button", "totp", one.name),
          change && button("aaa.remove", "remove", one.name))))))), order),
    h("p", { class: "actions" }, change && [button("aaa.add", "add", "", "main"), button("aaa.guest", "guest")],
      model.next && button("aaa.more", "more"), change && model.total > 0 && button("aaa.export", "export")));
}

function groups() {
  return h("section", { class: "card", "aria-label": t("aaa.groups-title") },
    h("h2", {}, t("aaa.groups-title")),
    h("p", { class: "label" }, t("aaa.groups-why")),
    model.groups.length > 0 && sortable(h("table", {},
      head("aaa.name", "aaa.members", "aaa.policy", "aaa.do"),
      h("tbody", {}, model.groups.map((one) => h("tr", {},
        cell("aaa.name", one.name, one.others.length > 0 && h("div", { class: "label" }, one.others.join("; "))),
        cell("aaa.members", number(one.members)), cell("aaa.policy", rules(one)),
        cell("aaa.do", h("div", { class: "deeds" }, may("aaa.users.change") && button("aaa.change", "group", one.name), button("policy.attributes", "group-attributes", one.name)))))))),
    may("aaa.users.change") && h("p", { class: "actions" }, button("aaa.add-group", "group")));
}

function unverifiedAccounts() {
  return (model.unverifiedCount > 0 || model.unverified) && h("section", { class: "card", "aria-label": t("aaa.unverified-show") },
    h("p", {}, t("aaa.unverified", { count: number(model.unverifiedCount) })),
    h("p", { class: "actions" }, button(model.unverified ? "aaa.unverified-all" : "aaa.unverified-show", "unverified")));
}

function draw() {
  $("name").textContent = t("aaa.users");
  document.title = `${t("aaa.users")} – Understudy`;
  $("all").replaceChildren(h("div", { class: "notes", role: "alert" }, loadState(model)), ...(may("aaa.read") ? [
    h("form", { id: "search", class: "card find", role: "search", "aria-label": t("aaa.users") },
      h("label", {}, h("span", {}, t("aaa.find-user")), h("input", { type: "search", id: "find", value: model.text })),
      h("label", { class: "check" }, h("input", { type: "checkbox", id: "guests", checked: model.guests }), " ", t("aaa.only-guests")),
      h("button", { type: "submit" }, t("aaa.search"))),
    ...(model.users ? [unverifiedAccounts(), users(), groups(), may("aaa.users.change") && sheets("aaa", "users", act, read)] : []),
  ] : []).filter(Boolean));
}

async function act(work) {
  try {
    await work();
    model.problem = null;
  } catch (failed) {
    model.problem = refused(failed);
  }
  draw();
}

const again = () => act(() => read());

const showAttributes = (kind, name) => openAttributes(kind, name, again).catch((failed) => act(() => Promise.reject(failed)));

function remove(name) {
  form(t("aaa.remove-title", { name }), [h("p", {}, t("aaa.remove-why"))], t("aaa.remove"), async () => {
    await send("DELETE", pathOf("user", name));
    await again();
  });
}

function openGroup(name) {
  const there = model.groups.find((one) => one.name === name) ?? {};
  form(t(name ? "aaa.change-user" : "aaa.add-group", { name }), [h("div", { class: "form" },
    !name && field("ask-name", "aaa.name", { required: true, maxlength: 200 }),
    field("ask-vlan", "aaa.vlan", { value: there.vlan ?? "", maxlength: 32 }),
    field("ask-acl", "aaa.acl", { value: there.acl ?? "", maxlength: 200 }, "aaa.acl-hint"),
    field("ask-times", "aaa.times", { value: there.times ?? "", maxlength: 200 }, "aaa.times-hint"),
    field("ask-places", "aaa.places", { value: there.places ?? "", type: "number", min: 1, max: 1000 }, "aaa.places-hint"))],
  t("aaa.save"), async () => {
    await send("PUT", pathOf("group", name || $("ask-name").value), {
      vlan: $("ask-vlan").value, acl: $("ask-acl").value, times: $("ask-times").value, places: $("ask-places").value ? Number($("ask-places").value) : null,
      version: there.version,
    });
    await again();
  }, name ? "ask-vlan" : "ask-name");
}

document.addEventListener("click", (event) => {
  const { what, name } = event.target.closest("button[data-what]")?.dataset ?? {};
  ({
    add: () => openUser({ done: again }), guest: () => openUser({ guest: true, done: again }),
    change: () => openUser({ user: model.users.find((one) => one.name === name), done: again }),
    remove: () => remove(name), group: () => openGroup(name), more: () => act(() => read(model.next)),
    "user-attributes": () => showAttributes("user", name), "group-attributes": () => showAttributes("group", name),
    unverified: () => { model.unverified = !model.unverified; again(); },
    totp: () => act(() => openUserTotp(name, again)),
    export: () => act(() => save("aaa/users", "users.csv")),
  })[what]?.();
});

document.addEventListener("submit", (event) => {
  if (event.target.id === "search") {
    event.preventDefault();
    model.text = $("find").value;
    model.exact = false;
    model.guests = $("guests").checked;
    again();
  }
});

openPage({ entered: () => readUntilAnswered({ model, read, draw }), left: () => {}, draw });
