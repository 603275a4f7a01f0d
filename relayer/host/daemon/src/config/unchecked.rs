//! The configuration as written. Each setting is declared once, and its comment is also its description in `folkmoot
//! relay init`.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

/// The documentation of a setting.
#[derive(Debug, Clone, Copy)]
pub struct Setting {
    /// The key in the configuration file.
    pub key: &'static str,
    /// The description, line by line.
    pub help: &'static [&'static str],
    /// What happens if the setting is omitted.
    pub absent: Absent,
    /// The default or an example, in TOML.
    pub value: &'static str,
}

/// What happens if a setting is omitted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Absent {
    /// The relayer refuses to start.
    Refused,
    /// The setting stays unset, and its value is only an example.
    Nothing,
    /// The setting's value is its default.
    Default,
}

/// Declares a table of settings: `comment, key: type, absent value`, the value written as in TOML.
macro_rules! settings {
    (
        $(#[$about:meta])*
        $table:ident, $list:ident;
        $($(#[doc = $help:literal])+ $key:ident: $type:ty, $absent:ident $value:tt;)+
    ) => {
        $(#[$about])*
        #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(deny_unknown_fields)]
        pub struct $table {
            $($(#[doc = $help])+ pub $key: $type,)+
        }

        /// The documentation of the table's settings, in order.
        pub const $list: &[Setting] = &[$(Setting {
            key: stringify!($key),
            help: &[$($help),+],
            absent: Absent::$absent,
            value: stringify!($value),
        }),+];
    };
}

settings! {
    /// The configuration as written. An environment variable sets each key, `FOLKMOOT_LISTEN` for `listen`.
    UncheckedConfig, SETTINGS;
    /// The RPC addresses of chain nodes. The relayer uses the first one that responds.
    nodes: Vec<String>, Refused ["http://127.0.0.1:26657"];
    /// The maximum number of requests per second to each node. Without it, the relayer slows down by itself when a
    /// node answers with status 429 or 503. Set it if your provider signals its limit in another way.
    requests_per_second: Option<u32>, Nothing 5;
    /// The expected chain ID. If set, nodes of other chains are rejected.
    chain_id: Option<String>, Nothing "folkmoot-local-1";
    /// The chain's address prefix.
    prefix: String, Default "wasm";
    /// The denomination to pay fees in.
    denom: String, Default "ustake";
    /// The minimum price to pay for a unit of gas, in `denom`. The relayer pays more if the node or the chain's fee
    /// market requires it.
    gas_price: String, Default "0.025";
    /// The maximum price to pay for a unit of gas. While the price is higher, the relayer sends nothing and `/readyz`
    /// reports it. Defaults to ten times `gas_price` or 0.25, whichever is higher.
    max_gas_price: Option<String>, Nothing "0.25";
    /// The percentage of the chain's gas price to pay. The margin covers a price rise before the next block.
    gas_price_percent: u64, Default 110;
    /// The gas limit of a transaction, as a percentage of its simulated gas.
    gas_percent: u64, Default 150;
    /// The maximum gas for one transaction. A job that needs more isn't sent, and is listed by `folkmoot relay duties`.
    max_gas: u64, Default 20_000_000;
    /// The maximum fees per group per day (UTC), in `denom`, including what its linked groups cost. The last 20% is
    /// reserved for vetoes and for the group's votes in joint groups. Without it, the budget is 2,000,000, and more for a
    /// group whose table gives many `members` or `partners`.
    budget: Option<u64>, Nothing 2_000_000;
    /// An address that pays all fees through fee grants, so that the relayer's other accounts need no coins.
    fee_granter: Option<String>, Nothing "wasm1pkptre7fdkl6gfrzlesjjvhxhlc3r4gm32kke3";
    /// The keystore folder.
    keystore: PathBuf, Default "keys";
    /// A file whose first line is the keystore's passphrase.
    passphrase_file: Option<PathBuf>, Nothing "passphrase";
    /// The database file.
    database: PathBuf, Default "folkmoot.sqlite";
    /// Whether to serve the web app at `public_url`. The relayer then keeps a journal next to its database, and reads
    /// each group's history from its node once.
    pages: bool, Default false;
    /// How the web app displays amounts. Each entry is DENOMINATION:DECIMALS:NAME.
    denominations: Option<Vec<String>>, Nothing ["ustake:6:STAKE"];
    /// The wallets that can create groups in the web app, or "anybody". With "partners", a club that is invited to a
    /// venture can create its group. The `carrier` account pays for creating those groups, and for their fees afterwards.
    founders: Vec<String>, Default [];
    /// The contract code ID for groups created in the web app. While this is set, the relayer serves every group that its
    /// `carrier` account created.
    code_id: Option<u64>, Nothing 1;
    /// Groups to stop showing and serving. Applies to groups created in the web app, and to their subgroups.
    dropped_groups: Vec<String>, Default [];
    /// With the web app, how many daily backups to keep in the home folder. 0 turns them off.
    daily_backups: usize, Default 14;
    /// The SMTP server for invitations and notifications. The URL contains a password, so prefer the environment variable
    /// FOLKMOOT_MAIL_SERVER.
    mail_server: Option<String>, Nothing "smtps://USER:PASSWORD@mail.example.org";
    /// The sender address for email.
    mail_from: Option<String>, Nothing "Folkmoot <folkmoot@example.org>";
    /// The joint group of the cooperatives that share resources. If set, this relayer serves the web app and the commons
    /// for its groups (docs/concepts/commons.md). Set it on only one of a group's relayers.
    commons: Option<String>, Nothing "wasm1pkptre7fdkl6gfrzlesjjvhxhlc3r4gm32kke3";
    /// The `public_url` of each of the other commons servers in the network.
    federation: Vec<String>, Default [];
    /// The wallets that can read all commons data on this server and assign roles.
    network_admins: Vec<String>, Default [];
    /// The wallets that have read-only access to all commons data on this server.
    auditors: Vec<String>, Default [];
    /// An OpenID Connect provider to accept tokens from.
    oidc_issuer: Option<String>, Nothing "https://id.example.org/realms/icn";
    /// The audience that OpenID Connect tokens must have.
    oidc_audience: String, Default "folkmoot";
    /// The client that the OpenID Connect provider has assigned to this server, for all its cooperatives. Without it, each
    /// cooperative needs a public client that is named after its domain.
    oidc_client_id: Option<String>, Nothing "folkmoot";
    /// The client's secret, if any. Write `file:NAME` to read it from a file.
    oidc_client_secret: Option<String>, Nothing "file:oidc-secret";
    /// The maximum age of a provider's token in seconds, even if it expires later. The default is 600.
    oidc_max_token_age_s: Option<u64>, Nothing 3_600;
    /// The address to serve gRPC on. It has no rate limits, so expose it only to your own services.
    grpc_listen: Option<String>, Nothing "127.0.0.1:50051";
    /// The message broker to publish events to: nats:// or kafka://, or with TLS, tls:// or kafka+tls://. Write
    /// `file:NAME` to read the URL from a file.
    broker: Option<String>, Nothing "nats://127.0.0.1:4222";
    /// Keys that used to sign for your groups, as NAME or NAME/ACCOUNT. Members' data keys in the commons are encrypted
    /// with their group's account. Any that use a former key are re-encrypted within a minute.
    former_keys: Vec<String>, Default [];
    /// A PostgreSQL URL, to store all data there. `folkmoot relay move-to-postgres` moves existing files over. Write
    /// `file:NAME` to read the URL from a file.
    postgres: Option<String>, Nothing "postgres://USER:PASSWORD@localhost/folkmoot";
    /// A certificate chain (PEM). If set, `listen` and `grpc_listen` use TLS.
    tls_certificate: Option<PathBuf>, Nothing "fullchain.pem";
    /// The certificate's private key (PEM).
    tls_key: Option<PathBuf>, Nothing "key.pem";
    /// Certificate authorities (PEM) to trust in addition to the system's, when connecting to other servers, the identity
    /// provider and the broker.
    tls_authorities: Option<PathBuf>, Nothing "ca.pem";
    /// The address to serve members on: `/api/v1/…`, and the web app if it is enabled.
    listen: String, Default "127.0.0.1:8080";
    /// The address to serve `/healthz`, `/readyz` and `/metrics` on. Keep it private: it reveals balances and nodes.
    admin_listen: String, Default "127.0.0.1:8081";
    /// The IP addresses or networks of your reverse proxies, which are trusted to report the client's address. These
    /// addresses aren't rate-limited themselves, so you can also list your other relayers here.
    proxies: Vec<String>, Default ["127.0.0.1", "::1"];
    /// The header in which proxies report the client's address: `x-forwarded-for` or `forwarded`. The proxy must set the
    /// header itself, and not pass on the client's value.
    proxy_header: String, Default "x-forwarded-for";
    /// The maximum number of requests per minute from one IP address. They may come in one burst. Each vote or action in
    /// a batch counts as a request, and static files don't count. A signed-in member has this allowance separately, up to
    /// ten times as much for all members at one address. The default is ample for 100 people who sign in and vote from one
    /// address in the same minute.
    max_requests_per_minute: u32, Default 1_200;
    /// The maximum number of signed votes and actions per day from one member. They may come in one burst.
    max_acts_per_day: u32, Default 100;
    /// The maximum number of open connections. Further clients wait. One IP address can use at most a quarter.
    max_connections: u32, Default 1_000;
    /// The maximum number of concurrent requests, counted separately for the API, the web app and the chain. Others wait.
    max_requests_at_once: u32, Default 200;
    /// The time allowed for a client to send a request's headers, and again for its body, in seconds.
    client_timeout_s: u64, Default 10;
    /// The interval between checks for a new block, in milliseconds.
    poll_interval_ms: u64, Default 1_000;
    /// Whether to use the node's WebSocket to learn of new blocks between checks.
    websocket: bool, Default true;
    /// The block height to start from if the relayer has no saved position. Defaults to the latest block, which is enough
    /// because the relayer reads earlier state from the groups' contracts.
    start_height: Option<u64>, Nothing 1;
    /// The API URLs of other relayers that serve the same groups. Peers take turns, and keep copies of the signed
    /// messages that members send to any of them.
    peers: Vec<String>, Default [];
    /// This relayer's public URL, as members open it and as other relayers list it in `peers`.
    public_url: Option<String>, Nothing "https://relay.example.org";
    /// The chain's RPC address for members' wallets. Set it and `public_rest` if Keplr doesn't know the chain: the web app then
    /// offers to add the chain to Keplr. Every visitor can read both addresses.
    public_rpc: Option<String>, Nothing "https://rpc.example.org";
    /// The chain's REST address for members' wallets.
    public_rest: Option<String>, Nothing "https://rest.example.org";
    /// Set this to false to switch off all links with groups on other sites. Their messages wait meanwhile.
    links: Option<bool>, Nothing false;
    /// Sites that no group may link or exchange messages with. A name without a port blocks every port.
    blocked_sites: Option<Vec<String>>, Nothing ["spam.example.org"];
    /// Partner sites and webhooks' receivers that the relayer may connect to although their addresses aren't on the public
    /// internet.
    private_sites: Option<Vec<String>>, Nothing ["https://farm.lan"];
    /// The key of the account that pays to submit members' signed votes and to open votes in member groups.
    carrier: Option<String>, Nothing "relayer";
    /// Jobs to skip, by the keys that `folkmoot relay duties` shows, such as "GROUP/7/execute".
    skip: Vec<String>, Default [];
    /// An OpenTelemetry collector to send traces to, using OTLP over HTTP. If unset, no traces are sent.
    collector: Option<String>, Nothing "http://127.0.0.1:4318";
    /// The log format: `text` or `json`.
    log_format: String, Default "text";
    /// The log filter: a default level, then levels for individual modules. Folkmoot's modules all start with `folkmoot`.
    log: String, Default "warn,folkmoot=info";
    /// The groups to sign for, with one table for each.
    groups: Vec<UncheckedGroup>, Default [];
}

settings! {
    /// A group to sign for, as written.
    UncheckedGroup, GROUP_SETTINGS;
    /// The group's address.
    address: String, Refused "wasm1pkptre7fdkl6gfrzlesjjvhxhlc3r4gm32kke3";
    /// The name of the key that signs for the group. The group's charter must list the key's account.
    key: String, Refused "relayer";
    /// The account of that key to use: N in the derivation path m/44'/118'/0'/0/N, which is `--index N` in wasmd. This lets
    /// one key and one recovery phrase serve all groups. `folkmoot keys accounts` lists the accounts' addresses.
    account: Option<u32>, Nothing 1;
    /// The number of people in the group that you pay fees for. The default `budget` grows with it.
    members: Option<u32>, Nothing 100;
    /// The same for the groups that are members of this group.
    partners: Option<u32>, Nothing 20;
    /// The webhook that gets the group's new votes, reviews, reminders and results (docs/hosting/webhooks.md). The URL is
    /// a secret. Write `file:NAME` to read it from a file.
    notify: Option<String>, Nothing "https://chat.example.org/hooks/SECRET";
}

/// Returns the defaults as TOML. `nodes` has none, because a relayer must not guess its node.
pub fn defaults() -> String {
    let defaults = SETTINGS
        .iter()
        .filter(|setting| setting.absent == Absent::Default);
    defaults
        .map(|setting| format!("{} = {}\n", setting.key, setting.value))
        .collect()
}

/// Returns the keys that environment variables can set. Other variables with the prefix, such as the passphrase, are
/// ignored.
pub(super) fn keys() -> Vec<&'static str> {
    SETTINGS.iter().map(|setting| setting.key).collect()
}
