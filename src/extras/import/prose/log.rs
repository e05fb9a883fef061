//! The lines of one test, each with its time and its writer.

use std::collections::{BTreeMap, BTreeSet};

use super::faults::{self, Action, Incident};
use super::go_test::{self, Test};
use super::stamps::{self, Form, Split, Stamp};
use super::thresholds::{BARE_SERVERS_MAX, LOG_LINES_PERCENT, NEARLY_ALL_PERCENT};
use super::writer::{self, Writer};
use super::{Said, checks, lane, words};
use crate::draft::Draft;
use crate::text::Text;
use crate::time::{self, SECOND_US, Span};

/// One test, or a whole file that has no lines of a tester.
pub(super) struct Log<'a> {
    pub(super) files: Vec<&'a Text<'a>>,
    pub(super) test: Test<'a>,
    lines: Vec<Line<'a>>,
    /// The name of the server that wrote the whole file.
    owner: Option<String>,
    /// The Raft groups that lines about leaders name.
    groups: BTreeSet<u64>,
}

#[derive(Default)]
struct Line<'a> {
    stamp: Option<Stamp>,
    writer: Option<Writer>,
    /// True if the number that was taken for the writer may be an index instead.
    may_be_index: bool,
    is_testers: bool,
    incident: Option<Incident>,
    said: Said<'a>,
}

/// The state of a server after a line of its own file.
pub(super) struct Progress {
    /// The highest term so far.
    pub(super) term: u64,
    /// True if the line claims that the server leads.
    pub(super) leads: bool,
}

impl<'a> Log<'a> {
    pub(super) fn new(files: Vec<&'a Text<'a>>, test: Test<'a>) -> Self {
        let mut groups = BTreeSet::new();
        let lines = test.lines.iter().map(|text| Line::read(text, &mut groups));
        let lines = lines.collect();
        let mut log = Self {
            files,
            test,
            lines,
            owner: None,
            groups,
        };
        log.check_bare_writers();
        for line in &mut log.lines {
            line.writer.take_if(|_| line.may_be_index);
        }
        log.keep_sure_servers();
        log
    }

    /// Keeps a line's writer only if that number is certainly a server of this test, and not an index, a
    /// client or a server of the previous test. Also drops the requests and faults that name a server number
    /// too high for this test.
    fn keep_sure_servers(&mut self) {
        let named = || {
            let lines = self.lines.iter();
            lines.filter_map(|line| Some((line.writer?, &line.said)))
        };
        // Collect the forms of name, such as `S1` or `[1]`, that begin lines about roles and requests. Names
        // of those forms are certainly servers.
        let events = named().filter(|(_, said)| said.claim.is_some() || said.has_request());
        let styles: BTreeSet<u64> = events.map(|(writer, _)| writer.style).collect();
        let is_sure = |writer: &Writer| {
            styles.contains(&writer.style) || styles.is_empty() && !writer.is_bare
        };
        let writers = named().map(|(writer, _)| writer).filter(is_sure);
        let mut servers: BTreeSet<u64> = writers.map(|writer| writer.server).collect();
        // If no line is about roles or requests, accept the names as servers only if many lines begin with
        // one, and their numbers are consecutive.
        let own_lines = self.lines.iter().filter(|line| !line.is_testers).count();
        let is_usual = named().count() * 100 > own_lines * LOG_LINES_PERCENT;
        if styles.is_empty() && !(is_usual && is_unbroken(&servers)) {
            servers.clear();
        }
        let first = u64::from(!servers.contains(&0));
        let stated = self
            .test
            .servers
            .map(|count| (count - 1).saturating_add(first));
        let last = stated.or_else(|| {
            let lines = named().map(|(writer, said)| checks::Written {
                server: writer.server,
                said,
            });
            let lines: Vec<_> = lines.filter(|_| self.test.is_later).collect();
            checks::last_server(&lines)
        });
        let last = last.unwrap_or(u64::MAX);
        let has_tester = self.test.has_tester();
        for line in &mut self.lines {
            line.writer.take_if(|writer| {
                let is_known = writer.server <= last && servers.contains(&writer.server);
                !is_known || writer.is_bare && (writer.has_rival || !is_sure(writer))
            });
            line.said.call.take_if(|call| call.peer > last);
            // Without a tester, “node 2 disconnected” is a server's remark about one connection.
            line.incident
                .take_if(|&mut Incident { action, server, .. }| {
                    let is_remark = action == Action::Disconnect
                        && !has_tester
                        && line.said.text.to_lowercase().contains("disconnected");
                    server > last || is_remark
                });
        }
    }

