//! Counts the coins that the deployer has sent, so that each part of a `deposit` is paid once.

use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::base::v1beta1::Coin as ProtoCoin;
use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::{Node, execute, send};
use serde::{Deserialize, Serialize};

use crate::CliError;
use crate::chain::reader::Reader;
use crate::chain::session::Session;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Deposits {
    pub sent: Vec<Coin>,
    /// Saved before a transfer, so that the run after an interruption can find out whether it arrived.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    sending: Option<Transfer>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Transfer {
    coins: Vec<Coin>,
    /// The deployer's sequence number before the transfer.
    sequence: u64,
    /// The amount that the recipient had received before, in the first coin's denomination.
    received: Uint256,
}

#[derive(Clone, Copy)]
pub enum Recipient<'a> {
    Group(&'a str),
    Relayer(&'a str),
}

impl Recipient<'_> {
    /// Returns the total of all gifts to a group. An account has no such total, so it returns its balance.
    pub async fn received(self, session: &Session, denom: &str) -> Result<Uint256, CliError> {
        match self {
            Self::Group(address) => {
                let treasury = Reader::new(&session.client, address)
                    .treasury_view()
                    .await?;
                let sum = treasury.sums.iter().find(|sum| sum.given.denom == denom);
                Ok(sum.map(|sum| sum.given.amount).unwrap_or_default())
            }
            Self::Relayer(address) => {
                Ok(Uint256::from(session.client.balance(address, denom).await?))
            }
        }
    }

    fn payment(self, sender: &str, coins: &[Coin]) -> Result<Any, CliError> {
        let coins = coins.iter().map(|coin| ProtoCoin {
            denom: coin.denom.clone(),
            amount: coin.amount.to_string(),
        });
        Ok(match self {
            Self::Group(address) => {
                execute(sender, address, &ExecuteMsg::Contribute {}, coins.collect())?
            }
            Self::Relayer(address) => send(sender, address, coins.collect()),
        })
    }
}

impl Deposits {
    pub const fn of(sent: Vec<Coin>) -> Self {
        Self {
            sent,
            sending: None,
        }
    }

    /// Returns the part of a deposit that hasn't been sent.
    pub fn due(&self, deposit: &[Coin]) -> Vec<Coin> {
        excess(deposit, &self.sent)
    }

    /// Notes a transfer, and returns its message. Save the manifest before sending that, and then call [`Self::finish`].
    pub async fn begin(
        &mut self,
        session: &Session,
        recipient: Recipient<'_>,
        coins: Vec<Coin>,
    ) -> Result<Any, CliError> {
        let payment = recipient.payment(&session.address, &coins)?;
        self.sending = Some(Transfer {
            sequence: sequence(session).await?,
            received: recipient.received(session, first_denom(&coins)).await?,
            coins,
        });
        Ok(payment)
    }

    pub fn finish(&mut self) {
        let coins = self.sending.take().map(|transfer| transfer.coins);
        for coin in coins.unwrap_or_default() {
            match self.sent.iter_mut().find(|sent| sent.denom == coin.denom) {
                Some(sent) => sent.amount = sent.amount.saturating_add(coin.amount),
                None => self.sent.push(coin),
            }
        }
    }

    /// Counts an interrupted run's transfer if it has arrived. It may still be on its way, so call this again just
    /// before the next transfer.
    pub async fn resume(
        &mut self,
        session: &Session,
        recipient: Recipient<'_>,
    ) -> Result<(), CliError> {
        let Some(transfer) = &self.sending else {
            return Ok(());
        };
        if sequence(session).await? == transfer.sequence {
            return Ok(());
        }
        let received = recipient
            .received(session, first_denom(&transfer.coins))
            .await?;
        if received > transfer.received {
            self.finish();
        }
        self.sending = None;
        Ok(())
    }
}

/// Returns the amounts by which `coins` exceed `others`.
pub fn excess(coins: &[Coin], others: &[Coin]) -> Vec<Coin> {
    let differences = coins.iter().map(|coin| {
        let other = others.iter().find(|other| other.denom == coin.denom);
        let other = other.map(|other| other.amount).unwrap_or_default();
        Coin::new(coin.amount.saturating_sub(other), &coin.denom)
    });
    differences.filter(|coin| !coin.amount.is_zero()).collect()
}

fn first_denom(coins: &[Coin]) -> &str {
    coins.first().map_or("", |coin| coin.denom.as_str())
}

async fn sequence(session: &Session) -> Result<u64, CliError> {
    let account = session.client.account(&session.address).await?;
    Ok(account.map_or(0, |account| account.sequence))
}
