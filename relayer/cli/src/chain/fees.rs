//! Chooses the gas price and gas limit of a command's transactions.

use folkmoot_chain::{Client, FeeMarket, GasPrice, Node, Prices, WriteError, WriterConfig};
use folkmoot_daemon::config::Fees;

use crate::CliError;
use crate::args::SignerArgs;

/// Used on a real chain that publishes no price. Its validators may still require one.
const FALLBACK_PRICE: &str = "0.025";

impl SignerArgs {
    /// Returns `--gas-price` if given, and otherwise the higher of the node's minimum and the fee market's price.
    pub async fn gas_price(&self, client: &Client) -> Result<GasPrice, CliError> {
        let priced = |number: &str| Ok(format!("{number}{}", self.denom).parse()?);
        if let Some(number) = &self.gas_price {
            return priced(number);
        }
        match FeeMarket::new(client.clone(), &self.denom).price().await? {
            Some(price) => Ok(price),
            None if client.status().await?.is_embedded => priced("0"),
            None => priced(FALLBACK_PRICE),
        }
    }

    /// Configures a writer. Unless `--gas-price` fixes the price, the writer raises a refused fee as far as a relayer would.
    pub async fn writer(&self, client: &Client, prefix: &str) -> Result<WriterConfig, CliError> {
        let price = self.gas_price(client).await?;
        let mut config = WriterConfig::new(prefix, price.clone());
        config.gas_percent = self.gas_percent.unwrap_or(config.gas_percent);
        if self.gas_price.is_none() {
            let highest = Fees::at(price.clone()).max_gas_price;
            config.prices = Some(Prices::between(price, highest, 100));
        }
        Ok(config)
    }
}

/// Describes an error that a fee setting can fix, and names the setting.
pub fn advice(error: &WriteError) -> Option<String> {
    match error {
        WriteError::TooDear(dear) => Some(format!(
            "the chain requires a gas price of {}, but the automatic limit is {}: to pay more, set --gas-price or \
             FOLKMOOT_GAS_PRICE",
            dear.price, dear.most
        )),
        // A fee market refuses an unknown denomination without a code of its own.
        WriteError::Refused { refusal, .. }
            if refusal.is_fee_too_low() || refusal.log.contains("denom") =>
        {
            Some(format!(
                "{error}: set the fee's denomination with --denom or FOLKMOOT_DENOM, and the gas price with --gas-price or \
                 FOLKMOOT_GAS_PRICE"
            ))
        }
        WriteError::Failed { refusal, .. } if refusal.log.contains("out of gas") => Some(format!(
            "{error}: raise the gas limit with --gas-percent or FOLKMOOT_GAS_PERCENT"
        )),
        _ => None,
    }
}
