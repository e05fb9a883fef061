//! Validates conditions before they are set on a world.

use raftarium_input::plain::echo;
use raftarium_raft::ReplicaId;

use super::actions::check_name;
use super::{Goal, InSync};
use crate::property;
use crate::scenario::action::Target;
use crate::scenario::{Scenario, ScenarioError, StoryEvent};

/// The maximum total number of conditions in goals that are set together.
const CONDITIONS_MAX: usize = 256;
/// The maximum nesting depth of conditions.
const DEPTH_MAX: usize = 16;

type Valid = Result<(), ScenarioError>;

/// Validates goals that are set together.
pub struct Check {
    /// The number of replicas in the world that the goals are for.
    replicas: u16,
    by_hand: bool,
    /// The number of further conditions that are allowed.
    left: usize,
}

fn fault(path: &str, fault: impl Into<String>) -> Valid {
    Err(ScenarioError::new(path, fault))
}

impl Check {
    /// Creates a validator for a world of this scenario.
    pub fn new(scenario: &Scenario) -> Self {
        Self {
            replicas: scenario.total(),
            by_hand: scenario.by_hand,
            left: CONDITIONS_MAX,
        }
    }

    /// Checks that a goal is valid for the world.
    ///
    /// # Errors
    /// Returns the first error found: a condition with no main field or with two, a qualifying field without
    /// its main field, an unknown name or replica, or too many conditions.
    pub fn goal(&mut self, goal: &Goal) -> Valid {
        self.condition(goal, DEPTH_MAX)
    }

    fn condition(&mut self, goal: &Goal, depth: usize) -> Valid {
        if self.left == 0 {
            return fault(
                "",
                format!("there are more than {CONDITIONS_MAX} conditions"),
            );
        }
        if depth == 0 {
            let deep = format!("conditions are nested more than {DEPTH_MAX} deep");
            return fault("", deep);
        }
        self.left -= 1;
        one_thing(goal)?;
        self.values(goal)?;
        if self.by_hand && goal.hold.is_some() {
            return fault("hold", "no time passes between the moves of a run by hand");
        }
        for (name, parts) in [("all", &goal.all), ("any", &goal.any), ("then", &goal.then)] {
            let Some(parts) = parts else { continue };
            if parts.is_empty() {
                return fault(name, "needs at least one condition");
            }
            for (number, part) in parts.iter().enumerate() {
                let faulty = |error: ScenarioError| error.within(format_args!("{name}[{number}]"));
                self.condition(part, depth - 1).map_err(faulty)?;
            }
        }
        for (name, part) in [("not", &goal.not), ("hold", &goal.hold)] {
            if let Some(part) = part {
                let faulty = |error: ScenarioError| error.within(name);
                self.condition(part, depth - 1).map_err(faulty)?;
            }
        }
        Ok(())
    }

    /// Checks that the replicas and names in a condition exist, and that its writes are well formed.
    fn values(&self, goal: &Goal) -> Valid {
        for (path, target, named) in [
            ("leader", goal.leader, Target::Any),
            ("replica", goal.replica, Target::Any),
            ("longer_than", goal.longer_than, Target::Leader),
        ] {
            match target {
                Some(Target::Replica(id)) => self.replicas(path, &[id])?,
                Some(other) if other != named => {
                    let message =
                        format!("must be a replica's number or \"{named}\", not \"{other}\"");
                    return fault(path, message);
                }
                _ => {}
            }
        }
        if let Some(InSync::These(ids)) = &goal.in_sync {
            self.replicas("in_sync", ids)?;
        }
        self.replicas("members", goal.members.as_deref().unwrap_or_default())?;
        for (path, write) in [
            ("write", &goal.write),
            ("has", &goal.has),
            ("lacks", &goal.lacks),
        ] {
            if let Some(write) = write
                && !write.contains('=')
            {
                let message = format!("must be a put such as \"x=1\", not \"{}\"", echo(write));
                return fault(path, message);
            }
        }
        if let Some(StoryEvent::Arrived { .. }) = goal.event {
            return fault("event", "only a step can wait for a message, in its `on`");
        }
        if let Some(name) = &goal.did {
            check_name("did", name)?;
        }
        if let Some(name) = &goal.broken
            && name != "any"
        {
            property::check_name(name, "`any`, ").map_err(|e| e.within("broken"))?;
        }
        Ok(())
    }

    fn replicas(&self, path: &str, ids: &[ReplicaId]) -> Valid {
        match ids.iter().find(|id| !(1..=self.replicas).contains(&id.0)) {
            Some(id) => fault(
                path,
                format!("there is no replica {}, only 1 to {}", id.0, self.replicas),
            ),
            None => Ok(()),
        }
    }
}

/// Checks that a condition has exactly one main field, and that all its other fields qualify that field.
fn one_thing(goal: &Goal) -> Valid {
    let about_event = goal.event.is_some() || goal.did.is_some();
    let mut said = None;
    for (name, given) in [
        ("leaders", goal.leaders.is_some()),
        ("leader", goal.leader.is_some()),
        ("running", goal.running.is_some()),
        ("replica", goal.replica.is_some() && !about_event),
        ("in_sync", goal.in_sync.is_some()),
        ("write", goal.write.is_some()),
        ("event", goal.event.is_some()),
        ("did", goal.did.is_some()),
        ("broken", goal.broken.is_some()),
        ("all", goal.all.is_some()),
        ("any", goal.any.is_some()),
        ("not", goal.not.is_some()),
        ("then", goal.then.is_some()),
        ("hold", goal.hold.is_some()),
    ] {
        if !given {
            continue;
        }
        if let Some(other) = said {
            let message =
                format!("a condition can't have both `{other}` and `{name}`: put them into `all`");
            return fault("", message);
        }
        said = Some(name);
    }
    let Some(said) = said else {
        let message = "is empty: it needs one of `leaders`, `leader`, `running`, `replica`, `in_sync`, \
         `write`, `event`, `did`, `broken`, `all`, `any`, `not`, `then`, `hold`";
        return fault("", message);
    };
    let mut more = false;
    for (name, of, given) in [
        ("is", "replica", goal.is.is_some()),
        ("log", "replica", goal.log.is_some()),
        ("commit", "replica", goal.commit.is_some()),
        ("skips_term", "replica", goal.skips_term.is_some()),
        ("has", "replica", goal.has.is_some()),
        ("lacks", "replica", goal.lacks.is_some()),
        ("members", "replica", goal.members.is_some()),
        ("longer_than", "replica", goal.longer_than.is_some()),
        ("client_entry", "in_sync", goal.client_entry.is_some()),
        ("taken", "write", goal.taken.is_some()),
        ("on", "write", goal.on.is_some()),
        ("copies", "write", goal.copies.is_some()),
        ("committed", "write", goal.committed.is_some()),
        ("acknowledged", "write", goal.acknowledged.is_some()),
        ("client", "event", goal.client.is_some()),
        ("times", "event", goal.times.is_some()),
        ("within_us", "event", goal.within_us.is_some()),
        ("for_us", "hold", goal.for_us.is_some()),
    ] {
        if given && of != said {
            return fault(
                name,
                format!("belongs with `{of}`, but this condition has `{said}`"),
            );
        }
        more |= given;
    }
    match said {
        "replica" | "write" if !more => fault(
            said,
            format!("needs another field that says what must be true of the {said}"),
        ),
        "hold" if !more => fault("", "missing field `for_us`"),
        _ => Ok(()),
    }
}
