// The form of one user, wherever it is opened.

import { h } from "../page/dom.js";
import { $, field, form, send } from "../page/form.js";
import { groupPicker } from "../page/grouppicker.js";
import { get } from "../page/listing.js";
import { moment, reading } from "../page/moment.js";
import { t } from "../page/text.js";
import { pathOf } from "./paths.js";

const NOBODY = { name: "", groups: [], ends: null, blocked: false, withoutPassword: false, others: [] };
const pad = (number) => String(number).padStart(2, "0");

function written(iso) {
  const date = new Date(iso ?? NaN);
  return Number.isNaN(date.getTime()) ? iso ?? ""
    : `${date.getFullYear()}-${pad(date.getMonth() + 1)}-${pad(date.getDate())} ${pad(date.getHours())}:${pad(date.getMinutes())}`;
}

function tonight() {
  const date = new Date();
  date.setHours(23, 59, 59, 0);
  return date.toISOString();
}

const expiry = (text) => moment(text, true, new Date());

function expiryField(ends) {
  const label = field("ask-ends", "aaa.ends", { value: written(ends) }, "aaa.ends-hint");
  const read = h("small", { id: "ask-ends-read" }, reading(expiry(written(ends))));
  label.append(" ", read);
  label.addEventListener("input", () => { read.textContent = reading(expiry($("ask-ends").value)); });
  return label;
}

function check(id, key, checked) {
  return h("label", { class: "check" }, h("input", { type: "checkbox", id, checked }), " ", t(key));
}

function entered(groups) {
  const ends = $("ask-ends").value;
  return {
    password: $("ask-password").value || null,
    // A password that is entered here is meant to be asked for.
    withoutPassword: $("ask-open").checked && !$("ask-password").value,
    groups: groups.value(),
    // A text that is no date is sent as it is: the node says what to write instead.
    ends: expiry(ends) ?? ends,
    blocked: $("ask-blocked").checked,
    vlan: $("ask-vlan").value,
    acl: $("ask-acl").value,
    times: $("ask-times").value,
    places: $("ask-places").value ? Number($("ask-places").value) : null,
    note: $("ask-note").value,
    host: $("ask-host").value,
  };
}

// `user` is null for a new one, `name` what is known of them; `done` is called when the node has it.
export async function openUser({ user = null, name = "", guest = false, focus, done }) {
  const groups = groupPicker("aaa.groups", (await get("aaa/groups")).map((one) => one.name), user?.groups ?? []);
  const there = user ?? { ...NOBODY, name, ends: guest ? tonight() : null };
  const more = h("details", { open: Boolean(there.vlan || there.acl || there.times || there.places || there.withoutPassword) || ["ask-times", "ask-places"].includes(focus) },
    h("summary", {}, t("aaa.policy")),
    h("div", { class: "form" },
      field("ask-vlan", "aaa.vlan", { value: there.vlan ?? "", maxlength: 32 }),
      field("ask-acl", "aaa.acl", { value: there.acl ?? "", maxlength: 200 }, "aaa.acl-hint"),
      field("ask-times", "aaa.times", { value: there.times ?? "", maxlength: 200 }, "aaa.times-hint"),
      field("ask-places", "aaa.places", { value: there.places ?? "", type: "number", min: 1, max: 1000 }, "aaa.places-hint"),
      check("ask-open", "aaa.without-password", there.withoutPassword)));
  form(t(user ? "aaa.change-user" : guest ? "aaa.add-guest" : "aaa.add-user", { name: there.name }), [
    h("div", { class: "form" },
      !user && field("ask-name", "aaa.name", { required: true, maxlength: 253, value: there.name }, "aaa.name-hint"),
      h("div", { class: "with-button" },
        field("ask-password", user?.hasPassword ? "aaa.new-password" : "aaa.password", { type: "password", autocomplete: "new-password", maxlength: 128 }),
        h("button", { type: "button", class: "quiet", "data-make": "ask-password", "data-length": 10 }, t("aaa.make"))),
      groups.element,
      expiryField(there.ends),
      field("ask-host", "aaa.host", { value: there.host ?? "", maxlength: 200 }),
      field("ask-note", "aaa.note", { value: there.note ?? "", maxlength: 200 }),
      check("ask-blocked", "aaa.blocked", there.blocked)),
    more,
    there.others.length > 0 && h("p", { class: "label" }, t("aaa.others", { rules: there.others.join("; ") })),
  ], t(user ? "aaa.save" : "aaa.add-now"), async () => {
    const saved = user ? await send("PUT", pathOf("user", user.name), { ...entered(groups), version: user.version })
      : await send("POST", "aaa/users", { name: $("ask-name").value, ...entered(groups) });
    await done(saved);
  }, focus ?? (user ? "ask-password" : "ask-name"));
}
