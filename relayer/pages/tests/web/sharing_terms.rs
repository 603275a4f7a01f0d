//! Sharing resources as part of a venture's terms, and paying within the limit.

use folkmoot_commons::Kind;
use folkmoot_rules::Seconds;
use harness::venture::books::{assert_balance, assert_plain, pay};
use harness::venture::{Planned, Venture, at};
use serde_json::json;

use super::Browser;
use super::shared_resources::{PUT_TO_VOTE, adopt, borrow, conclude, hub_of, offer};

pub(super) const PAY: &str = "pay-within-limit";
const TASK: &str = "Approve the payment, which needs no vote";

/// Returns a venture whose terms include sharing, with the path of the Hikers' van.
pub(super) async fn sharing(
    limits: &[(&str, &str)],
) -> (Venture, [Browser; 3], [Browser; 3], String) {
    let (mut site, mut hikers, mut swimmers) = Box::pin(Venture::clubs()).await;
    let mut terms = vec![
        ("name", "Van Pool"),
        ("partner-1", "Swimmers"),
        ("sharing", "on"),
    ];
    terms.extend(limits);
    let plan = site.plan(&mut hikers[0], &site.hikers, &terms).await;
    swimmers[0]
        .open(&plan.links[0])
        .await
        .shows(200, "lend each other resources");
    site.agree(&mut swimmers[0], &plan.links[0]).await;
    site.agree(&mut hikers[0], &plan.page).await;
    let vote = site.newest(&site.swimmers).await;
    assert_plain(swimmers[1].open(&vote).await.shows(200, "can book up to"));
    adopt(&site, &site.swimmers, &mut swimmers).await;
    adopt(&site, &site.hikers, &mut hikers).await;
    site.venture = Venture::started(&mut hikers[0], &plan).await;
    let van = offer(&mut hikers[0], "Van").await;
    (site, hikers, swimmers, van)
}

#[tokio::test]
async fn two_votes_form_a_venture_share_a_van_and_pay_for_it() {
    let limits = [("limit", "200"), ("limit-pays", "on")];
    let (site, mut hikers, mut swimmers, van) = Box::pin(sharing(&limits)).await;
    let booking = Box::pin(borrow(&site, &van, 2, &mut swimmers[1], &mut hikers[0])).await;
    hikers[0].open(&booking).await.lacks(PAY);
    swimmers[0]
        .open("/")
        .await
        .shows(200, TASK)
        .lacks(PUT_TO_VOTE);
    site.act(&mut swimmers[0], &booking, PAY, &[]).await;
    conclude(&site).await;
    swimmers[1]
        .open(&booking)
        .await
        .send(PAY, &[])
        .await
        .shows(409, "paid already");
    swimmers[2]
        .open("/")
        .await
        .shows(200, "within the limit for shared costs");
    hikers[0].open(&booking).await.shows(200, "being paid");
    pay(&mut swimmers[0], "$25").await;
    site.receive(&mut hikers).await;
    hikers[0]
        .open(&booking)
        .await
        .shows(200, "settled")
        .lacks("being paid");
    assert_balance(&mut swimmers[0], &site.swimmers, "$975").await;
    assert_balance(&mut hikers[0], &site.hikers, "$1,025").await;

    let mut votes = 0;
    for group in [&site.hikers, &site.swimmers, &site.venture] {
        votes += site.view(group).await.proposals;
    }
    assert_eq!(votes, 2);

    conclude(&site).await;
    let hub = hub_of(&site).unwrap();
    assert_eq!(hub.read(|state| state.of(Kind::Dispute).count()), 0);
    let id = booking.rsplit('/').next().unwrap().parse().unwrap();
    let mut proofs = hub.read(|state| state.get(id).unwrap().head.proofs.clone());
    let mut payment = proofs.pop().unwrap();
    assert!(hub.holds(&payment, None).await.unwrap());
    payment.sha256 = "0".repeat(64);
    assert!(!hub.holds(&payment, None).await.unwrap());
}

#[tokio::test]
pub(crate) async fn a_limit_covers_paying_only_while_a_decision_says_so_and_enough_is_left() {
    let (site, mut hikers, mut swimmers, van) = Box::pin(sharing(&[("limit", "200")])).await;
    let first = Box::pin(borrow(&site, &van, 2, &mut swimmers[1], &mut hikers[0])).await;
    swimmers[1].open("/").await.shows(200, PUT_TO_VOTE);
    swimmers[0].open(&first).await.lacks(PAY);

    let limit = at(&site.swimmers, "payment-limit");
    swimmers[0].open("/commons/costs").await.shows(200, &limit);
    site.act(
        &mut swimmers[0],
        &limit,
        "payment-limit",
        &[("paying-limit", "40")],
    )
    .await;
    adopt(&site, &site.swimmers, &mut swimmers).await;
    site.act(&mut swimmers[0], &first, PAY, &[]).await;
    conclude(&site).await;
    swimmers[0].open(&limit).await.shows(200, "$15 is left");
    let large = Box::pin(borrow(&site, &van, 2, &mut swimmers[1], &mut hikers[0])).await;
    swimmers[0]
        .open(&large)
        .await
        .shows(200, "put-to-vote")
        .lacks(PAY);

    let refused = Box::pin(borrow(&site, &van, 1, &mut swimmers[1], &mut hikers[0])).await;
    swimmers[0].open(&refused).await.shows(200, PAY);
    site.act(&mut swimmers[1], &refused, "put-to-vote", &[])
        .await;
    site.decide(&site.swimmers, &mut swimmers, "no").await;
    site.wait(Seconds::days(30).0).await;
    for (member, name) in swimmers.iter_mut().zip(["Sam", "Sue", "Sol"]) {
        *member = site.signed_in(name).await;
    }
    swimmers[0]
        .open(&refused)
        .await
        .shows(200, "put-to-vote")
        .lacks(PAY);
    swimmers[0].open(&large).await.shows(200, PAY);

    site.act(&mut swimmers[0], &limit, "payment-limit", &[])
        .await;
    adopt(&site, &site.swimmers, &mut swimmers).await;
    swimmers[0]
        .open(&large)
        .await
        .shows(200, "put-to-vote")
        .lacks(PAY);
}

