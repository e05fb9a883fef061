//! Recognises the tester's files, and replaces their processes and sockets.

use std::path::Path;

use super::{Lab, UnknownTesterError};
use crate::programs::go::Code;

/// The files that take the place of the package `sockrpc`.
const REPLACEMENTS: [(&str, &str); 3] = [
    ("links", include_str!("sockrpc/links.go")),
    ("processes", include_str!("sockrpc/processes.go")),
    ("variables", include_str!("sockrpc/variables.go")),
];

/// The exported functions and methods of the lab's `sockrpc`.
#[rustfmt::skip]
const EXPORTS: [&str; 10] = [
    "AddService", "Close", "Name", "NewRPCClnt", "NewRPCSrv", "RPC", "RPCMarshall", "ServeRequest", "Server", "SockName",
];

/// The standard packages that are needed to pass messages on. With others, the transport may also lose or check them.
#[rustfmt::skip]
const IMPORTS: [&str; 13] = [
    "bufio", "encoding/binary", "errors", "fmt", "io", "log", "net", "os", "path/filepath", "runtime", "strings", "sync", "time",
];

/// The file, the old code and the new code of each edit.
#[rustfmt::skip]
const EDITS: [(&str, &str, &str); 9] = [
    ("daemonclnt.go", r#""os/exec""#, r#"exec "TESTER/sockrpc""#),
    // No other way to end a server is replaced.
    ("daemonclnt.go", "dc.cmd.Process.Kill()", "dc.cmd.Kill()"),
    ("daemonsrv.go", "flag.Parse()", "_ = flag.Parse"),
    ("daemonsrv.go", "os.Args", "sockrpc.Own().Args"),
    // A server kills itself after ten minutes.
    ("daemonsrv.go", "os.FindProcess(os.Getpid())", "sockrpc.Own(), os.Getpid()"),
    // A group has no heap of its own to measure.
    ("daemonsrv.go", "runtime.ReadMemStats(&st)", r#"runtime.VirtualTimeStop("outside")"#),
    ("daemonsrv.go", "rpcc = ds.rpcc", "sockrpc.Own().Tester = ds.rpcc"),
    ("annotator.go", "rpcc.RPCMarshall", "sockrpc.Own().Tester.RPCMarshall"),
    // Students add annotations as they add prints. An RPC would change the run that they want to see.
    ("annotator.go", "func Annotate(tag, desp, details string) {",
        "func Annotate(tag, desp, details string) { if sockrpc.Own() != nil { AnnotatePoint(tag, desp, details); return };"),
];

/// Edits the tester with this import path and folder.
pub(super) fn replace(
    lab: &mut Lab,
    tester: &str,
    folder: &Path,
) -> Result<(), UnknownTesterError> {
    let transport = format!("{tester}/sockrpc");
    check_transport(lab, tester, &transport)?;
    for (name, old, new) in EDITS {
        let text = lab.files.entry(folder.join(name)).or_default();
        let code = Code::new(text.as_deref().unwrap_or_default());
        let edited = code.replace(old, &new.replace("TESTER", tester));
        *text = Some(edited.ok_or_else(|| UnknownTesterError(format!("{name} lacks `{old}`")))?);
    }
    let hidden: Vec<_> = lab
        .sources(&transport)
        .map(|(path, _)| (path.to_owned(), None))
        .collect();
    lab.files.extend(hidden);
    let (top, _) = tester.rsplit_once('/').unwrap_or_default();
    for (name, text) in REPLACEMENTS {
        let path = folder.join(format!("sockrpc/raftarium_{name}.go"));
        lab.files
            .insert(path, Some(text.replace("LAB/", &format!("{top}/"))));
    }
    Ok(())
}

/// Checks the code that will not run. Its text may differ, because students add prints and move the sockets' files.
fn check_transport(lab: &Lab, tester: &str, transport: &str) -> Result<(), UnknownTesterError> {
    let mut exports: Vec<_> = lab
        .sources(transport)
        .flat_map(|(_, code)| code.functions())
        .collect();
    exports.retain(|name| name.starts_with(char::is_uppercase));
    if let Some(name) = EXPORTS.iter().find(|name| !exports.contains(name)) {
        return Err(UnknownTesterError(format!("{transport} lacks `{name}`")));
    }
    if let Some(name) = exports.iter().find(|name| !EXPORTS.contains(name)) {
        return Err(UnknownTesterError(format!("{transport} also has `{name}`")));
    }
    let packages = lab.with_imports(vec![transport.into()]);
    for package in packages
        .iter()
        .filter(|package| package.starts_with(tester))
    {
        let mut imports = lab.sources(package).flat_map(|(_, code)| code.imports());
        if let Some(import) =
            imports.find(|import| !IMPORTS.contains(import) && !packages.contains(*import))
        {
            return Err(UnknownTesterError(format!(
                "{package} also imports {import}"
            )));
        }
    }
    Ok(())
}
