// Hosts that are invited to become members: the one line to type there, and who has come.

import { commandBlock } from "./command.js";
import { h } from "./dom.js";
import { may } from "./me.js";
import { ask } from "./node.js";
import { sign } from "./parts.js";
import { both, duration, message, minute, t, word } from "./text.js";

// The line that was shown once stays in sight of whoever asked for it, for as long as it is the newest: the node tells the line
// only with the password.
let shown = null;

export const isMissing = (member) => !member.removed && !["SELF", "HEARD"].includes(member.contact);

// Returns the newest invitation, or null where there was none.
export async function readInvitation() {
  try {
    const view = await ask("invitation");
    return { ...view, line: view.line ?? (view.until === shown?.until ? shown.line : null) };
  } catch (failed) {
    if (failed.problem?.status === 404) {
      return null;
    }
    throw failed;
  }
}

export async function invite(members) {
  shown = await ask("invitation", {
    method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify({ members }),
  }, 10000);
  return shown;
}

export async function endInvitation() {
  forgetInvitation();
  return ask("invitation", { method: "DELETE" });
}

// The next person to sign in has not asked for it.
export function forgetInvitation() {
  shown = null;
}

function guest(one, missing) {
  const heard = !missing.some((member) => member.name === one.name);
  const tone = heard ? "good" : one.joined ? "busy" : "quiet";
  return h("li", { "data-key": one.name }, tone === "quiet" ? h("span", { class: "sign quiet", "aria-hidden": "true" }, "–") : sign(tone),
    h("strong", {}, one.name), " ", h("small", {}, one.address, ", ", word("memberrole", one.role.toUpperCase())), " ",
    t(heard ? "pairing.here" : one.joined ? "pairing.starts" : "pairing.awaited", { time: one.joined ? both(one.joined) : "" }));
}

// What to do about members that are not heard.
export function invitationCard(members, invitation) {
  const missing = members.filter(isMissing);
  const open = invitation?.leftMillis > 0;
  const names = missing.map((member) => member.name).join(", ");
  return h("section", { class: "card invitation", "data-key": "invitation", "aria-label": t("pairing.invite-title") },
    h("h2", {}, t("pairing.invite-title")),
    open && may("member.change") ? [
      h("p", {}, t("pairing.type")),
      invitation.line ? [
        h("div", { role: "group", "aria-label": t("pairing.command") }, commandBlock(invitation.line)),
        h("p", { class: "actions" }, h("button", { type: "button", class: "main", "data-what": "copy", "data-line": invitation.line }, t("pairing.copy")),
          h("button", { type: "button", class: "quiet", "data-what": "end-invitation" }, t("pairing.end"))),
      ] : h("p", { class: "actions" }, h("button", { type: "button", "data-what": "invite" }, t("pairing.invite-again"))),
      h("p", { class: "label" }, t("pairing.until", { time: minute(invitation.until), span: duration(invitation.leftMillis / 1000) })),
    ] : missing.length > 0 && [
      h("p", {}, t("pairing.missing", { names })),
      invitation?.problem && h("p", { class: "problem" }, message(invitation)),
      may("member.change") ? h("p", { class: "actions" }, h("button", { type: "button", class: "main", "data-what": "invite" }, t("pairing.invite")))
        : h("p", { class: "label" }, t("pairing.not-yours")),
    ],
    invitation && h("div", { role: "status" }, h("ul", { class: "guests" }, invitation.guests.map((one) => guest(one, missing)))),
    (open || missing.length > 0) && h("details", {}, h("summary", {}, t("pairing.does-not-come")),
      h("p", {}, t("pairing.needs-program")), h("p", {}, t("pairing.needs-port")), h("p", {}, t("pairing.was-member"))));
}
