// Hazelcast on the Members page: each node's membership, and the running jobs of all nodes.

import { h } from "./dom.js";
import { list } from "./list.js";
import { badge } from "./parts.js";
import { sortBy } from "./sortkey.js";
import { bytes, clock, duration, number, t, word } from "./text.js";

/**
 * @typedef {{ state: string, version: string | null, heartbeatIntervalMillis: number, heartbeatTimeoutMillis: number }} Membership
 * @typedef {{ name: string, contact: string, removed: boolean, hazelcast?: Membership | null }} Member
 * @typedef {{ kind: string, subject: string, node: string, since: string, exclusive: boolean, done: number, total: number }} Job
 */

/** @param {Member} member */
export function membership({ hazelcast, removed }) {
  if (!hazelcast || removed) {
    return "–";
  }
  return [badge(hazelcast.state === "JOINED" ? "good" : "warn", word("hazelcast", hazelcast.state)), " ", h("small", {}, hazelcast.version)];
}

/** @param {Member[]} members */
export function heartbeatNote(members) {
  const timers = members.find((member) => member.hazelcast)?.hazelcast;
  return timers && h("p", {}, h("small", {}, t("members.hazelcast-timers", {
    interval: duration(timers.heartbeatIntervalMillis / 1000),
    timeout: duration(timers.heartbeatTimeoutMillis / 1000),
  })));
}

/** @param {Job} job */
function progress({ kind, done, total }) {
  const format = kind === "import" ? number : bytes;
  // The size of a backup is an estimate, and may be exceeded.
  if (total === 0 || done > total) {
    return done > 0 ? format(done) : "–";
  }
  return [h("progress", { max: total, value: done, "aria-label": word("jobkind", kind) }), ` ${format(done)} / ${format(total)}`];
}

/**
 * @param {Job[]} jobs
 * @param {Member[]} members
 */
export function jobsCard(jobs, members) {
  const unseen = members.filter(({ contact, removed, hazelcast }) => contact !== "SELF" && !removed && hazelcast && hazelcast.state !== "JOINED");
  return list({
    name: "jobs", title: "jobs.title", titled: true, rows: jobs, empty: "jobs.none",
    about: unseen.length > 0 && t("jobs.incomplete", { names: unseen.map((member) => member.name).join(", ") }),
    columns: [
      ["jobs.job", (job) => [h("strong", {}, word("jobkind", job.kind)), " ", job.subject]],
      ["jobs.node", (job) => [job.node, " ", job.exclusive && h("small", {}, t("jobs.lock"))]],
      ["jobs.since", (job) => sortBy(job.since, clock(job.since))],
      ["jobs.progress", (job) => sortBy(job.total ? job.done / job.total : null, progress(job))],
    ],
  });
}
