//! Binds listening sockets.

use std::net::SocketAddr;

use tokio::net::TcpListener;

use super::RelayError;

pub(super) struct Listening {
    pub listener: TcpListener,
    /// The bound address, with the port that the system chose if it was 0.
    pub address: SocketAddr,
}

pub(super) async fn listen(address: SocketAddr) -> Result<Listening, RelayError> {
    let failed = |source| RelayError::Listen { address, source };
    let listener = TcpListener::bind(address).await.map_err(failed)?;
    let address = listener.local_addr().map_err(failed)?;
    Ok(Listening { listener, address })
}
