/** The core, optimised, as xz, in base64. */
declare module "virtual:raftarium-core" {
  const packed: string;
  export default packed;
}

/** The modules of the judge's worker, as gzip, in base64. */
declare module "virtual:raftarium-judge" {
  const packed: { judge: string; interpreter: string };
  export default packed;
}
