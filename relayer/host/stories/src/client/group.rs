//! Creating, querying and calling a group.

use cosmwasm_std::{Checksum, instantiate2_address};
use folkmoot_api::action::Action;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::{
    ExecuteMsg, GroupView, InstantiateMsg, ProposalSpec, QueryMsg, SeatId, SeatSpec, SeatView,
    Standing, Text,
};
use folkmoot_api::wallet::Holder;
use folkmoot_rules::Seconds;
use serde::de::DeserializeOwned;
use sha2::{Digest, Sha256};

use crate::error::{Context, HostError, StoryError, StoryResult};
use crate::host::{Account, Host, Message, Outcome, Setting};

/// A handle to a group contract on a host.
#[derive(Clone)]
pub struct Group<'h> {
    pub(crate) host: &'h dyn Host,
    /// The name shown to members.
    pub name: String,
    /// The contract's address.
    pub address: String,
    /// The account that a relayer operates for the group.
    pub account: Account,
}

/// Returns a proposal with these actions and no description.
pub fn spec(title: &str, actions: Vec<Action>) -> ProposalSpec {
    ProposalSpec {
        title: title.to_owned(),
        text: Text::None,
        actions,
        parties: vec![],
    }
}

impl<'h> Group<'h> {
    /// Creates a group that is its own admin, and has the relayer operate its account.
    pub async fn create(
        host: &'h dyn Host,
        name: &str,
        charter: CharterSpec,
        seats: Vec<SeatSpec>,
    ) -> StoryResult<Self> {
        Self::create_with(host, name, charter, seats, None).await
    }

    /// Like [`Self::create`]. The founder sends `setup` before the founding is complete.
    pub(crate) async fn create_with(
        host: &'h dyn Host,
        name: &str,
        charter: CharterSpec,
        seats: Vec<SeatSpec>,
        setup: Option<ExecuteMsg>,
    ) -> StoryResult<Self> {
        let (group, result) = Self::instantiate(host, name, charter, seats, setup).await?;
        let founding = format!("creating {name}");
        result.context(&founding)?;
        host.relay_for(&group.address, &group.account)
            .await
            .context(&founding)?;
        host.next_block().await.context(founding)?;
        Ok(group)
    }

    /// Tries to create a group. Its address is computed in advance so that it can be its own admin.
    pub(crate) async fn try_create(
        host: &'h dyn Host,
        name: &str,
        charter: CharterSpec,
        seats: Vec<SeatSpec>,
    ) -> StoryResult<(Self, Result<Outcome, HostError>)> {
        Self::instantiate(host, name, charter, seats, None).await
    }

    async fn instantiate(
        host: &'h dyn Host,
        name: &str,
        charter: CharterSpec,
        seats: Vec<SeatSpec>,
        setup: Option<ExecuteMsg>,
    ) -> StoryResult<(Self, Result<Outcome, HostError>)> {
        let founding = format!("creating {name}");
        let account = format!("{name}, account");
        let setting = host.setting();
        let account = Account::named(&account, setting).context(&founding)?;
        let salt = Sha256::digest(format!("folkmoot story {}, {name}", setting.edition)).to_vec();
        let address = predict_address(host, &salt).context(&founding)?;
        let msg = InstantiateMsg {
            name: name.to_owned(),
            charter: on_chain(charter, &account, setting),
            seats,
            founded: setup.is_none(),
        };
        let mut messages = vec![
            Message::Found {
                address: address.clone(),
                salt,
                msg: Box::new(msg),
            },
            Message::Send {
                to: account.address.clone(),
                amount: setting.pocket_money,
            },
        ];
        if let Some(setup) = setup {
            messages
                .extend([setup, ExecuteMsg::Found {}].map(|step| Message::call(&address, step)));
        }
        let result = host.submit(host.purse(), messages).await;
        let group = Self {
            host,
            name: name.to_owned(),
            address,
            account,
        };
        Ok((group, result))
    }

    /// Adds this group's account to a charter, and converts the durations to chain time.
    pub fn charter(&self, charter: CharterSpec) -> CharterSpec {
        on_chain(charter, &self.account, self.host.setting())
    }

