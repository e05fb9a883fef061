/** The parts that the laboratory shows before the reader opens a panel or a dialog. */

import { RaftClientForm } from "../../../cluster/controls/client-form.js";
import { RaftEventList } from "../../../cluster/controls/event-list.js";
import { RaftFaults } from "../../../cluster/controls/faults.js";
import { RaftFlaw } from "../../../cluster/controls/flaw.js";
import { RaftLinkField } from "../../../cluster/controls/link-field.js";
import { RaftShare } from "../../../cluster/controls/share.js";
import { RaftSituation } from "../../../cluster/controls/situation.js";
import { RaftTransport } from "../../../cluster/controls/transport.js";
import { RaftMoreMenu } from "../../../cluster/menus/raft-more-menu.js";
import { RaftScenarioPicker } from "../../../cluster/menus/raft-scenario-picker.js";
import { RaftTimeMenu } from "../../../cluster/menus/raft-time-menu.js";
import { RaftViewMenu } from "../../../cluster/menus/raft-view-menu.js";
import { RaftToolsMenu } from "../../../cluster/menus/tools-menu.js";
import { RaftNarrationPanel } from "../../../cluster/panels/narration.js";
import { RaftNarratorLine } from "../../../cluster/panels/narrator-line.js";
import { RaftSidePanel } from "../../../cluster/panels/raft-side-panel.js";
import { RaftActionMenu } from "../../../cluster/stage/raft-action-menu.js";
import { RaftPartition } from "../../../cluster/stage/raft-partition.js";
import { RaftBranches } from "../../../cluster/timeline/raft-branches.js";
import { RaftScrubber } from "../../../cluster/timeline/raft-scrubber.js";
import { RaftTimeline } from "../../../cluster/timeline/raft-timeline.js";

export const PARTS = {
  "raft-action-menu": RaftActionMenu,
  "raft-branches": RaftBranches,
  "raft-client-form": RaftClientForm,
  "raft-faults": RaftFaults,
  "raft-flaw": RaftFlaw,
  "raft-link-field": RaftLinkField,
  "raft-more-menu": RaftMoreMenu,
  "raft-event-list": RaftEventList,
  "raft-now": RaftNarratorLine,
  "raft-partition": RaftPartition,
  "raft-scrubber": RaftScrubber,
  "raft-share": RaftShare,
  "raft-side-panel": RaftSidePanel,
  "raft-situation": RaftSituation,
  "raft-narration-panel": RaftNarrationPanel,
  "raft-scenario-picker": RaftScenarioPicker,
  "raft-time-menu": RaftTimeMenu,
  "raft-timeline": RaftTimeline,
  "raft-tools-menu": RaftToolsMenu,
  "raft-transport": RaftTransport,
  "raft-view-menu": RaftViewMenu,
};
