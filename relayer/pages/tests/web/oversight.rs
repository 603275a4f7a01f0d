//! Two private groups start oversight with one link and one decision each, and then review payments together.

use folkmoot_services::founding::links::ANYBODY;
use harness::venture::{NOT_STARTED, Venture, at};
use serde_json::json;

use super::joint_updates::is_told;
use super::plain_words::crawl;
use super::remote_steps::save_page;
use super::{Browser, DAY, between};

const STOPPED: [(&str, &str); 3] = [
    ("done", "Hikers decided"),
    ("stopped", "Swimmers stopped it"),
    ("never", "Nothing is paid"),
];

/// Returns the CSS class and the label of each step in the open page's review line.
fn line(reader: &Browser) -> Vec<(&str, &str)> {
    let line = between(&reader.html, "class=\"review-line\"", "</ol>");
    let steps = line.split("<li class=\"").skip(1);
    steps
        .map(|step| (between(step, "", "\""), between(step, "<strong>", "<")))
        .collect()
}

async fn assert_looks_stopped(member: &mut Browser, decision: &str) {
    member
        .open(decision)
        .await
        .shows(200, "Vetoed by the oversight group")
        .shows(200, "veto passed")
        .shows(200, "results overruled")
        .lacks("Passed");
    let timeline = between(&member.html, "id=\"live-timeline\"", "</ol>");
    assert!(!timeline.contains("responded"), "{timeline}");
    assert_eq!(line(member), STOPPED);
    member
        .open(&format!("{decision}/record"))
        .await
        .shows(200, "Agreed, but not carried out")
        .lacks(">passed");
}

#[tokio::test]
async fn a_public_team_publishes_no_private_funder_and_the_host_is_warned_of_reviews() {
    let site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    let public = [("name", "Hikers"), ("privacy", "public")];
    let people = ["Hana", "Hugo", "Hedy"];
    let (hikers, mut team) = site.found("/found/group", &public, people).await;
    let private = [("name", "Swimmers")];
    let people = ["Sam", "Sue", "Sol"];
    let (swimmers, mut funders) = site.found("/found/group", &private, people).await;
    let terms = [("side", "team"), ("other", "Swimmers"), ("funders", "on")];
    let plan = site.plan_oversight(&mut team[0], &hikers, &terms).await;
    site.agree(&mut funders[0], &plan.links[0]).await;
    site.decide(&swimmers, &mut funders, "yes").await;
    site.agree(&mut team[0], &plan.page).await;
    site.decide_on_rules(&hikers, &mut team, "yes").await;
    team[0]
        .open(&at(&hikers, "seats"))
        .await
        .shows(200, "Funder 2")
        .lacks("Sue");

    let mut host = super::host::become_host(&site.club, "Hope").await;
    host.open(&format!("/host/groups/{swimmers}"))
        .await
        .shows(200, "review their payments, so those");
    save_page(&host, "host-group");
}

