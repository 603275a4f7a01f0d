//! Measures signed orders and ballots in each signature format, with one group per format.

use anyhow::{Context, Result, ensure};
use folkmoot_api::msg::{
    ExecuteMsg, GroupView, OrderPlace, ProposalView, QueryMsg, SeatId, SeatSpec, SignedBallot,
    SignedOrder, Text,
};
use folkmoot_api::wallet::Wallet;
use folkmoot_chain::{Node, TxResult, attribute};
use folkmoot_rules::{BallotFields, Choice};

use super::accounts;
use super::chain::Sender;
use super::groups::{Founder, Group, INTERNAL, charter};
use super::lifecycle::Fixture;
use super::operation::Operation;
use super::rows::Rows;
use crate::key::{FORMATS, Key, SignatureFormat};

/// The number of members besides the proposer. It is large enough that a batch of ballots does not decide the outcome.
const MEMBERS: usize = 100;
/// Ballots in a batch.
const BALLOTS: usize = 50;
/// Orders in a batch.
const ORDERS: usize = 20;
const DAY: u64 = 86_400;

/// A group whose members all use one signature format.
struct Signing<'a> {
    fixture: &'a Fixture<'a>,
    form: SignatureFormat,
    group: Group,
    name: String,
    keys: Vec<Key>,
}

/// The names of the accounts that open proposals, one for each format.
pub fn openers() -> impl Iterator<Item = String> {
    FORMATS
        .iter()
        .map(|form| format!("orders {}", form.as_str()))
}

/// Measures ballots and orders in every format. `accounts` corresponds to [`openers`].
pub async fn measure(
    founder: &Founder<'_>,
    fixture: &Fixture<'_>,
    accounts: &[Sender],
    rows: &mut Rows,
) -> Result<()> {
    for (form, opener) in FORMATS.into_iter().zip(accounts) {
        let signing = Signing::create(founder, fixture, form, opener).await?;
        signing.ballots(opener, rows).await?;
        signing.orders(rows).await?;
    }
    Ok(())
}

impl<'a> Signing<'a> {
    async fn create(
        founder: &Founder<'_>,
        fixture: &'a Fixture<'a>,
        form: SignatureFormat,
        opener: &Sender,
    ) -> Result<Self> {
        let name = format!("signing {}", form.as_str());
        let key = |number| Key::new(form, &format!("folkmoot gas, {name} {number}"));
        let keys: Vec<Key> = (0..MEMBERS).map(key).collect();
        let mut seats: Vec<SeatSpec> = vec![accounts::seat(
            1,
            vec![Wallet::Cosmos(opener.address.clone())],
        )];
        for (place, key) in keys.iter().enumerate() {
            seats.push(accounts::seat(
                place + 2,
                vec![key.wallet(&fixture.chain.prefix)?],
            ));
        }
        let charter = charter(INTERNAL, &fixture.relayer.address);
        let group = founder.found_large(&name, charter, seats).await?;
        let view: GroupView = group.query(fixture.chain, &QueryMsg::Group {}).await?;
        Ok(Self {
            fixture,
            form,
            name: view.name,
            group,
            keys,
        })
    }

    /// Measures a batch of ballots that does not decide the proposal.
    async fn ballots(&self, opener: &Sender, rows: &mut Rows) -> Result<()> {
        let propose = ExecuteMsg::Propose {
            proposal: self.fixture.proposal(Text::None),
        };
        let result = self.call(opener, "opening a proposal", &propose).await?;
        let number = attribute(&result.events, "wasm-proposal_opened", "proposal");
        let number = number.context("the event has no proposal id")?.parse()?;
        let proposal_view = self.group.proposal(self.fixture.chain, number).await?;
        let mut ballots = vec![];
        for key in self.keys.iter().take(BALLOTS) {
            ballots.push(self.ballot(key, &proposal_view).await?);
        }
        let cast = ExecuteMsg::CastBallots {
            proposal: number,
            ballots,
        };
        let result = self
            .call(self.fixture.relayer, "carrying ballots", &cast)
            .await?;
        self.record(
            Operation::SignedBallot(self.form, BALLOTS),
            BALLOTS,
            &result,
            rows,
        )?;
        let view = self.group.proposal(self.fixture.chain, number).await?;
        let counted = view.tally.seats.yes;
        ensure!(
            counted == u128::try_from(BALLOTS)?,
            "{counted} of {BALLOTS} ballots were counted in {}",
            self.name
        );
        Ok(())
    }

