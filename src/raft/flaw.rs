//! Flaws: rules of Raft that can be broken on purpose.
//!
//! A checker that has never found a bug proves nothing, and the best way to learn a rule is to remove it and
//! watch. A flaw is off unless a scenario or an action turns it on, and a cluster with a flaw is labelled as flawed
//! wherever it is shown.
//!
//! This module names and describes the flaws. `protocol/flaws` has their code, or says where it is.

use raftarium_sentence::{Template, Text, template};
use serde::{Deserialize, Serialize};

use crate::source::{self, Source};
use crate::variant::{Variant, VariantKind};

include!(concat!(env!("OUT_DIR"), "/bugs.rs"));

/// The description of a flaw.
struct Known {
    flaw: Flaw,
    name: &'static str,
    title: Template,
    effect: Template,
    source: Source,
    caught_by: &'static [&'static str],
}

/// Makes a [`Source`] from a list of places, or from the name of a constant in [`mod@source`].
macro_rules! source {
    ($places:literal) => {
        Source::Places($places)
    };
    ($name:ident) => {
        source::$name
    };
}

/// Defines the [`Flaw`] enum, and the [`Known`] description of each flaw. The title and the effect are keys of
/// `text/en/bugs.json`.
macro_rules! flaws {
    ($(
        $flaw:ident = $name:literal {
            title: $title:ident,
            effect: $effect:ident,
            source: $source:tt,
            caught_by: [$($property:literal),* $(,)?],
        }
    )*) => {
        /// A rule of Raft that can be broken on purpose.
        #[derive(
            Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
        )]
        #[serde(rename_all = "kebab-case")]
        #[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
        pub enum Flaw {
            $(
                #[doc = text!($title)]
                $flaw,
            )*
        }

        const KNOWN: &[Known] = &[$(
            Known {
                flaw: Flaw::$flaw,
                name: $name,
                title: template!($title),
                effect: template!($effect),
                source: source!($source),
                caught_by: &[$($property),*],
            },
        )*];
    };
}

