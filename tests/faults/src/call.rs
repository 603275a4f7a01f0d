//! Parses RPC requests in either of their forms, JSON body or URI, and forwards them to the real node.

use std::fmt;
use std::sync::OnceLock;

use axum::body::Bytes;
use axum::http::{Method, Uri};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use futures::future::BoxFuture;
use serde_json::{Map, Value, json};

/// A parsed RPC request.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Call {
    /// The RPC method, or `unknown`.
    pub method: String,
    /// The named parameters. For a URI request, these are the undecoded strings from the query.
    pub params: Map<String, Value>,
    /// The call's index, if it arrived in a batch.
    pub place_in_batch: Option<usize>,
    form: Form,
}

#[derive(Debug, Clone, PartialEq)]
enum Form {
    /// A JSON-RPC body with this ID.
    Body { id: Value },
    /// A GET request, with the method as its path and the parameters in its query string.
    Uri,
    /// A body that is forwarded without being interpreted.
    Opaque(Bytes),
}

impl Call {
    /// Builds a request that the proxy makes for itself.
    pub(crate) fn own(method: &str, params: &Value) -> Self {
        Self {
            method: method.to_owned(),
            params: params.as_object().cloned().unwrap_or_default(),
            place_in_batch: None,
            form: Form::Body { id: json!(1) },
        }
    }

    /// Parses a request. A body that isn't recognised is kept, to be forwarded unchanged.
    pub(crate) fn read(method: &Method, uri: &Uri, body: Bytes) -> Self {
        if method == Method::GET {
            return Self::of_uri(uri);
        }
        let opaque = |method: &str, body| Self {
            method: method.to_owned(),
            params: Map::new(),
            place_in_batch: None,
            form: Form::Opaque(body),
        };
        let mut asked = match serde_json::from_slice(&body) {
            Ok(Value::Object(asked)) => asked,
            _ => return opaque("unknown", body),
        };
        let (Some(Value::String(method)), Some(id)) = (asked.remove("method"), asked.remove("id"))
        else {
            return opaque("unknown", body);
        };
        let params = match asked.remove("params") {
            None | Some(Value::Null) => Map::new(),
            Some(Value::Object(params)) => params,
            Some(_) => return opaque(&method, body),
        };
        Self {
            method,
            params,
            place_in_batch: None,
            form: Form::Body { id },
        }
    }

    /// Splits a batch into its calls. Returns `None` for any other body.
    pub(crate) fn read_batch(uri: &Uri, body: &[u8]) -> Option<Vec<Self>> {
        let calls: Vec<Value> = serde_json::from_slice(body).ok()?;
        let read = |(place, call): (usize, &Value)| Self {
            place_in_batch: Some(place),
            ..Self::read(&Method::POST, uri, call.to_string().into())
        };
        Some(calls.iter().enumerate().map(read).collect())
    }

    fn of_uri(uri: &Uri) -> Self {
        let pairs = uri.query().unwrap_or_default().split('&');
        let pairs = pairs.filter_map(|pair| pair.split_once('='));
        Self {
            method: uri.path().trim_matches('/').to_owned(),
            params: pairs
                .map(|(key, value)| (key.to_owned(), value.into()))
                .collect(),
            place_in_batch: None,
            form: Form::Uri,
        }
    }

    /// The request's cache key: its method and parameters, without the ID.
    pub(crate) fn question(&self) -> String {
        json!([self.method, self.params]).to_string()
    }

    /// The requested height, or `None` for the latest.
    pub(crate) fn height(&self) -> Option<u64> {
        let text = self.params.get("height")?.as_str()?;
        let height = text.trim_matches('"').parse().ok()?;
        (height > 0).then_some(height)
    }

    /// Replaces the requested height.
    pub(crate) fn at(mut self, height: u64) -> Self {
        self.params
            .insert("height".to_owned(), height.to_string().into());
        self
    }

    /// Replaces the method.
    pub(crate) fn instead(mut self, method: &str) -> Self {
        method.clone_into(&mut self.method);
        self
    }

    /// Builds a successful response to this request.
    pub(crate) fn result(&self, result: Value) -> Answer {
        Answer::json(
            200,
            &json!({"jsonrpc": "2.0", "id": self.id(), "result": result}),
        )
    }

    /// Builds an "Internal error" response, which CometBFT uses for nearly every error.
    pub(crate) fn error(&self, data: &str) -> Answer {
        let error = json!({"code": -32603, "message": "Internal error", "data": data});
        let status = match self.form {
            Form::Uri => 500,
            Form::Body { .. } | Form::Opaque(_) => 200,
        };
        Answer::json(
            status,
            &json!({"jsonrpc": "2.0", "id": self.id(), "error": error}),
        )
    }

    pub(crate) fn unknown_method(&self) -> Answer {
        let error = json!({"code": -32601, "message": "Method not found"});
        let body = json!({"jsonrpc": "2.0", "id": self.id(), "error": error});
        Answer::json(200, &body)
    }

