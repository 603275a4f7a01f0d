//! No guess drops a person from a list, and nobody who has gone returns without a tick. The year is 2026.

use super::coop::Coop;
use super::first_officers::site;
use super::list_columns::{choose, paste};
use super::member_list::{confirm, page_of, with_absent_members};
use super::new_group::press;
use super::{Browser, between};

/// Returns the name of the checkbox whose label has this text.
fn tick_of(browser: &Browser, text: &str) -> String {
    let mut boxes = browser
        .html
        .split("<input type=\"checkbox\" name=\"")
        .skip(1);
    let found = boxes.find(|rest| rest.split("</label>").next().unwrap().contains(text));
    let found = found.unwrap_or_else(|| panic!("no tick for {text} in {}", browser.html));
    found.split('"').next().unwrap().to_owned()
}

async fn change(coop: &mut Coop, second: &mut Browser, name: &str, kind: &str) {
    let page = page_of(coop, name).await;
    let form = format!("change-entry-{kind}");
    coop.eve.open(&page).await.send(&form, &[]).await;
    confirm(coop, second, name).await;
}

#[tokio::test]
async fn a_row_that_is_left_out_is_quoted_and_a_tick_includes_it() {
    let site = site().await;
    let list = "Unit;Name;Email;Share;Left\n#1;Eve Oakes;eve@example.org;10;\n#2;Jo Kerr;;10;\n\
        #3;Al Bell;;10;2019\n#4;Total Mobility;;10;\n#5;;;10;";
    let mut eve = paste(&site, list).await;
    eve.shows(200, "2 names, including yours")
        .shows(
            200,
            "2 people were read from the list, and 3 rows were left out",
        )
        .shows(200, "ended on 31 December 2019, according to “Left”")
        .shows(200, "Row 6, “#5;;;10;”: It has no name");
    let ticks = ["Al Bell", "Total Mobility"].map(|name| tick_of(&eve, name));
    press(&mut eve, "next", &[(&ticks[0], "on"), (&ticks[1], "on")])
        .await
        .shows(200, "4 names, including yours")
        .shows(200, "The shares total €40.")
        .lacks("Left out: ");
}

#[tokio::test]
async fn a_numbered_row_with_a_line_break_in_a_cell_is_one_person() {
    let site = site().await;
    let list = "Unit;Name;Street;Share\n#1;Jo Kerr;\"Mill Lane\nLeeds\";10\n#2;Al Bell;;15";
    paste(&site, list)
        .await
        .shows(200, "3 names, including yours")
        .shows(200, "The shares total €25.");
}

#[tokio::test]
async fn each_doubt_is_a_question_whose_answer_keeps_everybody() {
    let site = site().await;
    for (list, question, answer, expected) in [
        (
            "Jo Kerr,none\nAl Bell,al@example.org",
            "Is row 1",
            "person",
            "3 names",
        ),
        (
            "Name;Email;Name 2\nJo;jo@example.org;Al",
            "The columns from",
            "both",
            "3 names",
        ),
        (
            "Name;Plot\nJo Kerr;1\nJo Kerr;2",
            "Some people",
            "different",
            "3 names",
        ),
        (
            "Name;Notes\nJo;Former chair",
            "What does",
            "voter",
            "2 names",
        ),
        (
            "Name;Left school\nJo;1990",
            "“Left school",
            "unused",
            "2 names",
        ),
        ("Name;Owes (USD)\nJo;20", "“Owes", "unused", "2 names"),
        (
            "Name;Member until\nJo;2026\nAl;2025\nDi;30/06/29",
            "“Member",
            "left-on",
            "3 names",
        ),
        (
            "Name;Office;Term ends\nJo;Chair;May 31",
            "Does “May 31",
            "day",
            "2026-05-31",
        ),
    ] {
        let mut eve = paste(&site, list).await;
        eve.shows(422, "Answer the questions");
        choose(&mut eve, &[(question, answer)])
            .await
            .shows(200, expected);
    }
}

#[tokio::test]
async fn namesakes_found_a_group_and_a_later_joining_date_outweighs_an_earlier_leaving() {
    let site = site().await;
    let list = "Name;Joined;Left\nJo Kerr;2022;2015\nJo Kerr;2001;";
    let mut eve = paste(&site, list).await;
    choose(&mut eve, &[("Some people", "different")])
        .await
        .shows(200, "3 names, including yours")
        .shows(200, "joined after the day on which they left");
    choose(&mut eve, &[]).await;
    let dues = |first_day| [("dues", "9"), ("dues-from", first_day)];
    press(&mut eve, "found", &dues("0026-02-01"))
        .await
        .shows(422, "2016");
    let fields = dues("2026-02-01");
    let founding = press(&mut eve, "found", &fields);
    site.club
        .while_polling(founding)
        .await
        .shows(200, "Jo Kerr");
}

