//! Judges a solution of MIT's Raft lab from outside.
//!
//! The solution runs inside a small Go program, which speaks Maelstrom's protocol to the [`Judge`](crate::Judge) and
//! also reports events: the results of `GetState` and `Start`, and each message on `applyCh`. A [`Watch`]
//! hears the replicas before the judge does. It checks those events and the RPCs across all replicas, and notifies a
//! caller when its RPC is lost.
//!
//! The student's code is unchanged and reports no log, so the RPCs have to show it. Their structs are the student's
//! own. An RPC that can't be read with certainty switches the checks off that need it, and the summary names the field.
//!
//! | step | modules |
//! |---|---|
//! | read the lines, the structs and the tracebacks | `event`, `fields`, `rpc`, `numbering`, `replies`, `goroutines` |
//! | follow the calls, and the states that they imply | `calls`, `logs`, `views`, `service` |
//! | check them | `votes`, `replication`, `applies`, `catch_up` |
//! | explain a failure | `report`, `advice` |
//! | say what was checked, and what was not | `tally`, `obstacles` |
//! | do all this for a run of the lab's own tester | `recorded` |

include!(concat!(env!("OUT_DIR"), "/mit.rs"));

mod advice;
mod applies;
mod calls;
mod catch_up;
mod event;
mod fields;
mod goroutines;
pub mod lock_step;
mod logs;
mod numbering;
mod obstacles;
pub mod recorded;
mod replication;
mod replies;
mod report;
mod rpc;
mod service;
mod tally;
mod views;
mod votes;

use applies::Applies;
use calls::Calls;
use catch_up::CatchUp;
use event::{Event, Written};
use fields::Fields;
use goroutines::Stuck;
pub use logs::ImpliedLog;
use logs::Logs;
use numbering::Numbering;
use raftarium_sentence::sentence;
use replication::Replication;
use replies::Meaning;
use rpc::Request;
use service::Service;
pub use tally::Tally;
use views::Views;
use votes::Votes;

use crate::data::failure::{
    Breach, Cause, Doubt, Earlier, Kind, LabAct, LabWarning, Seconds, Symptom,
};
use crate::data::keys::{EntryId, NodeInTerm};
use crate::data::run::{Failure, Step};
use crate::data::stage::Stage;
use crate::data::test::Test;
pub use crate::stages::lab_settings::adjust;
use crate::{Order, Run, Said, Settings, short};

/// The name of the virtual folder in which the Go compiler sees the judge's replacements for the lab's
/// packages. It does not exist on disk.
pub const STAND_INS: &str = "raftarium_stand_ins";
/// The maximum number of distinct warnings that are kept.
const WARNINGS_MAX: usize = 5;

/// After this time, a run is not prolonged to make its log longer.
const FILL_US_MAX: u64 = 30_000_000;

type Verdict = Result<(), Box<Failure>>;

/// The facts about a lab that a verdict depends on.
#[derive(Clone, Debug, Default)]
pub struct Lab {
    /// The folder of the student's module, as it appears in a traceback.
    pub root: String,
    /// True if the lab's tester ignores a command that a snapshot has overtaken, as the tester of 2021 does.
    pub ignores_old_commands: bool,
    /// True if the lab's tester never reads the saved snapshot, as in 2021. A solution may then save it in any form.
    pub ignores_saved_snapshot: bool,
    /// True if the parts are named 2A to 2D, as until 2023, and not 3A to 3D.
    pub is_lab_2: bool,
}

impl Lab {
    /// Returns the lab's name for a stage, such as `3B`.
    pub fn part(&self, stage: Stage) -> Option<String> {
        let letter = match stage {
            Stage::Elections => 'A',
            Stage::Repair => 'B',
            Stage::Disk => 'C',
            Stage::Snapshots => 'D',
            _ => return None,
        };
        Some(format!("{}{letter}", if self.is_lab_2 { 2 } else { 3 }))
    }
}

/// A replica and a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct When {
    node: usize,
    at_us: u64,
}

impl When {
    fn in_term(self, term: i64) -> NodeInTerm<i64> {
        let node = self.node;
        NodeInTerm { term, node }
    }
}

