//! Long and staggered terms, staying on, and the reminders to elect.

use folkmoot_rules::Seconds;
use harness::venture::at;

use super::{LIST, LUIS, MAYA, PRIYA, Shop, WES, recipients, send_filled_in};
use crate::complete_group::found_complete;
use crate::first_officers::{role, site};
use crate::meetings::call;
use crate::{Browser, DAY};

async fn add_role<'s>(shop: &'s mut Shop, answers: &[(&str, &str)]) -> &'s mut Browser {
    send_filled_in(shop.page(MAYA, "propose/role").await, "save-rule", answers).await
}

#[tokio::test]
async fn members_are_reminded_until_they_elect_to_the_place_whose_term_has_ended() {
    const SUBSCRIBERS: &str = "kim luis priya tom wes";
    let mut shop = Shop::open().await;
    // Maya's first term ends on day 151, so its last fifth begins on day 121.
    for (days, text, expected) in [
        (115, "An election is due", ""),
        (7, "An election is due for board (Maya Okafor)", SUBSCRIBERS),
        (22, "They stay until a successor", SUBSCRIBERS),
        (7, "An election is overdue", SUBSCRIBERS),
        (7, "An election is overdue", ""),
        (21, "An election is overdue", SUBSCRIBERS),
    ] {
        shop.site.wait(days * DAY).await;
        let mails = shop.site.club.mail_by_morning().await;
        assert_eq!(recipients(&mails, text), expected, "{text}: {mails:?}");
    }
    shop.page(WES, "seats").await.shows(200, "Election overdue");
    shop.request_payment("Stamps", "5")
        .await
        .shows(200, "to decide: Maya Okafor");

    shop.review(WES, "propose/election?role=board", &[]).await;
    let election = shop.sign(WES).await;
    shop.home(PRIYA).await.lacks("An election is overdue");
    let path = at(&shop.group, &election);
    shop.site
        .act(&mut shop.members[WES], &path, "stand", &[])
        .await;
    shop.site.wait(7 * DAY).await;
    for member in &mut shop.members {
        shop.site
            .act(member, &path, "ballot", &[("candidate-5", "1")])
            .await;
    }
    shop.site.wait(7 * DAY).await;
    shop.site.wait(1).await;
    assert_eq!(shop.holders("board").await, [2, 3, 5]);
    shop.page(WES, "seats").await.lacks("Election overdue");
}

#[tokio::test]
async fn a_plain_group_adds_a_treasurer_who_keeps_the_books_after_her_term() {
    let site = site().await;
    let (group, members) = site
        .found_plain_group("Bakery", "worker-cooperative", ["Maya", "Luis", "Tom"])
        .await;
    let mut shop = Shop {
        site,
        group,
        members: members.into(),
    };

    let chosen = ("built-in-role", "Treasurer");
    let stays = ("after-term", "stays");
    add_role(&mut shop, &[])
        .await
        .shows(422, "Choose a role from the list");
    add_role(&mut shop, &[chosen, ("term", "2197")])
        .await
        .shows(422, "196");
    add_role(&mut shop, &[chosen, stays, ("filling", "rotation")])
        .await
        .shows(422, "must end with its term");
    send_filled_in(
        add_role(&mut shop, &[chosen, ("term", "2190")]).await,
        "review",
        &[],
    )
    .await
    .shows(200, "a role: treasurer");
    let typed = [("rule-role-name", "Treasurer"), ("term", "730"), stays];
    send_filled_in(add_role(&mut shop, &typed).await, "review", &[]).await;
    shop.sign(MAYA).await;
    shop.site
        .decide_on_rules(&shop.group, &mut shop.members, "yes")
        .await;
    let treasurer = role(&shop.site, &shop.group, "treasurer").await;
    assert_eq!(treasurer.role.term, Some(Seconds::days(730)));

    shop.review(MAYA, "propose/appoint?role=treasurer&seat=1", &[])
        .await;
    shop.sign(MAYA).await;
    shop.vote("yes").await;
    shop.site.wait(7 * DAY).await;
    shop.site.wait(750 * DAY).await;
    shop.page(LUIS, "roles")
        .await
        .shows(200, "Election overdue");
    shop.page(LUIS, "books").await.lacks("form-record-income");
    shop.page(MAYA, "books")
        .await
        .shows(200, "form-record-income");
}

#[tokio::test]
async fn minutes_suggest_the_chair_who_was_in_office_when_the_meeting_began() {
    let site = site().await;
    let list = LIST.replace("Board;2026-05-31", "Chair;2026-02-15");
    let (group, members) = found_complete(&site, &[], &list).await;
    let mut shop = Shop {
        site,
        group,
        members,
    };
    let start = shop.site.club.world.now().await + 5 * DAY;
    let meeting = call(&mut shop.members[MAYA], &shop.group, start).await;

    shop.review(WES, "propose/election?role=chair", &[]).await;
    let election = shop.sign(WES).await;
    let path = at(&shop.group, &election);
    shop.site
        .act(&mut shop.members[WES], &path, "stand", &[])
        .await;
    shop.site.wait(7 * DAY).await;
    for member in &mut shop.members {
        shop.site
            .act(member, &path, "ballot", &[("candidate-5", "1")])
            .await;
    }
    shop.site.wait(7 * DAY).await;
    shop.site.wait(1).await;
    assert_eq!(shop.holders("chair").await, [5]);
    shop.page(MAYA, &format!("meetings/{meeting}"))
        .await
        .shows(200, "name=\"chair\" value=\"1\" required checked");
}