    async fn ballot(&self, key: &Key, proposal_view: &ProposalView) -> Result<SignedBallot> {
        let (choice, revision, expires) = (Choice::Yes, 1, proposal_view.deadline);
        let fields = BallotFields {
            chain: self.fixture.chain.client.chain_id(),
            group: &self.group.address,
            proposal: proposal_view.proposal,
            title: &proposal_view.title,
            content_hash: proposal_view.content_hash.as_slice().try_into()?,
            choice: choice.as_str(),
            reason: "",
            revision,
            expires,
        };
        let (digest, text) = (fields.eip712_digest(), fields.text(&self.name));
        let prefix = &self.fixture.chain.prefix;
        Ok(SignedBallot {
            choice,
            reason: String::new(),
            revision,
            expires,
            signatures: vec![key.sign(prefix, &digest, &text).await?],
        })
    }

    /// Measures one order alone, then a batch. Each order opens the standard proposal.
    async fn orders(&self, rows: &mut Rows) -> Result<()> {
        let expires = self.fixture.chain.client.status().await?.time + DAY;
        let mut signed = vec![];
        for (place, key) in self.keys.iter().enumerate().take(ORDERS + 1) {
            signed.push(self.order(place, key, expires).await?);
        }
        let rest = signed.split_off(1);
        for orders in [signed, rest] {
            let count = orders.len();
            let carry = ExecuteMsg::CarryOrders { orders };
            let result = self
                .call(self.fixture.relayer, "carrying orders", &carry)
                .await?;
            let refused = attribute(&result.events, "wasm-order_refused", "reason");
            ensure!(refused.is_none(), "an order was refused: {refused:?}");
            self.record(Operation::Order(self.form, count), count, &result, rows)?;
        }
        Ok(())
    }

    async fn order(&self, place: usize, key: &Key, expires: u64) -> Result<SignedOrder> {
        let proposal = self.fixture.proposal(Text::None);
        let title = proposal.title.clone();
        let order = SignedOrder {
            seat: SeatId(u32::try_from(place + 2)?),
            act: Box::new(ExecuteMsg::Propose { proposal }),
            content_hash: None,
            number: u64::try_from(place)?,
            expires,
            signatures: vec![],
        };
        let json = order.act_json()?;
        let at = OrderPlace {
            chain: self.fixture.chain.client.chain_id(),
            group: &self.group.address,
            group_name: &self.name,
            subject: &title,
        };
        let fields = order.fields(&json, &at).context("no act")?;
        let (digest, text) = (fields.eip712_digest(), fields.text());
        let prefix = &self.fixture.chain.prefix;
        let signatures = vec![key.sign(prefix, &digest, &text).await?];
        Ok(SignedOrder {
            signatures,
            ..order
        })
    }

    async fn call(&self, by: &Sender, what: &str, msg: &ExecuteMsg) -> Result<TxResult> {
        let call = self.group.call(&by.address, msg)?;
        self.fixture.chain.send_and_wait(by, what, vec![call]).await
    }

    /// Records the gas per item of a transaction with `count` items.
    fn record(
        &self,
        operation: Operation,
        count: usize,
        result: &TxResult,
        rows: &mut Rows,
    ) -> Result<()> {
        let gas = result.gas_used.div_ceil(u64::try_from(count)?);
        rows.record_gas(operation, gas, vec![result.hash]);
        Ok(())
    }
}
