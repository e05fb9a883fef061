//! The items of the small modules: `document`, `export`, `flaw`, `link`, `rng` and `text`.

use std::error::Error;
use std::fmt::{Debug, Display};
use std::hash::Hash;
use std::io;
use std::io::Read;

use raftarium::adversary::Case;
use raftarium::course::TestFile;
use raftarium::document::{Document, Kind};
use raftarium::export::{ExportFormat, NotFromTheStart, Stretch};
use raftarium::flaw::{Flaw, Flaws};
use raftarium::kv::ClientId;
use raftarium::link::{
    Address, LeftOut, LinkError, Shared, SharedHappened, SharedLogs, SharedSubject, SharedView,
    Span,
};
use raftarium::raft::{Decision, LogIndex, ReplicaId};
use raftarium::rng::Pcg32;
use raftarium::sim::causality::{CausalGraph, Happening};
use raftarium::sim::scenario::action::MessageId;
use raftarium::sim::scenario::{Scenario, ScenarioError};
use raftarium::sim::view::trace::TraceEvent;
use raftarium::sim::{Recording, ReplayError};
use raftarium::{document, export, link, text};
use serde::Serialize;
use serde::de::DeserializeOwned;

fn document(value: Document)
where
    Document: Clone + Debug + Send + Sync,
{
    match value {
        Document::Scenario(field) => drop::<Box<Scenario>>(field),
        Document::Recording(field) => drop::<Box<Recording>>(field),
        Document::Case(field) => drop::<Box<Case>>(field),
        Document::TestFile(field) => drop::<Box<TestFile>>(field),
        Document::Link(field) => drop::<Box<Shared>>(field),
    }
    let _: usize = Document::JSON_BYTES_MAX;
    let _: fn(&str) -> Result<Document, ScenarioError> = Document::read;
    let _: fn(Document) -> Result<Scenario, ScenarioError> = Document::into_scenario;
    let _: fn(Document) -> Result<Recording, ScenarioError> = Document::into_recording;
    let _: fn(Document, u64) -> Result<Case, ScenarioError> = Document::into_case;
}

fn kind(value: Kind)
where
    Kind: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    match value {
        Kind::Scenario => {}
        Kind::Recording => {}
        Kind::Holder => {}
        Kind::Case => {}
        Kind::TestFile => {}
        Kind::Link => {}
    }
    let _: fn(&str) -> Result<Kind, ScenarioError> = Kind::of;
}

fn call_utf_8<'a>(source: impl Read + 'a) -> io::Result<Box<dyn Read + 'a>> {
    document::utf_8(source)
}

fn not_from_the_start(_: NotFromTheStart)
where
    NotFromTheStart: Clone + Debug + Display + Error + PartialEq + Copy + Eq + Send + Sync,
{
    let _ = |from_us: u64| NotFromTheStart { from_us };
}

fn stretch<'a>(_: Stretch<'a>)
where
    Stretch<'static>: Clone + Debug + Copy + Send + Sync,
{
    let _ = |graph: &'a CausalGraph,
             title: &'a str,
             seed: u64,
             from_us: u64,
             to_us: u64,
             json: fn(&Happening) -> String| Stretch {
        graph,
        title,
        seed,
        from_us,
        to_us,
        json,
    };
}

