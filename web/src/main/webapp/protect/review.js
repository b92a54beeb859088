// The preview of a plan: whose data is kept, why each part is in it, and what clients will notice.

import { withCommands } from "../page/command.js";
import { h } from "../page/dom.js";
import { table } from "../page/table.js";
import { said, t } from "../page/text.js";
import { reasonOf, valuesOf } from "./plan.js";

/** @param {import("./plan.js").Preview} preview */
export function review(preview) {
  const { home, backup, entries, warnings, notices } = preview;
  const hasData = valuesOf(preview, "files").length + valuesOf(preview, "database").length > 0;
  return [
    h("section", { id: "data-preview", class: "card", "data-key": "data" },
      h("h2", {}, t(hasData ? "protect.whose-data" : "protect.no-data", { home, backup })),
      table({ rows: entries, columns: [
        ["protect.column-part", (entry) => t(`protect.part-${entry.kind}`)], ["protect.column-value", (entry) => entry.value], ["protect.column-reason", reasonOf]] })),
    h("section", { id: "effects", class: "card", "data-key": "effects" },
      h("h2", {}, t("protect.effects")),
      h("ul", { class: "changes" }, [...warnings.map(reasonOf), ...notices.map(said)].map((text) => h("li", {}, withCommands(text)))),
      h("details", {}, h("summary", {}, t("protect.group-file")), h("pre", {}, preview.document))),
  ];
}
