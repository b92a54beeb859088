// The preview of a plan: whose data is kept, and what clients will notice.

import { difference } from "../page/change.js";
import { command, withCommands } from "../page/command.js";
import { h } from "../page/dom.js";
import { t } from "../page/text.js";
import { isRunning } from "./checks.js";
import { ENGINES } from "./form.js";
import { directoriesOf } from "./plan.js";

/** @param {import("./plan.js").Plan} plan */
function dataCard(plan) {
  const rows = directoriesOf(plan).map((path) =>
    [path, t("protect.files-kept"), t("protect.files-aside", { path: `${path.replace(/\/+$/, "")}/.understudy/set-aside` })]);
  if (plan.database) {
    rows.unshift([`${ENGINES[plan.engine]}: ${plan.adopt}`, t("protect.database-kept"), t("protect.database-aside")]);
  }
  const columns = [t("protect.data"), plan.home, plan.backup];
  return h("section", { id: "data-preview", class: "card", "data-key": "data" },
    h("h2", {}, t(rows.length > 0 ? "protect.whose-data" : "protect.no-data", plan)),
    rows.length > 0 && h("table", {},
      h("thead", {}, h("tr", {}, columns.map((label) => h("th", { scope: "col" }, label)))),
      h("tbody", {}, rows.map((row) => h("tr", {}, row.map((text, i) => h("td", { "data-label": columns[i] }, h("div", {}, text))))))));
}

/**
 * @param {import("./form.js").FormState} state
 * @param {import("./checks.js").Preview} preview
 */
export function review({ plan, inventory }, { differences, hosts }) {
  const unitEffect = isRunning(inventory, plan.home, plan.unit) ? "protect.will-restart" : "protect.will-start";
  const effects = [
    plan.kind === "systemd" ? unitEffect : "protect.will-run",
    plan.probe === "none" ? "protect.no-probe" : "protect.will-probe",
    plan.address ? "protect.will-move" : "protect.no-address",
  ];
  const notices = differences.filter((line) => line.startsWith("!"));
  return [
    dataCard(plan),
    h("section", { id: "effects", class: "card", "data-key": "effects" },
      h("h2", {}, t("protect.effects")),
      h("ul", { class: "changes" },
        effects.map((key) => h("li", {}, t(key, plan))),
        notices.map((line) => h("li", {}, withCommands(line.slice(1).trim()))),
        hosts.map(({ what, mend }) => h("li", {}, `${t(`pairing.what-${what}`)}: ${t(`pairing.why-${what}`, plan)} `, mend && command(mend)))),
      h("details", {}, h("summary", {}, t("pairing.file")), difference({ differences: differences.filter((line) => !notices.includes(line)) }))),
  ];
}
