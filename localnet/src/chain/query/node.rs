//! The query for the node's configuration.

use cosmos_sdk_proto::cosmos::base::node::v1beta1::ConfigResponse;
use prost::Message;

use super::grpc::unknown;
use crate::chain::error::AbciError;
use crate::chain::machine::Machine;

pub fn answer(machine: &Machine, name: &str) -> Result<Vec<u8>, AbciError> {
    match name {
        "Config" => {
            let price = machine.params.min_gas_price;
            let atomics = price.atomics().to_string();
            // The SDK prints all 18 decimal places.
            let digits = format!("{atomics:0>19}");
            let (whole, rest) = digits.split_at(digits.len() - 18);
            let minimum_gas_price = if price.is_zero() {
                String::new()
            } else {
                format!("{whole}.{rest}{}", machine.params.denom)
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
