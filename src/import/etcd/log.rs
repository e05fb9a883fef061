//! The log lines of etcd's Raft: a member's id in hex, then a fixed sentence. Whatever stands around them is
//! the logger's.

use std::collections::BTreeSet;

use raftarium_judge::run::Role;

use crate::draft::Draft;
use crate::fields::Fields;
use crate::post::{Address, End, Post};
use crate::text::{Text, number, start};
use crate::trace::role;
use crate::{Form, Reading, time};

#[expect(clippy::unnecessary_wraps, reason = "all readers have one type")]
pub(crate) fn read(texts: &[Text]) -> Reading {
    let files: Vec<&Text> = texts.iter().filter(|it| is_etcds(&it.body)).collect();
    if files.is_empty() {
        return Ok(None);
    }
    let mut log = Log {
        draft: Draft::new(Form::EtcdLog, files.iter().copied()),
        post: Post::default(),
        writers: BTreeSet::new(),
        leader: None,
    };
    let mut all = Vec::new();
    for file in files {
        let lines: Vec<&str> = file.body.lines().collect();
        let writers = lines.iter().filter_map(|it| sentence(it));
        let writers: BTreeSet<usize> = writers.map(|it| log.draft.node(it.0)).collect();
        let owner = writers.first().copied().filter(|_| writers.len() == 1);
        log.writers.extend(writers);
        let stamps: Vec<_> = lines.iter().map(|it| super::stamp(it)).collect();
        let mut times = super::times(&mut log.draft, &stamps);
        // etcd 3.4 gives whole seconds to Raft's lines, and microseconds to those between them.
        for at in 1..times.len() {
            if (times[at]..times[at] + time::SECOND_US).contains(&times[at - 1]) {
                times[at] = times[at - 1] + 1;
            }
        }
        all.extend(
            times
                .into_iter()
                .zip(lines)
                .map(|(at_us, line)| (at_us, owner, line)),
        );
    }
    all.sort_by_key(|it| it.0);
    for (at_us, owner, line) in all {
        let Some((id, said)) = sentence(line) else {
            let text = line
                .split_once("\"msg\":")
                .map_or(time::past_wall(line), |it| it.1);
            log.draft.line(owner, at_us, text);
            continue;
        };
        let node = log.draft.node(id);
        log.draft.line(Some(node), at_us, said);
        log.take(node, at_us, said);
    }
    let Log {
        mut draft, post, ..
    } = log;
    draft.run.messages = post.settle(false).into_iter().map(|it| it.0).collect();
    draft.note("etcd logs only the messages of elections, and not every arrival, so none counts as lost. Its state trace has them all.");
    Ok(Some(draft))
}

/// Students write “2 became leader at term 3” too, but none of the rest.
fn is_etcds(text: &str) -> bool {
    if !text.contains(" at term ") {
        return false;
    }
    let has_marks = ["MsgVote", "MsgPreVote", "raft.node: ", "newRaft "]
        .iter()
        .any(|it| text.contains(it));
    text.lines()
        .filter_map(sentence)
        .any(|(id, _)| has_marks || id.len() > 8)
}

/// The id of the member that speaks, and what it says.
fn sentence(line: &str) -> Option<(&str, &str)> {
    // Not any “became”: the transport says that a peer became active.
    const STARTS: [&str; 16] = [
        "became follower",
        "became pre-candidate",
        "became candidate",
        "became leader",
        "is starting a new",
        "received Msg",
        "received vote",
        "has received ",
        "[logterm",
        "[term",
        "[peers",
        "[quorum",
        "elected leader",
        "changed leader",
        "lost leader",
        "stepped down",
    ];
    start(line, 400).match_indices(' ').find_map(|(at, _)| {
        let (before, said) = (&line[..at], &line[at + 1..]);
        let id = before
            .rsplit(|it: char| !it.is_ascii_alphanumeric())
            .next()?;
        let is_id = id.len() <= 16 && u64::from_str_radix(id, 16).is_ok();
        let is_said = is_id && STARTS.iter().any(|it| said.starts_with(it));
        is_said.then(|| (id, said.split(['"', '\\']).next().unwrap_or(said)))
    })
}

struct Log {
    draft: Draft,
    post: Post,
    /// The members whose own lines are there.
    writers: BTreeSet<usize>,
    /// A leader that is known only from the lines of others.
    leader: Option<usize>,
}

impl Log {
    fn take(&mut self, node: usize, at_us: u64, said: &str) -> Option<()> {
        if said.starts_with("[peers") {
            let term = Fields::of(said).number("term")?;
            self.draft.becomes(node, at_us, Role::Follower, term);
        }
        let term = number(said.split_once(" at term ")?.1)?.0;
        let plain = said
            .strip_prefix('[')
            .and_then(|it| it.split_once("] "))
            .map_or(said, |it| it.1);
        let words: Vec<&str> = plain.split(' ').take(8).collect();
        let message = |log: &mut Self, end, other: &str, kind: &str| {
            let address = Address::seen_by(node, end, log.draft.node(other), kind, &[Some(term)]);
            // A candidate logs its own vote as a message.
            if address.from != address.to {
                log.post.add(address, end, at_us, said);
            }
        };
        match words[..] {
            ["became", name, ..] => {
                let role = role(name)?;
                if role == Role::Leader {
                    self.replace_leader(at_us, term);
                }
                self.draft.becomes(node, at_us, role, term);
            }
            ["elected", "leader", id, ..] | ["changed", "leader", "from", _, "to", id, ..] => {
                let leader = self.draft.node(id);
                self.replace_leader(at_us, term);
                if !self.writers.contains(&leader) && self.draft.state(leader).term < term {
                    self.draft.becomes(leader, at_us, Role::Leader, term);
                    self.draft.note("A member whose own log is missing is shown as leader until the next is elected.");
                    self.leader = Some(leader);
                }
            }
            ["sent", kind, "request", "to", id, ..] => {
                message(self, End::Sent, id, kind);
            }
            [verb @ ("cast" | "rejected"), kind, "for" | "from", id, ..] => {
                message(self, End::Arrived, id, kind);
                message(self, End::Sent, id, &format!("{kind}Resp"));
                if (verb, kind) == ("cast", "MsgVote") {
                    let vote = Some(self.draft.node(id));
                    self.draft.change(node, at_us, |it| {
                        (it.role, it.term, it.vote) = (Role::Follower, term, vote);
                    });
                }
            }
            ["received", kind, "from", id, ..]
            | ["received", kind, "rejection", "from", id, ..] => {
                message(self, End::Arrived, id, kind);
            }
            _ => {}
        }
        Some(())
    }

    fn replace_leader(&mut self, at_us: u64, term: u64) {
        if let Some(old) = self.leader.take_if(|it| self.draft.state(*it).term < term) {
            self.draft.steps_down(old, at_us);
        }
    }
}
