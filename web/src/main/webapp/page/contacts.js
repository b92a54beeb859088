// The state of the quorum, in one sentence.

import { message, t } from "./text.js";

// Whether one more member may fail. Who is missing is seen beside it, and what to do about them is the headline's to say;
// what else keeps a member from voting is told by the node.
export function standing(view) {
  if (view.casting) {
    return t(view.redundant ? "cluster.together" : view.casting.role === "ALONE" ? "cluster.alone" : "cluster.waiting", { node: view.node });
  }
  const missing = view.members.some((one) => one.seat && !one.removed && !["SELF", "HEARD"].includes(one.contact));
  return view.redundant ? t("cluster.redundant") : !missing && message(view, "redundancyProblem") || t("cluster.not-redundant");
}
