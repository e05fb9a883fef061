//! Turns HTTP requests into operations, and the store's answers into responses.

use std::net::TcpListener;
use std::sync::Arc;
use std::sync::mpsc::Sender;
use std::time::Duration;

use axum::body::{self, Body};
use axum::extract::{Path, State};
use axum::http::{Method, StatusCode, Uri, header};
use axum::response::IntoResponse;
use axum::{Router, routing};
use raftarium_raft::kv::node::NodeConfig;
use raftarium_raft::kv::{Answer, Operation};
use tokio::sync::oneshot;

use crate::driver::Input;

/// A request waits this long for its answer, which is enough for several elections.
const TIMEOUT: Duration = Duration::from_secs(5);
const USAGE: &str = "use PUT, GET or DELETE on /kv/KEY, or GET on /status";

struct Server {
    config: NodeConfig,
    driver: Sender<Input>,
}

/// An error's status and its cause, which axum turns into a response.
type HttpError = (StatusCode, String);

#[tokio::main(flavor = "current_thread")]
pub(crate) async fn serve(
    listener: TcpListener,
    config: NodeConfig,
    driver: Sender<Input>,
) -> anyhow::Result<()> {
    let routes = Router::new()
        .route("/kv/{*key}", routing::get(kv).put(kv).delete(kv))
        .route("/status", routing::get(status))
        .fallback(async || error(StatusCode::NOT_FOUND, &format!("no such path; {USAGE}")))
        .method_not_allowed_fallback(async || {
            error(
                StatusCode::METHOD_NOT_ALLOWED,
                &format!("wrong method; {USAGE}"),
            )
        })
        .with_state(Arc::new(Server { config, driver }));
    listener.set_nonblocking(true)?;
    Ok(axum::serve(tokio::net::TcpListener::from_std(listener)?, routes).await?)
}

async fn kv(
    State(server): State<Arc<Server>>,
    Path(key): Path<String>,
    method: Method,
    uri: Uri,
    body: Body,
) -> Result<String, HttpError> {
    let key_bytes_max = server.config.key_bytes_max;
    if key.len() > key_bytes_max as usize {
        let cause = format!("a key has at most {key_bytes_max} bytes");
        return Err(error(StatusCode::URI_TOO_LONG, &cause));
    }
    if uri.query().is_some() {
        let cause = "there are no parameters; send a value as the body, and write a key's ? as %3F";
        return Err(error(StatusCode::BAD_REQUEST, cause));
    }
    let operation = match method {
        Method::PUT => {
            let value = read_value(body, server.config.value_bytes_max).await?;
            Operation::Put { key, value }
        }
        Method::DELETE => Operation::Delete { key },
        _ => Operation::Get { key },
    };
    match server.call(|reply| Input::Request(operation, reply)).await {
        Some(Answer::Value { value: Some(value) }) => Ok(value),
        Some(Answer::Written | Answer::Deleted { existed: true }) => Ok("ok\n".into()),
        Some(Answer::Value { value: None } | Answer::Deleted { existed: false }) => {
            Err(error(StatusCode::NOT_FOUND, "no such key"))
        }
        Some(Answer::StoreFull) => Err(error(
            StatusCode::INSUFFICIENT_STORAGE,
            "the store is full; delete some keys",
        )),
        Some(other) => Err(error(
            StatusCode::INTERNAL_SERVER_ERROR,
            &format!("the store answered {other:?}"),
        )),
        None => Err(error(
            StatusCode::SERVICE_UNAVAILABLE,
            "no leader answered in time; a write may still take effect. Is a majority of the nodes running?",
        )),
    }
}

async fn status(State(server): State<Arc<Server>>) -> Result<impl IntoResponse, HttpError> {
    let status = server.call(Input::Status).await;
    let status =
        status.ok_or_else(|| error(StatusCode::SERVICE_UNAVAILABLE, "the node is busy"))?;
    let json = serde_json::to_string_pretty(&status).expect("it is plain data");
    Ok(([(header::CONTENT_TYPE, "application/json")], json + "\n"))
}

impl Server {
    /// Gives the driver an input, and waits for its reply until the timeout.
    async fn call<T>(&self, input: impl FnOnce(oneshot::Sender<T>) -> Input) -> Option<T> {
        let (reply, replied) = oneshot::channel();
        self.driver.send(input(reply)).ok()?;
        tokio::time::timeout(TIMEOUT, replied).await.ok()?.ok()
    }
}

async fn read_value(body: Body, bytes_max: u32) -> Result<String, HttpError> {
    let bytes = body::to_bytes(body, bytes_max as usize)
        .await
        .map_err(|cause| {
            let cause = format!("{cause}; a value has at most {bytes_max} bytes");
            error(StatusCode::PAYLOAD_TOO_LARGE, &cause)
        })?;
    String::from_utf8(bytes.into())
        .map_err(|_| error(StatusCode::BAD_REQUEST, "a value must be UTF-8 text"))
}

fn error(status: StatusCode, cause: &str) -> HttpError {
    (status, format!("{cause}\n"))
}
