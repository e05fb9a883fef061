/** The parts that only a run by hand needs. */

import { RaftMessages } from "../../../cluster/panels/network/raft-messages.js";
import { RaftNetwork } from "../../../cluster/panels/network/raft-network.js";

export const PARTS = { "raft-messages": RaftMessages, "raft-network": RaftNetwork };
