//! Turns the claims of single log lines into reigns (periods in which a server leads), and sets the servers'
//! states.
//!
//! A server that crashes logs nothing, and many step down without logging it. So a reign that is guessed from
//! log lines is shown only up to the last line in which its server acts as the leader. After that line, its
//! role is unknown.
//!
//! A former leader may still log requests and their outcomes. So a sign counts only in the leader's own line, and
//! only until a line that may be a step down. It must name the reign's term, unless no higher term can exist yet.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::{Clock, Role, State};

use super::calls::{Kind, Step};
use super::claims::Claim;
use super::thresholds::{ELECTION_TIMEOUT_MIN_US, MOMENT_US, SIGN_GAP_MAX_US};
use super::{Hint, Said};
use crate::draft::Draft;

/// A period in which one server is the leader of one term.
#[derive(Clone, Copy)]
pub(crate) struct Reign {
    pub(crate) node: usize,
    pub(crate) term: Option<u64>,
    pub(crate) from_us: u64,
    pub(crate) until_us: Option<u64>,
    /// The time from which the reign is a fact, because a tester found this leader.
    pub(crate) stated_us: Option<u64>,
    /// True if the server's own lines claim the reign, and not only a tester or another reader.
    pub(crate) is_worded: bool,
    /// The time of the last line that shows the server as a leader.
    last_sign_us: u64,
    /// The time of the first indication that the server may no longer lead, unless a later line has shown
    /// that it still does.
    doubted_us: Option<u64>,
    /// True if the reign ended with the server's own line about changing from leader to follower, and was not
    /// blurred before that line.
    has_resigned: bool,
    /// The claim with which the reign begins: its election, or a later sign.
    first_claim: Option<Claim>,
    /// The signs that can still extend the reign.
    trusted: Signs,
}

/// A set of the lines that show a server as a leader, from the smallest to the largest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Signs {
    /// Later signs may come from a former leader, or belong to another reign of the same server.
    None,
    /// Another server may have a higher term, so the leader may step down at any time.
    WithTerm,
    All,
}

/// The state of a server while the lines are read.
#[derive(Default)]
struct Server {
    /// The index of the server's latest period of leadership in the list of reigns.
    reign: Option<usize>,
    campaign: Option<Campaign>,
}

/// A server's latest campaign.
#[derive(Clone, Copy)]
struct Campaign {
    /// The time of the latest line about the campaign.
    at_us: u64,
    term: Option<u64>,
}

/// Returns the periods of leadership that the lines show, in order. `said` must be sorted by time.
pub(crate) fn find(draft: &Draft, said: &[Said]) -> Vec<Reign> {
    let (hearsay, reports) = (hearsay(said, draft.run.clock), reports(said));
    let logs_new_term = logs_new_term(said);
    let (mut reigns, mut servers) = (Vec::<Reign>::new(), BTreeMap::<usize, Server>::new());
    let mut highest_term = None;
    let has_campaigns = said.iter().any(|line| line.claim == Some(Claim::Campaigns));
    let mut wins = said.iter().filter(|line| line.claim == Some(Claim::Wins));
    let has_wins = wins.any(|line| line.is_worded && !reports.contains(&line.wording));
    for line in said.iter().filter(|line| !hearsay.contains(&line.wording)) {
        let line = &Said {
            claim: match line.claim {
                Some(Claim::Wins) if reports.contains(&line.wording) => Some(Claim::Leads),
                claim => claim,
            },
            ..*line
        };
        if let Some(reign) = reigns
            .last_mut()
            .filter(|reign| reign.is_challenged_by(line))
        {
            reign.trusted = reign.trusted.min(Signs::WithTerm);
        }
        let server = servers.entry(line.node).or_default();
        server.follow_campaign(line, logs_new_term);
        let is_latest = server.reign.is_some_and(|place| place + 1 == reigns.len());
        if let Some(place) = server.reign
            && reigns[place].take(line, is_latest)
        {
            continue;
        }
        // Where wins are logged, “is the leader” without a win may be the late line of a former leader.
        let is_late = has_wins && line.claim == Some(Claim::Leads) && !line.text.is_empty();
        if line.claims_to_lead() && !is_late {
            // Fall back on the term in which the server last campaigned, unless that term or a higher one has
            // already been won.
            let campaigned = server.campaign.take().and_then(|campaign| campaign.term);
            let campaigned = campaigned.filter(|&term| Some(term) > highest_term && !line.is_fact);
            let term = line.term.filter(|&term| term > 0).or(campaigned);
            highest_term = highest_term.max(term);
            server.reign = Some(reigns.len());
            reigns.push(Reign {
                node: line.node,
                term,
                from_us: line.at_us,
                until_us: None,
                stated_us: line.is_fact.then_some(line.at_us),
                last_sign_us: line.at_us,
                doubted_us: None,
                is_worded: line.is_worded,
                has_resigned: false,
                first_claim: line.claim,
                trusted: if has_campaigns {
                    Signs::All
                } else {
                    Signs::WithTerm
                },
            });
        }
    }
    remove_contradicted(&mut reigns);
    set_ends(&mut reigns);
    // If most reigns have a term, drop the guessed ones without a term. Such a guess is often a second report
    // of another election.
    if reigns.iter().filter(|reign| reign.term.is_some()).count() * 2 > reigns.len() {
        reigns.retain(|reign| reign.term.is_some() || reign.stated_us.is_some());
    }
    reigns
}