#[tokio::test]
async fn reviews_run_after_one_decision_in_each_group_and_no_page_says_so_earlier() {
    let (site, mut team, mut funders) = Venture::clubs().await;
    let terms = [
        ("side", "team"),
        ("other", "Swimmers"),
        ("funders", "on"),
        ("email", "sam@example.org"),
    ];
    team[0]
        .open(&format!("/oversight/new?group={}", site.hikers))
        .await
        .send("terms", &[terms[0], terms[1], ("days", "3")])
        .await
        .shows(422, "7 to 90");
    let plan = site
        .plan_oversight(&mut team[0], &site.hikers, &terms)
        .await;
    let invitation = site.club.mail().await.concat();
    assert!(
        invitation.contains("Hikers asks Swimmers to review its payments"),
        "{invitation}"
    );

    site.agree(&mut funders[0], &plan.links[0]).await;
    let early = json!({});
    let proposal = format!("/api/v1/groups/{}{}/proposal", site.hikers, plan.page);
    let (status, problem) = team[0].api_post(&proposal, &early).await;
    assert_eq!(
        (status, &problem["type"]),
        (409, &json!("/problems/plan-waiting"))
    );
    site.decide(&site.swimmers, &mut funders, "yes").await;
    for page in [
        at(&site.swimmers, "about"),
        at(&site.swimmers, "house"),
        plan.page.clone(),
    ] {
        funders[1]
            .open(&page)
            .await
            .shows(200, NOT_STARTED)
            .lacks("We review its decisions");
    }
    funders[1]
        .open(&format!("/groups/{}", site.hikers))
        .await
        .shows(403, "For members only");

    team[1]
        .open("/")
        .await
        .shows(200, "vote on accepting oversight")
        .lacks("Offer to oversee");
    site.agree(&mut team[0], &plan.page).await;
    site.decide_on_rules(&site.hikers, &mut team, "yes").await;
    funders[1]
        .open("/")
        .await
        .shows(200, "Reviews have started");
    funders[1]
        .open(&at(&site.swimmers, "about"))
        .await
        .shows(200, "We review its decisions");
    funders[1]
        .open(&at(&site.hikers, "seats"))
        .await
        .shows(200, "Sue");
    for group in [&site.hikers, &site.swimmers] {
        assert_eq!(site.view(group).await.proposals, 1);
    }
    assert_eq!(site.view(&site.hikers).await.core_seats, 3);
    assert!(
        !site
            .club
            .world
            .raw_state(&site.hikers)
            .await
            .contains("\"Sue\"")
    );

    let pay_in = at(&site.hikers, "funding/pay-in");
    funders[0]
        .open(&pay_in)
        .await
        .shows(200, "only once a vote");
    let partly = [("amount", "6000"), ("for-round", "4000")];
    site.act(&mut funders[0], &pay_in, "review", &partly).await;
    site.act(&mut funders[1], &pay_in, "review", &[("amount", "3000")])
        .await;
    let money = at(&site.hikers, "treasury");
    save_page(
        team[0]
            .open(&money)
            .await
            .shows(200, "once a vote accepts it"),
        "overseen-stake",
    );
    let round = at(&site.hikers, "funding/round");
    team[0].open(&round).await.shows(200, "This vote confirms");
    site.act(&mut team[0], &round, "review", &[("ends-on", "2026-06-30")])
        .await;
    site.decide(&site.hikers, &mut team, "yes").await;
    // The round accepts the stakes, so the funders review it like a payment.
    funders[2].open("/").await.shows(200, "Review a decision");
    site.wait(14 * DAY).await;
    site.wait(1).await;

    let beds = site
        .pay_supplier(&site.hikers, &mut team, "Raised beds", "900")
        .await;
    funders[2]
        .open("/")
        .await
        .shows(200, "Review a decision")
        .shows(200, "Raised beds");
    funders[2]
        .open(&at(&site.swimmers, "house"))
        .await
        .shows(200, "Pay $900")
        .shows(200, "Review ends")
        .shows(200, "February")
        .shows(200, "unless Swimmers votes to stop it");
    assert_eq!(
        line(&funders[2]),
        [
            ("done", "Hikers decided"),
            ("now", "Swimmers can stop it"),
            ("later", "It can be paid")
        ]
    );
    site.wait(13 * DAY).await;
    team[0].open("/").await.lacks("Make an approved payment");
    site.wait(DAY).await;
    site.wait(1).await;
    team[0].open(&beds).await.shows(200, "Review ended");
    assert_eq!(line(&team[0])[2], ("now", "It can be paid"));
    team[0]
        .open("/")
        .await
        .shows(200, "Make an approved payment");

    site.act(
        &mut funders[0],
        &at(&site.hikers, "do/leave"),
        "review",
        &[],
    )
    .await;
    site.wait(1).await;
    // She gets her $2,000 back, and four sevenths of the unspent $6,100.
    funders[0]
        .open("/")
        .await
        .shows(200, "You are still owed $5,485.71");
    assert_eq!(crawl(&mut funders[0]).await.1, [""; 0]);

    let again = site
        .plan_oversight(&mut team[0], &site.hikers, &terms[..2])
        .await;
    funders[0]
        .open(&again.links[0])
        .await
        .shows(200, "already started")
        .lacks("form-agree");
}

#[tokio::test]
async fn a_refusal_changes_no_rules_and_a_second_plan_replaces_the_first() {
    let (site, mut team, mut funders) = Venture::clubs().await;
    let terms = [("side", "team"), ("other", "Swimmers")];
    let first = site
        .plan_oversight(&mut team[0], &site.hikers, &terms)
        .await;
    site.agree(&mut funders[0], &first.links[0]).await;
    site.decide(&site.swimmers, &mut funders, "no").await;
    team[1].open("/").await.shows(200, "was called off");

    let second = site
        .plan_oversight(&mut team[0], &site.hikers, &terms)
        .await;
    site.agree(&mut funders[0], &second.links[0]).await;
    site.decide(&site.swimmers, &mut funders, "yes").await;
    team[0]
        .open(&first.page)
        .await
        .shows(200, "Called off")
        .lacks("form-agree");
    site.agree(&mut team[0], &second.page).await;
    site.decide_on_rules(&site.hikers, &mut team, "no").await;
    team[0]
        .open(&second.page)
        .await
        .shows(200, "No decisions are being reviewed");
    team[0].open("/").await.lacks("Offer to oversee");
    assert_eq!(site.view(&site.hikers).await.charter_version, 1);
}

