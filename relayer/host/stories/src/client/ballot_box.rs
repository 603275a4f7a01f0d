//! Sends signed requests to a group's ballot box, and reads what the voting booth needs from any host.

use std::cell::{Cell, RefCell};

use folkmoot_api::ballot_box::{
    BoxBallot, BoxQuery, Forwarded, Request, SECRET_BALLOT_EVENT, VoteStage, VoteView,
};
use folkmoot_api::bylaws::BylawsView;
use folkmoot_api::limits::MAX_PAGE;
use folkmoot_api::msg::{ExecuteMsg, OrderPlace, QueryMsg, SeatView, SignedOrder};
use folkmoot_booth::{CeremonyRecord, Member, RECORD_VERSION, Record, RecordedBallot};
use folkmoot_rules::{ProposalId, Seconds};
use serde::de::DeserializeOwned;

use super::group::Group;
use crate::error::{Context, StoryResult, broken, expect};
use crate::people::Person;

/// A group's part of a ballot box. The group must fit on one page, and all its members must be voters.
pub struct BallotBox<'h> {
    pub group: Group<'h>,
    pub address: String,
    /// The number of the last order.
    orders: Cell<u64>,
    /// The proofs and signatures from the box's events. The in-memory host has no blocks to read them from later.
    published: RefCell<Vec<Forwarded>>,
}

impl<'h> BallotBox<'h> {
    /// Deploys the box if the chain has none.
    pub async fn of(group: Group<'h>) -> StoryResult<Self> {
        let address = group
            .host
            .ballot_box()
            .await
            .context("deploying the ballot box")?;
        Ok(Self {
            group,
            address,
            orders: Cell::default(),
            published: RefCell::default(),
        })
    }

    /// Has each person sign their request, and submits them in one batch. Fails if any is refused.
    pub async fn send(
        &self,
        proposal: ProposalId,
        requests: Vec<(&Person, Request)>,
    ) -> StoryResult<()> {
        let (group, setting) = (&self.group, self.group.host.setting());
        let view = group.proposal(proposal).view().await?;
        let what = format!(
            "sending requests about \"{}\" in {}",
            view.title, group.name
        );
        let place = OrderPlace {
            chain: &setting.chain_id,
            group: &group.address,
            group_name: &group.name,
            subject: &view.title,
        };
        let expires = Seconds::days(1).after(group.host.now().await.context(&what)?);
        let mut orders = Vec::new();
        for (person, request) in requests {
            self.orders.set(self.orders.get() + 1);
            let order = SignedOrder {
                seat: group.seat_id_of(person.wallet().key()).await?,
                act: Box::new(ExecuteMsg::BallotBox { proposal, request }),
                content_hash: Some(view.content_hash.clone()),
                number: self.orders.get(),
                expires,
                signatures: Vec::new(),
            };
            orders.push(
                person
                    .sign_order(order, &place, &setting.prefix)
                    .await
                    .context(&what)?,
            );
        }
        let outcome = group
            .call(group.host.purse(), ExecuteMsg::CarryOrders { orders })
            .await
            .context(&what)?;
        let events = outcome
            .events
            .iter()
            .filter(|event| event.kind.ends_with(SECRET_BALLOT_EVENT));
        for json in events.filter_map(|event| event.attribute("request")) {
            let request = serde_json::from_slice(json.as_bytes())
                .map_err(broken)
                .context(&what)?;
            self.published.borrow_mut().push(request);
        }
        expect(
            format!("the refusal when {what}"),
            &outcome.attribute("order_refused", "reason"),
            &None,
        )
    }

    pub async fn vote(&self, proposal: ProposalId) -> StoryResult<VoteView> {
        self.query(|group| BoxQuery::Vote { group, proposal }).await
    }

    /// Returns the key ceremony of the current tellers.
    pub async fn ceremony(&self) -> StoryResult<CeremonyRecord> {
        let bylaws: BylawsView = self.group.query(&QueryMsg::Bylaws {}).await?;
        let proposal = bylaws.appointed_by;
        let seats: Vec<SeatView> = self
            .group
            .query(&QueryMsg::Seats {
                start_after: None,
                limit: Some(MAX_PAGE),
            })
            .await?;
        Ok(CeremonyRecord {
            ballot_box: self.address.clone(),
            group: self.group.address.clone(),
            group_name: self.group.name.clone(),
            proposal,
            view: self
                .query(|group| BoxQuery::Ceremony { group, proposal })
                .await?,
            members: seats.into_iter().map(Member::from).collect(),
        })
    }

    /// Returns everything needed to count a secret vote, or to verify it.
    pub async fn record(&self, proposal: ProposalId) -> StoryResult<Record> {
        let (vote, ceremony) = (self.vote(proposal).await?, self.ceremony().await?);
        let stored: Vec<BoxBallot> = self
            .query(|group| BoxQuery::Ballots {
                group,
                proposal,
                start_after: None,
                limit: Some(MAX_PAGE),
            })
            .await?;
        let ballots = stored
            .into_iter()
            .map(|ballot| RecordedBallot::new(ballot, &self.published.borrow()));
        let result = match (vote.stage, &vote.formalities.election) {
            (VoteStage::Counted, Some(_)) => Some(
                self.query(|group| BoxQuery::Winners { group, proposal })
                    .await?,
            ),
            _ => None,
        };
        Ok(Record {
            version: RECORD_VERSION,
            chain: self.group.host.setting().chain_id.clone(),
            time: self.group.host.now().await.context("reading the time")?,
            group: self.group.address.clone(),
            group_name: self.group.name.clone(),
            proposal,
            title: self.group.proposal(proposal).view().await?.title,
            display_title: None,
            vote,
            electorate: ceremony.members.clone(),
            ceremony: Some(ceremony),
            delegations: Vec::new(),
            ballots: ballots.collect(),
            result,
        })
    }

    async fn query<T: DeserializeOwned>(
        &self,
        query: impl FnOnce(String) -> BoxQuery,
    ) -> StoryResult<T> {
        let query = query(self.group.address.clone());
        let answer = self.group.host.query_box(&self.address, &query).await;
        answer
            .and_then(|json| serde_json::from_value(json).map_err(broken))
            .context(format!("{query:?}"))
    }
}
