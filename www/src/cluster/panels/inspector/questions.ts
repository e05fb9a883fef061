/** The questions that “Why?” offers for the selected object, the likeliest first. */
import words from "../../../../../src/text/en/inspector.json" with { type: "json" };
import type { ReplicaView, View } from "../../../../pkg/raftarium.js";
import { count, replicaName } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import { type Commitments, entryThatMatters, lastCommitted } from "../../../base/wasm/committed.js";
import { isJoint } from "../../../base/wasm/membership.js";
import type { State, WhyTopic } from "../../../model/state/state.js";
import type { Subject } from "../../../picture/scene/subject.js";
import type { Asked } from "./raft-why.js";

/** Returns the questions about the selected thing, or about the cluster if nothing is selected. */
export function questionsOf({
  shown: { run, frame },
  inspected,
  whyTopic,
}: State): readonly Asked[] {
  return (
    (frame && run?.look((world) => questionsAbout(world, inspected, frame.view, whyTopic))) ?? []
  );
}

function questionsAbout(
  world: Commitments,
  subject: Subject | undefined,
  view: View,
  whyTopic: WhyTopic | undefined,
): readonly Asked[] {
  switch (subject?.kind) {
    case "replica": {
      const replica = view.replicas.find(({ id }) => id === subject.id);
      return replica ? ofReplica(world, replica, view, whyTopic) : [];
    }
    case "message":
      return [{ label: words.what_becomes_of_it, question: { message: { message: subject.id } } }];
    case "client":
      return [{ label: words.what_does_it_wait_for, question: { client: { client: subject.id } } }];
    case "entry": {
      const { replica: id, index } = subject;
      const replica = view.replicas.find((it) => it.id === id);
      return replica && index <= replica.log.last_index ? [ofEntry(world, replica, index)] : [];
    }
    case "link":
      return [];
    case undefined: {
      const leads = {
        label:
          view.leader === undefined
            ? words.why_is_there_no_leader
            : say(words.why_leads, { name: replicaName(view.leader) }),
        question: { cluster: {} },
      };
      const changes = view.replicas.some(isChanging);
      const change = changes
        ? [{ label: words.what_does_change_wait_for, question: { change: {} } }]
        : [];
      const last = {
        label: view.violation
          ? words.why_did_the_simulation_stop
          : words.what_happened_last_and_why,
        question: { moment: {} },
      };
      const first = view.violation || whyTopic === "moment" ? [last, leads] : [leads, last];
      // Offer the question about the leader's entry even if all entries are committed. Otherwise
      // its button would flicker with each write.
      const leaders = view.replicas.filter(
        ({ role, log }) => role === "leader" && log.last_index > 0,
      );
      const leader = leaders.find((it) => it.log.last_index > it.commit_index) ?? leaders[0];
      return [
        ...first,
        ...change,
        ...(leader ? [ofEntry(world, leader, entryThatMatters(world, leader))] : []),
      ];
    }
  }
}

/** True if a replica knows of an unfinished membership change. */
function isChanging({ membership, commit_index }: ReplicaView): boolean {
  return Boolean(membership.wish) || isJoint(membership) || membership.index > commit_index;
}

function ofEntry(world: Commitments, replica: ReplicaView, index: number): Asked {
  const values = { index: count(index), name: replicaName(replica.id) };
  return {
    label: say(entryQuestion(replica, index, world.isCommitted(replica.id, index)), values),
    question: { entry: { replica: replica.id, index } },
  };
}

/**
 * Returns the wording of the question about an entry's commit status, chosen so that its premise is
 * true. For example, an entry can be committed before this replica knows it.
 */
function entryQuestion({ commit_index, status }: ReplicaView, index: number, isCommitted: boolean) {
  const isMarked = index <= commit_index;
  if (status === "crashed" || (isMarked && !isCommitted)) {
    return words.is_entry_committed;
  }
  if (!isCommitted) {
    return words.why_is_entry_not_committed;
  }
  return isMarked ? words.why_is_entry_committed : words.why_does_not_know;
}

function ofReplica(
  world: Commitments,
  replica: ReplicaView,
  { protocol: { reads } }: View,
  whyTopic: WhyTopic | undefined,
): Asked[] {
  const { id, role, status, log } = replica;
  const name = replicaName(id);
  const all: Asked[] = [];
  const entry = (index: number) => ofEntry(world, replica, index);
  if (typeof whyTopic === "object" && whyTopic.replica === id && whyTopic.index <= log.last_index) {
    all.push(entry(whyTopic.index));
  }
  const what =
    status !== "running"
      ? say(words.why_does_do_nothing, { name })
      : role === "leader"
        ? say(words.why_leads, { name })
        : role === "follower"
          ? say(words.why_is_no_candidate, { name })
          : say(words.why_is_no_leader_yet, { name });
  all.push({ label: what, question: { replica: { replica: id } } });
  if (log.last_index > 0) {
    all.push(entry(entryThatMatters(world, replica)));
    const committed = lastCommitted(world, replica);
    if (committed > 0) {
      all.push(entry(committed));
    }
  }
  all.push({ label: words.why_did_it_vote_that_way, question: { vote: { replica: id } } });
  if (reads && !("log" in reads)) {
    all.push({ label: words.how_did_it_serve_the_last, question: { read: { replica: id } } });
  }
  if (isChanging(replica)) {
    all.push({ label: words.what_does_change_wait_for, question: { change: {} } });
  }
  // Remove duplicates, since the requested question may also be among the usual ones.
  return all.filter(({ label }, at) => all.findIndex((other) => other.label === label) === at);
}
