//! A new association's first meeting, with the wizard's defaults.

use super::coop::{Coop, LIST};
use super::meetings::call;
use super::new_group::press;
use super::remote_steps::save_page;
use super::{Browser, Club, DAY, between};

/// Takes Eve to the wizard's summary.
async fn plan(club: &Club, ballots: &str) -> Browser {
    let mut eve = club.member("Eve").await;
    eve.open("/found/group")
        .await
        .shows(200, "name=\"election-ballots\" value=\"open\" checked");
    save_page(&eve, "wizard-elections");
    let kind = [
        ("name", "Corner Shop"),
        ("preset", "association"),
        ("currency", "EUR"),
        ("election-ballots", ballots),
    ];
    press(&mut eve, "next", &kind).await;
    let people = [
        ("own-name", "Evelyn Oakes"),
        ("members", LIST),
        ("privacy", "members"),
    ];
    press(&mut eve, "next", &people).await;
    press(&mut eve, "next", &[]).await.shows(200, "Step 3 of 3");
    eve
}

#[tokio::test]
async fn a_founder_can_choose_secret_elections() {
    let club = Club::open().await;
    let mut eve = plan(&club, "secret").await;
    eve.shows(200, "needs at least 5 voters");
    club.while_polling(press(&mut eve, "found", &[])).await;
    let rules = format!("/groups/{}/charter", between(&eve.path, "/groups/", "/"));
    eve.open(&rules)
        .await
        .shows(200, "Ballots are secret for elections");
}

#[tokio::test]
async fn a_new_association_elects_its_treasurer_and_signs_minutes_without_an_earlier_vote() {
    let club = Club::open().await;
    let mut eve = plan(&club, "open").await;
    eve.lacks("Ballots are secret");
    club.while_polling(press(&mut eve, "found", &[])).await;
    let group = between(&eve.path, "/groups/", "/").to_owned();
    let mut members = club.invite(&mut eve, &group, &["Ada", "Bo", "Cy"]).await;
    let coop = Coop { club, group, eve };

    let ada = &mut members[0];
    let form = "propose/election?role=treasurer";
    ada.open(&coop.at("roles")).await.shows(200, form);
    ada.open(&coop.at("elections"))
        .await
        .shows(200, "Call an election")
        .shows(200, "elects by open ballot")
        .lacks("pill warn");
    save_page(ada, "first-elections");
    ada.open(&coop.at(form))
        .await
        .shows(200, "elects by open ballot");
    let start = coop.club.world.now().await + 15 * DAY;
    let meeting = call(ada, &coop.group, start).await;
    let fields = [
        ("title", "Treasurer"),
        ("places", "1"),
        ("voting-method", "up-to"),
        ("meeting", &*meeting),
    ];
    coop.act(ada, form, "review", &fields).await;
    coop.act(&mut members[1], "proposals/1", "stand", &[]).await;

    coop.club.waits_until(start).await;
    for voter in &mut members {
        coop.act(voter, "proposals/1", "ballot", &[("candidate-3", "1")])
            .await;
    }
    coop.wait(DAY).await;
    let ada = &mut members[0];
    ada.open(&coop.at(&format!("meetings/{meeting}")))
        .await
        .send("minutes", &[("chair", "1"), ("secretary", "2")])
        .await
        .shows(200, "Bo Marsh took office");
    ada.send("sign-minutes", &[])
        .await
        .sign()
        .await
        .shows(200, ">signed<");
    assert_eq!(coop.view().await.proposals, 1);
}