fn export_format(value: ExportFormat)
where
    ExportFormat: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        ExportFormat::Jsonl => {}
        ExportFormat::Chrome => {}
        ExportFormat::Shiviz => {}
        ExportFormat::Mermaid => {}
        ExportFormat::Svg => {}
        ExportFormat::SvgDark => {}
        ExportFormat::Tla => {}
        ExportFormat::History => {}
    }
    let _: [ExportFormat; 8] = ExportFormat::ALL;
    let _: fn(ExportFormat) -> &'static str = ExportFormat::name;
    let _: fn(ExportFormat, &Stretch<'_>) -> Option<u64> = ExportFormat::left_out_from;
    let _: fn(ExportFormat, &Stretch<'_>) -> Result<String, NotFromTheStart> = ExportFormat::write;
}

fn flaws(_: Flaws)
where
    Flaws: Clone + Debug + Default + From<Option<Flaw>> + PartialEq + Copy + Eq + Send + Sync,
{
    fn call_broken(this: Flaws) -> impl Iterator<Item = Flaw> {
        Flaws::broken(this)
    }
    fn call_mended(this: Flaws) -> impl Iterator<Item = Flaw> {
        Flaws::mended(this)
    }
    let _: Flaws = Flaws::NONE;
    let _: fn(Flaws, Flaw) -> Flaws = Flaws::with;
    let _: fn(Flaws, Flaw) -> Flaws = Flaws::without;
    let _: fn(Flaws, Flaw) -> bool = Flaws::has;
    let _: fn(Flaws) -> bool = Flaws::any_ever;
}

fn flaw(value: Flaw)
where
    Flaw: Clone
        + Debug
        + DeserializeOwned
        + Hash
        + Ord
        + PartialEq
        + PartialOrd
        + Serialize
        + Copy
        + Eq
        + Send
        + Sync,
{
    fn call_all() -> impl ExactSizeIterator {
        Flaw::all()
    }
    match value {
        Flaw::CommitsOlderTerm => {}
        Flaw::VoteNotPersisted => {}
        Flaw::VoteForgotten => {}
        Flaw::VotesTwice => {}
        Flaw::IgnoresOlderLog => {}
        Flaw::StaleAppendTruncates => {}
        Flaw::NoMatchCheck => {}
        Flaw::KeepsConflicts => {}
        Flaw::MatchFromHint => {}
        Flaw::MatchGoesBack => {}
        Flaw::CommitGoesBack => {}
        Flaw::UnionQuorum => {}
        Flaw::HalfIsMajority => {}
        Flaw::CountsLearners => {}
        Flaw::ChangesTooEarly => {}
        Flaw::ChangeNotRolledBack => {}
        Flaw::ReadsTooEarly => {}
        Flaw::ReadsWithoutRound => {}
        Flaw::LeaseIgnoresDrift => {}
        Flaw::LeaseAfterTransfer => {}
        Flaw::SnapshotWithoutSessions => {}
        Flaw::AppliesRetries => {}
        Flaw::SendsBeforeWrite => {}
        Flaw::SnapshotDropsTail => {}
        Flaw::PreVoteResetsTimer => {}
        Flaw::TransfersTooEarly => {}
        Flaw::NoEntryAtStart => {}
        Flaw::HeedsRemoved => {}
        Flaw::LeavesTooEarly => {}
        Flaw::NewcomersVote => {}
        Flaw::RefusalResetsTimer => {}
        Flaw::CountsOldAnswers => {}
        Flaw::AppliesUnmatched => {}
        Flaw::OlderSnapshot => {}
    }
    let _: fn(&str) -> Option<Flaw> = Flaw::by_name;
    let _: fn(Flaw) -> &'static str = Flaw::name;
    let _: fn(Flaw) -> &'static str = Flaw::title;
    let _: fn(Flaw) -> &'static str = Flaw::story;
    let _: fn(Flaw) -> &'static str = Flaw::source;
    let _: fn(Flaw) -> &'static [&'static str] = Flaw::caught_by;
}

fn address(_: Address)
where
    Address: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |fragment: Option<String>, whole: bool, left_out: LeftOut| Address {
        fragment,
        whole,
        left_out,
    };
}

fn shared(_: Shared)
where
    Shared: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |recording: Recording, view: SharedView, shipped: Option<String>| Shared {
        recording,
        view,
        shipped,
    };
    let _: usize = Shared::JSON_BYTES_MAX;
    let _: fn(&str) -> Result<Shared, ScenarioError> = Shared::from_json;
    let _: fn(&str) -> Result<Shared, ScenarioError> = Shared::open;
    let _: fn(&Shared) -> Result<Address, LinkError> = Shared::link;
}

fn shared_happened(_: SharedHappened)
where
    SharedHappened: Clone + Debug + Default + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |at: Option<SharedSubject>, with: String, sort: Option<String>| SharedHappened {
        at,
        with,
        sort,
    };
}

fn shared_logs(_: SharedLogs)
where
    SharedLogs: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |first: Option<u64>, zoom_percent: u32, row: Option<u32>| SharedLogs {
        first,
        zoom_percent,
        row,
    };
}

