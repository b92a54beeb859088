// The link from each page to its section of the manual.

import "./top.js";
import { h } from "./dom.js";
import { PAGE, ROOT } from "./root.js";
import { t } from "./text.js";

/** @type {Record<string, string>} ManualTest checks that every page is here, and that its section exists. */
const SECTIONS = {
  "aaa/devices": "radius.html#in-the-console",
  "aaa/logins": "radius.html#troubleshoot-a-rejected-login",
  "aaa/quotas": "radius-pools.html#in-the-console",
  "aaa/users": "radius.html#in-the-console",
  "aaa/vouchers": "radius-vouchers.html#create-a-batch",
  "about": "console.html#help",
  "alarms": "alarms.html#alarms",
  "audit": "people.html#audit-log",
  "availability": "monitoring.html#availability-report",
  "certificates": "https.html#https",
  "cluster-backup": "cluster-backup.html#cluster-backup",
  "clusters": "console.html#several-clusters",
  "configuration": "groups.html#apply-a-group-file",
  "copies": "cold-standby.html#daily-operation",
  "devices/both": "devices.html#roll-out-to-many-devices",
  "devices/device": "devices.html#configuration-history",
  "devices/inventory": "devices.html#add-a-switch",
  "events": "day-by-day.html#events-and-history",
  "index": "monitoring.html#dashboard",
  "instance": "day-by-day.html#common-tasks",
  "licences/accounts": "licences.html#from-an-account-to-a-registered-product",
  "licences/codes": "licences.html#authorisation-codes",
  "licences/pair": "licences.html#one-licence-for-two-servers",
  "licences/registrations": "licences.html#troubleshooting",
  "licences/server": "licences.html#the-server-name",
  "members": "day-by-day.html#quorum",
  "notices": "notices.html#configure",
  "pairing": "set-up.html#in-the-browser",
  "protect": "protect.html#protect-an-application",
  "people": "people.html#accounts-and-api-tokens",
  "presence/chat-users": "presence.html#homes",
  "presence/presence": "presence.html#failover-and-switchover",
  "services": "services.html#built-in-services",
  "splits": "split.html#what-to-do",
  "timers": "timing.html#timers",
};

// A new tab keeps what the user has typed into a form.
const link = h("a", { id: "help", href: `${ROOT}manual/${SECTIONS[PAGE] ?? "index.html"}`, target: "_blank" });
document.getElementById("name")?.after(link);

export function showHelp() {
  link.textContent = t("nav.help");
}
