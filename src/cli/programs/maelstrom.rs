//! `raftarium test`: takes Maelstrom's command line, and runs the `raftarium judge` that comes closest to it.

use std::ffi::OsString;
use std::io::{self, Write};
use std::ops::Range;
use std::path::{Path, PathBuf};

use clap::{Args, Command, FromArgMatches, ValueEnum};

use crate::output::Force;
use crate::programs::judge::{self, interval_seconds, quoted, report};
use crate::{CliError, Exit, number_in};

const CLIENTS_MAX: usize = 64;
/// The mean pause of a client, as a fraction of `--think`. Pauses are uniform between 5% and 100% of
/// `--think`.
const MEAN_REST: f64 = 0.525;

/// Maelstrom's options, with its defaults.
#[derive(Args)]
#[command(args_override_self = true)]
pub(crate) struct Options {
    /// The workload. Only lin-kv is judged.
    #[arg(short, long, value_name = "NAME", default_value = "lin-kv", value_parser = only_lin_kv)]
    workload: String,
    /// The program that runs one node.
    #[arg(long, value_name = "FILE")]
    bin: OsString,
    /// Arguments for that program.
    #[arg(value_name = "ARGUMENTS")]
    arguments: Vec<OsString>,
    /// Number of nodes, named from n0 [default: 5, named from n1].
    #[arg(long, value_name = "N", value_parser = number_in(1..=9usize))]
    node_count: Option<usize>,
    /// Seconds with faults in each run.
    #[arg(long, value_name = "SECONDS", default_value = "60", value_parser = number_in(1..=600u64))]
    time_limit: u64,
    /// Number of clients; 2n means two for each node.
    #[arg(long, value_name = "N", default_value = "1n", value_parser = concurrency)]
    concurrency: Concurrency,
    /// Requests per second of all clients together, roughly.
    #[arg(long, value_name = "N", default_value = "5", value_parser = positive)]
    rate: f64,
    /// Milliseconds that are added to each message between nodes.
    #[arg(long, value_name = "MS", default_value = "0", value_parser = number_in(0..=10_000u64))]
    latency: u64,
    /// The distribution of latencies. Unless it is constant, some messages take longer and are overtaken.
    #[arg(long, value_name = "KIND", default_value = "constant", value_parser = ["constant", "uniform", "exponential"])]
    latency_dist: String,
    /// The faults to inject [default: none].
    #[arg(long, value_name = "FAULTS", value_delimiter = ',', action = clap::ArgAction::Set)]
    nemesis: Vec<Nemesis>,
    /// The average length of a fault, and of the gap after it [default: the judge's own, which is about a second].
    #[arg(long, value_name = "SECONDS", value_parser = interval_seconds)]
    nemesis_interval: Option<f64>,
    /// Number of runs.
    #[arg(long, value_name = "N", default_value = "1", value_parser = number_in(1..=1_000_000u64))]
    test_count: u64,
    /// Write the report even if all runs pass. It contains the nodes' standard error and every message.
    #[arg(long, visible_aliases = ["log-net-send", "log-net-recv"])]
    log_stderr: bool,
    /// Write the report to this file, even if all runs pass.
    #[arg(long = "out", value_name = "FILE")]
    report: Option<PathBuf>,
    #[command(flatten)]
    force: Force,
    /// Print the summary as one JSON value.
    #[arg(long)]
    json: bool,

    #[arg(long, hide = true, value_parser = no_availability)]
    availability: Option<String>,
    /// The names of the nodes, which must count up from n0 or n1.
    #[arg(long, hide = true, aliases = ["node", "nodes-file"], short = 'n', value_parser = numbered_names, conflicts_with = "node_count")]
    nodes: Option<Range<usize>>,
    /// Options of other workloads. They don't change Maelstrom's lin-kv either.
    #[arg(long, hide = true, aliases = ["key-count", "max-txn-length", "max-writes-per-key", "topology"])]
    consistency_models: Option<String>,
    /// Jepsen's switches for real machines and its own log.
    #[arg(long, hide = true, aliases = ["leave-db-running", "logging-json"])]
    no_ssh: bool,
}

