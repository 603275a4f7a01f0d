//! Which transactions a hosted chain accepts.
//!
//! Gas is free there, so fees stop nobody. Instead, an address without an account can send nothing,
//! and accounts other than the operators' share a daily quota of disk space.

use std::collections::HashMap;

use super::decode::DecodedTx;
use super::message::Msg;
use crate::chain::error::{AbciError, Kind};
use crate::config::Hosted;

/// Bytes a day for one account: several hundred votes.
const ACCOUNT_QUOTA: usize = 1_000_000;
/// Bytes a day for all accounts together, because anyone with coins can create more accounts.
const TOTAL_QUOTA: usize = 10_000_000;
/// Bounds the time and space that a single transaction takes.
const MAX_GAS: u64 = 20_000_000;
const SECONDS_PER_DAY: i64 = 86_400;

#[derive(Debug, Clone)]
pub struct Admission {
    operators: Vec<String>,
    /// The day (UTC) that `used` counts.
    day: i64,
    used: HashMap<String, usize>,
    /// The sum of `used`.
    total: usize,
}

impl Admission {
    pub fn new(hosted: &Hosted) -> Self {
        let operators = hosted.operators.iter();
        Self {
            operators: operators.map(|(address, _)| address.clone()).collect(),
            day: 0,
            used: HashMap::new(),
            total: 0,
        }
    }

    pub fn is_operator(&self, address: &str) -> bool {
        self.operators.iter().any(|operator| operator == address)
    }

    pub fn check(&self, tx: &DecodedTx, now: i64) -> Result<(), AbciError> {
        let Some(sender) = self.limited_sender(tx) else {
            return Ok(());
        };
        let refuse = |detail: String| Err(AbciError::new(Kind::Unauthorized, detail));
        let is_open_to_all = |message: &&Msg| matches!(message, Msg::Send(_) | Msg::Execute(_));
        if let Some(message) = tx.messages.iter().find(|one| !is_open_to_all(one)) {
            let kind = message.type_url();
            return refuse(format!(
                "only this site's operator can send {kind}, and {sender} is not the operator"
            ));
        }
        if tx.fee.gas_limit > MAX_GAS {
            let asked = tx.fee.gas_limit;
            return refuse(format!(
                "a transaction on this site may use {MAX_GAS} gas, and this one asks for {asked}"
            ));
        }
        if self.day != now / SECONDS_PER_DAY {
            return Ok(());
        }
        let own = self.used.get(sender).copied().unwrap_or(0);
        for (who, used, quota) in [
            (sender, own, ACCOUNT_QUOTA),
            ("all accounts together", self.total, TOTAL_QUOTA),
        ] {
            if used >= quota {
                return refuse(format!(
                    "{who} may store {quota} bytes a day on this site, and stored {used} today: try again \
                     after midnight UTC, or sign a ballot or an order for the relayer"
                ));
            }
        }
        Ok(())
    }

    pub fn charge(&mut self, tx: &DecodedTx, now: i64, bytes: usize) {
        let Some(sender) = self.limited_sender(tx) else {
            return;
        };
        if self.day != now / SECONDS_PER_DAY {
            self.day = now / SECONDS_PER_DAY;
            self.used.clear();
            self.total = 0;
        }
        self.total += bytes;
        *self.used.entry(sender.to_owned()).or_default() += bytes;
    }

    /// The first signer who is not an operator.
    fn limited_sender<'t>(&self, tx: &'t DecodedTx) -> Option<&'t str> {
        let mut signers = tx.signers.iter();
        let limited = signers.find(|signer| !self.is_operator(signer));
        limited.map(String::as_str)
    }
}
