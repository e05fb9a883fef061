import starlight from "@astrojs/starlight";
import { defineConfig } from "astro/config";

export default defineConfig({
  integrations: [
    starlight({
      title: "Distributed systems",
      head: [{ tag: "script", attrs: { src: "/raftarium-light.js", type: "module" } }],
    }),
  ],
});
