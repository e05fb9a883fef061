/** Puts the element into a page that was not made for it. */
import type { Locator, Page } from "@playwright/test";
import { openPage, ready } from "../cluster.js";
import { sharedTabOf } from "../fixture/shared-tab.js";

/** Opens a host page with this body, in which the element is defined. */
export async function host(page: Page, body: string, head = ""): Promise<Locator> {
  await (sharedTabOf(page)?.reset() ?? openPage(page));
  return rehost(page, body, head);
}

/** Replaces the body of the open page, and returns its cluster once that runs. */
export async function rehost(page: Page, body: string, head = ""): Promise<Locator> {
  const cluster = await replaceBody(page, body, head);
  await ready(cluster);
  return cluster;
}

/** Like `rehost`, but does not wait for a run. */
export async function replaceBody(page: Page, body: string, head = ""): Promise<Locator> {
  await page.evaluate(
    ({ body, head }) => {
      document.querySelector("raft-cluster")?.remove();
      const sheet = document.head.querySelector<HTMLLinkElement>("link[rel=stylesheet]")?.sheet;
      if (sheet) {
        sheet.disabled = true;
      }
      document.head.insertAdjacentHTML("beforeend", head);
      document.body.innerHTML = body;
    },
    { body, head },
  );
  return page.locator("raft-cluster").first();
}

/** Prints the page, and returns the texts in each cluster's picture at that time. */
export async function printed(page: Page): Promise<string[]> {
  const texts = await page.evaluateHandle(() => {
    const texts: string[] = [];
    const read = () => {
      for (const { shadowRoot } of document.querySelectorAll("raft-cluster")) {
        texts.push(shadowRoot?.querySelector(".printout")?.textContent ?? "");
      }
    };
    addEventListener("beforeprint", read, { once: true });
    return texts;
  });
  await page.pdf();
  return texts.jsonValue();
}
