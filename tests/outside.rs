//! What people and other programs give and get: files, links, exports, the command line.

mod adversary;
mod command_line;
mod course;
mod course_processes;
mod export;
mod hostile;
mod import;
mod linearizable;
mod links;
mod manual;
mod older;
mod package;
mod promises;
#[path = "../src/raft/tests/support/seeds.rs"]
mod seeds;
mod words;
