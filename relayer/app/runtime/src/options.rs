//! Everything that a site is built from.

use std::sync::Arc;

use folkmoot_database::Source;
use folkmoot_mail::{Mail, View};
use folkmoot_services::backups::Backups;
use folkmoot_services::health::Checks;
use folkmoot_words::Denomination;

use crate::demo::Demo;
use crate::host::Host;
use crate::journal::JournalSettings;
use crate::visit::Visit;

/// Gives mail the wording of the pages, for one reader.
pub type MailView = fn(Visit) -> Box<dyn View>;

/// The arguments of [`Site::open`](crate::Site::open).
pub struct Options {
    pub settings: Settings,
    /// Holds the private data, such as registers, discussions and sessions.
    pub database: Source,
    pub journal: JournalSettings,
    /// Without a network, joint ventures switch on shared resources themselves.
    pub commons: folkmoot_hub::Settings,
    /// The mail server. Without one, no mail is sent until the host names one.
    pub mail: Option<Mail>,
    pub mail_view: MailView,
    /// The site adds its health checks to these.
    pub checks: Checks,
    /// Set if the site runs its own chain.
    pub host: Option<Arc<dyn Host>>,
    /// Makes the files of backups and off-site copies.
    pub backups: Option<Arc<dyn Backups>>,
    /// Set if anybody may ask for a seat and advance the chain's clock.
    pub demo: Option<Arc<Demo>>,
}

/// The settings that last for as long as the site runs.
#[derive(Debug, Clone)]
pub struct Settings {
    /// The scheme, host and port that members use. Sign-in messages are bound to it.
    pub origin: String,
    /// The ID of the chain that the groups are on.
    pub chain_id: String,
    /// The chain's bech32 address prefix.
    pub prefix: String,
    /// The chain's native denomination.
    pub denom: String,
    /// Display names and decimals for denominations.
    pub denominations: Arc<[Denomination]>,
    /// The wallets that may create groups, or [`ANYBODY`](folkmoot_services::founding::links::ANYBODY).
    pub founders: Vec<String>,
    /// The contract code for new groups.
    pub code_id: Option<u64>,
    /// If set, the pages ask Keplr to add the chain, which it needs before it signs for a chain that it doesn't know.
    pub endpoints: Option<ChainEndpoints>,
}

/// The addresses at which members' wallets can reach the chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChainEndpoints {
    pub rpc: String,
    pub rest: String,
}

impl ChainEndpoints {
    /// Takes the base URLs of CometBFT's RPC and the Cosmos SDK's REST API. The embedded chain serves both at one URL.
    pub fn new(rpc: &str, rest: &str) -> Self {
        Self {
            rpc: rpc.trim_end_matches('/').to_owned(),
            rest: rest.trim_end_matches('/').to_owned(),
        }
    }
}
