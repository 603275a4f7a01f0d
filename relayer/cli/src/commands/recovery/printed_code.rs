//! `folkmoot recovery new-code` and `enter-code`.

use std::path::Path;

use folkmoot_api::msg::{ExecuteMsg, KeysView, PendingChange, RecoveryPlan, SeatId};
use folkmoot_api::wallet::Wallet;
use folkmoot_chain::ChainError;

use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Sent;
use crate::signing::draft::draft_order;
use crate::signing::recovery_code::RecoveryCode;
use crate::signing::relayed::ORDER_LIFETIME;
use crate::{CliError, display, input};

pub fn read(file: Option<&Path>) -> Result<RecoveryCode, CliError> {
    let text = input::read_secret(file, "Your recovery code: ")
        .map_err(|error| CliError::other("the recovery code can't be read", error))?;
    RecoveryCode::parse(&text)
}

/// Puts the code in the signer's recovery plan, and keeps the guardians whom they last named.
pub async fn save(
    session: &Session,
    group: &str,
    code: &RecoveryCode,
) -> Result<(SeatId, Sent), CliError> {
    let reader = Reader::new(&session.client, group);
    let seat = reader.require_seat(&session.address).await?.seat;
    let keys = reader.keys(seat).await?;
    let latest = keys.as_ref().map(|keys| {
        pending_plan(keys).map_or_else(|| keys.usable_plan(), |(plan, _)| plan.clone())
    });
    let mut plan = latest.unwrap_or_default();
    plan.code = Some(code.wallet());
    let message = ExecuteMsg::SetRecoveryPlan { plan };
    Ok((seat, session.act(group, message).await?))
}

/// Starts the recovery of the code's seat. The session's key only submits the order.
pub async fn recover(
    session: &Session,
    group: &str,
    code: &RecoveryCode,
    seat: Option<SeatId>,
    wallet: Wallet,
) -> Result<(SeatId, Sent), CliError> {
    let reader = Reader::new(&session.client, group);
    let all = reader.with_error::<ChainError>().all_keys().await;
    let mut all = reader.needs_upgrade_for("recovery", all).await?;
    all.retain(|keys| seat.is_none_or(|seat| keys.seat == seat));
    let seat = find_seat(&all, &code.wallet())?;
    let message = ExecuteMsg::RecoverWithCode { seat, wallet };
    let file = draft_order(&reader, seat, message, None, ORDER_LIFETIME).await?;
    let signable = file
        .signable()
        .map_err(|error| CliError::refused(error.to_string()))?;
    let signature = code.sign(&signable.text)?;
    Ok((seat, session.carry_order(file, signature).await?))
}

fn find_seat(all: &[KeysView], code: &Wallet) -> Result<SeatId, CliError> {
    let has_code = |plan: &RecoveryPlan| plan.code.as_ref() == Some(code);
    let matching: Vec<_> = all.iter().filter(|keys| has_code(&keys.plan)).collect();
    match matching.as_slice() {
        [] => {}
        [keys] => return Ok(keys.seat),
        // A code's public key is on the chain, so another member can copy it into their own plan.
        several => {
            let seats = display::locale().list(several.iter().map(|keys| keys.seat.to_string()));
            return Err(CliError::refused(format!(
                "members {seats} have this recovery code: say which one you are with --seat"
            )));
        }
    }
    let mut pending = all.iter().filter_map(pending_plan);
    Err(match pending.find(|(plan, _)| has_code(plan)) {
        Some((_, from)) => CliError::refused(format!(
            "this recovery code doesn't work until {}",
            display::instant(from)
        )),
        None => CliError::refused(
            "no membership was found for this recovery code: check the group, and use your latest code",
        ),
    })
}

/// Returns an announced plan, and the time from which it applies.
fn pending_plan(keys: &KeysView) -> Option<(&RecoveryPlan, u64)> {
    keys.pending.iter().find_map(|change| match change {
        PendingChange::Plan { plan, from } => Some((plan, *from)),
        _ => None,
    })
}
