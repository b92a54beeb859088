// The form for the schedule, places, retention and passphrase of cluster backups.

import { h } from "../page/dom.js";
import { fileText } from "../page/encodings.js";
import { errorsOf, field, focusFirstError, formErrors, onEdit, onSubmit, passwordInput, select, textInput } from "../page/field.js";
import { mark } from "../page/listing.js";
import { may } from "../page/me.js";
import { request } from "../page/request.js";
import { t } from "../page/text.js";
import { MIN_LENGTH, mismatch } from "./passphrase.js";

/**
 * @import { FieldError } from "../page/field.js"
 * @typedef {{ schedule: string, directory: string, keep: number, passphraseSet: boolean, offSite: string, offSiteKeep: number,
 *   pointInTime: boolean, drill: string, compare: string, storage: Record<string, string | number> }} Schedule
 */

const FORM = "backup-schedule";
/** The server adds it to a new schedule. */
const DEFAULT_DRILL = "0 4 * * sun";
const STORAGE_TEXTS = ["incremental", "bandwidth"];
const STORAGE = [...STORAGE_TEXTS, "keepDaily", "keepWeekly", "keepMonthly", "offSiteExpiry"];
const OFF_SITE_ONLY = ["rcloneConfig", "offSiteKeep", "bandwidth", "offSiteExpiry"];
const FIELDS = ["schedule", "directory", "keep", "passphrase", "repeat", "offSite", "rcloneConfig", "offSiteKeep", "pointInTime", "drill", "compare", ...STORAGE];

/** @type {Record<string, string>} The frequencies, each with the value that it starts with. */
const FREQUENCIES = { off: "off", daily: "02:30", every: "6h", cron: "30 2 * * sun" };

/** @param {string} schedule */
function parse(schedule) {
  const interval = schedule.match(/^every\s+(\S+)$/)?.[1];
  const frequency = schedule === "off" ? "off" : interval ? "every" : /^\d\d?:\d\d$/.test(schedule) ? "daily" : "cron";
  return { frequency, schedule: interval ?? schedule };
}

const chosenFile = () => /** @type {HTMLInputElement | null} */ (document.getElementById("field-rcloneConfig"))?.files?.[0];

export class ScheduleForm {
  /** @type {Schedule | null} */
  stored = null;
  /** @type {Record<string, string>} */
  #edits = {};
  /** @type {FieldError[]} */
  #errors = [];
  #busy = false;
  #saved = false;

