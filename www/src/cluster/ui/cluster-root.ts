/** Returns the shadow root of the `<raft-cluster>` that contains a node, however deeply it is nested. */
export function clusterRoot(node: Node): ShadowRoot | undefined {
  const root = node.getRootNode() as ShadowRoot | (Document & { host: undefined });
  if (!root.host) {
    return undefined;
  }
  return root.host.localName === "raft-cluster" ? root : clusterRoot(root.host);
}

/** Returns an element's parent in the rendered tree, across shadow boundaries. */
export function parentOf(element: Element): Element | null {
  const { assignedSlot, parentNode } = element;
  return (
    assignedSlot ?? (parentNode instanceof ShadowRoot ? parentNode.host : element.parentElement)
  );
}

/** Moves the focus from a control to its cluster's side panel, which comes last in the tab order. */
export function focusPanel(control: Node): void {
  clusterRoot(control)?.querySelector("raft-side-panel")?.focus();
}

/** Returns the request form of a part's cluster, if it has one, and that form has been loaded. */
export function formBeside(part: Node) {
  const form = clusterRoot(part)?.querySelector("raft-client-form");
  return form?.hasUpdated ? form : undefined;
}
