//! The wire numbers of a link's contents other than the scenario and the actions. A number is never reused.

use raftarium_raft::ReplicaId;
use raftarium_sim::action::Action;
use raftarium_sim::scenario::Scenario;
use raftarium_sim::{Moment, ShownMoment};

use super::bytes::{Form, Key, Reader, Stopped, Wire, WireError, Writer, choice, record};
use super::column::Column;
use super::origin::{Origin, Shipped};
use super::usual::{Usual, usual};
use crate::link::view::{SharedHappened, SharedLogs, SharedSubject, SharedView, Span};

/// The complete contents of a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::link) struct Said {
    pub(in crate::link) behaviour: u32,
    pub(in crate::link) origin: Origin,
    pub(in crate::link) scenario: Scenario,
    pub(in crate::link) seed: u64,
    pub(in crate::link) lines: Vec<Line>,
    pub(in crate::link) shown: Option<ShownMoment>,
    pub(in crate::link) view: SharedView,
    pub(in crate::link) rules: Vec<NamedRule>,
}

/// A further rule. It is stored by its name, so that a new variant needs no number.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::link) struct NamedRule {
    pub(in crate::link) name: String,
    pub(in crate::link) replica: Option<ReplicaId>,
}

record!(NamedRule, "a part of a rule" { 1: name, 2: replica });

/// The fields of [`Said`]: 1 behaviour, 2 the shipped scenario's name, 3 its digest, 4 how the
/// scenario differs from it (or from the usual one), 5 seed, 6 lines, 7 shown, 8 view, 9 further rules.
impl Said {
    pub(in crate::link) fn write(&self) -> Vec<u8> {
        let mut out = Writer::default();
        let Self {
            behaviour,
            origin,
            scenario,
            seed,
            lines,
            shown,
            view,
            rules,
        } = self;
        out.field(1, behaviour, &0);
        if let Some(Shipped { name, digest, .. }) = &origin.shipped {
            out.field(2, name, &String::new());
            out.field(3, digest, &0);
        }
        out.field(4, scenario, origin.scenario());
        out.field(5, seed, &0);
        out.field(6, lines, &Vec::new());
        out.field(7, shown, &Usual::usual());
        out.field(8, view, &Usual::usual());
        out.field(9, rules, &Vec::new());
        out.into_bytes()
    }

    /// Reads the contents of a link. `find` looks up a shipped scenario by its name and digest.
    pub(in crate::link) fn read<E: From<WireError>>(
        from: &mut Reader<'_>,
        mut find: impl FnMut(&str, u32) -> Result<Origin, E>,
    ) -> Result<Self, E> {
        let reading = from.reading;
        let why = |Stopped| E::from(reading.error());
        let (mut name, mut digest) = (String::new(), 0);
        let mut origin = None;
        let mut said = Self {
            behaviour: 0,
            origin: Origin::usual(),
            scenario: Scenario::usual(),
            seed: 0,
            lines: Vec::new(),
            shown: None,
            view: Usual::usual(),
            rules: Vec::new(),
        };
        loop {
            let key = from.key().map_err(why)?;
            // The origin must be resolved before the scenario is read, because the scenario is stored
            // relative to it.
            if origin.is_none() && key.is_none_or(|it| it.number > 3) {
                let found = match name.as_str() {
                    "" => Origin::usual(),
                    name => find(name, digest)?,
                };
                said.scenario = found.scenario().clone();
                origin = Some(found);
            }
            let Some(key) = key else {
                break;
            };
            let read = match key.number {
                1 => from.field(key, &mut said.behaviour),
                2 => from.field(key, &mut name),
                3 => from.field(key, &mut digest),
                4 => from.field(key, &mut said.scenario),
                5 => from.field(key, &mut said.seed),
                6 => from.field(key, &mut said.lines),
                7 => from.field(key, &mut said.shown),
                8 => from.field(key, &mut said.view),
                9 => from.field(key, &mut said.rules),
                number => from.unknown("a part", number),
            };
            read.map_err(why)?;
        }
        said.origin = origin.unwrap_or_else(Origin::usual);
        Ok(said)
    }
}

