// The fields of a service's settings, and the edits that have not been saved.

import { h } from "../page/dom.js";
import { field, passwordInput, select, textInput } from "../page/field.js";
import { may } from "../page/me.js";
import { t } from "../page/text.js";

/**
 * @import { Setting, Settings } from "./api.js"
 * @import { FieldError } from "../page/field.js"
 */

const MAX_FILE_KIB = 64;

/** @param {Setting} setting */
const isFile = ({ type }) => type === "FILE" || type === "SECRET_FILE";

/** @param {Setting} setting */
const isWriteOnly = (setting) => setting.type === "SECRET" || isFile(setting);

/**
 * Returns a file as the API takes it: in Base64, so that the node decodes it.
 * @param {File} file
 */
async function encode(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  return `base64:${btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""))}`;
}

export class SettingsEditor {
  /** @type {Map<string, string | File | null>} By key; null removes the stored value. */
  #edits = new Map();

  /** @param {Settings} settings */
  constructor(settings) {
    this.settings = settings;
  }

  get dirty() {
    return this.#edits.size > 0;
  }

  get keys() {
    return this.settings.fields.map((setting) => setting.key);
  }

  /**
   * Records the value of a control. An empty secret or file field keeps the stored value.
   * @param {HTMLInputElement | HTMLSelectElement} control
   */
  edit(control) {
    const setting = this.settings.fields.find(({ key }) => key === (control.dataset.remove ?? control.name));
    if (!setting) {
      return;
    }
    const input = control instanceof HTMLInputElement ? control : null;
    this.#edits.delete(setting.key);
    if (input?.checked) {
      this.#edits.set(setting.key, null);
      const replaced = input.form?.elements.namedItem(setting.key);
      if (replaced instanceof HTMLInputElement) {
        replaced.value = "";
      }
    } else if (input?.files?.length) {
      this.#edits.set(setting.key, input.files[0]);
    } else if (!control.dataset.remove && control.value !== (setting.value ?? "")) {
      this.#edits.set(setting.key, control.value);
    }
  }

  /**
   * Returns the changed settings for a request, and the files that cannot be sent.
   * @returns {Promise<{ values: Record<string, string | null>, errors: FieldError[] }>}
   */
  async changes() {
    /** @type {Record<string, string | null>} */
    const values = {};
    /** @type {FieldError[]} */
    const errors = [];
    for (const [key, value] of this.#edits) {
      if (!(value instanceof File)) {
        values[key] = value;
      } else if (value.size === 0 || value.size > MAX_FILE_KIB * 1024) {
        errors.push({ field: key, problem: t("builtin.file-size", { name: value.name, limit: MAX_FILE_KIB }) });
      } else {
        try {
          values[key] = await encode(value);
        } catch {
          errors.push({ field: key, problem: t("builtin.file-unreadable", { name: value.name }) });
        }
      }
    }
    return { values, errors };
  }

  /** @param {Setting} setting */
  #control(setting) {
    const { key, type, choices, defaultValue, value, set, required, privileged } = setting;
    const edit = this.#edits.get(key);
    const attributes = {
      disabled: edit === null || !may("services.change") || privileged && !may("configuration.commands"),
      required: required && !set && !defaultValue,
    };
    if (isWriteOnly(setting)) {
      return isFile(setting) ? h("input", { type: "file", ...attributes }) : passwordInput(attributes);
    }
    const shown = typeof edit === "string" ? edit : value ?? "";
    if (type === "CHOICE") {
      const unset = defaultValue ? t("builtin.default", { value: defaultValue }) : t("builtin.not-set");
      return select([["", unset], ...choices.map((choice) => [choice, choice])], shown, attributes);
    }
    return textInput(shown, { placeholder: defaultValue || null, inputmode: type === "NUMBER" && "numeric", ...attributes });
  }

  /** @param {Setting} setting */
  #hint(setting) {
    if (isWriteOnly(setting)) {
      return t(setting.set ? "builtin.stored" : "builtin.not-set");
    }
    return this.#edits.has(setting.key) && t("builtin.saved-value", { value: setting.value || setting.defaultValue || "–" });
  }

  /**
   * @param {Setting} setting
   * @param {FieldError[]} errors
   */
  field(setting, errors) {
    const { key, label, value, set } = setting;
    const removed = this.#edits.get(key) === null;
    const hint = this.#hint(setting);
    const isDataKey = key === `${this.settings.service}.key-file`;
    return field({
      name: key, label, errors, changed: this.#edits.has(key), key: `${key}=${value}`,
      hint: [h("code", {}, key), hint && ` · ${hint}`],
      extra: isWriteOnly(setting) && set && !isDataKey && may("services.change") && h("label", { class: "check" },
        h("input", { type: "checkbox", "data-remove": key, checked: removed }), t("builtin.remove")),
    }, this.#control(setting));
  }

  /**
   * Returns the settings in folded sections. A section with an error is open.
   * @param {Setting[]} settings
   * @param {FieldError[]} errors
   * @param {boolean} openFirst
   */
  sections(settings, errors, openFirst) {
    return [...new Set(settings.map((setting) => setting.section))].map((section, index) => {
      const members = settings.filter((setting) => setting.section === section);
      const open = openFirst && index === 0 || members.some(({ key }) => errors.some((error) => error.field === key));
      return h("details", { "data-key": `section-${section}`, open }, h("summary", {}, members[0].sectionLabel),
        h("div", { class: "fields" }, members.map((setting) => this.field(setting, errors))));
    });
  }
}
