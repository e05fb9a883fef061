/**
 * Puts the cluster and the guide into the script that imports this file. Its elements then work from their first
 * line, without waiting for a download.
 */
import * as view from "./cluster-view.js";
import * as guide from "./guided.js";
import { GUIDE } from "./parts/groups.js";
import { CLUSTER_VIEW } from "./raft-cluster.js";

CLUSTER_VIEW.value = view;
GUIDE.value = guide;
view.ClusterView.isIncluded = true;
