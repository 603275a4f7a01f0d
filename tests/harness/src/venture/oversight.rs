//! The steps by which one club oversees another.

use super::{Planned, Venture, at};
use crate::browser::Browser;
use crate::setup::Setup;
use crate::world::DAY;

pub const NOT_STARTED: &str = "Reviews haven&#39;t started";

impl Venture {
    pub async fn plan_oversight(
        &self,
        member: &mut Browser,
        group: &str,
        terms: &[(&str, &str)],
    ) -> Planned {
        member.open(&format!("/oversight/new?group={group}")).await;
        Planned::shown_to(member.send("terms", terms).await)
    }

    /// Decides the newest proposal of an association, if that changes its rules and so has a notice and a full vote.
    pub async fn decide_on_rules(
        &self,
        group: &str,
        voters: &mut [Browser],
        choice: &str,
    ) -> String {
        self.wait(7 * DAY).await;
        let path = self.decide(group, voters, choice).await;
        self.wait(14 * DAY).await;
        self.wait(1).await;
        path
    }

    /// Has the team approve a payment to a supplier, and returns the proposal's path.
    pub async fn pay_supplier(
        &self,
        group: &str,
        team: &mut [Browser],
        title: &str,
        amount: &str,
    ) -> String {
        let fields = [
            ("title", title),
            ("amount", amount),
            ("supplier", "Timber Yard"),
        ];
        let form = at(group, "payments/new?payee=supplier");
        self.act(&mut team[0], &form, "review", &fields).await;
        self.decide(group, team, "yes").await
    }

    /// The Swimmers oversee the Hikers, and have no seats among them.
    pub async fn overseen() -> (Self, [Browser; 3], [Browser; 3]) {
        static SETUP: Setup = Setup::new();
        let build = async || {
            let (site, mut team, mut overseers) = Self::clubs().await;
            let terms = [("side", "overseer"), ("other", "Hikers")];
            let plan = site
                .plan_oversight(&mut overseers[0], &site.swimmers, &terms)
                .await;
            team[0]
                .open(&plan.links[0])
                .await
                .shows(200, "Swimmers offers to review the payments of Hikers");
            site.agree(&mut team[0], &plan.links[0]).await;
            team[0].shows(200, NOT_STARTED).lacks("form-agree");
            overseers[1]
                .open("/")
                .await
                .shows(200, "vote on overseeing a team");
            site.agree(&mut overseers[0], &plan.page).await;
            site.decide(&site.swimmers, &mut overseers, "yes").await;
            site.agree(&mut team[0], &plan.page).await;
            site.decide_on_rules(&site.hikers, &mut team, "yes").await;
            team[0]
                .open(&plan.page)
                .await
                .shows(200, "Reviews have started");
            (site, team, overseers)
        };
        SETUP.copy(build).await
    }
}
