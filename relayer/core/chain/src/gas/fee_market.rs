//! Queries the current gas price from the node and the chain's fee market.

use cosmos_sdk_proto::cosmos::base::v1beta1::DecCoin;
use prost::Message;

use crate::{ChainError, Client, GasPrice};

/// The SDK's error code for an unknown query.
const UNKNOWN: u32 = 6;

/// The query paths of Skip's fee market and of Juno's copy.
const FEE_MARKETS: [&str; 2] = [
    "/feemarket.feemarket.v1.Query/GasPrice",
    "/juno.feemarket.v1.Query/GasPrice",
];

/// `feemarket.feemarket.v1.GasPriceRequest`, for Skip's fee market.
#[derive(Clone, PartialEq, Message)]
struct GasPriceRequest {
    #[prost(string, tag = "1")]
    denom: String,
}

#[derive(Clone, PartialEq, Message)]
struct GasPriceResponse {
    #[prost(message, optional, tag = "1")]
    price: Option<DecCoin>,
}

/// `osmosis.txfees.v1beta1.QueryEipBaseFeeRequest`, for the Osmosis base fee.
#[derive(Clone, PartialEq, Message)]
struct BaseFeeRequest {}

#[derive(Clone, PartialEq, Message)]
struct BaseFeeResponse {
    #[prost(string, tag = "1")]
    base_fee: String,
}

/// Queries a chain's gas price, and remembers which fee modules the chain doesn't have.
#[derive(Debug)]
pub struct FeeMarket {
    client: Client,
    denom: String,
    has_fee_market: [bool; FEE_MARKETS.len()],
    has_base_fee: bool,
}

impl FeeMarket {
    /// Creates a source of gas prices in `denom`.
    pub fn new(client: Client, denom: &str) -> Self {
        Self {
            client,
            denom: denom.to_owned(),
            has_fee_market: [true; FEE_MARKETS.len()],
            has_base_fee: true,
        }
    }

    /// Returns the lowest price at which a transaction is accepted: the higher of the node's minimum and the fee
    /// market's price. Returns `None` if neither is available.
    pub async fn price(&mut self) -> Result<Option<GasPrice>, ChainError> {
        const BASE_FEE: &str = "/osmosis.txfees.v1beta1.Query/GetEipBaseFee";
        let mut price = self.client.minimum_gas_price(&self.denom).await?;
        let mut reported = Vec::new();
        for (path, is_supported) in FEE_MARKETS.into_iter().zip(&mut self.has_fee_market) {
            if !*is_supported {
                continue;
            }
            let denom = self.denom.clone();
            let request = GasPriceRequest { denom };
            let asked = self.client.query(path, &request).await;
            let answer: Option<GasPriceResponse> = if_supported(asked, is_supported)?;
            reported.extend(
                answer
                    .and_then(|answer| answer.price)
                    .map(|price| price.amount),
            );
        }
        if self.has_base_fee {
            let asked = self.client.query(BASE_FEE, &BaseFeeRequest {}).await;
            let answer: Option<BaseFeeResponse> = if_supported(asked, &mut self.has_base_fee)?;
            reported.extend(answer.map(|answer| answer.base_fee));
        }
        for atomics in reported {
            let units = atomics.parse().map_err(|_| ChainError::Decode {
                what: "the price of gas".to_owned(),
                reason: format!("{atomics} is not a number"),
            })?;
            let dynamic = GasPrice::of_atomics(units, &self.denom);
            if price.as_ref().is_none_or(|price| dynamic.is_above(price)) {
                price = Some(dynamic);
            }
        }
        Ok(price)
    }
}

/// Turns a rejected query into `None`. Clears `has` if the chain doesn't know the query, so that it isn't sent again.
fn if_supported<R>(answer: Result<R, ChainError>, has: &mut bool) -> Result<Option<R>, ChainError> {
    match answer {
        Ok(answer) => Ok(Some(answer)),
        Err(ChainError::Refused { refusal, .. }) => {
            *has = !refusal.is_sdk(UNKNOWN);
            Ok(None)
        }
        Err(error) => Err(error),
    }
}
