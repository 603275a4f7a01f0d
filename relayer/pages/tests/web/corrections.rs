//! Small corrections: a member's own name, a group's name, and withdrawing a joint proposal.

use harness::browser::{form, upload};
use harness::venture::books::{assert_plain, follow};
use harness::venture::{Venture, at};
use serde_json::json;

use super::coop::Coop;
use super::remote_steps::save_page;
use super::transfer::{IMPORT, new_host};
use super::{Browser, between, ethereum};

const WITHDRAW: &str = "Withdraw our proposal";

async fn correct<'b>(member: &'b mut Browser, group: &str, name: &str) -> &'b mut Browser {
    member.open(&at(group, "my-name")).await;
    member.send("my-name", &[("name", name)]).await
}

#[tokio::test]
async fn a_member_corrects_her_name_and_officers_see_the_former_ones_until_she_erases_them() {
    let (coop, [mut ada, _, mut cy]) = Box::pin(Coop::with_members("members")).await;
    let mut eve = coop.club.member("Eve").await;
    for name in ["Ada Quil", "Ada Quiller"] {
        correct(&mut ada, &coop.group, name).await.shows(200, name);
    }
    correct(&mut ada, &coop.group, "Ada <b>Stone").await;
    for page in ["seats", "invitations/1"] {
        cy.open(&coop.at(page))
            .await
            .shows(200, "Stone")
            .lacks("<b>")
            .lacks("Ada Quil");
    }
    cy.open(&coop.at("privacy?download=texts"))
        .await
        .shows(200, "Bo Marsh")
        .lacks("Quiller");
    cy.open(&coop.at("former-names")).await.shows(403, "");
    let (_, list) = eve.api_get(&coop.api("former-names")).await;
    assert_eq!(
        list["items"][0]["former_names"],
        json!(["Ada Quill", "Ada Quil", "Ada Quiller"])
    );
    ada.open("/my-data?format=json")
        .await
        .shows(200, "Ada Quiller");

    let archive = eve
        .open(&coop.at("move?download=archive"))
        .await
        .html
        .clone();
    let (_relay, mut moved) = new_host(&coop, &ethereum("Eve").address()).await;
    upload(&mut moved, &IMPORT, &archive)
        .await
        .shows(200, "have been imported");
    moved
        .open(&coop.at("former-names"))
        .await
        .shows(200, "Stone")
        .shows(200, "Ada Quiller");

    let erase = form(ada.open("/my-data").await, "erase-data");
    ada.send(&erase, &[]).await.shows(200, "has been erased");
    for page in ["former-names", "seats", "move?download=archive"] {
        eve.open(&coop.at(page))
            .await
            .shows(200, "")
            .lacks("Ada Quil")
            .lacks("Stone");
    }
}

#[tokio::test]
async fn another_members_name_needs_a_decision() {
    let (site, mut hikers, _) = Box::pin(Venture::clubs()).await;
    let club = &site.hikers;
    correct(&mut hikers[2], club, "Hedwig")
        .await
        .shows(200, "Hedwig");
    // The fourth starts with a Cyrillic letter, and the last is a former name.
    for taken in [
        "Hugo", "h u g ó", "Hugo (2)", "Нugo", "Hug0", "𝖧ugo", "HEDWIG", "Hedy",
    ] {
        correct(&mut hikers[0], club, taken)
            .await
            .shows(409, "Ask the group for this name");
    }
    let route = format!("/api/v1/groups/{club}/my-name");
    for invalid in [
        "",
        "42",
        "hana@example.org",
        "Ha\u{202e}na",
        &"x".repeat(101),
    ] {
        let (status, _) = hikers[0]
            .api_post(&route, &json!({ "name": invalid }))
            .await;
        assert_eq!(status, 422, "{invalid}");
    }
    for name in ["Hanna", "Hana", "Hannah", "Han", "Johanna"] {
        correct(&mut hikers[0], club, name).await.shows(200, name);
    }
    correct(&mut hikers[0], club, "Jo")
        .await
        .shows(429, "5 times a day");
    assert_eq!(site.view(club).await.proposals, 0);

    let request = [("name", "Hugo"), ("button", "propose-name")];
    site.act(&mut hikers[0], &at(club, "my-name"), "my-name", &request)
        .await;
    hikers[1]
        .open("/")
        .await
        .shows(200, "Change the details of Johanna");
    site.decide(club, &mut hikers, "yes").await;
    let (_, list) = hikers[0]
        .api_get(&format!("/api/v1/groups/{club}/former-names"))
        .await;
    assert_eq!(list["items"][0]["name"], "Hugo");
    assert_eq!(
        list["items"][0]["former_names"],
        json!(["Hana", "Hanna", "Hannah", "Han", "Johanna"])
    );
}