#[tokio::test]
async fn a_list_that_leaves_everybody_out_names_the_column() {
    let site = site().await;
    let mut eve = paste(&site, "Name;Left school\nJo;1990").await;
    choose(&mut eve, &[("“Left school", "left-on")])
        .await
        .shows(422, "because of “Left school”");
}

#[tokio::test]
async fn last_years_list_readmits_nobody_without_a_tick() {
    let (mut coop, [_, mut bo]) = Box::pin(with_absent_members("members")).await;
    change(&mut coop, &mut bo, "Cy", "end").await;
    change(&mut coop, &mut bo, "Walt", "erase").await;
    let page = coop.at("invitations");
    let list = (
        "members",
        "Name;Email\nCy Núñez;cy@example.org\nWalt Jensen;\nDi Park;di@example.org",
    );
    coop.eve
        .send_to(&page, "invite", &[list])
        .await
        .shows(200, "The membership of Cy Núñez ended on")
        .shows(200, "name has been erased")
        .shows(200, "New (2)");
    let seen = between(&coop.eve.html, "name=\"members-notices\" value=\"", "\"").to_owned();
    let walt = tick_of(&coop.eve, "Walt Jensen");
    coop.eve
        .send("invite", &[list, ("members-notices", &seen), (&walt, "on")])
        .await
        .shows(200, "invites 1 person")
        .shows(200, "Di Park");
}

#[tokio::test]
async fn a_death_is_noticed_by_the_name_alone() {
    let (mut coop, _) = Box::pin(with_absent_members("members")).await;
    let page = coop.at("invitations");
    let list = "Name;Email;Status\nCy Núñez;;Deceased\nAda Quill;;Deceased\nBo Marsh;;Active";
    coop.eve
        .send_to(&page, "invite", &[("members", list)])
        .await
        .shows(200, "End the membership of Cy Núñez")
        .shows(200, "End the membership of Ada Quill")
        .lacks("seems to have ended");
}

#[tokio::test]
async fn the_site_reads_its_own_download_without_a_question_or_a_change() {
    let list = "Name;Email;Office;Joined\nEvelyn Oakes;evelyn@example.org;secretary;2011-03-14\n\
        Ada Quill;ada@example.org;;\nBo Marsh;bo@example.org;chair;1999\nCy Núñez;cy@example.org;;\n\
        Walt Jensen;;;\n=Di \"Park\", Jr;;;";
    let mut coop = Box::pin(Coop::create("members", list)).await;
    let links = coop.mail_invitations(1, &[], 3).await;
    let mut members = [
        coop.join(&links[0], "Ada").await,
        coop.join(&links[1], "Bo").await,
        coop.join(&links[2], "Cy").await,
    ];
    coop.club.confirm_officers(&coop.group, &mut members).await;
    let bo = &mut members[1];
    change(&mut coop, bo, "Walt", "erase").await;
    change(&mut coop, bo, "Park", "end").await;
    let changes = coop.at("member-list");
    coop.eve
        .send_to(&changes, "end-membership", &[("member", "2")])
        .await;
    confirm(&coop, bo, "Ada Quill").await;
    let download = coop.at("privacy?table=register&format=csv");
    let file = coop.eve.open(&download).await.html.clone();

    let page = coop.at("invitations");
    coop.eve
        .send_to(&page, "invite", &[("members", &file)])
        .await
        .shows(200, "Members or invited already (4)")
        .shows(200, "It has no name")
        .lacks("New (")
        .lacks("Changes to members")
        .lacks("will not be saved");
    let site = site().await;
    paste(&site, &file)
        .await
        .shows(200, "4 names, including yours")
        .shows(200, "14 March 2011")
        .shows(200, "1 January 1999")
        .lacks("will not be saved");
}

#[tokio::test]
async fn warnings_are_beside_their_rows_and_the_last_step_does_not_repeat_them() {
    let site = site().await;
    let others = (1..=20).map(|number| format!("Walker {number};w{number}@example.org\n"));
    let list = format!(
        "Name;Email\nDot Ames;\n{}Jon Smith;jon@example.org\nJon Smith;jon2@example.org\nTotal;23",
        others.collect::<String>()
    );
    let mut eve = paste(&site, &list).await;
    eve.shows(200, "24 names, including yours");
    assert!(between(&eve.html, "Dot Ames</td>", "</tr>").contains("on paper"));
    assert!(between(&eve.html, "jon2@example.org</td>", "</tr>").contains("Same name"));
    choose(&mut eve, &[])
        .await
        .shows(200, "Create group")
        .lacks("same name")
        .lacks("Invite them on paper");
}
