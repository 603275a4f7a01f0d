//! A joint venture of two clubs, and its books.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::{Choice, SeatId};
use folkmoot_services::books::{self, DebtStep};
use folkmoot_services::{Error, meetings, ventures};
use harness::builders::DAY;
use harness::club::{HIKERS, SWIMMERS};
use harness::setup::Setup;
use harness::site::{DefaultSite, input};
use harness::venture::Venture;
use serde_json::json;

static PROPOSED: Setup = Setup::new();
static FUNDED: Setup = Setup::new();

/// Each club has $1,000, and an open proposal to join. The Hikers put in $400 and hold the account, and the Swimmers put
/// in $200. Hana and Sam represent them.
pub async fn proposed_venture() -> Venture {
    let (site, groups) = PROPOSED.copy(build_proposed).await;
    Venture::of(site, groups)
}

/// Like [`proposed_venture`], but both clubs have joined, and both shares are confirmed.
pub async fn funded_venture() -> Venture {
    let (site, groups) = FUNDED.copy(build_funded).await;
    Venture::of(site, groups)
}

async fn build_proposed() -> (DefaultSite, [String; 3]) {
    let (site, hikers) = DefaultSite::with_club().await;
    let swimmers = site.add_club("Swimmers", &SWIMMERS).await;
    site.fund(&hikers, &HIKERS).await;
    site.fund(&swimmers, &SWIMMERS).await;

    let hana = site.visit("Hana").await;
    let (cx, club) = hana.in_group(&hikers);
    let partners = json!([{ "name": "Swimmers", "share": "20000" }]);
    let terms = json!({ "name": "Summer Committee", "share": "40000", "partners": partners });
    let issued = ventures::start(cx, site.host(), club, input(terms), None)
        .await
        .unwrap();
    let (_, secret) = issued.links[0].link.rsplit_once('/').unwrap();
    let sam = site.visit("Sam").await;
    let (cx, club) = sam.in_group(&swimmers);
    let plan = ventures::accept(cx, site.host(), club, secret)
        .await
        .unwrap();

    for (name, address) in [("Sam", &swimmers), ("Hana", &hikers)] {
        let visit = site.visit(name).await;
        let (cx, club) = visit.in_group(address);
        let proposal = ventures::proposal(cx, site.host(), club, &plan.id, Some(SeatId(1)));
        let proposal = proposal.await.unwrap();
        site.sign(name, address, ExecuteMsg::Propose { proposal })
            .await;
    }
    (site, [hikers, swimmers, plan.venture.unwrap()])
}

async fn build_funded() -> (DefaultSite, [String; 3]) {
    let (site, groups) = PROPOSED.copy(build_proposed).await;
    let [hikers, swimmers, venture] = &groups;
    site.decide(hikers, &HIKERS, Choice::Yes).await;
    site.decide(swimmers, &SWIMMERS, Choice::Yes).await;
    for (payer, confirmer) in [("Sam", "Hana"), ("Hana", "Sam")] {
        let debts = site.books(payer, venture).await.debts;
        let share = debts
            .iter()
            .find(|debt| matches!(debt.step, Some(DebtStep::Pay)));
        let visit = site.visit(payer).await;
        let (cx, group) = visit.in_group(venture);
        let order = books::record_debt(cx, group, &share.unwrap().id)
            .await
            .unwrap();
        site.sign(payer, &order.group, order.message).await;
        site.confirm(confirmer, venture).await;
    }
    (site, groups)
}

#[tokio::test]
async fn a_joint_payment_needs_both_clubs_and_falls_to_the_account_holder() {
    let Venture {
        club: site,
        hikers,
        swimmers,
        venture: address,
        ..
    } = funded_venture().await;
    assert_eq!(site.balance("Hedy", &hikers).await, 60_000);
    assert_eq!(site.balance("Sol", &swimmers).await, 80_000);

    site.request_payment("Sam", &address, 50_000).await;
    site.decide(&hikers, &HIKERS, Choice::Yes).await;
    assert_eq!(site.balance("Sol", &address).await, 60_000);
    site.decide(&swimmers, &SWIMMERS, Choice::Yes).await;
    assert_eq!(site.balance("Sol", &address).await, 10_000);
    assert_eq!(site.tasks("Hana", &hikers).await, ["pay"]);
    assert!(site.tasks("Sam", &swimmers).await.is_empty());

    let stranger = site.visit("Zed").await;
    let refused = stranger.context().group(&address).err();
    assert_eq!(refused, Some(Error::members_only()));
}

#[tokio::test]
async fn a_joint_vote_opens_on_the_site_while_a_partner_meets_in_the_room() {
    let Venture {
        club: site,
        hikers,
        swimmers,
        venture: address,
        ..
    } = funded_venture().await;
    let hana = site.visit("Hana").await;
    let (cx, club) = hana.in_group(&hikers);
    let meeting = json!({ "title": "Assembly", "at": cx.now() + 60, "in_room": true });
    meetings::call(cx, club, input(meeting)).await.unwrap();
    site.wait(120).await;

    site.request_payment("Sam", &address, 50_000).await;
    site.decide(&hikers, &HIKERS, Choice::Yes).await;
    site.decide(&swimmers, &SWIMMERS, Choice::Yes).await;
    assert_eq!(site.balance("Sol", &address).await, 10_000);
}

#[tokio::test]
async fn a_share_returns_if_the_partner_never_decides() {
    let Venture {
        club: site, hikers, ..
    } = proposed_venture().await;
    site.decide(&hikers, &HIKERS, Choice::Yes).await;
    assert_eq!(site.balance("Hana", &hikers).await, 60_000);
    assert!(site.tasks("Hana", &hikers).await.is_empty());
    site.wait(90 * DAY).await;
    assert_eq!(site.balance("Hana", &hikers).await, 100_000);
}

#[tokio::test]
async fn two_partners_can_answer_at_the_same_moment() {
    let (site, hikers) = DefaultSite::with_club().await;
    let swimmers = Box::pin(site.add_club("Swimmers", &SWIMMERS)).await;
    let paddlers = Box::pin(site.add_club("Paddlers", &["Pia", "Pat", "Pip"])).await;
    let hana = site.visit("Hana").await;
    let (cx, club) = hana.in_group(&hikers);
    let partners = ["Swimmers", "Paddlers", "Rowers"].map(|name| json!({ "name": name }));
    let terms = input(json!({ "name": "Summer Committee", "partners": partners }));
    let issued = Box::pin(ventures::start(cx, site.host(), club, terms, None))
        .await
        .unwrap();
    let visits = [site.visit("Sam").await, site.visit("Pia").await];
    let answer = async |index: usize, address: &str| {
        let (cx, club) = visits[index].in_group(address);
        let (_, secret) = issued.links[index].link.rsplit_once('/').unwrap();
        ventures::accept(cx, site.host(), club, secret)
            .await
            .unwrap();
    };
    tokio::join!(answer(0, &swimmers), answer(1, &paddlers));
    let plan = ventures::plan(cx, &issued.plan.id).await.unwrap();
    assert_eq!(plan.unanswered(), 1);
}
