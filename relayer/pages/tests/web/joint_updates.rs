//! What the members of private partners are told: their deadline, results, invitations, debts and departures.

use harness::browser::form;
use harness::venture::{BARBECUE, Venture, at};

use super::remote_steps::save_page;
use super::{Browser, DAY, between};

/// Checks that a member finds each text at home, and in their mail by the next summary.
pub(super) async fn is_told(site: &Venture, member: &mut Browser, texts: &[&str]) {
    let mut mail = site.club.mail_for(member.name()).await;
    if !texts.iter().all(|text| mail.contains(text)) {
        mail += &site.club.news_for(member.name()).await;
    }
    for text in texts {
        member.open("/").await.shows(200, text);
        assert!(mail.contains(text), "no {text:?} in {mail}");
    }
    assert_eq!(site.club.mail().await, [""; 0]);
}

/// Has each club record its share, and the other confirm it.
pub(super) async fn pay_in(site: &Venture, hana: &mut Browser, sam: &mut Browser) {
    let money = at(&site.venture, "treasury");
    for step in ["pay-share", "confirm-entry"] {
        for member in [&mut *hana, &mut *sam] {
            let id = form(member.open(&money).await, step);
            site.act(member, &money, &id, &[]).await;
        }
    }
}

#[tokio::test]
async fn a_member_sees_only_their_own_deadline() {
    let (site, [mut hana, ..], _) = Venture::running().await;
    let joint = site
        .submit(&mut hana, &site.venture, "statement", &BARBECUE)
        .await;
    let own = site.newest(&site.hikers).await;
    let deadline = between(&hana.open(&own).await.html, "closes ", "<").to_owned();
    for page in [own, joint] {
        let html = &hana.open(&page).await.html;
        let shown = between(html, "<main", "Verify this decision");
        assert_eq!(shown.matches(&deadline).count(), 2, "{shown}");
        assert_eq!(shown.matches(" January").count(), 2, "{shown}");
        assert_eq!(shown.matches(" left<").count(), 1, "{shown}");
    }
    hana.shows(200, "Yes from 2 more groups")
        .shows(200, "your group&#39;s vote closes")
        .shows(200, "hasn&#39;t voted");
}

#[tokio::test]
async fn a_clubs_yes_is_never_reported_as_passed() {
    let (site, mut hikers, mut swimmers) = Venture::running().await;
    site.club.mail_by_morning().await;
    let feed = private_feed(&mut swimmers[2]).await;
    site.submit(&mut hikers[0], &site.venture, "statement", &BARBECUE)
        .await;
    let vote = site.decide(&site.swimmers, &mut swimmers, "yes").await;
    let sol = &mut swimmers[2];
    let mail = site.club.news_for("Sol").await;
    assert!(mail.contains("Voted Yes. Waiting for Hikers"), "{mail}");
    assert!(!mail.contains("passed"), "{mail}");
    sol.open(&feed).await.shows(200, "Voted Yes. Waiting for");
    sol.open(&vote).await.shows(200, "Swimmers voted Yes");
    save_page(sol.shows(200, "Waiting for Hikers"), "own-vote");

    site.decide(&site.hikers, &mut hikers, "no").await;
    is_told(&site, sol, &["Result of ", ": rejected"]).await;
    save_page(sol, "joint-result");
    let list = at(&site.swimmers, "proposals");
    for page in ["/", &list, &feed] {
        sol.open(page).await.shows(200, "Joint result: rejected");
    }
    for page in ["/", &list, &vote, &format!("{vote}/record")] {
        sol.open(page).await.shows(200, "Voted Yes");
        sol.lacks(">Passed").lacks(">passed</span>");
    }
    let passed = format!("{list}?show=passed");
    sol.open(&passed).await.lacks("A barbecue");
    let failed = format!("{list}?show=failed");
    sol.open(&failed).await.shows(200, "A barbecue");
}

/// Returns the path of a new private feed.
pub(super) async fn private_feed(member: &mut Browser) -> String {
    member
        .open("/notifications")
        .await
        .send("calendar", &[])
        .await;
    let (_, links) = member.html.split_once("<dt>Your feed").unwrap();
    format!("/members/{}/feed.atom", between(links, "/members/", "/"))
}

#[tokio::test]
async fn an_abstention_says_when_the_rule_counts_members_who_did_not_vote() {
    let (site, mut hikers, mut swimmers) = Venture::with_swimmers(("rule", "equal_partners")).await;
    site.submit(&mut hikers[0], &site.venture, "statement", &BARBECUE)
        .await;
    site.decide(&site.swimmers, &mut swimmers[..1], "yes").await;
    let vote = site
        .decide(&site.swimmers, &mut swimmers[1..], "abstain")
        .await;
    swimmers[0]
        .open(&vote)
        .await
        .shows(200, "needs more than half of all possible votes")
        .lacks("A majority was in favour");
}

