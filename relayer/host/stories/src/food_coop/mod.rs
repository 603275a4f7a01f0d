//! Riverside Food Co-op, which visitors of the demo's web app join with one click. Like its neighbours and their network,
//! it is for members only, and keeps books.
//!
//! Each visitor takes over one of the co-op's members, and gets a joint decision of their own: the farm has voted yes,
//! the bakery has voted no, and Riverside is one vote short. The visitor also funds a team, and can stop its payment.

pub(crate) mod coop;
mod founding;
pub(crate) mod garden;
pub(crate) mod narration;
pub(crate) mod script;
pub(crate) mod site;

use folkmoot_rules::{ProposalId, Seconds, Status};
use folkmoot_runtime::demo::{DemoRepeats, DemoTask, DemoVisits};
use folkmoot_services::books::{self, PaymentRequest};
use futures::future::try_join3;

use self::coop::described;
use self::founding::Valley;
use self::garden::{Garden, Job, reply};
use self::script::{
    BAKERY_VOTES, COOLER, Discussion, FARM_VOTES, FITTERS, GUESTS, HISTORY, JOINT, Motion,
    OwnMotion, Payee, RIVERSIDE_VOTES, TREASURER,
};
use self::site::{Site, attempt, cents};
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult, broken};
use crate::host::{Host, advance_to};

/// The time between two of Riverside's proposals. Voting takes a week.
const INTERVAL: Seconds = Seconds::days(8);
/// How long the payment and the first joint decision have been open when the first visitor arrives. The joint decision
/// must outlast the review of the garden's payment.
const PAYMENT_AGE: Seconds = Seconds::days(3);
const JOINT_AGE: Seconds = Seconds::hours(6);
const BETWEEN_COMMENTS: Seconds = Seconds::minutes(37);
const TAKINGS: &str = "Shop takings";

/// The co-op, its neighbours and its visitors so far.
pub(crate) struct FoodCoop<'h> {
    host: &'h dyn Host,
    site: Site,
    visits: DemoVisits,
    valley: Valley<'h>,
    garden: Garden<'h>,
    visitors: usize,
    /// Riverside's latest proposal to replace the cooler, and its vote on the latest joint decision.
    payment: Option<Proposal<'h>>,
    mirror: Option<Proposal<'h>>,
}

impl<'h> FoodCoop<'h> {
    /// Creates the co-op and about seven weeks of its history, moving the chain's clock. The history ends at the Unix
    /// time `today`, or later if the chain's clock is already too far ahead.
    ///
    /// # Errors
    /// Fails if the host fails, or a vote has an unexpected outcome.
    pub async fn create(
        host: &'h dyn Host,
        site: Site,
        visits: DemoVisits,
        repeats: DemoRepeats,
        today: u64,
    ) -> StoryResult<Self> {
        let span = INTERVAL.0 * (HISTORY.len() as u64 + 1) + PAYMENT_AGE.0;
        advance_to(host, today.saturating_sub(span)).await?;
        let start = host.now().await.context("reading the time")?;
        let mut coop = Self {
            valley: Valley::create(host, &site).await?,
            garden: Garden::found(host, &site, repeats).await?,
            host,
            visits,
            site,
            visitors: 0,
            payment: None,
            mirror: None,
        };
        let riverside = &coop.valley.riverside;
        advance_to(host, INTERVAL.after(start)).await?;
        let mut opened = Vec::new();
        for (own, income) in &HISTORY {
            riverside.earn(TAKINGS, *income).await?;
            opened.push((coop.propose(own).await?, own));
            coop.settle().await?;
            host.advance(INTERVAL).await.context("waiting a week")?;
            coop.site
                .pay_all(riverside.member(TREASURER)?, &riverside.group)
                .await?;
        }
        coop.settle().await?;
        let payment = coop.propose(&COOLER).await?;
        advance_to(host, start + span - JOINT_AGE.0).await?;
        let mirror = coop.propose_jointly().await?;
        advance_to(host, start + span).await?;
        coop.garden.ensure_payment().await?;
        for (proposal, own) in opened {
            proposal.expect_outcome(own.outcome).await?;
            coop.discuss(&proposal, own.motion.discussion).await?;
        }
        coop.discuss(&payment, COOLER.motion.discussion).await?;
        coop.discuss(&mirror, coop.next_joint().discussion).await?;
        (coop.payment, coop.mirror) = (Some(payment), Some(mirror));
        Ok(coop)
    }

    /// Welcomes visitors one at a time until the web app shuts down.
    pub async fn serve(mut self) {
        loop {
            tokio::select! {
                visit = self.visits.recv() => {
                    let Some(visit) = visit else { return };
                    let key = self.welcome().await.map_err(|error| error.to_string());
                    // The visitor may have stopped waiting for the response.
                    drop(visit.send(key));
                }
                job = self.garden.next_job() => self.run(job).await,
            }
        }
    }

    async fn run(&mut self, job: Job) {
        match job {
            Job::Repeat(request) if request.task == DemoTask::JointVote => {
                let result = self.renew_joint_vote(&request.wallet).await;
                reply(request, result);
            }
            job => self.garden.run(job).await,
        }
    }

    /// Gives a visitor another joint decision, if hers has closed.
    async fn renew_joint_vote(&mut self, wallet: &str) -> StoryResult<()> {
        let Some(mut tasks) = self.site.tasks_of(wallet) else {
            return Ok(());
        };
        let riverside = &self.valley.riverside.group;
        let current = (tasks.joint_vote.as_ref()).map(|(_, id)| riverside.proposal(*id));
        if !is_open(current.as_ref()).await? {
            tasks.joint_vote = Some(self.take_joint_vote().await?);
            self.site.assign(wallet, tasks);
        }
        Ok(())
    }

