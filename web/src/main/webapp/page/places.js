// The pages, in the order of the menu. A part of the product that brings a page adds its line here: `page` is its file
// without .html, `title` a key of the texts, and without the permission `needs` nobody is shown the line. Pages of a
// part that runs beside the node are in a folder of its own, and are shown where that part runs.
// The link has the name of the file as its ID, unless `id` gives another. `detail` is a page that is reached from this one.
// A page `under` another is not in the menu, but a button on that page, or with `tab` a tab beside it.
// A group's `icon` is an SVG path on a grid of 16 by 16.

export const GROUPS = [
  { title: "nav.overview", icon: "M2 2h5v5h-5zM9 2h5v5h-5zM2 9h5v5h-5zM9 9h5v5h-5z", places: [
    { page: "index", title: "page.overview", detail: "instance" },
    { page: "clusters", title: "clusters.title", needs: "cluster.read" },
  ] },
  { title: "nav.monitoring", icon: "M1.5 8h3l2-5l3 10l2-5h3", places: [
    { page: "alarms", title: "alarms.title", needs: "cluster.read" },
    { page: "notices", title: "notices.title", needs: "notices.read" },
    { page: "events", title: "events.title", needs: "cluster.read" },
    { page: "charts", title: "charts.title", needs: "cluster.read" },
    { page: "availability", id: "availability-report", title: "page.availability", needs: "cluster.read" },
    { page: "tasks", title: "nav.tasks", needs: "cluster.read" },
  ] },
  { title: "nav.cluster", icon: "M2 2.5h12v4.5h-12zM2 9h12v4.5h-12zM4.5 4.75h1M4.5 11.25h1", places: [
    { page: "members", title: "members.title", needs: "cluster.read" },
    { page: "services", id: "built-in-services", title: "services.title", needs: "cluster.read" },
    { page: "configuration", title: "configuration.title", needs: "configuration.read" },
    { page: "timers", title: "timers.title", needs: "cluster.read" },
    { page: "rehearsals", title: "rehearsals.title", needs: "cluster.read" },
    { page: "upgrade", title: "upgrades.title", needs: "cluster.read" },
    { page: "pairing", title: "pairing.title", needs: "group.pair", under: "members" },
    { page: "protect", title: "protect.menu", needs: "configuration.commands", under: "services" },
  ] },
  { title: "nav.data", icon: "M1.5 2.5h13v3h-13zM2.5 5.5v8h11v-8M6.5 8.5h3", places: [
    { page: "cluster-backup", title: "clusterbackup.title", needs: "cluster.read" },
    { page: "copies", title: "copies.page", needs: "cluster.read", under: "cluster-backup", tab: true },
    { page: "splits", title: "split.title", needs: "cluster.read" },
  ] },
  { title: "nav.aaa", icon: "M8 1.5l5.5 2v4c0 3.5-2.5 6-5.5 7c-3-1-5.5-3.5-5.5-7v-4zM5.5 8l2 2l3-4", places: [
    { page: "aaa/logins", title: "aaa.logins", needs: "aaa.read", part: "aaa" },
    { page: "aaa/users", title: "aaa.users", needs: "aaa.read", part: "aaa", detail: "aaa/user" },
    { page: "aaa/quotas", title: "quota.page", needs: "aaa.read", part: "aaa", detail: "aaa/plan" },
    { page: "aaa/vouchers", title: "voucher.page", needs: "aaa.read", part: "aaa" },
    { page: "aaa/devices", title: "aaa.devices", needs: "aaa.read", part: "aaa" },
  ] },
  { title: "nav.devices", icon: "M6 1.5h4v4h-4zM1.5 10.5h4v4h-4zM10.5 10.5h4v4h-4zM8 5.5v2.5M3.5 10.5v-2.5h9v2.5", places: [
    { page: "devices/both", title: "devices.both", needs: "devices.read", part: "devices" },
    { page: "devices/inventory", title: "devices.inventory", needs: "devices.read", part: "devices", detail: "devices/device" },
  ] },
  { title: "nav.licences", icon: "M3 1.5h7l3 3v10h-10zM5.5 7.5h5M5.5 10.5h5", places: [
    { page: "licences/accounts", title: "licences.title", needs: "licences.read", part: "licences" },
    { page: "licences/registrations", title: "licences.registrations", needs: "licences.read", part: "licences" },
    { page: "licences/server", title: "licences.server-title", needs: "licences.server", part: "licences" },
    { page: "licences/pair", title: "licences.pair-title", needs: "licences.server", part: "licences" },
    { page: "licences/codes", title: "licences.codes", needs: "licences.change", part: "licences" },
  ] },
  { title: "nav.presence", icon: "M2 2.5h12v8.5h-6.5l-3 3v-3h-2.5z", places: [
    { page: "presence/presence", title: "presence.title", needs: "presence.read", part: "presence" },
    { page: "presence/chat-users", title: "presence.users", needs: "presence.users", part: "presence" },
  ] },
  { title: "nav.administration", icon: "M2 4h12M2 8h12M2 12h12M5 2.5v3M11 6.5v3M7 10.5v3", places: [
    { page: "people", title: "people.title", needs: "people.read" },
    { page: "audit", title: "audit.title", needs: "audit.read" },
    { page: "certificates", title: "certificates.title", needs: "cluster.read" },
    { page: "about", title: "about.title", needs: "cluster.read" },
  ] },
];
