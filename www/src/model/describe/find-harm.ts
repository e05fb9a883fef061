/** Turns the violations that the checkers have found in a world into one harm, with its evidence. */
import words from "../../../../src/text/en/harm.json" with { type: "json" };
import type { Simulation, TraceEvent, View, Violation } from "../../../pkg/raftarium.js";
import { commandText } from "../../base/text/message-words.js";
import { assignmentText, datum, replicaName } from "../../base/text/names.js";
import { spaced } from "../../base/text/notation.js";
import { say } from "../../base/text/say.js";
import { harmOf } from "../../base/wasm/load.js";
import { payloadOf } from "../../base/wasm/match.js";
import { isJoint } from "../../base/wasm/membership.js";
import { hasBug } from "../../base/wasm/rules.js";
import type { Evidence, Harm } from "../../picture/scene/harm.js";

/** The numbers of keys and of notices that are searched for evidence. */
const KEYS = 32;
const NOTICES = 200;
const CAUSES_MAX = 3;

type Names<Union> = Union extends object ? keyof Union : never;
type Fields<Name extends Names<Violation>> = Extract<Violation, Record<Name, unknown>>[Name];

/** True if a checker has found a violation, whether or not it has stopped the world. */
export function isBroken({ violation, broken }: Pick<View, "violation" | "broken">): boolean {
  return violation !== undefined || broken.length > 0;
}

/**
 * Returns the gravest harm at the world's current moment. A violation that only makes harm possible,
 * such as a reply before a write, counts only if it has stopped the world.
 */
export function harmIn(world: Simulation, view: View): Harm | undefined {
  if (!isBroken(view) && view.counters.stale_reads === 0 && !hasBug(view)) {
    return undefined;
  }
  const search = new Search(world, view);
  return (
    search.twoLeaders() ??
    search.staleRead() ??
    search.appliedTwice() ??
    search.differentValues() ??
    search.lostEntry() ??
    search.differentEntries() ??
    search.differentSessions() ??
    search.twoVotes() ??
    search.twoMajorities() ??
    search.stopped() ??
    search.stalled()
  );
}

/** Describes a cluster that makes no progress. A few of the replicas that lack a leader are marked. */
export function stallIn({ replicas, leader }: View): Harm {
  const waiting = replicas
    .filter(({ status }) => leader === undefined && status === "running")
    .slice(0, CAUSES_MAX);
  return {
    kind: "stalled",
    causes: waiting.map(({ id }) => ({
      replica: id,
      caption: words.still_has,
      text: words.no_leader,
    })),
  };
}

/** Each public method looks for one kind of harm. */
class Search {
  readonly #world: Simulation;
  readonly #view: View;
  readonly #events: TraceEvent[];

  constructor(world: Simulation, view: View) {
    this.#world = world;
    this.#view = view;
    this.#events = world.journal(NOTICES).map(({ what }) => what);
  }

