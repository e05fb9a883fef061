export default {
  title: "Distributed systems",
  head: [["script", { src: "/raftarium.mjs", type: "module" }]],
  vue: {
    template: { compilerOptions: { isCustomElement: (tag) => tag.startsWith("raft-") } },
  },
};
