//! Errors as a Cosmos SDK application reports them: a codespace, a code and a log message.

use std::fmt;

/// The kinds of error. Each has the codespace, code and description that the SDK or wasmd registers for it, because
/// clients match on them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// The bytes are not a transaction.
    TxParse,
    /// The signer may not do this.
    Unauthorized,
    /// Not enough coins.
    InsufficientFunds,
    /// An unknown query or message.
    UnknownRequest,
    /// Not an address of this chain.
    InvalidAddress,
    /// The public key is malformed or does not match the signer.
    InvalidPubKey,
    /// No such account.
    UnknownAddress,
    /// A list of coins is empty, unsorted, or has a duplicate or non-positive entry.
    InvalidCoins,
    /// The gas limit was reached.
    OutOfGas,
    /// The memo is too long.
    MemoTooLarge,
    /// The fee is below the minimum gas price.
    InsufficientFee,
    /// The transaction has no signatures.
    NoSignatures,
    /// The request is malformed.
    InvalidRequest,
    /// The transaction is above the size limit.
    TxTooLarge,
    /// No such entry.
    KeyNotFound,
    /// A module's own logic rejected the request.
    Logic,
    /// A record, such as a fee grant, does not exist.
    NotFound,
    /// The height is in the future.
    InvalidHeight,
    /// The timeout height has passed.
    TimeoutHeight,
    /// The transaction has an extension option. This chain supports none.
    UnknownExtension,
    /// The signature is for another sequence.
    WrongSequence,
    /// The gas limit is above the block gas limit.
    InvalidGasLimit,
    /// feegrant: the fee is above the allowance.
    FeeLimitExceeded,
    /// feegrant: the allowance has expired.
    FeeLimitExpired,
    /// feegrant: no allowance.
    NoAllowance,
    /// feegrant: the list of allowed messages is empty.
    NoMessages,
    /// feegrant: the allowance is for other messages.
    MessageNotAllowed,
    /// An unregistered error.
    Plain,
    /// A panic in the application itself.
    Panic,
    /// wasm: storing code failed.
    CreateFailed,
    /// wasm: the address is taken by an ordinary account.
    AccountExists,
    /// wasm: the contract's `instantiate` returned an error.
    InstantiateFailed,
    /// wasm: the contract's `execute` or `reply` returned an error.
    ExecuteFailed,
    /// wasm: the contract's `query` returned an error.
    QueryFailed,
    /// wasm: the contract's `migrate` returned an error.
    MigrationFailed,
    /// wasm: a required field is empty.
    Empty,
    /// wasm: a field is too long.
    Limit,
    /// wasm: a field is invalid.
    Invalid,
    /// wasm: the contract address is already taken.
    Duplicate,
    /// wasm: a contract sent a message that the chain does not support.
    UnknownMessage,
    /// wasm: an event or attribute that is not allowed.
    InvalidEvent,
    /// wasm: no contract at this address.
    NoSuchContract,
    /// wasm: contracts query each other too deeply.
    QueryDepth,
    /// wasm: no code with this id.
    NoSuchCode,
    /// wasm: the contract panicked.
    Vm,
    /// wasm: contracts call each other too deeply.
    CallDepth,
}

const SDK: &str = "sdk";
const WASM: &str = "wasm";
const FEEGRANT: &str = "feegrant";

impl Kind {
    /// Returns the codespace, code and registered description.
    pub const fn registered(self) -> (&'static str, u32, &'static str) {
        match self {
            Self::TxParse => (SDK, 2, "tx parse error"),
            Self::Unauthorized => (SDK, 4, "unauthorized"),
            Self::InsufficientFunds => (SDK, 5, "insufficient funds"),
            Self::UnknownRequest => (SDK, 6, "unknown request"),
            Self::InvalidAddress => (SDK, 7, "invalid address"),
            Self::InvalidPubKey => (SDK, 8, "invalid pubkey"),
            Self::UnknownAddress => (SDK, 9, "unknown address"),
            Self::InvalidCoins => (SDK, 10, "invalid coins"),
            Self::OutOfGas => (SDK, 11, "out of gas"),
            Self::MemoTooLarge => (SDK, 12, "memo too large"),
            Self::InsufficientFee => (SDK, 13, "insufficient fee"),
            Self::NoSignatures => (SDK, 15, "no signatures supplied"),
            Self::InvalidRequest => (SDK, 18, "invalid request"),
            Self::TxTooLarge => (SDK, 21, "tx too large"),
            Self::KeyNotFound => (SDK, 22, "key not found"),
            Self::Logic => (SDK, 35, "internal logic error"),
            Self::NotFound => (SDK, 38, "not found"),
            Self::InvalidHeight => (SDK, 26, "invalid height"),
            Self::TimeoutHeight => (SDK, 30, "tx timeout height"),
            Self::UnknownExtension => (SDK, 31, "unknown extension options"),
            Self::WrongSequence => (SDK, 32, "incorrect account sequence"),
            Self::InvalidGasLimit => (SDK, 41, "invalid gas limit"),
            Self::FeeLimitExceeded => (FEEGRANT, 2, "fee limit exceeded"),
            Self::FeeLimitExpired => (FEEGRANT, 3, "fee allowance expired"),
            Self::NoAllowance => (FEEGRANT, 5, "no allowance"),
            Self::NoMessages => (FEEGRANT, 6, "allowed messages are empty"),
            Self::MessageNotAllowed => (FEEGRANT, 7, "message not allowed"),
            Self::Plain => ("undefined", 1, "internal"),
            Self::Panic => ("undefined", 111_222, "panic"),
            Self::CreateFailed => (WASM, 2, "create wasm contract failed"),
            Self::AccountExists => (WASM, 3, "contract account already exists"),
            Self::InstantiateFailed => (WASM, 4, "instantiate wasm contract failed"),
            Self::ExecuteFailed => (WASM, 5, "execute wasm contract failed"),
            Self::QueryFailed => (WASM, 9, "query wasm contract failed"),
            Self::MigrationFailed => (WASM, 11, "migrate wasm contract failed"),
            Self::Empty => (WASM, 12, "empty"),
            Self::Limit => (WASM, 13, "exceeds limit"),
            Self::Invalid => (WASM, 14, "invalid"),
            Self::Duplicate => (WASM, 15, "duplicate"),
            Self::UnknownMessage => (WASM, 20, "unknown message from the contract"),
            Self::InvalidEvent => (WASM, 21, "invalid event"),
            Self::NoSuchContract => (WASM, 22, "no such contract"),
            Self::QueryDepth => (WASM, 27, "max query stack size exceeded"),
            Self::NoSuchCode => (WASM, 28, "no such code"),
            Self::Vm => (WASM, 29, "wasmvm error"),
            Self::CallDepth => (WASM, 30, "max call depth exceeded"),
        }
    }
}

