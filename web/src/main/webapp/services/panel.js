// The built-in services, for the Services page and the set-up wizard. It shows the list, a form or the progress of a change.

import { buttons, openDialog } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { onEdit, onSubmit } from "../page/field.js";
import { complaints, refused } from "../page/frame.js";
import { loading } from "../page/loading.js";
import { learnWho } from "../page/me.js";
import { download, request } from "../page/request.js";
import { t } from "../page/text.js";
import { pathOf } from "./api.js";
import { changeList, serviceCards, titleOf } from "./cards.js";
import { EnableForm } from "./enable.js";
import { Processes } from "./processes.js";
import { Progress } from "./progress.js";
import { SettingsForm } from "./settings.js";

/**
 * @import { Change, Service } from "./api.js"
 * @typedef {EnableForm | SettingsForm | Progress} View
 * @typedef {Pick<ServicesPanel, "draw" | "shows" | "close" | "follow">} Host
 */

export class ServicesPanel {
  /** @type {Service[] | null} */
  #services = null;
  /** @type {View | null} Null while the list is shown. */
  #view = null;
  /** @type {{ silent: string | null, problem: string | null, notice: string | null }} */
  #notes = { silent: null, problem: null, notice: null };
  #language = "";
  #processes;

  /** @param {() => void} draw redraws the page */
  constructor(draw) {
    this.draw = draw;
    this.#processes = new Processes(draw, (failure) => this.#attempt(() => failure ? Promise.reject(failure) : this.refresh()));
    onEdit("service-form", (control) => {
      this.#form?.edit(control);
      draw();
    });
    onSubmit("service-form", () => this.#form?.submit());
    document.addEventListener("click", ({ target }) => {
      if (target instanceof HTMLButtonElement && target.dataset.builtin) {
        const action = target.dataset.builtin;
        const service = this.#services?.find(({ name }) => name === target.value);
        if (service) {
          this.#attempt(() => this.#act(action, service));
        }
      }
    });
    window.addEventListener("beforeunload", (event) => {
      if (this.#form?.editor.dirty) {
        event.preventDefault();
      }
    });
  }

  get #form() {
    return this.#view instanceof Progress ? null : this.#view;
  }

  /** Reloads the list. An open form keeps its version, so that a concurrent edit is detected. */
  async refresh() {
    try {
      if (this.#view === null) {
        this.#services = await request("GET", "services");
        await this.#processes.refresh(this.#services ?? []);
      } else if (this.#form && this.#language !== document.documentElement.lang) {
        await this.#translate(this.#form);
      }
      this.#notes.silent = null;
    } catch (failure) {
      this.#notes.silent = refused(failure);
    }
    this.draw();
  }

  /** @param {EnableForm | SettingsForm} form */
  async #translate({ service, editor }) {
    const { fields } = await this.#loadSettings(service);
    for (const setting of editor.settings.fields) {
      const { label, sectionLabel } = fields.find(({ key }) => key === setting.key) ?? setting;
      Object.assign(setting, { label, sectionLabel });
    }
  }

  /**
   * @param {Service} service
   * @returns {Promise<import("./api.js").Settings>}
   */
  async #loadSettings({ name }) {
    const language = document.documentElement.lang;
    const settings = await request("GET", pathOf(name, "settings"));
    this.#language = language;
    return settings;
  }

  /** Forgets everything, unsaved secrets included. */
  reset() {
    this.#services = null;
    this.#processes.log = null;
    this.#view = null;
    this.#notes = { silent: null, problem: null, notice: null };
    document.getElementById("service-form")?.remove();
  }

  /** @param {object} view */
  shows(view) {
    return this.#view === view;
  }

  /**
   * Returns to the list.
   * @param {string} [notice]
   */
  async close(notice) {
    this.#view = null;
    this.#notes.notice = notice ?? null;
    await this.refresh();
    window.scrollTo(0, 0);
  }

  /**
   * Shows the progress of a saved change.
   * @param {Change} change
   */
  follow(change) {
    this.#open(new Progress(this, change.service, change)).run();
  }

  /**
   * @template {View} T
   * @param {T} view
   */
  #open(view) {
    this.#view = view;
    this.draw();
    window.scrollTo(0, 0);
    /** @type {HTMLElement | null} */ (document.querySelector("main h2[tabindex]"))?.focus();
    return view;
  }

  /** @param {() => unknown} work */
  async #attempt(work) {
    Object.assign(this.#notes, { problem: null, notice: null });
    try {
      await work();
    } catch (failure) {
      this.#notes.problem = refused(failure);
      window.scrollTo(0, 0);
    }
    this.draw();
  }

  /**
   * @param {string} action
   * @param {Service} service
   */
  #act(action, service) {
    /** @type {Record<string, () => unknown>} */
    const actions = {
      list: () => this.close(),
      enable: async () => this.#open(new EnableForm(this, service, await this.#loadSettings(service))),
      settings: async () => this.#open(new SettingsForm(this, service, await this.#loadSettings(service))),
      test: () => this.#open(new Progress(this, service, null)).run(),
      retest: () => this.#view instanceof Progress && this.#view.test(1),
      authority: () => download(pathOf(service.name, "authority"), "application/x-pem-file", `understudy-${service.name}-ca.pem`),
      disable: () => this.#confirmDisable(service),
    };
    return actions[action]();
  }

  /** @param {Service} service */
  async #confirmDisable({ name }) {
    const values = { service: titleOf(name) };
    const preview = await request("POST", `${pathOf(name, "disable")}?dryRun=true`);
    const disable = async () => {
      await request("POST", pathOf(name, "disable"));
      await this.close(t("builtin.disabled", values));
      await learnWho();
    };
    openDialog([
      h("h2", {}, t("builtin.disable-title", values)), h("p", {}, t("builtin.disable-effect")), h("div", {}, changeList(preview)),
      buttons(t("builtin.disable"), true),
    ], () => this.#attempt(disable), undefined);
  }

  render() {
    const { silent, notice } = this.#notes;
    return [
      h("div", { class: "notes", role: "status", "data-key": "service-notes" }, complaints(this.#notes), notice && h("p", { class: "note good" }, notice)),
      this.#view?.render() ?? (this.#services ? serviceCards(this.#services, this.#processes) : !silent && loading()),
    ];
  }
}
