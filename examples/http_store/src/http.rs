//! Turns HTTP requests into operations, and the store's answers into responses.

use std::net::TcpListener;
use std::sync::Arc;
use std::sync::mpsc::Sender;
use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::extract::{Path, Request, State};
use axum::http::{Method, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use axum::serve::Listener;
use axum::{Router, middleware, routing};
use http_body_util::{BodyExt, LengthLimitError, Limited};
use hyper::server::conn::http1;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use raftarium_raft::kv::node::NodeConfig;
use raftarium_raft::kv::{Answer, Operation};
use tokio::net::TcpStream;
use tokio::sync::oneshot;
use tokio_io_timeout::TimeoutWriter;

use crate::driver::Input;

/// A request waits this long for its answer, which is enough for several elections.
const TIMEOUT: Duration = Duration::from_secs(5);
/// A client has this long to send a request's head, to send its body, and to make room for a response.
const CLIENT_TIMEOUT: Duration = Duration::from_secs(10);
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
        .layer(middleware::map_request(refuse_conditions))
        .layer(middleware::map_response(async |response: Response| {
            // A read from a cache would not be linearizable.
            ([(header::CACHE_CONTROL, "no-store")], response)
        }))
        .with_state(Arc::new(Server { config, driver }));
    listener.set_nonblocking(true)?;
    let mut listener = tokio::net::TcpListener::from_std(listener)?;
    loop {
        // Unlike Tokio's method, this one tries again after an error, such as too many open files.
        let (stream, _) = Listener::accept(&mut listener).await;
        tokio::spawn(serve_connection(stream, routes.clone()));
    }
}

/// Answers requests until the client leaves or stalls. `axum::serve` would wait for ever.
async fn serve_connection(stream: TcpStream, routes: Router) -> hyper::Result<()> {
    let mut stream = TimeoutWriter::new(stream);
    stream.set_timeout(Some(CLIENT_TIMEOUT));
    http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(CLIENT_TIMEOUT)
        .serve_connection(
            TokioIo::new(Box::pin(stream)),
            TowerToHyperService::new(routes),
        )
        .await
}

/// Refuses preconditions and partial writes (RFC 9110, §13.1 and §14.5). To ignore such a header would overwrite
/// a value that the client wants to keep.
async fn refuse_conditions(request: Request) -> Result<Request, HttpError> {
    for (name, value) in request.headers() {
        // A value has neither a date nor a tag, so the whole value is the right answer to these reads.
        let asks_for_news = name == header::IF_MODIFIED_SINCE
            || name == header::IF_RANGE
            || (name == header::IF_NONE_MATCH && value != "*");
        if asks_for_news && request.method().is_safe() {
            continue;
        }
        if name == "if" || name.as_str().starts_with("if-") || name == header::CONTENT_RANGE {
            let cause =
                format!("there are no conditional or partial requests; remove the header {name}");
            return Err(error(StatusCode::BAD_REQUEST, &cause));
        }
    }
    Ok(request)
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
    // Only a PUT needs its body, but no request may take effect unless it has arrived intact.
    let body = read_body(body, server.config.value_bytes_max).await?;
    let operation = match method {
        Method::PUT => {
            let value = String::from_utf8(body.into())
                .map_err(|_| error(StatusCode::BAD_REQUEST, "a value must be UTF-8 text"))?;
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

async fn read_body(body: Body, bytes_max: u32) -> Result<Bytes, HttpError> {
    let reading = Limited::new(body, bytes_max as usize).collect();
    let (status, cause) = match tokio::time::timeout(CLIENT_TIMEOUT, reading).await {
        Ok(Ok(body)) => return Ok(body.to_bytes()),
        Ok(Err(cause)) if cause.is::<LengthLimitError>() => (
            StatusCode::PAYLOAD_TOO_LARGE,
            format!("a value has at most {bytes_max} bytes"),
        ),
        Ok(Err(_)) => (
            StatusCode::BAD_REQUEST,
            "the body is cut short, or its chunks are malformed".into(),
        ),
        Err(_) => (
            StatusCode::REQUEST_TIMEOUT,
            format!("the body did not arrive within {CLIENT_TIMEOUT:?}"),
        ),
    };
    Err(error(status, &cause))
}

fn error(status: StatusCode, cause: &str) -> HttpError {
    (status, format!("{cause}\n"))
}