#[tokio::test]
async fn a_majority_below_a_stricter_rule_is_an_abstention() {
    let (site, mut hikers, mut swimmers) =
        Venture::with_swimmers(("joint-rule", "three-quarters")).await;
    site.club.subscribe("Sol", "sol@example.org").await;

    let joint = site
        .submit(&mut hikers[0], &site.venture, "statement", &BARBECUE)
        .await;
    site.decide(&site.swimmers, &mut swimmers[..2], "yes").await;
    let vote = site.decide(&site.swimmers, &mut swimmers[2..], "no").await;
    let reason = "three quarters, so the group abstains";
    swimmers[0]
        .open(&vote)
        .await
        .shows(200, "Swimmers abstains")
        .shows(200, "How the groups are voting")
        .shows(200, reason)
        .lacks(": rejected");
    swimmers[0]
        .open(&at(&site.swimmers, "proposals"))
        .await
        .shows(200, "abstained")
        .lacks("rejected");
    hikers[0].open(&joint).await.shows(200, reason);
    let mail = site.club.mail_by_morning().await.concat();
    assert!(mail.contains(reason), "{mail}");
}

#[tokio::test]
async fn members_hear_of_a_result_a_failure_a_departure_and_a_debt() {
    let (site, mut hikers, mut swimmers) = Venture::running().await;
    pay_in(&site, &mut hikers[0], &mut swimmers[0]).await;
    site.club.mail().await;
    let request = at(&site.venture, "payments/new");
    let payment = [
        ("title", "Catering"),
        ("amount", "500"),
        ("denom", "books~USD"),
        ("supplier", "Grill Ltd"),
    ];
    hikers[1]
        .open(&request)
        .await
        .send("review", &[&payment[..], &[("button", "draft")]].concat())
        .await;
    site.act(&mut swimmers[0], &hikers[1].path, "proposal", &[])
        .await;
    site.both_agree(&mut hikers, &mut swimmers).await;
    is_told(
        &site,
        &mut swimmers[2],
        &["Result of ", " waiting for transfer"],
    )
    .await;

    // Only $100 is left for the second payment.
    site.act(&mut hikers[0], &request, "review", &payment).await;
    site.both_agree(&mut hikers, &mut swimmers).await;
    is_told(&site, &mut swimmers[2], &["passed, but couldn"]).await;
    swimmers[2]
        .shows(200, "Joint result: couldn")
        .lacks("Joint result: passed<");

    // The failed payment must expire, or the money stays set aside for it.
    site.wait(100 * DAY).await;
    site.swimmers_leave(&mut swimmers).await;
    let news = [
        "Swimmers is no longer a partner in Summer Committee",
        "Summer Committee owes Swimmers $33.33",
    ];
    is_told(&site, &mut swimmers[2], &news).await;
    hikers[2]
        .open("/")
        .await
        .shows(200, news[0])
        .shows(200, news[1])
        .lacks("Result of");
}

#[tokio::test]
async fn members_hear_of_a_private_groups_invitation_to_their_venture() {
    let (site, _, [_, _, mut sol]) = Venture::running().await;
    let (club, mut rowers) = site.add_club("Rowers", ["Ria", "Rob", "Roy"]).await;
    let (other, mut divers) = site.add_club("Divers", ["Di", "Dan", "Dot"]).await;
    let plan = site
        .plan(
            &mut rowers[0],
            &club,
            &[("name", "Lake League"), ("partner-1", "Divers")],
        )
        .await;
    site.agree(&mut divers[0], &plan.links[0]).await;
    site.agree(&mut rowers[0], &plan.page).await;
    site.decide(&other, &mut divers, "yes").await;
    site.decide(&club, &mut rowers, "yes").await;
    let league = Venture::started(&mut rowers[0], &plan).await;
    site.club.mail().await;

    let fields = [
        ("title", "More partners"),
        ("group", "Summer Committee"),
        ("lead-time", "3"),
        ("standing", "core"),
    ];
    site.submit(&mut rowers[0], &league, "admit-group", &fields)
        .await;
    site.decide(&other, &mut divers, "yes").await;
    site.decide(&club, &mut rowers, "yes").await;
    is_told(&site, &mut sol, &["Invitation to ", "Lake League"]).await;
    let query = between(&sol.html, "propose/join", "\"").replace("&#38;", "&");
    sol.open(&at(&site.venture, &format!("propose/join{query}")))
        .await
        .shows(200, "Lake League");
    sol.open(&at(&league, "charter")).await.shows(200, "Rules");
    sol.open(&at(&league, "proposals/1"))
        .await
        .shows(403, "For members only");
}

#[tokio::test]
async fn a_representative_is_reminded_to_vote_and_partners_hear_of_a_withdrawal() {
    let (site, mut hikers, mut swimmers) = Venture::running().await;
    let joint = site
        .submit(&mut hikers[0], &site.venture, "statement", &BARBECUE)
        .await;
    let receipt = hikers[0].path.clone();
    let hana = hikers[0].open(&receipt).await;
    hana.shows(200, "remember to vote in your own group");
    let query = between(&hana.open(&joint).await.html, "do/withdraw-joint", "\"");
    let form = at(&site.hikers, &format!("do/withdraw-joint{query}"));
    site.act(hana, &form, "review", &[("proposal", &joint)])
        .await;
    site.wait(1).await;
    is_told(&site, &mut swimmers[2], &["A barbecue", ": withdrawn"]).await;
}
