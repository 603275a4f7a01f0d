//! Predicts a contract's address.

use cosmwasm_std::{CanonicalAddr, instantiate2_address};
use folkmoot_chain::Checksum;

use crate::error::FoundingError;

/// Returns the address that `instantiate2` will give a contract. `what` names it in the error.
pub(crate) fn predict(
    what: &str,
    checksum: Checksum,
    creator: &str,
    salt: &[u8],
) -> Result<String, FoundingError> {
    let unusable = |reason: String| {
        FoundingError::Refused(format!("the {what}'s address can't be computed: {reason}"))
    };
    let (prefix, creator) = bech32::decode(creator).map_err(|error| unusable(error.to_string()))?;
    let address = instantiate2_address(&checksum.0, &CanonicalAddr::from(creator), salt)
        .map_err(|error| unusable(error.to_string()))?;
    bech32::encode::<bech32::Bech32>(prefix, address.as_slice())
        .map_err(|error| unusable(error.to_string()))
}
