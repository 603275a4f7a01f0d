//! Sign-ins. The session cookie is a token in the [`TokenStore`](folkmoot_services::sessions::TokenStore).

use folkmoot_hub::Claims;
use folkmoot_journal::Model;
use folkmoot_rules::Seconds;
use folkmoot_services::Error;
use folkmoot_services::secret::id_of;
use folkmoot_services::sessions::Expiring;
use serde::{Deserialize, Serialize};

use crate::site::Site;
use crate::user_agent::UserAgent;

/// How long a sign-in with a passkey or a wallet lasts, from its start or its last renewal.
pub const SESSION_LIFETIME: Seconds = Seconds::days(30);
/// Opening a page renews a session at most this often, because a renewal writes to the database.
const RENEWAL_INTERVAL: Seconds = Seconds::days(1);
/// A voting card is used on other people's devices, so its session ends soon even if nobody signs out.
pub const CARD_LIFETIME: Seconds = Seconds::minutes(15);
/// An account's session is short, because the identity provider doesn't report that it has disabled an account.
const ACCOUNT_LIFETIME: Seconds = Seconds::hours(1);

/// Who has signed in. It is stored as JSON.
#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Session {
    /// A wallet without a device: a session that an earlier release stored, or the reader of a mail or a feed.
    Wallet(String),
    Device(Device),
    /// An account at the identity provider that was configured with this issuer.
    Account {
        issuer: String,
        claims: Claims,
    },
}

/// A browser in which a wallet has signed in.
#[derive(Clone, Serialize, Deserialize)]
pub struct Device {
    wallet: String,
    pub agent: UserAgent,
    /// The relayer's wall clock, in Unix seconds.
    pub signed_in_at: u64,
    /// Like `signed_in_at`. `None` until the first renewal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    renewed_at: Option<u64>,
    /// The groups in which the wallet had a seat at `height`. Empty if it hasn't had one since it signed in.
    groups: Vec<String>,
    height: u64,
    /// Whether the key is on a voting card. Only the browser can tell.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_card: bool,
}

impl Expiring for Session {
    const KIND: &'static str = "session";
    const LIFETIME: Seconds = SESSION_LIFETIME;

    fn lifetime(&self) -> Seconds {
        match self {
            Self::Device(device) if device.is_card => CARD_LIFETIME,
            Self::Wallet(_) | Self::Device(_) => SESSION_LIFETIME,
            Self::Account { .. } => ACCOUNT_LIFETIME,
        }
    }

    /// Anyone can make a wallet and sign in with it, which must not end the sessions of accounts.
    fn quota(&self) -> &'static str {
        match self {
            Self::Wallet(_) | Self::Device(_) => "session",
            Self::Account { .. } => "account",
        }
    }
}

impl Session {
    /// Returns the session to store in place of this one, if a renewal is due. Cards and accounts are never renewed.
    pub fn renewed(&self, now: u64) -> Option<Self> {
        let Self::Device(device) = self else {
            return None;
        };
        let started_at = device.renewed_at.unwrap_or(device.signed_in_at);
        if device.is_card || now < RENEWAL_INTERVAL.after(started_at) {
            return None;
        }
        Some(Self::Device(Device {
            renewed_at: Some(now),
            ..device.clone()
        }))
    }

    /// Returns the wallet that signed in, or `None` for an account.
    pub fn wallet(&self) -> Option<&str> {
        match self {
            Self::Wallet(wallet) | Self::Device(Device { wallet, .. }) => Some(wallet),
            Self::Account { .. } => None,
        }
    }
}

impl Device {
    pub fn new(wallet: &str, agent: UserAgent, model: &Model, now: u64) -> Self {
        Self {
            wallet: wallet.to_owned(),
            agent,
            signed_in_at: now,
            renewed_at: None,
            groups: groups_of(model, wallet),
            height: model.now.height.0,
            is_card: false,
        }
    }

    /// Whether a seat has dropped the wallet. A seat that has ended still lists its wallets, so leaving doesn't count.
    fn was_dropped(&self, model: &Model) -> bool {
        let readable = (self.groups.iter()).filter(|group| !model.unread.contains_key(*group));
        readable
            .filter_map(|group| model.group(group))
            .any(|group| group.state.seats.last_of(&self.wallet).is_none())
    }
}

fn groups_of(model: &Model, wallet: &str) -> Vec<String> {
    let seats = model.seats_of(wallet);
    let held = seats.filter(|(_, seat)| seat.left_at.is_none());
    held.map(|(group, _)| group.address().to_owned()).collect()
}

impl Site {
    /// Returns the session that a cookie stands for, unless it has ended, and the sum of the registers' versions.
    pub async fn session(
        &self,
        cookie: &str,
        model: &Model,
    ) -> Result<Option<(Session, i64)>, Error> {
        let Some((session, sum_of_versions)) =
            self.tokens.get_with_versions(cookie, self.now()).await?
        else {
            return Ok(None);
        };
        let is_valid = self.review_session(&id_of(cookie), &session, model).await?;
        Ok(is_valid.then_some((session, sum_of_versions)))
    }

    /// Returns a wallet's sessions with their IDs, most recently started or renewed first.
    pub async fn sessions_of(&self, wallet: &str) -> Result<Vec<(String, Session)>, Error> {
        let mut all = self.tokens.all::<Session>(self.now()).await?;
        all.retain(|(_, session)| session.wallet() == Some(wallet));
        Ok(all)
    }

    /// Reviews every session. Without this, an idle device could miss both its wallet's admission and its removal.
    pub(crate) async fn review_sessions(&self, model: &Model) -> Result<(), Error> {
        for (id, session) in self.tokens.all::<Session>(self.now()).await? {
            self.review_session(&id, &session, model).await?;
            tokio::task::yield_now().await;
        }
        Ok(())
    }

    /// Records the groups of a session's wallet. If the wallet was dropped and has no seat left, deletes the session
    /// and returns false.
    async fn review_session(
        &self,
        id: &str,
        session: &Session,
        model: &Model,
    ) -> Result<bool, Error> {
        let height = model.now.height.0;
        let device = match session {
            // A process that is catching up may not have seen the wallet's admission yet.
            Session::Device(device) if device.height <= height => device,
            _ => return Ok(true),
        };
        let groups = groups_of(model, &device.wallet);
        if groups.is_empty() && device.was_dropped(model) {
            self.tokens.remove(id).await?;
            return Ok(false);
        }
        if !groups.is_empty() && groups != device.groups {
            let device = Device {
                groups,
                height,
                ..device.clone()
            };
            self.tokens.replace(id, &Session::Device(device)).await?;
        }
        Ok(true)
    }
}
