// The menu of every page: at the side where there is room, else behind a button.

import "./top.js";
import { h } from "./dom.js";
import { GROUPS } from "./places.js";
import { PAGE, ROOT } from "./root.js";
import { t } from "./text.js";

const OPEN_AT_FIRST = 3;
const SVG = "http://www.w3.org/2000/svg";

function icon(outline) {
  const image = document.createElementNS(SVG, "svg");
  image.setAttribute("viewBox", "0 0 16 16");
  image.setAttribute("aria-hidden", "true");
  image.appendChild(document.createElementNS(SVG, "path")).setAttribute("d", outline);
  return image;
}

const places = GROUPS.flatMap((group) => group.places);
const parent = places.find((place) => place.page === PAGE)?.under;
const children = places.filter((place) => place.under === (parent ?? PAGE));
const tabs = children.some((place) => place.tab);
const related = (tabs ? [places.find((place) => place.page === children[0].under), ...children] : parent ? [] : children).map((place) => ({
  place, link: h("a", { class: !tabs && "button", href: `${ROOT}${place.page}.html`, "aria-current": place.page === PAGE && "page" }),
}));
if (related.length > 0) {
  document.getElementById("page-head").append(h("div", { id: "related", class: tabs && "tabs" }, related.map((way) => way.link)));
}

const groups = GROUPS.map((group, index) => {
  const label = h("span");
  const ways = group.places.filter((place) => !place.under).map((place) => ({
    place, link: h("a", {
      id: place.id ?? place.page.split("/").pop(), href: `${ROOT}${place.page}.html`,
      "aria-current": place.page === PAGE ? "page" : (place.detail === PAGE || place.page === parent) && "true",
    }),
  }));
  const box = h("details", {}, h("summary", {}, icon(group.icon), label), ways.map((way) => way.link));
  const remembered = `understudy.menu.${group.title}`;
  box.open = ways.some((way) => way.link.ariaCurrent) || (localStorage.getItem(remembered) ?? String(index < OPEN_AT_FIRST)) === "true";
  box.firstChild.addEventListener("click", () => localStorage.setItem(remembered, String(!box.open)));
  return { title: group.title, label, ways, box };
});
const menu = h("nav", { id: "menu", class: "side", popover: "auto", hidden: true }, groups.map((group) => group.box));
const opener = h("button", { type: "button", id: "menu-open", class: "quiet", popovertarget: "menu", hidden: true });

document.querySelector("header .brand").after(opener);
document.querySelector("header").after(menu);

// On a phone, language and account move into the menu, so that the headline stays on the first screen.
const phone = matchMedia("(max-width: 40rem)");
const tools = document.querySelector("header .tools");

function placeTools() {
  if (phone.matches && !menu.hidden) {
    if (tools.parentElement !== menu) {
      menu.prepend(tools);
    }
  } else if (tools.parentElement === menu) {
    document.querySelector("header").append(tools);
  }
}

phone.addEventListener("change", placeTools);

export function showMenu(signedIn, may, parts) {
  const appears = signedIn && menu.hidden;
  document.body.classList.toggle("framed", signedIn);
  menu.hidden = !signedIn;
  placeTools();
  menu.setAttribute("aria-label", t("page.menu"));
  opener.hidden = !signedIn;
  opener.textContent = t("page.menu");
  for (const { place, link } of [...groups.flatMap((group) => group.ways), ...related]) {
    link.hidden = place.needs !== undefined && !may(place.needs) || place.part !== undefined && !parts.includes(place.part);
    link.textContent = t(place.title);
  }
  for (const place of places.filter((one) => one.page === PAGE)) {
    document.getElementById("name").textContent = t(place.title);
  }
  for (const { title, label, ways, box } of groups) {
    label.textContent = t(title);
    box.hidden = ways.every((way) => way.link.hidden);
  }
  const current = menu.querySelector("[aria-current]");
  if (appears && current && current.offsetTop + current.offsetHeight > menu.clientHeight) {
    menu.scrollTop = current.offsetTop - menu.clientHeight / 2;
  }
}
