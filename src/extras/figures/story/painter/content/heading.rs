//! Chooses the two lines above a *column* of the picture, which shows one exchange of messages or one other event.
//!
//! | event | title | label |
//! |---|---|---|
//! | A sends entry 1 to B and C | `AppendEntries` | `entry 1` |
//! | A sends different entries to B and C | `AppendEntries` | |
//! | the network splits | `network` | `splits` |
//! | A crashes | | |
//!
//! The picture shows a split by *walls*: lines between neighbouring replicas that are on different sides.

use raftarium_sentence::{Text, sentence};

use super::exchange::Exchange;
use super::network;
use super::timeline::ClusterState;
use crate::story::StoryMessage;

/// The two lines above a column, before they are translated.
#[derive(Default)]
pub(super) struct Heading {
    pub title: Text,
    pub label: Text,
}

/// Returns the title and the label above messages. The client's labels, and labels that differ, go beside their arrows.
pub(super) fn of_messages(exchange: &Exchange, first: &StoryMessage) -> Heading {
    let shares_label = exchange.client_message().is_none() && exchange.has_one_label();
    let label = if shares_label {
        first.label.clone()
    } else {
        Text::default()
    };
    Heading {
        title: first.title.clone(),
        label,
    }
}

/// Returns the title and the label above a change to the network. Both are empty if there is no change.
pub(super) fn of_network(before: &ClusterState, after: &ClusterState, names: &[String]) -> Heading {
    let sides = network::list_sides(after, names);
    if sides != network::list_sides(before, names) {
        // `sides` is `None` without a split. The sides are named only if the walls would mislead: for `A, C | B`, the
        // two walls around B suggest three sides.
        let (title, label) = match sides {
            Some(sides) if network::has_scattered_sides(after) => (sentence!(label_split), sides),
            Some(_) => (sentence!(label_network), sentence!(label_splits)),
            None => (sentence!(label_network), sentence!(label_heals)),
        };
        return Heading { title, label };
    }
    let cut = network::newly_cut_links(before, after);
    let healed = network::healed_links(before, after);
    if let Some(links) = network::list_links(&cut, names) {
        Heading {
            title: sentence!(label_cut),
            label: links,
        }
    } else if let Some(links) = network::list_links(&healed, names) {
        Heading {
            title: sentence!(label_heals),
            label: links,
        }
    } else {
        Heading::default()
    }
}
