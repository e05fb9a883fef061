declare const __RAFTARIUM_VERSION__: string;

/** The version of Raftarium from `package.json`, inserted by the build. */
export const VERSION: string = __RAFTARIUM_VERSION__;