#[derive(Clone, Copy, Debug)]
enum Concurrency {
    Total(usize),
    PerNode(usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Nemesis {
    /// Nodes are cut off from each other, most often the leader.
    Partition,
    /// Processes are paused.
    Pause,
    /// Processes are killed and restarted, if they keep their state in the folder that the judge gives them.
    Kill,
}

pub(crate) fn run(options: &Options, out: &mut impl Write) -> Result<Exit, CliError> {
    let Translation { arguments, remarks } = options.translate();
    // The verdict must not depend on an open standard error.
    let _ = writeln!(
        io::stderr(),
        "running: raftarium judge {}",
        quoted(&arguments)
    );
    for remark in remarks {
        let _ = writeln!(io::stderr(), "  {remark}");
    }
    let judge = judge::Options::augment_args(Command::new("judge").no_binary_name(true));
    let parsed = judge.try_get_matches_from(arguments);
    let parsed = parsed.and_then(|matches| judge::Options::from_arg_matches(&matches));
    judge::run(
        &parsed.map_err(|error| CliError::option("test", error))?,
        out,
    )
}

/// The command line of `raftarium judge` that corresponds to one of Maelstrom.
struct Translation {
    arguments: Vec<OsString>,
    /// Remarks for the user on the differences between the two commands.
    remarks: Vec<String>,
}

impl Options {
    fn translate(&self) -> Translation {
        let mut remarks = Vec::new();
        let nodes = self
            .node_count
            .or(self.nodes.as_ref().map(Range::len))
            .unwrap_or(5);
        let clients = match self.concurrency {
            Concurrency::Total(clients) => clients,
            Concurrency::PerNode(clients) => clients * nodes,
        };
        if clients > CLIENTS_MAX {
            remarks.push(format!(
                "The judge has at most {CLIENTS_MAX} clients, not {clients}."
            ));
        }
        let clients = clients.min(CLIENTS_MAX);
        let think_ms = self.think_ms(clients, &mut remarks);

        let mut words = format!("--nodes {nodes}");
        if self.node_count.is_some() || self.nodes.as_ref().is_some_and(|names| names.start == 0) {
            words += " --first-node 0";
        }
        let mut words = vec![
            words,
            format!("--time {} --seeds {}", self.time_limit, self.test_count),
            format!("--clients {clients} --think {think_ms:.0}"),
            format!("--faults {}", self.faults()),
        ];
        words.extend((self.latency > 0).then(|| format!("--latency {}", self.latency)));
        let interval = self.nemesis_interval.filter(|_| !self.nemesis.is_empty());
        words.extend(interval.map(|seconds| format!("--interval {seconds}")));
        words.extend(self.json.then(|| "--json".into()));
        words.extend(self.force.is_given().then(|| "--force".into()));
        let words = words.iter().flat_map(|words| words.split(' '));
        let mut arguments: Vec<OsString> = words.map(OsString::from).collect();
        let usual = self.log_stderr.then(|| report::USUAL_NAME.into());
        if let Some(report) = self.report.clone().or(usual) {
            arguments.extend(["--out".into(), report.into()]);
        }
        // Maelstrom takes `--bin raft.rb` as a file in the working directory.
        let bin = Path::new(&self.bin);
        let is_here = bin.components().count() == 1 && bin.is_file();
        let program = if is_here {
            Path::new(".").join(bin)
        } else {
            bin.into()
        };
        arguments.extend(["--".into(), program.into()]);
        arguments.extend_from_slice(&self.arguments);

        if self.log_stderr {
            remarks.push("The nodes' logs and all messages are in the report.".into());
        }
        if self.consistency_models.is_some() || self.no_ssh {
            remarks.push(
                "Options for other workloads or for remote machines have no effect. The answers \
                 are checked for linearizability."
                    .into(),
            );
        }
        if self.nemesis.is_empty() {
            remarks.push(
                "Without --nemesis no replica is cut off. `raftarium judge -- PROGRAM` injects \
                 faults by default, and finds more."
                    .into(),
            );
        }
        Translation { arguments, remarks }
    }

    /// Returns the value of `--think`, a client's longest pause, that gives about the requested rate.
    fn think_ms(&self, clients: usize, remarks: &mut Vec<String>) -> f64 {
        let clients = f64::from(u32::try_from(clients).unwrap_or(u32::MAX));
        let wanted_ms = 1_000.0 * clients / self.rate / MEAN_REST;
        let think_ms = wanted_ms.clamp(1.0, 1_000.0);
        if wanted_ms > think_ms {
            let rate = clients / MEAN_REST;
            remarks.push(format!(
                "A client pauses for at most a second, so there are about {rate:.0} requests per \
                 second, not {}.",
                self.rate
            ));
        }
        think_ms
    }

    fn faults(&self) -> String {
        let has = |nemesis| self.nemesis.contains(&nemesis);
        let kinds = [
            ("delay", self.latency > 0 && self.latency_dist != "constant"),
            // The faults stale-leader and figure-8 are partitions that target the leader.
            ("partition,stale-leader,figure-8", has(Nemesis::Partition)),
            ("pause", has(Nemesis::Pause)),
            ("kill", has(Nemesis::Kill)),
        ];
        let chosen = kinds.iter().filter(|(_, is_chosen)| *is_chosen);
        let chosen: Vec<&str> = chosen.map(|&(name, _)| name).collect();
        if chosen.is_empty() {
            "none".into()
        } else {
            chosen.join(",")
        }
    }
}

fn only_lin_kv(name: &str) -> Result<String, &'static str> {
    let is_judged = name == "lin-kv";
    is_judged
        .then(|| name.into())
        .ok_or("Raftarium judges only the workload lin-kv")
}

fn no_availability(_: &str) -> Result<String, &'static str> {
    Err(
        "the judge does not count the share of successful requests; `raftarium judge --require \
         failover` checks that a majority keeps serving",
    )
}

