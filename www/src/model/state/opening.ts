import type { WorldSource } from "../world/running-world.js";

/** Everything that a run opens with. A feature may declare further optional fields, which the model only carries. */
export interface Opening {
  /** The source that the state names, and that “Start again” asks for. */
  readonly source: WorldSource;
  /** The run that the core plays in place of the source's start, such as an earlier run of it. */
  readonly run?: WorldSource | undefined;
  /** The name of the file that held the source, which an error gives. */
  readonly file?: string | undefined;
  /** True if the run ignores the seed that was asked for. */
  readonly hasOwnSeed?: boolean;
  /** The speed of this run, unless the host or the reader has chosen one. */
  readonly speed?: number;
  /** True if a program has made the recorded actions. They are then no plot, and the program's feature ends the run. */
  readonly isDriven?: boolean;
  /** The name of the built-in test whose unchanged run is the first branch. Its link needs no actions. */
  readonly builtInTest?: string | undefined;
  /** A sentence for the status line, if the run lacks something that its source has promised. */
  readonly remark?: () => string;
}
