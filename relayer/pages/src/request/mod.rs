//! The HTTP layer: routes a request, builds its context, runs its handler and writes the response.

mod answer;
mod bearer;
mod card;
mod client_addr;
mod client_queue;
mod compression;
mod context;
mod cookies;
mod extract;
mod renderer;
mod renewal;
mod respond;
mod routes;
mod unsent;
mod values;

pub(crate) use answer::{Answer, Reply};
pub(crate) use bearer::bearer_of;
pub use client_addr::{ClientAddr, KnownMember};
pub use client_queue::{ClientQueues, ClientTurn, QueueFull};
pub(crate) use compression::{accepts_gzip, gzip};
pub(crate) use context::{FILE, RequestContext};
pub(crate) use renderer::{Renderer, poll_on_blocking_threads};
pub(crate) use values::{Submission, Values, value};
