//! The examples and the long explanation of each subcommand.

/// The part of a subcommand's help that its options do not provide.
pub(super) struct Topic {
    /// The name of the subcommand, or of the program.
    pub(super) name: &'static str,
    pub(super) examples: &'static [Example],
    /// The paragraphs after the options. `-h` leaves them out.
    pub(super) details: &'static [&'static str],
}

/// A command with its purpose. Both must fit into 80 columns.
pub(super) struct Example {
    pub(super) purpose: &'static str,
    pub(super) command: &'static str,
}

pub(super) fn of(name: &str) -> Option<&'static Topic> {
    TOPICS.iter().find(|topic| topic.name == name)
}

const TOPICS: &[Topic] = &[
    Topic {
        name: "raftarium",
        examples: &[
            Example {
                purpose: "Test your own replica under faults",
                command: "raftarium judge -- ./my-node",
            },
            Example {
                purpose: "Test a finished Raft",
                command: "raftarium judge --strict -- ./my-node",
            },
            Example {
                purpose: "Build your own Raft in stages",
                command: "raftarium new python my-raft",
            },
            Example {
                purpose: "Turn a log into a report",
                command: "raftarium import raft.log",
            },
            Example {
                purpose: "Watch a simulated leader crash",
                command: "raftarium run leader-crash",
            },
        ],
        details: &[
            "Exit status: 0 if the work is complete and every check passed; 1 if a check failed; 2 if a file or an \
             argument is bad, or the output could not be written; 3 if the result is undecided or incomplete; 141 if \
             the output pipe was closed before there was a verdict.",
        ],
    },
    Topic {
        name: "judge",
        examples: &[
            Example {
                purpose: "Test a replica that speaks Maelstrom's protocol",
                command: "raftarium judge -- python3 node.py",
            },
            Example {
                purpose: "Test a finished Raft",
                command: "raftarium judge --strict -- ./my-node",
            },
            Example {
                purpose: "Judge the stages of building a Raft in turn, until one fails",
                command: "raftarium judge --stage all --lock-step -- python3 replica.py",
            },
            Example {
                purpose: "Test a solution of MIT's Raft lab",
                command: "raftarium judge --protocol mit 6.5840 --stage 3A",
            },
            Example {
                purpose: "Repeat one failing run, and make it smaller",
                command: "raftarium judge --seed 7 --shrink -- ./my-node",
            },
            Example {
                purpose: "Run the test files of the networks course (CS3700 and CS4730)",
                command: "raftarium judge --protocol course simple-1.json -- ./my-replica",
            },
        ],
        details: &[
            "The program is started once for each replica. It speaks Maelstrom's protocol with the workload lin-kv: \
             one JSON message per line, on the standard input and output. The variable RAFTARIUM_FOLDER gives each \
             replica a folder that survives a kill.",
            "For each failing run, the judge prints what was wrong and the command that repeats it. It writes a report \
             of the first failing run as one HTML file. A seed repeats the faults and the requests. The replicas' own \
             clocks and random numbers repeat only with --lock-step.",
            "A stage chooses the faults, the requests and the requirements. Options such as --faults, --nodes and \
             --time change one stage while you look for a bug, but a pass then does not count as a pass of the stage. \
             The parts A to D of MIT's lab 2 or 3 are the stages elections, repair, disk and snapshots.",
            "Exit status: 0 if every run passed; 1 if a run failed; 2 if the program cannot be started or no run was \
             completed; 3 if the verdict is undecided or the judge was interrupted.",
        ],
    },
    Topic {
        name: "go-test",
        examples: &[
            Example {
                purpose: "Run each Raft test of MIT's lab with ten seeds",
                command: "raftarium go-test 6.5840",
            },
            Example {
                purpose: "Look for a rare failure in one part",
                command: "raftarium go-test src/raft1 --run 3C --seeds 1000 --fail-fast",
            },
            Example {
                purpose: "Repeat one run with its output",
                command: "raftarium go-test src/raft1 --run TestFigure83C --seed 17",
            },
        ],
        details: &[
            "Sleeping takes no time, and the seed decides all random numbers and the order of goroutines. A run \
             therefore repeats exactly, also after you add print statements. No file of yours is changed. It needs Go \
             1.22 or later, on Linux or macOS.",
            "A failed Raft test is repeated with its RPCs recorded. The output then names the first broken rule, and \
             raftarium-report.html shows the run. A history that is not linearizable is cut down to its contradiction.",
            "If virtual time may have caused a failure, the run is undecided, and the output gives the reason. Run \
             `go test` once at the end, because it also runs `go vet` and measures speed on a real machine.",
            "Exit status: 0 if every run passed; 1 if a run failed; 2 if the tests do not compile or can't run in \
             virtual time; 3 if a run is undecided or the result is incomplete.",
        ],
    },
    Topic {
        name: "new",
        examples: &[
            Example {
                purpose: "Start a Raft in Python",
                command: "raftarium new python my-raft",
            },
            Example {
                purpose: "Continue with code from the page's workbench",
                command: "raftarium new javascript my-raft",
            },
        ],
        details: &[
            "The starter is a key-value store that passes the first stage. Its harness handles the input and output, the \
             timers, the disk and the state reports, so you write only Raft. Its README.md describes the task of each stage.",
            "Exit status: 0 if the starter was written; 2 if one of its files exists already, or cannot be written.",
        ],
    },
    Topic {
        name: "test",
        examples: &[
            Example {
                purpose: "Write raftarium in place of maelstrom",
                command: "raftarium test -w lin-kv --bin ./my-node --node-count 3 --concurrency 2n",
            },
            Example {
                purpose: "Run five tests with partitions",
                command: "raftarium test --bin raft.rb --rate 100 --nemesis partition --test-count 5",
            },
        ],
        details: &[
            "The options are translated to those of `raftarium judge`, and that command is printed and run. The output \
             and the exit status are those of `judge`. Only the workload lin-kv is judged.",
        ],
    },
    Topic {
        name: "import",
        examples: &[
            Example {
                purpose: "Turn a log into an HTML report",
                command: "raftarium import raft.log",
            },
            Example {
                purpose: "Read the store folder of a Maelstrom run",
                command: "raftarium import store/latest",
            },
            Example {
                purpose: "Read the output of a test",
                command: "go test -run 3A | raftarium import -",
            },
        ],
        details: &[
            "The format of each file is recognised by its content: logs of Raft implementations, the page that the \
             tester of MIT 6.5840 writes, a store folder of Maelstrom, etcd's state trace, ShiViz logs, histories, and \
             the output of `export jsonl`. The summary lists the leaders, the lost messages and the failure, as far as \
             the files show them.",
            "Exit status: 0 if the files show no failure; 1 if they show one; 2 if they cannot be read; 3 if the \
             verdict is undecided.",
        ],
    },
    Topic {
        name: "run",
        examples: &[
            Example {
                purpose: "Run a shipped scenario",
                command: "raftarium run leader-crash",
            },
            Example {
                purpose: "Run your own scenario for a minute, without the ordinary requests",
                command: "raftarium run my-scenario.json --until 60 --quiet",
            },
        ],
        details: &[
            "STUCK warns that the cluster makes no progress although it could. STRANDED warns that a follower has less \
             of the log than it acknowledged, so that its leader will not repair it. Neither warning changes the exit \
             status by itself.",
            "Exit status: 0 if no property was broken; 1 if one was; 2 if the input cannot be run.",
        ],
    },
    Topic {
        name: "linearizable",
        examples: &[
            Example {
                purpose: "Check a history that Jepsen wrote",
                command: "raftarium linearizable history.edn",
            },
            Example {
                purpose: "Check the history of a simulated run",
                command: "raftarium export history leader-crash | raftarium linearizable -",
            },
        ],
        details: &[
            "A history is a list of events, or one event per line, in JSON or EDN. It follows the conventions of \
             Jepsen, whose history.edn and history.txt can be read. An event is",
            r#"{"process": 0, "type": "invoke"|"ok"|"fail"|"info", "f": "read"|"write"|"cas"|"append", "key": …, "value": …}"#,
            "Without keys, all events concern one register, unless every value is [key, value], as with Jepsen's \
             independent keys. The value of a cas is [expected, new], and its ok may carry \"swapped\": false. The \
             value of a read's invoke is ignored. An operation that failed did not happen, but Maelstrom's errors for \
             a missing key and a failed cas count as answers. An operation that ended with info, or never ended, may \
             take effect at any later time, or never.",
            "The first event may be {\"initial\": …}, with one value for all keys or a map from keys to values. \
             --initial does the same. Without either, null is assumed, and a note says so. In EDN, a read of nil \
             counts if the initial value is stated to be nil, and is skipped, as in Jepsen, if it is another.",
            "A history may instead have one row for each operation, in any order, in JSON or as CSV with these columns:",
            r#"{"client": 1, "op": "put", "key": …, "value": …, "start_ms": 0.5, "end_ms": 7, "status": "ok"}"#,
            "If the history is not linearizable, the first operations that show it are printed.",
            "Exit status: 0 if the history is linearizable; 1 if it is not; 2 if it is malformed or has no operations; \
             3 if the verdict is undecided.",
        ],
    },
    Topic {
        name: "scenarios",
        examples: &[Example {
            purpose: "List the names that `run` accepts",
            command: "raftarium scenarios",
        }],
        details: &[],
    },
    Topic {
        name: "course",
        examples: &[
            Example {
                purpose: "Measure the simulated replicas with the shipped test files",
                command: "raftarium course --shipped",
            },
            Example {
                purpose: "Print the medians of 20 seeds",
                command: "raftarium course my-test.json --seeds 20",
            },
        ],
        details: &[
            "The table shows for each file whether it passed, and each figure with its tier and the limit of the next \
             tier. \"unlucky\" counts the gets that could not be made because no put of their client had been \
             answered yet. To test your own program with these files, use `judge --protocol course`.",
            "The default settings are tuned for the course's grades, and are not those of the paper or the laboratory. \
             Pre-vote, check quorum and candidates that catch up are always on.",
            "As in the course, a get must return the last acknowledged value, so even a linearizable run can fail. The \
             shipped files pass with seed 1, but advanced-all fails with about 40 % of the seeds.",
            "Exit status: 0 if every run passed, whatever its grades; 1 if a run failed; 2 if a file or a setting is \
             bad.",
        ],
    },
    Topic {
        name: "grade",
        examples: &[
            Example {
                purpose: "Grade the codes of a class as a table",
                command: "raftarium grade codes.txt --exercise exercise.json --csv",
            },
            Example {
                purpose: "Fill in Moodle's grading worksheet",
                command: "raftarium grade moodle.csv --exercise exercise.json --points 10 --into Grade",
            },
        ],
        details: &[
            "The actions in each code are replayed. Each line of the output names a student, and says when and with how \
             many actions the goal was reached, or why it was not. A student's best result for each task counts.",
            "With a class list among the files, a submission that belongs to no student for certain is listed as an \
             open question. It counts for no student until you answer with `--answers`.",
            "With `--into`, the output is your table with the points filled in, and the students that you should look \
             at are listed on the standard error. The points stay empty if there is no code that can be graded.",
            "Exit status: 0 if every student solved the exercise; 1 if one did not, or a question is open; 2 if \
             there are no codes, or a file or an option is bad.",
        ],
    },
    Topic {
        name: "figure",
        examples: &[
            Example {
                purpose: "Find out who can win the next election, and which entries are safe",
                command: "raftarium figure logs.txt",
            },
            Example {
                purpose: "Draw the logs for an exam",
                command: "raftarium figure logs.txt --out logs.svg --no-answers",
            },
        ],
        details: &[
            "Each line has a name, a colon and the terms of the entries, and may end in `, crashed` or `, leader`. \
             `4(x=1)` is an entry with a command, `_` is a gap, and `?` is an unknown log. The line `term: 8` gives \
             the highest term so far, and `first index: 10` the index of the first column.",
            "Exit status: 0 whether or not the logs can occur, 2 if the table cannot be read or --link has no run, \
             3 if it is not decided whether the logs can occur.",
        ],
    },
    Topic {
        name: "story",
        examples: &[
            Example {
                purpose: "Check that each line can happen, and print what it does",
                command: "raftarium story story.txt",
            },
            Example {
                purpose: "Draw a panel for each step",
                command: "raftarium story story.txt --out story.svg",
            },
            Example {
                purpose: "Draw one step at the width of a LaTeX article",
                command: "raftarium story story.txt --out step.svg --range 1 --width 345pt",
            },
        ],
        details: &[
            "A story begins with `replicas: A B C`, or with a table of logs. Each further line is an event, such as \
             `A wins`, `put x=1 at A`, `A sends to B` or `A crashes`, or a claim, such as `entry 1 is committed`. \
             `> text` ends a step with a caption, which is not checked.",
            "Exit status: 0 if the story plays to its end, also with the harm of its `bug:`; 1 if a line cannot \
             happen or a claim is false; 2 if the text is not understood.",
        ],
    },
    Topic {
        name: "notes",
        examples: &[
            Example {
                purpose: "Check every story and table in a file or a folder",
                command: "raftarium notes lecture.md",
            },
            Example {
                purpose: "Write a copy in which each of them is a picture, as for GitHub",
                command: "raftarium notes lecture.md --out published",
            },
        ],
        details: &[
            "Stories and tables are code blocks marked `raft-story` or `raft-logs`, or tags of those names. Begin a \
             story with the line `# stops` if it is meant to end at a line that cannot happen.",
            "To draw them inside a build, run `pandoc --filter raftarium`, or add these lines to mdBook's book.toml:",
            "  [preprocessor.raftarium]\n  command = \"raftarium notes --mdbook\"",
            "Exit status: 0 if there are at most warnings and doubts; 1 if a line cannot happen, a claim is false, \
             a cluster has a mistake or a tag would publish a solution; 2 if a block is not understood, a cluster \
             cannot run, or there is no figure.",
        ],
    },
    Topic {
        name: "export",
        examples: &[
            Example {
                purpose: "Draw half a second of a run",
                command: "raftarium export svg leader-crash --from 1 --until 1.5 > crash.svg",
            },
            Example {
                purpose: "Write a trace for Perfetto",
                command: "raftarium export chrome leader-crash > trace.json",
            },
        ],
        details: &[
            "Exit status: 0 if the export was written, even if the run breaks a property; 2 if the input cannot be run; \
             3 if the end is left out because of --happenings-max.",
        ],
    },
    Topic {
        name: "link",
        examples: &[Example {
            purpose: "Share a recording",
            command: "raftarium link my-recording.json --page https://example.org/raftarium/",
        }],
        details: &["Exit status: 2 if the file cannot be read or is too large for a link."],
    },
    Topic {
        name: "swarm",
        examples: &[
            Example {
                purpose: "Test the simulated Raft with 1,000 seeds",
                command: "raftarium swarm --seeds 1000",
            },
            Example {
                purpose: "Find a seed that exposes a flaw",
                command: "raftarium swarm --seeds 300 --flaw reads-too-early",
            },
        ],
        details: &[
            "Each seed generates a cluster and its faults, followed by a phase without faults in which a quorum must \
             recover. The summary lists the properties, the number of runs that reached each coverage goal, and for \
             each failure the command that repeats it.",
            "Ctrl-C ends the campaign as --minutes does: it prints the summary of the seeds so far, and the seed to \
             continue with.",
            "Exit status: 0 if every property held and every coverage goal was reached, which takes a few hundred \
             seeds; 1 if not; 2 if an argument or a file is bad.",
        ],
    },
    Topic {
        name: "replay",
        examples: &[Example {
            purpose: "Print every event of one seed of `swarm`",
            command: "raftarium replay --seed 17 --trace",
        }],
        details: &[
            "Exit status: 0 if no property was broken; 1 if one was; 2 if the input cannot be replayed.",
        ],
    },
    Topic {
        name: "shrink",
        examples: &[Example {
            purpose: "Shrink a failing seed of `swarm`",
            command: "raftarium shrink --seed 1 --flaw votes-twice --out short.json",
        }],
        details: &[
            "The run becomes a scenario without the actions, replicas, clients, settings and time that the failure does \
             not need. `run`, `replay` and the page can play the result.",
            "Exit status: 0 if the run does not fail; 1 if it fails and was shrunk; 2 if the input cannot be replayed, \
             or the scenario made from it does not fail.",
        ],
    },
    Topic {
        name: "flaws",
        examples: &[Example {
            purpose: "List the names that --flaw accepts",
            command: "raftarium flaws --rules",
        }],
        details: &[
            "Each flaw is listed with a description, its source, and the properties that catch it.",
        ],
    },
    Topic {
        name: "completions",
        examples: &[
            Example {
                purpose: "Bash: add this line to ~/.bashrc",
                command: "eval \"$(raftarium completions bash)\"",
            },
            Example {
                purpose: "Zsh: write the file into a folder of $fpath",
                command: "raftarium completions zsh > ~/.zfunc/_raftarium",
            },
            Example {
                purpose: "Fish",
                command: "raftarium completions fish > ~/.config/fish/completions/raftarium.fish",
            },
        ],
        details: &[],
    },
    Topic {
        name: "man",
        examples: &[Example {
            purpose: "Read the man page",
            command: "raftarium man > raftarium.1 && man ./raftarium.1",
        }],
        details: &[],
    },
];
