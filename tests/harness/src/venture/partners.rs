//! Steps that the tests of partners working together share.

use folkmoot_services::founding::links::ANYBODY;

use super::{Venture, at};
use crate::browser::Browser;

pub const BARBECUE: [(&str, &str); 2] = [("title", "A barbecue"), ("text", "By the lake")];

impl Venture {
    /// Forms the venture without shares. The Swimmers give one other answer when they found their club.
    pub async fn with_swimmers(answer: (&str, &str)) -> (Self, [Browser; 3], [Browser; 3]) {
        let mut site = Self::empty(vec![ANYBODY.to_owned()]).await;
        let (address, mut hikers) = site
            .found(
                "/found/group",
                &[("name", "Hikers")],
                ["Hana", "Hugo", "Hedy"],
            )
            .await;
        site.hikers = address;
        let (address, mut swimmers) = site
            .found(
                "/found/group",
                &[("name", "Swimmers"), answer],
                ["Sam", "Sue", "Sol"],
            )
            .await;
        site.swimmers = address;
        let terms = [("name", "Summer Committee"), ("partner-1", "Swimmers")];
        let plan = site.plan(&mut hikers[0], &site.hikers, &terms).await;
        site.agree(&mut swimmers[0], &plan.links[0]).await;
        site.agree(&mut hikers[0], &plan.page).await;
        site.both_agree(&mut hikers, &mut swimmers).await;
        site.venture = Self::started(&mut hikers[0], &plan).await;
        (site, hikers, swimmers)
    }

    /// Returns the path of a group's newest proposal.
    pub async fn newest(&self, group: &str) -> String {
        self.wait(1).await;
        at(
            group,
            &format!("proposals/{}", self.view(group).await.proposals),
        )
    }

    /// Proposes through the form of this kind, and returns the path of the group's newest proposal.
    pub async fn submit(
        &self,
        member: &mut Browser,
        group: &str,
        kind: &str,
        fields: &[(&str, &str)],
    ) -> String {
        self.act(
            member,
            &at(group, &format!("propose/{kind}")),
            "review",
            fields,
        )
        .await;
        self.newest(group).await
    }

    /// Has both clubs vote yes on their newest proposals.
    pub async fn both_agree(&self, hikers: &mut [Browser], swimmers: &mut [Browser]) {
        self.decide(&self.hikers, hikers, "yes").await;
        self.decide(&self.swimmers, swimmers, "yes").await;
    }

    /// Forms the Lake League of the venture and the Rowers. Returns its address, the Rowers' address and their members.
    pub async fn federate(
        &self,
        hikers: &mut [Browser],
        swimmers: &mut [Browser],
    ) -> (String, String, [Browser; 3]) {
        let (club, mut rowers) = self.add_club("Rowers", ["Ria", "Rob", "Roy"]).await;
        let terms = [("name", "Lake League"), ("partner-1", "Summer Committee")];
        let plan = self.plan(&mut rowers[0], &club, &terms).await;
        self.agree(&mut hikers[0], &plan.links[0]).await;
        self.both_agree(hikers, swimmers).await;
        self.agree(&mut rowers[0], &plan.page).await;
        self.decide(&club, &mut rowers, "yes").await;
        (Self::started(&mut rowers[0], &plan).await, club, rowers)
    }

    pub async fn swimmers_leave(&self, swimmers: &mut [Browser]) {
        let fields = [("title", "Time to go"), ("group", &self.venture)];
        self.submit(&mut swimmers[0], &self.swimmers, "leave-group", &fields)
            .await;
        self.decide(&self.swimmers, swimmers, "yes").await;
    }
}
