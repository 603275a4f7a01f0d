//! The promises in the terms of oversight, and the texts on a review's page.

use harness::venture::{Venture, at};

use super::remote_steps::save_page;
use super::{DAY, between};

#[tokio::test]
async fn a_decision_that_waits_for_a_place_says_so_and_has_no_date() {
    let (site, mut team, _) = Venture::overseen().await;
    let mut sixth = String::new();
    for amount in ["10", "20", "30", "40", "50", "60"] {
        sixth = site
            .pay_supplier(&site.hikers, &mut team, "Planks", amount)
            .await;
    }
    let waiting = "Waiting for a free place, because 5 reviews are open";
    team[0]
        .open(&sixth)
        .await
        .shows(200, waiting)
        .shows(200, "No date until the review begins")
        .lacks("Sent to the oversight group")
        .lacks("can stop it")
        .lacks("days left");
    save_page(&team[0], "review-waits-for-place");
    team[0]
        .open(&at(&site.hikers, "house"))
        .await
        .shows(200, waiting);
    let upcoming = at(&site.hikers, "treasury?table=calendar&format=csv");
    let dates = &team[0].open(&upcoming).await.html;
    assert_eq!(dates.matches("Planks").count(), 5, "{dates}");

    site.wait(15 * DAY).await;
    site.wait(1).await;
    team[0]
        .open(&sixth)
        .await
        .shows(200, "Swimmers can stop it")
        .lacks(waiting);
    let health = &team[0].open(&at(&site.hikers, "health")).await.html;
    let largest = between(health, "Payments received in", "</tr>");
    assert!(largest.contains(">100%<"), "{largest}");
}

#[tokio::test]
async fn a_review_names_a_recent_veto_of_the_same_payee() {
    let (site, mut team, mut overseers) = Venture::overseen().await;
    site.pay_supplier(&site.hikers, &mut team, "A hot tub", "400")
        .await;
    let notice = format!(
        "{}-{}",
        site.hikers,
        site.view(&site.hikers).await.proposals
    );
    let veto = [
        ("title", "No tub"),
        ("notice", &notice),
        ("ground", "misaligned_with_purpose"),
    ];
    site.submit(&mut overseers[0], &site.swimmers, "veto", &veto)
        .await;
    site.decide(&site.swimmers, &mut overseers, "yes").await;

    let warning = "A payment to the same payee was vetoed";
    for (supplier, is_same) in [("Lakeside", false), ("TIMBER-YARD", true)] {
        let request = [("title", "A lid"), ("amount", "90"), ("supplier", supplier)];
        let form = at(&site.hikers, "payments/new?payee=supplier");
        site.act(&mut team[0], &form, "review", &request).await;
        let decision = site.decide(&site.hikers, &mut team, "yes").await;
        for page in ["/", &decision, &at(&site.swimmers, "house")] {
            let html = &overseers[1].open(page).await.html;
            assert_eq!(html.contains(warning), is_same, "{supplier} on {page}");
        }
    }
    overseers[1].shows(200, "was vetoed: “A hot tub”");
}

#[tokio::test]
async fn small_payments_skip_the_review_up_to_the_agreed_total() {
    let (site, mut team, mut overseers) = Venture::clubs().await;
    let terms = [
        ("side", "team"),
        ("other", "Swimmers"),
        ("small-payments", "50"),
    ];
    let plan = site
        .plan_oversight(&mut team[0], &site.hikers, &terms)
        .await;
    overseers[0]
        .open(&plan.links[0])
        .await
        .shows(200, "without a vote or a review, up to $50 in 30 days")
        .shows(200, "each review is longer too");
    site.agree(&mut overseers[0], &plan.links[0]).await;
    let offer = site.decide(&site.swimmers, &mut overseers, "yes").await;
    overseers[0]
        .open(&offer)
        .await
        .shows(200, "up to $50")
        .lacks("each review is longer too");
    site.agree(&mut team[0], &plan.page).await;
    site.decide_on_rules(&site.hikers, &mut team, "yes").await;

    team[0]
        .open(&at(&site.hikers, "house"))
        .await
        .shows(200, "Choose who makes small payments");
    let appointment = [
        ("title", "A payer"),
        ("role", "small payments"),
        ("seat", "1"),
    ];
    site.submit(&mut team[0], &site.hikers, "appoint", &appointment)
        .await;
    site.decide(&site.hikers, &mut team, "yes").await;
    site.wait(15 * DAY).await;
    site.wait(1).await;
    let form = at(&site.hikers, "payments/new?payee=supplier");
    let request = [
        ("title", "Nails"),
        ("amount", "30"),
        ("supplier", "Timber Yard"),
        ("pay-from", "small payments"),
    ];
    site.act(&mut team[0], &form, "review", &request).await;
    team[0]
        .open(&at(&site.hikers, "books"))
        .await
        .shows(200, "Pay $30");
    team[0]
        .open(&form)
        .await
        .send("review", &request)
        .await
        .shows(422, "$20");
}

#[tokio::test]
async fn a_veto_with_a_vote_is_named_when_signed_and_reaches_a_member_who_has_read_the_decision() {
    let (site, mut team, mut overseers) = Venture::overseen().await;
    site.pay_supplier(&site.hikers, &mut team, "A hot tub", "400")
        .await;
    let read = harness::browser::form(team[1].open("/").await, "seen");
    team[1].send(&read, &[]).await.lacks("Recently decided");
    // This cookie lasts for a minute.
    team[1].cookies.remove("folkmoot-seen");
    team[1].open("/").await.lacks("Recently decided");

    let tub = site.view(&site.hikers).await.proposals;
    let title = format!("Stop decision {tub}");
    let notice = format!("{}-{tub}", site.hikers);
    let veto = [
        ("title", title.as_str()),
        ("notice", notice.as_str()),
        ("ground", "misaligned_with_purpose"),
    ];
    let sam = overseers[0].open(&at(&site.swimmers, "propose/veto")).await;
    sam.prepare("review", &veto).await.awaits_signature();
    let signing = sam.shows(200, "<dd>Stop “A hot tub”").path.clone();
    sam.send("own-vote", &[("also-vote", "on")]).await;
    assert_eq!(sam.path, signing, "Back leads to the same request");
    site.club.while_polling(sam.sign()).await;
    site.wait(1).await;
    sam.open(&signing)
        .await
        .shows(200, "your Yes is counted")
        .lacks("Now vote");

    site.decide(&site.swimmers, &mut overseers[1..], "yes")
        .await;
    team[1].open("/").await.shows(200, "A hot tub”: vetoed");
}
