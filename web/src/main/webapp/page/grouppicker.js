// A form field that picks groups, in order of priority.

import { h } from "./dom.js";
import { t } from "./text.js";

/**
 * @param {string} label a text key
 * @param {string[]} known
 * @param {string[]} initial
 * @returns {{ element: HTMLElement, value: () => string[] }}
 */
export function groupPicker(label, known, initial) {
  let chosen = initial;
  const chips = h("ol", { class: "chips" });
  const picker = h("select", { id: "ask-groups" });
  const fresh = h("input", { id: "ask-new-group", hidden: true, maxlength: 200, autocomplete: "off", "aria-label": t("picker.new") });

  /**
   * @param {string} symbol
   * @param {string} title
   * @param {string[]} result
   */
  function chipButton(symbol, title, result) {
    const element = h("button", { type: "button", title, "aria-label": title }, symbol);
    element.addEventListener("click", () => {
      show(result);
      picker.focus();
    });
    return element;
  }

  /** @param {string[]} groups */
  function show(groups) {
    chosen = groups;
    chips.replaceChildren(...groups.map((name, position) => {
      const others = groups.filter((one) => one !== name);
      return h("li", {}, name, position > 0 && chipButton("↑", t("picker.first", { name }), [name, ...others]), chipButton("×", t("picker.remove", { name }), others));
    }));
    picker.replaceChildren(h("option", { value: "" }, t("picker.choose")),
      ...[...new Set([...known, ...initial])].filter((name) => !groups.includes(name)).map((name) => h("option", { value: name }, name)),
      h("option", { value: " " }, t("picker.new")));
    fresh.hidden = true;
    fresh.value = "";
  }

  // The selected option counts without "Add", which only makes room for another. Arrow keys may so pass over options.
  const value = () => [...new Set([...chosen, fresh.hidden ? picker.value : fresh.value.trim()])].filter(Boolean);
  const add = h("button", { type: "button", id: "ask-add-group", class: "quiet" }, t("aaa.add-now"));
  add.addEventListener("click", () => show(value()));
  picker.addEventListener("change", () => {
    fresh.hidden = picker.value !== " ";
  });
  show(initial);
  return { element: h("div", { class: "group-picker" }, h("label", { for: picker.id }, h("span", {}, t(label))), picker, fresh, add, chips), value };
}
