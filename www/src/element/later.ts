/** The parts of the element that nobody sees in the first moment. */
import { RaftEmbedDialog } from "../controls/embed-dialog.js";
import { RaftExportDialog } from "../controls/export-dialog.js";
import { RaftHelp } from "../controls/help.js";
import { RaftHow } from "../controls/how.js";
import { RaftSnippet } from "../controls/snippet.js";
import { RaftExerciseDialog } from "../exercise/raft-exercise-dialog.js";
import { RaftClass } from "../guide/raft-class.js";
import { RaftLessons } from "../guide/raft-lessons.js";
import { RaftInspector } from "../panels/inspector/inspector.js";
import { RaftWhy } from "../panels/inspector/raft-why.js";
import { RaftLegend } from "../panels/legend.js";
import { RaftMembershipPanel } from "../panels/settings/membership-panel.js";
import { RaftNetworkPanel } from "../panels/settings/network-panel.js";
import { RaftProtocolPanel } from "../panels/settings/protocol-panel.js";
import { RaftStartPanel } from "../panels/settings/start-panel.js";
import { RaftWorkloadPanel } from "../panels/settings/workload-panel.js";
import { RaftTable } from "../panels/table.js";
import { RaftSpacetime } from "../spacetime/raft-spacetime.js";
import { RaftActionMenu } from "../stage/raft-action-menu.js";
import { RaftBranches } from "../timeline/raft-branches.js";
import { RaftCompare } from "../timeline/raft-compare.js";

export const LATER = {
  "raft-action-menu": RaftActionMenu,
  "raft-branches": RaftBranches,
  "raft-class": RaftClass,
  "raft-compare": RaftCompare,
  "raft-embed-dialog": RaftEmbedDialog,
  "raft-exercise-dialog": RaftExerciseDialog,
  "raft-export-dialog": RaftExportDialog,
  "raft-help": RaftHelp,
  "raft-how": RaftHow,
  "raft-inspector": RaftInspector,
  "raft-legend": RaftLegend,
  "raft-lessons": RaftLessons,
  "raft-membership-panel": RaftMembershipPanel,
  "raft-network-panel": RaftNetworkPanel,
  "raft-protocol-panel": RaftProtocolPanel,
  "raft-snippet": RaftSnippet,
  "raft-spacetime": RaftSpacetime,
  "raft-start-panel": RaftStartPanel,
  "raft-table": RaftTable,
  "raft-why": RaftWhy,
  "raft-workload-panel": RaftWorkloadPanel,
};
