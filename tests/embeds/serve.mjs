// A plain static file server, like those that host course pages.

import { createServer } from "node:http";
import { createRequire } from "node:module";

const sirv = createRequire(new URL("../../www/package.json", import.meta.url))("sirv");

/** Serves a folder at a free port of this machine. nginx's defaults have no type for `.mjs`, so no recipe may need one. */
export async function serve(root, headers = {}, { knowsMjs = false } = {}) {
  const setHeaders = (response, path) => {
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
    if (path.endsWith(".mjs") && !knowsMjs) response.setHeader("content-type", "application/octet-stream");
  };
  // A plain host adds no extension to an address, and finds only a folder's index.
  const files = sirv(root, { dev: true, extensions: [], setHeaders });
  const server = createServer((request, response) =>
    files(request, response, () => {
      request.url = request.url?.replace(/\/?(\?.*)?$/, "/index.html");
      files(request, response);
    }),
  );
  // `route.fetch` fails if it reuses an idle connection just as the server closes it.
  server.keepAliveTimeout = 0;
  await new Promise((resolve) => server.listen(0, "127.0.0.1", () => resolve(undefined)));
  const { port } = server.address();
  return { address: `http://127.0.0.1:${port}/`, close: () => server.close() };
}
