// The preview of a plan: whose data is kept, why each part is in it, and what clients will notice.

import { withCommands } from "../page/command.js";
import { h } from "../page/dom.js";
import { said, t } from "../page/text.js";
import { reasonOf, valuesOf } from "./plan.js";

/** @param {import("./plan.js").Preview} preview */
export function review(preview) {
  const { home, backup, entries, warnings, notices } = preview;
  const hasData = valuesOf(preview, "files").length + valuesOf(preview, "database").length > 0;
  const columns = ["part", "value", "reason"].map((name) => t(`protect.column-${name}`));
  const rows = entries.map((entry) => [t(`protect.part-${entry.kind}`), entry.value, reasonOf(entry)]);
  return [
    h("section", { id: "data-preview", class: "card", "data-key": "data" },
      h("h2", {}, t(hasData ? "protect.whose-data" : "protect.no-data", { home, backup })),
      h("table", {},
        h("thead", {}, h("tr", {}, columns.map((label) => h("th", { scope: "col" }, label)))),
        h("tbody", {}, rows.map((row) => h("tr", {}, row.map((text, i) => h("td", { "data-label": columns[i] }, h("div", {}, text)))))))),
    h("section", { id: "effects", class: "card", "data-key": "effects" },
      h("h2", {}, t("protect.effects")),
      h("ul", { class: "changes" }, [...warnings.map(reasonOf), ...notices.map(said)].map((text) => h("li", {}, withCommands(text)))),
      h("details", {}, h("summary", {}, t("protect.group-file")), h("pre", {}, preview.document))),
  ];
}