// This list can't grow, because other people's programs match `Flaw` exhaustively. Its order and its names must
// not change either: links contain a flaw's position, and saved files its name. A new change to a rule is a
// `Variant`.
flaws! {
    CommitsOlderTerm = "commits-older-term" {
        title: commits_older_term,
        effect: commits_older_term_effect,
        source: "Raft §5.4.2, Figure 8",
        caught_by: [
            "leader-completeness",
            "committed-stays",
            "state-machine-safety",
            "committed-on-quorum",
        ],
    }
    VoteNotPersisted = "vote-not-persisted" {
        title: vote_not_persisted,
        effect: vote_not_persisted_effect,
        source: "Raft §5.2, Figure 2",
        caught_by: ["write-before-send", "election-safety", "one-vote-a-term"],
    }
    VoteForgotten = "vote-forgotten" {
        title: vote_forgotten,
        effect: vote_forgotten_effect,
        source: "Raft §5.2",
        caught_by: ["one-vote-a-term", "election-safety", "write-before-send"],
    }
    VotesTwice = "votes-twice" {
        title: votes_twice,
        effect: votes_twice_effect,
        source: "Raft §5.2",
        caught_by: ["one-vote-a-term", "election-safety", "write-before-send"],
    }
    IgnoresOlderLog = "ignores-older-log" {
        title: ignores_older_log,
        effect: ignores_older_log_effect,
        source: "Raft §5.4.1",
        caught_by: ["leader-completeness"],
    }
    StaleAppendTruncates = "stale-append-truncates" {
        title: stale_append_truncates,
        effect: stale_append_truncates_effect,
        source: "Raft §5.3, Figure 2",
        caught_by: [
            "committed-on-quorum",
            "leader-completeness",
            "match-index",
            "never-back",
            "index-order",
            "no-panic",
        ],
    }
    NoMatchCheck = "no-match-check" {
        title: no_match_check,
        effect: no_match_check_effect,
        source: "Raft §5.3",
        caught_by: [
            "no-panic",
            "log-matching",
            "match-index",
            "committed-on-quorum",
            "leader-completeness",
            "messages-well-formed",
        ],
    }
    KeepsConflicts = "keeps-conflicts" {
        title: keeps_conflicts,
        effect: keeps_conflicts_effect,
        source: "Raft §5.3, Figure 2",
        caught_by: ["log-matching", "match-index", "committed-on-quorum", "state-machine-safety"],
    }
    MatchFromHint = "match-from-hint" {
        title: match_from_hint,
        effect: match_from_hint_effect,
        source: "Raft §5.3",
        caught_by: ["match-index", "committed-on-quorum"],
    }
    MatchGoesBack = "match-goes-back" {
        title: match_goes_back,
        effect: match_goes_back_effect,
        source: "Raft §5.3, Figure 2",
        caught_by: ["never-back", "match-index"],
    }
    CommitGoesBack = "commit-goes-back" {
        title: commit_goes_back,
        effect: commit_goes_back_effect,
        source: "Raft §5.3, Figure 2",
        caught_by: ["never-back"],
    }
    UnionQuorum = "union-quorum" {
        title: union_quorum,
        effect: union_quorum_effect,
        source: "Raft §6",
        caught_by: ["committed-on-quorum", "election-safety", "leader-completeness"],
    }
    HalfIsMajority = "half-is-majority" {
        title: half_is_majority,
        effect: half_is_majority_effect,
        source: "Raft §5.2",
        caught_by: ["committed-on-quorum", "election-safety", "leader-completeness"],
    }
    CountsLearners = "counts-learners" {
        title: counts_learners,
        effect: counts_learners_effect,
        source: "thesis §4.2.1",
        caught_by: [
            "leader-emerges",
            "committed-on-quorum",
            "election-safety",
            "leader-completeness",
        ],
    }
    ChangesTooEarly = "changes-too-early" {
        title: changes_too_early,
        effect: changes_too_early_effect,
        source: MAILING_LIST,
        caught_by: [
            "election-safety",
            "committed-on-quorum",
            "leader-completeness",
            "committed-stays",
            "state-machine-safety",
        ],
    }
    ChangeNotRolledBack = "change-not-rolled-back" {
        title: change_not_rolled_back,
        effect: change_not_rolled_back_effect,
        source: "Raft §6",
        caught_by: ["membership-of-log"],
    }
    ReadsTooEarly = "reads-too-early" {
        title: reads_too_early,
        effect: reads_too_early_effect,
        source: "Raft §8; thesis §6.4",
        caught_by: ["no-stale-read", "answers-fit-the-log"],
    }
    ReadsWithoutRound = "reads-without-round" {
        title: reads_without_round,
        effect: reads_without_round_effect,
        source: "Raft §8; thesis §6.4",
        caught_by: ["no-stale-read", "answers-fit-the-log"],
    }
    LeaseIgnoresDrift = "lease-ignores-drift" {
        title: lease_ignores_drift,
        effect: lease_ignores_drift_effect,
        source: "thesis §6.4.1",
        caught_by: ["no-stale-read", "answers-fit-the-log"],
    }
    LeaseAfterTransfer = "lease-after-transfer" {
        title: lease_after_transfer,
        effect: lease_after_transfer_effect,
        source: "thesis §6.4.1, §3.10",
        caught_by: ["no-stale-read", "answers-fit-the-log"],
    }
    SnapshotWithoutSessions = "snapshot-without-sessions" {
        title: snapshot_without_sessions,
        effect: snapshot_without_sessions_effect,
        source: "thesis §6.3",
        caught_by: ["equal-state", "exactly-once"],
    }
    AppliesRetries = "applies-retries" {
        title: applies_retries,
        effect: applies_retries_effect,
        source: "Raft §8; thesis §6.3",
        caught_by: ["exactly-once"],
    }
    SendsBeforeWrite = "sends-before-write" {
        title: sends_before_write,
        effect: sends_before_write_effect,
        source: STABLE_STORAGE,
        caught_by: ["write-before-send", "election-safety", "leader-completeness"],
    }
    SnapshotDropsTail = "snapshot-drops-tail" {
        title: snapshot_drops_tail,
        effect: snapshot_drops_tail_effect,
        source: "Raft §7",
        caught_by: [
            "committed-on-quorum",
            "leader-append-only",
            "leader-completeness",
            "match-index",
            "index-order",
            "no-panic",
        ],
    }
    PreVoteResetsTimer = "pre-vote-resets-timer" {
        title: pre_vote_resets_timer,
        effect: pre_vote_resets_timer_effect,
        source: "thesis §9.6",
        caught_by: ["leader-emerges"],
    }
    TransfersTooEarly = "transfers-too-early" {
        title: transfers_too_early,
        effect: transfers_too_early_effect,
        source: "thesis §3.10",
        caught_by: ["prepared-successor"],
    }
    NoEntryAtStart = "no-entry-at-start" {
        title: no_entry_at_start,
        effect: no_entry_at_start_effect,
        source: "Raft §8; thesis §6.4",
        caught_by: ["requests-answered", "leader-emerges", "logs-equal"],
    }
    HeedsRemoved = "heeds-removed" {
        title: heeds_removed,
        effect: heeds_removed_effect,
        source: "Raft §6; thesis §4.2.3",
        caught_by: ["leader-emerges", "requests-answered"],
    }
    LeavesTooEarly = "leaves-too-early" {
        title: leaves_too_early,
        effect: leaves_too_early_effect,
        source: "Raft §6; thesis §4.2.2",
        caught_by: ["leader-emerges", "requests-answered"],
    }
    NewcomersVote = "newcomers-vote" {
        title: newcomers_vote,
        effect: newcomers_vote_effect,
        source: "Raft §6; thesis §4.2.1",
        caught_by: ["requests-answered", "leader-emerges"],
    }
    RefusalResetsTimer = "refusal-resets-timer" {
        title: refusal_resets_timer,
        effect: refusal_resets_timer_effect,
        source: "Raft §5.2, Figure 2",
        caught_by: ["leader-emerges", "requests-answered"],
    }
    CountsOldAnswers = "counts-old-answers" {
        title: counts_old_answers,
        effect: counts_old_answers_effect,
        source: "Raft §5.1",
        caught_by: [
            "election-safety",
            "match-index",
            "committed-on-quorum",
            "leader-completeness",
            "never-back",
            "no-panic",
        ],
    }
    AppliesUnmatched = "applies-unmatched" {
        title: applies_unmatched,
        effect: applies_unmatched_effect,
        source: "Raft §5.3, Figure 2",
        caught_by: [
            "state-machine-safety",
            "equal-state",
            "exactly-once",
            "no-phantom-writes",
            "acknowledged-stays",
            "no-panic",
        ],
    }
    OlderSnapshot = "older-snapshot" {
        title: older_snapshot,
        effect: older_snapshot_effect,
        source: "Raft §7, Figure 13",
        caught_by: ["never-back", "index-order", "match-index", "committed-on-quorum", "no-panic"],
    }
}

