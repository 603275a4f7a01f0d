//! Why something is not done.

crate::words! {
    /// The rule that stands in the way.
    Rule {
        /// A value is outside of its limits.
        Invalid = "invalid",
        /// Only a correction has a negative amount.
        NegativeAmount = "invalid-negative-amount",
        /// An amount is in another currency than its payee takes.
        OtherCurrency = "other-currency",
        /// There is no such thing, or the caller may not know of it.
        Unknown = "unknown",
        /// Nobody has signed in.
        SignedOut = "signed-out",
        /// None of the caller's roles has the permission.
        Forbidden = "forbidden",
        /// It is for another cooperative to say.
        OtherSide = "other-side",
        /// Labour is confirmed by somebody else.
        OwnLabour = "own-labour",
        /// It is too early or too late for this step.
        OutOfTurn = "out-of-turn",
        /// It exists already.
        Duplicate = "duplicate",
        /// The idempotency key was used for something else.
        KeyReused = "key-reused",
        /// The aggregate has changed since the caller read it.
        Stale = "stale",
        /// Bookings never overlap.
        Taken = "taken",
        /// The resource is not offered at that time.
        Closed = "closed",
        /// What binds a cooperative needs its decision.
        Unproven = "unproven",
        /// A dispute holds it.
        Disputed = "disputed",
        /// A database, a node or another server is gone. The same command may be sent again.
        Unavailable = "unavailable",
    }
}

impl Rule {
    /// A refusal by this rule.
    pub fn because(self, detail: impl ToString) -> Refusal {
        Refusal {
            rule: self,
            detail: detail.to_string(),
        }
    }

    /// Its HTTP status.
    pub const fn status(self) -> u16 {
        match self {
            Self::SignedOut => 401,
            Self::Forbidden | Self::OtherSide | Self::OwnLabour => 403,
            Self::Unknown => 404,
            Self::OutOfTurn
            | Self::Duplicate
            | Self::Taken
            | Self::Closed
            | Self::Unproven
            | Self::Disputed => 409,
            Self::Stale => 412,
            Self::Invalid | Self::NegativeAmount | Self::OtherCurrency | Self::KeyReused => 422,
            Self::Unavailable => 503,
        }
    }
}

/// Why something is not done. Nothing has changed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{detail}")]
pub struct Refusal {
    /// The rule.
    pub rule: Rule,
    /// The thing, the limit and the value, in English.
    pub detail: String,
}

/// Returns a [`Refusal`] by a [`Rule`] unless a condition holds.
#[macro_export]
macro_rules! ensure {
    ($holds:expr, $rule:ident, $($detail:tt)+) => {
        match $holds {
            true => {}
            false => return Err($crate::Rule::$rule.because(format!($($detail)+)).into()),
        }
    };
}
