//! Files that go by a relayer, which pays for them.

use std::time::Duration;

use folkmoot_group::msg::WalletSignature;

use super::carry::{Fate, Good};
use super::file::{FileError, SignedFile};
use crate::CliError;
use crate::api::{self, Api};

/// Hands them in one by one, then looks what became of each, all in all for so long.
///
/// # Errors
/// The system offers no connections.
pub async fn hand_in(
    relayer: &str,
    wait: Duration,
    good: Vec<Good>,
    files: &mut [Fate],
) -> Result<(), CliError> {
    let api = Api::at(relayer)?;
    for found in good {
        let Some(fate) = files.get_mut(found.place) else {
            continue;
        };
        match hand_in_one(&api, &found.file, found.signed).await {
            Ok(receipt) => fate.receipt = Some(receipt),
            Err(error) => fate.reason = Some(error.chain()),
        }
    }
    let looking = async {
        for fate in files.iter_mut() {
            let Some(number) = &fate.receipt else {
                continue;
            };
            if let Ok(receipt) = api.receipt(number, wait).await {
                fate.reason = receipt.refusal().map(str::to_owned);
                fate.carried = receipt.state == "carried";
            }
        }
    };
    // what isn't known by then has its receipt, and is carried all the same
    drop(tokio::time::timeout(wait, looking).await);
    Ok(())
}

/// Hands one in with its signatures. Gives the receipt's number.
///
/// # Errors
/// The relayer does not answer, or refuses it.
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
