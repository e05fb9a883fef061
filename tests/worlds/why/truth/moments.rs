//! Claims about the last important event, checked against the notices of the run.

use raftarium_sim::causality::Trail;
use raftarium_sim::notice::TraceEvent;
use raftarium_sim::view::Endpoint;

use super::text::Values;
use super::{Claim, Facts};

impl Facts<'_> {
    /// True if the event that the answer points to has such a notice, at the time in a placeholder if one is given.
    fn happened(
        &self,
        time: Option<(Values<'_>, usize)>,
        is_it: impl Fn(&TraceEvent) -> bool,
    ) -> bool {
        self.history.notices.iter().rev().any(|notice| {
            self.why.trail == Some(Trail::Event(notice.event))
                && time.is_none_or(|(said, place)| said.is_time(place, notice.at_us))
                && is_it(&notice.what)
        })
    }

    pub(super) fn is_about_client(&self, number: u64) -> bool {
        self.happened(None, |what| {
            matches!(*what, TraceEvent::GaveUp { client, .. } | TraceEvent::SessionRenewed { client, .. } | TraceEvent::StaleRead { client, .. }
                if u64::from(client.0) == number)
        })
    }
}

pub(super) const CLAIMS: &[Claim] = &[
    (
        "at ~, @ gave client # a stale answer: it only includes entries up to #, though an earlier answer to a client included entry #",
        |facts, said| {
            facts.happened(Some((said, 0)), |what| {
                matches!(*what, TraceEvent::StaleRead { replica, read_index, committed_index, .. }
                    if (replica, read_index, committed_index) == (said.replica(1), said.index(3), said.index(4)))
            })
        },
    ),
    (
        "the leader, @, sends a heartbeat every # ms, but @ waits only # to # ms",
        |facts, said| {
            let settings = |place| &facts.memory(said.replica(place)).config().settings;
            // The clock's period is rounded, so the time may differ by a millisecond.
            let lasts = |place, ticks: u32, said_ms: u64| {
                let rate_ppm = u64::from(facts.seen(said.replica(place)).clock_rate_ppm);
                let ms =
                    u64::from(ticks) * facts.world.scenario().timing.tick_us * 1_000 / rate_ppm;
                ms.abs_diff(said_ms) <= 1
            };
            lasts(0, settings(0).heartbeat_ticks, said.number(1))
                && lasts(2, settings(2).election_timeout_ticks_min, said.number(3))
                && lasts(2, settings(2).election_timeout_ticks_max, said.number(4))
        },
    ),
    // A long list is cut short. It has at most one sentence for each replica.
    ("the same goes for # more", |facts, said| {
        (2..facts.view.replicas.len()).contains(&said.count(0))
    }),
    ("it was elected leader at ~", |facts, said| {
        let (replica, term) = (facts.subject(), facts.seen(facts.subject()).term);
        facts.happened(Some((said, 0)), |what| {
            *what == TraceEvent::LeaderElected { replica, term }
        })
    }),
    ("it started an election at ~", |facts, said| {
        let (replica, term) = (facts.subject(), facts.seen(facts.subject()).term);
        facts.happened(Some((said, 0)), |what| {
            *what == TraceEvent::ElectionStarted { replica, term }
        })
    }),
    ("@ was elected leader in term # at ~", |facts, said| {
        let (replica, term) = (said.replica(0), said.term(1));
        facts.happened(Some((said, 2)), |what| {
            *what == TraceEvent::LeaderElected { replica, term }
        })
    }),
    ("@ started an election in term # at ~", |facts, said| {
        let (replica, term) = (said.replica(0), said.term(1));
        facts.happened(Some((said, 2)), |what| {
            *what == TraceEvent::ElectionStarted { replica, term }
        })
    }),
    ("@, which led term #, stepped down at ~", |facts, said| {
        let (replica, term) = (said.replica(0), said.term(1));
        let mut notices = facts.history.notices.iter();
        notices.any(|notice| notice.what == TraceEvent::LeaderElected { replica, term })
            && facts.happened(Some((said, 2)), |what| {
                matches!(*what, TraceEvent::SteppedDown { replica: id, .. } | TraceEvent::QuorumLost { replica: id, .. } if id == replica)
            })
    }),
    ("it heard of term #", |facts, said| {
        facts.happened(
            None,
            |what| matches!(*what, TraceEvent::SteppedDown { term, .. } if term == said.term(0)),
        )
    }),
    ("no majority had answered it", |facts, _| {
        facts.happened(None, |what| matches!(what, TraceEvent::QuorumLost { .. }))
    }),
    (
        "the configuration in which it has no vote was committed",
        |facts, _| {
            facts.history.notices.iter().any(|notice| {
            matches!(&notice.what, TraceEvent::MembershipCommitted { membership, .. } if !membership.voters.contains(&facts.subject()))
        })
        },
    ),
    (
        "at ~, @ deleted the entries after entry #",
        |facts, said| {
            let (replica, last_index) = (said.replica(1), said.index(2));
            facts.happened(Some((said, 0)), |what| {
                matches!(*what, TraceEvent::LogTruncated { replica: id, last_index: kept, .. }
                    if (id, kept) == (replica, last_index))
            })
        },
    ),
    (
        "at ~, @ installed a snapshot that it was sent, which covers everything up to entry #",
        |facts, said| {
            let (replica, index) = (said.replica(1), said.index(2));
            facts.happened(Some((said, 0)), |what| {
                *what == TraceEvent::SnapshotInstalled { replica, index }
            })
        },
    ),
    ("at ~, @ added a new configuration", |facts, said| {
        facts.happened(Some((said, 0)), |what| matches!(*what, TraceEvent::MembershipAppended { replica, .. } if replica == said.replica(1)))
    }),
    (
        "at ~, @ marked a configuration as committed",
        |facts, said| {
            facts.happened(Some((said, 0)), |what| matches!(*what, TraceEvent::MembershipCommitted { replica, .. } if replica == said.replica(1)))
        },
    ),
    ("at ~, @ made a decision about a handover", |facts, said| {
        facts.happened(Some((said, 0)), |what| matches!(*what, TraceEvent::Transfer { replica, .. } if replica == said.replica(1)))
    }),
    ("at ~, client # had to open a new session", |facts, said| {
        facts.happened(Some((said, 0)), |what| {
            matches!(what, TraceEvent::SessionRenewed { .. })
        })
    }),
    (
        "at ~, client # gave up: it had asked # time",
        |facts, said| {
            facts.happened(Some((said, 0)), |what| matches!(*what, TraceEvent::GaveUp { attempts, .. } if u64::from(attempts) == said.number(2)))
        },
    ),
    ("# messages from @ had been lost", |facts, said| {
        let link = (
            Endpoint::Replica(said.replica(1)),
            Endpoint::Replica(facts.subject()),
        );
        let notices = facts.history.notices.iter();
        let lost = notices.filter(|notice| matches!(notice.what, TraceEvent::MessageLost { from, to, .. } if (from, to) == link));
        lost.count() >= said.count(0)
    }),
    (
        "the leader, @, had sent at ~ was still on its way",
        |facts, said| {
            let link = (
                Endpoint::Replica(said.replica(0)),
                Endpoint::Replica(facts.subject()),
            );
            facts.world.messages().any(|message| {
                (message.from, message.to) == link && said.is_time(1, message.sent_us)
            })
        },
    ),
    (
        "the leader, @, wait for its disk, where a write takes up to # ms",
        |facts, said| {
            facts.seen(said.replica(0)).writing && facts.write_ms(said.replica(0)) == said.number(1)
        },
    ),
];
