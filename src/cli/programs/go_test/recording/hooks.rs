//! Adds the calls of the recorder in `go` to the overlay's copies of the lab.
//!
//! Most hooks wrap functions that all years have: those of `labrpc`, and the interface that a solution implements. So
//! there is no table of testers, and a student may have edited the tester or split the solution into any files.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use raftarium_judge::mit::Lab;

use super::RecordingError;
use crate::programs::go::Code;

type Files = BTreeMap<PathBuf, Option<String>>;

/// The receiver, the name and the new body of functions, as [`Code::wrap`] takes them.
#[rustfmt::skip]
const NETWORK: [(&str, &str, &str); 4] = [
    // The record of a call travels in place of its arguments, and `UNPACK` restores them.
    ("ClientEnd", "Call", "_call := recordCall($0, $1, $2); $2 = _call; return _call.returned($call)"),
    ("Network", "Enable", "$call; recordEnable($0, $1, $2)"),
    ("Network", "Reliable", "$call; recordReliable($1)"),
    ("Network", "DeleteServer", "$call; recordDelete($0, $1)"),
];
const FORWARD: &str =
    "_call := recordForward($0, $2); _reply, _ok := $call; return _reply, _call.ended(_ok)";
const UNPACK: &str = "_call := $2.(*recordedCall); $2 = _call.args;";
#[rustfmt::skip]
const SOLUTION: [(&str, &str, &str); 3] = [
    ("", "Make", "_peer := _recordBoot($1, $2, $3, $4); _raft := $call; _peer.Owns(_raft); _peer.OwnsLock(_raft); return _raft"),
    ("Raft", "GetState", "return _recorded($0).State($call)"),
    ("Raft", "Start", "_recorded($0).Offered($1); _index, _term, _leads := $call; return _recorded($0).Started($1, _index, _term, _leads)"),
];
/// The methods of locks and conditions, as [`Code::surround`] takes them.
const LOCKS: [(&str, &str); 3] = [
    ("Lock", "_recordWanted(&$0); $call; _recordTaken(&$0, true)"),
    (
        "RLock",
        "_recordWanted(&$0); $call; _recordTaken(&$0, false)",
    ),
    ("Wait", "$call; _recordTaken(&$0, true)"),
];
const APPLY_LOOP: &str = "for m := range applyCh {";
const PARTITION: &str = "Partition: func(history []porcupine.Operation) [][]porcupine.Operation {";

/// The files of one package in the overlay.
struct Package<'a> {
    files: &'a mut Files,
    folder: &'a Path,
}

/// Returns the path by which the package in `folder` imports `labrpc`, if the package is a Raft.
pub(super) fn network_of_raft(files: &Files, folder: &Path) -> Option<String> {
    let own = files
        .iter()
        .filter(|(path, _)| path.parent() == Some(folder));
    let code = own
        .filter_map(|(_, text)| Some(Code::new(text.as_ref()?)))
        .find(|code| code.functions().contains(&"Make"))?;
    code.imports()
        .into_iter()
        .find(|import| import.ends_with("labrpc"))
        .map(String::from)
}

/// Makes the Raft in `folder` record its runs, and returns the facts about its tester.
pub(super) fn add_to_raft(
    files: &mut Files,
    folder: &Path,
    import: &str,
) -> Result<Lab, RecordingError> {
    let network = folder_with(files, "type ClientEnd struct")?;
    add_to_network(&mut Package {
        files,
        folder: &network,
    })?;
    let tester = files
        .iter()
        .filter(|(path, _)| path.parent() == Some(folder));
    let tester = tester
        .filter_map(|(_, text)| Some(Code::new(text.as_ref()?)))
        .find(|code| code.contains(APPLY_LOOP));
    let tester = tester.ok_or_else(|| RecordingError::Lacks(APPLY_LOOP.into()))?;
    let asks_first = tester.contains(".CondInstallSnapshot(");
    let is_of_2021 = asks_first && !tester.contains("ingestSnap");
    let takes_snapshots = tester.contains(".Snapshot(");
    let applied = if tester.contains("m.Index") && !tester.contains("m.CommandIndex") {
        "AppliedOlder(m)".into()
    } else {
        format!("Applied(m, {asks_first})")
    };
    let name = tester.package().to_owned();

    let mut raft = Package { files, folder };
    let tester_files = raft.tester_files();
    raft.watch_locks(&name);
    raft.wrap(&SOLUTION)?;
    raft.replace(
        APPLY_LOOP,
        &format!("{APPLY_LOOP} _recorded(applyCh).{applied};"),
    )?;
    if takes_snapshots {
        raft.prepend(
            "Raft",
            "Snapshot",
            "defer _recorded($0).Snapshot($1, $2)();",
        )?;
        let mut mark = |tester| raft.prepend(tester, "applierSnap", "*_recordsSnapshots = true;");
        mark("config").or_else(|_| mark("rfsrv"))?;
    }
    if asks_first {
        raft.wrap(&[(
            "Raft",
            "CondInstallSnapshot",
            "return _recorded($0).Installed($2, $3, $call)",
        )])?;
    }
    // The edited files may not import `labrpc` themselves.
    let aliases = "var _recorded, _recordBoot, _recordsSnapshots = labrpc.Recorded, labrpc.RecordBoot, &labrpc.RecordsSnapshots
        var _recordWanted, _recordTaken = labrpc.RecordWanted, labrpc.RecordTaken";
    let init = format!("func init() {{ labrpc.RecordedTester = {tester_files} }}");
    raft.add(
        "recording",
        &format!("package {name}\nimport \"{import}\"\n{aliases}\n{init}\n"),
    );
    Ok(Lab {
        ignores_old_commands: is_of_2021,
        ignores_saved_snapshot: is_of_2021,
        ..Lab::default()
    })
}

