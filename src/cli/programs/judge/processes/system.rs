//! The platform-specific code that starts, groups, kills, pauses and measures processes.

use std::ffi::OsStr;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

pub(in crate::programs::judge) use this::*;

/// Returns the command that starts a replica's program.
pub(super) fn command(program: &OsStr) -> Command {
    let mut command = Command::new(with_extension(program).unwrap_or_else(|| program.into()));
    // The judge reads and writes UTF-8. Python would use the locale's encoding, which on Windows is another one.
    command.env("PYTHONIOENCODING", "utf-8");
    command
}

/// Finds a program whose extension was left out. `Command` tries only `.exe`, but `npx` and `mvn` are batch files.
/// `PATHEXT` is not used, because it also lists scripts such as `.js`, which only a shell can start.
#[cfg(windows)]
pub(in crate::programs::judge) fn with_extension(program: &OsStr) -> Option<PathBuf> {
    let find =
        |extension| which::which(PathBuf::from(program).with_added_extension(extension)).ok();
    ["exe", "com", "bat", "cmd"].into_iter().find_map(find)
}

#[cfg(not(windows))]
pub(in crate::programs::judge) fn with_extension(_: &OsStr) -> Option<PathBuf> {
    None
}

/// Returns the processor time used by child processes that have ended. Only Linux reports it without unsafe
/// code; elsewhere the result is zero.
pub(in crate::programs::judge) fn processor_time_of_children() -> Duration {
    let stat = std::fs::read_to_string("/proc/self/stat").unwrap_or_default();
    let fields = stat
        .rsplit(')')
        .next()
        .unwrap_or_default()
        .split_whitespace();
    // `cutime` and `cstime` of proc(5), in hundredths of a second.
    let ticks = fields
        .skip(13)
        .take(2)
        .filter_map(|it| it.parse::<u64>().ok());
    Duration::from_millis(10 * ticks.sum::<u64>())
}

/// The times of one thread since its start.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::programs::judge) struct ThreadTimes {
    pub(in crate::programs::judge) id: u32,
    /// The thread's process group, which identifies the replica.
    pub(in crate::programs::judge) group: u32,
    pub(in crate::programs::judge) running_us: u64,
    /// The time for which the thread was runnable but had no processor.
    pub(in crate::programs::judge) waiting_us: u64,
    /// True if the thread runs, or waits for a processor or a disk. Such a wait is counted only once it ends.
    pub(in crate::programs::judge) is_runnable: bool,
}

/// Returns the times of all threads in these process groups. Only Linux reports them.
pub(in crate::programs::judge) fn thread_times(groups: &[u32]) -> Vec<ThreadTimes> {
    // Wine shows Linux's `/proc`, but its processes have other ids there, and reading it is slow.
    if cfg!(windows) {
        return Vec::new();
    }
    let numbered = |folder: &str| {
        let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
        entries.filter_map(|entry| entry.file_name().to_str()?.parse::<u32>().ok())
    };
    let mut threads = Vec::new();
    for process in numbered("/proc") {
        let Some(group) = group_of(process).filter(|group| groups.contains(group)) else {
            continue;
        };
        let folder = format!("/proc/{process}/task");
        threads.extend(numbered(&folder).filter_map(|id| {
            let text = std::fs::read_to_string(format!("{folder}/{id}/schedstat")).ok()?;
            let mut nanoseconds = text.split_whitespace().map(str::parse::<u64>);
            let stat = std::fs::read_to_string(format!("{folder}/{id}/stat")).ok()?;
            Some(ThreadTimes {
                id,
                is_runnable: stat
                    .rsplit(')')
                    .next()?
                    .trim_start()
                    .starts_with(['R', 'D']),
                group,
                running_us: nanoseconds.next()?.ok()? / 1_000,
                waiting_us: nanoseconds.next()?.ok()? / 1_000,
            })
        }));
    }
    threads
}

/// Returns the group of a process.
fn group_of(process: u32) -> Option<u32> {
    let stat = std::fs::read_to_string(format!("/proc/{process}/stat")).ok()?;
    stat.rsplit(')')
        .next()?
        .split_whitespace()
        .nth(2)?
        .parse()
        .ok()
}

/// Returns the load average of the last minute, as Linux prints it.
pub(in crate::programs::judge) fn load_average() -> Option<String> {
    let text = std::fs::read_to_string("/proc/loadavg").ok()?;
    text.split_whitespace().next().map(str::to_owned)
}

#[cfg(unix)]
mod this {
    use std::fs;
    use std::io::{self, PipeReader, PipeWriter};
    use std::os::unix::process::CommandExt as _;
    use std::path::Path;
    use std::process::{Child, ChildStdin, Command};

    use rustix::event::{PollFd, PollFlags, poll};
    use rustix::fs::fstat;
    use rustix::io::{ioctl_fionbio, ioctl_fionread};
    use rustix::process::{Pid, Signal, getpgid, kill_process, kill_process_group};

