//! Separates the Raft groups of a log, and keeps one of them.
//!
//! A group is known by a tag on its lines, or as a set of members that name only each other. Groups that share their
//! ids and have no tags can't be separated, and the log is refused.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::Role;

use super::etcd::is_unique;
use super::lines::{Log, StatedLine};
use super::parts::{self, Part};
use super::statement::{Event, Statement, group_of};
use crate::draft::{Draft, Rules};
use crate::text::listed;
use crate::{Form, ImportError};

/// Checks each Raft group of a log against Raft's rules. If there are several, keeps only the lines of the one
/// with the worst result, or else with the most election wins, and says so in a note.
pub(super) fn keep_one(log: &mut Log, draft: &mut Draft) {
    inherit_tags(log);
    let has_tags = log.statements().any(|it| it.statement.group.is_some());
    let mut tagged: BTreeMap<&Option<String>, Part> = BTreeMap::new();
    for (index, line) in log.lines.iter().enumerate() {
        if let Some(statement) = line.statement.as_deref().filter(|it| it.author.is_some()) {
            tagged.entry(&statement.group).or_default().push(index);
        }
    }
    let mut worst = Part::new();
    for group in tagged.into_values() {
        let (rules, part) = parts::check(log, group, draft.form);
        if rules.is_worse_than(&draft.rules) {
            (draft.rules, worst) = (rules, part);
        }
    }
    let worst_group = worst
        .first()
        .and_then(|&index| log.lines[index].statement.as_ref());
    let mut wanted = worst_group.map(|statement| statement.group.clone());
    match draft.rules {
        Rules::Broken => keep_part(log, &worst, draft),
        // The report shows state reports as they were judged, which is without the guess.
        Rules::InDoubt(_) if draft.form == Form::StateReports => {}
        _ => {
            tag_disjoint_sets(log);
            wanted.take_if(|group| group.is_none());
        }
    }
    let mut activity: BTreeMap<Option<String>, (usize, usize)> = BTreeMap::new();
    for StatedLine { statement, .. } in log.statements().filter(|it| it.statement.author.is_some())
    {
        let (wins, statements) = activity.entry(statement.group.clone()).or_default();
        *wins += usize::from(statement.event == Event::Becomes(Role::Leader));
        *statements += 1;
    }
    let mut groups: Vec<_> = activity.keys().collect();
    groups.sort_by_key(|&group| Reverse((wanted.as_ref() == Some(group), activity[group])));
    let [shown, others @ ..] = &groups[..] else {
        return;
    };
    if others.is_empty() {
        return;
    }
    let name = |group: &Option<String>| {
        let untagged = log.statements().filter(|it| it.statement.group.is_none());
        let first = || {
            untagged
                .filter_map(|it| it.statement.author.as_deref())
                .min()
                .unwrap_or_default()
        };
        group
            .clone()
            .unwrap_or_else(|| format!("the group of {}", first()))
    };
    let other_names: Vec<String> = others.iter().map(|group| name(group)).collect();
    let reason = match wanted {
        Some(_) => "that seems to break a rule",
        None => "with the most recognised elections",
    };
    draft.note(format!(
        "The lines were divided into groups, which may be Raft groups or runs. Only one {reason} \
         is shown: {}. Left out: {}. To see another group, give only its lines.",
        name(shown),
        listed(&other_names.iter().map(String::as_str).collect::<Vec<_>>())
    ));
    let writers = |is_shown: bool| -> BTreeSet<usize> {
        let statements = log.statements().filter(|it| it.statement.author.is_some());
        let statements = statements.filter(|it| (it.statement.group == **shown) == is_shown);
        statements.map(|it| it.line.writer).collect()
    };
    let (of_shown, of_others) = (writers(true), writers(false));
    log.lines.retain(|line| match &line.statement {
        Some(statement) if statement.author.is_some() => statement.group == **shown,
        _ if !of_others.contains(&line.writer) => true,
        // If the log has group tags, each log source is one process, so its untagged lines concern all its
        // groups. Keep those, and the lines of the shown group.
        _ if has_tags && of_shown.contains(&line.writer) => {
            group_of(&line.text).is_none_or(|group| Some(group) == **shown)
        }
        _ => false,
    });
}

/// Removes the statements of a part's group that are not in the part, and the lines that follow each of them in
/// its log source, up to the next statement.
fn keep_part(log: &mut Log, part: &[usize], draft: &mut Draft) {
    let first = parts::statements(log, part).next();
    let group = first.and_then(|(_, stated)| stated.statement.group.clone());
    let count = log.lines.len();
    let mut is_kept = vec![true; log.writers.len()];
    let lines = std::mem::take(&mut log.lines).into_iter().enumerate();
    for (index, line) in lines {
        if let Some(statement) = line.statement.as_deref().filter(|it| it.author.is_some()) {
            is_kept[line.writer] = statement.group != group || part.binary_search(&index).is_ok();
        }
        if is_kept[line.writer] {
            log.lines.push(line);
        }
    }
    if log.lines.len() < count {
        draft.note(
            "The log may mix several clusters or runs. Only a part that breaks a rule by itself is shown.",
        );
    }
}

