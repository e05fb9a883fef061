import { viteBundler } from "@vuepress/bundler-vite";
import { defaultTheme } from "@vuepress/theme-default";

export default {
  theme: defaultTheme(),
  head: [["script", { src: "/raftarium.js", defer: true }]],
  bundler: viteBundler({
    vuePluginOptions: {
      template: { compilerOptions: { isCustomElement: (tag) => tag.startsWith("raft-") } },
    },
  }),
};
