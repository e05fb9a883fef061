/**
 * Returns a click handler that changes the stage and scrolls to it, because in a narrow cluster the
 * stage is far above the tabs. It scrolls to the cluster's top, which need not be the page's top.
 */
export function toStage(change: () => void): (event: Event) => void {
  return (event) => {
    const path = event.composedPath() as Partial<Element>[];
    const cluster = path.find(({ localName }) => localName === "raft-cluster");
    change();
    cluster?.shadowRoot?.querySelector(".top")?.scrollIntoView({ block: "nearest" });
  };
}
