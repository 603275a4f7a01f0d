//! A team whose payments go ahead unless its funders stop them. The demo's visitors are among the funders.

use std::time::Duration;

use folkmoot_api::action::ActionKind;
use folkmoot_api::charter::{CharterSpec, Refer, Stage};
use folkmoot_api::limits::MAX_BARRED;
use folkmoot_rules::{ProposalId, ReviewMode, Rule, Seconds, Status};
use folkmoot_runtime::demo::{DemoRepeat, DemoRepeats, DemoTasks, DemoVisits};
use folkmoot_services::books::{Payee, PaymentRequest};
use folkmoot_services::oversight::add_review;
use futures::future::try_join;
use secrecy::ExposeSecret;

use super::coop::{Coop, described};
use super::script::{
    FUNDER_VOTES, FUNDERS, GARDENER_VOTES, GARDENERS, GUESTS, MEMBERS, OTHER_FUNDERS, PURCHASES,
    REVIEW_DAYS, TEAM,
};
use super::site::{Site, cents};
use crate::charters::simple;
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult, expect};
use crate::host::{Account, Host};

const REVIEW: Seconds = Seconds::days(REVIEW_DAYS);
/// How long each group votes. A veto must be decided within the review.
const VOTING: Seconds = Seconds::days(1);
/// How much more than a purchase the funders have given, in euros.
const SPARE: u64 = 700;
/// How often the other funders look for a visitor's veto.
const VETO_POLL: Duration = Duration::from_millis(500);

/// The team, its funders, and the payment that is under review.
pub(crate) struct Garden<'h> {
    host: &'h dyn Host,
    team: Coop<'h>,
    funders: Coop<'h>,
    repeats: DemoRepeats,
    /// The latest payment. Visitors share it, because only five reviews can be open at a time.
    payment: Option<Proposal<'h>>,
    payments: usize,
    /// The funders' latest proposal that the other funders have seen.
    seen: ProposalId,
    has_visitors: bool,
}

/// Something that a visitor may be waiting for.
pub(super) enum Job {
    Repeat(DemoRepeat),
    SupportVetoes,
}

impl<'h> Garden<'h> {
    /// Creates both groups, and puts a payment under review.
    pub(crate) async fn create(
        host: &'h dyn Host,
        site: &Site,
        repeats: DemoRepeats,
    ) -> StoryResult<Self> {
        let mut garden = Self::found(host, site, repeats).await?;
        garden.ensure_payment().await?;
        Ok(garden)
    }

    /// Welcomes visitors, whose only task is the payment, until the web app shuts down.
    pub(crate) async fn serve(mut self, mut visits: DemoVisits) {
        let mut visitors = 0;
        loop {
            tokio::select! {
                visit = visits.recv() => {
                    let Some(visit) = visit else { return };
                    let key = self.welcome(visitors, None).await;
                    visitors += 1;
                    // The visitor may have stopped waiting for the response.
                    drop(visit.send(key.map_err(|error| error.to_string())));
                }
                job = self.next_job() => self.run(job).await,
            }
        }
    }

    /// Creates both groups, which agree on oversight.
    pub(super) async fn found(
        host: &'h dyn Host,
        site: &Site,
        repeats: DemoRepeats,
    ) -> StoryResult<Self> {
        let guests = &MEMBERS[MEMBERS.len() - GUESTS..];
        let names = [&OTHER_FUNDERS[..], guests].concat();
        let (team, funders) = try_join(
            Coop::create(host, site, TEAM, charter(), &GARDENERS),
            Coop::create(host, site, FUNDERS, charter(), &names),
        )
        .await?;
        let oversee = described(
            &format!("Oversee the {TEAM}"),
            "The team decides how to spend our money. We can stop a payment, but can't change it.",
            vec![funders.group.become_house_action(&team.group, REVIEW)],
        );
        let oversee = funders.propose(0, oversee, "yyyyy y-----").await?;
        host.settle().await.context("offering oversight")?;
        let mut reviewed = charter();
        let review = Stage::Refer(Refer {
            house: funders.group.address.clone(),
            mode: ReviewMode::Optimistic,
            window: REVIEW,
            min_height_delta: 0,
        });
        add_review(&mut reviewed, ActionKind::Spend, "payments", &review);
        let accept = described(
            &format!("Accept oversight by the {FUNDERS}"),
            "Each of our payments waits for a short time, and then goes ahead unless they stop it.",
            vec![
                team.group.appoint_house_action(&funders.group, REVIEW),
                team.group.amend_action(reviewed).await?,
            ],
        );
        let accept = team.propose(0, accept, GARDENER_VOTES).await?;
        host.settle().await.context("accepting oversight")?;
        oversee.expect_status(Status::Executed).await?;
        accept.expect_status(Status::Executed).await?;
        Ok(Self {
            host,
            team,
            funders,
            repeats,
            payment: None,
            payments: 0,
            seen: oversee.id,
            has_visitors: false,
        })
    }

