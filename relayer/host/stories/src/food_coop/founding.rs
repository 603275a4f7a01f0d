//! Creates the co-ops and their network, and passes their first decisions.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::books::{self, Entry};
use folkmoot_api::document::{DocumentKind, DocumentSpec};
use folkmoot_api::joint_books::{BooksTerms, EntryStep, JointBooks, ShareRequest};
use folkmoot_api::msg::{ExecuteMsg, QueryMsg};
use folkmoot_presets::Setting;
use folkmoot_rules::{Rule, Seconds, Status};
use futures::future::try_join3;
use sha2::{Digest, Sha256};

use super::coop::{Coop, described};
use super::script::{
    BAKERS, BAKERY, FARM, FARMERS, LUIS, MEMBERS, NETWORK, PURPOSE, RIVERSIDE, TOM, TREASURER,
    Votes,
};
use super::site::{CURRENCY, Site, cents};
use crate::charters::{INTERNAL, preset, upstream};
use crate::client::group::Group;
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult};
use crate::host::Host;

/// Payments above this amount need two thirds at Riverside.
const LARGE_PAYMENT: u64 = 1_000;
/// Each co-op's opening balance, and what it puts into the network, in euros.
const SAVINGS: u64 = 6_500;
const SHARE: u64 = 1_000;
const TIME_TO_AGREE: Seconds = Seconds::days(30);
const MOST_MEMBERS: Votes = "yyyyyy yy-yyy y-yyy- yy-y-y";

pub(super) struct Valley<'h> {
    pub(super) riverside: Coop<'h>,
    pub(super) farm: Coop<'h>,
    pub(super) bakery: Coop<'h>,
    pub(super) network: Group<'h>,
}

fn euros(amount: u64) -> Coin {
    Coin::new(cents(amount), books::denom(CURRENCY))
}

impl<'h> Valley<'h> {
    pub(super) async fn create(host: &'h dyn Host, site: &Site) -> StoryResult<Self> {
        let setting = Setting {
            budget_above: vec![euros(LARGE_PAYMENT)],
            ..Setting::default()
        };
        let shop = preset("consumer-cooperative", &setting)?;
        // One more yes must decide, however many earlier visitors haven't voted.
        let shop = upstream(shop, Rule::majority_of_all());
        let workers = preset("worker-cooperative", &setting)?;
        let bakers = upstream(workers.clone(), Rule::two_thirds());
        let (riverside, farm, bakery) = try_join3(
            Coop::create(host, site, RIVERSIDE, shop, &MEMBERS),
            Coop::create(host, site, FARM, workers, &FARMERS),
            Coop::create(host, site, BAKERY, bakers, &BAKERS),
        )
        .await?;
        let joint = Setting {
            max_lead_time: Some(INTERNAL),
            ..Setting::default()
        };
        let seats = [&riverside, &farm, &bakery].map(|coop| coop.group.seat(INTERNAL));
        let charter = preset("equal-partnership", &joint)?;
        let shares = [&riverside, &farm, &bakery]
            .map(|coop| ShareRequest::new(&coop.group.address, cents(SHARE).into()));
        let terms = ExecuteMsg::SetVentureTerms {
            terms: BooksTerms::new(
                books::denom(CURRENCY),
                &riverside.group.address,
                shares.into(),
            ),
            agree_by: TIME_TO_AGREE.after(host.now().await.context("reading the time")?),
        };
        let network = Group::create_with(host, NETWORK, charter, seats.into(), Some(terms)).await?;
        site.register(riverside.member(LUIS)?, &network, &[])
            .await?;
        let valley = Self {
            riverside,
            farm,
            bakery,
            network,
        };
        valley.pass_first_decisions(site.0.url()).await?;
        valley.pay_in_shares().await?;
        Ok(valley)
    }

    async fn pay_in_shares(&self) -> StoryResult<()> {
        let books: JointBooks = self.network.query(&QueryMsg::JointBooks {}).await?;
        for due in books.due {
            let mut others = [&self.farm, &self.bakery].into_iter();
            match others.find(|coop| coop.group.address == due.group) {
                Some(payer) => self.enter(payer, &self.riverside, due.entry).await?,
                None => self.enter(&self.riverside, &self.farm, due.entry).await?,
            }
        }
        Ok(())
    }

    /// Adds income to the network's books. Riverside's bank account holds the money.
    pub(super) async fn earn_jointly(&self, description: &str, euros: u64) -> StoryResult<()> {
        let holder = &self.riverside;
        let entry = holder
            .site
            .income(holder.member(TREASURER)?, &self.network, description, euros)
            .await?;
        self.enter(holder, &self.farm, entry).await
    }

    async fn enter(
        &self,
        recorder: &Coop<'h>,
        confirmer: &Coop<'h>,
        entry: Entry,
    ) -> StoryResult<()> {
        recorder
            .enter_in(&self.network, EntryStep::Record, entry.clone())
            .await?;
        confirmer
            .enter_in(&self.network, EntryStep::Confirm, entry)
            .await
    }

    /// `site` is the address of the web app, at which Riverside's purpose can be read.
    async fn pass_first_decisions(&self, site: &str) -> StoryResult<()> {
        let host = self.network.host;
        let (own, farm, bakery) = try_join3(
            self.set_up_riverside(site),
            self.join(&self.farm, "yyyyyyy-"),
            self.join(&self.bakery, "yyyyy"),
        )
        .await?;
        host.settle().await.context("founding the network")?;
        for proposal in own.into_iter().chain([farm, bakery]) {
            proposal.expect_status(Status::Executed).await?;
        }
        Ok(())
    }

    async fn set_up_riverside(&self, site: &str) -> StoryResult<[Proposal<'h>; 3]> {
        let coop = &self.riverside;
        let purpose = Action::AdoptDocument(Box::new(DocumentSpec {
            kind: DocumentKind::Purpose,
            title: PURPOSE.to_owned(),
            uri: format!("{site}/groups/{}#documents", coop.group.address),
            sha256: Sha256::digest(PURPOSE).to_vec().into(),
            answers: Vec::new(),
        }));
        let purpose = described("Adopt our purpose", PURPOSE, vec![purpose]);
        let officers = described(
            "Elect Luis as chair and Tom as treasurer",
            "Both were nominated at the annual meeting, and would serve for a year.",
            vec![
                coop.appoint(LUIS, Some("chair")).await?,
                coop.appoint(TOM, Some("treasurer")).await?,
            ],
        );
        Ok([
            coop.propose(LUIS, purpose, MOST_MEMBERS).await?,
            coop.propose(LUIS, officers, MOST_MEMBERS).await?,
            self.join(coop, MOST_MEMBERS).await?,
        ])
    }

    /// Has a co-op vote to join the network and pay in its share, with its first member as its representative.
    async fn join(&self, coop: &Coop<'h>, votes: Votes) -> StoryResult<Proposal<'h>> {
        coop.earn("Opening balance", SAVINGS).await?;
        let actions = vec![
            coop.group.join_action(&self.network, INTERNAL),
            Action::PayShare {
                group: self.network.address.clone(),
                amount: euros(SHARE),
            },
            coop.appoint(0, None).await?,
        ];
        let text = "Three co-ops would share equipment and costs. Each has one vote, and keeps its own rules and money.";
        let proposal = described(&format!("Join the {NETWORK}"), text, actions);
        coop.propose(0, proposal, votes).await
    }
}