/// An error from the application.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AbciError {
    kind: Kind,
    log: String,
    deterministic: bool,
}

impl AbciError {
    /// Creates an error with the log `<detail>: <registered description>`.
    pub fn new(kind: Kind, detail: impl fmt::Display) -> Self {
        Self {
            kind,
            log: format!("{detail}: {}", kind.registered().2),
            deterministic: false,
        }
    }

    /// Creates an error whose log is only the registered description.
    pub fn bare(kind: Kind) -> Self {
        Self {
            kind,
            log: kind.registered().2.to_owned(),
            deterministic: false,
        }
    }

    /// Creates an unregistered error, whose log is only `detail`.
    pub fn plain(detail: impl fmt::Display) -> Self {
        Self {
            kind: Kind::Plain,
            log: detail.to_string(),
            deterministic: false,
        }
    }

    /// Wraps an error that a contract returned. A calling contract sees its text as well as its code.
    pub(crate) fn from_contract(kind: Kind, text: impl fmt::Display) -> Self {
        Self {
            deterministic: true,
            ..Self::new(kind, text)
        }
    }

    /// Prefixes the log with `place`, like Go's error wrapping.
    pub fn within(self, place: impl fmt::Display) -> Self {
        Self {
            kind: self.kind,
            log: format!("{place}: {}", self.log),
            deterministic: false,
        }
    }

    /// The kind, which determines the codespace and code.
    pub fn kind(&self) -> Kind {
        self.kind
    }

    /// The `codespace` field of a response.
    pub fn codespace(&self) -> &'static str {
        self.kind.registered().0
    }

    /// The `code` field of a response. Codes are unique only within a codespace.
    pub fn code(&self) -> u32 {
        self.kind.registered().1
    }

    /// The log without the registered description.
    pub fn detail(&self) -> &str {
        let registered = self.kind.registered().2;
        let rest = self.log.strip_suffix(registered).unwrap_or(&self.log);
        rest.strip_suffix(": ").unwrap_or(rest)
    }

    /// The `log` field of a response.
    pub fn log(&self) -> &str {
        &self.log
    }

    /// The text that a contract's `reply` receives. wasmd hides text that could differ between nodes, but passes on a
    /// contract's own error unless it has been wrapped.
    pub fn redacted(&self) -> String {
        match (self.kind, self.deterministic) {
            (_, true) => self.log.clone(),
            (Kind::NoSuchContract | Kind::NoSuchCode, false) => self.log.clone(),
            _ => format!("codespace: {}, code: {}", self.codespace(), self.code()),
        }
    }
}

impl fmt::Display for AbciError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.log)
    }
}

impl std::error::Error for AbciError {}

/// Recovers an [`AbciError`] that passed through cw-multi-test's router, which only returns [`cosmwasm_std::StdError`].
pub fn from_std(error: &cosmwasm_std::StdError) -> AbciError {
    let inner: &(dyn std::error::Error + Send + Sync + 'static) = error.as_ref();
    match inner.downcast_ref::<AbciError>() {
        Some(refusal) => refusal.clone(),
        None => AbciError::new(Kind::UnknownMessage, contract_text(error)),
    }
}

/// The text that a contract compiled to wasm would have returned for `error`.
///
/// The wrapper around native contracts converts their own errors to kind `Other`. Errors from `cosmwasm-std` keep their
/// kind, and a wasm contract would have printed it.
pub(crate) fn contract_text(error: &cosmwasm_std::StdError) -> String {
    match error.kind() {
        cosmwasm_std::StdErrorKind::Other => error.as_ref().to_string(),
        _ => error.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_abci_error_round_trips_through_std_error() {
        let refusal = AbciError::new(Kind::WrongSequence, "expected 3, got 2");
        let back = from_std(&cosmwasm_std::StdError::from(refusal.clone()));
        assert_eq!(back, refusal);
        assert_eq!(back.log(), "expected 3, got 2: incorrect account sequence");
    }

    #[test]
    fn replies_see_contract_texts_but_not_chain_texts() {
        let spoken = AbciError::from_contract(Kind::ExecuteFailed, "not a member");
        assert_eq!(
            spoken.redacted(),
            "not a member: execute wasm contract failed"
        );
        assert_eq!(
            spoken.within("dispatch").redacted(),
            "codespace: wasm, code: 5"
        );
        let funds = AbciError::new(Kind::InsufficientFunds, "1 is smaller than 2");
        assert_eq!(funds.redacted(), "codespace: sdk, code: 5");
    }
}
