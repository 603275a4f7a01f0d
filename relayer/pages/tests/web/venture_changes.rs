//! A venture's voting days and account holder, and what members see when a partner is late, refuses or leaves.

use folkmoot_protocol::links::{Attachment, AttachmentPage};
use harness::site::start_relay;
use harness::venture::{BARBECUE, TERMS, Venture, at};
use serde_json::{Value, json};

use super::payments_to_check::confirm_twice;
use super::remote_steps::save_page;
use super::rules_editor::{edit, propose_edits};
use super::two_sites::TwoSites;
use super::{Browser, DAY};

async fn newest(site: &Venture, member: &mut Browser, group: &str) -> Value {
    let path = site.newest(group).await;
    member.api_get(&format!("/api/v1{path}")).await.1
}

async fn days_to_vote(site: &Venture, member: &mut Browser, group: &str) -> u64 {
    let vote = newest(site, member, group).await;
    let [opened, closes] = ["opened_at", "closes_at"].map(|name| vote[name].as_u64().unwrap());
    (closes - opened).div_ceil(DAY)
}

#[tokio::test]
async fn members_get_the_agreed_days_on_both_sites_also_after_a_change() {
    let (sites, mut members) = Box::pin(TwoSites::with_venture()).await;
    let TwoSites { town, country } = &sites;
    let editor = members.0[0].open(&at(&town.venture, "propose/rule")).await;
    edit(editor, "procedure:ordinary", &[("rule-days", "14")]).await;
    propose_edits(&town.club, editor).await;
    let change = town.newest(&town.venture).await;
    sites.wait(1).await;
    members.0[0]
        .open(&change)
        .await
        .shows(200, "members would get");
    assert_eq!(
        days_to_vote(country, &mut members.1[0], &country.swimmers).await,
        7
    );
    sites.both_agree(&mut members).await;

    let (hikers, swimmers) = &mut members;
    sites.hikers_propose(&mut hikers[0], &BARBECUE).await;
    assert_eq!(days_to_vote(town, &mut hikers[0], &town.venture).await, 18);
    assert_eq!(days_to_vote(town, &mut hikers[0], &town.hikers).await, 14);
    assert_eq!(
        days_to_vote(country, &mut swimmers[0], &country.swimmers).await,
        14
    );

    country.decide(&country.swimmers, swimmers, "yes").await;
    town.decide(&town.hikers, hikers, "no").await;
    sites.wait(1).await;
    let vote = newest(country, &mut swimmers[0], &country.swimmers).await;
    assert_eq!(vote["state"], "passed");
    assert_eq!(vote["joint"]["state"], "failed");
}

#[tokio::test]
async fn a_federation_adds_time_to_relay_at_each_level() {
    let (site, mut hikers, mut swimmers) = Box::pin(Venture::running()).await;
    let (league, _, mut rowers) = Box::pin(site.federate(&mut hikers, &mut swimmers)).await;
    site.submit(&mut rowers[0], &league, "statement", &BARBECUE)
        .await;
    for (group, days) in [(&league, 15), (&site.venture, 11), (&site.hikers, 7)] {
        assert_eq!(days_to_vote(&site, &mut hikers[0], group).await, days);
    }
}

#[tokio::test]
pub(crate) async fn a_partner_on_another_site_becomes_the_account_holder_by_a_decision() {
    let (sites, mut members) = Box::pin(TwoSites::with_funded_venture()).await;
    let TwoSites { town, country } = &sites;
    let form = at(&country.venture, "books/holder");
    let sam = &mut members.1[0];
    sam.open(&at(&country.venture, "treasury"))
        .await
        .shows(200, &form);
    save_page(sam.open(&form).await, "change-holder");
    country
        .act(sam, &form, "review", &[("books-holder", &country.swimmers)])
        .await;
    sites.both_agree(&mut members).await;
    let route = format!("/api/v1{}", at(&town.venture, "books"));
    let (_, books) = members.0[0].api_get(&route).await;
    assert_eq!(
        books["joint"]["account_holder"]["name"], "Swimmers",
        "{books}"
    );
    members.0[0]
        .open(&at(&town.hikers, "books"))
        .await
        .shows(200, "$600");

    // The handover includes both shares, whose entries Sam has also signed.
    let (hikers, [sam, _, sol]) = &mut members;
    let accept = "Confirm that a venture&#39;s money has arrived";
    sites.wait(1).await;
    country.complete(sam, accept, "accept-handover").await;
    sites.wait(1).await;
    Box::pin(town.leave(&town.hikers, hikers, "$400")).await;
    sites.wait(1).await;
    confirm_twice(sam, sol, "We have recorded $600").await;
}

