//! The people in the stories. Their keys are derived from their names, and their signatures are real.

use folkmoot_api::msg::{
    OrderPlace, SeatSpec, SignedBallot, SignedOrder, Standing, WalletSignature,
};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_rules::{BallotFields, Choice, ProposalId};
use folkmoot_wallets::{sign_adr036, sign_eip712};

use crate::error::{Context, HostError, StoryError, StoryResult, broken};
use crate::host::account::{Account, derive_key};
use crate::host::{Host, Message, Setting};

/// A person with a wallet.
#[derive(Debug, Clone)]
pub struct Person {
    /// The name from which the person's key is derived.
    pub name: String,
    keys: Keys,
}

#[derive(Debug, Clone)]
enum Keys {
    /// Sends transactions.
    Cosmos(Account),
    /// Has no chain account, and signs ballots for others to submit.
    Ethereum(EthereumSigner),
}

/// The details of a proposal that a ballot's signature covers.
#[derive(Debug, Clone)]
pub struct BallotSubject {
    /// The ID of the chain that the group is on.
    pub chain_id: String,
    /// The group's address.
    pub group: String,
    /// The proposal's number in that group.
    pub proposal: ProposalId,
    /// The title shown to the signer.
    pub title: String,
    /// The hash of the proposal's content.
    pub content_hash: [u8; 32],
    /// The end of voting in Unix seconds, which is also when a signed ballot expires.
    pub deadline: u64,
}

impl Person {
    /// Creates a person with a chain account.
    pub fn cosmos(name: &str, setting: &Setting) -> Result<Self, HostError> {
        Ok(Self {
            name: name.to_owned(),
            keys: Keys::Cosmos(Account::named(name, setting)?),
        })
    }

    /// Creates a person with an Ethereum wallet, and no chain account or coins.
    pub fn ethereum(name: &str, setting: &Setting) -> Result<Self, HostError> {
        let key = derive_key(name, &setting.edition)?;
        Ok(Self {
            name: name.to_owned(),
            keys: Keys::Ethereum(EthereumSigner::from_key(key)),
        })
    }

    /// Returns the person's chain account, if they have one.
    pub fn account(&self) -> Option<&Account> {
        match &self.keys {
            Keys::Cosmos(account) => Some(account),
            Keys::Ethereum(_) => None,
        }
    }

    /// Returns the wallet that identifies the person in a group.
    pub fn wallet(&self) -> Wallet {
        match &self.keys {
            Keys::Cosmos(account) => Wallet::Cosmos(account.address.clone()),
            Keys::Ethereum(signer) => Wallet::Ethereum(signer.address()),
        }
    }

    /// Returns the person's chain account, or fails if they have none.
    pub fn own_account(&self) -> StoryResult<&Account> {
        self.account().ok_or_else(|| StoryError::Missing {
            what: format!("account of {}", self.name),
        })
    }

    /// Returns a core seat for the person.
    pub fn seat(&self) -> SeatSpec {
        self.seat_as(Standing::Core)
    }

    /// Returns a seat for the person with this standing.
    pub fn seat_as(&self, standing: Standing) -> SeatSpec {
        SeatSpec {
            name: self.name.clone(),
            holder: Holder::person(vec![self.wallet()]),
            standing,
            weight: None,
        }
    }

    /// Adds this person's signature to an order.
    pub(crate) async fn sign_order(
        &self,
        mut order: SignedOrder,
        place: &OrderPlace<'_>,
        prefix: &str,
    ) -> Result<SignedOrder, HostError> {
        let json = order.act_json().map_err(broken)?;
        let fields = order
            .fields(&json, place)
            .ok_or_else(|| broken("this message can't be sent as a signed action"))?;
        let signature = match &self.keys {
            Keys::Cosmos(account) => sign_adr036(account.signer(), prefix, &fields.text()).await,
            Keys::Ethereum(signer) => sign_eip712(signer, &fields.eip712_digest()),
        };
        order.signatures.push(signature.map_err(broken)?);
        Ok(order)
    }

    /// Signs a ballot for someone else to submit. Returns `None` for a person with an account, who votes by
    /// transaction.
    pub fn sign(
        &self,
        subject: &BallotSubject,
        choice: Choice,
    ) -> Result<Option<SignedBallot>, HostError> {
        let Keys::Ethereum(signer) = &self.keys else {
            return Ok(None);
        };
        let (revision, expires) = (1, subject.deadline);
        let fields = BallotFields {
            chain: &subject.chain_id,
            group: &subject.group,
            proposal: subject.proposal,
            title: &subject.title,
            content_hash: subject.content_hash,
            choice: choice.as_str(),
            reason: "",
            revision,
            expires,
        };
        let signature = signer
            .sign_digest(&fields.eip712_digest())
            .map_err(broken)?;
        Ok(Some(SignedBallot {
            choice,
            reason: String::new(),
            revision,
            expires,
            signatures: vec![WalletSignature {
                wallet: self.wallet(),
                signature: signature.to_vec().into(),
            }],
        }))
    }
}

/// Sends coins for fees to everyone who has an account, in one transaction.
pub(crate) async fn fund_accounts<'p>(
    host: &dyn Host,
    people: impl IntoIterator<Item = &'p Person>,
) -> StoryResult<()> {
    fund_accounts_with(host, people, 0).await
}

/// Like [`fund_accounts`], with `more` extra coins for each person.
pub(crate) async fn fund_accounts_with<'p>(
    host: &dyn Host,
    people: impl IntoIterator<Item = &'p Person>,
    more: u128,
) -> StoryResult<()> {
    let accounts = people.into_iter().filter_map(Person::account);
    let gift = |account: &Account| Message::Send {
        to: account.address.clone(),
        amount: host.setting().pocket_money.saturating_add(more),
    };
    let gifts = accounts.map(gift).collect();
    let result = host.submit(host.purse(), gifts).await;
    result.context("funding the members' accounts").map(|_| ())
}
