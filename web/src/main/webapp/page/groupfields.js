// The fields of the group file's form: which keys have one, and how a value becomes a line and the line a value.
// The node tells what a key may say, and what is meant without it.

import { exactNumber } from "./yaml.js";

const isPlain = (value) => exactNumber(value) !== undefined || (value !== null && typeof value !== "object" && !/[\r\n]/.test(value));
const plain = (value) => exactNumber(value) ?? String(value);
const isPlainList = (value) => Array.isArray(value) && value.every(isPlain);

const TEXT = { fits: isPlain, show: plain, read: (line) => line };
const NUMBER = { ...TEXT, read: (line) => /^\d{1,9}$/.test(line.normalize("NFKC").trim()) ? Number(line.normalize("NFKC")) : line };
const flag = (value) => plain(value).replace(/^(true|yes|on)$/i, "true").replace(/^(false|no|off)$/i, "false");
const FLAG = { ...TEXT, show: flag, read: (line) => line === "true" };
const LIST = {
  fits: (value) => isPlainList(value) && !value.some((one) => plain(one).includes(",")),
  show: (value) => value.map(plain).join(", "),
  read: (line) => line.split(/[,，、]/).map((one) => one.trim()).filter(Boolean),
};
// Quotation marks hold an argument together as in a shell; nothing else of a shell applies.
export const COMMAND = {
  fits: isPlainList,
  show: (value) => value.map(plain).map((one) => /^[^\s'"]+$/.test(one) ? one : `'${one.replaceAll("'", `'"'"'`)}'`).join(" "),
  read: (line) => (line.match(/(?:'[^']*'|"[^"]*"|\S)+/g) ?? []).map((one) => one.replace(/'([^']*)'|"([^"]*)"/g, "$1$2")),
};

const ofKind = (kind) => (service) => service.kind === kind;

// A field whose `when` does not hold is shown all the same while its key has a value, so that it can be emptied.
// Where `unusual` holds, other keys decide what is meant without this one.
export const FIELDS = {
  group: [
    { key: "description", as: TEXT, wide: true },
    { key: "failover", as: TEXT, wide: true, label: "pairing.failover" },
    { key: "fallback", as: TEXT, wide: true, label: "pairing.fallback" },
  ],
  instance: [
    { key: "name", as: TEXT },
    { key: "home", as: TEXT, words: (group) => isPlainList(group.nodes) ? group.nodes.map(plain) : [] },
    { key: "addresses", as: LIST, wide: true, hint: "configuration.hint-addresses" },
  ],
  service: [
    { key: "name", as: TEXT },
    { key: "kind", as: TEXT },
    { key: "start", as: COMMAND, wide: true, when: ofKind("process"), hint: "configuration.hint-command" },
    { key: "stop", as: COMMAND, wide: true, when: () => false },
    { key: "unit", as: TEXT, wide: true, when: ofKind("systemd") },
    { key: "agent", as: TEXT, wide: true, when: ofKind("ocf") },
    { key: "runtime", as: TEXT, when: ofKind("container") },
    { key: "image", as: TEXT, wide: true, when: ofKind("container") },
    { key: "http", under: "probe", as: TEXT, example: "http://HOST:PORT/PATH" },
    { key: "tcp", under: "probe", as: TEXT, example: "HOST:PORT" },
    { key: "command", under: "probe", as: COMMAND, wide: true, when: () => false },
    { key: "critical", as: FLAG, unusual: (service) => service.runs === "both" },
    { key: "delay", as: TEXT },
    { key: "restarts", as: NUMBER, when: (service) => service.kind !== "probe" },
  ],
  database: [
    { key: "name", as: TEXT },
    { key: "engine", as: TEXT },
    { key: "protection", as: TEXT },
    { key: "port", as: NUMBER, unusual: (database) => database.engine !== "postgresql" },
    { key: "withoutStandby", as: TEXT, when: (database) => (database.protection ?? "synchronous") === "synchronous" },
  ],
};

export const FRESH = { instance: {}, service: { name: undefined, kind: "process" }, database: { name: undefined, engine: "postgresql" } };
