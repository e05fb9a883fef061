//! A replicated key-value store that answers HTTP.
//!
//! ```text
//! cargo run --example http_store
//! ```
//!
//! This file starts the processes. In each of them, `http` turns requests into operations, and `driver` gives the
//! `Node` a clock, a UDP socket and a `disk`.

#![cfg_attr(target_family = "wasm", no_main, cfg(false))]

mod disk;
mod driver;
mod http;

use std::env::consts::EXE_SUFFIX;
use std::io::{self, BufRead, BufReader};
use std::net::{SocketAddr, TcpListener};
use std::ops::RangeInclusive;
use std::path::{self, PathBuf};
use std::process::{self, Command, Stdio};
use std::{env, thread};

use anyhow::{Context, Result, bail, ensure};
use clap::Parser;
use raftarium_raft::ReplicaId;
use raftarium_raft::kv::node::NodeConfig;

use disk::Disk;
use driver::Driver;

/// Runs a replicated key-value store that answers HTTP. It has no authentication, so keep it on a trusted network.
#[derive(Parser)]
#[command(name = "http_store")]
struct Options {
    /// Run only this node, instead of a process for each node. The first address in --peers is node 1
    #[arg(long)]
    id: Option<u16>,
    /// The addresses of all nodes. Each uses TCP for clients, and UDP on the same port for the other nodes
    #[arg(
        long,
        value_delimiter = ',',
        default_value = "127.0.0.1:8401,127.0.0.1:8402,127.0.0.1:8403"
    )]
    peers: Vec<SocketAddr>,
    /// The folder in which each node has a folder of its own
    #[arg(long, default_value = "http-store-data")]
    data: PathBuf,
    /// The name of the cluster. Nodes refuse the disks and messages of a cluster with another name
    #[arg(long, default_value = "http_store")]
    cluster: String,
    /// Start a node that has no data. If it had data before, the cluster can lose acknowledged writes
    #[arg(long)]
    new: bool,
    /// Exit when the standard input closes, which it does however the parent process ends
    #[arg(long, hide = true)]
    child: bool,
}

impl Options {
    fn folder_of(&self, id: usize) -> PathBuf {
        self.data.join(format!("node-{id}"))
    }
}

fn main() {
    let options = Options::parse();
    exit(match options.id {
        Some(id) => run_node(&options, id).with_context(|| format!("node {id}")),
        None => run_cluster(&options),
    });
}

fn exit(result: Result<()>) -> ! {
    let result = result.inspect_err(|error| eprintln!("error: {error:#}"));
    process::exit(result.is_err().into())
}

/// Makes the folders of the new nodes among `ids`. A node that has lost its folder has forgotten its votes and the writes
/// that it acknowledged, so a node counts as new only if the whole cluster is new, or if the user says so.
fn create_new_disks(options: &Options, ids: RangeInclusive<usize>) -> Result<()> {
    let missing: Vec<usize> = ids
        .filter(|id| !Disk::exists(&options.folder_of(*id)))
        .collect();
    let is_new_cluster = missing.len() == options.peers.len() && options.id.is_none();
    match missing.first() {
        None if options.new => bail!("the data exists already, so leave out --new"),
        Some(&id) if !options.new && !is_new_cluster => bail!(
            "node {id} has no data in {}. Give --data the folder that holds its data, or add --new if this node has never run",
            path::absolute(options.folder_of(id))?.display()
        ),
        _ => {}
    }
    for folder in missing.into_iter().map(|id| options.folder_of(id)) {
        Disk::create(&folder).with_context(|| format!("cannot make {}", folder.display()))?;
    }
    Ok(())
}

fn run_node(options: &Options, id: u16) -> Result<()> {
    let peers: driver::Peers = (1..).map(ReplicaId).zip(options.peers.clone()).collect();
    let address = peers.get(&ReplicaId(id)).copied();
    let address = address.with_context(|| format!("--id must be from 1 to {}", peers.len()))?;
    let mut config = NodeConfig::new(&options.cluster, ReplicaId(id), peers.keys().copied());
    // Heartbeats wait while a snapshot is written, so allow half a second for that.
    config.settings.election_timeout_ticks_min = 50;
    config.settings.election_timeout_ticks_max = 100;

    let listener = TcpListener::bind(address).with_context(|| {
        format!("cannot listen on {address} (choose other addresses with --peers)")
    })?;
    if !options.child {
        create_new_disks(options, id.into()..=id.into())?;
    }
    let folder = options.folder_of(id.into());
    let shown = folder.display();
    let disk = Disk::open(&folder).with_context(|| format!("cannot use {shown}"))?;
    let age = if disk.records.metadata()?.len() > 0 {
        "earlier"
    } else {
        "new"
    };
    let driver = Driver::start(&config, peers, disk)?;
    println!(
        "node {id}: process {}, http://{address}, {age} data in {shown}",
        process::id()
    );

    if options.child {
        thread::spawn(|| {
            io::stdin().lines().map_while(Result::ok).for_each(drop);
            exit(Ok(()))
        });
    }
    let inputs = driver.inputs();
    thread::spawn(move || exit(http::serve(listener, config, inputs)));
    driver.run()
}

fn run_cluster(options: &Options) -> Result<()> {
    // All folders are made first, so that a first start that fails halfway can be repeated.
    create_new_disks(options, 1..=options.peers.len())?;
    let mut children = Vec::new();
    for id in 1..=options.peers.len() {
        let mut child = Command::new(env::current_exe()?)
            .args(env::args_os().skip(1))
            .args(["--child", "--id", &id.to_string()])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()?;
        // A node prints one line when it is ready.
        let mut line = String::new();
        BufReader::new(child.stdout.take().expect("it is piped")).read_line(&mut line)?;
        ensure!(!line.is_empty(), "node {id} did not start");
        print!("{line}");
        children.push((id, child));
    }
    let [a, b, c] = [0, 1, 2].map(|place| options.peers[place % options.peers.len()]);
    // In PowerShell 5.1, a plain `curl` is another command.
    let curl = format!("curl{EXE_SUFFIX}");
    let kill = if cfg!(windows) {
        "taskkill /F /PID"
    } else {
        "kill -9"
    };
    println!(
        "
Try these commands in another terminal:

    {curl} -X PUT -d hello http://{a}/kv/greeting
    {curl} http://{b}/kv/greeting
    {curl} -X DELETE http://{c}/kv/greeting
    {curl} http://{a}/status

The status names the leader. Kill its process with {kill}, and ask the others. Ctrl-C ends all nodes."
    );
    let restart = &restart_command(options)?;
    thread::scope(|scope| {
        for (id, mut child) in children {
            scope.spawn(move || {
                // `wait` would close the pipe, and so end the node.
                let _open = child.stdin.take();
                let _ = child.wait();
                println!("node {id} has ended. To restart it:\n\n    {restart} --id {id}\n");
            });
        }
    });
    Ok(())
}

/// Returns a command with these options. Its path is absolute, because a node must never miss its folder.
fn restart_command(options: &Options) -> Result<String> {
    let peers: Vec<_> = options.peers.iter().map(ToString::to_string).collect();
    let data = path::absolute(&options.data)?.display().to_string();
    let words = [
        "--peers",
        &peers.join(","),
        "--data",
        &data,
        "--cluster",
        &options.cluster,
    ];
    let words = if cfg!(windows) {
        // These quotes are PowerShell's. Those of Unix would double each backslash of the path.
        words
            .map(|word| format!("'{}'", word.replace('\'', "''")))
            .join(" ")
    } else {
        shlex::try_join(words)?
    };
    Ok(format!("cargo run --example http_store -- {words}"))
}
