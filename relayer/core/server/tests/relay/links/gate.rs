//! A reverse proxy in front of one site, which can fail as a network does.

use std::sync::{Arc, Mutex};

use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{StatusCode, Uri};
use test_support::dice::Dice;
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio_util::task::AbortOnDropHandle;

type Reply = (StatusCode, Bytes);

const LOST: Reply = (StatusCode::BAD_GATEWAY, Bytes::new());

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    Open,
    /// Also cuts the requests in progress.
    Closed,
    /// Accepts requests, and never answers.
    Stalled,
    /// Drops, repeats and reorders about half of the requests.
    Faulty,
}

pub struct Gate {
    pub url: String,
    shared: Arc<Shared>,
    _server: AbortOnDropHandle<()>,
}

struct Shared {
    http: reqwest::Client,
    mode: watch::Sender<Mode>,
    target: Mutex<String>,
    dice: Mutex<Dice>,
    delayed: Mutex<Vec<(Uri, Bytes)>>,
    last_reply: Mutex<Reply>,
    requests: watch::Sender<usize>,
}

impl Gate {
    pub async fn open() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let http = harness::http::builder().pool_max_idle_per_host(0);
        let shared = Arc::new(Shared {
            http: http.no_proxy().build().unwrap(),
            mode: watch::Sender::new(Mode::Open),
            target: Mutex::default(),
            dice: Mutex::new(Dice::new(0)),
            delayed: Mutex::default(),
            last_reply: Mutex::new(LOST),
            requests: watch::Sender::new(0),
        });
        let routes = Router::new().fallback(pass).with_state(Arc::clone(&shared));
        let server = tokio::spawn(async { axum::serve(listener, routes).await.unwrap() });
        Self {
            url,
            shared,
            _server: AbortOnDropHandle::new(server),
        }
    }

    /// An empty address stands for a site that is down.
    pub fn lead_to(&self, url: String) {
        *self.shared.target.lock().unwrap() = url;
    }

    pub fn set(&self, mode: Mode) {
        self.shared.mode.send_replace(mode);
    }

    pub fn seed(&self, seed: u64) {
        *self.shared.dice.lock().unwrap() = Dice::new(seed);
    }

    /// Returns how many requests have arrived.
    pub fn requests(&self) -> usize {
        *self.shared.requests.borrow()
    }
}

async fn pass(State(shared): State<Arc<Shared>>, uri: Uri, body: Bytes) -> Reply {
    shared.requests.send_modify(|count| *count += 1);
    let mode = *shared.mode.borrow();
    match mode {
        Mode::Open => shared.forward(&uri, body).await,
        Mode::Closed => LOST,
        Mode::Stalled => std::future::pending().await,
        Mode::Faulty => shared.mishandle(uri, body).await,
    }
}

impl Shared {
    async fn forward(&self, uri: &Uri, body: Bytes) -> Reply {
        let target = self.target.lock().unwrap().clone();
        if target.is_empty() {
            return LOST;
        }
        let exchange = async {
            let request = self.http.post(format!("{target}{uri}")).body(body);
            let response = request.send().await.ok()?;
            Some((response.status(), response.bytes().await.ok()?))
        };
        let mut mode = self.mode.subscribe();
        let closed = async { drop(mode.wait_for(|mode| *mode == Mode::Closed).await) };
        tokio::select! {
            reply = exchange => reply.unwrap_or(LOST),
            () = closed => LOST,
        }
    }

    async fn mishandle(self: Arc<Self>, uri: Uri, body: Bytes) -> Reply {
        let fault = self.dice.lock().unwrap().below(12);
        let reply = match fault {
            0 => return LOST,
            1 => {
                self.delayed.lock().unwrap().push((uri, body));
                return LOST;
            }
            2 => {
                let first = self.forward(&uri, body.clone());
                let (first, second) = tokio::join!(first, self.forward(&uri, body));
                if first.0.is_success() { first } else { second }
            }
            _ => self.forward(&uri, body).await,
        };
        // A delayed request arrives after a later one.
        let delayed = self.delayed.lock().unwrap().pop();
        if let Some((uri, body)) = delayed {
            let shared = Arc::clone(&self);
            tokio::spawn(async move { shared.forward(&uri, body).await });
        }
        let earlier = std::mem::replace(&mut *self.last_reply.lock().unwrap(), reply.clone());
        match fault {
            3 => LOST,
            4 => earlier,
            _ => reply,
        }
    }
}
