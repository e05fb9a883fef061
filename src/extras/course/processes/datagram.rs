//! The message format of the course: one JSON object with `src`, `dst`, `leader` and `type`.

use std::collections::BTreeMap;

use serde_json::value::RawValue;

use crate::ids::BROADCAST;

/// The fields of a message that the simulator reads. The replicas may use any others.
pub(super) struct Datagram {
    pub(super) src: String,
    pub(super) dst: String,
    pub(super) leader: String,
    pub(super) kind: String,
    pub(super) mid: Option<String>,
    pub(super) value: Option<String>,
}

impl Datagram {
    /// True if the type is one that a client accepts.
    pub(super) fn is_answer(&self) -> bool {
        matches!(&*self.kind, "ok" | "fail" | "redirect")
    }

    /// Parses a datagram. The error text continues the sentence "0001 sent …".
    pub(super) fn read(bytes: &[u8]) -> Result<Self, String> {
        let text = str::from_utf8(bytes).map_err(|_| "a datagram that is not UTF-8")?;
        let finite;
        let fields: BTreeMap<String, &RawValue> = if let Ok(fields) = serde_json::from_str(text) {
            fields
        } else {
            // Python's JSON module writes and reads `Infinity` and `NaN`, which are not valid JSON. Replace
            // them and try again.
            finite = text.replace("Infinity", "0").replace("NaN", "0");
            serde_json::from_str(&finite).map_err(|_| "a datagram that is not one JSON object")?
        };
        // Keep a value that is not a string as its JSON text: between replicas, `type` may be a number.
        let field = |name: &str| {
            let written = fields.get(name)?.get();
            Some(serde_json::from_str(written).unwrap_or_else(|_| written.to_owned()))
        };
        let required = |name| field(name).ok_or_else(|| format!("a message without `{name}`"));
        let id = |name| {
            let id: String = required(name)?;
            let is_hex = id.len() == 4 && id.bytes().all(|it| it.is_ascii_hexdigit());
            if is_hex && fields[name].get().starts_with('"') {
                return Ok(id);
            }
            Err(format!(
                "a message whose `{name}` is not a string of four hexadecimal digits, such as \"{BROADCAST}\""
            ))
        };
        Ok(Self {
            src: id("src")?,
            dst: id("dst")?,
            leader: id("leader")?,
            kind: required("type")?,
            mid: field("MID"),
            value: field("value"),
        })
    }
}
