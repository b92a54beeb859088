// What the header's search looks through. Each source uses the routes of its own page, so the same permissions apply.

import { hasPart, may } from "./me.js";
import { Refusal, ask } from "./node.js";
import { GROUPS } from "./places.js";
import { query } from "./root.js";
import { t } from "./text.js";

/**
 * @import { Service } from "../services/api.js"
 * @typedef {{ name: string, detail?: string, href: string }} Hit `href` is relative to the console's root
 * @typedef {{ hits: Hit[], total: number, list?: string }} Matches `list` is the page that shows all of them
 * @typedef {{ title: string, needs?: string, part?: string, find: (text: string) => Promise<Matches> }} Source
 * @typedef {{ name: string, services?: { name: string }[] }} Instance
 */

const MAX_HITS = 5;
const TIMEOUT_MILLIS = 15000;
const MAC = /^(?:[\da-f]{2}(?:[ .:-][\da-f]{2}){5}|[\da-f]{4}(?:[ .:-][\da-f]{4}){2}|[\da-f]{6}[ .:-]?[\da-f]{6})$/i;

/** @type {Matches} */
const NONE = { hits: [], total: 0 };
/** @type {Map<string, Promise<any>>} */
const cache = new Map();

/**
 * @param {string} path
 * @param {object} [values]
 */
const get = (path, values = {}) => ask(query(path, values), {}, TIMEOUT_MILLIS);

/**
 * Reads a list that does not depend on the search text.
 * @param {string} path
 */
function cached(path) {
  const answer = cache.get(path) ?? get(path);
  cache.set(path, answer);
  answer.catch(() => cache.delete(path));
  return answer;
}

export const clearCache = () => cache.clear();

/** @returns {Promise<Service[]>} */
const builtInServices = () => cached("services");

/** @returns {Promise<Instance[]>} */
const instances = async () => (await cached("cluster")).groups.flatMap((/** @type {{ instances: Instance[] }} */ group) => group.instances);

/**
 * Returns the hits with a text in their name, or else in their detail. The shortest name is the best match.
 * @param {string} text
 * @param {Hit[]} all
 */
function matching(text, all) {
  const contains = (value = "") => value.toLowerCase().includes(text.toLowerCase());
  const byName = all.filter(({ name }) => contains(name));
  const hits = byName.length > 0 ? byName : all.filter(({ detail }) => contains(detail));
  return { hits: hits.sort((a, b) => a.name.length - b.name.length).slice(0, MAX_HITS), total: hits.length };
}

/**
 * Returns the search of a paged list, which puts exact matches first.
 * @param {string} route its last segment is also the field of the response that holds the rows
 * @param {string} page
 * @param {(row: any) => Hit} toHit
 * @returns {Source["find"]}
 */
