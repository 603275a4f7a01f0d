//! Gas prices, and the queries that find a chain's current price.

mod fee_market;
mod price;

pub use fee_market::FeeMarket;
pub use price::{GasPrice, GasPriceError, is_denom};
