//! Checks the arguments that JavaScript passes to a node. `www/src/app/embed/node-arguments.ts` has already copied
//! them into plain objects and arrays, so reading them never throws.

use js_sys::{Array, JsString, Object, Reflect};
use raftarium_raft::kv::node::{ID_MAX, NodeConfig};
use raftarium_raft::kv::{ClientId, Command, Operation};
use raftarium_raft::{NUMBER_MAX, ReplicaId};
use wasm_bindgen::prelude::*;

use super::output::{number, throw};

/// `tests/embeds/store/api.test.mjs` compares these names with those of `NodeOptions`.
const OPTION_NAMES: &str = "cluster, id, voters, seed, heartbeat_ticks, election_timeout_ticks_min, \
    election_timeout_ticks_max, pre_vote, check_quorum, candidates_catch_up, snapshot_entries, \
    requests_max, key_bytes_max, value_bytes_max, store_bytes_max, answer_bytes_max";

#[wasm_bindgen]
extern "C" {
    type Request;
    #[wasm_bindgen(method, getter = type)]
    fn kind(this: &Request) -> JsValue;
    #[wasm_bindgen(method, getter)]
    fn key(this: &Request) -> JsValue;
    #[wasm_bindgen(method, getter)]
    fn value(this: &Request) -> JsValue;
    #[wasm_bindgen(method, getter)]
    fn expected(this: &Request) -> JsValue;
    #[wasm_bindgen(method, getter)]
    fn client(this: &Request) -> JsValue;
    #[wasm_bindgen(method, getter)]
    fn session(this: &Request) -> JsValue;
    #[wasm_bindgen(method, getter)]
    fn sequence(this: &Request) -> JsValue;
}

/// The options with which a node starts.
pub(super) struct Options {
    pub(super) config: NodeConfig,
    pub(super) seed: u64,
}

pub(super) fn options(options: &JsValue) -> Result<Options, JsValue> {
    let field = |name: &str| Reflect::get(options, &name.into());
    let mut config = NodeConfig::new(
        &text(&field("cluster")?, "cluster")?,
        ReplicaId(integer(&field("id")?, "id", ID_MAX)?),
        voters(&field("voters")?)?,
    );
    let mut seed = None;
    for name in Object::keys(options.unchecked_ref::<Object>()) {
        let name = text(&name, "options")?;
        let value = field(&name)?;
        let count = || integer(&value, &name, u32::MAX);
        let settings = &mut config.settings;
        match name.as_str() {
            _ if value.is_undefined() => {}
            "cluster" | "id" | "voters" => {}
            "seed" => seed = Some(integer(&value, "seed", NUMBER_MAX)?),
            "heartbeat_ticks" => settings.heartbeat_ticks = count()?,
            "election_timeout_ticks_min" => settings.election_timeout_ticks_min = count()?,
            "election_timeout_ticks_max" => settings.election_timeout_ticks_max = count()?,
            "pre_vote" => settings.pre_vote = boolean(&value, &name)?,
            "check_quorum" => settings.check_quorum = boolean(&value, &name)?,
            "candidates_catch_up" => config.candidates_catch_up = boolean(&value, &name)?,
            "snapshot_entries" => config.snapshot_entries = Some(count()?),
            "requests_max" => config.requests_max = count()?,
            "key_bytes_max" => config.key_bytes_max = count()?,
            "value_bytes_max" => config.value_bytes_max = count()?,
            "store_bytes_max" => config.store_bytes_max = count()?,
            "answer_bytes_max" => config.answer_bytes_max = count()?,
            _ => {
                let problem = format!("there is no such option; the options are {OPTION_NAMES}");
                return Err(invalid(&name, &problem));
            }
        }
    }
    // Election timeouts need no secure randomness.
    let seed = seed.unwrap_or_else(|| js_sys::Math::random().to_bits());
    Ok(Options { config, seed })
}

pub(super) fn command(request: &JsValue) -> Result<Command, JsValue> {
    let request: &Request = request.unchecked_ref();
    let key = || text(&request.key(), "key");
    let value = || text(&request.value(), "value");
    let operation = match request.kind().as_string().as_deref() {
        Some("get") => {
            return Ok(Command {
                client: ClientId(0),
                session: 0,
                sequence: 0,
                operation: Operation::Get { key: key()? },
            });
        }
        Some("put") => Operation::Put {
            key: key()?,
            value: value()?,
        },
        Some("delete") => Operation::Delete { key: key()? },
        Some("cas") => Operation::CompareAndSet {
            key: key()?,
            expected: match request.expected() {
                absent if absent.is_null() => None,
                present if present.is_string() => Some(text(&present, "expected")?),
                _ => return Err(invalid("expected", "must be a string or null")),
            },
            value: value()?,
        },
        _ => return Err(invalid("type", "must be get, put, delete or cas")),
    };
    Ok(Command {
        client: ClientId(integer(&request.client(), "client", u16::MAX)?),
        session: match request.session() {
            absent if absent.is_undefined() => 1,
            session => integer(&session, "session", u32::MAX)?,
        },
        sequence: integer(&request.sequence(), "sequence", NUMBER_MAX)?,
        operation,
    })
}

pub(super) fn voters(voters: &JsValue) -> Result<Vec<ReplicaId>, JsValue> {
    let ids = voters.unchecked_ref::<Array>().iter();
    ids.map(|id| integer(&id, "voters", ID_MAX).map(ReplicaId))
        .collect()
}

fn boolean(value: &JsValue, name: &str) -> Result<bool, JsValue> {
    let boolean = value.as_bool();
    boolean.ok_or_else(|| invalid(name, "must be true or false"))
}

fn text(value: &JsValue, name: &str) -> Result<String, JsValue> {
    let text = value.as_string();
    let text = text.ok_or_else(|| invalid(name, "must be a string"))?;
    // Reject a string with a lone surrogate. The conversion to UTF-8 replaces it, which could make two
    // different keys equal.
    if text.contains(char::REPLACEMENT_CHARACTER)
        && !value.unchecked_ref::<JsString>().is_valid_utf16()
    {
        return Err(invalid(name, "must not contain a lone surrogate"));
    }
    Ok(text)
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the number is checked first"
)]
fn integer<T: Into<u64> + TryFrom<u64>>(value: &JsValue, name: &str, max: T) -> Result<T, JsValue> {
    let max: u64 = max.into();
    value
        .as_f64()
        .filter(|given| given.fract() == 0.0 && (0.0..=number(max)).contains(given))
        .and_then(|given| T::try_from(given as u64).ok())
        .ok_or_else(|| invalid(name, &format!("must be an integer from 0 to {max}")))
}

fn invalid(name: &str, problem: &str) -> JsValue {
    throw("argument", &format!("{name}: {problem}"))
}
