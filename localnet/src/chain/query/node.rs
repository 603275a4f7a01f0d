//! What the node says of its own settings.

use cosmos_sdk_proto::cosmos::base::node::v1beta1::ConfigResponse;
use prost::Message;

use super::unknown;
use crate::chain::error::AbciError;
use crate::chain::machine::Machine;

/// Answers one query.
pub fn answer(machine: &Machine, name: &str) -> Result<Vec<u8>, AbciError> {
    match name {
        "Config" => {
            let price = machine.terms.min_gas_price;
            let atomics = price.atomics().to_string();
            // the SDK writes all 18 digits behind the point
            let digits = format!("{atomics:0>19}");
            let (whole, rest) = digits.split_at(digits.len() - 18);
            let minimum_gas_price = match price.is_zero() {
                true => String::new(),
                false => format!("{whole}.{rest}{}", machine.terms.denom),
            };
            let config = ConfigResponse {
                minimum_gas_price,
                ..ConfigResponse::default()
            };
            Ok(config.encode_to_vec())
        }
        _ => Err(unknown()),
    }
}
