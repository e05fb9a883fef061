//! The stores that Maelstrom offers to its nodes, and its source of timestamps.

use std::collections::BTreeMap;

use serde_json::{Value as Json, json};

pub(super) const NAMES: [&str; 4] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];
pub(super) const NOTE: &str = "The replicas use Maelstrom's services. Here these never fail and \
                               never give an old value, though seq-kv and lww-kv may do so there.";
const BYTES_MAX: usize = 64 << 20;

/// The state of all services.
#[derive(Debug, Default)]
pub struct Services {
    /// The stored values as JSON, by service and key.
    held: BTreeMap<String, String>,
    bytes: usize,
    timestamps: u64,
}

impl Services {
    /// Executes a request to a service, and returns the body of the answer.
    pub fn serve(&mut self, service: &str, asked: &Json) -> Json {
        let error = |code: u32, text: &str| json!({ "type": "error", "code": code, "text": text });
        let key = format!("{service} {}", asked["key"]);
        let held: Option<Json> = self
            .held
            .get(&key)
            .and_then(|it| serde_json::from_str(it).ok());
        let mut answer = match (asked["type"].as_str().unwrap_or_default(), held) {
            ("ts", _) => {
                self.timestamps += 1;
                json!({ "type": "ts_ok", "ts": self.timestamps })
            }
            ("read", Some(value)) => json!({ "type": "read_ok", "value": value }),
            ("write" | "cas", _) if self.bytes > BYTES_MAX => error(14, "the service is full"),
            ("write", _) => self.put(key, &asked["value"], "write_ok"),
            ("cas", Some(value)) if value == asked["from"] => self.put(key, &asked["to"], "cas_ok"),
            ("cas", None) if asked["create_if_not_exists"] == true => {
                self.put(key, &asked["to"], "cas_ok")
            }
            ("cas", Some(_)) => error(22, "the key holds another value"),
            ("read" | "cas", None) => error(20, "key does not exist"),
            _ => error(10, "the service knows no such request"),
        };
        answer["in_reply_to"] = asked["msg_id"].clone();
        answer
    }

    fn put(&mut self, key: String, value: &Json, answer: &str) -> Json {
        let (around, value) = (key.len() + 2 * size_of::<String>(), value.to_string());
        self.bytes += around + value.len();
        self.bytes -= self
            .held
            .insert(key, value)
            .map_or(0, |old| around + old.len());
        json!({ "type": answer })
    }
}
