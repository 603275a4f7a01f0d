//! `folkmoot carry --relayer`: submits files through a relayer, which pays the fees.

use std::collections::BTreeSet;
use std::time::Duration;

use folkmoot_protocol::intake::ReceiptState;

use super::outcome::{Detail, FileOutcome, ValidFile};
use super::secrecy::check_may_send;
use crate::CliError;
use crate::relayer_api::{self, RelayerApi};
use crate::signing::relayer_draft::FormRequest;
use crate::signing::submit::submit_file;

/// How long to spend, in total, on finding out which ballots were replaced.
const REVISIONS_TIMEOUT: Duration = Duration::from_secs(5);

/// Submits the files one by one, then polls their receipts for at most `wait` in total.
///
/// # Errors
/// Fails only if the client can't be created. Errors for a single file are recorded in `files`.
pub async fn submit_all(
    relayer: &str,
    wait: Duration,
    valid: Vec<ValidFile>,
    files: &mut [FileOutcome],
) -> Result<(), CliError> {
    let api = RelayerApi::at(relayer)?;
    let mut public = BTreeSet::new();
    for found in &valid {
        let Some(outcome) = files.get_mut(found.index) else {
            continue;
        };
        if let Err(withheld) = check_may_send(&api, found, &mut public).await {
            (outcome.reason, outcome.detail) = (Some(withheld.reason), withheld.detail);
            continue;
        }
        match submit_file(&api, &found.file, found.signed.clone()).await {
            Ok(receipt) => outcome.receipt = Some(receipt),
            Err(error) => {
                outcome.reason = Some(error.chain());
                outcome.detail = (!relayer_api::is_refusal(&error)).then_some(Detail::Unconfirmed);
            }
        }
    }
    let polling = async {
        for found in &valid {
            let Some(outcome) = files.get_mut(found.index) else {
                continue;
            };
            let Some(number) = &outcome.receipt else {
                continue;
            };
            if let Ok(receipt) = api.receipt(number, wait).await {
                outcome.reason = receipt.refusal().map(str::to_owned);
                outcome.carried = receipt.state == ReceiptState::Carried;
                let pays = found
                    .file
                    .order
                    .as_ref()
                    .is_some_and(|order| order.act.pays());
                // The receipt doesn't say whether the group got as far as trying the payment.
                if pays && outcome.reason.is_some() && receipt.height.is_some() {
                    outcome.detail = Some(Detail::ProbablyCancelled);
                }
            }
        }
    };
    // A file that is still pending after the timeout keeps its receipt, and the relayer will still submit it.
    drop(tokio::time::timeout(wait, polling).await);
    drop(tokio::time::timeout(REVISIONS_TIMEOUT, mark_replaced(&api, &valid, files)).await);
    Ok(())
}

/// Marks the ballots whose seats have voted again. Their receipts still say `carried`.
async fn mark_replaced(api: &RelayerApi, valid: &[ValidFile], files: &mut [FileOutcome]) {
    for found in valid {
        let (Some(outcome), Some(ballot), Some(signature)) = (
            files.get_mut(found.index).filter(|outcome| outcome.carried),
            &found.file.ballot,
            found.signed.first(),
        ) else {
            continue;
        };
        let request = FormRequest {
            api,
            group: &found.file.group,
            wallet: signature.wallet.key(),
            expires: None,
        };
        // The form for a new ballot has the seat's next revision. There is no form once voting has closed.
        let form = request
            .ballot(ballot.proposal, ballot.choice, ballot.reason.clone())
            .await;
        let next = form.ok().and_then(|file| file.ballot);
        if next.is_some_and(|next| next.revision > ballot.revision.saturating_add(1)) {
            outcome.detail = Some(Detail::Replaced);
        }
    }
}
