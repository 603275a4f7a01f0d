//! A team on one site, and its oversight group on another.

use folkmoot_group::action::Action;
use folkmoot_group::charter::{Refer, Stage as Step};
use folkmoot_protocol::links::{LinkKind, Stage, Terms};
use folkmoot_rules::{ProposalId, ReviewMode, Status};
use harness::builders::spend;

use super::gate::Mode;
use super::sites::{LEAD, Site, pair, settle, until, wait};

/// Has both groups agree on oversight. It is in force once the sites have synced.
pub async fn appoint(house: (&Site, &str), team: (&Site, &str)) -> Terms {
    let terms = pair(LinkKind::Oversight, house, team, LEAD).await;
    let appoint = Action::AppointHouse {
        group: terms.lower.proxy.clone(),
        response_time: LEAD,
    };
    team.0.pass(team.1, appoint).await;
    let agree = Action::BecomeHouse {
        group: terms.upper.proxy.clone(),
        response_time: LEAD,
    };
    house.0.pass(house.1, agree).await;
    terms
}

struct Oversight {
    town: Site,
    country: Site,
    team: String,
    terms: Terms,
}

impl Oversight {
    /// Every decision of the team can be vetoed for three days.
    async fn new() -> Self {
        let mut town = Box::pin(Site::open("town-1", 0, &["team"])).await;
        let mut country = Box::pin(Site::open("country-1", 120, &["house"])).await;
        let team = town.add_group("team", 3).await;
        let house = country.add_group("house", 3).await;
        town.world.contribute(&team, 1_000).await;
        let terms = appoint((&country, &house), (&town, &team)).await;
        let is_linked = async || country.status(&terms.upper.proxy).stage == Stage::Linked;
        until(&[&town, &country], "the groups link", is_linked).await;
        let review = Step::Refer(Refer {
            house: terms.lower.proxy.clone(),
            mode: ReviewMode::Optimistic,
            window: LEAD,
            min_height_delta: 0,
        });
        town.amend(&team, |charter| charter.procedures[0].stages.push(review))
            .await;
        settle(&[&town, &country]).await;
        Self {
            town,
            country,
            team,
            terms,
        }
    }

    const fn sites(&self) -> [&Site; 2] {
        [&self.town, &self.country]
    }

    fn set_gates(&self, mode: Mode) {
        self.town.gate.set(mode);
        self.country.gate.set(mode);
    }

    async fn pay(&self, amount: u128) -> ProposalId {
        let payment = spend(&self.town.world.address("caterer"), amount);
        self.town.pass(&self.team, payment).await
    }

    async fn status(&self, proposal: ProposalId) -> Status {
        self.town.world.proposal(&self.team, proposal).await.status
    }

    async fn is_held(&self, proposal: ProposalId) -> bool {
        matches!(self.status(proposal).await, Status::Referred { .. })
    }

    async fn wait(&self, days: u32) {
        settle(&self.sites()).await;
        wait(&self.sites(), days).await;
        settle(&self.sites()).await;
    }

    async fn reaches(&self, proposal: ProposalId, status: Status) {
        let has_status = async || self.status(proposal).await == status;
        until(
            &self.sites(),
            &format!("{proposal} is {status:?}"),
            has_status,
        )
        .await;
    }
}

#[tokio::test]
async fn decisions_wait_quietly_for_their_review_and_a_refused_notice_is_repeated() {
    let mut oversight = Box::pin(Oversight::new()).await;
    oversight.set_gates(Mode::Closed);
    let mut payments = Vec::new();
    // An oversight group takes five notices at a time.
    for amount in 1..=6 {
        payments.push(oversight.pay(amount).await);
        settle(&oversight.sites()).await;
    }
    oversight.wait(5).await;
    assert!(oversight.is_held(payments[0]).await);
    let metrics = oversight.town.metrics().await;
    let mut failures = metrics
        .lines()
        .filter(|line| line.contains("duties_failed_total{"));
    assert!(failures.all(|line| line.ends_with(" 0")), "{metrics}");

    oversight.town.restart().await;
    oversight.set_gates(Mode::Open);
    oversight.wait(2).await;
    assert!(oversight.is_held(payments[0]).await);
    oversight.wait(2).await;
    oversight.reaches(payments[0], Status::Executed).await;
    assert!(oversight.is_held(payments[5]).await);
    oversight.wait(2).await;
    oversight.wait(4).await;
    oversight.reaches(payments[5], Status::Executed).await;
}

#[tokio::test]
async fn a_silent_link_can_be_ended_after_90_days_and_held_decisions_lapse() {
    let oversight = Box::pin(Oversight::new()).await;
    let dismiss = async || {
        let group = oversight.terms.lower.proxy.clone();
        let dismissal = Action::DismissHouse { group };
        oversight.town.pass(&oversight.team, dismissal).await
    };
    oversight.set_gates(Mode::Closed);
    let payment = oversight.pay(700).await;
    oversight.wait(89).await;
    let too_early = dismiss().await;
    oversight.wait(2).await;
    let dismissal = dismiss().await;
    for _ in 0..4 {
        oversight.wait(3).await;
    }
    oversight.reaches(dismissal, Status::Executed).await;
    oversight.reaches(payment, Status::Lapsed).await;
    oversight.reaches(too_early, Status::Lapsed).await;

    oversight.set_gates(Mode::Open);
    let upper = &oversight.terms.upper.proxy;
    let has_ended = async || oversight.country.status(upper).stage == Stage::Ended;
    until(
        &oversight.sites(),
        "the other site learns of the end",
        has_ended,
    )
    .await;
}
