// The link from each page to its section of the manual.

import "./top.js";
import { h } from "./dom.js";
import { PAGE, ROOT } from "./root.js";
import { t } from "./text.js";

/** @type {Record<string, string>} ManualTest checks that every page is here, and that its section exists. */
const SECTIONS = {
  "aaa/devices": "services/radius/README.html#in-the-console",
  "aaa/logins": "services/radius/README.html#troubleshoot-a-rejected-login",
  "aaa/plan": "services/radius/pools-and-quotas.html#in-the-console",
  "aaa/quotas": "services/radius/pools-and-quotas.html#in-the-console",
  "aaa/user": "services/radius/README.html#troubleshoot-a-rejected-login",
  "aaa/users": "services/radius/README.html#in-the-console",
  "aaa/vouchers": "services/radius/vouchers.html#create-a-batch",
  "about": "operate/console.html#help",
  "alarms": "operate/alarms.html#alarms",
  "audit": "operate/accounts.html#audit-log",
  "availability": "operate/monitoring.html#availability-report",
  "certificates": "install/https.html#https",
  "charts": "operate/monitoring.html#charts",
  "cluster-backup": "operate/backup.html#back-up",
  "clusters": "operate/console.html#several-clusters",
  "configuration": "operate/groups.html#apply-a-group-file",
  "copies": "operate/cold-standby.html#daily-operation",
  "devices/both": "services/devices.html#roll-out-to-many-devices",
  "devices/device": "services/devices.html#configuration-history",
  "devices/inventory": "services/devices.html#add-a-switch",
  "events": "operate/routine-tasks.html#events-and-history",
  "index": "operate/monitoring.html#dashboard",
  "instance": "operate/routine-tasks.html#common-tasks",
  "licences/accounts": "services/licence-server.html#from-an-account-to-a-registered-product",
  "licences/codes": "services/licence-server.html#authorisation-codes",
  "licences/pair": "services/licence-server.html#one-licence-for-two-servers",
  "licences/registrations": "services/licence-server.html#troubleshooting",
  "licences/server": "services/licence-server.html#the-server-name",
  "members": "operate/quorum.html#quorum",
  "notices": "operate/alerts.html#configure",
  "pairing": "install/cluster.html#in-the-browser",
  "protect": "operate/protect-application.html#protect-an-application",
  "people": "operate/accounts.html#accounts-and-api-tokens",
  "presence/chat-users": "services/chat.html#users",
  "presence/presence": "services/chat.html#failover-and-switchover",
  "rehearsals": "operate/rehearsal.html#rehearse-now",
  "services": "services/README.html#built-in-services",
  "splits": "operate/split-brain.html#what-to-do",
  "tasks": "operate/routine-tasks.html#scheduled-tasks",
  "timers": "reference/timers.html#profiles",
  "upgrade": "install/upgrade.html#upgrade-with-one-command",
};

// A new tab keeps what the user has typed into a form.
const link = h("a", { id: "help", href: `${ROOT}manual/${SECTIONS[PAGE] ?? "index.html"}`, target: "_blank" });
document.getElementById("name")?.after(link);

export function showHelp() {
  link.textContent = t("nav.help");
}
