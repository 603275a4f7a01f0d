//! A lasting site: chain, relayer, web app and commons in one process and one home folder.
//!
//! [`Site::start`] creates whatever the [`SiteHome`] lacks and starts everything. Other commands
//! find the running site through [`SiteHome::running`].

mod address;
pub mod clock;
mod contracts;
mod error;
mod file_checks;
pub mod genesis;
mod home;
pub mod internal;
mod keys;
pub mod mail;
mod reserve;
mod routes;
mod saved_settings;
mod server;
mod settings;
mod setup;
mod submissions;
mod test_mail;

pub use contracts::Contracts;
pub use error::SiteError;
pub use home::{Running, SiteHome};
pub use keys::{OPERATOR_KEY, RELAYER_KEY};
pub use server::{ServeOptions, Site};
pub use settings::Settings;
pub use settings::public_url;
pub use setup::SetupLink;

/// Returns `bytes` random bytes from the operating system, in hexadecimal.
fn random_hex(bytes: usize) -> String {
    let mut random = vec![0; bytes];
    rand::RngCore::fill_bytes(&mut rand::rngs::OsRng, &mut random);
    hex::encode(random)
}
