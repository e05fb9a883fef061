export default {
  title: "Distributed systems",
  url: "http://127.0.0.1",
  baseUrl: "/",
  scripts: [{ src: "/raftarium-light.js", type: "module" }],
  presets: [["classic", { docs: { routeBasePath: "/" }, blog: false, theme: {} }]],
};
