//! Errors in the format of RFC 9457.

use std::time::Duration;

use folkmoot_api::error::CodedError;
use folkmoot_detail::{Detail, detail};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::lenient::or_default;

/// The field that gives the seconds until a retry, like the HTTP header of the same name.
const RETRY_AFTER: &str = "retry_after";

/// The field that has a group's error as its contract reported it.
const CONTRACT_ERROR: &str = "contract_error";

/// Why a request was rejected or failed. The type is stable, and the detail is for people.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
#[expect(missing_docs, reason = "RFC 9457 defines the fields")]
pub struct Problem {
    /// `/problems/` followed by a stable identifier.
    #[serde(rename = "type", deserialize_with = "or_default")]
    #[schemars(with = "String")]
    pub code: Code,
    #[serde(deserialize_with = "or_default")]
    pub title: String,
    #[serde(deserialize_with = "or_default")]
    pub status: u16,
    #[serde(deserialize_with = "or_default")]
    #[schemars(with = "String")]
    pub detail: Detail,
    /// Further fields for programs, such as a limit and the value that exceeded it.
    #[serde(flatten)]
    pub more: Map<String, Value>,
}

impl Problem {
    /// Creates a problem with the code's HTTP status and usual title. A group's error code in `detail` becomes its sentence,
    /// and is kept in the field `contract_error`.
    pub fn new(code: Code, detail: impl Into<Detail>) -> Self {
        let (_, status, title) = code.row();
        let mut detail: Detail = detail.into();
        let mut more = Map::new();
        if let Some((range, error)) = CodedError::find(&detail) {
            let mut english = String::from(detail);
            let reported = english[range.clone()].to_owned();
            english.replace_range(range, &error.to_string());
            more.insert(CONTRACT_ERROR.to_owned(), reported.as_str().into());
            detail = Detail::with_code(english, reported);
        }
        Self {
            code,
            title: title.to_owned(),
            status,
            detail,
            more,
        }
    }

    /// Returns a group's error code if the problem has one, and otherwise the detail.
    pub fn reason(&self) -> Detail {
        let error = self.more.get(CONTRACT_ERROR).and_then(Value::as_str);
        error.map_or_else(|| self.detail.clone(), Detail::from)
    }

    /// Converts the error of another layer, whose `kind` need not be one of the relayer's codes.
    pub fn from_parts(kind: String, status: u16, detail: impl Into<Detail>) -> Self {
        Self {
            status,
            ..Self::new(kind.into(), detail)
        }
    }

    /// Replaces the code's usual title.
    pub fn titled(mut self, title: &str) -> Self {
        title.clone_into(&mut self.title);
        self
    }

    /// Adds a field for programs.
    pub fn with(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.more.insert(name.to_owned(), value.into());
        self
    }

    /// Adds the time until a retry, rounded up to whole seconds.
    pub fn after(self, wait: Duration) -> Self {
        self.with(RETRY_AFTER, wait.as_secs().saturating_add(1))
    }

    /// Returns the seconds until a retry, if the problem names them.
    pub fn retry_after(&self) -> Option<u64> {
        self.more.get(RETRY_AFTER).and_then(Value::as_u64)
    }

    /// The request can't be parsed.
    pub fn malformed(detail: impl Into<Detail>) -> Self {
        Self::new(Code::Malformed, detail)
    }

    /// The body of a request for a form can't be parsed.
    pub fn unreadable_request(error: serde_json::Error) -> Self {
        Self::malformed(detail!("body-unreadable", error))
    }

    /// Another relayer's response can't be parsed.
    pub fn unreadable_response(error: serde_json::Error) -> Self {
        Self {
            title: "The relayer's answer can't be read".to_owned(),
            ..Self::new(Code::AnswerUnreadable, error.to_string())
        }
    }
}

