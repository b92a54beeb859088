// The cluster's state in the header of every page, with a line for an outage or for a node that no longer answers.

import "./top.js";
import { h, morph } from "./dom.js";
import { pause, retryButton } from "./loading.js";
import { ask, isSignedIn } from "./node.js";
import { sign } from "./parts.js";
import { ROOT } from "./root.js";
import { assess, clusterAlarm } from "./situation.js";
import { number, said, t } from "./text.js";

/**
 * @typedef {{ name: string, role: string, address: string, contact: string, removed: boolean }} Member
 * @typedef {{ cluster: string, node: string, members: Member[], protection?: { splits?: string[] } }} Cluster
 * @typedef {{ cluster: Cluster, others: unknown[] }} Overview
 */

const POLL_MILLIS = 5000;
const RETRY_MILLIS = 1000;
const SILENT_SECONDS = 3;

/** @type {Overview | null} */
let overview = null;
/** @type {number | null} When the first of the requests that failed in a row was sent. */
let silentSince = null;
/** @type {{ cluster?: string, node?: string, httpsPort?: number }} */
let identity = {};
let updatedAt = 0;
let watching = false;
let pageReportsTrouble = false;

/**
 * Sets what the node says about itself before the user has signed in.
 * @param {typeof identity} known
 */
export function setIdentity(known) {
  identity = known;
  showClusterState();
}

/**
 * Takes an overview that the page has read, which saves the header its own request.
 * @param {Overview} fresh
 */
export function setOverview(fresh) {
  overview = fresh;
  updatedAt = Date.now();
  silentSince = null;
  showClusterState();
}

/**
 * Records a request that the node did not answer.
 * @param {number} sentAt
 */
export function markSilent(sentAt) {
  silentSince ??= sentAt;
  showClusterState();
}

/** Omits the lines for outage and silence on a page whose headline reports both. */
export function leaveTroubleToPage() {
  pageReportsTrouble = true;
}

/** Returns links to this page on the other nodes, which are assumed to use the same ports. */
export function peerLinks() {
  const { members = [], node = "" } = overview?.cluster ?? {};
  return members.filter((member) => member.name !== node && member.role !== "WITNESS" && !member.removed).map(({ name, address }) => {
    const url = new URL(location.href);
    url.hostname = address.includes(":") ? `[${address}]` : address;
    if (url.protocol === "https:" && identity.httpsPort) {
      // This page may have come through a reverse proxy on another port.
      url.port = String(identity.httpsPort);
    }
    return h("a", { class: "button peer", href: url.href }, t("nav.open-on", { node: name }));
  });
}

/** Keeps the state current while a user is signed in. */
export async function watchClusterState() {
  if (watching) {
    return;
  }
  watching = true;
  while (isSignedIn()) {
    const sentAt = Date.now();
    if (!document.hidden && (!overview || silentSince !== null || sentAt - updatedAt >= POLL_MILLIS / 2)) {
      try {
        setOverview(await ask("cluster/overview"));
      } catch {
        markSilent(sentAt);
      }
    }
    await pause(silentSince === null ? POLL_MILLIS : RETRY_MILLIS);
  }
  watching = false;
}

export function forgetClusterState() {
  overview = null;
  silentSince = null;
}

export function showClusterState() {
  const known = isSignedIn() ? overview : null;
  const seconds = silentSince === null || !isSignedIn() ? 0 : Math.round((Date.now() - silentSince) / 1000);
  const silent = seconds >= SILENT_SECONDS;
  const worst = known ? clusterAlarm(known.cluster) ?? assess(known.cluster)[0] : undefined;
  document.body.classList.toggle("has-split", Boolean(known?.cluster.protection?.splits?.length));
  const { cluster, node } = known?.cluster ?? identity;
  morph(document.getElementById("cluster-state"), h("div", { id: "cluster-state" },
    isSignedIn() && cluster && h("span", { class: "where" },
      h("span", {}, t("nav.cluster"), " ", h("b", {}, cluster)), h("span", {}, t("nav.node"), " ", h("b", {}, node))),
    silent ? pill("alarm", t("nav.no-connection")) : known && [statePill(known, worst), membersOnline(known.cluster.members)]));
  morph(document.getElementById("cluster-trouble"), h("div", { id: "cluster-trouble" },
    !pageReportsTrouble && (silent ? silenceLine(seconds) : worst?.severity === "alarm" && outageLine(worst))));
}

/**
 * @param {Overview} known
 * @param {{ severity: string, what: object } | undefined} worst the instance in the worst state, unless all are healthy
 */
function statePill({ others }, worst) {
  if (worst) {
    return pill(worst.severity, t(`severity.${worst.severity}`), said(worst.what));
  }
  return others.length > 0 ? pill("good", t("severity.good")) : pill("quiet", t("nav.no-instances"));
}

/**
 * @param {string} severity
 * @param {string} label
 * @param {string} [title]
 */
function pill(severity, label, title) {
  return h("a", { class: `pill ${severity}`, href: `${ROOT}index.html`, title }, sign(severity), label);
}

/** @param {Member[]} members */
function membersOnline(members) {
  const expected = members.filter((member) => !member.removed);
  const online = expected.filter((member) => ["SELF", "HEARD"].includes(member.contact));
  return expected.length > 1 && h("a", { class: "online", href: `${ROOT}members.html` },
    t("nav.members-online", { online: number(online.length), all: number(expected.length) }));
}

/** @param {number} seconds */
function silenceLine(seconds) {
  // Only the constant sentence is announced, not each step of the counter.
  return h("div", { class: "trouble alarm", "data-key": "silent" }, sign("alarm"),
    h("p", {}, h("b", {}, t("page.stale", { seconds: number(seconds) })), " ", h("span", { role: "alert" }, t("page.stale-next"))),
    peerLinks(), retryButton());
}

/** @param {{ what: object, instance: { name: string } | null }} worst */
function outageLine({ what, instance }) {
  return h("div", { class: "trouble alarm", "data-key": "outage", role: "alert" }, sign("alarm"), h("p", {}, said(what)),
    !instance ? h("a", { href: `${ROOT}alarms.html` }, t("alarms.open"))
      : h("a", { href: `${ROOT}instance.html?name=${encodeURIComponent(instance.name)}` }, t("overview.open", { instance: instance.name })));
}
