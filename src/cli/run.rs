//! `raftarium run`: a scenario or a link without a page, and what happens in it.

use std::io::Write;
use std::path::PathBuf;
use std::thread;

use clap::{ArgGroup, Args};
use raftarium::adversary::{Case, End};
use raftarium::document::Document;
use raftarium::raft::NUMBER_MAX;
use raftarium::sim::notice::Notice;
use raftarium::sim::{Recording, Timeline, World};
use raftarium::text::{event, seconds};

use super::source::{AFTER_US, Chosen};
use super::{
    Exit, Fault, SEED_MAX, breaks, differs, differs_from_us, number_in, tell_broken, write_json,
};

/// How long to run if nothing else is said.
pub(super) const UNTIL_US: u64 = 10_000_000;

#[derive(Args)]
#[command(group = ArgGroup::new("what").args(["file", "shipped"]).required(true))]
pub(super) struct Options {
    /// The file of a scenario, a recording, a run of the adversary, or a test file of the course; a link,
    /// whole or its fragment; or the name of a shipped scenario; `-` for the standard input.
    file: Option<PathBuf>,
    /// Run a shipped scenario by its name instead of a file.
    #[arg(long, value_name = "NAME")]
    shipped: Option<String>,
    /// The seed; by default that of the scenario, or 1.
    #[arg(long, value_parser = number_in(0..=SEED_MAX))]
    seed: Option<u64>,
    /// How long to run, in seconds of virtual time; by default 10, or up to the moment that a link
    /// shows.
    #[arg(long, value_name = "SECONDS", value_parser = microseconds)]
    until: Option<u64>,
    /// Print everything as JSON, one value per line: notices first, then the view with the digest.
    #[arg(long)]
    json: bool,
}

pub(super) fn run(options: &Options, out: &mut impl Write) -> Result<Exit, Fault> {
    let chosen = Chosen::read(options.file.as_deref(), options.shipped.as_deref())?;
    let (recording, case, until) = plan(&chosen, options)?;
    let (scenario, seed) = (&recording.scenario, recording.seed);
    if !options.json {
        writeln!(out, "{} (seed {seed})", scenario.title)?;
        for flaw in recording.flaws() {
            writeln!(out, "FLAWED, {}: {}", flaw.name(), flaw.story())?;
            if scenario.flaw == Some(flaw)
                && let Some(why) = recording.beginning().ok().and_then(|it| it.idle_flaw())
            {
                writeln!(out, "It makes no difference with these settings: {why}.")?;
            }
        }
    }
    // A world knows only some of the properties. `replay` has all of them checked, and so it is here,
    // beside what is told.
    let judged = thread::spawn(move || case.replay(|_| ()).map(|(failure, _)| failure));
    let mut timeline = Timeline::follow(recording).map_err(|error| chosen.fault(error))?;
    let is_due = |timeline: &Timeline| {
        let due = timeline.next_due();
        due.is_some_and(|due| due.at_us <= until) && timeline.world().violation().is_none()
    };
    while is_due(&timeline) {
        timeline.step().map_err(|error| chosen.fault(error))?;
        for notice in timeline.take_notices() {
            tell(&notice, options.json, out)?;
        }
    }
    timeline.advance(until);
    let failure = judged.join().expect("a panic of a world is a failure");
    let failure = failure.map_err(|error| chosen.fault(error))?;
    let world = timeline.world();
    if options.json {
        write_json(
            &serde_json::json!({
                "seed": seed,
                "digest": format!("{:016x}", world.digest()),
                "failure": failure,
                "view": world.view(),
            }),
            out,
        )?;
    } else {
        if let Some(failure) = &failure {
            writeln!(out, "\n{}", breaks(failure))?;
        }
        tell_broken(world, out)?;
        summarize(world, out)?;
        if let Some(differs_us) = differs_from_us(&timeline) {
            writeln!(out, "{}", differs(differs_us))?;
        }
    }
    Ok(Exit::after(failure.as_ref(), world))
}

