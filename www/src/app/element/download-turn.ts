/** Lets the stories and tables of a page load before a cluster that the reader cannot see yet. */
import { STORIES_MODULE, TABLES_MODULE } from "../../base/wasm/modules.js";

/** Resolves when the cluster is near the window, or when the figures' downloads have ended. */
export async function turnToDownload(cluster: Element): Promise<void> {
  // The script defines the figures' tags after the cluster's.
  await Promise.resolve();
  const figures = [STORIES_MODULE, TABLES_MODULE].filter((module) => module.isLoading);
  if (figures.length === 0) {
    return;
  }
  let observer: IntersectionObserver | undefined;
  const near = new Promise<void>((resolve) => {
    observer = new IntersectionObserver((entries) => entries.at(-1)?.isIntersecting && resolve(), {
      rootMargin: "50%",
    });
    observer.observe(cluster);
  });
  await Promise.race([near, Promise.allSettled(figures.map((module) => module.load()))]);
  observer?.disconnect();
}