impl Server {
    fn follow_campaign(&mut self, line: &Said, logs_new_term: bool) {
        // Lines within the minimum election timeout belong to the same campaign, since a new one can't begin
        // sooner.
        let current = self
            .campaign
            .filter(|campaign| line.at_us < campaign.at_us + ELECTION_TIMEOUT_MIN_US);
        let term = match (line.claim, line.call.map(|call| call.step)) {
            (Some(Claim::Campaigns), _) => line.term.filter(|_| logs_new_term),
            (Some(Claim::EntersTerm(term)), _) if current.is_some() => Some(term),
            (None, Some(Step::Sends(Kind::Vote))) if line.term.is_some() => line.term,
            (Some(Claim::Follows | Claim::Resigns | Claim::EntersTerm(_)), _) => {
                return self.campaign = None;
            }
            _ => return,
        };
        self.campaign = Some(Campaign {
            at_us: line.at_us,
            term: term.max(current.and_then(|campaign| campaign.term)),
        });
    }
}

impl Reign {
    pub(super) fn begins_with_win(&self) -> bool {
        self.first_claim == Some(Claim::Wins)
    }

    fn is_challenged_by(&self, line: &Said) -> bool {
        let step = line.call.map(|call| call.step);
        let is_rival = matches!(
            line.claim,
            Some(Claim::Campaigns | Claim::Wins | Claim::Leads)
        ) || step == Some(Step::Sends(Kind::Vote));
        is_rival && line.node != self.node || self.term.is_some() && line.highest_term > self.term
    }

    /// Updates the reign with a line of its server. Returns true if the line claims this same reign.
    /// `is_latest` is true if no other server has been elected since.
    fn take(&mut self, line: &Said, is_latest: bool) -> bool {
        let is_open = self.until_us.is_none();
        if line.claims_to_lead() {
            if !self.is_claimed_by(line, is_latest) {
                self.until_us.get_or_insert(line.at_us);
                return false;
            }
            // A second line about winning either repeats the first, or belongs to a new reign that can't be
            // identified. So it does not extend this reign.
            let is_second_win = line.claim == Some(Claim::Wins) && line.is_worded && self.is_worded;
            self.distrust_if(is_second_win && line.at_us > self.from_us + MOMENT_US);
            self.learn_term(line);
            self.is_worded |= line.is_worded;
            // The tester's finding makes the reign a fact only if the terms are equal. A finding without a
            // term does not confirm a guessed term.
            if line.is_fact && line.term == self.term {
                self.stated_us.get_or_insert(line.at_us);
            }
            self.distrust_if(self.term.is_some() && line.highest_term > self.term);
            if is_open && !is_second_win {
                self.confirm(line);
            }
            return true;
        }
        if !is_open {
            return false;
        }
        let step = line.call.map(|call| call.step);
        let is_first_moment = line.at_us <= self.from_us + MOMENT_US;
        // The last requests for votes may be sent after the win.
        let is_early = line.at_us <= self.from_us + ELECTION_TIMEOUT_MIN_US;
        // A line with a “leader” prefix counts only if it has a term too, and no later reign has begun. A
        // loop may still print that prefix after its server has stepped down.
        let is_headed_leader =
            line.hint == Some(Hint::HeadedLeader) && is_latest && line.term.is_some();
        match line.claim {
            Some(Claim::SeemsGone) if line.term.is_some() && line.term != self.term => {}
            Some(Claim::SeemsGone) if !self.is_worded => {
                self.doubted_us.get_or_insert(line.at_us);
            }
            Some(Claim::Resigns) => {
                self.has_resigned = self.trusted != Signs::None;
                if self.has_resigned {
                    self.last_sign_us = line.at_us;
                }
                self.until_us = Some(line.at_us);
            }
            Some(Claim::SeemsGone | Claim::Follows | Claim::Campaigns) => {
                self.until_us = Some(line.at_us);
            }
            Some(Claim::EntersTerm(term)) if self.term < Some(term) && !is_first_moment => {
                self.until_us = Some(line.at_us);
            }
            _ if self.term.is_some() && line.highest_term > self.term
                || step == Some(Step::Sends(Kind::Vote)) && !is_early =>
            {
                self.until_us = Some(line.at_us);
            }
            _ if line.hint == Some(Hint::MayStepDown)
                || matches!(step, Some(Step::Receives(Kind::Append))) =>
            {
                self.trusted = Signs::None;
            }
            _ if step == Some(Step::Sends(Kind::Append)) || is_headed_leader => {
                if is_first_moment {
                    self.learn_term(line);
                }
                self.confirm(line);
            }
            _ if line.own_term.is_some() && is_first_moment => self.learn_term(line),
            // Any words may be those of a step down, unless they come with the reign's term.
            _ => self
                .distrust_if(self.trusted < Signs::All && !is_first_moment && !self.has_term(line)),
        }
        false
    }

