//! A joint group on a bakery's site, with a farm on another site as its second partner.

use folkmoot_group::action::Action;
use folkmoot_group::charter::CharterSpec;
use folkmoot_group::msg::{ExecuteMsg, ProposalView};
use folkmoot_protocol::links::{LinkKind, Stage, Terms};
use folkmoot_rules::{Choice, Status};
use harness::builders::spend;

use super::gate::Mode;
use super::sites::{LEAD, Site, group_seat, pair, proposal, settle, until};

pub struct LinkedGroups {
    pub town: Site,
    pub country: Site,
    pub bakery: String,
    pub joint: String,
    pub farm: String,
    pub terms: Terms,
}

impl LinkedGroups {
    /// Creates the proxies. The joint group offers both partners a seat, but its founder must still send `found`.
    pub async fn unfounded(change: impl FnOnce(&mut CharterSpec)) -> Self {
        let mut town = Box::pin(Site::open("town-1", 0, &["bakery", "joint"])).await;
        let mut country = Box::pin(Site::open("country-1", 120, &["farm", "league"])).await;
        let bakery = town.add_group("bakery", 3).await;
        let farm = country.add_group("farm", 3).await;
        let mut charter = town.charter(7);
        change(&mut charter);
        let seats = vec![group_seat("bakery", &bakery, LEAD)];
        let joint = town.add("joint", charter, seats, false).await;
        let terms = pair(
            LinkKind::Membership,
            (&town, &joint),
            (&country, &farm),
            LEAD,
        )
        .await;
        let venture = Self {
            town,
            country,
            bakery,
            joint,
            farm,
            terms,
        };
        let seats = vec![group_seat("farm", &venture.terms.upper.proxy, LEAD)];
        venture.founder_sends(ExecuteMsg::AddSeats { seats }).await;
        venture
    }

    pub async fn founder_sends(&self, message: ExecuteMsg) {
        let sent = self.town.world.call("founder", &self.joint, &message);
        sent.await.unwrap();
    }

    pub async fn linked() -> Self {
        Box::pin(Self::linked_with(|_| {})).await
    }

    /// The farm agrees before the joint group is founded, so its offer has to wait.
    pub async fn linked_with(change: impl FnOnce(&mut CharterSpec)) -> Self {
        let venture = Box::pin(Self::unfounded(change)).await;
        let (upper, lower) = (&venture.terms.upper.proxy, &venture.terms.lower.proxy);
        venture.country.pass(&venture.farm, join(lower)).await;
        settle(&venture.sites()).await;
        assert_eq!(venture.country.status(lower).stage, Stage::Offered);
        venture.founder_sends(ExecuteMsg::Found {}).await;
        venture
            .town
            .pass(&venture.bakery, join(&venture.joint))
            .await;
        venture
            .town
            .world
            .contribute(&venture.joint, 1_000_000)
            .await;
        let is_linked = async || {
            let stages = [venture.town.status(upper), venture.country.status(lower)];
            stages.iter().all(|link| link.stage == Stage::Linked)
        };
        until(&venture.sites(), "the groups link", is_linked).await;
        settle(&venture.sites()).await;
        venture
    }

    pub const fn sites(&self) -> [&Site; 2] {
        [&self.town, &self.country]
    }

    pub fn set_gates(&self, mode: Mode) {
        self.town.gate.set(mode);
        self.country.gate.set(mode);
    }

    fn payment(&self, joint: &str, amount: u128) -> Action {
        let pay = spend(&self.town.world.address("caterer"), amount);
        Action::ProposeUpstream {
            group: joint.to_owned(),
            proposal: Box::new(proposal(&title(amount), vec![pay])),
        }
    }

    pub async fn bakery_proposes(&self, amount: u128) {
        let payment = self.payment(&self.joint, amount);
        self.town.pass(&self.bakery, payment).await;
    }

    pub async fn farm_proposes(&self, amount: u128) {
        let payment = self.payment(&self.terms.lower.proxy, amount);
        self.country.pass(&self.farm, payment).await;
    }

    /// Returns the joint proposal to pay this amount.
    pub async fn joint_payment(&self, amount: u128) -> Option<ProposalView> {
        let mut latest = self.town.latest(&self.joint).await.into_iter();
        latest.find(|view| view.title == title(amount))
    }

    pub async fn is_farm_asked(&self, amount: u128) -> bool {
        let latest = self.country.latest(&self.farm).await;
        latest.iter().any(|view| view.title == title(amount))
    }

    pub async fn is_paid(&self, amount: u128) -> bool {
        let payment = self.joint_payment(amount).await;
        payment.is_some_and(|view| view.status == Status::Executed)
    }

    pub async fn both_agree(&self) {
        self.town.answer(&self.bakery, Choice::Yes).await;
        self.country.answer(&self.farm, Choice::Yes).await;
    }

    /// Has both partners vote yes until the payment is made.
    pub async fn agree_until_paid(&self, amount: u128) {
        let is_paid = async || {
            self.both_agree().await;
            self.is_paid(amount).await
        };
        until(&self.sites(), &format!("{amount} is paid"), is_paid).await;
    }

    pub async fn pay(&self, amount: u128) {
        self.bakery_proposes(amount).await;
        self.agree_until_paid(amount).await;
        settle(&self.sites()).await;
    }
}

pub fn title(amount: u128) -> String {
    format!("Pay {amount}")
}

pub fn join(group: &str) -> Action {
    Action::Join {
        group: group.to_owned(),
        lead_time: LEAD,
    }
}
