//! Creates the co-ops and their network, and passes their first decisions.

use cosmwasm_std::coins;
use folkmoot_api::action::Action;
use folkmoot_api::document::{DocumentKind, DocumentSpec};
use folkmoot_presets::Setting;
use folkmoot_rules::{Rule, Status};
use futures::future::try_join4;
use sha2::{Digest, Sha256};

use super::coop::{Coop, described};
use super::script::{
    BAKERS, BAKERY, ENGINEERS, FARM, FARMERS, FITTERS, LUIS, MEMBERS, NETWORK, PURPOSE, RIVERSIDE,
    TOM, Votes, WITH_ACCOUNTS,
};
use crate::charters::{INTERNAL, preset, upstream};
use crate::client::group::Group;
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult};
use crate::host::Host;

/// Payments above this amount need two thirds at Riverside.
const LARGE_PAYMENT: u128 = 1_000;
const RIVERSIDE_SAVINGS: u128 = 5_500;
const MOST_MEMBERS: Votes = "yyyyyy yy-yyy y-yyy- yy-y-y";

pub(super) struct Valley<'h> {
    pub(super) riverside: Coop<'h>,
    pub(super) farm: Coop<'h>,
    pub(super) bakery: Coop<'h>,
    /// A supplier, which is not in the network.
    pub(super) fitters: Coop<'h>,
    pub(super) network: Group<'h>,
}

impl<'h> Valley<'h> {
    /// `site` is the address of the web app, at which Riverside's purpose can be read.
    pub(super) async fn create(host: &'h dyn Host, site: &str) -> StoryResult<Self> {
        let setting = Setting {
            budget_above: coins(LARGE_PAYMENT, &host.setting().denom),
            ..Setting::default()
        };
        let shop = preset("consumer-cooperative", &setting)?;
        // One more yes must decide, however many earlier visitors haven't voted.
        let shop = upstream(shop, Rule::majority_of_all());
        let workers = preset("worker-cooperative", &setting)?;
        let bakers = upstream(workers.clone(), Rule::two_thirds());
        let (riverside, farm, bakery, fitters) = try_join4(
            Coop::create(host, RIVERSIDE, shop, &MEMBERS, WITH_ACCOUNTS),
            Coop::create(host, FARM, workers.clone(), &FARMERS, 1),
            Coop::create(host, BAKERY, bakers, &BAKERS, 1),
            Coop::create(host, FITTERS, workers, &ENGINEERS, 1),
        )
        .await?;
        let joint = Setting {
            max_lead_time: Some(INTERNAL),
            ..Setting::default()
        };
        let seats = [&riverside, &farm, &bakery].map(|coop| coop.group.seat(INTERNAL));
        let charter = preset("equal-partnership", &joint)?;
        let valley = Self {
            network: Group::create(host, NETWORK, charter, seats.into()).await?,
            riverside,
            farm,
            bakery,
            fitters,
        };
        valley.pass_first_decisions(site).await?;
        Ok(valley)
    }

    async fn pass_first_decisions(&self, site: &str) -> StoryResult<()> {
        let host = self.network.host;
        let (own, farm, bakery, ()) = try_join4(
            self.set_up_riverside(site),
            self.join(&self.farm, "yyyyyyy-"),
            self.join(&self.bakery, "yyyyy"),
            self.riverside.group.fund(host.purse(), RIVERSIDE_SAVINGS),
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

    /// Has a co-op vote to join the network, with its first member as its representative.
    async fn join(&self, coop: &Coop<'h>, votes: Votes) -> StoryResult<Proposal<'h>> {
        let actions = vec![
            coop.group.join_action(&self.network, INTERNAL),
            coop.appoint(0, None).await?,
        ];
        let text = "Three co-ops would share equipment and costs. Each has one vote, and keeps its own rules and money.";
        let proposal = described(&format!("Join the {NETWORK}"), text, actions);
        coop.propose(0, proposal, votes).await
    }
}
