/** Declares the tags for React's JSX. In a project without React's types, this file has no effect. */
// @ts-ignore: Only a project without React has an error here.
import type { DetailedHTMLProps, HTMLAttributes } from "react";
import type { Lesson } from "../pkg/raftarium.js";
import type { Controls } from "../src/app/element/options.js";
import type {
  RaftCluster,
  RaftClusterEventMap,
  RaftLogs,
  RaftStepDetail,
  RaftStory,
  TestFile,
} from "../src/app/embed/module.js";
import type { LAYOUTS } from "../src/model/state/state.js";

type Optional<Values> = { [Name in keyof Values]?: Values[Name] | undefined };

/** React listens to a custom element's event if a property has `on` before the event's exact name. */
type Listeners<Events> = {
  [Name in keyof Events & string as `on${Name}`]: (event: Events[Name]) => void;
};

type Tag<Element, Values> = DetailedHTMLProps<HTMLAttributes<Element>, Element> & Optional<Values>;

type ClusterValues = Pick<
  RaftCluster,
  "link" | "src" | "seed" | "speed" | "paused" | "instruments" | "parts" | "poster" | "theme"
> & {
  scenario: RaftCluster["scenario"] | Lesson | TestFile;
  level: Controls;
  layout: (typeof LAYOUTS)[number];
} & Listeners<RaftClusterEventMap & { "raft-explore": CustomEvent<null> }>;

type StoryValues = Pick<
  RaftStory,
  "text" | "step" | "range" | "width" | "view" | "layout" | "print" | "hide" | "answers" | "theme"
> &
  Listeners<{ "raft-step": CustomEvent<RaftStepDetail> }>;

// @ts-ignore: Only a project that has React without its types has an error here.
declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      "raft-cluster": Tag<RaftCluster, ClusterValues>;
      "raft-logs": Tag<RaftLogs, Pick<RaftLogs, "answers" | "editable" | "quiz" | "theme">>;
      "raft-story": Tag<RaftStory, StoryValues>;
    }
  }
}
