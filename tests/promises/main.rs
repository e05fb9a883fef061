//! Small programs as people wrote them with earlier versions, and files and links that these saved: all of it works with
//! every later one. What is in this folder is never changed, only added to. `cargo xtask test embeds` compiles and
//! runs those in TypeScript.

#[path = "rust/interface/mod.rs"]
mod interface;
#[path = "rust/notices.rs"]
mod notices;
#[path = "rust/replicas.rs"]
mod replicas;
mod saved;
#[path = "rust/worlds.rs"]
mod worlds;

#[test]
fn programs_that_worked_work() {
    replicas::main();
    worlds::main();
    notices::main();
}
