//! Binds listening sockets.

use std::net::SocketAddr;

use tokio::net::TcpListener;

use crate::error::ServerError;

/// A bound socket.
pub struct Listening {
    /// Accepts the connections.
    pub listener: TcpListener,
    /// The bound address, with the port that the system chose if it was 0.
    pub address: SocketAddr,
}

/// Binds a socket, or names the address that can't be used.
pub async fn listen(address: SocketAddr) -> Result<Listening, ServerError> {
    let failed = |source| ServerError::Listen { address, source };
    let listener = TcpListener::bind(address).await.map_err(failed)?;
    let address = listener.local_addr().map_err(failed)?;
    Ok(Listening { listener, address })
}
