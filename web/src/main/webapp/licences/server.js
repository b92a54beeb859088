// The licence server as a whole: its pair, the name that products are told, its centre, and the sites whose centre it is.

import { buttons, openDialog } from "../page/dialog.js";
import { h, morph } from "../page/dom.js";
import { $, field, form, send } from "../page/form.js";
import { list } from "../page/list.js";
import { actions, attempt, bring, button, card, get, keep, mark, openListing, small } from "../page/listing.js";
import { may } from "../page/me.js";
import { ask, isSignedIn } from "../page/node.js";
import { drawing } from "../page/pair.js";
import { fact } from "../page/parts.js";
import { sortBy } from "../page/sortkey.js";
import { tabs } from "../page/tabs.js";
import { minute, number, t } from "../page/text.js";

const model = { server: null, view: null, done: "" };

async function read() {
  [model.server, model.view] = await Promise.all([get("licences"), get("cluster")]);
}

function pair() {
  const instance = model.view?.groups.flatMap((group) => group.instances).find((one) => one.name === model.server.instance);
  return h("div", { id: "pair-now" }, instance ? card("licences.pair", drawing(model.view, instance)) : !model.view && mark("warn", t("who.silent")));
}

// Only the drawing is kept fresh: all else changes by what people do here.
setInterval(async () => {
  if (isSignedIn() && $("pair-now") && !document.hidden) {
    model.view = await ask("cluster").catch(() => null);
    if ($("pair-now")) {
      morph($("pair-now"), pair());
    }
  }
}, 2000);

function findings({ findings: all, name, virtual }) {
  return all.map((one) => h("p", {}, mark("warn", t(`licences.${one}`, { name, addresses: virtual.join(", ") }))));
}

function name() {
  const report = model.server.name;
  return card("licences.server-name", h("p", { class: "line print" }, report.url), small(t("licences.name-why")), findings(report),
    report.others > 0 && h("p", {}, mark("warn", t("licences.others", { count: number(report.others), former: report.former.join(", ") || "–" }))),
    actions(may("licences.change") && button("licences.change", "rename")));
}

function centre() {
  const { centre: above, fingerprint } = model.server;
  const change = may("licences.change");
  const own = fact("licences.own-key", h("span", { class: "print mono" }, fingerprint));
  return card("licences.centre", above ? [
    h("p", {}, above.trouble ? mark("warn", t("licences.trouble", { why: above.trouble }))
      : above.synchronised && above.waiting === 0 ? mark("good", t("licences.synchronised-at", { time: minute(above.synchronised) }))
        : mark("busy", t("licences.not-synchronised"))),
    h("dl", {}, fact("licences.address", above.url), fact("licences.site", above.site), fact("licences.last-answer", above.synchronised ? minute(above.synchronised) : "–"),
      fact("licences.due", minute(above.due)), fact("licences.waiting", number(above.waiting)),
      fact("licences.centre-key", h("span", { class: "print mono" }, above.fingerprint)), own),
    actions(button("licences.synchronise", "synchronise", "", "main"), change && button("licences.save-request", "request"), change && button("licences.leave", "leave")),
  ] : [h("p", {}, t("licences.no-centre")), h("dl", {}, own)]);
}

function files() {
  return card("licences.files", small(t("licences.files-why")),
    h("div", { class: "file" }, h("label", {}, h("span", { class: "label" }, t("sheet.file")), h("input", { type: "file", id: "signed-file" }))),
    h("p", { role: "status", class: "says" }, model.done));
}

function sites() {
  const change = may("licences.change");
  return list({
    name: "sites", title: "licences.sites", rows: model.server.sites, empty: "licences.no-sites", actions: change && [button("licences.invite", "invite", "", "main")],
    columns: [
      ["licences.site", (one) => [one.name, small(one.url)]], ["licences.accounts", (one) => number(one.accounts)],
      ["licences.seen", (one) => one.seen ? sortBy(one.seen, minute(one.seen)) : t("licences.invited")],
    ],
    menu: change && ((one) => [button("licences.invite-again", "invite", one.name), button("licences.remove", "drop", one.id)]),
  });
}

