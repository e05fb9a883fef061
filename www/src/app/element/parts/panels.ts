/** The laboratory's panels, dialogs and further views. */

import { RaftEmbedDialog } from "../../../cluster/controls/embed-dialog.js";
import { RaftExportDialog } from "../../../cluster/controls/export-dialog.js";
import { RaftHelp } from "../../../cluster/controls/help.js";
import { RaftSnippet } from "../../../cluster/controls/snippet.js";
import { RaftScenarios } from "../../../cluster/menus/raft-scenarios.js";
import { RaftInspector } from "../../../cluster/panels/inspector/inspector.js";
import { RaftWhy } from "../../../cluster/panels/inspector/raft-why.js";
import { RaftLegend } from "../../../cluster/panels/legend.js";
import { RaftMessages } from "../../../cluster/panels/network/raft-messages.js";
import { RaftMembershipPanel } from "../../../cluster/panels/settings/membership-panel.js";
import { RaftNetworkPanel } from "../../../cluster/panels/settings/network-panel.js";
import { RaftProtocolPanel } from "../../../cluster/panels/settings/protocol-panel.js";
import { RaftStartPanel } from "../../../cluster/panels/settings/start-panel.js";
import { RaftWorkloadPanel } from "../../../cluster/panels/settings/workload-panel.js";
import { RaftTable } from "../../../cluster/panels/table.js";
import { RaftSpacetime } from "../../../cluster/spacetime/raft-spacetime.js";
import { RaftStore } from "../../../cluster/stage/menu/raft-store.js";
import { RaftCompare } from "../../../cluster/timeline/raft-compare.js";
import { RaftLogs } from "../../../features/authoring/logs/raft-logs.js";
import { RaftLogsDialog } from "../../../features/authoring/logs/raft-logs-dialog.js";
import { RaftExerciseDialog } from "../../../features/guide/exercise/raft-exercise-dialog.js";

export const PARTS = {
  "raft-compare": RaftCompare,
  "raft-embed-dialog": RaftEmbedDialog,
  "raft-exercise-dialog": RaftExerciseDialog,
  "raft-export-dialog": RaftExportDialog,
  "raft-help": RaftHelp,
  "raft-inspector": RaftInspector,
  "raft-legend": RaftLegend,
  "raft-logs": RaftLogs,
  "raft-logs-dialog": RaftLogsDialog,
  "raft-membership-panel": RaftMembershipPanel,
  "raft-messages": RaftMessages,
  "raft-network-panel": RaftNetworkPanel,
  "raft-protocol-panel": RaftProtocolPanel,
  "raft-snippet": RaftSnippet,
  "raft-spacetime": RaftSpacetime,
  "raft-start-panel": RaftStartPanel,
  "raft-store": RaftStore,
  "raft-scenarios": RaftScenarios,
  "raft-table": RaftTable,
  "raft-why": RaftWhy,
  "raft-workload-panel": RaftWorkloadPanel,
};