    /// Decides whether bare numbers at the start of lines, as in `[2]`, name the servers that wrote them.
    /// They do only if they are small, rarely ambiguous, the commonest form of name, and on many lines.
    /// Otherwise those lines lose their writer.
    fn check_bare_writers(&mut self) {
        let writers = || self.lines.iter().filter_map(|line| line.writer);
        let bare = || writers().filter(|writer| writer.is_bare);
        let servers: BTreeSet<u64> = bare().map(|writer| writer.server).collect();
        let is_dense = servers
            .last()
            .is_some_and(|&last| last <= BARE_SERVERS_MAX as u64);
        let own_lines = self.lines.iter().filter(|line| !line.is_testers).count();
        let unrivalled = bare().filter(|writer| !writer.has_rival).count();
        if !is_dense
            || unrivalled * 100 < bare().count() * NEARLY_ALL_PERCENT
            || bare().count() * 2 <= writers().count()
            || bare().count() * 100 < own_lines * LOG_LINES_PERCENT
        {
            for line in &mut self.lines {
                line.writer = line.writer.filter(|writer| !writer.is_bare);
            }
        }
    }

    /// Returns the number of lines that name their writer.
    pub(super) fn named_lines(&self) -> usize {
        self.lines
            .iter()
            .filter(|line| line.writer.is_some())
            .count()
    }

    /// True if the text is a log: it names a test that has an outcome or servers' lines, or many of its lines
    /// begin with a time or a server. An article about Raft has times and servers too, but not at the start
    /// of many lines.
    pub(super) fn is_log(&self) -> bool {
        let has_events = self.has_events();
        let is_logged = |line: &&Line| {
            // Don't count JSON rows or short data lines, although they may have times too. The history reader
            // gives a better error for those.
            let text = line.said.text;
            let is_sentence = !text.starts_with('{') && text.split_whitespace().nth(2).is_some();
            line.stamp
                .is_some_and(|stamp| is_sentence && stamp.form != Form::Count { is_padded: false })
                || line.writer.is_some() && (line.stamp.is_some() || has_events)
        };
        let has_ended = self.test.has_passed || self.test.failed_at.is_some();
        self.test.name.is_some() && (has_ended || self.named_lines() > 0)
            || self.lines.iter().filter(is_logged).count() * 100
                > self.lines.len() * LOG_LINES_PERCENT
    }

    fn has_events(&self) -> bool {
        self.lines.iter().any(|line| {
            line.writer.is_some() && (line.said.claim.is_some() || line.said.has_request())
        })
    }

    /// Returns the server that wrote nearly all of the lines that name a writer, or `None` if no server did.
    pub(super) fn only_writer(&self) -> Option<u64> {
        let mut counts = BTreeMap::<u64, usize>::new();
        for writer in self.lines.iter().filter_map(|line| line.writer) {
            *counts.entry(writer.server).or_default() += 1;
        }
        let (server, count) = counts.into_iter().max_by_key(|&(_, count)| count)?;
        (count * 100 >= self.named_lines() * NEARLY_ALL_PERCENT).then_some(server)
    }

    /// True if more than a third of the lines begin with a server's name, so that this is how the log
    /// identifies its writers.
    pub(super) fn names_writers(&self) -> bool {
        self.named_lines() * 100 > self.lines.len() * LOG_LINES_PERCENT
    }

    pub(super) fn has_stamps(&self) -> bool {
        self.lines.iter().any(|line| line.stamp.is_some())
    }

    /// Returns the first and the last time of day, if the lines have those.
    pub(super) fn wall_span(&self) -> Option<Span> {
        let stamps = self.lines.iter().filter_map(|line| line.stamp);
        let times = stamps
            .filter(|stamp| matches!(stamp.form, Form::Wall { .. }))
            .map(|stamp| stamp.value);
        Some(Span::new(times.clone().min()?, times.max()?))
    }

    /// True if every timestamp on a line that names its writer is a time of day in whole seconds. Also true
    /// if there is no such timestamp.
    pub(super) fn has_whole_seconds(&self) -> bool {
        let mut stamps = self
            .lines
            .iter()
            .filter_map(|line| line.writer.and(line.stamp));
        stamps.all(|stamp| matches!(stamp.form, Form::Wall { .. }) && stamp.value % SECOND_US == 0)
    }

    /// True if the log has times of day, and none of them has decimals.
    pub(super) fn has_only_seconds(&self) -> bool {
        let mut stamps = self.lines.iter().filter_map(|line| line.stamp);
        self.has_stamps()
            && stamps.all(|stamp| {
                matches!(stamp.form, Form::Wall { .. }) && stamp.value % SECOND_US == 0
            })
    }

    pub(super) fn set_owner(&mut self, name: String) {
        self.owner = Some(name);
    }

