/** The core, optimised, as xz, in base64. */
declare module "virtual:raftarium-core" {
  const packed: string;
  export default packed;
}

/** The modules of the workers, as gzip, in base64. */
declare module "virtual:raftarium-workers" {
  const packed: { workers: string; interpreter: string };
  export default packed;
}
