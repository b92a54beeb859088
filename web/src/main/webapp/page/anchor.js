// Opens the section that the address names. The browser cannot, because sections are drawn after the page has loaded.

const WAIT_MILLIS = 20000;

const observer = new MutationObserver(reveal);

function reveal() {
  const section = document.getElementById(location.hash.slice(1));
  if (section?.closest("main")) {
    observer.disconnect();
    section.closest("details")?.setAttribute("open", "");
    if (!section.closest(".tab-panel")) {
      section.scrollIntoView();
    }
  }
}

if (location.hash) {
  observer.observe(document.body, { childList: true, subtree: true });
  setTimeout(() => observer.disconnect(), WAIT_MILLIS);
}
window.addEventListener("hashchange", reveal);
