//! Creating a subgroup through a proposal.

use cosmwasm_std::Coin;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::{QueryMsg, SeatSpec, SubgroupSpec, SubgroupView};

use super::group::{Group, on_chain};
use crate::error::{Context, StoryError, StoryResult};
use crate::host::{Account, Host, Message};

/// A subgroup that doesn't exist yet, and the account that a relayer will operate for it.
pub(crate) struct PlannedSubgroup {
    name: String,
    account: Account,
}

impl PlannedSubgroup {
    /// Derives the subgroup's account, and sends it coins for fees.
    pub async fn new(host: &dyn Host, name: &str) -> StoryResult<Self> {
        let what = format!("funding the account of {name}");
        let account = Account::named(&format!("{name}, account"), host.setting()).context(&what)?;
        let gift = Message::Send {
            to: account.address.clone(),
            amount: host.setting().pocket_money,
        };
        host.submit(host.purse(), vec![gift]).await.context(what)?;
        Ok(Self {
            name: name.to_owned(),
            account,
        })
    }

    /// Returns the specification for the action that creates the subgroup.
    pub fn spec(
        &self,
        host: &dyn Host,
        charter: CharterSpec,
        seats: Vec<SeatSpec>,
        funds: Vec<Coin>,
    ) -> SubgroupSpec {
        SubgroupSpec {
            name: self.name.clone(),
            charter: on_chain(charter, &self.account, host.setting()),
            seats,
            funds,
        }
    }

    /// Finds the subgroup, which must be the latest that `by` created, and has the relayer operate its account.
    pub async fn attach<'h>(self, by: &Group<'h>) -> StoryResult<Group<'h>> {
        let query = QueryMsg::Subgroups {
            start_after: None,
            limit: None,
        };
        let founded: Vec<SubgroupView> = by.query(&query).await?;
        let last = founded.into_iter().last();
        let found = last.filter(|found| found.name == self.name);
        let found = found.ok_or_else(|| StoryError::Missing {
            what: format!("group {} created by {}", self.name, by.name),
        })?;
        let what = format!("adding {} to the server", self.name);
        by.host
            .relay_for(&found.group, &self.account)
            .await
            .context(what)?;
        Ok(Group {
            host: by.host,
            name: self.name,
            address: found.group,
            account: self.account,
        })
    }
}
