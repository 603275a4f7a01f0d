//! A port for a server whose address must be known before it starts, or stay the same when it restarts.

use std::net::{Ipv4Addr, SocketAddr};

use tokio::net::TcpSocket;

/// While this exists, the system gives the port to no other test. It never listens, so a server can.
pub struct ReservedPort(TcpSocket);

impl ReservedPort {
    /// Lets the system choose the port.
    pub fn any() -> Self {
        let socket = TcpSocket::new_v4().unwrap();
        socket.set_reuseaddr(true).unwrap();
        // On BSD and macOS, two sockets can share a port only if their addresses differ.
        socket.bind((Ipv4Addr::UNSPECIFIED, 0).into()).unwrap();
        Self(socket)
    }

    /// Returns the loopback address for the server.
    pub fn address(&self) -> SocketAddr {
        (Ipv4Addr::LOCALHOST, self.0.local_addr().unwrap().port()).into()
    }
}