const again = (work = () => {}) => attempt(async () => {
  try {
    await work();
  } finally {
    await read();
  }
});

// First the name is looked at; what follows from it is said before anything changes.
function rename() {
  form(t("licences.server-name"), [h("div", { class: "form" },
    field("ask-name", "licences.host-name", { required: true, value: model.server.name.name, maxlength: 253 }))], t("licences.check"), async () => {
    const report = await send("PUT", "licences/name?dryRun=true", { name: $("ask-name").value });
    openDialog([h("h2", {}, report.url), ...findings(report), report.possible && h("ol", {},
      h("li", {}, t("licences.step-certificate")), model.server.centre && h("li", {}, t("licences.step-centre")),
      report.others > 0 && h("li", {}, t("licences.step-products", { count: number(report.others), url: report.url }))),
    buttons(t(report.possible ? "licences.take-name" : "licences.other-name"))],
    () => report.possible ? again(() => send("PUT", "licences/name", { name: report.name, version: model.server.name.version })) : rename());
  }, "ask-name");
}

function invite(site) {
  form(t(site ? "licences.invite-again" : "licences.invite"), [h("p", {}, t(site ? "licences.invite-again-why" : "licences.invite-why")),
    h("div", { class: "form" }, field("ask-name", "licences.site", { required: true, value: site, readonly: Boolean(site), maxlength: 80 }))],
  t("licences.save-file"), async () => {
    keep(await send("POST", "licences/sites", { name: $("ask-name").value }));
    await again();
  }, "ask-name");
}

const described = (file) => t(`licences.file-${file.kind}`, { from: file.from, accounts: number(file.accounts), entitlements: number(file.entitlements) });

async function look(file) {
  model.done = "";
  const found = await bring("licences/files", { dryRun: true }, file);
  openDialog([h("h2", {}, file.name), h("p", {}, described(found)), h("p", {}, t(found.kind === "INVITATION" ? "licences.compare-key" : "licences.signed-by")),
    h("p", { class: "line print" }, found.fingerprint),
    found.unusedCodes?.length > 0 && h("div", {}, h("p", {}, mark("warn", t("licences.unused-codes"))),
      h("ul", {}, found.unusedCodes.map((one) => h("li", {}, `${one.product}: ${number(one.count)} × ${number(one.quantity)}`)))),
    buttons(t("licences.bring"))], () => again(async () => {
    const brought = await bring("licences/files", {}, file);
    model.done = t(brought.answer ? "licences.carry-back" : "licences.brought");
    if (brought.answer) {
      keep(brought.answer);
    }
  }));
}

document.addEventListener("change", (event) => {
  if (event.target.id === "signed-file" && event.target.files.length > 0) {
    attempt(() => look(event.target.files[0]));
    // The same file can be chosen again.
    event.target.value = "";
  }
});

function sure(title, why, now, path) {
  form(title, [h("p", {}, t(why))], t(now), async () => {
    await send("DELETE", path);
    await again();
  });
}

openListing({
  title: "licences.server-title", needs: "licences.server", read,
  contents: () => tabs(["overview", "nav.overview", [name(), pair()]], ["centre", "licences.centre", [centre(), may("licences.change") && files()]],
    (!model.server.centre || model.server.sites.length > 0) && ["sites", "licences.sites", sites()]),
  clicks: {
    rename, invite,
    synchronise: () => again(() => send("POST", "licences/synchronisation")),
    request: () => again(async () => keep(await send("POST", "licences/synchronisation/file"))),
    leave: () => sure(t("licences.leave"), "licences.leave-why", "licences.leave-now", "licences/centre"),
    drop: (id) => sure(t("licences.remove-title", { name: model.server.sites.find((one) => String(one.id) === id).name }), "licences.drop-why",
      "licences.remove", `licences/sites/${id}`),
  },
});
