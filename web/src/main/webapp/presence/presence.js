// The homes with how many of their users are at which node, and each node's server with its counters.

import { h } from "../page/dom.js";
import { $, field, form, query, send } from "../page/form.js";
import { refused } from "../page/frame.js";
import { actions, button, card, get, mark, openListing, small, table } from "../page/listing.js";
import { may } from "../page/me.js";
import { isSignedIn } from "../page/node.js";
import { request } from "../page/request.js";
import { sortable } from "../page/sorting.js";
import { number, t } from "../page/text.js";

const AGAIN = 2000;
const model = { state: null, silent: null, problem: null };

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
  const { homes: all, homeless, waiting, assignment, domain } = model.state;
  return card("presence.homes",
    small(`${domain} · ${t(`presence.assignment-${assignment}`)}`),
    model.state.webClient && h("p", {}, t("presence.web-client"), " ", h("a", { href: model.state.webClient }, model.state.webClient)),
    sortable(table(all, "presence.no-homes",
      ["presence.home", (one) => [h("a", { href: query("../instance.html", { name: one.name }) }, one.name), small(one.address, "mono")]],
      ["presence.served", served],
      ["presence.homed", (one) => may("presence.users") ? h("a", { href: query("chat-users.html", { home: one.name }) }, number(one.users)) : number(one.users)],
      ["presence.where", where])),
    homeless > 0 && h("p", {}, mark("warn", t("presence.homeless", { count: number(homeless) }))),
    small(t("presence.waiting-all", { count: number(waiting) })),
    actions(may("presence.move") && all.some((one) => astray(one) > 0) && button("presence.send-home", "send-home")));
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
  return card("presence.servers",
    sortable(table(model.state.servers, "presence.no-servers",
      ["presence.node", (one) => [one.node, small(one.report.version && `ejabberd ${one.report.version}`)]], ["presence.state", condition],
      ["presence.active", counter("JsmSessionsClient")], ["presence.inactive", counter("JsmSessionsClientInactive")],
      ["presence.composed", counter("JsmSessionsComposed")],
      may("presence.move") && ["presence.do", (one) => one.drained ? button("presence.undrain", "undrain", one.node) : button("presence.drain", "drain", one.node)])));
}

function highAvailability(group) {
  if (!group.highAvailability) {
    return mark("warn", t("presence.ha-off"));
  }
  return group.nodes.length > 1 ? mark("good", t("presence.ha-on")) : mark("warn", t("presence.ha-alone"));
}

function groups() {
  return model.state.groups.length > 0 && card("presence.redundancy-groups",
    table(model.state.groups, "presence.no-servers",
      ["presence.group", (one) => one.name], ["presence.nodes", (one) => one.nodes.join(", ")], ["presence.ha", highAvailability],
      may("configuration.change") && ["presence.do", (one) => one.highAvailability
        ? button("presence.ha-turn-off", "ha-off", one.name) : button("presence.turn-on", "ha-on", one.name)]),
    actions(may("configuration.change") && button("presence.add-group", "add-group")));
}

function addGroup() {
  const list = (id) => $(id).value.normalize("NFKC").split(/[,、]/).map((one) => one.trim()).filter(Boolean);
  form(t("presence.add-group"), [h("p", {}, t("presence.add-group-why")), h("div", { class: "form" },
    field("ask-group", "presence.group", { required: true, maxlength: 63 }),
    field("ask-nodes", "presence.nodes", { required: true, placeholder: "gamma, delta" }),
    field("ask-addresses", "pairing.address", { required: true, placeholder: "10.78.0.103/24, 10.78.0.104/24" }))],
  t("presence.save"), async () => {
    await request("POST", "services/presence/enable?dryRun=false", { group: $("ask-group").value.trim(), nodes: list("ask-nodes"), addresses: list("ask-addresses") });
    await act(read);
  }, "ask-group");
}

// The servers learn of the change a moment after the response, which therefore counts until the next poll.
async function setHighAvailability(method, name) {
  const { highAvailability: on } = await send(method, `groups/${encodeURIComponent(name)}/high-availability`);
  model.state.groups.find((one) => one.name === name).highAvailability = on;
  act.draw();
}

function dual() {
  const { dualRegistration: on, assignment } = model.state;
  return card("presence.dual", h("p", {}, t(on ? "presence.dual-on" : "presence.dual-off")),
    actions(may("presence.change") && assignment !== "NONE" && button(on ? "presence.turn-off" : "presence.turn-on", "dual", String(!on))));
}

const change = (method, path) => act(async () => { model.state = await send(method, path); });

function confirmed(title, why, values, method, path) {
  form(t(title), [h("p", {}, t(why, values))], t(title).replace(/…$/, ""), async () => {
    model.state = await send(method, path);
    await act(() => {});
  });
}

const drain = (node) => `presence/servers/${encodeURIComponent(node)}/drain`;

const act = openListing({
  title: "presence.title", needs: "presence.read", model, read, contents: () => model.state ? [homes(), servers(), groups(), dual()] : [],
  clicks: {
    "send-home": () => confirmed("presence.send-home", "presence.send-home-why", {}, "POST", "presence/homecoming"),
    drain: (node) => confirmed("presence.drain", "presence.drain-why", { node }, "PUT", drain(node)),
    "add-group": addGroup,
    undrain: (node) => change("DELETE", drain(node)),
    "ha-on": (group) => act(() => setHighAvailability("PUT", group)),
    "ha-off": (group) => form(t("presence.ha"), [h("p", {}, t("presence.ha-turn-off-why", { group }))], t("presence.turn-off"),
      () => setHighAvailability("DELETE", group)),
    dual: (on) => change(on === "true" ? "PUT" : "DELETE", "presence/dual-registration"),
  },
});

// Drawing anew takes the focus from a button, so it is done only for news.
async function follow() {
  if (model.state && isSignedIn()) {
    const before = JSON.stringify(model);
    model.silent = await read().then(() => null, refused);
    if (JSON.stringify(model) !== before) {
      act.draw();
    }
  }
  setTimeout(follow, AGAIN);
}

follow();
