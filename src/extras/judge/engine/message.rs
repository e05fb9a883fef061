//! Parses the standard output of nodes: messages of Maelstrom's protocol, and the control lines of lock-step.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use serde_json::{Deserializer, Value as Json};

use crate::{LINE_BYTES_MAX, short};

/// One JSON object that a node has written.
#[derive(Debug)]
pub(super) enum Written {
    Message(Message),
    /// The node has finished processing its input.
    Done {
        wake_us: Option<u64>,
    },
    Disk(Json),
}

/// A message. Its body is kept as text, so that numbers of any size arrive unchanged.
#[derive(Debug)]
pub(super) struct Message {
    pub(super) dest: String,
    /// The `type` field of the body.
    pub(super) kind: String,
    pub(super) body: String,
    /// The whole message as one line, without the fields that the judge adds on delivery.
    pub(super) text: String,
}

/// The body of `init`.
#[derive(Serialize)]
pub(super) struct InitBody<'a> {
    pub(super) msg_id: u64,
    pub(super) node_id: &'a str,
    pub(super) node_ids: &'a [String],
    pub(super) r#type: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) log_max: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) seed: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) disk: Option<Box<RawValue>>,
}

impl Message {
    pub(super) fn new(src: &str, dest: &str, kind: &str, body: String) -> Self {
        Self {
            text: format!(r#"{{"src":"{src}","dest":"{dest}","body":{body}}}"#),
            dest: dest.into(),
            kind: kind.into(),
            body,
        }
    }
}

/// Assembles JSON objects from the output lines of one node.
#[derive(Debug, Default)]
pub(super) struct Lines {
    /// The beginning of a message whose end has not arrived yet.
    begun: String,
    /// The number of open braces in `begun`. Parsing the text again after each line would take quadratic
    /// time.
    depth: i64,
    is_in_text: bool,
}

impl Lines {
    /// Returns the objects that a line from `sender` completes, usually one message. Threads that print
    /// concurrently put several objects into one line and leave other lines empty, and some nodes spread
    /// their JSON over several lines.
    ///
    /// # Errors
    /// Returns a description of the malformed output, which quotes the text.
    pub(super) fn read(&mut self, line: &str, sender: &str) -> Result<Vec<Written>, String> {
        let line = line.trim_start_matches('\u{feff}');
        if self.begun.len() + line.len() >= LINE_BYTES_MAX {
            let text = if self.begun.is_empty() {
                line
            } else {
                &self.begun
            };
            return Err(format!(
                "more than the 4 MiB that a message may have: {}",
                short(text)
            ));
        }
        if self.begun.is_empty() {
            return self.read_values(line, sender);
        }
        if line.starts_with('{') && written(line, sender).is_ok() {
            return Err(format!("an incomplete message: {}", short(&self.begun)));
        }
        self.keep(line);
        if self.depth > 0 {
            return Ok(Vec::new());
        }
        let text = std::mem::take(self).begun;
        self.read_values(&text, sender)
    }

    fn read_values(&mut self, text: &str, sender: &str) -> Result<Vec<Written>, String> {
        if let Ok(one) = written(text, sender) {
            return Ok(vec![one]);
        }
        let mut values = Deserializer::from_str(text).into_iter::<&RawValue>();
        let mut all = Vec::new();
        loop {
            let rest = text[values.byte_offset()..].trim_start();
            match values.next() {
                None => return Ok(all),
                Some(Ok(value)) if rest.starts_with('{') || value.get() == rest => {
                    let wrong = |wrong| format!("{wrong}: {}", short(value.get()));
                    all.push(written(value.get(), sender).map_err(wrong)?);
                }
                Some(Err(error)) if error.is_eof() && rest.starts_with('{') => {
                    self.keep(rest);
                    return Ok(all);
                }
                Some(_) => return Err(format!("a line that is not JSON: {}", short(rest))),
            }
        }
    }

    fn keep(&mut self, part: &str) {
        self.begun.push_str(part);
        let mut bytes = part.bytes();
        while let Some(byte) = bytes.next() {
            match (byte, self.is_in_text) {
                (b'\\', true) => _ = bytes.next(),
                (b'"', _) => self.is_in_text = !self.is_in_text,
                (b'{', false) => self.depth += 1,
                (b'}', false) => self.depth -= 1,
                _ => {}
            }
        }
    }
}

fn written(json: &str, sender: &str) -> Result<Written, &'static str> {
    #[derive(Deserialize)]
    struct Body {
        r#type: String,
    }
    const NO_MESSAGE: &str = "JSON that is not a message with \"dest\" and \"body\"";
    let mut fields: BTreeMap<String, &RawValue> = serde_json::from_str(json).or(Err(NO_MESSAGE))?;
    let mut take = |name: &str| fields.remove(name).map(RawValue::get);
    let (Some(dest), Some(body)) = (take("dest"), take("body")) else {
        if let Some(order) = take("disk") {
            return serde_json::from_str(order)
                .map(Written::Disk)
                .or(Err(NO_MESSAGE));
        }
        take("done").ok_or(NO_MESSAGE)?;
        let wake_us = take("wake_us")
            .filter(|it| *it != "null")
            .map(microseconds)
            .transpose()?;
        return Ok(Written::Done { wake_us });
    };
    // A forwarded message still has the fields that the judge added on delivery.
    take("id");
    take("now_us");
    let src = take("src").map_or_else(|| format!("\"{sender}\""), str::to_owned);
    let mut text = format!(r#"{{"src":{src},"dest":{dest},"body":{body}"#);
    for (name, value) in fields {
        text.extend([",", &Json::from(name).to_string(), ":", value.get()]);
    }
    text.push('}');
    Ok(Written::Message(Message {
        dest: serde_json::from_str(dest).or(Err(NO_MESSAGE))?,
        kind: serde_json::from_str(body).map_or_default(|it: Body| it.r#type),
        body: body.into(),
        text: text.replace('\r', " "),
    }))
}

/// Parses a time and rounds it up, because a node that is woken a moment too early would find nothing to do.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the cast saturates"
)]
fn microseconds(number: &str) -> Result<u64, &'static str> {
    let number: f64 = number
        .parse()
        .or(Err("a `done` whose \"wake_us\" is not a number"))?;
    Ok(number.ceil() as u64)
}

#[cfg(test)]
mod tests {
    use super::*;

    const MESSAGE: &str = r#"{"src": "n1", "dest": "n2", "body": {"type": "x"}}"#;

    #[test]
    fn lines_may_hold_two_messages_or_none_or_a_part() {
        let mut lines = Lines::default();
        let mut count = |line: &str| lines.read(line, "n1").map(|messages| messages.len());
        assert_eq!(count(&format!("{MESSAGE}{MESSAGE}")), Ok(2));
        assert_eq!(count(""), Ok(0));
        let (begin, end) = MESSAGE.split_at(20);
        assert_eq!(count(begin), Ok(0));
        assert_eq!(count(end), Ok(1));
    }

    #[test]
    fn malformed_output_is_reported_with_its_text() {
        for (line, said) in [
            ("hello", "a line that is not JSON: hello"),
            (
                "{\"dest\": 1}",
                "JSON that is not a message with \"dest\" and \"body\": {\"dest\": 1}",
            ),
        ] {
            let wrong = Lines::default().read(line, "n1");
            assert_eq!(wrong.err().as_deref(), Some(said));
        }
        let mut lines = Lines::default();
        assert!(lines.read("{\"src\":", "n1").is_ok());
        assert!(lines.read(MESSAGE, "n1").is_err(), "it never ended");
    }
}
