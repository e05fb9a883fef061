//! Checks the answers that no client took: second answers, late ones, and those that the judge dropped.
//!
//! The run's history has only the answer that ended each request. Any other could have reached the client in its place,
//! so each must fit some moment between its request and itself.
//!
//! | answer | its claim |
//! |---|---|
//! | an indefinite error | nothing |
//! | a refusal | that attempt has no effect, which settles the request only if there was no other attempt |
//! | a result that was given before | nothing new, since a replica may answer an entry again |
//! | another result of a read | another read |
//! | another result of a write or a `cas` | another execution, which sessions must prevent |

use std::collections::BTreeMap;

use raftarium_history::{Answer, Completion, History, Operation, Record, Verdict};

use super::{Moment, STEPS_MAX};
use crate::data::failure::{Cause, Defect, Failure, Kind, Problem, Quote, Seconds, Symptom};
use crate::data::run::{Run, Step};

/// The number of different answers that are kept for one request.
const REPLIES_MAX: usize = 8;

/// All requests of a run, with their answers.
#[derive(Debug, Default)]
pub(crate) struct Replies {
    /// The requests, in the order of the history's records.
    requests: Vec<Request>,
    /// The index of each request, by its client's lane and its `msg_id`.
    places: BTreeMap<(usize, u64), usize>,
}

/// The ways in which a run can repeat a request.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Repeats {
    /// True if the replicas must recognise a repeated request.
    pub(crate) has_sessions: bool,
    /// True if the network may double a request that a replica forwards.
    pub(crate) doubles_forwarded: bool,
}

/// An answer to a client.
#[derive(Debug)]
pub(crate) struct Reply {
    pub(crate) node: usize,
    pub(crate) at_us: u64,
    /// The number of events that the history had before the answer.
    pub(crate) after: usize,
    /// The meaning of the answer, or `None` if it is the result of another type of request.
    pub(crate) completion: Option<Completion>,
    pub(crate) text: String,
    /// The index of the answer in the run's `messages`, if it was recorded.
    pub(crate) message: Option<usize>,
}

#[derive(Debug)]
struct Request {
    lane: usize,
    /// The replica that was asked, unless the request was sent more than once.
    only_node: Option<usize>,
    replies: Vec<Reply>,
}

/// An operation of the history that has all answers.
struct Execution<'a> {
    lane: usize,
    record: &'a Record,
    /// The answer that ends the operation. Without one, it ends as its record does.
    reply: Option<&'a Reply>,
}

impl Replies {
    /// Adds the request that the history has just recorded.
    pub(crate) fn note_request(&mut self, lane: usize, msg_id: u64, node: usize) {
        self.places.insert((lane, msg_id), self.requests.len());
        self.requests.push(Request {
            lane,
            only_node: Some(node),
            replies: Vec::new(),
        });
    }

    /// Returns the index of a request among the history's records.
    pub(crate) fn place(&self, lane: usize, msg_id: u64) -> Option<usize> {
        self.places.get(&(lane, msg_id)).copied()
    }

    pub(crate) fn note_copy(&mut self, lane: usize, msg_id: u64) {
        if let Some(place) = self.place(lane, msg_id) {
            self.requests[place].only_node = None;
        }
    }

    /// Keeps an answer if it claims something new.
    pub(crate) fn note_reply(&mut self, place: usize, reply: Reply) {
        let Request {
            only_node, replies, ..
        } = &mut self.requests[place];
        let is_claim = match reply.completion {
            Some(Completion::Info) => false,
            // Any other replica has refused a forwarded copy, of which there may be several.
            Some(Completion::Fail) => *only_node == Some(reply.node),
            _ => true,
        };
        let is_new = replies
            .iter()
            .all(|other| other.completion != reply.completion);
        if is_claim && is_new && replies.len() < REPLIES_MAX {
            replies.push(reply);
        }
    }

