// One licence for two servers: the nodes' hosts, what is activated on them, and which class may back which.

import { h } from "../page/dom.js";
import { $, field, form, inPath, save, send } from "../page/form.js";
import { list } from "../page/list.js";
import { attempt, bring, button, choice, get, keep, mark, openListing, reload, small } from "../page/listing.js";
import { may } from "../page/me.js";
import { readSheets, sheets } from "../page/sheets.js";
import { sortBy } from "../page/sortkey.js";
import { tabs } from "../page/tabs.js";
import { number, t } from "../page/text.js";
import { contactFields, enteredContact, grantText, showIssued } from "./issued.js";

const model = { all: null, issues: false };

async function read() {
  const [all, server] = await Promise.all([get("licences/pair"), get("licences")]);
  Object.assign(model, { all, issues: !server.centre });
  if (may("licences.change")) {
    await readSheets("licences", "classes");
  }
}

function hosts(change) {
  return list({
    name: "hosts", title: "licences.hosts", titled: true, rows: model.all.hosts, key: (one) => one.node, empty: "licences.no-hosts",
    about: t("licences.hosts-why"), actions: change && model.issues && [button("licences.issue", "issue")],
    columns: [["licences.node", (one) => one.node], ["licences.host-id", (one) => h("span", { class: "mono" }, one.id)], ["licences.class", (one) => one.hostClass || "–"]],
    menu: change && (({ node }) => [button("licences.ask-for", "ask", node), button("licences.activate", "activate", node)]),
  });
}

function state(one) {
  const now = model.all.hosts.find((host) => host.node === one.node).id;
  return one.state === "VALID" ? mark("good", t("licences.VALID"))
    : mark("warn", t(one.state === "ENDED" ? "licences.ENDED" : `licences.REPLACED-${one.role}`, { node: one.node, was: one.host, now, licence: one.licence }));
}

function quantity(one) {
  return one.grants.length === 0 ? "–" : sortBy(one.quantity, h("div", {}, number(one.quantity), one.grants.length > 1 && one.grants.map((grant) => small(grantText(grant)))));
}

function activations(change) {
  return list({
    name: "activations", title: "licences.activations", titled: true, rows: model.all.activations, empty: "licences.no-activations",
    columns: [
      ["licences.product", (one) => [one.product, small(one.licence, "mono")]], ["licences.node", (one) => [one.node, small(t(`licences.${one.role}`))]],
      ["licences.count", quantity], ["licences.ends", (one) => one.ends || "–"], ["licences.state", state],
    ],
    menu: change && ((one) => button("licences.remove", "deactivate", one.id)),
  });
}

function classes(change) {
  return list({
    name: "classes", title: "licences.classes", rows: model.all.classes, empty: "licences.no-classes", about: t("licences.classes-why"),
    actions: change && [button("licences.add-class", "rule", "", "main"), button("licences.export-classes", "export")],
    columns: [["licences.class", (one) => one.name], ["licences.backs", (one) => one.backs.join(", ") || "–"], ["licences.backstwo", (one) => one.backsTwo.join(", ") || "–"]],
    menu: change && (({ name }) => [button("licences.change", "rule", name), button("licences.remove", "drop", name)]),
  });
}

function contents() {
  const change = may("licences.change");
  return tabs(["hosts", "licences.hosts", [hosts(change), activations(change)]], ["classes", "licences.classes", classes(change)],
    change && ["import", "sheet.title", sheets("licences", "classes")]);
}

function asks(title, why, fields, now, work) {
  form(title, [why && h("p", {}, t(why)), fields.length > 0 && h("div", { class: "form" }, fields)], t(now), async () => {
    await work();
    await reload();
  }, fields[0]?.querySelector("input").id);
}

const file = () => field("ask-file", "sheet.file", { type: "file", required: true });

function request(node) {
  form(t("licences.ask-for"), [h("p", {}, t("licences.ask-why")), contactFields("endUser"), contactFields("applicantContact"),
    h("div", { class: "form" }, field("ask-applicant", "licences.applicant", { maxlength: 160 }))], t("licences.save-file"),
  async () => keep(await send("POST", "licences/pair/host-file",
    { node, applicant: $("ask-applicant").value, endUser: enteredContact("endUser"), applicantContact: enteredContact("applicantContact") })),
  "ask-endUser-organisation");
}

function rule(name) {
  const there = model.all.classes.find((one) => one.name === name);
  asks(t(there ? "licences.change" : "licences.add-class"), "", [
    field("ask-name", "licences.class", { required: true, value: name, readonly: Boolean(there), maxlength: 80 }),
    field("ask-backs", "licences.backs", { value: there?.backs.join(", ") }, "licences.list-hint"),
    field("ask-two", "licences.backstwo", { value: there?.backsTwo.join(", ") }, "licences.two-hint")], "licences.save",
  () => send("POST", "licences/pair/classes", { name: $("ask-name").value, backs: [$("ask-backs").value], backsTwo: [$("ask-two").value], version: there?.version ?? "none" }));
}

openListing({
  title: "licences.pair-title", needs: "licences.server", read, contents,
  clicks: {
    ask: request,
    issue: () => asks(t("licences.issue"), "licences.issue-why", [file(), field("ask-product", "licences.product", { required: true, maxlength: 80 }),
      field("ask-ends", "licences.ends", {}, "licences.day-hint")], "licences.make",
    async () => showIssued([await bring("licences/pair/licences", { product: $("ask-product").value, ends: $("ask-ends").value }, $("ask-file").files[0])])),
    activate: (node) => asks(t("licences.activate-on", { node }), "", [file(),
      choice("ask-role", "licences.as", ["MAIN", "STANDBY"].map((role) => [role, t(`licences.${role}`)]),
        model.all.activations.some((one) => one.role === "MAIN" && one.node !== node) ? "STANDBY" : "MAIN")], "licences.activate-now",
    () => bring("licences/pair/activations", { node, role: $("ask-role").value }, $("ask-file").files[0])),
    deactivate: (id) => asks(t("licences.remove-title", { name: model.all.activations.find((one) => String(one.id) === id).licence }),
      "licences.deactivate-why", [], "licences.remove", () => send("DELETE", `licences/pair/activations/${id}`)),
    rule,
    drop: (name) => asks(t("licences.remove-title", { name }), "", [], "licences.remove", () => send("DELETE", `licences/pair/classes/${inPath(name)}`)),
    export: () => attempt(() => save("licences/tables/classes", "classes.csv")),
  },
});
