//! Manages the processes of a cluster, each with its pipes and its folder. Dropping the [`Cluster`] kills
//! them all.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::{Child, Stdio};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, Receiver, SyncSender};
use std::time::{Duration, Instant};
use std::{env, fs, io, mem};

use raftarium_judge::{Run, Said, short};

use super::pipes::{self, Heard, Input};
use super::{mirror, system};
use crate::work;

/// The environment variable with the path of the replica's folder, which survives a kill.
pub(in crate::programs::judge) const FOLDER: &str = "RAFTARIUM_FOLDER";
/// The time to wait for the remaining output of a process that has ended.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(2);
/// The maximum amount of output that is buffered until the caller listens, in bytes. Further lines are
/// dropped.
const HELD_BYTES_MAX: usize = 64 << 20;
/// The interval at which to poll for exited processes.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

struct Process {
    child: Child,
    /// The index of this process among all processes that the cluster has started.
    start: usize,
    input: Input,
    /// `None` while the standard output of the process is open.
    closed: Option<Closed>,
}

/// The end of a process's standard output.
struct Closed {
    since: Instant,
    /// Any text after the last complete line.
    rest: Option<String>,
}

/// An event on the pipes of one process.
struct PipeEvent {
    /// The index of the process among all processes that the cluster has started.
    start: usize,
    heard: Heard,
}

/// A line that a node wrote, or the news that the node has ended.
pub(in crate::programs::judge) struct Output {
    pub(in crate::programs::judge) node: usize,
    pub(in crate::programs::judge) said: Said,
}

pub(in crate::programs::judge) struct Cluster {
    /// True if a process that closes its standard output counts as ended.
    pub(in crate::programs::judge) needs_output: bool,
    /// True if standard error is read as a part of standard output, which is faster.
    pub(in crate::programs::judge) merges_output: bool,
    /// Further environment variables of the processes.
    pub(in crate::programs::judge) variables: BTreeMap<&'static str, OsString>,
    /// The environment variables that only one node gets, for each node.
    pub(in crate::programs::judge) own_variables: Vec<BTreeMap<&'static str, OsString>>,
    names: Vec<String>,
    folder: PathBuf,
    /// The working directory of the processes, unless it is the judge's.
    directory: Option<PathBuf>,
    nodes: Vec<Option<Process>>,
    /// The id of each process that was started, which is also the id of its process group.
    started: Vec<u32>,
    /// The processes whose pipes are still open. Maps a process's index in `started` to the index of its
    /// node.
    open: BTreeMap<usize, usize>,
    heard: Receiver<PipeEvent>,
    sender: SyncSender<PipeEvent>,
    /// The output that the caller has not fetched yet.
    held: Vec<Output>,
    held_bytes: usize,
    looked: Instant,
    /// Notes about processes that escaped from their process group or could not be killed.
    escapes: Vec<String>,
}

impl Cluster {
    pub(in crate::programs::judge) fn new(names: &[String]) -> io::Result<Self> {
        let (sender, heard) = mpsc::sync_channel(16);
        let cluster = Self {
            needs_output: true,
            merges_output: false,
            variables: BTreeMap::new(),
            own_variables: vec![BTreeMap::new(); names.len()],
            names: names.to_vec(),
            folder: make_folder().map_err(|error| {
                io::Error::other(format!(
                    "its temporary folder cannot be created in {}: {error}",
                    env::temp_dir().display()
                ))
            })?,
            directory: None,
            nodes: names.iter().map(|_| None).collect(),
            started: Vec::new(),
            open: BTreeMap::new(),
            heard,
            sender,
            held: Vec::new(),
            held_bytes: 0,
            looked: Instant::now(),
            escapes: Vec::new(),
        };
        for node in 0..names.len() {
            fs::create_dir(cluster.folder_of(node))?;
        }
        Ok(cluster)
    }

    /// Gives the processes their own working directory, which mirrors the judge's without the files in
    /// `left_out`.
    pub(in crate::programs::judge) fn separate(
        &mut self,
        left_out: &mirror::Files,
    ) -> io::Result<()> {
        let mirrored = mirror::mirror(&self.folder.join("directory"), left_out);
        let explain =
            |error| io::Error::other(format!("its working directory cannot be created: {error}"));
        self.directory = Some(mirrored.map_err(explain)?);
        Ok(())
    }