/// The observer of one run of MIT's lab. It sees the replicas' output before the judge does, and checks their
/// events and RPCs.
#[derive(Debug)]
pub struct Watch {
    lab: Lab,
    names: Vec<String>,
    /// The run fails if a replica that is behind makes no progress for this long.
    wait_us: u64,
    /// By replica: the times at which it was started.
    boots_us: Vec<Vec<u64>>,
    /// By replica: the size of the Raft state that it found at its last start.
    boot_bytes: Vec<usize>,
    /// The commands, if they come from the lab's own tester.
    given: Option<recorded::Commands>,
    applies: Applies,
    calls: Calls,
    catch_up: CatchUp,
    logs: Logs,
    numbering: Numbering,
    service: Service,
    replication: Replication,
    votes: Votes,
    views: Views,
    test: Option<&'static Test>,
    /// The time until which a named test has stopped the clocks of idle peers.
    stopped_until_us: u64,
    /// The last call into a solution that was reported as slow, but not yet as hanging. It helps to explain a
    /// cluster that goes silent.
    stuck: Option<Stuck>,
    misreport: Option<report::Misreport>,
    warnings: Vec<LabWarning>,
    failure: Option<Failure>,
    /// The reason why the run can have no verdict.
    doubt: Option<Doubt>,
    tally: Tally,
}

impl Watch {
    /// Begins to watch a run with these settings.
    pub fn new(settings: &Settings, lab: Lab) -> Self {
        let nodes = settings.nodes;
        Self {
            lab,
            names: settings.names(),
            wait_us: settings.wait_us,
            boots_us: vec![Vec::new(); nodes],
            boot_bytes: vec![0; nodes],
            given: None,
            applies: Applies::new(nodes),
            calls: Calls::default(),
            catch_up: CatchUp::default(),
            logs: Logs::new(nodes),
            numbering: Numbering::Unknown,
            service: Service::default(),
            replication: Replication::new(nodes),
            votes: Votes::new(nodes),
            views: Views::new(nodes),
            test: settings.test,
            stopped_until_us: 0,
            stuck: None,
            misreport: None,
            warnings: Vec::new(),
            failure: None,
            doubt: None,
            tally: Tally::default(),
        }
    }

    /// Checks a line of a replica's output, and returns what to pass on to the judge. Messages pass
    /// unchanged, and events become state reports or log lines, or are dropped.
    pub fn hear(&mut self, at_us: u64, node: usize, said: Said) -> Option<Said> {
        let Said::Out(line) = &said else {
            return Some(said);
        };
        let when = When { node, at_us };
        let (verdict, passed_on) = match event::read(line) {
            Some(Written::Message(message)) => (self.take_message(when, &message), Some(said)),
            Some(Written::Event(event)) => {
                let shown = self.show(node, &event);
                let verdict = self.take_event(when, event);
                self.logs.note_applied(when, self.applies.index_of(node));
                (verdict, shown)
            }
            // Treat other output as a log line: a package of the solution may print before the judge's Go
            // wrapper has redirected standard output.
            None => (Ok(()), Some(Said::Log(line.clone()))),
        };
        self.record(verdict);
        passed_on
    }

    /// Checks that lagging replicas catch up, and returns the commands that notify replicas of their lost
    /// RPCs.
    pub fn proceed(&mut self, now_us: u64, run: &Run) -> Vec<Order> {
        // A named test stops clocks and blocks links, and says itself when a peer must catch up.
        if self.test.is_none() {
            let verdict = self.check_catch_up(now_us, run);
            self.record(verdict);
        }
        self.calls.notices(run, self.test.is_some())
    }

    /// True while the run should go on: either a replica has yet to catch up, or snapshots are being taken
    /// but the log is still too short to show whether they trim it. The second reason ends at `FILL_US_MAX`.
    pub fn is_waiting(&self, now_us: u64) -> bool {
        let is_short = (1..tally::LONG_LOG).contains(&self.tally.measured_index);
        self.catch_up.is_waiting() || is_short && now_us < FILL_US_MAX
    }

