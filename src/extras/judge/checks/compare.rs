//! Finds the point at which two runs with the same seed diverge.

use serde_json::Value as Json;

use crate::data::run::{Clock, Message};
use crate::{Run, seconds, short};

/// Describes the first difference between the messages that the replicas sent in two runs. In virtual time,
/// the times of sending are compared too. Returns `None` if each replica sent the same in both.
pub fn first_difference(one: &Run, other: &Run) -> Option<String> {
    let is_timed = one.clock == Clock::Virtual;
    let is_same = |a: &Message, b: &Message| {
        // Some languages write the fields of an object in random order.
        let json = |it: &Message| serde_json::from_str::<Json>(&it.text).ok();
        let says_same = a.text == b.text || json(a).is_some_and(|it| Some(it) == json(b));
        says_same && (!is_timed || a.sent_us == b.sent_us)
    };
    let differences = (0..one.nodes.len()).filter_map(|node| {
        let mut sent =
            [one, other].map(|run| run.messages.iter().filter(move |it| it.from == node));
        let mut number = 0;
        loop {
            number += 1;
            match sent.each_mut().map(Iterator::next) {
                [None, None] => return None,
                [Some(a), Some(b)] if is_same(a, b) => {}
                pair => return Some((node, number, pair)),
            }
        }
    });
    let (node, number, pair) =
        differences.min_by_key(|(.., pair)| pair.iter().flatten().map(|it| it.sent_us).min())?;
    let [first, second] = pair.map(|message| match message {
        Some(it) => format!("{} at {}", short(&it.text), seconds(it.sent_us)),
        None => "never sent".into(),
    });
    let name = one.name(node);
    Some(format!(
        "message {number} of {name} was {first} in the first run, and {second} in the second"
    ))
}