#[tokio::test]
async fn a_club_calls_off_a_plan_that_its_partner_leaves_undecided() {
    let (site, mut hikers, mut swimmers) = Box::pin(Venture::clubs()).await;
    let plan = site.plan(&mut hikers[0], &site.hikers, &TERMS).await;
    site.agree(&mut swimmers[0], &plan.links[0]).await;
    site.agree(&mut hikers[0], &plan.page).await;
    site.decide(&site.hikers, &mut hikers, "yes").await;
    site.wait(15 * DAY).await;
    let hana = hikers[0].open(&plan.page).await;
    hana.shows(200, "Too few voted").shows(200, "Call it off");
    save_page(hana, "call-it-off");
    let (_, plans) = hana.api_get("/api/v1/ventures").await;
    let venture = plans["plans"][0]["venture"].as_str().unwrap();
    hana.open(&plan.page)
        .await
        .shows(200, &format!("group={venture}"));
    let fields = [("title", "Call it off"), ("group", venture)];
    site.submit(hana, &site.hikers, "leave-group", &fields)
        .await;
    site.pass_in(&site.hikers, &mut hikers).await;
    hikers[0]
        .open(&plan.page)
        .await
        .shows(200, "Nobody has anything to pay");
    harness::venture::books::assert_balance(&mut hikers[0], &site.hikers, "$1,000").await;
}

#[tokio::test]
async fn a_plan_names_the_partner_on_another_site_that_refused() {
    let (sites, (mut hikers, mut swimmers)) = Box::pin(TwoSites::with_clubs()).await;
    let TwoSites { town, country } = &sites;
    let plan = town.plan(&mut hikers[0], &town.hikers, &TERMS).await;
    let copy = sites.answer(&mut swimmers[0], &plan).await;
    sites.put_to_vote(country, &mut swimmers[0], &copy).await;
    country.decide(&country.swimmers, &mut swimmers, "no").await;
    sites
        .until(&mut hikers[0], &plan.page, "Turned down by")
        .await;
    hikers[0]
        .open("/")
        .await
        .shows(200, "Turned down by Swimmers");
}

#[tokio::test]
async fn a_refusal_to_pay_in_more_reaches_the_other_site() {
    let (sites, mut members) = Box::pin(TwoSites::with_funded_venture()).await;
    let TwoSites { town, country } = &sites;
    let ask = at(&town.venture, "books/ask");
    town.act(&mut members.0[0], &ask, "review", &[("amount", "300")])
        .await;
    sites.both_agree(&mut members).await;
    sites.wait(3_600).await;
    let ([hana, ..], swimmers) = &mut members;
    let pay = at(
        &country.swimmers,
        &format!("books/pay-in?venture={}", country.venture),
    );
    country.act(&mut swimmers[0], &pay, "review", &[]).await;
    country.decide(&country.swimmers, swimmers, "no").await;
    sites.wait(1).await;
    hana.open(&at(&town.venture, "treasury"))
        .await
        .shows(200, "voted not to pay $100");
}

#[tokio::test]
async fn a_clubs_vote_opens_on_the_partners_comments_until_it_has_its_own() {
    let (site, [mut hana, ..], [mut sam, ..]) = Box::pin(Venture::running()).await;
    let joint = site
        .submit(&mut hana, &site.venture, "statement", &BARBECUE)
        .await;
    hana.open(&joint)
        .await
        .send("post", &[("words", "Any tofu?")])
        .await;
    let own = site.newest(&site.swimmers).await;
    let private = format!("{own}?own=1");
    sam.open(&own)
        .await
        .shows(200, "Any tofu?")
        .shows(200, &format!("action=\"{joint}\""))
        .shows(200, &private);
    sam.open(&private)
        .await
        .lacks("Any tofu?")
        .send("post", &[("words", "They eat a lot")])
        .await;
    sam.open(&own)
        .await
        .shows(200, "They eat a lot")
        .lacks("Any tofu?");
    hana.open(&joint).await.lacks("They eat a lot");
}

#[tokio::test]
async fn a_representative_is_warned_before_leaving_and_the_others_are_asked_for_another() {
    let (site, _, [mut sam, mut sue, _]) = Box::pin(Venture::running()).await;
    let leave = at(&site.swimmers, "do/leave");
    sue.open(&leave).await.lacks("only representative");
    sam.open(&leave).await.shows(200, "only representative");
    site.act(&mut sam, &leave, "review", &[]).await;
    site.wait(1).await;
    sue.open("/").await.shows(200, "appoint another");
    let fields = [("title", "Sue represents us"), ("seat", "2")];
    site.submit(&mut sue, &site.swimmers, "representative", &fields)
        .await;
    sue.open("/").await.lacks("appoint another");
}