#[tokio::test]
async fn a_concern_about_a_private_team_is_not_called_public() {
    let (site, mut team, mut overseers) = Venture::overseen().await;
    site.pay_supplier(&site.hikers, &mut team, "A hot tub", "80")
        .await;
    let number = site.view(&site.hikers).await.proposals;
    let notice = format!("{}-{number}", site.hikers);
    overseers[0]
        .open(&at(&site.swimmers, "do/concern"))
        .await
        .shows(200, "can extend the review")
        .lacks("Concerns are public")
        .send("review", &[("notice", &notice), ("concern", "Too big")])
        .await
        .shows(200, "can extend the review")
        .lacks("Concerns are public");
}

#[tokio::test]
async fn a_veto_that_is_titled_for_one_decision_offers_no_other() {
    let (site, mut team, mut overseers) = Venture::overseen().await;
    for title in ["Seeds", "A hot tub"] {
        site.pay_supplier(&site.hikers, &mut team, title, "80")
            .await;
    }
    let form = at(&site.swimmers, "propose/veto");
    overseers[0]
        .open(&form)
        .await
        .shows(200, "Seeds")
        .shows(200, "A hot tub");

    let tub = site.view(&site.hikers).await.proposals;
    overseers[0]
        .open(&format!("{form}?notice={}-{tub}&title=Stop", site.hikers))
        .await
        .shows(200, "A hot tub")
        .lacks("Seeds");
}

#[tokio::test]
async fn a_veto_is_named_after_its_decision_and_cannot_be_withdrawn() {
    let (site, mut team, mut overseers) = Venture::overseen().await;
    site.pay_supplier(&site.hikers, &mut team, "A hot tub", "80")
        .await;
    let tub = site.view(&site.hikers).await.proposals;
    let stored_title = format!("Stop decision {tub}");
    let notice = format!("{}-{tub}", site.hikers);
    let fields = [
        ("title", stored_title.as_str()),
        ("notice", &notice),
        ("ground", "misaligned_with_purpose"),
    ];
    let veto = site
        .submit(&mut overseers[0], &site.swimmers, "veto", &fields)
        .await;
    let receipt = overseers[0].path.clone();
    overseers[0]
        .open(&receipt)
        .await
        .shows(200, "Now vote on your veto")
        .lacks("Next:");
    overseers[0]
        .open(&veto)
        .await
        .shows(200, "<li>Pay $80 to “Timber Yard”");
    let reviews = at(&site.swimmers, "house");
    overseers[1].open(&reviews).await.lacks("Propose a veto");
    for page in ["/", &veto] {
        overseers[0]
            .open(page)
            .await
            .shows(200, "Stop “A hot tub”")
            .lacks("Withdraw my proposal");
    }
    overseers[0]
        .open(&at(&site.swimmers, "do/withdraw"))
        .await
        .lacks("A hot tub");
}

