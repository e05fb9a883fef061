//! The scripts of each stage, and the steps of each script.
//!
//! Every run has the script that tests what its stage introduces. The seed chooses the others, so that runs stay short
//! and many of them together cover the earlier stages too.

use raftarium_raft::rng::Pcg32;

use crate::Settings;
use crate::data::run::FaultKind;
use crate::data::script::{LONG, Moment, Request, StageScript, Step, Target};
use crate::data::stage::Stage;
use crate::data::test::Test;
use crate::engine::faults::index;
use crate::engine::scripts::Script;

/// Returns the scripts that the seed chooses for a run of this stage, in order. A script is
/// `None` if the settings rule it out, for example by forbidding a fault that it needs.
pub(in crate::engine) fn scripts_of(stage: Stage, settings: &Settings) -> Vec<Option<Script>> {
    use StageScript::{
        Copies, CutCandidate, CutLeader, Diverge, FallBehind, KillAll, KillSome, KillVoters, Load,
        LoseMessages, Repeat, Requests, RestartFromSnapshots, Split, StableLeader,
    };
    let script = Script::Steps;
    let [figure_8, held_figure_8] = [false, true].map(|holds| Script::Figure8 { holds });
    let [lone_reads, held_reads] = [false, true].map(|holds| Script::StaleLeader { holds });
    // Polled states don't reveal candidates, so use `CutLeader` instead of `CutCandidate`, which waits for a
    // candidate.
    let cut_candidate = if settings.profile.reports_each_step {
        CutCandidate
    } else {
        CutLeader
    };
    let choices: &[&[Script]] = match stage {
        Stage::Store | Stage::Replication => &[&[script(Requests)], &[script(Load)]],
        Stage::Elections => &[
            &[script(StableLeader)],
            &[
                script(CutLeader),
                script(CutLeader),
                script(CutLeader),
                script(cut_candidate),
            ],
            &[
                held_figure_8,
                held_figure_8,
                script(Split),
                script(Split),
                script(LoseMessages),
            ],
        ],
        Stage::Repair => &[
            &[
                script(Load),
                script(LoseMessages),
                script(LoseMessages),
                script(CutLeader),
            ],
            &[figure_8, figure_8, held_figure_8],
            &[script(Diverge), script(Diverge), figure_8, held_figure_8],
        ],
        Stage::Disk => &[
            &[figure_8, figure_8, script(Diverge), script(Load)],
            &[script(KillVoters), script(KillSome)],
            &[script(KillAll)],
        ],
        Stage::Clients => &[
            &[
                script(Requests),
                script(Copies),
                script(Copies),
                script(Load),
            ],
            &[script(Repeat)],
            &[lone_reads, held_reads],
            &[
                figure_8,
                figure_8,
                script(KillAll),
                script(LoseMessages),
                script(Diverge),
            ],
        ],
        Stage::Snapshots => &[
            &[script(Requests), script(Copies), script(Load)],
            &[script(FallBehind)],
            &[
                script(RestartFromSnapshots),
                script(RestartFromSnapshots),
                script(Diverge),
                script(KillSome),
                figure_8,
                held_figure_8,
            ],
        ],
    };
    let mut rng = Pcg32::fork(settings.seed, "judge: acts", stage as u64);
    let choose = |scripts: &&[Script]| {
        Some(scripts[index(&mut rng, scripts.len())])
            .filter(|&script| is_possible(script, settings))
    };
    choices.iter().map(choose).collect()
}

fn is_possible(script: Script, settings: &Settings) -> bool {
    let (allowed, has_minority) = (settings.allowed, settings.nodes > 2);
    let cuts = allowed.partition && has_minority;
    // Scripts with repeated requests need message loss and two clients: one keeps a request open while the
    // other continues.
    let repeats = allowed.loss && settings.clients > 1;
    match script {
        Script::Figure8 { holds: true } | Script::StaleLeader { holds: true } => {
            allowed.hold && has_minority
        }
        Script::Figure8 { .. } => allowed.figure_8 && has_minority,
        Script::StaleLeader { .. } => allowed.stale_leader && has_minority,
        Script::Steps(kind) => match kind {
            StageScript::Named
            | StageScript::FirstLeader
            | StageScript::Requests
            | StageScript::Load
            | StageScript::StableLeader
            | StageScript::Recovery => true,
            StageScript::CutLeader
            | StageScript::CutCandidate
            | StageScript::Split
            | StageScript::Diverge => cuts,
            StageScript::LoseMessages => cuts && allowed.loss,
            StageScript::KillVoters | StageScript::KillSome => cuts && allowed.kill,
            StageScript::KillAll => allowed.kill,
            StageScript::Copies => allowed.loss && allowed.delay && settings.profile.has_sessions,
            StageScript::Repeat | StageScript::FallBehind => repeats && cuts,
            StageScript::RestartFromSnapshots => repeats && allowed.kill,
        },
    }
}

