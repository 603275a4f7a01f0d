//! Posts signed ballots and orders to a relayer.

use folkmoot_group::msg::WalletSignature;

use super::file::{FileError, SignedFile};
use crate::CliError;
use crate::relayer_api::{self, RelayerApi};

/// The advice for a payment that the group refused and cancelled.
pub const CANCELLED: &str = "The payment is cancelled. To pay, sign a new one.";

/// Posts a signed ballot or order to a relayer, and returns the receipt's ID.
pub async fn submit_file(
    api: &RelayerApi,
    file: &SignedFile,
    signed: Vec<WalletSignature>,
) -> Result<String, CliError> {
    match (&file.ballot, &file.order) {
        (Some(ballot), _) => {
            let path = relayer_api::ballots_path(&file.group, ballot.proposal);
            api.submit(&path, &ballot.signed(signed)).await
        }
        (None, Some(order)) => {
            let path = relayer_api::orders_path(&file.group);
            api.submit(&path, &order.signed(signed)).await
        }
        (None, None) => Err(CliError::refused(FileError::Kind.to_string())),
    }
}