#[tokio::test]
async fn a_later_partners_vote_to_join_covers_sharing_too() {
    let limits = [("limit", "150"), ("limit-pays", "on")];
    let (site, mut hikers, mut swimmers, van) = Box::pin(sharing(&limits)).await;
    let (club, mut rowers) = Box::pin(site.add_club("Rowers", ["Ria", "Rob", "Roy"])).await;
    hikers[0]
        .open(&format!("/ventures/invite?group={}", site.venture))
        .await;
    let terms = [("partner-1", "Rowers"), ("share-1", "100")];
    let plan = Planned::shown_to(hikers[0].send("terms", &terms).await);
    rowers[0]
        .open(&plan.links[0])
        .await
        .shows(200, "can book up to $150");
    site.agree(&mut rowers[0], &plan.links[0]).await;
    site.agree(&mut hikers[0], &plan.page).await;
    site.both_agree(&mut hikers, &mut swimmers).await;
    site.agree(&mut rowers[0], &plan.page).await;
    adopt(&site, &club, &mut rowers).await;

    assert_eq!(site.view(&club).await.proposals, 1);
    rowers[1]
        .open(&van)
        .await
        .shows(200, "You can book up to $150");
    rowers[0]
        .open(&at(&club, "payment-limit"))
        .await
        .shows(200, "$150 is left");
    let boat = offer(&mut rowers[0], "Boat").await;
    swimmers[1].open(&boat).await.shows(200, "Rowers");
}

#[tokio::test]
async fn a_summary_names_every_amount_and_power_and_shows_an_unknown_action_in_full() {
    let (site, mut hikers, mut swimmers) = Box::pin(Venture::clubs()).await;
    let sharing = [("sharing", "on"), ("limit", "150"), ("limit-pays", "on")];
    let terms = [&harness::venture::TERMS[..], &sharing[..]].concat();
    let plan = site.plan(&mut hikers[0], &site.hikers, &terms).await;
    site.agree(&mut swimmers[0], &plan.links[0]).await;
    let (start, end) = ("class=\"well effects\"", "<summary>Full terms");
    let vote = site.newest(&site.swimmers).await;
    let html = &swimmers[1].open(&vote).await.html;
    let summary = super::between(html, start, end);
    for fact in [
        "<strong>$400</strong> <small>2/3",
        "<strong>$200</strong> <small>1/3",
        "Both groups must agree",
        "Holds the money</dt><dd>Hikers",
        "Proposes for us</dt><dd>Sam",
        "Bookings up to $150",
        "up to $150 every 30 days",
    ] {
        assert!(summary.contains(fact), "no {fact:?} in {summary}");
    }
    for detail in ["This is an agreement", "class=\"action"] {
        assert!(!summary.contains(detail), "{summary}");
    }
    assert_eq!(html.matches("<summary>Verify").count(), 1, "{html}");
    swimmers[1].shows(200, "This is an agreement");

    // The Hikers' proposal adopts other terms for sharing than those that the site has.
    let path = format!("/api/v1/groups/{}{}/proposal", site.hikers, plan.page);
    let (_, mut prepared) = hikers[0].api_post(&path, &json!({})).await;
    let mut act = prepared["message"].take();
    let actions = act["propose"]["proposal"]["actions"].as_array_mut();
    let mut actions = actions.unwrap().iter_mut();
    let is_sharing = |action: &&mut serde_json::Value| action.to_string().contains("\"icn:");
    actions.find(is_sharing).unwrap()["adopt_document"]["sha256"] = json!("07".repeat(32));
    let prepared = json!({ "group": site.hikers, "act": act });
    super::books_api::submit(&site.club, &hikers[0], "Hana", &prepared).await;

    let vote = site.newest(&site.hikers).await;
    let hugo = hikers[1].open(&vote).await;
    hugo.shows(200, "3 members who vote online");
    let summary = super::between(&hugo.html, start, end);
    assert!(!summary.contains("Bookings up to"), "{summary}");
    assert_eq!(summary.matches("class=\"action").count(), 1, "{summary}");
}