#[tokio::test]
async fn the_members_of_a_public_group_see_a_correction_too() {
    let (coop, [mut ada, mut bo, _]) = Box::pin(Coop::with_members("public")).await;
    ada.open(&coop.at("my-name"))
        .await
        .shows(200, "Visitors see your former name");
    correct(&mut ada, &coop.group, "Bo Marsh")
        .await
        .shows(409, "needs a vote");
    correct(&mut ada, &coop.group, "Ada Stone").await;
    bo.open(&coop.at("seats"))
        .await
        .shows(200, "Ada Stone")
        .lacks("Ada Quill");
}

#[tokio::test]
async fn a_decision_renames_a_club_and_then_its_venture() {
    let (site, mut hikers, mut swimmers) = Box::pin(Venture::running()).await;
    let page = at(&site.hikers, "rename");
    hikers[1]
        .open(&page)
        .await
        .send("rename", &[("name", "Hikers")])
        .await
        .shows(422, "already has this name");
    site.act(&mut hikers[1], &page, "rename", &[("name", "Ramblers")])
        .await;
    let partners = at(&site.venture, "seats");
    swimmers[1].open(&partners).await.shows(200, "Hikers");
    let decision = site.decide(&site.hikers, &mut hikers, "yes").await;
    assert_plain(
        hikers[2]
            .open(&decision)
            .await
            .shows(200, "ename the group to “"),
    );
    hikers[2]
        .open(&at(&site.hikers, "seats"))
        .await
        .shows(200, "Ramblers")
        .lacks("Hikers");
    swimmers[1]
        .open(&partners)
        .await
        .shows(200, "Ramblers")
        .lacks("Hikers");
    assert_eq!(site.view(&site.hikers).await.name, "Hikers");

    let page = at(&site.venture, "rename");
    site.act(&mut hikers[0], &page, "rename", &[("name", "Winter Team")])
        .await;
    site.pass_jointly(&mut hikers, &mut swimmers).await;
    swimmers[1]
        .open(&partners)
        .await
        .shows(200, "Winter Team")
        .lacks("Summer Committee");
}

#[tokio::test]
async fn a_representative_withdraws_her_proposal_but_not_her_groups() {
    let (site, mut hikers, mut swimmers) = Box::pin(Venture::running()).await;
    let rename = at(&site.venture, "rename");
    site.act(&mut hikers[0], &rename, "rename", &[("name", "Typo")])
        .await;
    site.wait(1).await;
    swimmers[1].open("/").await.shows(200, ">Vote</a>");
    let joint = at(&site.venture, "proposals/1");
    for other in [&mut hikers[1], &mut swimmers[0]] {
        other.open(&joint).await.shows(200, "Typo").lacks(WITHDRAW);
    }
    follow(&mut hikers[0], "Rename Summer Committee to Typo")
        .await
        .shows(200, WITHDRAW);
    let html = &hikers[0].open(&joint).await.shows(200, WITHDRAW).html;
    let link = format!(
        "do/withdraw-joint{}",
        between(html, "do/withdraw-joint", "\"")
    );
    site.act(
        &mut hikers[0],
        &at(&site.hikers, &link),
        "review",
        &[("proposal", &joint)],
    )
    .await;
    site.wait(1).await;
    hikers[0]
        .open(&joint)
        .await
        .shows(200, "ithdrawn")
        .lacks("days left")
        .lacks(WITHDRAW);
    swimmers[1]
        .open("/")
        .await
        .shows(200, "")
        .lacks(">Vote</a>");
    let vote = site.newest(&site.swimmers).await;
    swimmers[1]
        .open(&vote)
        .await
        .shows(200, "ithdrawn")
        .lacks("id=\"form-vote\"");
    save_page(&swimmers[1], "withdrawn");
    for outdated in ["Closes ", "days left", "Needs more voters", "Needs Yes"] {
        swimmers[1].lacks(outdated);
    }
    let activity = swimmers[1]
        .open(&format!("/groups/{}", site.swimmers))
        .await;
    assert!(between(&activity.html, "id=\"earlier\"", "</section>").contains("Typo"));
    activity.lacks("days left");

    site.act(&mut hikers[1], &rename, "rename", &[("name", "Agreed")])
        .await;
    site.pass_in(&site.hikers, &mut hikers).await;
    hikers[0]
        .open(&at(&site.venture, "proposals/2"))
        .await
        .shows(200, "propose/withdraw-upstream")
        .lacks(WITHDRAW);
    let mirror = site.newest(&site.hikers).await;
    let number: u64 = mirror.rsplit('/').next().unwrap().parse().unwrap();
    let decision = at(&site.hikers, &format!("proposals/{}", number - 1));
    hikers[0].open(&decision).await.shows(200, "Go to step 2");
}
