//! Variants: changes to the protocol other than the [flaws](crate::flaw).
//!
//! Like a flaw, a variant is off unless a run asks for it, and `protocol/flaws` has its code or says where that is.
//! Unlike a flaw, it may be correct, and it is fixed when the run starts. Files and links refer to a variant by its
//! name, so neither the name nor the behaviour may change later.

use raftarium_sentence::{Template, Text, template};

use crate::source::cited;

include!(concat!(env!("OUT_DIR"), "/variants.rs"));

/// The purpose of a variant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum VariantKind {
    /// Another correct way to implement Raft.
    Correct,
    /// A mistake. A run with it is labelled as broken on purpose.
    Bug,
    /// An improvement with which a [`Replica`](crate::Replica) starts, and that older recordings lack.
    Fix,
    /// A means of directing a story. It is not offered to users.
    #[doc(hidden)]
    Internal,
}

struct Description {
    variant: Variant,
    name: &'static str,
    kind: VariantKind,
    title: Template,
    effect: Template,
    source: &'static str,
}

/// Defines the [`Variant`] enum, and the description of each variant. The title and the effect are keys of
/// `text/en/variants.json`.
macro_rules! variants {
    ($(
        $(#[$attribute:meta])*
        $variant:ident = $name:literal {
            kind: $kind:ident,
            title: $title:ident,
            effect: $effect:ident,
            source: $source:literal,
        }
    )*) => {
        /// A change to the protocol.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[non_exhaustive]
        pub enum Variant {
            $(
                #[doc = text!($title)]
                $(#[$attribute])*
                $variant,
            )*
        }

        const DESCRIPTIONS: &[Description] = &[$(
            Description {
                variant: Variant::$variant,
                name: $name,
                kind: VariantKind::$kind,
                title: template!($title),
                effect: template!($effect),
                source: $source,
            },
        )*];
    };
}

variants! {
    #[doc(hidden)]
    Directed = "directed" {
        kind: Internal,
        title: directed,
        effect: directed_effect,
        source: "Raft Figure 2",
    }
    #[doc(hidden)]
    OmitsNoOp = "omits-no-op" {
        kind: Internal,
        title: omits_no_op,
        effect: omits_no_op_effect,
        source: "Raft Figure 2",
    }
    CarefulCatchUp = "careful-catch-up" {
        kind: Fix,
        title: careful_catch_up,
        effect: careful_catch_up_effect,
        source: "thesis §4.2.1, §5.1",
    }
    BacksUpByOne = "backs-up-by-one" {
        kind: Correct,
        title: backs_up_by_one,
        effect: backs_up_by_one_effect,
        source: "Raft §5.3, Figure 2",
    }
    LongestLogWins = "longest-log-wins" {
        kind: Bug,
        title: longest_log_wins,
        effect: longest_log_wins_effect,
        source: "Raft §5.4.1",
    }
    KeepsMatchIndex = "keeps-match-index" {
        kind: Bug,
        title: keeps_match_index,
        effect: keeps_match_index_effect,
        source: "Raft Figure 2",
    }
    AcceptsOlderTerm = "accepts-older-term" {
        kind: Bug,
        title: accepts_older_term,
        effect: accepts_older_term_effect,
        source: "Raft §5.1, Figure 2",
    }
    IgnoresHigherTerm = "ignores-higher-term" {
        kind: Bug,
        title: ignores_higher_term,
        effect: ignores_higher_term_effect,
        source: "Raft §5.1, Figure 2",
    }
    CommitStopsAtOlderTerm = "commit-stops-at-older-term" {
        kind: Bug,
        title: commit_stops_at_older_term,
        effect: commit_stops_at_older_term_effect,
        source: "Raft §5.4.2, Figure 2",
    }
    SkipsJointConsensus = "skips-joint-consensus" {
        kind: Bug,
        title: skips_joint_consensus,
        effect: skips_joint_consensus_effect,
        source: "Raft §6",
    }
    #[doc(hidden)]
    StopsTimers = "stops-timers" {
        kind: Internal,
        title: stops_timers,
        effect: stops_timers_effect,
        source: "Raft Figure 2",
    }
    #[doc(hidden)]
    WipesDisks = "wipes-disks" {
        kind: Internal,
        title: wipes_disks,
        effect: wipes_disks_effect,
        source: "Raft Figure 2",
    }
    #[doc(hidden)]
    MinorityKeepsTerm = "minority-keeps-term" {
        kind: Fix,
        title: minority_keeps_term,
        effect: minority_keeps_term_effect,
        source: "thesis §9.6",
    }
    #[doc(hidden)]
    EmptyProbes = "empty-probes" {
        kind: Fix,
        title: empty_probes,
        effect: empty_probes_effect,
        source: "thesis §3.5",
    }
    NoOpeningEntry = "no-opening-entry" {
        kind: Correct,
        title: no_opening_entry,
        effect: no_opening_entry_effect,
        source: "Raft §5.4.2, Figure 2",
    }
}

impl Variant {
    pub(crate) const COUNT: usize = DESCRIPTIONS.len();

    /// Returns all variants.
    pub fn all() -> impl Iterator<Item = Self> {
        DESCRIPTIONS.iter().map(|description| description.variant)
    }

    /// Returns the variants that [`Node`](crate::kv::Node) always has.
    pub fn fixes() -> impl Iterator<Item = Self> {
        Self::all().filter(|variant| variant.kind() == VariantKind::Fix)
    }

    /// Returns the variant with this name, if any.
    pub fn by_name(name: &str) -> Option<Self> {
        Self::all().find(|variant| variant.name() == name)
    }

    /// Returns the name that files, links and stories use.
    pub fn name(self) -> &'static str {
        self.description().name
    }

    /// Returns the variant's purpose.
    pub fn kind(self) -> VariantKind {
        self.description().kind
    }

    /// True if the laboratory and the command line offer the variant.
    pub fn is_offered(self) -> bool {
        matches!(self.kind(), VariantKind::Correct | VariantKind::Bug)
    }

    /// True if a story may name the variant. A story has its own setting for the no-op, and reads by read index.
    pub fn is_offered_in_stories(self) -> bool {
        self.is_offered() && self != Self::NoOpeningEntry
    }

    /// Returns one short sentence that says what changes.
    pub fn title(self) -> Text {
        self.description().title.into()
    }

    /// Returns a description of the consequences.
    pub fn effect(self) -> Text {
        self.description().effect.into()
    }

    /// Returns the section that states the rule.
    pub fn source(self) -> Text {
        cited(self.description().source)
    }

    fn description(self) -> &'static Description {
        &DESCRIPTIONS[self as usize]
    }
}