fn shared_view(_: SharedView)
where
    SharedView: Clone + Debug + Default + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |paused: bool,
             speed_ppm: Option<u32>,
             tab: Option<String>,
             selection: Option<SharedSubject>,
             span: Option<Span>,
             compared: Option<u32>,
             logs: Option<SharedLogs>,
             sight: Option<String>,
             happened: Option<SharedHappened>| SharedView {
        paused,
        speed_ppm,
        tab,
        selection,
        span,
        compared,
        logs,
        sight,
        happened,
    };
}

fn span(_: Span)
where
    Span: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |from_us: u64, to_us: u64| Span { from_us, to_us };
}

fn left_out(value: LeftOut)
where
    LeftOut: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        LeftOut::Nothing => {}
        LeftOut::OtherBranches => {}
        LeftOut::Interventions => {}
        LeftOut::Everything => {}
    }
}

fn link_error(value: LinkError)
where
    LinkError: Clone
        + Debug
        + Display
        + Error
        + From<ReplayError>
        + From<ScenarioError>
        + PartialEq
        + Eq
        + Send
        + Sync,
{
    match value {
        LinkError::NotALink => {}
        LinkError::TooLong { characters } => drop::<usize>(characters),
        LinkError::Cut => {}
        LinkError::Damaged => {}
        LinkError::Newer { version } => drop::<u64>(version),
        LinkError::Unknown { what, number } => drop::<(&'static str, u64)>((what, number)),
        LinkError::NoSuchScenario(field) => drop::<String>(field),
        LinkError::TooMuch => {}
        LinkError::Nonsense => {}
        LinkError::Recording(field) => drop::<ReplayError>(field),
        LinkError::Contents(field) => drop::<ScenarioError>(field),
    }
}

fn shared_subject(value: SharedSubject)
where
    SharedSubject:
        Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        SharedSubject::Replica { id } => drop::<ReplicaId>(id),
        SharedSubject::Message { id } => drop::<MessageId>(id),
        SharedSubject::Client { id } => drop::<ClientId>(id),
        SharedSubject::Link { from, to } => drop::<(ReplicaId, ReplicaId)>((from, to)),
        SharedSubject::Entry { replica, index } => drop::<(ReplicaId, LogIndex)>((replica, index)),
    }
}

fn pcg32(_: Pcg32)
where
    Pcg32: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    let _: fn(u64, u64) -> Pcg32 = Pcg32::new;
    let _: fn(u64, &str, u64) -> Pcg32 = Pcg32::fork;
    let _: fn(&mut Pcg32) -> u32 = Pcg32::next_u32;
    let _: fn(&mut Pcg32, u32) -> u32 = Pcg32::below;
    let _: fn(&mut Pcg32, u64, u64) -> u64 = Pcg32::between;
}

fn functions_and_constants_of_export() {
    let _: &str = export::SHIVIZ_PARSER;
    let _: fn(&Stretch<'_>) -> String = export::chrome;
    let _: fn(&Stretch<'_>) -> Result<String, NotFromTheStart> = export::history;
    let _: fn(&Stretch<'_>) -> String = export::history_part;
    let _: fn(&Happening) -> String = export::json;
    let _: fn(&Stretch<'_>) -> String = export::lines;
    let _: fn(&Stretch<'_>) -> String = export::mermaid;
    let _: fn(&Stretch<'_>) -> String = export::shiviz;
    let _: fn(&Stretch<'_>, bool) -> String = export::svg;
    let _: fn(&Stretch<'_>) -> String = export::tla;
}

fn functions_and_constants_of_link() {
    let _: fn(&str) -> bool = link::is_link;
    let _: fn(&str) -> Result<Shared, LinkError> = link::open;
    let _: fn(&[u8]) -> String = link::pack;
    let _: fn(&str) -> Result<Vec<u8>, LinkError> = link::unpack;
}

fn functions_and_constants_of_text() {
    let _: fn(ReplicaId, &Decision) -> String = text::decision;
    let _: fn(&TraceEvent) -> Option<String> = text::event;
    let _: fn(u64) -> String = text::seconds;
}
