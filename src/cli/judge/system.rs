//! What differs between operating systems: how processes are grouped, killed and paused.

use std::time::Duration;

pub(super) use this::*;

/// What the processes that have ended have used. Only Linux tells it without unsafe code; elsewhere it is nothing.
pub(super) fn processor_time_of_children() -> Duration {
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

#[cfg(unix)]
mod this {
    use std::fs;
    use std::io::PipeWriter;
    use std::os::unix::process::CommandExt as _;
    use std::process::{Child, ChildStdin, Command};

    use rustix::io::{ioctl_fionbio, ioctl_fionread};
    use rustix::process::{Pid, Signal, getpgid, kill_process, kill_process_group};

    /// What can't be done here, for a report.
    pub(crate) const LIMITS: Option<&str> = None;

    /// What the process starts shares its fate.
    pub(crate) fn group(command: &mut Command) {
        command.process_group(0);
    }

    pub(crate) fn kill(child: &mut Child) {
        signal(child, Signal::KILL);
        // It may have left its own group.
        let _ = child.kill();
    }

    pub(crate) fn pause(child: &Child, pauses: bool) {
        signal(child, if pauses { Signal::STOP } else { Signal::CONT });
    }

    pub(crate) fn has_unread(pipe: &ChildStdin) -> bool {
        ioctl_fionread(pipe).is_ok_and(|bytes| bytes > 0)
    }

    pub(crate) fn let_block(pipe: &PipeWriter) {
        let _ = ioctl_fionbio(pipe, false);
    }

    /// Ends the processes that have inherited a variable with this beginning, and are in none of these groups.
    /// Returns their commands. Only Linux tells of them.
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
        // It may have ended.
        let _ = kill_process_group(Pid::from_child(child), signal);
    }
}

#[cfg(not(unix))]
mod this {
    use std::process::{Child, ChildStdin, Command};

    pub(crate) const LIMITS: Option<&str> = Some(
        "On Windows processes are paused only in lock-step, and a kill misses a process whose parent has ended.",
    );

    pub(crate) fn group(_: &mut Command) {}

    pub(crate) fn kill(child: &mut Child) {
        let tree = ["/F", "/T", "/PID", &child.id().to_string()];
        let _ = Command::new("taskkill").args(tree).output();
        let _ = child.kill();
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
