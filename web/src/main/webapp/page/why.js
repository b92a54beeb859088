// Why an instance is where it is, and what stops what does not happen: a panel below the instance.

import { withCommands } from "./command.js";
import { h } from "./dom.js";
import { because, bytes, duration, said, t } from "./text.js";

export function whyPanel(explanation) {
  if (!explanation) {
    return null;
  }
  const { facts, nodes } = explanation;
  return h("section", { class: "why", "data-key": `why-${explanation.instance}` },
    facts.map((fact) => h("p", {}, withCommands(said(fact)))),
    nodes.map(nodePart));
}

function nodePart(node) {
  const actions = [...new Set(node.whyNot.map((one) => one.action))];
  return h("div", { "data-key": `why-${node.node}` },
    h("h3", {}, node.node),
    node.answered && promotable(node.promotable),
    h("ul", {}, node.facts.map((fact) => h("li", {}, withCommands(said(fact))))),
    actions.map((action) => [
      h("p", {}, t(`instance.not-${action}`)),
      h("ul", {}, node.whyNot.filter((one) => one.action === action).map((one) =>
        h("li", {}, said(one.because), one.rule
        && h("small", {}, " ", /^[RL]\d+$/.test(one.rule) ? `${one.rule}: ` : "", t(`rule.${one.rule}`))))),
    ]));
}

function promotable(one) {
  if (!one || one.serves) {
    return null;
  }
  const loss = one.lossless ? t("instance.why-lossless") : t("instance.why-loss", {
    time: one.lossSinceMillis == null ? "?" : duration(one.lossSinceMillis / 1000),
    bytes: one.lossBytes == null ? "?" : bytes(one.lossBytes),
  });
  if (one.promotable) {
    return h("p", {}, t("instance.why-can", {
      node: one.node, outage: duration(one.expectedOutageMillis / 1000), longest: duration(one.longestOutageMillis / 1000),
    }), " ", loss);
  }
  return h("p", {}, t("instance.why-cannot", { node: one.node }), " ", because(one.reasons, one.node).join(" "), " ", loss);
}
