//! The wizard's questions about a federation's co-ops: which rows vote, and with how many votes.

use folkmoot_services::founding::links::ANYBODY;
use harness::venture::{Venture, at};
use serde_json::json;

use super::groups::has_passed;
use super::valley::{assert_refused, row_question, sign_prepared};
use crate::new_group::press;
use crate::remote_steps::save_page;
use crate::{Browser, between};

/// Returns the founder's browser on the review of a list.
async fn review(list: &str) -> (Venture, Browser) {
    let site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    let mut fern = site.signed_in("Fern").await;
    fern.open("/found/group").await;
    let group = [
        ("name", "Valley"),
        ("preset", "federation-with-dues"),
        ("currency", "USD"),
    ];
    press(&mut fern, "next", &group).await;
    let people = [("own-name", "Fern"), ("members", list)];
    press(&mut fern, "next", &people)
        .await
        .shows(200, "Voting co-ops");
    (site, fern)
}

/// Returns the federation's address, and those who have joined.
async fn create(
    site: &Venture,
    fern: &mut Browser,
    people: &[&'static str],
) -> (String, Vec<Browser>) {
    site.club
        .while_polling(press(fern, "found", &[]))
        .await
        .shows(200, "has been created");
    let group = between(&fern.path, "/groups/", "/").to_owned();
    let members = Box::pin(site.club.invite(fern, &group, people)).await;
    site.wait(1).await;
    (group, members)
}

#[tokio::test]
async fn a_row_with_an_office_keeps_its_vote_unless_the_founder_says_that_it_is_a_person() {
    let list = "Name;Email;Office\nBakery;dana@example.org;Chair\nTess;tess@example.org;Treasurer\n\
        Mill;milo@example.org;\nFarm;finn@example.org;";
    let (site, mut fern) = review(list).await;
    save_page(&fern, "federation-rows");
    let [bakery, tess] = ["Bakery", "Tess"].map(row_question);
    let mut answers = vec![("members", list), (tess.as_str(), "person")];
    press(&mut fern, "next", &answers)
        .await
        .shows(422, "Bakery has an office");
    assert_eq!(fern.main().matches("Bakery has an office").count(), 1);
    answers.push((bakery.as_str(), "coop"));
    press(&mut fern, "next", &answers)
        .await
        .shows(200, "Step 3 of 3");
    let voters = between(fern.main(), "Voting co-ops", "</dd>");
    assert!(
        voters.contains("Bakery") && !voters.contains("Tess"),
        "{voters}"
    );

    let (group, mut members) = create(&site, &mut fern, &["Dana", "Tess", "Milo", "Finn"]).await;
    site.confirm_officers(&group, &mut members[2..]).await;
    assert_eq!(site.view(&group).await.electorate.seats, 3);
    let page = &members[0]
        .open(&at(&group, "federation"))
        .await
        .shows(200, "You cast this co-op")
        .html;
    assert!(between(page, "id=\"officers\"", "</section>").contains("Bakery"));
    let route = format!("/api/v1{}", at(&group, "federation/proposal"));
    let votes = json!({ "set_votes": [{ "account": 2, "votes": 3 }] });
    assert_refused(&members[0], &route, votes, "votes-are-equal").await;
}

#[tokio::test]
async fn votes_by_size_need_a_column() {
    let list = "Name;Email\nBakery;dana@example.org\nMill;milo@example.org";
    let (_site, mut fern) = review(list).await;
    let by_size = [("members", list), ("first-officer-votes-equal", "listed")];
    press(&mut fern, "next", &by_size)
        .await
        .shows(422, "no column of votes");
}

#[tokio::test]
async fn one_task_gives_the_coops_the_votes_in_the_list() {
    let list = "Name;Email;Votes\nBakery;dana@example.org;7\nMill;milo@example.org;2\nFarm;finn@example.org;1";
    let (site, mut fern) = review(list).await;
    press(&mut fern, "next", &[("members", list)])
        .await
        .shows(200, "Bakery: 7 votes");
    save_page(&fern, "federation-summary");
    let (group, mut delegates) = create(&site, &mut fern, &["Dana", "Milo", "Finn"]).await;
    let [page, form] = ["federation", "federation/listed-votes"].map(|page| at(&group, page));
    fern.open("/")
        .await
        .shows(200, "Give the co-ops their votes");
    fern.open(&form)
        .await
        .shows(200, "Mill: 2 votes")
        .lacks("Farm");
    save_page(&fern, "listed-votes");
    site.act(&mut fern, &form, "review", &[]).await;
    let vote = site.decide(&group, &mut delegates, "yes").await;
    fern.open(&vote).await.shows(200, "Bakery: 7 votes");
    assert_eq!(site.view(&group).await.electorate.weight, 10);
    fern.open("/").await.lacks("Give the co-ops their votes");
    fern.open(&page)
        .await
        .shows(200, "7 votes")
        .lacks("Give the co-ops their votes");

    site.act(
        &mut fern,
        &at(&group, "propose/statement"),
        "review",
        &[("title", "Hold a fair")],
    )
    .await;
    site.decide(&group, &mut delegates[..1], "yes").await;
    assert!(has_passed(&site, &group).await);

    site.act(
        &mut fern,
        &at(&group, "federation/votes?account=2"),
        "review",
        &[("weight", "1")],
    )
    .await;
    site.decide(&group, &mut delegates, "yes").await;
    assert_eq!(site.view(&group).await.electorate.weight, 4);
    fern.open(&page).await.lacks("Give the co-ops their votes");
    let route = format!("/api/v1{}", at(&group, "federation/proposal"));
    let votes = |account, votes| json!({ "set_votes": [{ "account": account, "votes": votes }] });
    assert_refused(&fern, &route, votes(2, 0), "not 0").await;
    assert_refused(&fern, &route, votes(1, 2), "coop-unknown").await;
    sign_prepared(&site, &fern, &route, votes(3, 5)).await;
}