    /// Adds the log's lines at these times, its faults and its failure to the draft. Returns the servers'
    /// statements about roles, terms and requests.
    pub(super) fn add_at(&self, draft: &mut Draft, times: &[u64]) -> Vec<Said<'a>> {
        let (mut said, mut incidents, mut lanes) = (Vec::new(), Vec::new(), BTreeMap::new());
        let owner = self.owner.as_ref().map(|name| (draft.node(name), name));
        for (line, &at_us) in self.lines.iter().zip(times) {
            let text = line.said.text;
            let read = match (owner, line.writer) {
                (Some((node, name)), _) => Some(Said::by(node, name, at_us, text)),
                (None, Some(Writer { server, .. })) => {
                    let node = *lanes.entry(server).or_insert_with(|| lane(draft, server));
                    Some(Said {
                        at_us,
                        node,
                        ..line.said
                    })
                }
                (None, None) => None,
            };
            draft.line(read.map(|said| said.node), at_us, time::past_wall(text));
            said.extend(read);
            // In a server's own file, “node 2 disconnected” is about one connection.
            let incident = line.incident.filter(|_| owner.is_none());
            incidents.extend(incident.map(|incident| Incident { at_us, ..incident }));
        }
        if self.groups.len() > 1 {
            draft.note("The lines may be of several Raft groups, so nothing is guessed from their wording.");
            said.clear();
        } else {
            if self.test.is_later {
                checks::remove_leftovers(draft, &mut said);
            }
            faults::add(draft, &incidents, &mut said);
        }
        if let Some(failure) = self.test.failure() {
            let at_us = times[failure.number];
            draft
                .report(at_us, &failure.title, &failure.what)
                .causes
                .extend(failure.cause);
        }
        said
    }

    /// Returns the server's state after each line of its own file.
    pub(super) fn terms(&self) -> impl Iterator<Item = Progress> {
        let name = self.owner.as_deref().unwrap_or_default();
        self.lines.iter().scan(0, move |highest, line| {
            let said = Said::by(0, name, 0, line.said.text);
            *highest = said.term.unwrap_or(0).max(*highest);
            Some(Progress {
                term: *highest,
                leads: said.claims_to_lead(),
            })
        })
    }

    pub(super) fn times(&self, draft: &mut Draft) -> Vec<u64> {
        // A line that names no server may begin with any number. So use its timestamp only if it has the same
        // format as those of the servers' lines.
        let named = || self.lines.iter().filter(|line| line.writer.is_some());
        let forms: BTreeSet<Form> = named().filter_map(|line| Some(line.stamp?.form)).collect();
        let is_stamped = named().filter(|line| line.stamp.is_some()).count() * 2 >= named().count();
        let has_names = self.owner.is_none() && named().next().is_some();
        let stamp = |line: &Line| {
            line.stamp.filter(|stamp| {
                let is_usual =
                    forms.contains(&stamp.form) && stamp.form != Form::Count { is_padded: false };
                !has_names || is_stamped && (line.writer.is_some() || is_usual)
            })
        };
        let stamps: Vec<_> = self.lines.iter().map(stamp).collect();
        let is_event = |line: &Line| {
            line.incident
                .is_some_and(|incident| incident.action != Action::Unclear)
                || line.writer.and(line.said.claim).is_some()
        };
        let events: Vec<usize> = (0..stamps.len())
            .filter(|&at| is_event(&self.lines[at]))
            .collect();
        stamps::times(draft, &stamps, &events, self.test.took_us)
    }
}

/// True if the numbers follow each other without a gap.
fn is_unbroken(servers: &BTreeSet<u64>) -> bool {
    let ends = servers.first().zip(servers.last());
    ends.is_none_or(|(first, last)| last - first < servers.len() as u64)
}

impl<'a> Line<'a> {
    fn read(text: &'a str, groups: &mut BTreeSet<u64>) -> Self {
        let Split { stamp, rest } = stamps::split(text);
        let mut line = Self {
            stamp,
            said: Said {
                text,
                ..Said::default()
            },
            ..Self::default()
        };
        line.is_testers = !stamp.is_some_and(|stamp| matches!(stamp.form, Form::Count { .. }))
            && go_test::is_testers(text);
        if line.is_testers {
            return line;
        }
        let body = writer::past_tags(rest);
        let spaced = words::spaced(body);
        let words: Vec<&str> = spaced.split_whitespace().collect();
        let has_variable = writer::has_test_variable(body);
        line.incident = faults::read(&words).filter(|_| !has_variable);
        groups.extend(words::group(&words).filter(|_| words.contains(&"leader")));
        let tags = &rest[..rest.len() - body.len()];
        line.writer = writer::find(&words).filter(|writer| !writer.is_value(tags, &words));
        // A line such as `leader2 is 0` begins with a variable of the test.
        line.writer
            .take_if(|_| has_variable && matches!(words[..], ["leader", "1" | "2" | "3", ..]));
        if let Some(writer) = line.writer {
            line.may_be_index = writer.may_be_index(&words);
            line.said = Said::read(text, &words, Some(writer.server), writer.length);
            groups.extend(line.said.claim.and(words::group(&words)));
        }
        line
    }
}
