/** `examples/store` under `cargo xtask serve`. `tests/embeds` uses all its controls, in the npm package. */
import { fileURLToPath } from "node:url";
import { createServer } from "vite";
import { examplePage } from "../../packaging/example.mjs";
import { expect, test } from "../cluster.js";

// The development server has a port of its own.
test.use({ baseURL: "http://127.0.0.1", freshContext: true });

test("the example's nodes start in the development server", async ({ page }, info) => {
  const server = await createServer({
    root: fileURLToPath(new URL("../..", import.meta.url)),
    configFile: false,
    cacheDir: info.outputPath("cache"),
    logLevel: "warn",
    plugins: [examplePage()],
    optimizeDeps: { noDiscovery: true },
    server: { host: "127.0.0.1", port: 0, watch: null },
  });
  try {
    await server.listen();
    await page.goto(`${server.resolvedUrls?.local[0]}examples/store`);
    await expect(page.getByRole("img")).toHaveAccessibleName(/R\d follower/);
  } finally {
    await page.close();
    await server.close();
  }
});
