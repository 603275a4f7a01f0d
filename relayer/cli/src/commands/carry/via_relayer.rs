//! `folkmoot carry --relayer`: submits files through a relayer, which pays the fees.

use std::collections::BTreeSet;
use std::time::Duration;

use folkmoot_api::msg::ProposalId;
use folkmoot_protocol::intake::ReceiptState;

use super::outcome::{Detail, FileOutcome, ValidFile};
use crate::CliError;
use crate::relayer_api::{self, RelayerApi};
use crate::signing::relayer_draft::{FormRequest, NEEDS_NODE};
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
        outcome.reason = reason_to_withhold(&api, found, &mut public).await;
        if outcome.reason.is_some() {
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

/// Holds back a choice that may be secret. `folkmoot sign` writes no such file, but other tools can. `public` has the
/// proposals that have already passed this check.
async fn reason_to_withhold<'a>(
    api: &RelayerApi,
    found: &'a ValidFile,
    public: &mut BTreeSet<(&'a str, ProposalId)>,
) -> Option<String> {
    let (group, proposal) = (found.file.group.as_str(), found.open_vote()?);
    if found.file.order.is_some() {
        return Some(NEEDS_NODE.to_owned());
    }
    if public.contains(&(group, proposal)) {
        return None;
    }
    let request = FormRequest {
        api,
        group,
        wallet: found.signed.first()?.wallet.key(),
        expires: None,
    };
    let objection = request.objection_to_open_ballot(proposal).await;
    public.extend(objection.is_none().then_some((group, proposal)));
    objection.map(|reason| format!("it was not sent, because {reason}"))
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
