//! Sign-ins. The session cookie is a [token](crate::token).

use folkmoot_hub::Claims;
use folkmoot_rules::Seconds;
use serde::{Deserialize, Serialize};

use crate::token::Expiring;

/// How long a session lasts.
pub(crate) const SESSION_LIFETIME: Seconds = Seconds::hours(1);

/// Who has signed in. It is stored as JSON.
#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Session {
    Wallet(String),
    /// An account at the identity provider that was configured with this issuer.
    Account {
        issuer: String,
        claims: Claims,
    },
}

impl Expiring for Session {
    const KIND: &'static str = "session";
    const LIFETIME: Seconds = SESSION_LIFETIME;

    /// Anyone can make a wallet and sign in with it, which must not end the sessions of accounts.
    fn quota(&self) -> &'static str {
        match self {
            Self::Wallet(_) => "session",
            Self::Account { .. } => "account",
        }
    }
}
