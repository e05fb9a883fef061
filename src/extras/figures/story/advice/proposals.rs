//! Guesses which line an author should have written. The caller tries each guess before the author sees it.
//!
//! | failed line | proposed line | `Placement` |
//! |---|---|---|
//! | `A leads` | `A wins` | `Instead` |
//! | `A asks B` | `A times out` | `Before` |
//! | `A sends to B` | `A sends to B, lost` | `Instead` |
//! | `A steps down` | `check-quorum: yes` | `AmongSettings` |
//!
//! `sentence!(advice_before, line)` puts `line` into the sentence with that key in `src/text/en/narration.json`.

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Text, sentence};
use raftarium_sim::view::RoleKind;

use crate::story::director::LostVote;
use crate::story::grammar::{Claim, Election, Repeat, Selection, Sending, Statement, VoteRequest};
use crate::story::script::Script;
use crate::story::tables::written_name;

/// A line that may mend a story.
pub(super) struct Proposal {
    pub(super) line: String,
    pub(super) placement: Placement,
    /// The sentence for the author, such as: Write “A times out” before this line.
    pub(super) advice: Text,
}

/// The place of a proposed line, relative to the line that it is to mend.
#[derive(Clone, Copy)]
pub(super) enum Placement {
    Instead,
    Before,
    AmongSettings,
}

/// Returns the proposals for a statement that has failed, the best first.
pub(super) fn for_failed(script: &Script, failed: &Statement) -> Vec<Proposal> {
    let mut proposals = Vec::new();
    proposals.extend(other_verb(script, failed));
    for line in missing_events(script, failed) {
        proposals.push(Proposal {
            advice: sentence!(advice_before, line),
            line,
            placement: Placement::Before,
        });
    }
    if let Some(line) = with_lost_message(script, failed) {
        proposals.push(replacement(sentence!(advice_attempt, line), line));
    }
    if let Some(line) = missing_setting(failed) {
        proposals.push(Proposal {
            advice: sentence!(advice_setting, line),
            line,
            placement: Placement::AmongSettings,
        });
    }
    proposals.extend(voting_newcomers(script));
    proposals
}

/// Proposes `bug: newcomers-vote`. In textbooks, an added replica votes at once, while ours first catches up as a learner.
/// So a textbook's example of an unsafe change may need this bug too. It is proposed only if the story already has a bug,
/// and has *spares*, which are replicas that can be added.
fn voting_newcomers(script: &Script) -> Option<Proposal> {
    let has_bug = script.rules.iter().any(|rule| rule.name.is_bug());
    if !has_bug || script.spares == 0 {
        return None;
    }
    let line = "bug: newcomers-vote";
    Some(Proposal {
        line: line.into(),
        placement: Placement::AmongSettings,
        advice: sentence!(advice_newcomers, line),
    })
}

/// Authors confuse the event `wins` with the claim `leads`, so this proposes one for the other.
fn other_verb(script: &Script, failed: &Statement) -> Option<Proposal> {
    match failed {
        Statement::Claim(Claim::Role {
            replicas,
            role: RoleKind::Leader,
            term: None,
        }) => {
            let line = format!("{} wins", names(script, replicas));
            Some(replacement(sentence!(advice_elect, line), line))
        }
        Statement::Elect(Election {
            candidate,
            must_win: true,
            ..
        }) => {
            let line = format!("{} leads", name(script, *candidate));
            Some(replacement(sentence!(advice_claim, line), line))
        }
        _ => None,
    }
}

/// Returns events that the author may have forgotten before the failed line. Each is a separate guess.
fn missing_events(script: &Script, failed: &Statement) -> Vec<String> {
    let event = |id: ReplicaId, action: &str| format!("{} {action}", name(script, id));
    match failed {
        Statement::Ask(request) => vec![event(request.candidate, "times out")],
        // A split or a cut link may be in the way, and `heal` ends both.
        Statement::DelayedArrives { .. } | Statement::ReplyArrives => vec!["heal".into()],
        // A leader accepts no new entries while it hands over.
        Statement::Append(entries) => vec![event(entries.leader, "gives up the handover")],
        // A change of the membership must also wait until the previous one is committed.
        Statement::Change(change) => vec![
            event(change.leader, "gives up the handover"),
            event(change.leader, "sends to all"),
        ],
        _ => Vec::new(),
    }
}

/// Returns the failed line with the ending `lost`, for a message that cannot arrive.
fn with_lost_message(script: &Script, failed: &Statement) -> Option<String> {
    match failed {
        Statement::Ask(VoteRequest {
            candidate, voters, ..
        }) => {
            let candidate = name(script, *candidate);
            let voters = names(script, voters);
            Some(format!("{candidate} asks {voters}, lost"))
        }
        Statement::Send(Sending {
            leader,
            followers,
            through,
            ..
        }) => {
            let leader = name(script, *leader);
            let followers = names(script, followers);
            Some(match through {
                Some(index) => format!("{leader} sends entry {index} to {followers}, lost"),
                None => format!("{leader} sends to {followers}, lost"),
            })
        }
        _ => None,
    }
}

/// Returns a setting that the failed line may need.
fn missing_setting(failed: &Statement) -> Option<String> {
    match failed {
        Statement::StepDown(_) => Some("check-quorum: yes".into()),
        // The story can begin in the term before the wanted one.
        Statement::TimeOut(_, Repeat::UntilTerm(term)) if *term > 1 => {
            Some(format!("term: {}", term - 1))
        }
        // A leader changes the membership only after it has committed an entry of its own term.
        Statement::Change(_) => Some("no-op: yes".into()),
        _ => None,
    }
}

/// Rewrites `B wins with C` as `B wins term 2 with C`, if C has lost its vote of term 2.
///
/// An author who wipes C's disk probably wants C to vote twice in one term, but a plain `wins` may choose a later term.
pub(super) fn in_lost_term(
    script: &Script,
    statement: &Statement,
    lost: &LostVote,
) -> Option<Proposal> {
    let Statement::Elect(Election {
        candidate,
        voters,
        term: None,
        must_win: true,
    }) = statement
    else {
        return None;
    };
    let asks_voter = *voters == Selection::All || voters.listed().contains(&lost.voter);
    if !asks_voter {
        return None;
    }
    let candidate = name(script, *candidate);
    let voters = names(script, voters);
    let line = format!("{candidate} wins term {} with {voters}", lost.term);
    Some(replacement(sentence!(advice_same_term, line), line))
}

/// Proposes a line in the place of the failed one.
fn replacement(advice: Text, line: String) -> Proposal {
    Proposal {
        line,
        placement: Placement::Instead,
        advice,
    }
}

/// Writes a replica's name as a line needs it, in quotation marks if necessary.
fn name(script: &Script, id: ReplicaId) -> String {
    written_name(script.name(id))
}

/// Writes `all`, or a list such as `B C`.
fn names(script: &Script, replicas: &Selection) -> String {
    let Selection::These(group) = replicas else {
        return "all".into();
    };
    let names: Vec<String> = group.iter().map(|&id| name(script, id)).collect();
    names.join(" ")
}
