/** The full module, optimised, as xz, in base64. */
declare module "virtual:raftarium-core" {
  const packed: string;
  export default packed;
}

/** The grader, the judge and the interpreter, as gzip, in base64. */
declare module "virtual:raftarium-site-modules" {
  const packed: { grader: string; judge: string; interpreter: string };
  export default packed;
}

/** The module of `raftarium/node`, in base64. */
declare module "virtual:raftarium-node" {
  const base64: string;
  export default base64;
}
