/** Everything that the model needs from a browser. A test supplies its own, and so controls time. */
export interface Platform extends Clock {
  /** True if the user has asked for reduced motion. */
  prefersStillness(): boolean;
  /** True if the user wants time to wait for the narrator. */
  wantsTours?(): boolean;
  /** Returns to the cluster's language after a wait, during which another figure may have run. */
  resumeLanguage?(): void;
  /** Puts a text on the clipboard. Returns false if access is denied. */
  copy(text: string): Promise<boolean>;
  /** Offers a file to the user. Returns the message for the user. */
  download(name: string, type: string, content: string): string;
}

/** The source of wall time. */
export interface Clock {
  nowMs(): number;
  /** Schedules one call before the next frame, and passes it that frame's time. */
  nextFrame(call: (nowMs: number) => void): void;
  /** Schedules one call after a delay. Returns a function that cancels it. */
  after(ms: number, call: () => void): () => void;
}
