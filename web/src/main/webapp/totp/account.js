// Two-factor authentication of the signed-in account.

import { buttons, closeButton, openDialog } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { Refusal, ask, begin, credentials } from "../page/node.js";
import { t } from "../page/text.js";
import { codeField, recoveryView, secretView, valueOf } from "./setup.js";

const title = () => h("h2", {}, t("totp.title"));

/** @param {unknown} failure */
const explain = (failure) => (failure instanceof Refusal ? `${failure.problem.detail} ${failure.problem.next ?? ""}` : t("who.silent"));

/**
 * Asks for the password and a code until `submit` succeeds.
 * @param {unknown[]} intro
 * @param {string} codeLabel
 * @param {string} action
 * @param {(proof: { password: string, code: string }) => Promise<unknown[]>} submit returns what is shown afterwards
 */
function askProof(intro, codeLabel, action, submit) {
  const problem = h("p", { class: "problem", id: "ask-problem", role: "alert" });
  const contents = [title(), ...intro,
    h("label", {}, h("span", {}, t("who.password")), h("input", { id: "ask-password", type: "password", autocomplete: "current-password", required: true })),
    codeField("ask-code", codeLabel), problem, buttons(t(action), true)];
  const open = () => openDialog(contents, async () => {
    try {
      const result = await submit({ password: valueOf("ask-password"), code: valueOf("ask-code") });
      openDialog([title(), ...result, closeButton()], () => {});
    } catch (failure) {
      problem.textContent = explain(failure);
      open();
    }
  });
  open();
}

async function enrol() {
  const token = await ask("session/totp/secret");
  askProof([secretView(token)], "totp.code", "totp.turn-on", async (proof) => {
    const { recoveryCodes } = await begin("session/totp", { ...proof, secret: token.secret }, "PUT", credentials());
    return [h("p", {}, t("totp.turned-on")), ...recoveryView(recoveryCodes)];
  });
}

/** @param {number} count of recovery codes */
function remove(count) {
  askProof([h("p", {}, t("totp.is-on", { count })), h("p", {}, t("totp.turn-off-why"))], "totp.code-or-recovery", "totp.turn-off", async (proof) => {
    await begin("session/totp/removal", proof, "POST", credentials());
    return [h("p", {}, t("totp.is-off"))];
  });
}

export async function openOwnTotp() {
  try {
    const { enabled, recoveryCodesLeft } = await ask("session/totp");
    await (enabled ? remove(recoveryCodesLeft) : enrol());
  } catch (failure) {
    openDialog([title(), h("p", { class: "problem", role: "alert" }, explain(failure)), closeButton()], () => {});
  }
}