#[tokio::test]
async fn an_invitation_to_a_venture_is_not_answered_for_a_club_by_mistake() {
    let (sites, (_, [mut sam, ..])) = Box::pin(TwoSites::with_venture()).await;
    let country = &sites.country;
    let (club, [mut ria, ..]) = Box::pin(country.add_club("Rowers", ["Ria", "Rob", "Roy"])).await;
    let terms = [("name", "Lake League"), ("partner-1", "Summer Committee")];
    let plan = country.plan(&mut ria, &club, &terms).await;
    sam.open(&plan.links[0])
        .await
        .shows(200, "Answer for Summer Committee")
        .lacks("Answer for Swimmers");
}

#[tokio::test]
async fn evidence_of_a_later_release_is_kept_and_reported() {
    let (sites, _) = Box::pin(TwoSites::with_venture()).await;
    let town = &sites.town;
    town.set_connected(false).await;
    let pages = town.club.relay.site().unwrap();
    let attachments = pages.attachments();
    let items = ["audit", "vote_record"].map(|kind| Attachment {
        kind: kind.to_owned(),
        body: json!({ "novelty": "a later field" }),
    });
    let page = AttachmentPage {
        after: None,
        cursor: "|later".to_owned(),
        items: items.into(),
    };
    attachments.accept(&town.link(), page).await.unwrap();
    let cursor = attachments.cursor(&town.link()).await.unwrap();
    assert!(cursor.unwrap().ends_with("|later"));
    assert_eq!(
        attachments.backlog(&town.link()).await.unwrap().unreadable,
        2
    );
    assert!(town.club.stores("a later field").await);

    // Making one item readable has the same effect as a release that knows it.
    town.execute(
        r#"UPDATE link_evidence SET body = '{"kind":"vote_record","body":{"question":"00","part":0,"parts":1,"text":""}}'
           WHERE kind = 'unread' AND place = 2"#,
    ).await;
    town.execute(
        r#"UPDATE link_evidence SET body = replace(body, '"read_by":"', '"read_by":"pre-')"#,
    )
    .await;
    attachments.cursor(&town.link()).await.unwrap();
    assert_eq!(
        attachments.backlog(&town.link()).await.unwrap().unreadable,
        1
    );
}

#[tokio::test]
async fn closing_warns_of_a_waiting_entry_above_the_form_and_the_ballot() {
    const WARNING: &str = "Not confirmed yet:";
    let (site, [mut hana, ..], [mut sam, ..]) = Box::pin(Venture::funded()).await;
    site.record_tickets(&mut hana, &site.venture, "30").await;
    let close = at(&site.venture, "books/close");
    let form = hana.open(&close).await.shows(200, WARNING).html.clone();
    site.act(&mut hana, &close, "review", &[]).await;
    site.wait(1).await;
    let ballot = site.newest(&site.swimmers).await;
    let ballot = sam.open(&ballot).await.shows(200, WARNING).html.clone();
    for (page, id) in [(form, "id=\"form-review"), (ballot, "id=\"form-vote")] {
        assert!(page.find(WARNING) < page.find(id), "{page}");
    }
}

#[tokio::test]
async fn a_venture_on_another_site_opens_straight_after_a_restart() {
    let (mut sites, (_, [mut sam, ..])) = Box::pin(TwoSites::with_venture()).await;
    sites.town.set_connected(false).await;
    sites.country.club.site.relay.stop().await.unwrap();
    // Nothing waits for the site to catch up.
    sites.country.club.site.relay = start_relay(
        &sites.country.club.site.world,
        &sites.country.club.site.config,
        "",
    )
    .await;
    let overview = format!("/groups/{}", sites.country.venture);
    // The site may ask for patience, but must never say that it lacks the group.
    for _ in 0..6_000 {
        if sam.open(&overview).await.status != 503 {
            break;
        }
        tokio::time::sleep(std::time::Duration::from_millis(10)).await;
    }
    sam.shows(200, "Summer Committee");
}

#[tokio::test]
async fn a_joint_vote_names_its_venture_and_is_no_task_after_leaving() {
    let (site, [mut hana, ..], mut swimmers) = Box::pin(Venture::funded()).await;
    site.club.mail().await;
    site.submit(&mut hana, &site.venture, "statement", &BARBECUE)
        .await;
    let mail = site.club.mail_by_morning().await.concat();
    assert!(
        mail.contains("joint decision of Summer Committee"),
        "{mail}"
    );
    swimmers[1].open("/").await.shows(200, ">Vote</a>");
    Box::pin(site.leave(&site.swimmers, &mut swimmers, "$200")).await;
    swimmers[1].open("/").await.lacks(">Vote</a>");
}
