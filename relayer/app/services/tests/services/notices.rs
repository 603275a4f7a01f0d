//! Which groups a round of mail has to visit.

use std::collections::BTreeSet;

use folkmoot_services::notices::changes::Snapshot;
use harness::club::{HIKERS, SWIMMERS};
use harness::site::DefaultSite;

use crate::ventures::funded_venture;

const NOBODY: [&str; 0] = [];

async fn snapshot(site: &DefaultSite) -> Snapshot {
    let stranger = site.visit("Zed").await;
    Snapshot::take(stranger.context()).await.unwrap()
}

/// Returns the sorted names of the groups that are affected since `last`, and replaces that snapshot.
async fn affected(site: &DefaultSite, last: &mut Snapshot, edited: Option<&str>) -> Vec<String> {
    let earlier = std::mem::replace(last, snapshot(site).await);
    let edited = BTreeSet::from_iter(edited.map(str::to_owned));
    let stranger = site.visit("Zed").await;
    let affected = last.affected_since(stranger.context(), &earlier, &edited);
    let groups = affected.await.unwrap().groups;
    let mut names: Vec<_> = groups.iter().map(|group| group.name().to_owned()).collect();
    names.sort();
    names
}

#[tokio::test]
async fn only_a_group_that_changed_is_visited() {
    let (site, hikers) = DefaultSite::with_club().await;
    site.add_club("Swimmers", &SWIMMERS).await;
    site.fund(&hikers, &HIKERS).await;
    let last = &mut snapshot(&site).await;
    site.wait(60).await;
    assert_eq!(affected(&site, last, None).await, NOBODY);

    site.request_payment("Hana", &hikers, 5_000).await;
    assert_eq!(affected(&site, last, None).await, ["Hikers"]);
    site.wait(60).await;
    assert_eq!(affected(&site, last, None).await, NOBODY);
}

#[tokio::test]
async fn an_edit_in_a_venture_or_a_partner_reaches_both_partners_and_nobody_else() {
    let venture = funded_venture().await;
    let site = &venture.club.site;
    site.add_club("Rowers", &["Ria", "Rob", "Roy"]).await;
    let last = &mut snapshot(site).await;
    for edited in [&venture.venture, &venture.hikers] {
        let names = affected(site, last, Some(edited.as_str())).await;
        assert_eq!(names, ["Hikers", "Summer Committee", "Swimmers"]);
    }
}