    /// Returns an action that replaces the current charter. Durations are in story time.
    pub(crate) async fn amend_action(&self, charter: CharterSpec) -> StoryResult<Action> {
        Ok(Action::AmendCharter {
            version: self.view().await?.charter_version,
            charter: Box::new(self.charter(charter)),
        })
    }

    /// Queries the contract and parses the response.
    pub async fn query<T: DeserializeOwned>(&self, query: &QueryMsg) -> StoryResult<T> {
        let what = || format!("{query:?} of {}", self.name);
        let answer = self
            .host
            .query(&self.address, query)
            .await
            .context(what())?;
        serde_json::from_value(answer).map_err(|error| StoryError::Answer {
            what: what(),
            reason: error.to_string(),
        })
    }

    /// Returns the group's current state.
    pub async fn view(&self) -> StoryResult<GroupView> {
        self.query(&QueryMsg::Group {}).await
    }

    /// Returns the treasury's balance.
    pub async fn balance(&self) -> StoryResult<u128> {
        let what = format!("the balance of {}", self.name);
        self.host.balance(&self.address).await.context(what)
    }

    /// Returns the seat of a wallet or contract, if it has one.
    pub async fn seat_of(&self, holder: &str) -> StoryResult<Option<SeatView>> {
        self.query(&QueryMsg::SeatOf {
            holder: holder.to_owned(),
        })
        .await
    }

    /// Returns the ID of a holder's seat, or fails if it has none.
    pub(crate) async fn seat_id_of(&self, holder: &str) -> StoryResult<SeatId> {
        let seat = self
            .seat_of(holder)
            .await?
            .ok_or_else(|| StoryError::Missing {
                what: format!("member {holder} in {}", self.name),
            })?;
        Ok(seat.seat)
    }

    /// Returns a seat for this group in a parent group. The lead time is in story time.
    pub fn seat(&self, lead_time: Seconds) -> SeatSpec {
        let lead_time = self.host.setting().time.on_chain(lead_time);
        SeatSpec {
            name: self.name.clone(),
            holder: Holder::Group {
                address: self.address.clone(),
                lead_time,
            },
            standing: Standing::Core,
            weight: None,
        }
    }

    /// Sends a message to the contract in a transaction signed by `by`.
    pub async fn call(&self, by: &Account, msg: ExecuteMsg) -> Result<Outcome, HostError> {
        self.host
            .submit(by, vec![Message::call(&self.address, msg)])
            .await
    }

    /// Contributes coins to the common fund.
    pub async fn fund(&self, from: &Account, amount: u128) -> StoryResult<()> {
        let gift = Message::Call {
            group: self.address.clone(),
            msg: Box::new(ExecuteMsg::Contribute {}),
            amount,
        };
        let what = format!("{} gives {amount} to {}", from.name, self.name);
        self.host.submit(from, vec![gift]).await.context(what)?;
        Ok(())
    }

    /// Returns an action that accepts a seat in a parent group. The lead time is in story time.
    pub(crate) fn join_action(&self, above: &Group<'_>, lead_time: Seconds) -> Action {
        Action::Join {
            group: above.address.clone(),
            lead_time: self.host.setting().time.on_chain(lead_time),
        }
    }
}

/// Adds a group's account to a charter, and converts the durations to chain time.
pub fn on_chain(mut charter: CharterSpec, account: &Account, setting: &Setting) -> CharterSpec {
    charter.group_accounts.push(account.address.clone());
    setting.time.charter(charter)
}

fn predict_address(host: &dyn Host, salt: &[u8]) -> Result<String, HostError> {
    let broken = |error: String| HostError::Broken(error);
    let setting = host.setting();
    let (_, creator) =
        bech32::decode(&host.purse().address).map_err(|error| broken(error.to_string()))?;
    let checksum = Checksum::from(setting.checksum.0);
    let address = instantiate2_address(checksum.as_slice(), &creator.into(), salt);
    let address = address.map_err(|error| broken(error.to_string()))?;
    let prefix = bech32::Hrp::parse(&setting.prefix).map_err(|error| broken(error.to_string()))?;
    bech32::encode::<bech32::Bech32>(prefix, address.as_slice())
        .map_err(|error| broken(error.to_string()))
}