    fn is_claimed_by(&self, line: &Said, is_latest: bool) -> bool {
        let is_win = line.claim == Some(Claim::Wins);
        match self.term.zip(line.term) {
            Some((own, claimed)) => own == claimed && (is_latest || !is_win),
            None if self.doubted_us.is_some() && is_win => false,
            None => self.until_us.is_none() && (is_latest || !is_win && line.term.is_none()),
        }
    }

    fn learn_term(&mut self, line: &Said) {
        if self.term.is_none() && line.term > Some(0) && (line.is_fact || self.stated_us.is_none())
        {
            self.term = line.term;
        }
    }

    fn distrust_if(&mut self, is_in_doubt: bool) {
        if is_in_doubt {
            self.trusted = Signs::None;
        }
    }

    fn has_term(&self, line: &Said) -> bool {
        self.term.is_some() && self.term == line.term
    }

    /// Extends the reign to a line that shows its server as the leader. After a challenge or a long gap, only a
    /// line with the reign's term counts.
    fn confirm(&mut self, line: &Said) {
        if line.is_worded && self.is_worded {
            let has_term = self.has_term(line);
            self.distrust_if(!has_term && line.at_us > self.last_sign_us + SIGN_GAP_MAX_US);
            // A sign without text was checked by the reader that made it.
            let needs_term = self.trusted < Signs::All && !line.text.is_empty()
                || self.term.is_some() && line.term.is_some();
            if self.trusted == Signs::None || needs_term && !has_term {
                return;
            }
        }
        (self.last_sign_us, self.doubted_us) = (line.at_us, None);
    }
}

/// True if the lines about starting an election show the term after it is incremented, so that the lowest
/// is 1. Some programs log the term before the increment, which is 0 at first.
fn logs_new_term(said: &[Said]) -> bool {
    let campaigns = said
        .iter()
        .filter(|line| line.claim == Some(Claim::Campaigns));
    campaigns.filter_map(|line| line.term).min() == Some(1)
}

/// Returns the hashes of the log statements that seem to claim leadership, but that several servers usually
/// print for the same election. Followers print those too, so they don't identify the leader.
fn hearsay(said: &[Said], clock: Clock) -> BTreeSet<u64> {
    let mut claims = BTreeMap::<u64, Vec<&Said>>::new();
    for line in said
        .iter()
        .filter(|line| line.claims_to_lead() && !line.text.is_empty())
    {
        claims.entry(line.wording).or_default().push(line);
    }
    claims.retain(|_, lines| {
        let echoes = lines.windows(2).filter(|pair| {
            let is_soon = pair[1].at_us < pair[0].at_us + ELECTION_TIMEOUT_MIN_US;
            let is_comparable = pair[0].term.is_some() || clock == Clock::Real;
            pair[0].node != pair[1].node && pair[0].term == pair[1].term && is_soon && is_comparable
        });
        let echoes = echoes.count();
        echoes > 1 && echoes * 2 >= lines.len()
    });
    claims.into_keys().collect()
}