    /// Returns the time that each thread of the cluster's processes has spent running, and waiting for a
    /// processor.
    pub(in crate::programs::judge) fn thread_times(&self) -> Vec<system::ThreadTimes> {
        system::thread_times(&self.started)
    }

    /// Returns the same for the process of one node.
    pub(in crate::programs::judge) fn thread_times_of(
        &self,
        node: usize,
    ) -> Vec<system::ThreadTimes> {
        system::thread_times(
            self.nodes[node]
                .as_ref()
                .map(|process| process.child.id())
                .as_slice(),
        )
    }

    /// True if the node has written anything into its folder.
    pub(in crate::programs::judge) fn keeps(&self, node: usize) -> bool {
        fs::read_dir(self.folder_of(node)).is_ok_and(|mut files| files.next().is_some())
    }

    pub(in crate::programs::judge) fn start(
        &mut self,
        node: usize,
        program: &[OsString],
    ) -> io::Result<()> {
        let starting = work::lock_starts();
        let (log, log_writer) = io::pipe()?;
        let mut command = system::command(&program[0]);
        command
            .args(&program[1..])
            .envs(&self.variables)
            .envs(&self.own_variables[node])
            .env(FOLDER, self.folder_of(node))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(log_writer.try_clone()?);
        if self.merges_output {
            command.stdout(log_writer.try_clone()?);
        }
        if let Some(directory) = &self.directory {
            command.current_dir(directory).env("PWD", directory);
        }
        system::group(&mut command);
        let mut child = command.spawn()?;
        drop(starting);
        let (start, sender) = (self.started.len(), self.sender.clone());
        self.started.push(child.id());
        self.open.insert(start, node);
        let input = child.stdin.take().expect("it is piped");
        let deliver = move |heard| sender.send(PipeEvent { start, heard }).is_ok();
        match child.stdout.take() {
            Some(out) => pipes::listen(out, log, log_writer, deliver),
            None => pipes::listen_merged(log, deliver),
        }
        self.nodes[node] = Some(Process {
            child,
            start,
            input: Input::new(input),
            closed: None,
        });
        Ok(())
    }

    pub(in crate::programs::judge) fn send(&self, node: usize, line: &str) {
        if let Some(process) = &self.nodes[node] {
            process.input.send(line);
        }
    }

    /// Kills a node. The next call of [`Cluster::listen`] returns all its remaining output.
    pub(in crate::programs::judge) fn kill(&mut self, node: usize) {
        let Some(process) = &mut self.nodes[node] else {
            return;
        };
        system::kill(&mut process.child);
        let _ = process.child.wait();
        let start = process.start;
        self.wait_for(|open| !open.contains_key(&start));
        self.nodes[node] = None;
    }

    pub(in crate::programs::judge) fn pause(&self, node: usize, pauses: bool) {
        if let Some(process) = &self.nodes[node] {
            system::pause(&process.child, pauses);
        }
    }

    /// Returns the buffered output of the nodes, or waits up to `wait` for some. It may return early with
    /// nothing.
    pub(in crate::programs::judge) fn listen(&mut self, wait: Duration) -> Vec<Output> {
        if self.held.is_empty() && self.receive(wait.min(POLL_INTERVAL)) {
            // Take the output that is ready, but only a bounded amount, so that a flood can't delay the
            // caller's timers.
            (0..16).all(|_| self.heard.try_recv().map(|heard| self.take(heard)).is_ok());
        }
        if self.looked.elapsed() >= POLL_INTERVAL {
            self.looked = Instant::now();
            (0..self.nodes.len()).for_each(|node| self.look(node));
        }
        self.held_bytes = 0;
        mem::take(&mut self.held)
    }

    /// Kills all processes, and adds notes to the run about escaped processes and the limits of this
    /// platform.
    pub(in crate::programs::judge) fn close(mut self, run: &mut Run) {
        self.finish();
        for note in self.escapes.iter().map(|it| &**it).chain(system::LIMITS) {
            run.note(note);
        }
    }