    /// Returns a peer's log as the RPCs so far imply it, or `None` if their entries or indices can't be read.
    pub fn log_of(&self, node: usize) -> Option<ImpliedLog<'_>> {
        self.tally
            .obstacles
            .commits
            .is_none()
            .then(|| self.logs.ending(self.logs.end_of(node)))
    }

    /// True if the run should end at once.
    pub fn is_over(&self) -> bool {
        self.failure.is_some() || self.doubt.is_some()
    }

    /// Adds the verdict and the advice to the finished run, and returns the counts of what was checked.
    pub fn finish(mut self, run: &mut Run) -> Tally {
        calls::remove_payloads(run);
        // Prefer the watch's failure if it came first, or if the judge found a wrong answer, which is only a
        // consequence.
        let is_first = |own: &Failure| {
            let other = run.failure.as_ref();
            other
                .is_none_or(|other| other.kind == Kind::Linearizability || own.at_us <= other.at_us)
        };
        if let Some(failure) = self.failure.take().filter(is_first) {
            run.failure = Some(failure);
            run.prefer_failure();
        } else if let Some(doubt) = self.doubt.take() {
            // Discard the judge's failure: for example, a process that can't use its files exits, which is
            // not the solution's fault.
            run.failure = None;
            run.leave_undecided(doubt);
        }
        if run.failure.is_some() || run.undecided {
            (run.evidence, run.findings) = (None, Vec::new());
        }
        if let Some(evidence) = &mut run.evidence {
            evidence.is_sampled = true;
        }
        self.explain(run);
        self.advise(run);
        self.explain_by_service(run);
        self.keep_supported(run);
        self.tally.pauses_with_snapshot = self.has_snapshot_in_pause().into();
        self.tally.knows_acceptance = self.replication.replies.is_binding();
        self.tally.knows_votes = self.tally.knows_campaigns && self.votes.replies.is_binding();
        self.tally
    }

    fn record(&mut self, verdict: Verdict) {
        if let Err(failure) = verdict {
            self.failure.get_or_insert(*failure);
        }
    }

    /// Returns the log line for an event, if it has one: a state report, or a sentence for the replica's log
    /// in the report.
    fn show(&self, node: usize, event: &Event) -> Option<Said> {
        match *event {
            // Hide a term that is lower than before the restart. A term that no peer has heard of need not
            // survive a kill, but the judge would report it as forgotten.
            Event::State { term, .. } if self.votes.is_below_earlier_life(node, term) => None,
            Event::State { term, is_leader } => {
                let role = if is_leader { "leader" } else { "follower" };
                (term >= 0)
                    .then(|| Said::Log(format!(r#"{{"raft":{{"term":{term},"role":"{role}"}}}}"#)))
            }
            _ => event
                .sentence()
                .map(|text| Said::Note(format!("[judge] {text}"))),
        }
    }

    fn take_event(&mut self, when: When, event: Event) -> Verdict {
        self.views.note_event(when.node, &event);
        match event {
            Event::Boot {
                state_bytes,
                snapshot,
                ..
            } => {
                if !self.boots_us[when.node].is_empty() {
                    self.logs.note_restart(when.node);
                }
                self.boots_us[when.node].push(when.at_us);
                self.boot_bytes[when.node] = state_bytes;
                self.votes.restart(when.node);
                return self.check_boot(when, snapshot);
            }
            Event::State { term, is_leader } => return self.check_state(when, term, is_leader),
            Event::Start {
                command,
                index,
                term,
            } => {
                self.logs.note_start(when, EntryId { term, index });
                return self.check_start(when, &command, index, term);
            }
            Event::Apply { index, command } => return self.check_apply(when, index, &command),
            Event::Snapshot { index, state_bytes } => {
                self.service.snapshots.push((when, index));
                return self.check_size(when, index, state_bytes);
            }
            Event::Pause { .. } => self.service.pause.push(when),
            Event::Install { index, holds } => return self.check_install(when, index, holds),
            Event::Resume { index } => {
                self.applies.resume(when.node, index);
                self.warn(LabWarning::Resumes);
            }
            Event::Stuck(stuck) => return self.check_stuck(when, &stuck),
            Event::Warning { text } => self.warn(LabWarning::Quoted(short(&text))),
            Event::Unusable { text } => self.doubt = Some(Doubt::Unusable(short(&text))),
            Event::Decoded { .. } => {}
        }
        Ok(())
    }

    fn take_message(&mut self, when: When, message: &event::Message) -> Verdict {
        let Some(peer) = self.names.iter().position(|name| *name == message.dest) else {
            return Ok(());
        };
        let body = &message.body;
        if let Some(id) = body.msg_id {
            let request = self.read_request(body, when.at_us);
            if let Request::Vote(vote) = &request {
                self.note_misreport(when, vote);
            }
            self.logs.note_request(when, &request);
            self.views.note_request(when.node, &request);
            self.calls.open(when, id, peer, request.clone());
            self.tally.obstacles.note_request(&request, body);
            return match request {
                Request::Vote(vote) => self.check_candidate(when, &vote),
                Request::Append(append) => self.check_sender(when, peer, &append),
                _ => Ok(()),
            };
        }
        let Some((id, request)) = body
            .in_reply_to
            .and_then(|id| Some((id, self.calls.close(peer, id)?)))
        else {
            return Ok(());
        };
        let reply = Fields::of(&body.reply);
        let answer = match &request {
            Request::Vote(vote) => self.votes.replies.read(&reply, vote.term, vote.term),
            Request::Append(append) => {
                self.replication
                    .replies
                    .read(&reply, append.term, append.end)
            }
            _ => None,
        };
        self.tally.obstacles.note_reply(&request, answer, body);
        let (meaning, term) = (
            answer.map_or(Meaning::Unknown, |answer| answer.meaning),
            reply.term(),
        );
        self.calls.note_reply(
            peer,
            id,
            when.at_us,
            meaning,
            term,
            self.logs.end_of(when.node),
        );
        if let Request::Snapshot(snapshot) = &request
            && snapshot
                .end
                .is_some_and(|end| end < self.logs.end_of(when.node).entry.index)
        {
            self.tally.late_snapshots += 1;
        }
        self.logs.note_reply(when, &request, meaning, term);
        self.views.note_reply(when.node, peer, &request, meaning);
        match (&request, answer) {
            (Request::Vote(vote), Some(answer)) => self.check_vote(when, peer, vote, answer),
            (Request::Append(append), Some(answer)) => self.check_acceptance(when, append, answer),
            _ => Ok(()),
        }
    }

    fn warn(&mut self, warning: LabWarning) {
        if self.warnings.len() < WARNINGS_MAX && !self.warnings.contains(&warning) {
            self.warnings.push(warning);
            self.warnings.sort_by_key(ToString::to_string);
        }
    }

    /// Returns the time of a replica's last restart, if that was after `since_us`. The first start does
    /// not count.
    fn restart_since(&self, node: usize, since_us: u64) -> Option<u64> {
        let restarts = self.boots_us[node].iter().skip(1);
        restarts.copied().next_back().filter(|&us| us > since_us)
    }

    /// Returns a failure that blames the replica in `when`.
    #[allow(
        clippy::unnecessary_box_returns,
        reason = "a `Verdict` needs the box; only in wasm is a `Failure` small enough for this lint"
    )]
    fn blame(
        &self,
        when: When,
        breach: Breach,
        did: LabAct,
        causes: &'static [Cause],
    ) -> Box<Failure> {
        let name = &self.names[when.node];
        let symptom = Symptom::Lab {
            node: name.clone(),
            breach,
            did,
            earlier: None,
        };
        Box::new(Failure {
            at_us: when.at_us,
            node: Some(name.clone()),
            steps: vec![Step::of(when.at_us, Some(when.node), &symptom)],
            causes: causes.to_vec(),
            ..Failure::of(Kind::Raft, symptom)
        })
    }

    /// Extends a failure with the earlier fact that it contradicts, as “…, though n1 had `done` at 1.000 s”,
    /// and adds that fact as its first step.
    #[allow(
        clippy::unnecessary_box_returns,
        reason = "a `Verdict` needs the box; only in wasm is a `Failure` small enough for this lint"
    )]
    fn though(&self, mut failure: Box<Failure>, when: When, done: LabAct) -> Box<Failure> {
        let name = &self.names[when.node];
        let event = sentence!(seen, node = name, done);
        if let Some(Symptom::Lab {
            node, breach, did, ..
        }) = failure.symptom.as_deref().cloned()
        {
            let earlier = Some(Earlier {
                other: (*name != node).then(|| name.clone()),
                done,
                at: Seconds(when.at_us),
            });
            failure.set_symptom(Symptom::Lab {
                node,
                breach,
                did,
                earlier,
            });
        }
        failure
            .steps
            .insert(0, Step::of(when.at_us, Some(when.node), &event));
        failure
    }
}