    /// True if any request has got two different results.
    pub(crate) fn has_different_results(&self) -> bool {
        self.requests
            .iter()
            .any(|request| request.results().count() > 1)
    }

    /// Fails a run that has passed so far, if any of its answers is wrong. `moments` has one item for each event of the history.
    pub(crate) fn judge(
        &self,
        run: &mut Run,
        history: &History,
        moments: &[Moment],
        repeats: Repeats,
        mut go_on: impl FnMut() -> bool,
    ) {
        let requests = || self.requests.iter().zip(history.records());
        let failures =
            requests().filter_map(|(request, record)| request.contradiction(run, record, repeats));
        if let Some(found) = failures.min_by_key(|failure| failure.at_us) {
            // If the history shows the same answer to be wrong without knowing why, the two answers explain it better.
            let is_vaguer = |other: &Failure| {
                other.kind == Kind::Linearizability
                    && other.at_us == found.at_us
                    && other.causes.len() > 1
            };
            if run.failure.as_ref().is_none_or(is_vaguer) {
                run.failure = Some(found);
            }
        }
        let executions: Vec<_> = requests()
            .flat_map(|(request, record)| request.executions(record, repeats))
            .collect();
        if run.failure.is_some() || run.undecided || !executions.iter().any(Execution::is_news) {
            return;
        }
        let (full, moments) = full_history(history, moments, &executions);
        // The run keeps the operations that its clients saw, unless the others are needed to explain a failure.
        match full.explain(STEPS_MAX, &mut go_on).verdict {
            Verdict::Linearizable => {}
            Verdict::Undecided { .. } => run.undecided = true,
            Verdict::NotLinearizable(_) => {
                let lane =
                    |process| executions[usize::try_from(process).expect("it is an index")].lane;
                super::judge(run, &full, |place| moments[place - 1], lane, go_on);
            }
        }
    }
}

impl Request {
    fn results(&self) -> impl Iterator<Item = &Reply> {
        self.replies
            .iter()
            .filter(|reply| matches!(reply.completion, Some(Completion::Ok(_))))
    }

    /// Returns the refusal that settles the request.
    fn refusal(&self, repeats: Repeats) -> Option<&Reply> {
        let refusal = self
            .replies
            .iter()
            .find(|reply| reply.completion == Some(Completion::Fail));
        refusal.filter(|_| self.only_node.is_some() && !repeats.doubles_forwarded)
    }

    /// Returns a failure if the answers are wrong whatever the other requests did.
    fn contradiction(&self, run: &Run, record: &Record, repeats: Repeats) -> Option<Failure> {
        let (client, kind) = (|| run.name(self.lane).to_owned(), record.operation.name());
        if let Some(reply) = self.replies.iter().find(|reply| reply.completion.is_none()) {
            let defect = Defect::WrongType {
                client: client(),
                kind,
            };
            let problem = Problem::MalformedAnswer {
                defect,
                text: reply.text.clone(),
            };
            let cause = if self.only_node.is_some() {
                Cause::AnswersByIndex
            } else {
                Cause::Sessions
            };
            return Some(reply.blame(run, problem, cause));
        }
        let has_written = |reply: &&Reply| {
            matches!(
                reply.completion,
                Some(Completion::Ok(Answer::Done | Answer::Swapped))
            )
        };
        let (wrong, other, cause) = if let Some((refusal, success)) =
            self.refusal(repeats).zip(self.results().find(has_written))
        {
            (refusal, success, Cause::RefusesLoggedWrite)
        } else if repeats.has_sessions && record.operation != Operation::Read {
            // A request that was sent once can only differ if the replicas' stores do.
            let cause = if self.only_node.is_some() {
                Cause::Apply
            } else {
                Cause::Sessions
            };
            (self.results().nth(1)?, self.results().next()?, cause)
        } else {
            return None;
        };
        let problem = Problem::AnswersDiffer {
            client: client(),
            kind,
            own: wrong.quote(run),
            other: other.quote(run),
        };
        Some(wrong.blame(run, problem, cause))
    }

