/**
 * The inspector's view of the cluster's membership, and of the replicas that count towards a quorum
 * (§6).
 */
import { html, nothing } from "lit";
import counts from "../../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../../src/text/en/inspector.json" with { type: "json" };
import type { MembershipView, ReplicaDetail, ReplicaView } from "../../../../pkg/raftarium.js";
import {
  count,
  membershipText,
  percentText,
  replicaName,
  replicaNames,
} from "../../../base/text/names.js";
import { counted, type Forms, say, shown } from "../../../base/text/say.js";
import { space } from "../../../base/text/spacing.js";
import { halvesOf, isJoint, standingIn } from "../../../base/wasm/membership.js";
import { fact } from "./facts.js";

/** Renders the configuration that a replica uses: the last one in its own log, committed or not. */
export function membershipFacts(view: ReplicaView) {
  const { membership } = view;
  return html`
    <dl>
      ${fact(words.place, words[view.standing])}
      ${fact(words.configuration, membershipText(membership))} ${fact(words.since, sinceText(view))}
      ${membership.wish ? fact(words.changing_to, targetText(membership)) : nothing}
    </dl>
  `;
}

function sinceText({ membership: { index }, commit_index, snapshot_index }: ReplicaView): string {
  if (index === 0) {
    return words.the_start;
  }
  if (index <= snapshot_index) {
    return say(words.since_snapshot, { index });
  }
  return index <= commit_index
    ? say(words.since_committed, { index })
    : say(words.since_index, { index });
}

function targetText(membership: MembershipView): string {
  const target = membership.wish ?? [];
  const newcomers = target.filter((id) => standingIn(membership, id) === "learner");
  return newcomers.length === 0
    ? say(words.wish, { voters: replicaNames(target) })
    : say(words.wish_once, {
        voters: replicaNames(target),
        count: newcomers.length,
        newcomers: replicaNames(newcomers),
      });
}

/**
 * The maximum number of voters that are listed by name. For more, the log's rows show which have
 * agreed.
 */
const NAMED_MAX = 9;

/**
 * Renders the voters, and marks those that agree. For a candidate or pre-candidate, these have
 * granted their vote. For a leader, they have the entry at `index`.
 * Renders nothing for a follower or a replica that is not running.
 */
export function agreement({ view, followers }: ReplicaDetail, index: number) {
  if (view.role === "follower" || view.status !== "running") {
    return nothing;
  }
  if (view.role !== "leader") {
    const agrees = (id: number) => view.votes.includes(id);
    return view.role === "candidate"
      ? halves(
          words.of_votes,
          (votes) => shown(words.has_votes, { votes, term: view.term }),
          view.membership,
          agrees,
        )
      : halves(
          words.of_voters,
          (voters) => shown(words.would_vote, { voters }),
          view.membership,
          agrees,
        );
  }
  const last = view.log.last_index;

  if (index === 0) {
    return nothing;
  }
  const held = (id: number) =>
    id === view.id ? last : (followers.find((follower) => follower.id === id)?.match_index ?? 0);
  return halves(
    words.of_voters,
    (voters) =>
      shown(words.entry_is_on, { leader: replicaName(view.id), index: count(index), voters }),
    view.membership,
    (id) => held(id) >= index,
  );
}

/**
 * Renders a line such as "It has 2 of 5 votes for term 3 (3 needed)", followed by the voters. A
 * joint configuration gets a line for each half.
 */
function halves(
  unit: Forms,
  describe: (agreeing: unknown) => unknown,
  membership: MembershipView,
  agrees: (id: number) => boolean,
) {
  return html`<ul class="agreement">
    ${halvesOf(membership).map(({ name, voters, needed }) => {
      const agreeing = voters.filter(agrees).length;
      const names = voters.map(
        (id, at) =>
          html`${at === 0 ? space() : " "}<span>${replicaName(id)} ${agrees(id) ? "✓" : "–"}</span>`,
      );
      const quorum = counted(agreeing >= needed ? words.enough : words.needed, needed);
      const agreed = say(unit, { agreeing: count(agreeing), count: voters.length });
      const strong = html`<strong>${agreed}</strong>`;
      const half = name === "old" ? words.in_the_old_half : words.in_the_new_half;
      const said = describe(isJoint(membership) ? shown(half, { agreeing: strong }) : strong);
      return html`<li>${shown(voters.length > NAMED_MAX ? words.agreement : words.agreement_of, { agreeing: said, quorum, names })}</li>`;
    })}
  </ul>`;
}

/** Describes how much of a snapshot a replica has received. */
export function receivingText({ receiving }: ReplicaView): string | undefined {
  return (
    receiving &&
    say(words.received, {
      percent: percentText(receiving.received, receiving.total),
      bytes: counted(counts.bytes, receiving.total),
    })
  );
}
