/**
 * The parts of the element that are loaded later, because the guide's first step does not need
 * them.
 */
import { RaftClientForm } from "../controls/client-form.js";
import { RaftEmbedDialog } from "../controls/embed-dialog.js";
import { RaftExportDialog } from "../controls/export-dialog.js";
import { RaftFlaw } from "../controls/flaw.js";
import { RaftHelp } from "../controls/help.js";
import { RaftHow } from "../controls/how.js";
import { RaftHowDialog } from "../controls/how-dialog.js";
import { RaftLinkField } from "../controls/link-field.js";
import { RaftNarration } from "../controls/narration.js";
import { RaftShare } from "../controls/share.js";
import { RaftSituation } from "../controls/situation.js";
import { RaftSnippet } from "../controls/snippet.js";
import { RaftTransport } from "../controls/transport.js";
import { RaftExerciseDialog } from "../exercise/raft-exercise-dialog.js";
import { RaftClockTrial } from "../guide/clock-trial/raft-clock-trial.js";
import { RaftEndings } from "../guide/endings/raft-endings.js";
import { RaftLessons } from "../guide/pages/raft-lessons.js";
import { RaftLessonWhy } from "../guide/panel/raft-lesson-why.js";
import { RaftLogs } from "../logs/raft-logs.js";
import { RaftLogsDialog } from "../logs/raft-logs-dialog.js";
import { RaftMoreMenu } from "../menus/raft-more-menu.js";
import { RaftStories } from "../menus/raft-stories.js";
import { RaftStoryPicker } from "../menus/raft-story-picker.js";
import { RaftTimeMenu } from "../menus/raft-time-menu.js";
import { RaftViewMenu } from "../menus/raft-view-menu.js";
import { RaftToolsMenu } from "../menus/tools-menu.js";
import { RaftInspector } from "../panels/inspector/inspector.js";
import { RaftWhy } from "../panels/inspector/raft-why.js";
import { RaftLegend } from "../panels/legend.js";
import { RaftNow } from "../panels/now.js";
import { RaftSidePanel } from "../panels/raft-side-panel.js";
import { RaftMembershipPanel } from "../panels/settings/membership-panel.js";
import { RaftNetworkPanel } from "../panels/settings/network-panel.js";
import { RaftProtocolPanel } from "../panels/settings/protocol-panel.js";
import { RaftStartPanel } from "../panels/settings/start-panel.js";
import { RaftWorkloadPanel } from "../panels/settings/workload-panel.js";
import { RaftStory } from "../panels/story.js";
import { RaftTable } from "../panels/table.js";
import { RaftSpacetime } from "../spacetime/raft-spacetime.js";
import { RaftStore } from "../stage/menu/raft-store.js";
import { RaftActionMenu } from "../stage/raft-action-menu.js";
import { RaftPartition } from "../stage/raft-partition.js";
import { RaftBranches } from "../timeline/raft-branches.js";
import { RaftCompare } from "../timeline/raft-compare.js";
import { RaftScrubber } from "../timeline/raft-scrubber.js";
import { RaftTimeline } from "../timeline/raft-timeline.js";

export const LATER = {
  "raft-action-menu": RaftActionMenu,
  "raft-branches": RaftBranches,
  "raft-client-form": RaftClientForm,
  "raft-compare": RaftCompare,
  "raft-embed-dialog": RaftEmbedDialog,
  "raft-clock-trial": RaftClockTrial,
  "raft-endings": RaftEndings,
  "raft-exercise-dialog": RaftExerciseDialog,
  "raft-export-dialog": RaftExportDialog,
  "raft-flaw": RaftFlaw,
  "raft-help": RaftHelp,
  "raft-how": RaftHow,
  "raft-how-dialog": RaftHowDialog,
  "raft-inspector": RaftInspector,
  "raft-legend": RaftLegend,
  "raft-lesson-why": RaftLessonWhy,
  "raft-lessons": RaftLessons,
  "raft-link-field": RaftLinkField,
  "raft-logs": RaftLogs,
  "raft-logs-dialog": RaftLogsDialog,
  "raft-membership-panel": RaftMembershipPanel,
  "raft-more-menu": RaftMoreMenu,
  "raft-narration": RaftNarration,
  "raft-network-panel": RaftNetworkPanel,
  "raft-now": RaftNow,
  "raft-partition": RaftPartition,
  "raft-protocol-panel": RaftProtocolPanel,
  "raft-scrubber": RaftScrubber,
  "raft-share": RaftShare,
  "raft-side-panel": RaftSidePanel,
  "raft-situation": RaftSituation,
  "raft-snippet": RaftSnippet,
  "raft-spacetime": RaftSpacetime,
  "raft-start-panel": RaftStartPanel,
  "raft-store": RaftStore,
  "raft-stories": RaftStories,
  "raft-story": RaftStory,
  "raft-story-picker": RaftStoryPicker,
  "raft-table": RaftTable,
  "raft-time-menu": RaftTimeMenu,
  "raft-timeline": RaftTimeline,
  "raft-tools-menu": RaftToolsMenu,
  "raft-transport": RaftTransport,
  "raft-view-menu": RaftViewMenu,
  "raft-why": RaftWhy,
  "raft-workload-panel": RaftWorkloadPanel,
};