/// Returns the hashes of the log statements that look like an election win, but that one server usually
/// prints several times in a row. Those report that it is the leader, not that it has just won.
fn reports(said: &[Said]) -> BTreeSet<u64> {
    let mut wins = BTreeMap::<u64, Vec<&Said>>::new();
    for line in said {
        if line.claim == Some(Claim::Wins) && line.is_worded {
            wins.entry(line.wording).or_default().push(line);
        }
    }
    wins.retain(|_, lines| {
        let repeats = lines.windows(2).filter(|pair| {
            let is_soon = pair[1].at_us <= pair[0].at_us + SIGN_GAP_MAX_US;
            pair[0].node == pair[1].node && pair[0].term == pair[1].term && is_soon
        });
        repeats.count() * 2 > lines.len()
    });
    wins.into_keys().collect()
}

/// Removes the guessed reigns of each term for which a tester found a leader.
fn remove_contradicted(reigns: &mut Vec<Reign>) {
    let stated = reigns.iter().filter(|reign| reign.stated_us.is_some());
    let terms: BTreeSet<u64> = stated.filter_map(|reign| reign.term).collect();
    reigns.retain(|reign| {
        reign.stated_us.is_some() || reign.term.is_none_or(|term| !terms.contains(&term))
    });
}

/// Sets the end of each reign (period of leadership). A reign guessed from a server's own lines ends at the
/// last line that shows it leading. Any other reign ends at its recorded end, or earlier when it is doubted
/// or succeeded, but not before it was last seen leading.
fn set_ends(reigns: &mut [Reign]) {
    let mut next: Option<Reign> = None;
    let mut successor_us = None;
    for reign in reigns.iter_mut().rev() {
        // A tester may find two leaders of one term in one check. Neither ends the other's reign.
        let is_rival = |next: &Reign| {
            next.term == reign.term
                && next.stated_us.is_some()
                && reign.stated_us.is_some()
                && reign.term.is_some()
        };
        if let Some(next) = next.filter(|next| !is_rival(next)) {
            successor_us = Some(next.from_us);
        }
        let doubted_us = [reign.doubted_us, successor_us].into_iter().flatten().min();
        let ends = [
            reign.until_us,
            doubted_us.map(|us| us.max(reign.last_sign_us)),
        ];
        reign.until_us = if reign.is_worded {
            Some(reign.last_sign_us)
        } else {
            ends.into_iter().flatten().min()
        };
        next = Some(*reign);
    }
}

/// Adds the servers' states to the draft: leader during each reign, and follower or unknown otherwise.
pub(super) fn add(draft: &mut Draft, said: &[Said], reigns: &[Reign]) {
    // If no leader was recognised, add no states at all, because the real leader would be shown as a
    // follower.
    if reigns.is_empty() {
        return;
    }
    let state = |node, at_us, role, term: Option<u64>, guessed| State {
        node,
        at_us,
        role,
        term: term.unwrap_or(0),
        vote: (role == Role::Leader).then_some(node),
        guessed,
        ..State::default()
    };
    let mut states = Vec::new();
    for reign in reigns {
        let Reign {
            node,
            term,
            from_us,
            until_us,
            stated_us,
            ..
        } = *reign;
        let stated_us = stated_us.map(|us| us.min(until_us.unwrap_or(us)));
        if stated_us != Some(from_us) {
            states.push(state(node, from_us, Role::Leader, term, true));
        }
        states.extend(stated_us.map(|us| state(node, us, Role::Leader, term, false)));
        let is_complete = reign.begins_with_win() && reign.has_resigned;
        let role = if reign.is_worded && !is_complete {
            Role::Unknown
        } else {
            Role::Follower
        };
        states.extend(until_us.map(|us| state(node, us, role, None, true)));
    }
    let spans: BTreeMap<_, _> = reigns
        .iter()
        .map(|reign| ((reign.node, reign.from_us), reign.until_us))
        .collect();
    for line in said {
        let role = match line.claim {
            // After a campaign the role is unknown: the server may skip this election, lose it without
            // logging that, or belong to the previous test.
            Some(Claim::Campaigns) => Role::Unknown,
            // Only a tester's finding makes a server a follower. Its own line does not, because it may
            // campaign afterwards in words that are not understood.
            Some(Claim::Follows) if !line.is_worded => Role::Follower,
            _ => continue,
        };
        let reign = spans
            .range((line.node, 0)..=(line.node, line.at_us))
            .next_back();
        let leads = reign.is_some_and(|(&(_, from_us), until_us)| {
            from_us == line.at_us || until_us.is_none_or(|us| line.at_us < us)
        });
        if !leads {
            states.push(state(line.node, line.at_us, role, None, true));
        }
    }
    states.sort_by_key(|state| state.at_us);
    for state in states {
        draft.change(state.node, state.at_us, |old| {
            *old = State {
                at_us: old.at_us,
                commit: old.commit,
                ..state
            }
        });
    }
}
