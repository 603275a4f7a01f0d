//! A minimal RPC client that queries a node's sync status.

use std::io::{Read, Write};
use std::net::{Ipv4Addr, TcpStream};
use std::time::Duration;

use serde::Serialize;
use serde_json::Value;

use crate::error::Error;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);

/// A node's sync status.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Progress {
    /// The height of the node's latest block.
    pub height: u64,
    /// Whether the node is still catching up with its peers.
    pub catching_up: bool,
}

/// Queries the status of the node on this loopback port.
pub(crate) fn progress(port: u16) -> Result<Progress, Error> {
    let failed = |reason: String| Error::Answer {
        url: format!("http://127.0.0.1:{port}/status"),
        reason,
    };
    let body = get(port).map_err(|error| failed(error.to_string()))?;
    let body: Value = serde_json::from_str(&body).map_err(|error| failed(error.to_string()))?;
    let sync = &body["result"]["sync_info"];
    let height = sync["latest_block_height"].as_str();
    match (height.map(str::parse), sync["catching_up"].as_bool()) {
        (Some(Ok(height)), Some(catching_up)) => Ok(Progress {
            height,
            catching_up,
        }),
        _ => Err(failed(format!("no status: {body}"))),
    }
}

/// Uses HTTP/1.0, so that the response is not chunked and ends when the connection closes.
fn get(port: u16) -> std::io::Result<String> {
    let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port))?;
    stream.set_read_timeout(Some(REQUEST_TIMEOUT))?;
    stream.set_write_timeout(Some(REQUEST_TIMEOUT))?;
    stream.write_all(b"GET /status HTTP/1.0\r\nHost: localhost\r\n\r\n")?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer)?;
    let body = answer.split_once("\r\n\r\n").map(|(_, body)| body);
    Ok(body.unwrap_or_default().to_owned())
}
