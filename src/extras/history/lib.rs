//! Histories of client requests and answers, and a checker that decides whether a history could have come
//! from a single server that executes one operation at a time.
//!
//! # Linearizability
//!
//! A history is *linearizable* (Herlihy and Wing, 1990) if all its operations can be put into one order such
//! that
//!
//! - executed one by one in that order, each operation gives the answer that was recorded; and
//! - an operation that was answered before another was called comes first.
//!
//! To a client, such a service looks like a single copy, however many replicas there are. An operation takes
//! effect at one moment between its call and its answer. An operation that was never answered, or whose
//! outcome is unknown, takes effect at some moment after its call, or never: the checker considers both
//! cases. A failed operation has no effect.
//!
//! Each key is a register of its own, and a history is linearizable if the operations of each key are (the
//! same paper, theorem 1). So the checker examines one key at a time. Its search is *complete*: it finds an
//! order if one exists, and reports a violation only if none exists. The problem is NP-complete (Gibbons and
//! Korach, 1997), so a search may take too many steps; then the verdict is [`Verdict::Undecided`], never a
//! guess.
//!
//! A [`FailingPart`] names the few operations that show what is wrong.
//!
//! # A history as a file
//!
//! [`History::from_text`] reads events in the order in which they happened, with the conventions of Jepsen's
//! histories, in any of these forms (EDN with the feature `edn`):
//!
//! - JSON: one or more objects per line (JSON Lines), or one array of objects in any layout.
//! - EDN, in which Jepsen writes its `history.edn`: one map per line, or one vector or list of maps.
//!   Both keywords and strings can be names. Tags (`#jepsen.history.Op{…}`, `#inst "…"`), comments,
//!   metadata and discarded forms (`#_`) are ignored.
//! - The lines of Jepsen's `history.txt`: process, type, `f`, value and error, separated by tabs.
//!   Jepsen's log has these lines too; its other lines are ignored.
//!
//! It also reads *rows*: one JSON object for each operation, with a client, a start and an end, in any order.
//! The manual's page on importing lists their fields. Rows are held until the last is read, so they need more
//! memory than events.
//!
//! Events and rows may also be the records of a CSV table, dictionaries as Python prints them, or a list
//! inside a JSON object. Such a text is held in memory as a whole, and is limited to 128 MB.
//!
//! The form is recognised from the text. The text is in UTF-8, or in UTF-16 with a byte order mark. Its lines may
//! end with LF, CRLF or CR. JSON may have comments (`//`, `/* */`) and a comma after the last item.
//!
//! ```json
//! {"initial": 0}
//! {"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 1}
//! {"process": 1, "type": "invoke", "f": "read",  "key": "x", "value": null}
//! {"process": 1, "type": "ok",     "f": "read",  "key": "x", "value": 1}
//! {"process": 0, "type": "ok",     "f": "write", "key": "x", "value": 1}
//! {"process": 1, "type": "invoke", "f": "cas",   "key": "x", "value": [1, 2]}
//! {"process": 1, "type": "ok",     "f": "cas",   "key": "x", "value": [1, 2], "swapped": false}
//! ```
//!
//! ```clojure
//! [{:process 0, :type :invoke, :f :write, :value ["x" 1], :time 3291485317, :index 0}
//!  {:process 0, :type :ok, :f :write, :value ["x" 1], :time 3565403674, :index 1}
//!  {:process :nemesis, :type :info, :f :start, :value nil, :time 3565403700, :index 2}]
//! ```
//!
//! | field | content |
//! |---|---|
//! | `process` | a number or a string that identifies the client. A process has one operation pending at a time, and may call the next after a completion of any type. Events of the process `nemesis` are ignored |
//! | `type` | `invoke`: the call. `ok`: the operation was executed. `fail`: it was not, and never will be. `info`: the outcome is unknown |
//! | `f` | `read` or `get`, `write` or `put`, `cas`, `append`; and `delete`, which sets the key to null. An `info` that completes no operation and has another `f` is ignored |
//! | `key` | any single value. If it is missing or null, the history has a single register, or the key is in the value |
//! | `value` | in a call: the value to write, `[expected, new]` for `cas`, or the text or item to append; ignored for a `read`. In the `ok` of a `read`: the value read. In any other `ok`: null, missing, the call's value again, or a map that shows what the store keeps (if a read returns that map, it counts as the value written). In a `fail` or `info`: anything, such as the reason |
//! | `swapped` | in the `ok` of a `cas`: `false` if the key held another value than expected; by default `true` |
//! | `found` | for a `cas` that did not swap: the value that the key held instead, if known |
//! | `existed` | in the `ok` of a `delete`: whether the key held anything but null, if known |
//! | `initial` | alone in the first event: the initial value of every key, by default null; or a map from keys to their initial values. Without this field, keys begin as the empty text if the store reports missing keys that way |
//!
//! **Null.** In JSON, a successful read with the value null saw null. In EDN and in Jepsen's lines the result
//! of such a read is unknown, as in Jepsen itself, unless the history shows that nil is a value: by
//! `{:initial nil}`, or by containing a `delete`. [`History::needed_guess`] says whether a pass rests on that.
//!
//! In `type` and `f`, the text `":ok"` is the same as `ok`. Values are the scalars of JSON and EDN, and maps,
//! which are compared as a whole. Values of different types are never equal: a number is not a text, a
//! keyword is not a text, and null is not a number. Numbers are compared exactly, as quantities: `1`, `1.0`
//! and `1e0` are equal, while 2^53 and 2^53 + 1 differ. An `append` to null yields the appended text. An
//! `append` to any other value that is not a text is impossible, so it can't have been answered with `ok`.
//!
//! **Lists.** A key holds a list if a read of it returns one, or if anything but a text is appended to it.
//! Each append then adds one item, and the empty list is null. A list can't be written. In a [`Record`], a
//! list is a [`Value::Text`] with internal marks, which is displayed and serialised as the list.
//!
//! **Keys in the values.** With Jepsen's independent keys, a value is `[key, value]`. A history is read that
//! way if it has no `key`, every non-null value of `read`, `write` and `append` is an array of two, and every
//! value of `cas` is `[key, [expected, new]]` or `[key, expected, new]`. The first event that shows the
//! convention decides it, and the first event that breaks the convention is rejected with its line number. A
//! `delete` has `[key, null]`. A read may give its key only in its answer.
//!
//! Other fields, such as Jepsen's `time` and `error`, may hold anything. They are ignored, except by
//! [`History::take_errors_as_answers`], and so are empty lines.
//! A malformed event is rejected with its line and field ([`HistoryError`]).
//!
//! A text may be hundreds of megabytes long, because it is read in chunks: the reader keeps about 140 bytes
//! for each operation, and one copy of each distinct string. There are limits on the number of events, the
//! length of an event, and the memory used ([`History::EVENTS_MAX`], [`History::EVENT_BYTES_MAX`],
//! [`History::HELD_BYTES_MAX`]).
//!
//! # The key-value store
//!
//! [`asked`] and [`answered`] convert the requests and answers of [`kv`](raftarium_raft::kv) into the types
//! of a history.
//!
//! # Limits
//!
//! The checker models one register per key. It can't check transactions over several keys, or range reads.
//!
//! A search takes long when dozens of operations on one key overlap all the time. Thousands of such
//! operations are checked in about a second if each value is written once, or if there are only reads and
//! writes. The hard cases in a non-linearizable history are answers that only say that a value was *not*
//! there (`"swapped": false`, `"existed": true`), and appends mixed with writes. Many compare-and-sets among
//! few values are hard in any history.

#![cfg(not(all(test, target_family = "wasm")))]
#![forbid(unsafe_code)]

mod check;
mod events;
mod explain;
mod guess;
mod harm;
mod impossible;
mod initial;
mod list;
mod model;
mod operation;
mod part;
mod read;
mod search;
mod shrink;
mod store;
mod tally;
mod value;
mod window;

pub use check::{FailingPart, Progress, Verdict};
pub use events::{EventError, History};
#[doc(hidden)]
pub use explain::Explanation;
pub use guess::Guess;
#[doc(hidden)]
pub use initial::{Fitting, Initial};
pub use operation::{Answer, Completion, Operation, Record};
pub use read::HistoryError;
#[doc(hidden)]
pub use read::{Event, Exchange, ReadOptions, Rows, Transcript, is_table, to_json};
pub use store::{answered, asked};
#[doc(hidden)]
pub use value::Entry;
pub use value::{Number, Value};
