import raftarium from "raftarium/markdown-it";

export default { markdown: { config: (md) => md.use(raftarium) } };