/// A branch. Its interventions are stored in columns, so that similar numbers are adjacent and compress
/// better.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::link) struct Line {
    /// The index of the parent branch. The first branch has no parent, and has 0 here.
    pub(in crate::link) parent: u32,
    pub(in crate::link) left_at: Moment,
    pub(in crate::link) name: String,
    pub(in crate::link) end: Option<Moment>,
    /// For each intervention, the number of events since the previous one, or since the start of the branch
    /// for the first.
    pub(in crate::link) events: Column,
    /// For each intervention, the microseconds since the previous one, or since the start of the branch for
    /// the first.
    pub(in crate::link) times_us: Column,
    pub(in crate::link) actions: Vec<Action>,
    /// The digest after each action. The list may be shorter than `actions`.
    pub(in crate::link) digests: Digests,
    /// For each intervention, 1 if it comes from the same press as the previous one, and otherwise 0. Empty
    /// if none does.
    pub(in crate::link) same_press: Column,
    /// For each intervention, 1 if the scenario's test has made it, and otherwise 0. Empty if the test has
    /// made none.
    pub(in crate::link) by_test: Column,
}

record!(Line, "a part of a branch" {
    1: parent,
    2: left_at,
    3: name,
    4: end,
    5: events,
    6: times_us,
    7: actions,
    8: digests,
    9: same_press,
    10: by_test,
});

record!(Moment, "a part of a moment" { 1: events, 2: at_us });

record!(ShownMoment, "a part of the shown moment" { 1: branch, 2: events, 3: at_us, 4: digest });

/// The lowest eight bits of the world's digest after each action, one byte per action.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::link) struct Digests(pub(in crate::link) Vec<u8>);

impl Wire for Digests {
    const FORM: Form = Form::Bytes;

    fn write(&self, _: &Self, out: &mut Writer) {
        out.0.extend_from_slice(&self.0);
    }

    fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped> {
        std::mem::take(&mut from.bytes).clone_into(&mut self.0);
        Ok(())
    }
}

/// Unknown fields from a newer version are skipped, because the view does not affect the run.
impl Wire for SharedView {
    const FORM: Form = Form::Bytes;

    fn write(&self, usual: &Self, out: &mut Writer) {
        let Self {
            paused,
            speed_ppm,
            tab,
            selection,
            span,
            compared,
            logs,
            sight,
            happened,
        } = self;
        out.field(1, paused, &usual.paused);
        out.field(2, speed_ppm, &usual.speed_ppm);
        out.field(3, tab, &usual.tab);
        out.field(4, selection, &usual.selection);
        out.field(5, span, &usual.span);
        out.field(6, compared, &usual.compared);
        out.field(7, logs, &usual.logs);
        out.field(8, sight, &usual.sight);
        out.field(9, happened, &usual.happened);
    }

    fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped> {
        while let Some(key) = from.key()? {
            match key.number {
                1 => known(&mut self.paused, key, from)?,
                2 => known(&mut self.speed_ppm, key, from)?,
                3 => known(&mut self.tab, key, from)?,
                4 => known(&mut self.selection, key, from)?,
                5 => known(&mut self.span, key, from)?,
                6 => known(&mut self.compared, key, from)?,
                7 => known(&mut self.logs, key, from)?,
                8 => known(&mut self.sight, key, from)?,
                9 => known(&mut self.happened, key, from)?,
                _ => from.skip(key)?,
            }
        }
        Ok(())
    }
}

/// Reads a field, but ignores it if it contains something that this version does not know.
fn known<T: Wire>(place: &mut T, key: Key, from: &mut Reader<'_>) -> Result<(), Stopped> {
    let mut value = T::usual();
    match from.field(key, &mut value) {
        Ok(()) => *place = value,
        Err(Stopped) if matches!(from.reading.error(), WireError::Unknown { .. }) => {}
        Err(Stopped) => return Err(Stopped),
    }
    Ok(())
}

choice!(SharedSubject, "a kind of selection" {
    0: Replica { 1: id },
    1: Message { 1: id },
    2: Client { 1: id },
    3: Link { 1: from, 2: to },
    4: Entry { 1: replica, 2: index },
});

record!(SharedLogs, "a setting of the log view" { 1: first, 2: zoom_percent, 3: row });

record!(SharedHappened, "a setting of the event filter" { 1: at, 2: with, 3: sort });

record!(Span, "a setting of the time range" { 1: from_us, 2: to_us });

usual! {
    NamedRule = Self::default();
    Line = Self::default();
    Moment = Self::default();
    ShownMoment = Self {
        branch: 0,
        events: 0,
        at_us: 0,
        digest: None,
    };
    Column = Self::default();
    Digests = Self::default();
    SharedView = Self::default();
    SharedHappened = Self::default();
    SharedLogs = Self {
        first: None,
        zoom_percent: 100,
        row: None,
    };
    SharedSubject = Self::Replica { id: Usual::usual() };
    Span = Self {
        from_us: 0,
        to_us: 0,
    };
}
