/** The bar that leads from a lesson back to the programming stage that opened it. It survives a reload. */

const KEY = "raftarium.way-back";

interface WayBack {
  readonly href: string;
  readonly label: string;
  readonly note: string;
}

/** Shows the bar above the lessons, or removes it. */
export function setWayBack(way: WayBack | null): void {
  document.querySelector(".way-back")?.remove();
  if (way) {
    const bar = Object.assign(document.createElement("aside"), { className: "way-back" });
    bar.append(
      Object.assign(document.createElement("a"), { href: way.href, textContent: way.label }),
      Object.assign(document.createElement("span"), { textContent: way.note }),
    );
    document.querySelector("main")?.before(bar);
  }
  try {
    sessionStorage.setItem(KEY, JSON.stringify(way));
  } catch {
    // The browser denies storage.
  }
}

export function restoreWayBack(): void {
  try {
    const way = JSON.parse(sessionStorage.getItem(KEY) ?? "null");
    if (way?.href.startsWith("#own.")) {
      setWayBack(way);
    }
  } catch {
    // The browser denies storage.
  }
}
