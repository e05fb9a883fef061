//! Chooses the frames of a traceback that are shown, so that a library's frames do not crowd out the replica's own.
//!
//! The judge sees only the text. A frame counts as the replica's own unless it is clearly a library's.

/// The beginnings of function names in the standard libraries and the usual JSON libraries. Node.js needs none,
/// because it prints only ten frames.
const LIBRARIES: [&[&str]; 3] = [
    // The JVM
    &[
        "java.",
        "jdk.",
        "sun.",
        "kotlin.",
        "scala.",
        "com.fasterxml.",
        "com.google.gson.",
        "org.json.",
    ],
    // .NET
    &["System.", "Newtonsoft."],
    // Go
    &[
        "runtime.",
        "runtime/",
        "internal/",
        "reflect.",
        "fmt.",
        "encoding/",
    ],
];

/// The owner of a Python file.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Owner {
    Replica,
    /// An installed package, which may also be the replica itself.
    Package,
    Python,
}

/// Returns the innermost frames of a Python stack that fit into `lines_max` lines, in their order.
///
/// The replica's frames are chosen first, and then those of packages. Python's are shown only if there are no others.
pub(super) fn of_python<'a>(stack: &[&'a str], lines_max: usize) -> Vec<&'a str> {
    let frames = stack.chunk_by(|_, next| python_path(next).is_none());
    let frames: Vec<&[&str]> = frames
        .map(|frame| &frame[..frame.len().min(lines_max)])
        .collect();
    let paths = frames
        .iter()
        .map(|frame| python_path(frame[0]).unwrap_or_default());
    let paths: Vec<&str> = paths.collect();
    let owners: Vec<Owner> = paths.iter().map(|path| owner_of(path, &paths)).collect();
    let wanted: &[Owner] = if owners.iter().all(|&owner| owner == Owner::Python) {
        &[Owner::Python]
    } else {
        &[Owner::Replica, Owner::Package]
    };
    let mut shown: Vec<&[&str]> = vec![&[]; frames.len()];
    let mut room = lines_max;
    for &owner in wanted {
        for place in (0..frames.len())
            .rev()
            .filter(|&place| owners[place] == owner)
        {
            if frames[place].len() > room {
                break;
            }
            room -= frames[place].len();
            shown[place] = frames[place];
        }
    }
    shown.concat()
}

/// Returns a stack of Go, the JVM or .NET without the frames of libraries, unless it has no others.
pub(super) fn without_libraries<'a>(stack: &[&'a str]) -> Vec<&'a str> {
    // Go prints a frame's file on a line of its own.
    let frames = stack.chunk_by(|line, next| is_go_call(line) && next.starts_with('\t'));
    let own = frames.filter(|frame| !function(frame[0]).is_some_and(is_library));
    let own: Vec<&str> = own.flatten().copied().collect();
    if own.iter().any(|line| function(line).is_some()) {
        own
    } else {
        stack.to_vec()
    }
}

/// Returns the text from the function's name on, if this line begins a frame of Go, the JVM, .NET or Node.js.
fn function(line: &str) -> Option<&str> {
    if is_go_call(line) {
        Some(line)
    } else {
        line.trim_start().strip_prefix("at ")
    }
}

fn is_go_call(line: &str) -> bool {
    line.ends_with(')') && !line.starts_with([' ', '\t']) && !line.starts_with("Caused by")
}

fn is_library(function: &str) -> bool {
    LIBRARIES
        .into_iter()
        .flatten()
        .any(|start| function.starts_with(start))
}

/// Returns the file's path, if this line begins a frame of Python.
fn python_path(line: &str) -> Option<&str> {
    line.trim_start().strip_prefix("File \"")?.split('"').next()
}

/// Returns the owner of one of a stack's files.
fn owner_of(path: &str, all_paths: &[&str]) -> Owner {
    let folders: Vec<&str> = path.split(['/', '\\']).collect();
    let is_unix_library =
        |pair: &[&str]| matches!(pair[0], "lib" | "lib64") && names_python_version(pair[1]);
    if folders.contains(&"site-packages") || folders.contains(&"dist-packages") {
        Owner::Package
    } else if path.starts_with("<frozen ")
        || folders.windows(2).any(is_unix_library)
        || is_windows_library(path, all_paths)
    {
        Owner::Python
    } else {
        Owner::Replica
    }
}

/// True for a name such as `python3.12`, `python3.13t` or `pypy3.11`.
fn names_python_version(folder: &str) -> bool {
    folder.starts_with("python3.") || folder.starts_with("pypy3.")
}

/// True for a file in `Lib`, which is Python's folder on Windows. A `Lib` with other frames beside it is the replica's.
///
/// Before 3.11, Python prints `lib`, as many projects do. But its frames then have only two lines, and leave room.
fn is_windows_library(path: &str, all_paths: &[&str]) -> bool {
    path.rsplit_once(r"\Lib\").is_some_and(|(parent, _)| {
        let mut below_parent = all_paths
            .iter()
            .filter_map(|other| other.strip_prefix(parent)?.strip_prefix('\\'));
        below_parent.all(|rest| rest.starts_with(r"Lib\"))
    })
}