    /// Returns the payment that is under review. If there is none, the team decides on another.
    pub(super) async fn ensure_payment(&mut self) -> StoryResult<(String, ProposalId)> {
        let team = &self.team;
        if let Some(payment) = &self.payment
            && is_under_review(payment).await?
        {
            return Ok((team.group.address.clone(), payment.id));
        }
        let purchase = &PURCHASES[self.payments % PURCHASES.len()];
        let euros = price_of_payment(self.payments);
        self.payments += 1;
        let grant = euros + SPARE;
        team.earn("Grant from our funders", grant).await?;
        let request = PaymentRequest {
            payee: Payee::Supplier {
                name: purchase.supplier.to_owned(),
                bank_details: String::new(),
            },
            amount: cents(euros),
            description: purchase.title.to_owned(),
            text: Some(purchase.text.to_owned()),
            receipt: None,
            role: None,
            from_round: false,
        };
        let proposer = team.member(0)?;
        let message = team.site.request_payment(proposer, &team.group, request);
        let payment = team.open(0, message.await?, GARDENER_VOTES).await?;
        self.host.settle().await.context("starting the review")?;
        let has_begun = is_under_review(&payment).await?;
        expect("whether the payment is under review", &has_begun, &true)?;
        let subject = (team.group.address.clone(), payment.id);
        self.payment = Some(payment);
        Ok(subject)
    }

    /// Gives the visitor with this number her tasks, and returns her key.
    pub(super) async fn welcome(
        &mut self,
        visitor: usize,
        joint_vote: Option<(String, ProposalId)>,
    ) -> StoryResult<String> {
        let tasks = DemoTasks {
            joint_vote,
            payment: self.ensure_payment().await?,
        };
        self.has_visitors = true;
        let guest = self
            .funders
            .member(OTHER_FUNDERS.len() + visitor % GUESTS)?;
        self.team.site.assign(guest.wallet().key(), tasks);
        let key = Account::secret(&guest.name, &self.host.setting().edition);
        Ok(key.context("creating a key")?.expose_secret().to_owned())
    }

    /// Waits for the next job. Cancelling this loses nothing.
    pub(super) async fn next_job(&mut self) -> Job {
        tokio::select! {
            Some(repeat) = self.repeats.recv() => Job::Repeat(repeat),
            () = tokio::time::sleep(VETO_POLL) => Job::SupportVetoes,
        }
    }

    pub(super) async fn run(&mut self, job: Job) {
        match job {
            Job::Repeat(request) => {
                let result = self.repeat(&request.wallet).await;
                reply(request, result);
            }
            // If this fails, the veto stays open without their votes, which the visitor can see.
            Job::SupportVetoes if self.has_visitors => drop(self.support_vetoes().await),
            Job::SupportVetoes => {}
        }
    }

    async fn repeat(&mut self, wallet: &str) -> StoryResult<()> {
        let payment = self.ensure_payment().await?;
        let site = &self.team.site;
        if let Some(tasks) = site.tasks_of(wallet) {
            site.assign(wallet, DemoTasks { payment, ..tasks });
        }
        Ok(())
    }

    /// The other funders vote for each veto that a visitor proposes, which leaves it one vote short.
    async fn support_vetoes(&mut self) -> StoryResult<()> {
        let latest = self.funders.group.latest_proposal().await?.id;
        while self.seen < latest {
            let proposal = self.funders.group.proposal(ProposalId(self.seen.0 + 1));
            let view = proposal.view().await?;
            self.seen = proposal.id;
            let payment = self.payment.as_ref();
            let notice = match payment.filter(|_| view.status == Status::Open) {
                Some(payment) => self.funders.group.notice_of(payment).await?,
                None => continue,
            };
            if notice.is_held_by(proposal.id) {
                self.funders.vote(&proposal, FUNDER_VOTES).await?;
            }
        }
        Ok(())
    }
}

/// A payment within a tenth of a vetoed one would need the funders' Yes, and leave a visitor nothing to veto. After the
/// script's purchases, each price is therefore a ninth below the last, until the team has forgotten the first veto.
fn price_of_payment(number: usize) -> u64 {
    let Some(later) = number.checked_sub(PURCHASES.len()) else {
        return PURCHASES[number].euros;
    };
    let prices = PURCHASES.iter().map(|purchase| purchase.euros);
    let lowest = prices.min().unwrap_or_default();
    (0..=later % (MAX_BARRED + 1)).fold(lowest, |price, _| price * 8 / 9)
}

pub(super) fn reply(request: DemoRepeat, result: StoryResult<()>) {
    let result = result.map_err(|error| error.to_string());
    // The visitor may have stopped waiting for the response.
    drop(request.reply_to.send(result));
}

/// More than half of all members decide.
fn charter() -> CharterSpec {
    CharterSpec {
        relay_buffer: VOTING,
        ..simple(Rule::majority_of_all(), VOTING)
    }
}

async fn is_under_review(payment: &Proposal<'_>) -> StoryResult<bool> {
    let status = payment.view().await?.status;
    Ok(matches!(status, Status::Referred { .. }))
}