  /**
   * @param {() => void} draw
   * @param {() => Promise<void>} refresh reloads the page's data
   */
  constructor(draw, refresh) {
    this.draw = draw;
    this.refresh = refresh;
    onEdit(FORM, ({ name, value }) => {
      this.#edits[name] = value;
      if (name === "frequency") {
        const stored = parse(this.stored?.schedule ?? "off");
        this.#edits.schedule = value === stored.frequency ? stored.schedule : FREQUENCIES[value];
      }
      this.#saved = false;
      draw();
    });
    onSubmit(FORM, () => this.#save());
  }

  /** Discards the edits, and the passphrase in the form's fields. */
  reset() {
    this.#edits = {};
    this.#errors = [];
    /** @type {HTMLFormElement | null} */ (document.getElementById(FORM))?.reset();
  }

  /** @returns {Record<string, string>} */
  get #values() {
    const { schedule = "off", offSite = "off", storage = {}, ...others } = this.stored ?? {};
    const texts = Object.fromEntries(Object.entries({ ...others, ...storage }).map(([name, value]) => [name, String(value)]));
    if (schedule === "off" && (this.#edits.frequency ?? "off") !== "off") texts.drill = DEFAULT_DRILL;
    if (offSite === "off" && this.#edits.offSite) texts.pointInTime = "true";
    return { ...texts, ...parse(schedule), offSite: offSite === "off" ? "" : offSite, ...this.#edits };
  }

  /** Sends only the edited fields, so that it does not undo another user's change of the others. */
  async #save() {
    const { directory, keep, offSite, rcloneConfig, offSiteKeep, pointInTime, drill, compare, passphrase = "", repeat = "" } = this.#edits;
    const { frequency, schedule } = this.#values;
    const written = `${frequency === "every" ? "every " : ""}${schedule.normalize("NFKC").trim()}`;
    const storage = STORAGE.filter((name) => name in this.#edits)
      .map((name) => [name, STORAGE_TEXTS.includes(name) ? this.#edits[name] : Number(this.#edits[name])]);
    const rcloneFile = rcloneConfig && chosenFile();
    this.#errors = mismatch(passphrase, repeat, "repeat");
    if (this.#errors.length === 0) {
      this.#busy = true;
      this.draw();
      try {
        this.stored = await request("PUT", "cluster-backup/schedule", {
          schedule: "schedule" in this.#edits ? written : undefined, directory: directory?.trim(),
          keep: keep === undefined ? undefined : Number(keep), passphrase: passphrase || undefined,
          offSite, rcloneConfig: rcloneFile && await fileText(rcloneFile, { fatal: true }), offSiteKeep: offSiteKeep === undefined ? undefined : Number(offSiteKeep),
          pointInTime: pointInTime === undefined ? undefined : pointInTime === "true", drill, compare,
          storage: storage.length > 0 ? Object.fromEntries(storage) : undefined,
        });
        this.reset();
        this.#saved = true;
        await this.refresh();
      } catch (failure) {
        this.#errors = errorsOf(failure);
      }
      this.#busy = false;
    }
    this.draw();
    focusFirstError();
  }

  /** @param {Schedule} stored */
  #fields({ passphraseSet }) {
    const { frequency, schedule, directory, keep, offSite, offSiteKeep, pointInTime, drill, compare } = this.#values;
    const { incremental, bandwidth, offSiteExpiry } = this.#values;
    const errors = this.#errors;
    const count = (/** @type {string} */ name, /** @type {string} */ label) =>
      field({ name, label, errors }, textInput(this.#values[name], { type: "number", required: true, min: 0, max: 1000 }));
    const required = frequency !== "off" && !passphraseSet;
    return [
      h("div", { class: "fields" },
        field({ name: "frequency", label: t("clusterbackup.frequency"), errors },
          select(Object.keys(FREQUENCIES).map((name) => [name, t(`clusterbackup.frequency-${name}`)]), frequency)),
        frequency !== "off" && field({
          name: "schedule", key: frequency, label: t(`clusterbackup.when-${frequency}`), hint: t(`clusterbackup.when-${frequency}-hint`), errors,
        }, textInput(schedule, { required: true, maxlength: 100 })),
        field({ name: "keep", label: t("clusterbackup.keep"), hint: t("clusterbackup.keep-hint"), errors },
          textInput(keep, { type: "number", required: true, min: offSite ? 0 : 1, max: 1000 })),
        field({ name: "directory", label: t("clusterbackup.directory"), hint: t("clusterbackup.directory-hint"), errors },
          textInput(directory, { required: true }))),
      h("div", { class: "fields" },
        count("keepDaily", t("clusterbackup.keep-daily")), count("keepWeekly", t("clusterbackup.keep-weekly")), count("keepMonthly", t("clusterbackup.keep-monthly")),
        field({ name: "incremental", label: t("clusterbackup.incremental"), errors },
          select([["auto", t("clusterbackup.incremental-auto")], ["on", t("clusterbackup.on")], ["off", t("clusterbackup.frequency-off")]], incremental))),
      h("div", { class: "fields" },
        field({ name: "offSite", label: t("clusterbackup.target"), hint: t("clusterbackup.target-hint"), errors }, textInput(offSite)),
        offSite && field({ name: "rcloneConfig", label: t("clusterbackup.rclone"), hint: t("clusterbackup.rclone-hint"), errors }, h("input", { type: "file" })),
        offSite && field({ name: "offSiteKeep", label: t("clusterbackup.off-site-keep"), hint: t("clusterbackup.off-site-keep-hint"), errors },
          textInput(offSiteKeep, { type: "number", required: true, min: 0, max: 1000 })),
        offSite && field({ name: "offSiteExpiry", label: t("clusterbackup.expiry"), hint: t("clusterbackup.expiry-hint"), errors },
          textInput(offSiteExpiry, { type: "number", required: true, min: 0 })),
        offSite && field({ name: "bandwidth", label: t("clusterbackup.bandwidth"), hint: t("clusterbackup.bandwidth-hint"), errors },
          textInput(bandwidth, { required: true }))),
      h("div", { class: "fields" },
        field({ name: "pointInTime", label: t("clusterbackup.windows"), hint: t("clusterbackup.point-in-time-hint"), errors },
          select([["false", t("clusterbackup.frequency-off")], ["true", t("clusterbackup.on")]], pointInTime)),
        field({ name: "drill", label: t("clusterbackup.drill-title"), hint: t("clusterbackup.when-hint"), errors }, textInput(drill, { required: true })),
        field({ name: "compare", label: t("clusterbackup.standby"), hint: t("clusterbackup.when-hint"), errors }, textInput(compare, { required: true }))),
      may("backup.manage") && h("div", { class: "fields" },
        field({
          name: "passphrase", label: t("clusterbackup.passphrase"), errors,
          hint: passphraseSet ? t("clusterbackup.passphrase-stored") : t("clusterbackup.passphrase-hint", { length: MIN_LENGTH }),
        }, passwordInput({ required, minlength: MIN_LENGTH })),
        field({ name: "repeat", label: t("clusterbackup.repeat"), errors }, passwordInput({ required }))),
    ];
  }

  render() {
    const title = t("clusterbackup.schedule");
    const { frequency, offSite } = this.#values;
    const shown = FIELDS.filter((name) => (frequency !== "off" || name !== "schedule") && (offSite || !OFF_SITE_ONLY.includes(name)));
    return this.stored && h("form", { id: FORM, class: "card settings", "data-key": FORM, "aria-label": title },
      h("h2", {}, title),
      h("fieldset", { "data-key": "fields", disabled: this.#busy || !may("backup.manage") }, this.#fields(this.stored)),
      formErrors(this.#errors, shown),
      may("backup.manage") && h("p", { class: "buttons", "data-key": "buttons" },
        h("span", { role: "status" }, this.#saved && mark("good", t("clusterbackup.saved"))),
        h("button", { type: "submit", disabled: this.#busy || Object.keys(this.#edits).length === 0 }, t("builtin.save"))));
  }
}