#[tokio::test]
async fn both_groups_discuss_a_reviewed_payment_and_nothing_else() {
    let (site, mut team, mut overseers) = Venture::overseen().await;
    let own = site
        .submit(
            &mut team[0],
            &site.hikers,
            "statement",
            &[("title", "Our rota")],
        )
        .await;
    team[0]
        .open(&own)
        .await
        .send("post", &[("words", "Between us")])
        .await
        .shows(200, "Only the members of Hikers");
    overseers[0]
        .open(&own)
        .await
        .shows(200, "Our rota")
        .lacks("Between us");
    overseers[0]
        .send("post", &[("words", "May I?")])
        .await
        .shows(403, "");
    let comments = format!("/api/v1{own}/comments");
    assert_eq!(overseers[0].api_get(&comments).await.0, 403);
    overseers[0]
        .open(&at(&site.hikers, "talk"))
        .await
        .shows(403, "");

    let tub = site
        .pay_supplier(&site.hikers, &mut team, "A hot tub", "800")
        .await;
    overseers[0]
        .open(&tub)
        .await
        .shows(200, "The members of Hikers and Swimmers can read this")
        .send("post", &[("words", "How does it help?")])
        .await;
    team[0].open("/").await.shows(200, "Sam (Swimmers)");
    let question = between(&team[0].open(&tub).await.html, "id=\"comment-", "\"").to_owned();
    team[0]
        .send(
            "post",
            &[("words", "It warms the seedlings"), ("reply-to", &question)],
        )
        .await;
    overseers[0]
        .open("/")
        .await
        .shows(200, "It warms the seedlings")
        .lacks("Between us");
    site.signed_in("Mallory")
        .await
        .open(&tub)
        .await
        .shows(403, "");

    site.club.mail().await;
    let notice = format!(
        "{}-{}",
        site.hikers,
        site.view(&site.hikers).await.proposals
    );
    let concern = [
        ("notice", notice.as_str()),
        ("concern", "It is no garden tool"),
    ];
    site.act(
        &mut overseers[0],
        &at(&site.swimmers, "do/concern"),
        "review",
        &concern,
    )
    .await;
    site.wait(1).await;
    is_told(&site, &mut overseers[2], &["Sam raised a concern about"]).await;
    team[1]
        .open("/")
        .await
        .shows(200, "Swimmers raised a concern about");

    let veto = [
        ("title", "No tub"),
        ("notice", &notice),
        ("ground", "misaligned_with_purpose"),
    ];
    let veto = site
        .submit(&mut overseers[0], &site.swimmers, "veto", &veto)
        .await;
    overseers[1]
        .open(&veto)
        .await
        .shows(200, "Team and oversight group (2)")
        .send("post", &[("words", "Let us be firm")])
        .await;
    team[0].open(&veto).await.lacks("Let us be firm");
    team[0].open(&tub).await.lacks("Passed");
    assert_eq!(line(&team[0])[1], ("now", "Vote on a veto in Swimmers"));
    site.decide(&site.swimmers, &mut overseers, "yes").await;
    site.wait(30 * DAY).await;
    assert_looks_stopped(&mut team[0], &tub).await;
    assert_eq!(line(overseers[0].open(&veto).await), STOPPED);
    team[0].open("/").await.lacks("Make an approved payment");

    let end = [("title", "Enough"), ("group", site.hikers.as_str())];
    site.submit(&mut overseers[0], &site.swimmers, "end-review", &end)
        .await;
    site.decide(&site.swimmers, &mut overseers, "yes").await;
    overseers[0].open(&tub).await.shows(403, "");
    team[0]
        .open(&at(&site.hikers, "charter"))
        .await
        .shows(200, "its reviews are skipped");
}

#[tokio::test]
async fn either_group_calls_a_joint_meeting_and_both_sign_its_minutes() {
    let (site, [mut hana, ..], [mut sam, mut sue, _]) = Venture::overseen().await;
    let meeting = |title| [("title", title), ("when", "2026-02-10T19:00")];
    let talk = at(&site.hikers, "talk");
    hana.open(&talk)
        .await
        .send_at("meetings", "meeting", &meeting("Staff only"))
        .await;
    let private = at(
        &site.hikers,
        &format!("meetings/{}", between(&hana.html, "/meetings/", "\"")),
    );
    let invited = [&meeting("Open day")[..], &[("also-invite-oversight", "on")]].concat();
    hana.open(&talk)
        .await
        .send_at("meetings", "meeting", &invited)
        .await;
    sam.open(&at(&site.swimmers, "house"))
        .await
        .shows(200, "Open day")
        .lacks("Staff only")
        .send(
            &format!("meeting{}", site.hikers),
            &meeting("Spring review"),
        )
        .await;
    sue.open("/")
        .await
        .shows(200, "Open day")
        .shows(200, "Spring review")
        .lacks("Staff only");
    sue.open(&private).await.shows(404, "");
    hana.open("/").await.shows(200, "Spring review");

    let (_, list) = sam
        .api_get(&format!("/api/v1{}", at(&site.hikers, "meetings")))
        .await;
    let review = at(
        &site.hikers,
        &format!("meetings/{}", list["items"][0]["id"]),
    );
    site.wait(30 * DAY).await;
    let chair = format!("{}-1", site.swimmers);
    sam.open(&review)
        .await
        .shows(200, "A joint meeting of Hikers and Swimmers")
        .send("minutes", &[("chair", &chair), ("secretary", "1")])
        .await
        .shows(200, "Sam (Swimmers)");
    for signer in [&mut sam, &mut hana] {
        signer.open("/").await.shows(200, "Sign the minutes");
        signer
            .open(&review)
            .await
            .send("sign-minutes", &[])
            .await
            .sign()
            .await
            .shows(200, "Spring review")
            .lacks("form-sign-minutes");
    }
}
