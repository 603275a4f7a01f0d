//! Checks a member's action before it is signed, as the web app does.

use folkmoot_api::msg::{ExecuteMsg, Hindrance};
use folkmoot_services::preflight::{Verdict, Warning, proposal_in, simulate};

use super::reader::Reader;
use crate::output::print_stderr;
use crate::signing::draft::draft_order;
use crate::signing::file::SignedFile;
use crate::signing::relayed::ORDER_LIFETIME;
use crate::{CliError, display};

/// Fails if the group would refuse a drafted order. Returns the warnings about a proposal in it.
pub async fn check_order(
    reader: &Reader<'_>,
    wallet: &str,
    file: &SignedFile,
) -> Result<Vec<Warning>, CliError> {
    let Some((order, wallet)) = file
        .order
        .as_ref()
        .zip(folkmoot_wallets::wallet_of(wallet).ok())
    else {
        return Ok(Vec::new());
    };
    match simulate(
        reader.client(),
        reader.address(),
        &wallet,
        &order.signed(Vec::new()),
    )
    .await
    {
        Verdict::Accepted(warnings) => Ok(warnings),
        Verdict::Unchecked => Ok(Vec::new()),
        Verdict::Refused(log) => Err(CliError::contract(
            "nothing was signed, because the group would refuse it: ",
            log,
        )),
    }
}

/// Returns the warnings about a proposal in a transaction. Refusals are left to the transaction's own simulation.
pub async fn check_transaction(
    reader: &Reader<'_>,
    wallet: &str,
    message: &ExecuteMsg,
) -> Option<Vec<Warning>> {
    proposal_in(reader.address(), message).filter(|(_, spec)| !spec.actions.is_empty())?;
    let seat = reader.require_seat(wallet).await.ok()?.seat;
    let file = draft_order(reader, seat, message.clone(), None, ORDER_LIFETIME).await;
    check_order(reader, wallet, &file.ok()?).await.ok()
}

pub fn print(warning: &Warning) {
    let reason = display::contract_reason(&warning.reason);
    let effect = if warning.is_failure() {
        "would fail if it were executed today"
    } else if warning.hindrance == Some(Hindrance::Vetoed) {
        "needs the oversight group's approval"
    } else {
        "affects a member's money"
    };
    print_stderr(&display::line(&format!(
        "Warning: the proposal {effect}: {reason}."
    )));
}
