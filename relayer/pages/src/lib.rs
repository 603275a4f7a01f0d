//! The server-rendered web app, in which members read proposals, discuss them and vote.
//!
//! Pages read the journal's [`Model`](folkmoot_journal::Model), never a node, and pass signed messages to an
//! [`Intake`]. A page is a function from a request to blocks (`views/`). Blocks become HTML in one place (`ui/` and
//! `templates/`), so text that members wrote is always escaped. Every page works without JavaScript.

mod acts;
mod assets;
mod commons;
mod host;
mod intake;
mod locker;
mod paths;
mod queue;
mod render;
mod respond;
mod restores;
mod routes;
mod setup;
mod signing;
mod site;
mod talk;
mod told;
mod ui;
mod views;
mod visit;
mod wizards;

pub use host::{Host, MailSettings};
pub use intake::{Call, Intake, Refusal};
pub use queue::{ClientQueues, ClientTurn, QueueFull};
pub use restores::record_restore;
pub use site::{ChainEndpoints, Pages, Settings, Wish, Wishes};
pub use talk::TalkError;
pub use talk::files::Upload;
pub use told::{Mail, MailError};
pub use visit::Visitor;
pub use wizards::ANYBODY;