impl Flaw {
    /// Returns all flaws.
    pub fn all() -> impl ExactSizeIterator<Item = Self> {
        KNOWN.iter().map(|known| known.flaw)
    }

    /// Returns the flaw with this name, if any.
    pub fn by_name(name: &str) -> Option<Self> {
        let known = KNOWN.iter().find(|known| known.name == name)?;
        Some(known.flaw)
    }

    /// Returns the flaw's name, as used in scenario files.
    pub fn name(self) -> &'static str {
        self.known().name
    }

    /// Returns one short sentence that says what goes wrong.
    pub fn title(self) -> Text {
        self.known().title.into()
    }

    /// Returns a description of the broken rule and its consequences.
    pub fn effect(self) -> Text {
        self.known().effect.into()
    }

    /// Returns the source for the flaw: the section that states the rule, or a report of the bug.
    pub fn source(self) -> Text {
        self.known().source.text()
    }

    /// Returns the names of the properties that the flaw can violate. The check of at least one of them
    /// detects the flaw.
    pub fn caught_by(self) -> &'static [&'static str] {
        self.known().caught_by
    }

    fn bit(self) -> u64 {
        1 << self as u32
    }

    fn known(self) -> &'static Known {
        let known = KNOWN.iter().find(|known| known.flaw == self);
        known.expect("all are known")
    }
}

