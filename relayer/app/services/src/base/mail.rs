//! Why the outbox is waiting. `folkmoot-mail` sends the mail.

use folkmoot_words::{Words, say};
use serde::{Deserialize, Serialize};

/// A reason for which no mail can leave, whoever it is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cause {
    Unreachable,
    /// The server has no TLS, or its certificate isn't valid.
    NoEncryption,
    Password,
    Sender,
    RateLimit,
    /// Like `RateLimit`, but another attempt needs another login.
    Busy,
    DailyQuota,
    /// The site has reached a limit in its own settings.
    Pace,
    /// Only invitations wait for this.
    NoticesFirst,
}

impl Cause {
    /// Whether somebody may have to fix it. The other causes pass by themselves.
    pub const fn is_fault(self) -> bool {
        matches!(
            self,
            Self::Unreachable | Self::NoEncryption | Self::Password | Self::Sender
        )
    }

    pub fn sentence(self, words: &Words) -> String {
        match self {
            Self::Unreachable => say!(words, "outbox-unreachable"),
            Self::NoEncryption => say!(words, "outbox-no-encryption"),
            Self::Password => say!(words, "outbox-password"),
            Self::Sender => say!(words, "outbox-sender"),
            Self::RateLimit | Self::Busy => say!(words, "outbox-rate-limit"),
            Self::DailyQuota => say!(words, "outbox-daily-quota"),
            Self::Pace => say!(words, "outbox-pace"),
            Self::NoticesFirst => say!(words, "outbox-notices-first"),
        }
    }
}

/// A time during which the outbox sends nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pause {
    pub cause: Cause,
    /// The time of the next attempt, in Unix seconds.
    pub until: u64,
}