  twoLeaders(): Harm | undefined {
    const found = this.#violation("election_safety");
    if (!found) {
      return undefined;
    }
    const { term, first, second } = found;
    const leads = (replica: number) => ({
      replica,
      caption: words.leader,
      text: say(words.term, { term }),
    });
    const causes = this.#doubleVotes(term).filter(
      ({ replica }) => replica !== first && replica !== second,
    );
    return {
      kind: "two_leaders",
      wrong: leads(second),
      against: leads(first),
      causes: causes.slice(0, CAUSES_MAX),
    };
  }

  twoVotes(): Harm | undefined {
    const found = this.#violation("one_vote_a_term") ?? this.#violation("write_before_send");
    const [wrong, ...causes] = found ? this.#doubleVotes(found.term) : [];
    return wrong && { kind: "two_votes", wrong, causes: causes.slice(0, CAUSES_MAX) };
  }

  /** A stale read is shown until its client goes on to another request. */
  staleRead(): Harm | undefined {
    const at = this.#events.findLastIndex((what) => "stale_read" in what);
    const notice = this.#events[at];
    const { violation, clients, replicas } = this.#view;
    const stop = violation && "no_stale_read" in violation ? violation.no_stale_read : undefined;
    const read = stop ?? (notice && "stale_read" in notice ? notice.stale_read : undefined);
    if (!read) {
      return undefined;
    }
    const answers = stop ? [] : this.#answers(at).filter(({ client }) => client === read.client);
    const [request, later] = [...answers, clients[read.client - 1]?.current];
    if (later || !request || !("get" in request.operation)) {
      return undefined;
    }
    const { key } = request.operation.get;
    const answer = answers[0]?.answer;
    const replied =
      typeof answer === "object" && "value" in answer
        ? answer.value.value
        : this.#value(read.replica, key);
    const newer = replicas.find(
      ({ id, last_applied }) =>
        last_applied >= read.committed_index && this.#value(id, key) !== replied,
    );
    return {
      kind: "stale_read",
      wrong: { replica: read.replica, caption: words.replied, text: valueText(key, replied) },
      against: newer && {
        replica: newer.id,
        caption: words.already_saved,
        text: valueText(key, this.#value(newer.id, key)),
      },
    };
  }

  appliedTwice(): Harm | undefined {
    const found = this.#violation("exactly_once");
    const holder =
      found && this.#view.replicas.find(({ last_applied }) => last_applied >= found.index);
    if (!found || !holder) {
      return undefined;
    }
    const earlier = this.#world
      .replica(holder.id, NOTICES)
      .entries.find(
        ({ index, command }) =>
          index < found.index &&
          command?.client === found.client &&
          command.sequence === found.sequence,
      );
    return {
      kind: "applied_twice",
      wrong: this.#entry(holder.id, found.index, words.second_time),
      against: earlier && this.#entry(holder.id, earlier.index, words.first_time),
      lost: this.#overwritten(holder.id, found.index),
    };
  }

  differentValues(): Harm | undefined {
    const found = this.#violation("state_machine_safety");
    const rival = found && this.#rival(found.replica, found.index);
    if (!found || !rival) {
      return undefined;
    }
    const { replica, index } = found;
    const own = this.#world
      .store(replica, KEYS)
      .find(({ key, value }) => (this.#value(rival, key) ?? value) !== value);
    const holds = (id: number, key: string) => ({
      replica: id,
      index: Math.max(index, this.#lastWrite(id, key)),
      caption: words.applied,
      text: valueText(key, this.#value(id, key)),
    });
    return (
      own && {
        kind: "disagree",
        wrong: holds(replica, own.key),
        against: holds(rival, own.key),
        lost:
          this.#acknowledged(rival, this.#violation("leader_completeness")?.index ?? index) ??
          this.#overwritten(replica, index) ??
          (this.#lastWrite(replica, own.key) === index && this.#lastWrite(rival, own.key) < index
            ? this.#acknowledged(replica, index)
            : undefined),
      }
    );
  }

  lostEntry(): Harm | undefined {
    const found = this.#violation("leader_completeness");
    if (!found) {
      return undefined;
    }
    const { leader, index } = found;
    const rival = this.#rival(leader, index, found.committed_in);
    const against = rival ? this.#entry(rival, index, words.committed) : undefined;
    const lost = rival ? this.#acknowledged(rival, index) : undefined;
    const text = say(words.lacks, { command: against?.text ?? say(words.entry, { index }) });
    return {
      kind: lost ? "saved_lost" : "committed_lost",
      wrong: { replica: leader, index, caption: words.new_leader, text },
      against,
      lost,
    };
  }

  differentEntries(): Harm | undefined {
    const found = this.#violation("state_machine_safety") ?? this.#violation("committed_stays");
    if (!found) {
      return undefined;
    }
    const { replica, index } = found;
    const rival = this.#rival(replica, index);
    return rival && this.#world.entry(replica, index)
      ? {
          kind: "disagree",
          wrong: this.#entry(replica, index, words.committed),
          against: this.#entry(rival, index, words.committed),
          lost: this.#acknowledged(rival, index),
        }
      : undefined;
  }

  differentSessions(): Harm | undefined {
    const replica = this.#violation("equal_state")?.replica;
    if (!replica) {
      return undefined;
    }
    const sessions = (id: number) => this.#world.replica(id, KEYS).sessions;
    const own = sessions(replica).map(({ client }) => client);
    for (const { id } of this.#view.replicas) {
      const missing = sessions(id).find(({ client }) => !own.includes(client));
      if (missing) {
        return {
          kind: "disagree",
          wrong: { replica, caption: words.has, text: words.forgot },
          against: {
            replica: id,
            caption: words.remembers,
            text: say(words.session, { sequence: missing.sequence }),
          },
        };
      }
    }
    return { kind: "disagree" };
  }

  /**
   * A flawed change of the voters has left a majority of the old voters unaware, and the new voters do
   * not need them. The checkers object only when either side commits.
   */
  twoMajorities(): Harm | undefined {
    const { replicas } = this.#view;
    const leader = replicas.find(({ id }) => id === this.#view.leader);
    if (!leader || isJoint(leader.membership)) {
      return undefined;
    }
    const side = (replica: number, ids: number[]) => ({
      replica,
      caption: words.majority,
      text: ids.map(replicaName).join(" "),
    });
    for (const { id, membership: old } of replicas) {
      const unaware = old.voters.filter(
        (voter) => replicas[voter - 1]?.membership.index === old.index,
      );
      const others = leader.membership.voters.filter((voter) => !unaware.includes(voter));
      if (
        !isJoint(old) &&
        2 * unaware.length > old.voters.length &&
        2 * others.length > leader.membership.voters.length
      ) {
        return {
          kind: "two_majorities",
          wrong: side(leader.id, others),
          against: side(id, unaware),
        };
      }
    }
    return undefined;
  }

  /** Describes any other violation that has stopped the world. */
  stopped(): Harm | undefined {
    const { violation, replicas } = this.#view;
    if (!violation) {
      return undefined;
    }
    const { kind } = harmOf(violation);
    const at = (replica: number, caption: string, index: number) => ({
      replica,
      index,
      caption,
      text: say(words.entry, { index }),
    });
    if ("committed_on_quorum" in violation) {
      const { replica, index } = violation.committed_on_quorum;
      const wrong = this.#entry(replica, index, words.committed);
      const [against, ...causes] = replicas
        .filter(({ id, durable_index }) => id !== replica && durable_index < index)
        .sort((a, b) => Math.abs(a.id - replica) - Math.abs(b.id - replica))
        .map(({ id }) => ({
          replica: id,
          index,
          caption: words.on_disk,
          text: say(words.lacks, { command: wrong.text }),
        }));
      return { kind, wrong, against, causes: causes.slice(0, CAUSES_MAX) };
    }
    if ("leader_append_only" in violation) {
      const { leader, index } = violation.leader_append_only;
      return { kind, wrong: at(leader, words.dropped, index) };
    }
    if ("write_before_send" in violation) {
      const { replica, to } = violation.write_before_send;
      return {
        kind,
        wrong: {
          replica,
          caption: words.sent_early,
          text: say(words.message, { replica: replicaName(to) }),
        },
      };
    }
    if ("never_back" in violation) {
      const { replica, from, to } = violation.never_back;
      return { kind, wrong: { replica, caption: words.fell, text: `${from} → ${to}` } };
    }
    if ("match_index" in violation) {
      const { leader, follower, match_index, durable_index } = violation.match_index;
      return {
        kind,
        wrong: at(leader, words.believes, match_index),
        against:
          durable_index < match_index ? at(follower, words.disk_ends, durable_index) : undefined,
      };
    }
    const facts = payloadOf(violation);
    return {
      kind: "broken",
      wrong:
        "replica" in facts && "index" in facts
          ? at(facts.replica, words.wrong_at, facts.index)
          : undefined,
    };
  }

  /** A cluster that the checkers have found stuck is shown so until it elects or commits again. */
  stalled(): Harm | undefined {
    const last = this.#events.findLast(
      (what) => "stuck" in what || "leader_elected" in what || "committed" in what,
    );
    return last && "stuck" in last ? stallIn(this.#view) : undefined;
  }

  #violation<Name extends Names<Violation>>(name: Name): Fields<Name> | undefined {
    const found = [this.#view.violation, ...this.#view.broken].find((each) => each && name in each);
    return found && (payloadOf(found) as Fields<Name>);
  }

  #answers(from = 0) {
    return this.#events.slice(from).flatMap((what) => ("answered" in what ? [what.answered] : []));
  }

  #value(replica: number, key: string): string | undefined {
    return this.#world.store(replica, KEYS).find((pair) => pair.key === key)?.value;
  }

  /** Returns the index of the last applied entry that wrote a key, or 0. */
  #lastWrite(replica: number, key: string): number {
    const { entries, view } = this.#world.replica(replica, KEYS);
    return (
      entries.findLast(
        ({ index, command }) =>
          index <= view.last_applied &&
          command &&
          "put" in command.operation &&
          command.operation.put.key === key,
      )?.index ?? 0
    );
  }

  #entry(replica: number, index: number, caption: string): Evidence {
    const [command] = this.#world.logCommands(replica, index, 1);
    return {
      replica,
      index,
      caption,
      text: command ? spaced(command) : say(words.entry, { index }),
    };
  }

  /**
   * Returns a replica that has committed another entry at this index. A crashed replica has forgotten
   * its commit index, so with `committedIn` any other entry up to that term will do, the latest first.
   */
  #rival(replica: number, index: number, committedIn = 0): number | undefined {
    const termAt = (id: number) => this.#world.entry(id, index)?.term ?? 0;
    const others = this.#view.replicas
      .filter(({ id }) => termAt(id) > 0 && termAt(id) !== termAt(replica))
      .sort((a, b) => Math.abs(a.id - replica) - Math.abs(b.id - replica));
    const possible = others
      .filter(({ id }) => termAt(id) <= committedIn)
      .sort((a, b) => termAt(b.id) - termAt(a.id));
    const sure = others.filter(({ commit_index }) => commit_index >= index);
    const committer = sure.find(({ role, term }) => role === "leader" && term === committedIn);
    return (committer ?? sure[0] ?? possible[0])?.id;
  }

  /** Returns the put in an entry, if its client was told that it is saved. */
  #acknowledged(replica: number, index: number): Harm["lost"] {
    const command = this.#world.entry(replica, index)?.command;
    const told = this.#answers().find(
      ({ client, sequence, answer }) =>
        answer === "written" && client === command?.client && sequence === command.sequence,
    );
    return told && { client: told.client, command: spaced(commandText(told.operation)) };
  }

  /** Returns the latest saved put of a key, if the put in this entry has taken its place. */
  #overwritten(replica: number, index: number): Harm["lost"] {
    const own = this.#world.entry(replica, index)?.command?.operation;
    if (!own || !("put" in own) || this.#value(replica, own.put.key) !== own.put.value) {
      return undefined;
    }
    const told = this.#answers().findLast(
      ({ operation, answer }) =>
        answer === "written" && "put" in operation && operation.put.key === own.put.key,
    );
    return told && commandText(told.operation) !== commandText(own)
      ? { client: told.client, command: spaced(commandText(told.operation)) }
      : undefined;
  }

  /** Returns a fact for each replica that is known to have voted for two candidates in a term. */
  #doubleVotes(term: number): Evidence[] {
    const changed = this.#violation("one_vote_a_term");
    return this.#view.replicas.flatMap(({ id }) => {
      const granted = this.#world.replica(id, 0).decisions.flatMap(({ decision }) => {
        const vote = "vote" in decision ? decision.vote : undefined;
        return vote?.term === term && vote.decision === "granted" && vote.purpose !== "pre_vote"
          ? [vote.candidate]
          : [];
      });
      const checked =
        changed?.replica === id && changed.term === term
          ? [changed.first, changed.second ?? changed.first]
          : [];
      const [first, second] = [...new Set([...checked, ...granted])].map(replicaName);
      return first && second
        ? [{ replica: id, caption: words.voted_for, text: say(words.both, { first, second }) }]
        : [];
    });
  }
}

function valueText(key: string, value: string | undefined): string {
  return value === undefined
    ? say(words.no_value, { key: datum(key) })
    : assignmentText({ key, value });
}