    /// Kills all processes, including those that left their process group. Their last output can still be
    /// fetched.
    pub(in crate::programs::judge) fn finish(&mut self) {
        if self.started.is_empty() {
            return;
        }
        for process in self.nodes.iter_mut().flatten() {
            system::kill(&mut process.child);
            let _ = process.child.wait();
        }
        let mut variable = OsString::from(format!("{FOLDER}="));
        variable.push(self.folder.join(""));
        // A stray process may start another one during the search, so search repeatedly.
        let rounds =
            (0..10).map(|_| system::kill_strays(variable.as_encoded_bytes(), &self.started));
        let strays = rounds.take_while(|it| !it.is_empty()).flatten();
        let describe = |it: String| {
            format!(
                "A replica started “{}” outside its process group. The judge killed that process after the run.",
                short(&it)
            )
        };
        let mut notes: Vec<String> = strays.map(describe).collect();
        notes.dedup();
        notes.truncate(5);
        self.wait_for(BTreeMap::is_empty);
        notes.extend(mem::take(&mut self.open).into_values().map(|node| {
            let name = &self.names[node];
            format!("A process that {name} started could not be killed and may still be running: it holds {name}'s output open.")
        }));
        self.nodes.fill_with(|| None);
        self.started.clear();
        self.escapes = notes;
    }

    fn folder_of(&self, node: usize) -> PathBuf {
        self.folder.join(&self.names[node])
    }

    fn wait_for(&mut self, is_done: impl Fn(&BTreeMap<usize, usize>) -> bool) {
        let begin = Instant::now();
        while !is_done(&self.open) && begin.elapsed() < DRAIN_TIMEOUT {
            self.receive(POLL_INTERVAL);
        }
    }

    fn receive(&mut self, wait: Duration) -> bool {
        self.heard
            .recv_timeout(wait)
            .map(|heard| self.take(heard))
            .is_ok()
    }

    fn take(&mut self, PipeEvent { start, heard }: PipeEvent) {
        let Some(&node) = self.open.get(&start) else {
            return;
        };
        match (
            heard,
            self.nodes[node].as_mut().filter(|it| it.start == start),
        ) {
            (Heard::End, _) => _ = self.open.remove(&start),
            (Heard::Closed(rest), Some(process)) => {
                process.closed = Some(Closed {
                    since: Instant::now(),
                    rest,
                });
            }
            (Heard::Lines(lines), Some(_)) if self.held_bytes < HELD_BYTES_MAX => {
                for said in lines {
                    self.held_bytes += said.bytes();
                    self.held.push(Output { node, said });
                }
            }
            _ => {}
        }
    }

    /// Checks whether a node has ended, and if so kills its remaining processes and queues the news for the
    /// caller. A successful exit counts only once the standard output is closed, because a script may exit
    /// and leave the work to its child. With `needs_output`, a process that runs on for `DRAIN_TIMEOUT` after
    /// closing its standard output also counts as ended.
    fn look(&mut self, node: usize) {
        let Some(process) = &mut self.nodes[node] else {
            return;
        };
        let how = match (process.child.try_wait(), &process.closed) {
            (Ok(Some(status)), closed) if closed.is_some() || !status.success() => {
                format!("ended with {status}")
            }
            (_, Some(closed)) if self.needs_output && closed.since.elapsed() > DRAIN_TIMEOUT => {
                "closed its standard output".into()
            }
            _ => return,
        };
        let rest = process.closed.take().and_then(|closed| closed.rest);
        self.kill(node);
        let said = rest.map(Said::Out).into_iter().chain([Said::Ended(how)]);
        self.held.extend(said.map(|said| Output { node, said }));
    }
}

impl Drop for Cluster {
    /// Kills the processes and removes their folders, even during a panic.
    fn drop(&mut self) {
        self.finish();
        let _ = fs::remove_dir_all(&self.folder);
    }
}

/// Creates a temporary folder with a unique name.
fn make_folder() -> io::Result<PathBuf> {
    static FOLDERS: AtomicU64 = AtomicU64::new(0);
    loop {
        let number = FOLDERS.fetch_add(1, Ordering::Relaxed);
        let called = format!("raftarium-judge-{}-{number}", std::process::id());
        let folder: &Path = &env::temp_dir().join(called);
        match fs::create_dir(folder) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
            done => return done.map(|()| folder.to_owned()),
        }
    }
}