function listed(route, page, toHit) {
  return async (text) => {
    const answer = await get(route, { text, limit: MAX_HITS });
    /** @type {Hit[]} */
    const hits = answer[route.replace(/.*\//, "")].map(toHit);
    /** @param {Hit} hit */
    const rank = ({ name, detail }) => [name, detail].some((one) => one?.toLowerCase() === text.toLowerCase()) ? 0 : 1;
    return { hits: hits.sort((a, b) => rank(a) - rank(b)), total: answer.total, list: query(page, { find: text }) };
  };
}

/** @param {string} text */
async function findPages(text) {
  /** @type {{ title: string, places: { page: string, title: string, needs?: string, part?: string }[] }[]} */
  const groups = GROUPS;
  return matching(text, groups.flatMap((group) => group.places
    .filter(({ needs, part }) => (!needs || may(needs)) && (!part || hasPart(part)))
    .map(({ page, title }) => ({ name: t(title), detail: t(group.title), href: `${page}.html` }))));
}

/** @param {string} text */
async function findInstances(text) {
  return matching(text, (await instances()).map(({ name }) => ({ name, href: query("instance.html", { name }) })));
}

/** @param {string} text */
async function findServices(text) {
  const [builtIn, all] = await Promise.all([builtInServices(), instances()]);
  return matching(text, [
    ...builtIn.map(({ name }) => ({ name, detail: t(`builtin.name-${name}`), href: `services.html#service-${name}` })),
    ...all.flatMap((instance) => [...new Set(instance.services?.map(({ name }) => name))]
      .map((name) => ({ name, detail: instance.name, href: `${query("instance.html", { name: instance.name })}#services` }))),
  ]);
}

/**
 * Returns a MAC address in a notation that the routes read; null for any other text.
 * @param {string} text
 */
const macOf = (text) => MAC.test(text) ? text.replace(/ |\.(?=\w\w\b)/g, ":") : null;

/** @param {string} text */
async function findMacAddress(text) {
  const mac = macOf(text);
  if (!mac) {
    return NONE;
  }
  const wanted = { text: mac, limit: 1 };
  const seen = (await get("aaa/sessions", wanted)).sessions[0] ?? (await get("aaa/logins", wanted)).logins[0];
  const detail = [seen?.user, seen?.device].filter(Boolean).join(" · ");
  return seen ? { hits: [{ name: mac, detail, href: query("aaa/logins.html", { find: mac }) + (seen.since ? "#sessions" : "") }], total: 1 } : NONE;
}

/** @param {{ name: string, note?: string }} user */
const userHit = ({ name, note }) => ({ name, detail: note, href: query("aaa/user.html", { name }) });

/** @param {string} text */
async function findRadiusUsers(text) {
  const found = await listed("aaa/users", "aaa/users.html", userHit)(macOf(text) ?? text);
  if (found.total === 0 && !macOf(text)) {
    // A user of the directory, or a name without an account, is only in the log.
    const [login] = (await get("aaa/logins", { text, limit: 1 })).logins;
    return login?.user.toLowerCase().includes(text.toLowerCase()) ? { hits: [userHit({ name: login.user, note: t("aaa.logins") })], total: 1 } : NONE;
  }
  if (found.total > found.hits.length) {
    // A short name is part of many others, which may all sort before it.
    try {
      const exact = userHit(await get("aaa/user", { name: text }));
      found.hits = [exact, ...found.hits.filter(({ name }) => name !== exact.name)].slice(0, MAX_HITS);
    } catch (failed) {
      if (!(failed instanceof Refusal && failed.problem.status === 404)) {
        throw failed;
      }
    }
  }
  return found;
}

const findChatUsers = listed("presence/users", "presence/chat-users.html",
  ({ name, home }) => ({ name, detail: home, href: query("presence/chat-users.html", { find: name }) }));

/** @type {Source[]} */
export const SOURCES = [
  { title: "nav.found-pages", find: findPages },
  { title: "nav.found-instances", needs: "cluster.read", find: findInstances },
  { title: "members.title", needs: "cluster.read", find: async (text) => matching(text, (await cached("cluster")).members
    .map((/** @type {{ name: string, address: string }} */ { name, address }) => ({ name, detail: address, href: query("members.html", { name }) }))) },
  { title: "services.title", needs: "cluster.read", find: findServices },
  { title: "nav.found-macs", needs: "aaa.read", part: "aaa", find: findMacAddress },
  { title: "aaa.users", needs: "aaa.read", part: "aaa", find: findRadiusUsers },
  { title: "aaa.devices", needs: "aaa.read", part: "aaa", find: listed("aaa/devices", "aaa/devices.html",
    ({ name, address }) => ({ name, detail: address, href: query("aaa/devices.html", { find: address }) })) },
  { title: "nav.devices", needs: "devices.read", part: "devices", find: listed("devices", "devices/inventory.html",
    ({ id, name, address }) => ({ name, detail: address, href: query("devices/device.html", { id }) })) },
  { title: "nav.found-accounts", needs: "licences.read", part: "licences", find: listed("licences/accounts", "licences/accounts.html",
    ({ id, name, site }) => ({ name, detail: site, href: query("licences/accounts.html", { id }) })) },
  // Chat users are shown with their domain, but stored without it.
  { title: "nav.found-chat-users", needs: "presence.users", part: "presence", find: (text) => findChatUsers(text.replace(/(?<=.)@.*/, "")) },
];

/**
 * A service that is enabled but not running here is searched too, so that its error is shown.
 * @param {string} part
 */
async function isEnabled(part) {
  const name = part === "aaa" ? "radius" : part;
  // The source of services reports a failure of this list.
  return hasPart(part) || (await builtInServices().catch(() => [])).some((service) => service.name === name && service.enabled);
}

/**
 * Searches a source, unless the user may not read it or its service is disabled.
 * @param {Source} source
 * @param {string} text
 */
export async function search({ needs, part, find }, text) {
  return (!needs || may(needs)) && (!part || await isEnabled(part)) ? find(text) : NONE;
}