/// What is to be run, as it is told and as it is checked, and the end of the telling.
fn plan(chosen: &Chosen, options: &Options) -> Result<(Recording, Case, u64), Fault> {
    let (document, wrong) = (&chosen.document, |error| chosen.fault(error));
    let mut case = document.clone().into_case(AFTER_US).map_err(wrong)?;
    let mut until = match document {
        Document::Recording(_) | Document::Case(_) => case.end.at_us,
        _ => UNTIL_US,
    };
    let mut recording = match document {
        Document::Link(shared) => shared.recording.clone(),
        other => other.clone().into_recording().map_err(wrong)?,
    };
    chosen.reseed(&mut recording, options.seed)?;
    case.recording.seed = recording.seed;
    if let Some(until_us) = options.until {
        case.end = End {
            events: u64::MAX,
            at_us: until_us,
            rest: None,
        };
        until = until_us;
    } else if let Some(shown) = recording.shown.filter(|shown| shown.events > 0) {
        until = shown.at_us;
    }
    Ok((recording, case, until))
}

/// Seconds with up to six decimals, as whole microseconds.
pub(super) fn microseconds(text: &str) -> Result<u64, String> {
    let (seconds, decimals) = text.split_once('.').unwrap_or((text, ""));
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if seconds.is_empty() || decimals.len() > 6 || !digits(seconds) || !digits(decimals) {
        return Err("write seconds such as 10 or 2.5, with six decimals at most".into());
    }
    let microseconds = format!("{seconds}{decimals:0<6}").parse().ok();
    microseconds
        .filter(|&microseconds| microseconds <= NUMBER_MAX)
        .ok_or_else(|| "that is too long".into())
}

fn tell(notice: &Notice, json: bool, out: &mut impl Write) -> Result<(), Fault> {
    if json {
        return write_json(notice, out);
    }
    if let Some(said) = event(&notice.what) {
        writeln!(out, "{:>12}  {said}", seconds(notice.at_us))?;
    }
    Ok(())
}

fn summarize(world: &World, out: &mut impl Write) -> Result<(), Fault> {
    let view = world.view();
    let counters = view.counters;
    writeln!(out)?;
    let leader = view.replicas.iter().find(|it| Some(it.id) == view.leader);
    for replica in &view.replicas {
        // One that was removed while it was away does not know that itself.
        let is_out = leader.is_some_and(|it| {
            let members = &it.membership;
            let all = [&members.voters, &members.outgoing, &members.learners];
            all.iter().all(|ids| !ids.contains(&replica.id))
        });
        writeln!(
            out,
            "{} {}, {}, term {}, log to {}, committed {}, {} keys{}",
            replica.id,
            replica.status,
            replica.role,
            replica.term,
            replica.log.last_index,
            replica.commit_index,
            replica.keys,
            if is_out { ", not a member" } else { "" },
        )?;
    }
    writeln!(
        out,
        "{} events in {}: {} elections won, {} entries committed, {} operations answered",
        view.events,
        seconds(view.now_us),
        counters.elections_won,
        counters.committed_entries,
        counters.answered_operations,
    )?;
    writeln!(
        out,
        "{} messages between replicas, {} with clients, {} of them lost",
        counters.replica_messages, counters.client_messages, counters.lost_messages,
    )?;
    writeln!(out, "digest {:016x}", world.digest())?;
    Ok(())
}
#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seconds_are_read_without_rounding() {
        assert_eq!(microseconds("10"), Ok(10_000_000));
        assert_eq!(microseconds("0.000001"), Ok(1));
        assert_eq!(microseconds("2.5"), Ok(2_500_000));
        for text in ["", ".5", "-1", "1e3", "1.0000001", "9999999999999", "+1"] {
            assert!(microseconds(text).is_err(), "{text}");
        }
    }
}