/// Makes the lab's model of a key-value store record the histories that it checks.
pub(super) fn add_to_model(files: &mut Files) -> Result<(), RecordingError> {
    let folder = folder_with(files, "var KvModel")?;
    let mut models = Package {
        files,
        folder: &folder,
    };
    models.add("history", include_str!("go/history.go"));
    models.replace(PARTITION, &format!("{PARTITION} recordHistory(history);"))
}

fn add_to_network(network: &mut Package) -> Result<(), RecordingError> {
    network.prepend("ClientEnd", "Call", UNPACK)?;
    network.wrap(&NETWORK)?;
    network.replace("function.Call(", "recordHandler(req.args, function, ")?;
    // Only the tester of 2026 forwards calls from other processes.
    let encoded = match network.wrap(&[("ClientEnd", "Forward", FORWARD)]) {
        Ok(()) => "Marshall(args)",
        Err(_) => "qb.Bytes()",
    };
    network.replace(encoded, &format!("_call.sent({encoded})"))?;
    network.add("calls", include_str!("go/calls.go"));
    network.add("locks", include_str!("go/locks.go"));
    network.add("peers", include_str!("go/peers.go"));
    let render = include_str!("../../judge/mit/go/wire/render.go");
    network.add(
        "render",
        &render.replacen("package wire", "package labrpc", 1),
    );
    Ok(())
}

fn folder_with(files: &Files, code: &str) -> Result<PathBuf, RecordingError> {
    let found = files.iter().find(|(_, text)| {
        text.as_ref()
            .is_some_and(|text| Code::new(text).contains(code))
    });
    found
        .and_then(|(path, _)| Some(path.parent()?.into()))
        .ok_or_else(|| RecordingError::Lacks(code.into()))
}

impl Package<'_> {
    fn add(&mut self, name: &str, text: &str) {
        self.files.insert(
            self.folder.join(format!("raftarium_{name}.go")),
            Some(text.into()),
        );
    }

    fn replace(&mut self, old: &str, new: &str) -> Result<(), RecordingError> {
        self.edit(old, |code| code.replace(old, new))
    }

    fn prepend(
        &mut self,
        receiver: &str,
        name: &str,
        statements: &str,
    ) -> Result<(), RecordingError> {
        self.edit(name, |code| code.prepend(receiver, name, statements))
    }

    fn wrap(&mut self, functions: &[(&str, &str, &str)]) -> Result<(), RecordingError> {
        functions.iter().try_for_each(|(receiver, name, body)| {
            self.edit(name, |code| code.wrap(receiver, name, body))
        })
    }

    /// Returns the names of the tester's files, as a set in Go. They import `testing`, or read `applyCh`.
    fn tester_files(&self) -> String {
        let own = self
            .files
            .iter()
            .filter(|(path, _)| path.parent() == Some(self.folder));
        let entries = own.filter_map(|(path, text)| {
            let code = Code::new(text.as_ref()?);
            let name = serde_json::Value::from(path.file_name()?.to_str()?);
            (code.imports().contains(&"testing") || code.contains(APPLY_LOOP))
                .then(|| format!("{name}: true"))
        });
        format!(
            "map[string]bool{{{}}}",
            entries.collect::<Vec<_>>().join(", ")
        )
    }

    fn watch_locks(&mut self, package: &str) {
        for text in self
            .texts()
            .filter(|text| Code::new(text).package() == package)
        {
            for (method, template) in LOCKS {
                *text = Code::new(text).surround(method, template);
            }
        }
    }

    fn texts(&mut self) -> impl Iterator<Item = &mut String> {
        let own = self
            .files
            .iter_mut()
            .filter(|(path, _)| path.parent() == Some(self.folder));
        own.filter_map(|(_, text)| text.as_mut())
    }

    /// Edits the first file that has the `wanted` code.
    fn edit(
        &mut self,
        wanted: &str,
        change: impl Fn(Code) -> Option<String>,
    ) -> Result<(), RecordingError> {
        for text in self.texts() {
            if let Some(edited) = change(Code::new(text)) {
                *text = edited;
                return Ok(());
            }
        }
        Err(RecordingError::Lacks(wanted.into()))
    }
}
