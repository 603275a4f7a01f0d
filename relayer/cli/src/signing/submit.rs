//! Posts signed ballots and orders to a relayer.

use folkmoot_api::msg::WalletSignature;
use folkmoot_protocol::intake::Submission;

use super::file::{FileError, SignedFile};
use crate::CliError;
use crate::relayer_api::RelayerApi;

/// The advice for a payment that the group refused and cancelled.
pub const CANCELLED: &str = "The payment is cancelled. To pay, sign a new one.";

/// Posts a signed ballot or order to a relayer, and returns the receipt's ID.
pub async fn submit_file(
    api: &RelayerApi,
    file: &SignedFile,
    signed: Vec<WalletSignature>,
) -> Result<String, CliError> {
    let submission = match (&file.ballot, &file.order) {
        (Some(ballot), _) => Submission::Ballot {
            proposal: ballot.proposal,
            ballot: ballot.signed(signed),
        },
        (None, Some(order)) => Submission::Order(order.signed(signed)),
        (None, None) => return Err(CliError::refused(FileError::Kind.to_string())),
    };
    api.submit(&file.group, &submission).await
}