    fn executions<'a>(&'a self, record: &'a Record, repeats: Repeats) -> Vec<Execution<'a>> {
        let mut replies: Vec<_> = self.results().map(Some).collect();
        let is_unknown = matches!(record.ended, None | Some((_, Completion::Info)));
        if replies.is_empty() {
            replies.push(self.refusal(repeats));
        } else if is_unknown && repeats.doubles_forwarded && record.operation != Operation::Read {
            // A late answer may belong to one copy, while the other takes effect unanswered.
            replies.push(None);
        }
        let lane = self.lane;
        replies
            .into_iter()
            .map(|reply| Execution {
                lane,
                record,
                reply,
            })
            .collect()
    }
}

impl Reply {
    fn quote(&self, run: &Run) -> Quote {
        Quote {
            node: run.name(self.node).into(),
            at: Seconds(self.at_us),
            text: self.text.clone(),
        }
    }

    fn blame(&self, run: &Run, problem: Problem, cause: Cause) -> Failure {
        let node = run.name(self.node).to_owned();
        let failure = Failure::of(
            Kind::Linearizability,
            Symptom::Replica {
                node: node.clone(),
                problem,
            },
        );
        Failure {
            steps: vec![Step::new(self.at_us, Some(self.node), failure.what.clone())],
            at_us: self.at_us,
            node: Some(node),
            causes: vec![cause],
            message: self.message,
            ..failure
        }
    }
}

impl Execution<'_> {
    /// True unless the run's history has this operation already.
    fn is_news(&self) -> bool {
        self.reply.is_some_and(|reply| {
            self.record.ended != reply.completion.clone().map(|end| (reply.after + 1, end))
        })
    }
}