/// Returns the steps of a script.
#[expect(clippy::too_many_lines, reason = "it is a table")]
pub(super) fn steps(
    kind: StageScript,
    stage: Stage,
    settings: &Settings,
    rng: &mut Pcg32,
) -> Vec<Step> {
    use FaultKind::{Cut, Deaf, Hold, Kill, Loss, Mute};
    use Request::{Cas, Read, Write, WrongCas};
    use Step::{
        Ask, AskUnanswered, Await, AwaitEqualLogs, AwaitLeader, CommitEntries, Count, Fault, Heal,
        KeepLeader, MeasureReads, MeasureRepair, NewKey, PromoteRemembered, RandomRequests,
        Release, Remember, RepeatUnanswered, ResendRemembered, SendTwice, SendWrites, Wait,
    };
    let kills = settings.allowed.kill;
    let (choice, coin) = (rng.below(3), rng.below(2) == 0);
    let serve: &[Step] = match stage {
        Stage::Elections if !settings.profile.never_blocks => {
            &[RandomRequests(500_000), AwaitLeader]
        }
        Stage::Elections => &[KeepLeader(1_000_000)],
        _ => &[NewKey, Ask(Write)],
    };
    // A write is applied, but its client gets no answer and keeps waiting. Meanwhile a `cas` replaces the
    // written value. Without sessions, the write is answered normally.
    let unanswered: &[Step] = &[
        NewKey,
        if settings.profile.has_sessions {
            AskUnanswered(Write)
        } else {
            Ask(Write)
        },
        Ask(Cas),
    ];
    let blackout: &[Step] = &[Fault(Target::All, Kill), Wait(100_000), Heal, AwaitLeader];
    let parts: &[&[Step]] = match kind {
        StageScript::Named => return settings.test.map_or_default(Test::steps),
        StageScript::FirstLeader => &[&[AwaitLeader]],
        StageScript::Requests => &[
            &[NewKey, Ask(Read), Ask(WrongCas), Ask(Write), Ask(Read)],
            &[Ask(WrongCas), Ask(Cas), Ask(Read), Ask(Cas), MeasureReads],
        ],
        StageScript::Load if stage == Stage::Store => &[&[RandomRequests(2_000_000)]],
        StageScript::Load if stage == Stage::Replication => {
            &[&[RandomRequests(1_500_000), AwaitLeader, CommitEntries(LONG)]]
        }
        StageScript::Load => &[&[AwaitLeader, CommitEntries(10)]],
        StageScript::StableLeader => &[&[KeepLeader(2_200_000)]],
        StageScript::CutLeader => &[
            &[
                AwaitLeader,
                Fault(
                    if coin {
                        Target::Leader
                    } else {
                        Target::Minority
                    },
                    Cut,
                ),
                RandomRequests(100_000),
                AwaitLeader,
            ],
            serve,
            &[Heal, RandomRequests(200_000)],
            serve,
        ],
        StageScript::CutCandidate => &[
            &[
                AwaitLeader,
                Fault(Target::Leader, Mute),
                Await(Moment::Candidate),
                Heal,
            ],
            &[Fault(Target::Remembered, Cut), RandomRequests(100_000)],
            serve,
            &[Heal],
        ],
        StageScript::Split => &[&[
            AwaitLeader,
            Fault(if coin { Target::All } else { Target::Followers }, Cut),
            RandomRequests(1_200_000),
            Heal,
        ]],
        StageScript::LoseMessages => match choice {
            0 => &[&[
                AwaitLeader,
                Fault(Target::Leader, if coin { Mute } else { Deaf }),
                RandomRequests(900_000),
                Heal,
            ]],
            _ => &[&[
                AwaitLeader,
                Fault(Target::All, Loss),
                RandomRequests(600_000),
                Fault(Target::Leader, Cut),
                RandomRequests(600_000),
                Heal,
            ]],
        },
        StageScript::Diverge => &[
            &[
                AwaitEqualLogs,
                Fault(Target::Leader, Cut),
                Remember,
                SendWrites(LONG),
                AwaitLeader,
            ],
            serve,
            &[
                CommitEntries(LONG),
                Heal,
                Fault(Target::Minority, Cut),
                AwaitLeader,
                MeasureRepair,
            ],
            serve,
            &[Heal],
        ],
        StageScript::KillVoters => &[&[
            Step::KillVoters {
                expects_pre_vote: choice == 0,
            },
            Heal,
        ]],
        StageScript::KillSome => &[
            &[
                AwaitLeader,
                CommitEntries(3),
                Fault(Target::Leader, Kill),
                AwaitLeader,
                Fault(Target::Follower, Kill),
                Wait(20_000),
                Heal,
            ],
            &[
                AwaitLeader,
                CommitEntries(3),
                Fault(Target::Follower, Kill),
                RandomRequests(200_000),
                Heal,
                Fault(Target::Minority, Cut),
                AwaitLeader,
            ],
            serve,
            &[Heal],
        ],
        StageScript::KillAll => &[
            &[AwaitLeader, NewKey, Ask(Write), CommitEntries(3)],
            blackout,
            &[Ask(Read), Ask(Cas), Count(kind)],
        ],
        StageScript::Repeat => &[
            &[AwaitLeader],
            unanswered,
            match choice {
                0 => &[],
                1 if kills => blackout,
                _ => &[Fault(Target::Leader, Cut), AwaitLeader],
            },
            &[RepeatUnanswered, Ask(Read), Heal],
        ],
        StageScript::Copies => &[
            &[AwaitLeader, NewKey, Ask(Write), SendTwice, Ask(Read)],
            &[
                NewKey,
                Ask(Write),
                Remember,
                Ask(Write),
                ResendRemembered,
                Wait(10_000),
                Ask(Cas),
                Ask(Read),
                MeasureReads,
            ],
        ],
        StageScript::FallBehind => {
            let fault = match choice {
                0 if kills => Kill,
                1 if settings.allowed.hold => Hold,
                _ => Cut,
            };
            let holds_snapshot =
                settings.allowed.hold && settings.profile.never_blocks && rng.below(3) > 0;
            &[
                &[AwaitLeader, Fault(Target::Follower, fault), Remember],
                // While messages to the follower are held back, mute it too. Otherwise its elections would
                // depose every leader.
                if fault == Hold {
                    &[Fault(Target::Remembered, Mute), AwaitLeader]
                } else {
                    &[AwaitLeader]
                },
                unanswered,
                &[CommitEntries(LONG), Wait(150_000), Heal],
                // The leader's first snapshot is held back, and arrives after newer entries.
                if holds_snapshot {
                    &[
                        Await(Moment::Reply),
                        Fault(Target::Remembered, Hold),
                        Wait(60_000),
                        Heal,
                    ]
                } else {
                    &[]
                },
                &[
                    AwaitEqualLogs,
                    Ask(Cas),
                    CommitEntries(3),
                    AwaitEqualLogs,
                    Release,
                    Wait(10_000),
                ],
                if coin && kills {
                    &[
                        Fault(Target::Remembered, Kill),
                        Wait(20_000),
                        Heal,
                        AwaitEqualLogs,
                    ]
                } else {
                    &[]
                },
                // Cut off other replicas so that every majority includes the follower. Serving requests then
                // proves that it has caught up, even without state reports.
                &[
                    PromoteRemembered,
                    Heal,
                    AwaitLeader,
                    Fault(Target::Others, Cut),
                    AwaitLeader,
                    RepeatUnanswered,
                    Ask(Read),
                    Ask(Cas),
                    Count(kind),
                    Heal,
                ],
            ]
        }
        StageScript::RestartFromSnapshots => &[
            &[AwaitLeader],
            unanswered,
            &[CommitEntries(LONG)],
            blackout,
            &[RepeatUnanswered, Ask(Read), Count(StageScript::KillAll)],
        ],
        StageScript::Recovery if stage <= Stage::Elections => &[serve],
        StageScript::Recovery => &[serve, &[AwaitEqualLogs]],
    };
    parts.concat()
}
