export default {
  title: "Distributed systems",
  head: [["script", { src: "/raftarium-light.js", type: "module" }]],
  vue: {
    template: { compilerOptions: { isCustomElement: (tag) => tag.startsWith("raft-") } },
  },
};
