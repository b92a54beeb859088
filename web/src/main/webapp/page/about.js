// The page that says what runs here, and what it is made of.

import { command } from "./command.js";
import { h, morph } from "./dom.js";
import { complaints, openPage, readUntilAnswered } from "./frame.js";
import { list } from "./list.js";
import { loading } from "./loading.js";
import { ask, isSignedIn } from "./node.js";
import { t } from "./text.js";

const $ = (id) => document.getElementById(id);
const model = { about: null, view: null, hosts: [], silent: null };

function fact(label, ...said) {
  return h("div", {}, h("dt", {}, t(label)), h("dd", {}, said));
}

const hostOf = ({ name }) => model.hosts.find((one) => one.name === name);

function page() {
  const { about, view } = model;
  return h("main", { id: "all" },
    h("div", { class: "notes", role: "status" }, complaints(model)),
    !about ? !model.silent && loading() : [
      h("section", { class: "card", "aria-label": t("about.title") },
        h("h2", {}, "Understudy ", view.version),
        h("p", {}, t("about.what")),
        h("dl", {}, fact("about.licence", about.licence), fact("about.server", about.server), fact("about.java", about.java),
          fact("about.rest", h("a", { href: "openapi" }, "/openapi")), fact("about.docs", h("a", { href: "manual/index.html#manual" }, t("nav.manual")), ", ", command("understudy help")))),
      list({ name: "members", title: "about.members", titled: true, rows: view.members, columns: [
        ["members.name", (member) => h("strong", {}, member.name)], ["members.version", (member) => member.version ?? "–"],
        ["about.java", (member) => hostOf(member)?.java ?? "–"], ["about.system", (member) => hostOf(member)?.system ?? "–"]] }),
      list({ name: "parts", title: "about.parts", titled: true, rows: about.parts, columns: [
        ["about.part", (part) => part.name], ["members.version", (part) => part.version], ["about.licence", (part) => part.licence]] }),
    ]);
}

function draw() {
  $("name").textContent = t("about.title");
  document.title = `${t("about.title")} – Understudy`;
  if (isSignedIn()) {
    morph($("all"), page());
  }
}

async function read() {
  [model.about, model.view, model.hosts] = await Promise.all(["about", "cluster", "members"].map((path) => ask(path)));
}

openPage({ entered: () => readUntilAnswered({ model, read, draw }), left: () => {}, draw });
