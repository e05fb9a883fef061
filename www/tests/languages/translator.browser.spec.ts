/** The page under a browser's “Translate”, which replaces the text nodes that Lit updates. */
import { expect, goTo, test } from "../cluster.js";
import { host } from "../element/host-page.js";

/** As Chrome does, puts two nested `font` elements in place of each text, also in shadow roots. It writes capitals. */
function translate(root: Element | ShadowRoot): void {
  const shadow = root instanceof Element ? root.shadowRoot : null;
  for (const node of [...root.childNodes, ...(shadow?.childNodes ?? [])]) {
    if (node instanceof Text && /\p{L}{2}/u.test(node.data)) {
      const outer = document.createElement("font");
      outer.appendChild(document.createElement("font")).textContent = node.data.toUpperCase();
      node.replaceWith(outer);
    } else if (node instanceof HTMLElement && !node.matches("font, style, textarea, option")) {
      translate(node);
    }
  }
}

test("captions and buttons follow the run after they have been translated", async ({
  sharedPage: page,
}) => {
  const cluster = await host(
    page,
    '<raft-cluster scenario="failover" level="steps" paused></raft-cluster>',
  );
  const caption = cluster.locator("raft-now .narration span");
  await goTo(cluster, 950_000);
  await expect(caption).toContainText("You ask R3");
  await cluster.evaluate(translate);
  await expect(caption).toContainText("YOU ASK R3");
  await goTo(cluster, 1_500_000);
  await expect(caption).toContainText("x is 1");
  // An unchanged text keeps its translation.
  await cluster.getByText(/^PLAY$/).click();
  await expect(cluster.getByText(/^Pause$/)).toBeVisible();
});
