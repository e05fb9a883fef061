/** Replaces each import of a worker's file in the builds that ship none. They use blobs instead. */
export default undefined;
