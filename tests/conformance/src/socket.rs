//! A raw JSON client for a node's websocket.

use std::collections::VecDeque;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use futures::{SinkExt, StreamExt};
use serde_json::Value;
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, connect_async};

/// How long to wait for a message, which may take several blocks.
const PATIENCE: Duration = Duration::from_secs(20);
/// How long to listen for a message that shouldn't arrive.
const SILENCE: Duration = Duration::from_millis(700);

/// An open websocket connection.
pub struct Socket {
    stream: WebSocketStream<MaybeTlsStream<TcpStream>>,
    /// Messages that arrived while the test was waiting for a different one.
    waiting: VecDeque<Value>,
}

impl Socket {
    /// Connects to the websocket of the node at `rpc`.
    ///
    /// # Errors
    /// Fails if the connection is refused.
    pub async fn connect(rpc: &str) -> Result<Self> {
        let url = format!("{}/websocket", rpc.replacen("http", "ws", 1));
        let (stream, _) = connect_async(&url).await.context(url)?;
        Ok(Self {
            stream,
            waiting: VecDeque::new(),
        })
    }

    /// Sends a text message unchanged.
    ///
    /// # Errors
    /// Fails if the connection has closed.
    pub async fn send(&mut self, text: &str) -> Result<()> {
        Ok(self.stream.send(Message::text(text)).await?)
    }

    /// Sends a ping, and waits for the matching pong.
    ///
    /// # Errors
    /// Fails if no pong arrives.
    pub async fn ping(&mut self) -> Result<()> {
        let bytes = b"are you there".to_vec();
        self.stream
            .send(Message::Ping(bytes.clone().into()))
            .await?;
        loop {
            match self.receive().await? {
                Message::Pong(back) if back == bytes => return Ok(()),
                Message::Text(text) => self.waiting.push_back(serde_json::from_str(&text)?),
                _ => {}
            }
        }
    }

    /// Returns the next message that matches `fits`, and keeps the others for later.
    ///
    /// # Errors
    /// Fails if the connection closes or goes quiet first.
    pub async fn next(&mut self, fits: impl Fn(&Value) -> bool) -> Result<Value> {
        if let Some(at) = self.waiting.iter().position(&fits) {
            return self.waiting.remove(at).context("a message that was there");
        }
        loop {
            if let Message::Text(text) = self.receive().await? {
                let message: Value = serde_json::from_str(&text)?;
                if fits(&message) {
                    return Ok(message);
                }
                self.waiting.push_back(message);
            }
        }
    }

    /// Listens briefly for a message that shouldn't arrive. Returns it if it does, and null otherwise.
    pub async fn silence(&mut self, fits: impl Fn(&Value) -> bool) -> Value {
        let message = timeout(SILENCE, self.next(fits)).await;
        message.ok().and_then(Result::ok).unwrap_or_default()
    }

    async fn receive(&mut self) -> Result<Message> {
        match timeout(PATIENCE, self.stream.next()).await {
            Ok(Some(message)) => Ok(message?),
            Ok(None) => bail!("the node closed the websocket"),
            Err(_) => bail!("nothing came over the websocket within {PATIENCE:?}"),
        }
    }
}
