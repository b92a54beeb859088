// The frame of every page, beside the menu: the header, the page's title, and the place of the one dialog.

import { h } from "./dom.js";
import { ROOT } from "./root.js";

const quiet = (id) => h("button", { id, type: "button", class: "quiet", hidden: true });

document.body.prepend(h("header", { class: "top" },
  h("a", { class: "brand", href: `${ROOT}index.html` }, h("img", { src: `${ROOT}page/icon.svg`, alt: "", width: 28, height: 28 }), "Understudy"),
  h("div", { id: "cluster-state" }),
  h("div", { class: "tools" }, h("select", { id: "language" }), quiet("me"), quiet("sign-out"))));
document.querySelector("main").before(h("section", { id: "page-head", "aria-labelledby": "name", hidden: true },
  h("div", { id: "cluster-trouble" }), h("h1", { id: "name" })));
document.querySelector("main").after(h("dialog", { id: "ask" }, h("form", { id: "ask-form", method: "dialog" })));
