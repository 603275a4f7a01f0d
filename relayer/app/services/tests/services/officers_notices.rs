//! Notices about a club's officers, and the notices that members get in place of an officer.

use folkmoot_journal::{Group, Proposal};
use folkmoot_services::books::bank_account;
use folkmoot_services::notices::{self, Reader, Texts};
use harness::site::DefaultSite;

const DAY: u64 = 86_400;

pub(crate) struct StoredTitles;

impl Texts for StoredTitles {
    fn title(&self, _: &Group, proposal: &Proposal) -> String {
        proposal.view.title.clone()
    }
}

pub(crate) async fn titles(site: &DefaultSite, club: &str, name: &str) -> String {
    let visit = site.visit(name).await;
    let (cx, _) = visit.in_group(club);
    let reader = Reader {
        cx,
        wallet: cx.caller.wallet().unwrap(),
        texts: &StoredTitles,
        mentions: |_, _| false,
    };
    let notices = Box::pin(notices::all(reader)).await.unwrap();
    let titles: Vec<_> = notices.into_iter().map(|notice| notice.title).collect();
    titles.join("\n")
}

#[tokio::test]
async fn a_member_with_two_offices_is_announced_once() {
    let (site, club) = Box::pin(DefaultSite::with_club()).await;
    let titles = titles(&site, &club, "Hugo").await;
    assert!(
        titles.contains("Hana (treasurer and secretary)"),
        "{titles}"
    );
}

#[tokio::test]
async fn every_voter_is_asked_to_sign_once_the_chair_has_been_silent_for_two_weeks() {
    let (site, club) = Box::pin(DefaultSite::with_club()).await;
    let visit = site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club);
    bank_account::request(cx, group, "First").await.unwrap();
    let task = "Check and sign the group's bank account";

    site.wait(13 * DAY).await;
    assert!(titles(&site, &club, "Hedy").await.contains(task));
    assert!(!titles(&site, &club, "Hugo").await.contains(task));
    site.wait(2 * DAY).await;
    assert!(titles(&site, &club, "Hugo").await.contains(task));
}