fn numbered_names(names: &str) -> Result<Range<usize>, &'static str> {
    let count = names.split(',').count();
    let is_spelled = |numbers: &Range<usize>| {
        numbers
            .clone()
            .map(|number| format!("n{number}"))
            .eq(names.split(','))
    };
    let numbers = [0..count, 1..count + 1].into_iter().find(is_spelled);
    numbers.filter(|numbers| numbers.len() <= 9).ok_or(
        "the judge names up to 9 nodes from n0 or n1 on; give their number with --node-count",
    )
}

fn concurrency(text: &str) -> Result<Concurrency, &'static str> {
    let count = number_in(1..=10_000usize);
    let parsed = match text.strip_suffix('n') {
        Some(factor) => count(factor).map(Concurrency::PerNode),
        None => count(text).map(Concurrency::Total),
    };
    parsed.or(Err(
        "write a number of clients such as 10, or a number for each node such as 2n",
    ))
}

fn positive(text: &str) -> Result<f64, &'static str> {
    let number = text
        .parse()
        .ok()
        .filter(|number: &f64| number.is_finite() && *number > 0.0);
    number.ok_or("write a number above 0")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn translated(line: &str) -> Result<String, String> {
        let test = Options::augment_args(Command::new("test").no_binary_name(true));
        let matches = test.try_get_matches_from(line.split(' '));
        let options = matches.and_then(|matches| Options::from_arg_matches(&matches));
        let Translation { arguments, .. } = options.map_err(|error| error.to_string())?.translate();
        let judge = judge::Options::augment_args(Command::new("judge").no_binary_name(true));
        judge
            .try_get_matches_from(&arguments)
            .expect("the judge takes the translation");
        Ok(quoted(&arguments))
    }

    #[test]
    fn usual_command_lines_become_options_of_the_judge() {
        for (line, judge) in [
            (
                "--bin x/node",
                "--nodes 5 --time 60 --seeds 1 --clients 5 --think 1000 --faults none -- x/node",
            ),
            (
                "-w lin-kv --bin x/node --time-limit 10 --node-count=3 --concurrency 4n --rate \
                 100 --latency 20 --nemesis partition --nemesis-interval 0.5 --test-count 10",
                "--nodes 3 --first-node 0 --time 10 --seeds 10 --clients 12 --think 229 --faults \
                 partition,stale-leader,figure-8 --latency 20 --interval 0.5 -- x/node",
            ),
            (
                "--bin python3 a.py --rate 1 --concurrency 20n --rate 640 --log-stderr \
                 --log-net-send --key-count 2 --topology grid -- --fast",
                "--nodes 5 --time 60 --seeds 1 --clients 64 --think 190 --faults none --out \
                 raftarium-report.html -- python3 a.py --fast",
            ),
        ] {
            assert_eq!(translated(line).as_deref(), Ok(judge));
        }
    }

    #[test]
    fn options_that_the_judge_lacks_are_refused_with_a_reason() {
        for (options, reason) in [
            ("-w broadcast", "only the workload lin-kv"),
            ("--availability total", "--require failover"),
            ("--nodes a,b,c", "--node-count"),
            ("--concurrency n", "such as 2n"),
            ("--rate 0", "above 0"),
        ] {
            let error = translated(&format!("--bin x/node {options}")).expect_err(options);
            assert!(error.contains(reason), "{error}");
        }
    }
}
