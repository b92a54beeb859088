// Changes of the group file, from whatever page: the node says first what would change, and applies it only to the
// version that it was made from.

import { announce } from "./announce.js";
import { buttons, isAsking, openDialog } from "./dialog.js";
import { h } from "./dom.js";
import { may } from "./me.js";
import { ask } from "./node.js";
import { t } from "./text.js";

const SETS_ASIDE = "notice.INSTANCE_ENDS";

export function sent(document, version, dryRun) {
  return ask(`configuration?dryRun=${dryRun}`, {
    method: "PUT",
    headers: { "Content-Type": "application/yaml;charset=UTF-8", "If-Match": `"${version}"` },
    body: document,
  }, 20000);
}

// Notices begin with "!": what an operator should know though nothing is wrong.
export function difference(view) {
  const changes = view.differences.filter((line) => !line.startsWith("!"));
  const kind = { "+": "add", "-": "del" };
  return [
    changes.length === 0 ? null : h("pre", { class: "diff", tabindex: 0, role: "group", "aria-label": t("configuration.check") },
      changes.map((line) => h("span", { class: kind[line[0]] ?? "change" }, line))),
    view.differences.filter((line) => line.startsWith("!")).map((line) => h("p", { class: "because" }, line)),
  ];
}

// Shows what would change and asks; `send` applies it to the version that was compared. `done` hears the version in force then.
export function confirmChange(title, send, view, done, failed) {
  if (isAsking()) {
    return;
  }
  // The notices are the last lines of the differences, in the reader's language.
  const told = view.differences.slice(view.differences.length - view.notices.length);
  const setAside = told.filter((line, i) => view.notices[i].key === SETS_ASIDE);
  openDialog([
    h("h2", {}, title),
    ...setAside.map((line) => h("p", { class: "problem" }, h("strong", {}, line.replace(/^! /, "")))),
    ...difference({ differences: view.differences.filter((line) => !setAside.includes(line)) }).flat(),
    view.interrupts && setAside.length === 0 && h("p", { class: "problem" }, t("configuration.interrupts")),
    buttons(t("configuration.apply-now"), setAside.length > 0),
  ], async () => {
    try {
      const { version } = await send(view.version);
      announce(t("configuration.applied", { version }));
      await done(version);
    } catch (refusal) {
      failed(refusal);
      window.scrollTo(0, 0);
    }
  });
}

// JSON is YAML too, as long as it has no character that YAML reads in a way of its own.
function yaml(tree) {
  return JSON.stringify(tree, null, 1).replace(/[^\x20-\x7e\n]/gu, (one) => {
    const code = one.codePointAt(0).toString(16);
    return code.length > 4 ? `\\U${code.padStart(8, "0")}` : `\\u${code.padStart(4, "0")}`;
  });
}

// What a group would change that was read from groups/NAME; throws the node's refusal.
export function compareGroup({ version, group }) {
  return sent(yaml(group), version, true);
}

// Has such a group applied once a person has seen the difference. Returns why
// nothing is asked, or undefined.
export async function changeGroup(title, { version, group }, done, failed) {
  const view = await compareGroup({ version, group });
  if (view.differences.length === 0) {
    return t("configuration.same");
  }
  if (view.commands && !may("configuration.commands")) {
    return t("configuration.not-yours");
  }
  confirmChange(title, (base) => sent(yaml(group), base, false), view, done, failed);
  return undefined;
}