    /// Makes sure that a payment and a joint decision are waiting for the next guest, and returns that guest's key.
    async fn welcome(&mut self) -> StoryResult<String> {
        if !is_open(self.payment.as_ref()).await? {
            let income = COOLER.motion.payment.map_or(0, |(_, amount)| amount);
            self.valley.riverside.earn(TAKINGS, income).await?;
            let payment = self.propose(&COOLER).await?;
            self.settle().await?;
            self.discuss(&payment, COOLER.motion.discussion).await?;
            self.payment = Some(payment);
        }
        let joint_vote = self.take_joint_vote().await?;
        let visitor = self.visitors;
        self.visitors += 1;
        self.garden.welcome(visitor, Some(joint_vote)).await
    }

    /// Returns Riverside's vote on an open joint decision that no other visitor has been given.
    async fn take_joint_vote(&mut self) -> StoryResult<(String, ProposalId)> {
        let mirror = match self.mirror.take() {
            Some(mirror) if is_open(Some(&mirror)).await? => mirror,
            _ => {
                let mirror = self.propose_jointly().await?;
                self.discuss(&mirror, self.next_joint().discussion).await?;
                mirror
            }
        };
        Ok((mirror.group.address, mirror.id))
    }

    fn next_joint(&self) -> &'static Motion {
        &JOINT[self.visitors % GUESTS]
    }

    async fn propose(&self, own: &OwnMotion) -> StoryResult<Proposal<'h>> {
        let riverside = &self.valley.riverside;
        let Some(request) = self.payment_request(&own.motion).await? else {
            let statement = described(own.motion.title, own.motion.text, Vec::new());
            return riverside.propose(own.proposer, statement, own.votes).await;
        };
        let message = self
            .site
            .request_payment(riverside.member(own.proposer)?, &riverside.group, request)
            .await?;
        riverside.open(own.proposer, message, own.votes).await
    }

    /// Opens the next joint decision, and casts every vote except those of the next visitor and earlier ones. Returns
    /// Riverside's mirror.
    async fn propose_jointly(&self) -> StoryResult<Proposal<'h>> {
        let Valley {
            riverside,
            farm,
            bakery,
            network,
        } = &self.valley;
        let motion = self.next_joint();
        let cost = motion.payment.map_or(0, |(_, amount)| amount);
        self.valley
            .earn_jointly("Takings from our market stall", cost)
            .await?;
        let request = self.payment_request(motion).await?;
        let request = request
            .ok_or_else(|| broken("it pays nobody"))
            .context(motion.title)?;
        let proposer = farm.member(0)?;
        let message = self
            .site
            .request_payment(proposer, network, request)
            .await?;
        self.site.send(proposer, &farm.group, message).await?;
        self.settle().await?;
        let joint = network.latest_proposal().await?;
        let mirror = riverside.group.mirror_of(&joint).await?;
        let guests = (0..GUESTS).map(|guest| if guest <= self.visitors { '-' } else { 'n' });
        let votes: String = RIVERSIDE_VOTES.chars().chain(guests).collect();
        try_join3(
            farm.vote(&farm.group.mirror_of(&joint).await?, FARM_VOTES),
            bakery.vote(&bakery.group.mirror_of(&joint).await?, BAKERY_VOTES),
            riverside.vote(&mirror, &votes),
        )
        .await?;
        self.settle().await?;
        joint.expect_weights([1, 1, 0, 0]).await?;
        mirror.expect_status(Status::Open).await?;
        Ok(mirror)
    }

    async fn payment_request(&self, motion: &Motion) -> StoryResult<Option<PaymentRequest>> {
        let Some((payee, euros)) = motion.payment else {
            return Ok(None);
        };
        let riverside = &self.valley.riverside;
        let payee = match payee {
            Payee::Member(place) => {
                let wallet = riverside.member(place)?.wallet();
                books::Payee::Member(riverside.group.seat_id_of(wallet.key()).await?)
            }
            Payee::Farm => books::Payee::Group(self.valley.farm.group.address.clone()),
            Payee::Fitters => books::Payee::Supplier {
                name: FITTERS.to_owned(),
                bank_details: String::new(),
            },
        };
        Ok(Some(PaymentRequest {
            payee,
            amount: cents(euros),
            description: motion.title.to_owned(),
            text: Some(motion.text.to_owned()),
            receipt: None,
            role: None,
            from_round: false,
        }))
    }

    /// Posts comments at intervals after the proposal's opening, but none in the future.
    async fn discuss(&self, proposal: &Proposal<'h>, discussion: Discussion) -> StoryResult<()> {
        let now = self.host.now().await.context("reading the time")?;
        let mut at = proposal.view().await?.opened_at;
        for (author, text) in discussion {
            at = BETWEEN_COMMENTS.after(at).min(now);
            let (group, author) = (&proposal.group, self.valley.riverside.member(*author)?);
            let posted = self
                .site
                .comment(&group.address, proposal.id, author, at, text)
                .await;
            attempt("posting a comment", posted)?;
        }
        Ok(())
    }

    async fn settle(&self) -> StoryResult<()> {
        self.host.settle().await.context("waiting for the server")
    }
}

async fn is_open(proposal: Option<&Proposal<'_>>) -> StoryResult<bool> {
    match proposal {
        Some(proposal) => Ok(proposal.view().await?.status == Status::Open),
        None => Ok(false),
    }
}
