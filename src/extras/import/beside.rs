//! Combines the logs of replicas and the history of their clients into one run. The logs show leaders and
//! lost messages, and the history shows wrong answers.

use raftarium_judge::run::Clock;

use super::draft::{Draft, Rules};
use super::text::Text;
use super::{Form, Reader, dialects, first_reading, maelstrom, prose, rows, time};

/// Completes a run from the unread files: if the draft is a client history, adds the replicas' logs, and if
/// it is an etcd trace, adds the client history. If their clocks can't be matched, the draft only gets a
/// note.
pub(super) fn complete(mut draft: Draft, unread: &mut [Text]) -> Draft {
    let readers: &[Reader] = match draft.form {
        Form::History => &[dialects::read, prose::read],
        Form::EtcdTrace => &[rows::read, maelstrom::read],
        _ => return draft,
    };
    let mut other = match first_reading(readers, of_same_run(&draft, unread)) {
        Ok(Some(other)) => other,
        Ok(None) => return draft,
        Err(error) => {
            draft.note(error.to_string());
            return draft;
        }
    };
    let is_history = draft.form == Form::History;
    let (logs, history) = if is_history {
        (&mut other, &mut draft)
    } else {
        (&mut draft, &mut other)
    };
    if history.form != Form::History {
        return draft;
    }
    let shift_us = match fit(logs, history) {
        Ok(us) => us,
        Err(why) => {
            if other.rules == Rules::Broken {
                draft = other;
            } else {
                draft.rules = other.rules;
            }
            draft.note(format!(
                "The logs and the history are not shown together: {why}."
            ));
            return draft;
        }
    };
    let (mut logs, mut history) = if is_history {
        (other, draft)
    } else {
        (draft, other)
    };
    for us in history.times() {
        *us = us.saturating_add_signed(shift_us);
    }
    logs.take_clients(history);
    logs
}

/// Returns the unread files that belong to the draft's run. That is all of them, unless one has the same file
/// name as the draft's first file. Then each run is assumed to have its own folder, and only the files in the
/// draft's folder are returned.
fn of_same_run<'a, 'b>(draft: &Draft, unread: &'a mut [Text<'b>]) -> &'a [Text<'b>] {
    let path = draft.files.first().map_or("", String::as_str);
    let (folder, name) = path.split_at(path.rfind('/').map_or(0, |at| at + 1));
    let has_others = unread.iter().any(|it| it.file_name() == name);
    let is_apart = |it: &Text| has_others && it.name.strip_suffix(it.file_name()) != Some(folder);
    unread.sort_by_key(is_apart);
    &unread[..unread.partition_point(|it| !is_apart(it))]
}

/// Returns the shift that converts the history's times to the clock of the logs, or the reason why there is
/// none.
fn fit(logs: &mut Draft, history: &mut Draft) -> Result<i64, &'static str> {
    const APART: &str = "their times don't overlap. Write both by one clock, best the time of day";
    if history.lanes.keys().any(|key| !key.is_client) {
        return Err("the history names replicas, and the logs may have other names for them");
    }
    let span = |it: &mut Draft| it.span().filter(|_| it.run.clock == Clock::Real);
    let (logged, asked) = span(logs)
        .zip(span(history))
        .ok_or("both need times with a unit")?;
    if logged.from_us.min(asked.from_us) < time::DAY_US {
        if !logged.overlaps(asked) {
            return Err(APART);
        }
        logs.note("The logs and the history are taken to count their times from the same moment.");
        return Ok(0);
    }
    let shift_us = time::zone_shift(asked, logged).ok_or(APART)?;
    logs.note(
        match shift_us.unsigned_abs() % time::DAY_US / (60 * time::SECOND_US) {
            0 => "The logs and the history are put together by the time of day.".into(),
            minutes => format!(
                "The times of the logs and the history differ by {minutes} minutes. That is taken \
                 for a time zone: make sure that both are of the same run."
            ),
        },
    );
    Ok(shift_us)
}
