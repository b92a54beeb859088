// The page that says what runs here, and what it is made of.

import { command } from "./command.js";
import { h, morph } from "./dom.js";
import { complaints, openPage, readUntilAnswered } from "./frame.js";
import { loading } from "./loading.js";
import { ask, isSignedIn } from "./node.js";
import { cell, head } from "./parts.js";
import { sortable } from "./sorting.js";
import { t } from "./text.js";

const $ = (id) => document.getElementById(id);
const model = { about: null, view: null, hosts: [], silent: null };

function fact(label, ...said) {
  return h("div", {}, h("dt", {}, t(label)), h("dd", {}, said));
}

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
      h("section", { class: "card", "aria-label": t("about.members") },
        h("h2", {}, t("about.members")),
        sortable(h("table", {}, head("members.name", "members.version", "about.java", "about.system"),
          h("tbody", {}, view.members.map((member) => {
            const host = model.hosts.find((one) => one.name === member.name);
            return h("tr", { "data-key": member.name }, cell("members.name", h("strong", {}, member.name)), cell("members.version", member.version ?? "–"),
              cell("about.java", host?.java ?? "–"), cell("about.system", host?.system ?? "–"));
          }))))),
      h("section", { class: "card", "aria-label": t("about.parts") },
        h("h2", {}, t("about.parts")),
        sortable(h("table", {}, head("about.part", "members.version", "about.licence"),
          h("tbody", {}, about.parts.map((part) => h("tr", { "data-key": part.name },
            cell("about.part", part.name), cell("members.version", part.version), cell("about.licence", part.licence))))))),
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