/// Returns the history in which each execution is a process of its own, and the moments of its events.
fn full_history(
    history: &History,
    moments: &[Moment],
    executions: &[Execution],
) -> (History, Vec<Moment>) {
    let mut events = Vec::new();
    for (process, &Execution { record, reply, .. }) in (0..).zip(executions) {
        events.push((
            record.called_at,
            moments[record.called_at - 1],
            process,
            record,
            None,
        ));
        if let Some(reply) = reply {
            let moment = Moment {
                at_us: reply.at_us,
                node: Some(reply.node),
            };
            events.push((
                reply.after,
                moment,
                process,
                record,
                reply.completion.as_ref(),
            ));
        } else if let Some((place, end)) = &record.ended {
            events.push((*place, moments[place - 1], process, record, Some(end)));
        }
    }
    events.sort_by_key(|&(place, moment, .., end)| (place, end.is_some(), moment.at_us));
    let mut full = History::new(history.initial().clone());
    for &(_, _, process, record, end) in &events {
        let added = match end {
            None => full.invoke(process, record.key.clone(), record.operation.clone()),
            Some(end) => full.end(process, end.clone()),
        };
        added.expect("each process has one call, and then its answer");
    }
    (
        full,
        events.into_iter().map(|(_, moment, ..)| moment).collect(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    const PLAIN: Repeats = Repeats {
        has_sessions: false,
        doubles_forwarded: false,
    };
    const SESSIONS: Repeats = Repeats {
        has_sessions: true,
        ..PLAIN
    };
    const DOUBLING: Repeats = Repeats {
        doubles_forwarded: true,
        ..PLAIN
    };

    /// Returns true if this run passes. `w1`, `c12` and `r` are requests, each with the answer that its client takes, and
    /// `2:ok` is a further answer to the second request. `2:again` sends that request again.
    fn passes(repeats: Repeats, script: &str) -> bool {
        let run = judged(repeats, script, true);
        run.failure.is_none() && !run.undecided
    }

    fn judged(repeats: Repeats, script: &str, has_time: bool) -> Run {
        let (mut replies, mut history, mut moments) =
            (Replies::default(), History::default(), Vec::new());
        for (at_us, word) in (1..).zip(script.split(' ')) {
            let (request, answer) = word.split_once(':').unwrap();
            let value = |digit: &str| digit.parse::<i64>().unwrap().into();
            let (moment, earlier) = (
                Moment {
                    at_us,
                    node: Some(0),
                },
                request.parse().ok(),
            );
            if earlier.is_none() {
                let operation = match request.split_at(1) {
                    ("w", new) => Operation::Write(value(new)),
                    ("c", both) => Operation::Cas {
                        expected: value(&both[..1]),
                        new: value(&both[1..]),
                    },
                    _ => Operation::Read,
                };
                history.invoke(1, 0.into(), operation).unwrap();
                moments.push(moment);
                replies.note_request(1, at_us, 0);
            }
            let msg_id = earlier.unwrap_or(at_us);
            let end = match answer {
                "again" => {
                    replies.note_copy(1, msg_id);
                    continue;
                }
                "?" => Completion::Info,
                "refused" => Completion::Fail,
                "ok" => Completion::Ok(Answer::Done),
                "swapped" => Completion::Ok(Answer::Swapped),
                "differs" => Completion::Ok(Answer::NotSwapped { found: None }),
                digit => Completion::Ok(Answer::Value(value(digit))),
            };
            let reply = Reply {
                node: 0,
                at_us,
                after: moments.len(),
                completion: Some(end.clone()),
                text: answer.into(),
                message: None,
            };
            replies.note_reply(replies.place(1, msg_id).unwrap(), reply);
            if earlier.is_none() {
                history.end(1, end).unwrap();
                moments.push(moment);
            }
        }
        assert_eq!(history.check(STEPS_MAX), Verdict::Linearizable, "{script}");
        let mut run = crate::Recorder::new(vec!["n1".into()], vec!["c1".into()]).finish(100);
        replies.judge(&mut run, &history, &moments, repeats, || has_time);
        run
    }

    #[test]
    fn a_search_that_is_cut_short_is_no_pass() {
        let script = format!("w1:ok r:1 {}2:2", "w2:ok w1:ok ".repeat(5_000));
        assert!(judged(PLAIN, &script, false).undecided);
    }

    #[test]
    fn each_answer_must_fit_a_moment_between_its_request_and_itself() {
        for (repeats, script, is_legal) in [
            (SESSIONS, "w1:ok r:1 w2:ok 2:2 2:1", true),
            (SESSIONS, "w1:ok r:1 2:2 w2:ok", false),
            (PLAIN, "w1:ok w2:ok r:2 3:1", false),
            (PLAIN, "w1:ok w2:ok r:? 3:1", false),
            (PLAIN, "w1:ok w2:? r:1 2:ok r:2", true),
            (PLAIN, "w1:ok w2:? 2:ok r:1", false),
            (
                SESSIONS,
                "w1:ok c12:swapped w3:ok 2:swapped 1:ok 1:? r:3",
                true,
            ),
            (PLAIN, "w1:ok c12:swapped 2:differs", true),
            (SESSIONS, "w1:ok c12:swapped 2:again 2:differs", false),
            (PLAIN, "w1:ok c23:differs 2:swapped", false),
            (DOUBLING, "w1:ok c12:? 2:differs r:2", true),
        ] {
            assert_eq!(passes(repeats, script), is_legal, "{script}");
        }
    }

    #[test]
    fn a_refusal_concerns_only_its_own_attempt() {
        for (repeats, script, is_legal) in [
            (PLAIN, "w1:ok 1:refused", false),
            (PLAIN, "w1:refused 1:ok", false),
            (PLAIN, "w1:? 1:refused r:1", false),
            (PLAIN, "w1:ok r:1 2:refused", true),
            (DOUBLING, "w1:ok 1:refused", true),
            (SESSIONS, "w1:ok 1:again 1:refused", true),
            (SESSIONS, "w1:? 1:refused 1:again 1:ok r:1", true),
        ] {
            assert_eq!(passes(repeats, script), is_legal, "{script}");
        }
    }
}
