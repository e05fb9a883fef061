/** The addresses that show the first picture, and the picture in the development server. */
import { fileURLToPath } from "node:url";
import { createServer } from "vite";
import { firstPicture } from "../../packaging/first-picture.mjs";
import { words } from "../../packaging/words.mjs";
import { opensFirstStep } from "../../src/app/route.js";
import { expect, test } from "../cluster.js";
import { FIRST, OTHERS, TITLE } from "./first-step.js";

test("only the addresses of the first step open it", () => {
  const opens = (address: string) => {
    const { hash, search } = new URL(address, "http://site/");
    return opensFirstStep({ hash, search } as Location);
  };
  expect([...FIRST, ...OTHERS].filter(opens)).toEqual(FIRST);
});

test("the development server has the picture too, and can change its language", async () => {
  const server = await createServer({
    root: fileURLToPath(new URL("../..", import.meta.url)),
    configFile: false,
    plugins: [words(), firstPicture()],
    optimizeDeps: { noDiscovery: true },
    server: { middlewareMode: true, ws: false, watch: null, fs: { allow: [".."] } },
  });
  const html = await server.transformIndexHtml(
    "/",
    "<body><!-- languages --><!-- first picture --></body>",
  );
  const subject = await server.transformRequest(
    `/@fs${new URL("../../../src/text/en/page.json", import.meta.url).pathname}`,
  );
  await server.close();
  // Under any other address, the browser would run a second copy, which stays English.
  expect(subject?.code).toContain('from "/src/base/text/language.ts"');
  expect(html).toContain(TITLE);
  expect(html).toContain('<option value="zh-Hans"');
  expect(html).toContain("opens-other");
});
