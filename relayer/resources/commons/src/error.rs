//! The error type of the commons, and the macros that produce it.

use folkmoot_detail::{Detail, detail};

/// Defines an enum that is serialized, displayed and parsed as one string for each variant.
///
/// It is in this module because parsing fails with a [`Refusal`], whose [`Rule`] is itself such an enum.
macro_rules! string_enum {
    ($(#[doc = $about:tt])+ $name:ident { $($(#[doc = $doc:tt])+ $variant:ident = $word:tt,)+ }) => {
        $(#[doc = $about])+
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[derive(serde::Serialize, serde::Deserialize, utoipa::ToSchema)]
        pub enum $name {
            $($(#[doc = $doc])+ #[serde(rename = $word)] $variant,)+
        }

        impl $name {
            /// Every variant, in declaration order.
            pub const ALL: &[Self] = &[$(Self::$variant),+];

            /// Returns the name used on the wire.
            pub const fn as_str(self) -> &'static str {
                match self {
                    $(Self::$variant => $word,)+
                }
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.pad(self.as_str())
            }
        }

        impl std::str::FromStr for $name {
            type Err = $crate::Refusal;

            fn from_str(word: &str) -> Result<Self, Self::Err> {
                let found = Self::ALL.iter().copied().find(|one| one.as_str() == word);
                found.ok_or_else(|| $crate::error::not_an_option(word, &[$($word),+]))
            }
        }
    };
}
pub(crate) use string_enum;

string_enum! {
    /// The rule that a request breaks.
    Rule {
        /// A value is malformed or outside its limits.
        Invalid = "invalid",
        /// Only a correction can have a negative amount.
        NegativeAmount = "invalid-negative-amount",
        /// An amount is not in the payee's currency.
        OtherCurrency = "other-currency",
        /// The item doesn't exist, or is hidden from the caller.
        Unknown = "unknown",
        /// The caller is not signed in.
        SignedOut = "signed-out",
        /// None of the caller's roles has the permission.
        Forbidden = "forbidden",
        /// Only another cooperative can take this step.
        OtherSide = "other-side",
        /// Members can't confirm their own labour.
        OwnLabour = "own-labour",
        /// It is too early or too late for this step.
        OutOfTurn = "out-of-turn",
        /// The item already exists.
        Duplicate = "duplicate",
        /// The idempotency key was used for a different request.
        KeyReused = "key-reused",
        /// The aggregate has changed since the caller read it.
        Stale = "stale",
        /// The period is already reserved.
        Taken = "taken",
        /// The resource is not offered at that time.
        Closed = "closed",
        /// A commitment needs a decision by each cooperative that it binds.
        Unproven = "unproven",
        /// An open dispute has suspended the agreement.
        Disputed = "disputed",
        /// A database, a node or another server is unreachable. It is safe to send the same command again.
        Unavailable = "unavailable",
    }
}

impl Rule {
    /// Creates a [`Refusal`] under this rule, with an explanation.
    pub fn because(self, detail: impl Into<Detail>) -> Refusal {
        Refusal {
            rule: self,
            detail: detail.into(),
        }
    }

    /// Returns the rule that an error response's `type` names. For any other type, the HTTP status decides.
    pub fn of_problem(kind: &str, status: u16) -> Self {
        let by_status = match status {
            404 => Self::Unknown,
            408 | 429 | 500.. => Self::Unavailable,
            _ => Self::Invalid,
        };
        let name = kind.trim_start_matches("/problems/");
        name.parse().unwrap_or(by_status)
    }

    /// Returns the HTTP status code.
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

/// The error for a refused request. A refused request changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", .detail.as_str())]
pub struct Refusal {
    /// The machine-readable reason.
    pub rule: Rule,
    /// An explanation that names the item, the limit and the value.
    pub detail: Detail,
}

pub(crate) fn not_an_option(word: &str, known: &[&str]) -> Refusal {
    Rule::Invalid.because(detail!(
        "not-an-option",
        word = format!("{word:?}"),
        known = known.join(", ")
    ))
}

/// Returns early with a [`Refusal`] under a [`Rule`] unless the condition holds. The key and the values that follow are
/// those of [`detail!`](crate::detail).
#[macro_export]
macro_rules! ensure {
    ($holds:expr, $rule:ident, $($detail:tt)+) => {{
        let holds = $holds;
        if !holds {
            return Err($crate::Rule::$rule.because($crate::detail!($($detail)+)).into());
        }
    }};
}