    /// A note for the report about the limits of this platform, if it has any.
    pub(crate) const LIMITS: Option<&str> = None;

    /// Starts the process in a new process group, so that signals reach its children too.
    pub(crate) fn group(command: &mut Command) {
        command.process_group(0);
    }

    /// True if [`link`] works.
    pub(crate) const HAS_LINKS: bool = true;

    pub(crate) fn link(original: &Path, link: &Path) -> io::Result<()> {
        std::os::unix::fs::symlink(original, link)
    }

    pub(crate) fn kill(child: &mut Child) {
        signal(child, Signal::KILL);
        // The process may have left its group, so kill it directly too.
        let _ = child.kill();
    }

    pub(crate) fn pause(child: &Child, pauses: bool) {
        signal(child, if pauses { Signal::STOP } else { Signal::CONT });
    }

    pub(crate) fn has_unread(pipe: &ChildStdin) -> bool {
        if cfg!(target_os = "macos") {
            // At the writing end, macOS answers `FIONREAD` with 0, but gives the unread bytes as the size (XNU's `pipe_stat`).
            fstat(pipe).is_ok_and(|stat| stat.st_size > 0)
        } else {
            ioctl_fionread(pipe).is_ok_and(|bytes| bytes > 0)
        }
    }

    /// Waits until reading from a pipe would not block. Returns false if that takes longer than `wait`.
    pub(crate) fn can_read(pipe: &PipeReader, wait: super::Duration) -> bool {
        poll(
            &mut [PollFd::new(pipe, PollFlags::IN)],
            wait.try_into().ok().as_ref(),
        )
        .is_ok_and(|ready| ready > 0)
    }

    pub(crate) fn let_block(pipe: &PipeWriter) {
        let _ = ioctl_fionbio(pipe, false);
    }

    /// Kills the processes that have an environment entry starting with `variable` and are in none of
    /// `groups`. Returns their command lines. This works only on Linux.
    pub(crate) fn kill_strays(variable: &[u8], groups: &[u32]) -> Vec<String> {
        let stray = |entry: fs::DirEntry| {
            let pid = Pid::from_raw(entry.file_name().to_str()?.parse().ok()?)?;
            let variables = fs::read(entry.path().join("environ")).ok()?;
            variables
                .split(|&it| it == 0)
                .find(|it| it.starts_with(variable))?;
            if groups.contains(&getpgid(Some(pid)).ok()?.as_raw_pid().cast_unsigned()) {
                return None;
            }
            let command = fs::read(entry.path().join("cmdline")).ok()?;
            kill_process(pid, Signal::KILL).ok()?;
            Some(
                String::from_utf8_lossy(&command)
                    .replace('\0', " ")
                    .trim()
                    .to_owned(),
            )
        };
        fs::read_dir("/proc")
            .into_iter()
            .flatten()
            .flatten()
            .filter_map(stray)
            .collect()
    }

    fn signal(child: &Child, signal: Signal) {
        // Ignore errors, because the process may have ended.
        let _ = kill_process_group(Pid::from_child(child), signal);
    }
}

#[cfg(not(unix))]
mod this {
    use std::process::{Child, ChildStdin, Command};

    pub(crate) const LIMITS: Option<&str> = Some(
        "On Windows, processes can be paused only in lock-step, and a process whose parent has ended is not killed.",
    );

    pub(crate) fn group(_: &mut Command) {}

    pub(crate) fn kill(child: &mut Child) {
        let tree = ["/F", "/T", "/PID", &child.id().to_string()];
        let _ = Command::new("taskkill").args(tree).output();
        let _ = child.kill();
    }

    /// True if [`link`] works.
    pub(crate) const HAS_LINKS: bool = false;

    pub(crate) fn link(_: &std::path::Path, _: &std::path::Path) -> std::io::Result<()> {
        Err(std::io::ErrorKind::Unsupported.into())
    }

    pub(crate) fn can_read(_: &std::io::PipeReader, _: super::Duration) -> bool {
        true
    }

    pub(crate) fn let_block(_: &std::io::PipeWriter) {}

    pub(crate) fn pause(_: &Child, _: bool) {}

    pub(crate) fn has_unread(_: &ChildStdin) -> bool {
        false
    }

    pub(crate) fn kill_strays(_: &[u8], _: &[u32]) -> Vec<String> {
        Vec::new()
    }
}

#[cfg(all(test, unix))]
mod tests {
    use std::io::{self, Read as _, Write as _};
    use std::os::fd::OwnedFd;
    use std::process::ChildStdin;

    use super::has_unread;

    #[test]
    fn the_writing_end_of_a_pipe_shows_whether_a_line_was_read() {
        let (mut reader, writer) = io::pipe().unwrap();
        let mut input = ChildStdin::from(OwnedFd::from(writer));
        input.write_all(b"{}\n").unwrap();
        assert!(has_unread(&input));
        reader.read_exact(&mut [0; 3]).unwrap();
        assert!(!has_unread(&input));
    }
}