    fn id(&self) -> Value {
        match &self.form {
            Form::Body { id } => id.clone(),
            Form::Uri | Form::Opaque(_) => json!(-1),
        }
    }

    /// Forwards the request to the real node.
    pub(crate) async fn ask(&self, node: &Node) -> Answer {
        let request = match &self.form {
            Form::Body { id } => {
                let body = || json!({"jsonrpc": "2.0", "id": id, "method": self.method, "params": self.params});
                if let Some(Shortcut(ask)) = node.shortcut.get()
                    && let Some(answer) = ask(body()).await
                {
                    return Answer::json(200, &answer);
                }
                node.http.post(&node.url).json(&body())
            }
            Form::Opaque(body) => {
                let request = node.http.post(&node.url).body(body.clone());
                request.header("content-type", "application/json")
            }
            Form::Uri => node.http.get(self.uri(&node.url)),
        };
        let asked = async {
            let answer = request.send().await?;
            let status = answer.status().as_u16();
            let kind = answer.headers().get("content-type");
            let kind = kind.and_then(|kind| kind.to_str().ok()).map(str::to_owned);
            let body = answer.bytes().await?;
            Ok::<_, reqwest::Error>(Answer {
                status,
                kind,
                body,
                retry_after: None,
            })
        };
        // Respond like a gateway that can't reach its node.
        asked.await.unwrap_or_else(|error| Answer {
            status: 502,
            kind: Some("text/plain".to_owned()),
            body: format!("the node before which this proxy stands: {error}").into(),
            retry_after: None,
        })
    }

    fn uri(&self, url: &str) -> String {
        let pairs = self.params.iter();
        let pairs: Vec<String> = pairs
            .map(|(key, value)| format!("{key}={}", value.as_str().unwrap_or_default()))
            .collect();
        format!("{url}/{}?{}", self.method, pairs.join("&"))
    }
}

/// The real node behind the proxy.
#[derive(Debug)]
pub(crate) struct Node {
    /// The RPC URL, without a trailing slash.
    pub url: String,
    pub http: reqwest::Client,
    /// Bypasses HTTP when the node runs in this process.
    pub shortcut: OnceLock<Shortcut>,
}

/// A function that answers a JSON-RPC request directly, or returns `None` to fall back to HTTP.
pub(crate) struct Shortcut(
    pub Box<dyn Fn(Value) -> BoxFuture<'static, Option<Value>> + Send + Sync>,
);

impl fmt::Debug for Shortcut {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Shortcut")
    }
}

impl Node {
    /// Makes a request for the proxy's own use. Returns `None` on any error.
    pub(crate) async fn result(&self, method: &str, params: &Value) -> Option<Value> {
        Call::own(method, params).ask(self).await.result()
    }
}

/// An HTTP response.
#[derive(Debug, Clone)]
pub(crate) struct Answer {
    pub status: u16,
    pub kind: Option<String>,
    pub body: Bytes,
    /// The header `retry-after`, in seconds.
    pub retry_after: Option<u32>,
}

impl Answer {
    pub(crate) fn json(status: u16, body: &Value) -> Self {
        Self::text(status, "application/json", body.to_string())
    }

    pub(crate) fn text(status: u16, kind: &str, body: impl Into<Bytes>) -> Self {
        Self {
            status,
            kind: Some(kind.to_owned()),
            body: body.into(),
            retry_after: None,
        }
    }

    /// Returns the result, if the body is a successful JSON-RPC response.
    pub(crate) fn result(&self) -> Option<Value> {
        let mut body: Value = serde_json::from_slice(&self.body).ok()?;
        body.get_mut("result").map(Value::take)
    }

    /// Modifies the result, if there is one.
    pub(crate) fn map(self, change: impl FnOnce(&mut Value)) -> Self {
        let Ok(mut body) = serde_json::from_slice::<Value>(&self.body) else {
            return self;
        };
        let Some(result) = body.get_mut("result") else {
            return self;
        };
        change(result);
        Self {
            body: body.to_string().into(),
            ..self
        }
    }
}

/// Builds a node's error for an unknown transaction.
pub(crate) fn unsent(call: &Call) -> Answer {
    call.error(&format!("tx ({}) not found", hash_of(call)))
}

/// Returns a `tx` request's hash in upper-case hex. A body gives it in base64, and a URI in hex.
pub(crate) fn hash_of(call: &Call) -> String {
    let hash = call
        .params
        .get("hash")
        .and_then(Value::as_str)
        .unwrap_or_default();
    match hash.strip_prefix("0x") {
        Some(hash) => hash.to_ascii_uppercase(),
        None => hex::encode_upper(BASE64_STANDARD.decode(hash).unwrap_or_default()),
    }
}

/// Parses a number that CometBFT writes as a string.
pub(crate) fn number(value: &Value) -> Option<u64> {
    value.as_str()?.parse().ok()
}
