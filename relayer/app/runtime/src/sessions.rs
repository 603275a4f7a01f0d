//! Sign-ins. The session cookie is a [token](super::token).

use folkmoot_hub::Claims;
use folkmoot_journal::Model;
use folkmoot_rules::Seconds;
use serde::{Deserialize, Serialize};

use super::token::{Expiring, Tokens, id_of};
use super::user_agent::UserAgent;
use crate::error::Refusal;

/// How long a sign-in with a passkey or a wallet lasts, from its start or its last renewal.
pub(crate) const SESSION_LIFETIME: Seconds = Seconds::days(30);
/// Opening a page renews a session at most this often, because a renewal writes to the database.
const RENEWAL_INTERVAL: Seconds = Seconds::days(1);
/// A voting card is used on other people's devices, so its session ends soon even if nobody signs out.
pub(crate) const CARD_LIFETIME: Seconds = Seconds::minutes(15);
/// An account's session is short, because the identity provider doesn't report that it has disabled an account.
const ACCOUNT_LIFETIME: Seconds = Seconds::hours(1);

/// Who has signed in. It is stored as JSON.
#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Session {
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
pub(crate) struct Device {
    wallet: String,
    pub(crate) agent: UserAgent,
    /// The relayer's wall clock, in Unix seconds.
    pub(crate) signed_in_at: u64,
    /// Like `signed_in_at`. `None` until the first renewal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    renewed_at: Option<u64>,
    /// The groups in which the wallet had a seat at `height`. Empty if it hasn't had one since it signed in.
    groups: Vec<String>,
    height: u64,
    /// Whether the key is on a voting card. Only the browser can tell.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_card: bool,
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
    pub(crate) fn renewed(&self, now: u64) -> Option<Self> {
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
    pub(crate) fn wallet(&self) -> Option<&str> {
        match self {
            Self::Wallet(wallet) | Self::Device(Device { wallet, .. }) => Some(wallet),
            Self::Account { .. } => None,
        }
    }
}

impl Device {
    pub(crate) fn new(wallet: &str, agent: UserAgent, model: &Model, now: u64) -> Self {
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

impl Tokens {
    /// Returns the session that a cookie stands for, unless it has ended, and the sum of the registers' versions.
    pub(crate) async fn session(
        &self,
        cookie: &str,
        model: &Model,
        now: u64,
    ) -> Result<Option<(Session, i64)>, Refusal> {
        let Some((session, sum_of_versions)) = self.get_with_versions(cookie, now).await? else {
            return Ok(None);
        };
        let is_valid = self.review(&id_of(cookie), &session, model).await?;
        Ok(is_valid.then_some((session, sum_of_versions)))
    }

    /// Returns a wallet's sessions with their IDs, most recently started or renewed first.
    pub(crate) async fn sessions_of(
        &self,
        wallet: &str,
        now: u64,
    ) -> Result<Vec<(String, Session)>, Refusal> {
        let mut all = self.all::<Session>(now).await?;
        all.retain(|(_, session)| session.wallet() == Some(wallet));
        Ok(all)
    }

    /// Reviews every session. Without this, an idle device could miss both its wallet's admission and its removal.
    pub(crate) async fn review_sessions(&self, model: &Model, now: u64) -> Result<(), Refusal> {
        for (id, session) in self.all::<Session>(now).await? {
            self.review(&id, &session, model).await?;
            tokio::task::yield_now().await;
        }
        Ok(())
    }

    /// Records the groups of a session's wallet. If the wallet was dropped and has no seat left, deletes the session
    /// and returns false.
    async fn review(&self, id: &str, session: &Session, model: &Model) -> Result<bool, Refusal> {
        let height = model.now.height.0;
        let device = match session {
            // A process that is catching up may not have seen the wallet's admission yet.
            Session::Device(device) if device.height <= height => device,
            _ => return Ok(true),
        };
        let groups = groups_of(model, &device.wallet);
        if groups.is_empty() && device.was_dropped(model) {
            self.remove(id).await?;
            return Ok(false);
        }
        if !groups.is_empty() && groups != device.groups {
            let device = Device {
                groups,
                height,
                ..device.clone()
            };
            self.replace(id, &Session::Device(device)).await?;
        }
        Ok(true)
    }
}
