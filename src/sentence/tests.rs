use crate::{Join, Text, sentence};

macro_rules! text {
    (placeholders votes) => {
        "{count}{names}"
    };
    (entry votes) => {
        "why.votes\0{count} votes from {names}\0a vote from {names}"
    };
}

#[test]
fn english_has_plurals_lists_and_capitals() {
    let names = Text::list(Join::And, ["a", "", "b", "c"]);
    let many = sentence!(votes, names, count = 3);
    assert_eq!(many.english(), "3 votes from a, b and c");
    let one = sentence!(votes, count = 1, names = "{count}");
    assert_eq!(one.capital().english(), "A vote from {count}");
}

#[test]
#[cfg(feature = "serde")]
fn the_page_gets_the_key_and_the_arguments() {
    use serde_json::json;

    let names = &Text::list(Join::Or, ["a"]);
    let expected = json!({
        "key": "why.votes",
        "english": "a vote from {names}",
        "values": [["count", "1"], ["names", { "join": "or", "items": ["a"] }]],
    });
    assert_eq!(json!(sentence!(votes, count = 1, names)), expected);
}