/// Gives each untagged statement the group tag of its author, or drops the statement if the author is in
/// several groups. raft-rs before 0.6 leaves the tag out of some statements.
fn inherit_tags(log: &mut Log) {
    let mut tags: BTreeMap<Option<String>, BTreeSet<String>> = BTreeMap::new();
    for StatedLine { statement, .. } in log.statements() {
        if let Some(group) = &statement.group {
            tags.entry(statement.author.clone())
                .or_default()
                .insert(group.clone());
        }
    }
    for line in &mut log.lines {
        if let Some(statement) = line
            .statement
            .as_mut()
            .filter(|found| found.group.is_none())
            && let Some(groups) = tags.get(&statement.author)
        {
            statement.group = groups.first().cloned();
            line.statement.take_if(|_| groups.len() > 1);
        }
    }
}

/// Tags each statement that has no group tag with its author's set, if the members form several.
fn tag_disjoint_sets(log: &mut Log) {
    let statements = log
        .lines
        .iter()
        .filter_map(|line| line.statement.as_deref());
    let sets = disjoint_sets(statements);
    for line in &mut log.lines {
        if let Some(statement) = line.statement.as_mut().filter(|it| it.group.is_none()) {
            let set = statement
                .author
                .as_ref()
                .and_then(|author| sets.get(author));
            statement.group = set.map(|set| format!("the group of {set}"));
        }
    }
}

/// Infers Raft groups from statements without a group tag. If their members form several unconnected sets that each
/// elect their own leaders, maps each member to the first member of its set. Otherwise the map is empty.
pub(super) fn disjoint_sets<'a>(
    statements: impl Iterator<Item = &'a Statement> + Clone,
) -> BTreeMap<String, String> {
    let statements = statements.filter(|statement| statement.group.is_none());
    let mut neighbours: BTreeMap<&String, BTreeSet<&String>> = BTreeMap::new();
    for statement in statements.clone() {
        let mut members = statement.author.iter().chain(&statement.peers);
        let Some(first) = members.next() else {
            continue;
        };
        neighbours.entry(first).or_default().extend(members.clone());
        for member in members {
            neighbours.entry(member).or_default().insert(first);
        }
    }
    let mut sets: BTreeMap<String, String> = BTreeMap::new();
    for &first in neighbours.keys() {
        let mut reached = vec![first];
        while let Some(member) = reached.pop() {
            if !sets.contains_key(member) {
                sets.insert(member.clone(), first.clone());
                reached.extend(&neighbours[member]);
            }
        }
    }
    // A member that mentions no other member need not be a group of its own, since its log may just be
    // incomplete. So split the log only if two sets each have a winner with peers, or if two sets win the
    // same term.
    let (mut with_peers, mut winners) = (BTreeSet::new(), BTreeMap::new());
    let mut shares_a_term = false;
    for statement in statements {
        let Some(winner) = winner(statement) else {
            continue;
        };
        let term = statement.term;
        let set = &sets[winner];
        if neighbours[winner].iter().any(|peer| *peer != winner) {
            with_peers.insert(set);
        }
        shares_a_term |= term.is_some() && *winners.entry(term).or_insert(set) != set;
    }
    if with_peers.len() < 2 && !shares_a_term {
        sets.clear();
    }
    sets
}

/// Returns the member that leads according to a statement.
pub(super) fn winner(statement: &Statement) -> Option<&String> {
    match statement.event {
        Event::Becomes(Role::Leader) => statement.author.as_ref(),
        Event::NamesLeader => statement.peers.first(),
        _ => None,
    }
}

/// Returns an error if the log can't come from a single Raft group: a member's term falls without a restart,
/// or a term is won twice. The lines must be sorted.
///
/// A term that is won twice is no error if the second winner has started since the first win, or if it is another
/// member and has a unique id. [`parts::check`] gives the verdict on those.
pub(super) fn check_is_one(log: &Log, draft: &mut Draft) -> Result<(), ImportError> {
    const CAUSE: &str = "So the log seems to mix several Raft groups or runs, which could not be \
                         separated; give the lines of one group";
    // For each member: its term, and when it last started.
    let mut members: BTreeMap<&String, (u64, Option<u64>)> = BTreeMap::new();
    let mut wins = BTreeMap::new();
    for StatedLine { line, statement } in log.statements() {
        let Some(author) = &statement.author else {
            continue;
        };
        let (latest_term, started_us) = members.entry(author).or_default();
        let term = match (statement.event, statement.term) {
            (Event::Starts, _) => {
                (*latest_term, *started_us) = (0, Some(line.at_us));
                continue;
            }
            (Event::Becomes(_), Some(term)) => term,
            _ => continue,
        };
        if term < *latest_term {
            let fall = format!(
                "{author} goes from term {latest_term} back to term {term}, and no restart was \
                 recognised"
            );
            return Err(log.error(line, &format!("{fall}. {CAUSE}")));
        }
        *latest_term = term;
        if statement.event != Event::Becomes(Role::Leader) {
            continue;
        }
        let Some((first, first_us)) = wins.insert(term, (author, line.at_us)) else {
            continue;
        };
        let twice = format!("term {term} is won twice, by {first} and then by {author}");
        if *started_us > Some(first_us) {
            draft.note(format!(
                "After a start, {twice}. The log may have several runs, or members may have lost \
                 their data."
            ));
        } else if first == author || !is_unique(author) {
            return Err(log.error(line, &format!("{twice}. {CAUSE}")));
        }
    }
    Ok(())
}
