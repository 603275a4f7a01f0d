//! `folkmoot carry --relayer`: submits files through a relayer, which pays the fees.

use std::time::Duration;

use folkmoot_group::msg::WalletSignature;

use super::carry::{Detail, Fate, ValidFile};
use super::file::{FileError, SignedFile};
use super::forms::Asking;
use crate::CliError;
use crate::api::{self, Api};

/// How long to spend, in total, on finding out which ballots were replaced.
const REVISIONS_TIMEOUT: Duration = Duration::from_secs(5);

/// Submits the files one by one, then polls their receipts for at most `wait` in total.
///
/// # Errors
/// Fails only if the client can't be created. Errors for a single file are recorded in `files`.
pub async fn hand_in(
    relayer: &str,
    wait: Duration,
    valid: Vec<ValidFile>,
    files: &mut [Fate],
) -> Result<(), CliError> {
    let api = Api::at(relayer)?;
    for found in &valid {
        let Some(fate) = files.get_mut(found.place) else {
            continue;
        };
        match hand_in_one(&api, &found.file, found.signed.clone()).await {
            Ok(receipt) => fate.receipt = Some(receipt),
            Err(error) => {
                fate.reason = Some(error.chain());
                fate.detail = (!api::is_refusal(&error)).then_some(Detail::Unconfirmed);
            }
        }
    }
    let looking = async {
        for found in &valid {
            let Some(fate) = files.get_mut(found.place) else {
                continue;
            };
            let Some(number) = &fate.receipt else {
                continue;
            };
            if let Ok(receipt) = api.receipt(number, wait).await {
                fate.reason = receipt.refusal().map(str::to_owned);
                fate.carried = receipt.state == "carried";
                let pays = found
                    .file
                    .order
                    .as_ref()
                    .is_some_and(|order| order.act.pays());
                // The receipt doesn't say whether the group got as far as trying the payment.
                if pays && fate.reason.is_some() && receipt.height.is_some() {
                    fate.detail = Some(Detail::ProbablyCancelled);
                }
            }
        }
    };
    // A file that is still pending after the timeout keeps its receipt, and the relayer will still submit it.
    drop(tokio::time::timeout(wait, looking).await);
    drop(tokio::time::timeout(REVISIONS_TIMEOUT, mark_replaced(&api, &valid, files)).await);
    Ok(())
}

/// Marks the ballots whose seats have voted again. Their receipts still say `carried`.
async fn mark_replaced(api: &Api, valid: &[ValidFile], files: &mut [Fate]) {
    for found in valid {
        let (Some(fate), Some(ballot), Some(signature)) = (
            files.get_mut(found.place).filter(|fate| fate.carried),
            &found.file.ballot,
            found.signed.first(),
        ) else {
            continue;
        };
        let asking = Asking {
            api,
            group: &found.file.group,
            wallet: signature.wallet.key(),
            expires: None,
        };
        // The form for a new ballot has the seat's next revision. There is no form once voting has closed.
        let form = asking
            .ballot(ballot.proposal, ballot.choice, ballot.reason.clone())
            .await;
        let next = form.ok().and_then(|file| file.ballot);
        if next.is_some_and(|next| next.revision > ballot.revision.saturating_add(1)) {
            fate.detail = Some(Detail::Replaced);
        }
    }
}

/// Posts a signed ballot or order to a relayer, and returns the receipt's ID.
pub async fn hand_in_one(
    api: &Api,
    file: &SignedFile,
    signed: Vec<WalletSignature>,
) -> Result<String, CliError> {
    match (&file.ballot, &file.order) {
        (Some(ballot), _) => {
            let path = api::ballots(&file.group, ballot.proposal);
            api.hand_in(&path, &ballot.signed(signed)).await
        }
        (None, Some(order)) => {
            let path = api::orders(&file.group);
            api.hand_in(&path, &order.signed(signed)).await
        }
        (None, None) => Err(CliError::refused(FileError::Kind.to_string())),
    }
}
