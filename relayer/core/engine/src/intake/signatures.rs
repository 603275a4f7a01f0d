//! The limit on the signatures of a ballot or an order.

use folkmoot_api::limits::MAX_WALLETS;
use folkmoot_detail::detail;
use folkmoot_protocol::intake::{Code, Problem};

/// Refuses more signatures than any seat has wallets. Call it before parsing them, which takes curve arithmetic.
pub(super) fn check_limit(found: usize) -> Result<(), Problem> {
    if found <= MAX_WALLETS {
        return Ok(());
    }
    let detail = detail!("too-many-signatures", found, most = MAX_WALLETS);
    Err(Problem::new(Code::SignatureCount, detail)
        .titled("Too few or too many signatures")
        .with("limit", MAX_WALLETS)
        .with("found", found))
}
