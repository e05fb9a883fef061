//! Writes to devices, pipes and the process's own open files. These are appended to, and never replaced.

use std::fs::{self, File};
use std::io::{self, Read, Write as _};
use std::path::{self, Component, Path, Prefix};

use same_file::Handle;

use super::replace::links;

/// True for `-`, which as an output means the standard output.
pub(crate) fn is_dash(file: &Path) -> bool {
    file.as_os_str() == "-"
}

/// True for a device, a pipe, or a name of one of the process's open files.
pub(super) fn is_stream(file: &Path) -> bool {
    is_dash(file)
        || links(file).any(|name| names_stream(&name))
        || fs::metadata(file).is_ok_and(|there| !there.is_file() && !there.is_dir())
}

pub(super) fn append(file: &Path, contents: &mut dyn Read) -> io::Result<()> {
    if is_dash(file) {
        let mut out = io::stdout();
        io::copy(contents, &mut out)?;
        return out.flush();
    }
    if let Some(mut handle) = redirected_to(file) {
        io::copy(contents, handle.as_file_mut())?;
    } else {
        let mut stream = File::options().write(true).append(cfg!(unix)).open(file)?;
        io::copy(contents, &mut stream)?;
    }
    Ok(())
}

/// Returns the standard output or error, if the shell has redirected it into the file behind this name. Opening that
/// file again would give it a second position, and the command's later lines would overwrite the output.
fn redirected_to(file: &Path) -> Option<Handle> {
    if !file.is_file() {
        return None;
    }
    let own = Handle::from_path(file).ok()?;
    let mut standard = [Handle::stdout(), Handle::stderr()].into_iter().flatten();
    standard.find(|handle| *handle == own)
}

fn names_stream(file: &Path) -> bool {
    let path = path::absolute(file).unwrap_or_default();
    // Windows turns `NUL` into `\\.\NUL`, and has its pipes there too.
    let is_windows_device = matches!(
        path.components().next(),
        Some(Component::Prefix(prefix)) if matches!(prefix.kind(), Prefix::DeviceNS(_))
    );
    let is_among = |path: &Path, names: [&str; 2]| names.map(Path::new).contains(&path);
    is_windows_device
        || is_among(&path, ["/dev/stdout", "/dev/stderr"])
        || (path.parent()).is_some_and(|folder| is_among(folder, ["/dev/fd", "/proc/self/fd"]))
}
