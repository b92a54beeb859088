// The homes with how many of their users are at which node, and each node's server with its counters.

import { h } from "../page/dom.js";
import { $, field, form, send } from "../page/form.js";
import { redraw } from "../page/frame.js";
import { list } from "../page/list.js";
import { actions, attempt, button, card, get, link, mark, openListing, reload, small } from "../page/listing.js";
import { may } from "../page/me.js";
import { request } from "../page/request.js";
import { number, t } from "../page/text.js";

const AGAIN = 2000;
const model = { state: null };

async function read() {
  model.state = await get("presence");
}

const servedBy = (home) => model.state.servers.find((one) => one.report.serves.includes(home.name));
const at = (home, server) => server.report.sessions.users[home.name] ?? 0;
const astray = (home) => model.state.servers.filter((one) => one !== servedBy(home)).reduce((sum, one) => sum + at(home, one), 0);

function served(home) {
  const node = servedBy(home)?.node;
  if (!node) {
    return mark("alarm", t("presence.unserved"));
  }
  return node === home.node ? mark("good", t("presence.at-home", { node })) : mark("away", t("presence.away", { node, home: home.node }));
}

const where = (home) => model.state.servers.map((one) => h("div", {},
  h("progress", { max: Math.max(1, home.users), value: at(home, one), "aria-hidden": "true" }), " ", `${one.node}:\u00a0${number(at(home, one))}`));

function homes() {
  const { homes: all, homeless, waiting, assignment, domain, webClient } = model.state;
  return list({
    name: "homes", title: "presence.homes", titled: true, rows: all, empty: "presence.no-homes",
    actions: [may("presence.move") && all.some((one) => astray(one) > 0) && button("presence.send-home", "send-home")],
    about: [
      h("p", {}, `${domain} · ${t(`presence.assignment-${assignment}`)} · ${t("presence.waiting-all", { count: number(waiting) })}`),
      webClient && h("p", {}, t("presence.web-client"), " ", h("a", { href: webClient }, webClient)),
      homeless > 0 && mark("warn", t("presence.homeless", { count: number(homeless) })),
    ],
    columns: [
      ["presence.home", ({ name, address }) => [link("instance", { name }, name), small(address, "mono")]], ["presence.served", served],
      ["presence.homed", (one) => may("presence.users") ? link("presence/chat-users", { home: one.name }, number(one.users)) : number(one.users)],
      ["presence.where", where],
    ],
  });
}

function condition(one) {
  const { state, trouble, linked, sessions } = one.report;
  const how = one.silent ? "SILENT" : one.upgrading ? "UPGRADING" : state;
  return [
    mark({ READY: "good", STARTING: "busy", UPGRADING: "busy", BROKEN: "alarm", SILENT: "alarm" }[how], t(`presence.state-${how}`)), small(trouble),
    one.drained && mark("away", t("presence.drained")),
    how === "READY" && !linked && model.state.servers.length > 1 && mark("warn", t("presence.unlinked")),
    sessions.going > 0 && mark("busy", t("presence.going", { count: number(sessions.going) })),
    one.upgradeTrouble && mark("warn", t("presence.upgrade-failed", { why: one.upgradeTrouble })),
  ].filter(Boolean).map((line) => h("div", {}, line));
}

const counter = (name) => (one) => [number(one.counters[name]), small(name, "counter-name")];

function servers() {
  return list({
    name: "servers", title: "presence.servers", titled: true, rows: model.state.servers, key: (one) => one.node, empty: "presence.no-servers",
    columns: [
      ["presence.node", (one) => [link("members", { name: one.node }, one.node), small(one.report.version && `ejabberd ${one.report.version}`)]],
      ["presence.state", condition], ["presence.active", counter("JsmSessionsClient")],
      ["presence.inactive", counter("JsmSessionsClientInactive")], ["presence.composed", counter("JsmSessionsComposed")],
    ],
    menu: may("presence.move") && ((one) => one.drained ? button("presence.undrain", "undrain", one.node) : button("presence.drain", "drain", one.node)),
  });
}

function highAvailability(group) {
  if (!group.highAvailability) {
    return mark("warn", t("presence.ha-off"));
  }
  return group.nodes.length > 1 ? mark("good", t("presence.ha-on")) : mark("warn", t("presence.ha-alone"));
}

function groups() {
  const change = may("configuration.change");
  return model.state.groups.length > 0 && list({
    name: "groups", title: "presence.redundancy-groups", titled: true, rows: model.state.groups, actions: change && [button("presence.add-group", "add-group")],
    columns: [["presence.group", (one) => one.name], ["presence.nodes", (one) => one.nodes.join(", ")], ["presence.ha", highAvailability]],
    menu: change && ((one) => one.highAvailability ? button("presence.ha-turn-off", "ha-off", one.name) : button("presence.turn-on", "ha-on", one.name)),
  });
}

function addGroup() {
  const list = (id) => $(id).value.normalize("NFKC").split(/[,、]/).map((one) => one.trim()).filter(Boolean);
  form(t("presence.add-group"), [h("p", {}, t("presence.add-group-why")), h("div", { class: "form" },
    field("ask-group", "presence.group", { required: true, maxlength: 63 }),
    field("ask-nodes", "presence.nodes", { required: true, placeholder: "gamma, delta" }),
    field("ask-addresses", "pairing.address", { required: true, placeholder: "10.78.0.103/24, 10.78.0.104/24" }))],
  t("presence.save"), async () => {
    await request("POST", "services/presence/enable?dryRun=false", { group: $("ask-group").value.trim(), nodes: list("ask-nodes"), addresses: list("ask-addresses") });
    await reload();
  }, "ask-group");
}

// The servers learn of the change a moment after the response, which therefore counts until the next poll.
async function setHighAvailability(method, name) {
  const { highAvailability: on } = await send(method, `groups/${encodeURIComponent(name)}/high-availability`);
  model.state.groups.find((one) => one.name === name).highAvailability = on;
  redraw();
}

function dual() {
  const { dualRegistration: on, assignment } = model.state;
  return card("presence.dual", h("p", {}, t(on ? "presence.dual-on" : "presence.dual-off")),
    actions(may("presence.change") && assignment !== "NONE" && button(on ? "presence.turn-off" : "presence.turn-on", "dual", String(!on))));
}

const change = (method, path) => attempt(async () => { model.state = await send(method, path); });

function confirmed(title, why, values, method, path) {
  form(t(title), [h("p", {}, t(why, values))], t(title).replace(/…$/, ""), async () => {
    model.state = await send(method, path);
    await attempt(() => {});
  });
}

const drain = (node) => `presence/servers/${encodeURIComponent(node)}/drain`;

openListing({
  title: "presence.title", needs: "presence.read", read, contents: () => [homes(), servers(), groups(), dual()], pollMillis: AGAIN,
  clicks: {
    "send-home": () => confirmed("presence.send-home", "presence.send-home-why", {}, "POST", "presence/homecoming"),
    drain: (node) => confirmed("presence.drain", "presence.drain-why", { node }, "PUT", drain(node)),
    "add-group": addGroup,
    undrain: (node) => change("DELETE", drain(node)),
    "ha-on": (group) => attempt(() => setHighAvailability("PUT", group)),
    "ha-off": (group) => form(t("presence.ha"), [h("p", {}, t("presence.ha-turn-off-why", { group }))], t("presence.turn-off"),
      () => setHighAvailability("DELETE", group)),
    dual: (on) => change(on === "true" ? "PUT" : "DELETE", "presence/dual-registration"),
  },
});