/// Defines [`Code`] from rows of variant, identifier, HTTP status and title.
macro_rules! codes {
    ($($variant:ident, $id:literal, $status:literal, $title:literal;)*) => {
        /// The type of a [`Problem`].
        #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(from = "String", into = "String")]
        #[non_exhaustive]
        pub enum Code {
            $(#[doc = $title] $variant,)*
            /// A type that this release doesn't know, exactly as it was received.
            Other(String),
        }

        impl Code {
            /// Returns the type as JSON spells it, such as `/problems/too-late`.
            pub fn as_str(&self) -> &str {
                match self {
                    $(Self::$variant => concat!("/problems/", $id),)*
                    Self::Other(kind) => kind,
                }
            }

            fn row(&self) -> (&'static str, u16, &'static str) {
                match self {
                    $(Self::$variant => ($id, $status, $title),)*
                    Self::Other(_) => ("other", 500, ""),
                }
            }
        }

        impl From<String> for Code {
            fn from(kind: String) -> Self {
                match kind.strip_prefix("/problems/") {
                    $(Some($id) => Self::$variant,)*
                    _ => Self::Other(kind),
                }
            }
        }
    };
}

codes! {
    Malformed, "malformed", 400, "The request can't be read";
    NotAMember, "not-a-member", 403, "The wallet has no vote here";
    NotInElectorate, "not-in-electorate", 403, "The wallet has no vote here";
    GroupNotFollowed, "group-not-followed", 404, "The group is not followed here";
    NoSuchPath, "no-such-path", 404, "No such path";
    NoticeUnknown, "notice-unknown", 404, "No such notice";
    ProposalUnknown, "proposal-unknown", 404, "No such proposal";
    ReceiptUnknown, "receipt-unknown", 404, "No such receipt";
    NoSuchMethod, "no-such-method", 405, "No such method";
    TooSlow, "too-slow", 408, "The request came too slowly";
    AlreadyVoted, "already-voted", 409, "The seat has voted";
    BallotBoxVote, "ballot-box-vote", 409, "The proposal takes ballots through the ballot box";
    NoticePeriod, "notice-period", 409, "Voting has not started";
    ProposalNotOpen, "proposal-not-open", 409, "The proposal takes no ballots";
    Refused, "refused", 409, "The chain refuses it";
    WrongRevision, "revision", 409, "Another revision is next";
    TooLate, "too-late", 409, "It is too late";
    BodyTooLarge, "body-too-large", 413, "The body is too large";
    BallotExpired, "ballot-expired", 422, "The ballot has expired";
    BatchSize, "batch-size", 422, "Too many or no ballots";
    ForeignFrame, "foreign-frame", 422, "The passkey was used in a page embedded in another";
    NotAnAct, "not-an-act", 422, "No order carries this message";
    OrderExpired, "order-expired", 422, "The order has expired";
    OrderTooLong, "order-too-long", 422, "The order is good for too long";
    OtherVersion, "other-version", 422, "The order is about another version";
    ReasonTooLong, "reason-too-long", 422, "The reason is too long";
    ReasonUnseen, "reason-unseen", 422, "The reason has characters that can't be seen";
    SignatureCount, "signature-count", 422, "Too few signatures";
    SignatureForeign, "signature-foreign", 422, "The signature is not the wallet's";
    SignatureForm, "signature-form", 422, "The signature has the wrong form";
    SignatureHighS, "signature-high-s", 422, "The signature's s is too high";
    SignatureLength, "signature-length", 422, "The signature has the wrong length";
    SignedTwice, "signed-twice", 422, "A wallet signed twice";
    UserNotVerified, "user-not-verified", 422, "The passkey did not verify its user";
    TooManyActs, "too-many-acts", 429, "Too many of one seat";
    TooManyRequests, "too-many-requests", 429, "Too many requests";
    AnswerUnreadable, "answer-unreadable", 502, "The group's answer can't be read";
    Busy, "busy", 503, "The relayer is busy";
    CannotPay, "cannot-pay", 503, "The relayer can't pay for it";
    DatabaseUnavailable, "book-closed", 503, "The relayer's database can't be used just now";
    GroupUnreadable, "group-unreadable", 503, "The group can't be read";
    NoCarrier, "no-carrier", 503, "Nothing is carried for this group here";
    NodeGone, "node-gone", 503, "The chain can't be asked just now";
    NotSent, "not-sent", 503, "It could not be sent";
    Starting, "starting", 503, "The relayer is starting";
    UnderWay, "under-way", 503, "It is in no block yet";
    SignInRequired, "sign-in-required", 401, "Sign in first";
    NoSite, "no-site", 404, "The relayer keeps no private data";
}

impl Code {
    /// Returns the identifier, such as `too-late`, for use as a metric's label. Every unknown code is `other`.
    pub fn label(&self) -> &'static str {
        self.row().0
    }
}

/// The type that RFC 9457 assumes if a problem has none.
impl Default for Code {
    fn default() -> Self {
        Self::Other("about:blank".to_owned())
    }
}

impl From<Code> for String {
    fn from(code: Code) -> Self {
        code.as_str().to_owned()
    }
}