/// The set of flaws (deliberately broken rules) that are active now, and of those that ever were. Turning a
/// flaw off does not undo its damage, so a replica that has had one can never again assume that its state, or
/// that of its peers, is valid. The set also holds the replica's [variants](Variant).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Flaws {
    /// The flaws that are active now, one bit for each. The variants have the bits after those.
    now: u64,
    ever: u64,
}

/// The bit of `ever` for a bug that is a variant, or that another replica has.
const OTHER_BUG: u64 = 1 << 63;

const _: () = assert!(KNOWN.len() + Variant::COUNT < 64, "each needs a bit");

impl Flaws {
    /// No flaws: Raft as in the paper.
    pub const NONE: Self = Self { now: 0, ever: 0 };

    /// Returns a copy of the set in which `flaw` is active too.
    #[must_use]
    pub fn with(self, flaw: Flaw) -> Self {
        Self {
            now: self.now | flaw.bit(),
            ever: self.ever | flaw.bit(),
        }
    }

    /// Returns a copy of the set in which `flaw` is no longer active.
    #[must_use]
    pub fn without(self, flaw: Flaw) -> Self {
        Self {
            now: self.now & !flaw.bit(),
            ..self
        }
    }

    /// True if `flaw` is active now.
    pub fn has(self, flaw: Flaw) -> bool {
        self.now & flaw.bit() != 0
    }

    /// Returns a copy of the set in which `variant` is active too.
    #[must_use]
    pub fn with_variant(mut self, variant: Variant) -> Self {
        self.now |= variant_bit(variant);
        if variant.kind() == VariantKind::Bug {
            self.ever |= OTHER_BUG;
        }
        self
    }

    /// Returns a copy of the set in which `variant` is no longer active.
    #[doc(hidden)]
    #[must_use]
    pub fn without_variant(mut self, variant: Variant) -> Self {
        self.now &= !variant_bit(variant);
        self
    }

    /// Returns a copy of the set for a replica whose peer has a bug. The replica then can't assume that its own
    /// state is valid either.
    #[doc(hidden)]
    #[must_use]
    pub fn with_flawed_peer(mut self) -> Self {
        self.ever |= OTHER_BUG;
        self
    }

    /// True if `variant` is active.
    #[inline]
    pub fn has_variant(self, variant: Variant) -> bool {
        self.now & variant_bit(variant) != 0
    }

    /// True if any flaw is active, or ever was. A variant counts if it is a bug.
    pub fn any_ever(self) -> bool {
        self.ever != 0
    }

    /// Iterates over the flaws that are active now, in the order of [`Flaw::all`].
    pub fn broken(self) -> impl Iterator<Item = Flaw> {
        flaws_of(self.now)
    }

    /// Iterates over the flaws that were active once, but have been turned off.
    pub fn mended(self) -> impl Iterator<Item = Flaw> {
        flaws_of(self.ever & !self.now)
    }
}

impl From<Option<Flaw>> for Flaws {
    fn from(flaw: Option<Flaw>) -> Self {
        flaw.map_or(Self::NONE, |flaw| Self::NONE.with(flaw))
    }
}

#[inline]
fn variant_bit(variant: Variant) -> u64 {
    1 << (KNOWN.len() + variant as usize)
}

/// Iterates over the flaws in a bit set. It takes one step for each set bit, so a world without flaws pays
/// nothing.
fn flaws_of(mut bits: u64) -> impl Iterator<Item = Flaw> {
    std::iter::from_fn(move || {
        let flaw = KNOWN.get(bits.trailing_zeros() as usize)?.flaw;
        bits &= !flaw.bit();
        Some(flaw)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_flaw_is_known_by_the_name_that_files_use() {
        for flaw in Flaw::all() {
            assert_eq!(serde_json::to_value(flaw).unwrap(), flaw.name());
            assert_eq!(Flaw::by_name(flaw.name()), Some(flaw));
            assert!(flaw.title().english().ends_with('.'), "{}", flaw.name());
            assert!(flaw.effect().english().ends_with('.'), "{}", flaw.name());
            assert!(!flaw.caught_by().is_empty(), "{}", flaw.name());
        }
        assert_eq!(Flaw::by_name("none"), None);
    }
}
