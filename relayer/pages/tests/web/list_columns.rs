//! A founder chooses what the columns of her list mean, and the officers confirm its totals.

use harness::club::NewClub;
use harness::venture::{Venture, at};
use serde_json::json;

use super::complete_group::enter_drafts;
use super::first_officers::site;
use super::new_group::press;
use super::{Browser, between};

/// Has Eve paste a list into the wizard.
pub(super) async fn paste(site: &Venture, list: &str) -> Browser {
    let mut eve = site.signed_in("Eve").await;
    let group = [
        ("name", "Gardens"),
        ("preset", "association"),
        ("currency", "EUR"),
    ];
    press(eve.open("/found/group").await, "next", &group).await;
    let fields = [
        ("own-name", "Eve Oakes"),
        ("own-email", "eve@example.org"),
        ("members", list),
    ];
    press(&mut eve, "next", &fields).await;
    eve
}

/// Fills in the fields whose labels start with these texts, and continues.
pub(super) async fn choose<'b>(eve: &'b mut Browser, answers: &[(&str, &str)]) -> &'b mut Browser {
    let html = eve.html.clone();
    let fields = answers.iter().map(|(label, value)| {
        let mut labels = html
            .split("<label for=\"")
            .filter_map(|rest| rest.split_once("\">"));
        let found = labels.find(|(_, text)| text.starts_with(label));
        (
            found
                .unwrap_or_else(|| panic!("no field {label} in {html}"))
                .0,
            *value,
        )
    });
    press(eve, "next", &fields.collect::<Vec<_>>()).await
}

#[tokio::test]
async fn unknown_columns_can_be_read_and_ask_nothing_until_then() {
    let site = site().await;
    let list = "Name;Email;Duty;On the roll from;Struck off;Units;Behind by;Has a key\n\
        Eve Oakes;eve@example.org;Chair;Mrz 11;;2;;yes\n\
        Jo Kerr;n/a;Treasurer;19/08/2019;;4;€1,200;no\n\
        Al Bell;al@example.org;;1990;17/02/98;7;35;yes";
    let mut eve = paste(&site, list).await;
    eve.shows(200, "3 names, including yours")
        .lacks("What does");
    let meanings = [
        ("“Duty", "office"),
        ("“On the roll", "joined"),
        ("“Struck off", "joined"),
        ("“Units", "share-count"),
        ("“Behind", "owed"),
    ];
    choose(&mut eve, &meanings)
        .await
        .shows(422, "Only one column");
    choose(
        &mut eve,
        &[("“Struck off", "left-on"), ("Value of one share", "10")],
    )
    .await
    .shows(200, "2 names, including yours")
    .shows(200, "1 March 2011")
    .shows(200, "0 by email and 1 on paper")
    .shows(200, "The shares total €60.")
    .shows(200, "The arrears total €1,200.")
    .shows(200, "Left out: Al Bell")
    .shows(200, "The shares total €70. The arrears total €35.");
    choose(&mut eve, &[]).await.shows(200, "Jo Kerr: treasurer");
    press(&mut eve, "found", &[("balance", "-€40")])
        .await
        .shows(422, "overdrawn");
}

#[tokio::test]
async fn doubtful_numbers_and_repeated_rows_need_an_answer() {
    let site = site().await;
    let list = "Name;Email;Share #;Value;Owed (months)\nJo;jo@example.org;507;20;2\nJo;jo@example.org;508;45;";
    let mut eve = paste(&site, list).await;
    assert_eq!(
        eve.shows(422, "").html.matches("Choose an answer").count(),
        3
    );
    let answers = [
        ("“Share", "unused"),
        ("“Value", "share"),
        ("“Owed", "owed-count"),
        ("Some people", "add"),
    ];
    choose(&mut eve, &answers).await;
    choose(&mut eve, &[("Dues for one", "12")])
        .await
        .shows(200, "The shares total €65.")
        .shows(200, "The arrears total €24.");
    choose(&mut eve, &[("Some people", "first")])
        .await
        .shows(200, "The shares total €20.");
}

#[tokio::test]
async fn the_founder_chooses_her_own_row() {
    let site = site().await;
    let list = "Name;Email;Office\nEvelyn Oakes;eve@example.org;Secretary\nJo;jo@example.org;";
    let mut eve = paste(&site, list).await;
    eve.shows(200, "2 names, including yours")
        .shows(200, "Evelyn Oakes has your email address");
    choose(&mut eve, &[])
        .await
        .shows(200, "Eve Oakes: secretary");
    press(&mut eve, "back", &[]).await;
    choose(&mut eve, &[("Which one", "nobody")])
        .await
        .shows(200, "3 names, including yours");
    choose(&mut eve, &[])
        .await
        .shows(200, "Evelyn Oakes: secretary");
}

#[tokio::test]
async fn a_long_list_is_confirmed_once_by_its_totals() {
    let site = site().await;
    let mut list = "Name;Email;Office;Share;Owes;Subs\nEve;eve@example.org;Treasurer;7;;\n\
        Jo;jo@example.org;Chair;;-10;\nAl;al@example.org;;;;4"
        .to_owned();
    list.extend((0..600).map(|number| format!("\nPlot {number};;;20;5;9")));
    let mut eve = paste(&site, &list).await;
    choose(&mut eve, &[("“Subs", "dues")]).await;
    choose(&mut eve, &[]).await;
    press(&mut eve, "found", &[])
        .await
        .shows(422, "Enter the usual dues too");
    let money = [
        ("dues", "9"),
        ("dues-from", "2026-02-01"),
        (
            "bank-details",
            "Kleingarten e.V.\nIBAN NL91 ABNA 0417 1643 00\nTowson MD 21204 410-555-0188",
        ),
    ];
    site.club
        .while_polling(press(&mut eve, "found", &money))
        .await
        .shows(200, "");
    let group = between(&eve.path, "/groups/", "/").to_owned();
    let mut members = site.club.invite(&mut eve, &group, &["Jo", "Al"]).await;
    members.push(eve);
    site.wait(folkmoot_api::founding::MEMBERS_WAIT.0).await;
    site.confirm_officers(&group, &mut members).await;
    let [jo, al, eve] = &mut members[..] else {
        unreachable!()
    };
    eve.open(&at(&group, "opening"))
        .await
        .shows(200, "The shares total €12,007.");
    enter_drafts(&site, &group, eve, &[]).await;

    let route = format!("/api/v1{}", at(&group, "books/corrections"));
    let (_, waiting) = jo.api_get(&route).await;
    assert_eq!(waiting["items"].as_array().unwrap().len(), 1, "{waiting}");
    let details = waiting["items"][0]["details"].as_array().unwrap();
    assert_eq!(details[0], "Share capital: €12,007 in all, for 601 people.");
    assert_eq!(details[1], "Arrears: €2,990 in all, for 601 people.");
    // The others are the two officers' own amounts, and the reason.
    assert_eq!(details.len(), 5, "{waiting}");
    let answer = json!({ "id": waiting["items"][0]["id"], "confirm": true });
    assert_eq!(
        jo.api_post(&format!("{route}/answer"), &answer).await.0,
        200
    );
    eve.open(&at(&group, "dues/capital"))
        .await
        .shows(200, "€12,007");
    eve.open(&at(
        &group,
        "dues/accounts?table=member-accounts&format=csv",
    ))
    .await
    .shows(200, ",-10.00,");
    site.wait(20 * 86_400).await;
    al.open(&at(&group, "dues"))
        .await
        .shows(200, "You owe €4")
        .shows(200, "=\"Kleingarten e.V.\"")
        .shows(200, "=\"NL91 ABNA 0417 1643 00\"");
}

#[tokio::test]
async fn a_newer_list_drafts_the_amounts_that_differ_from_the_accounts() {
    let site = site().await;
    let first = "Name;Email;Office;Share;Owes\nEve;eve@example.org;Treasurer;10;\n\
        Jo;jo@example.org;Chair;10;\nAl;al@example.org;;10;\nUma;uma@example.org;;10;8";
    let newer = "Name;Email;Share;Owes\nEve;eve@example.org;;\nJo;jo@example.org;10;\n\
        Al;al@example.org;25;\nUma;uma@example.org;70;0";
    let people = ["Eve", "Jo", "Al"];
    let club = NewClub::new("Gardens", &people).with(&[("members", first)]);
    let (group, mut members) = site.gather(&club, &people).await;
    site.wait(folkmoot_api::founding::MEMBERS_WAIT.0).await;
    site.confirm_officers(&group, &mut members).await;
    let [eve, jo, al] = &mut members[..] else {
        unreachable!()
    };
    let page = at(&group, "invitations");
    let list = ("members", newer);
    let route = format!("/api/v1{}", at(&group, "books/corrections"));
    let confirm = async |member: &Browser| {
        let (_, waiting) = member.api_get(&route).await;
        assert_eq!(waiting["items"].as_array().unwrap().len(), 1, "{waiting}");
        let answer = json!({ "id": waiting["items"][0]["id"], "confirm": true });
        let (status, _) = member.api_post(&format!("{route}/answer"), &answer).await;
        assert_eq!(status, 200);
    };
    jo.send_to(&page, "invite", &[list])
        .await
        .shows(200, "until the treasurer has entered")
        .lacks("Correct the");
    enter_drafts(&site, &group, eve, &[]).await;
    confirm(jo).await;

    al.send_to(&page, "invite", &[list]).await.lacks("$70");
    jo.send_to(&page, "invite", &[list])
        .await
        .shows(
            200,
            "Correct the share capital: Al from $10 to $25 and Uma from $10 to $70.",
        )
        .shows(200, "Correct the dues that are owed: Uma from $8 to $0.");
    let seen = between(&jo.html, "name=\"members-notices\" value=\"", "\"").to_owned();
    let chosen = [
        list,
        ("members-notices", &seen),
        ("list-amounts-capital", "yes"),
    ];
    jo.send("invite", &chosen).await.shows(200, "as a draft");
    jo.send_to(&page, "invite", &chosen)
        .await
        .lacks("Correct the share capital");
    let capital = at(&group, "dues/capital");
    confirm(eve).await;
    eve.open(&capital).await.lacks("$115");
    confirm(jo).await;
    eve.open(&capital).await.shows(200, "$115");
    eve.open(&at(&group, "dues")).await.shows(200, "$8");
}

#[tokio::test]
async fn a_newer_list_drafts_everybodys_dues_at_once() {
    let site = site().await;
    let people = ["Eve", "Jo", "Al"];
    let club = NewClub::new("Flats", &people);
    let (group, mut members) = site.gather(&club, &people).await;
    site.confirm_officers(&group, &mut members).await;
    let [eve, jo, al] = &mut members[..] else {
        unreachable!()
    };
    let dues = at(&group, "dues");
    let usual = [
        ("dues-amount", "20"),
        ("dues-every", "month"),
        ("dues-from", "2026-01-01"),
    ];
    eve.send_to(&dues, "set-dues", &usual).await;
    let list = "Name;Email;Fee\nEve;eve@example.org;20\nJo;jo@example.org;31\nAl;al@example.org;45";
    let page = at(&group, "invitations");
    al.send_to(&page, "invite", &[("members", list)]).await;
    let mut labels = al.html.split("<label for=\"");
    let column = labels.find(|rest| rest.contains("\">“Fee”")).unwrap();
    let column = column.split('"').next().unwrap().to_owned();
    let read = [("members", list), (&column, "dues")];
    al.send("invite", &read)
        .await
        .shows(200, "Jo from $20 to $31 and Al from $20 to $45");
    let seen = between(&al.html, "name=\"members-notices\" value=\"", "\"").to_owned();
    let chosen = [
        ("members-notices", seen.as_str()),
        ("list-rates-all", "on"),
        ("dues-from", "2026-03-01"),
    ];
    al.send("invite", &[&read[..], &chosen].concat())
        .await
        .shows(200, "as a draft");

    let route = format!("/api/v1{}", at(&group, "books/corrections"));
    let (_, waiting) = eve.api_get(&route).await;
    let answer = json!({ "id": waiting["items"][0]["id"], "confirm": true });
    eve.api_post(&format!("{route}/answer"), &answer).await;
    jo.open(&dues)
        .await
        .shows(200, "$31 a month applies from 1 March 2026")
        .lacks("$45");
}

#[tokio::test]
async fn without_officers_only_a_federations_founder_reads_the_listed_debts() {
    let site = site().await;
    let list = "Name;Email;Owes\nBakery;dana@example.org;\nMill;milo@example.org;75\nDairy;hana@example.org;";
    let answers = [("preset", "federation-with-dues"), ("members", list)];
    let federation = NewClub::new("Valley", &["Fern"]).with(&answers);
    let (group, mut members) = site
        .gather(&federation, &["Fern", "Dana", "Milo", "Hana"])
        .await;
    members[1].open(&at(&group, "opening")).await.shows(403, "");
    members[0]
        .open(&at(&group, "opening"))
        .await
        .shows(200, "$75");
    enter_drafts(&site, &group, &mut members[0], &[]).await;
    for delegate in &mut members[1..3] {
        let route = format!("/api/v1{}", at(&group, "books/corrections"));
        let (_, waiting) = delegate.api_get(&route).await;
        let answer = json!({ "id": waiting["items"][0]["id"], "confirm": true });
        delegate.api_post(&format!("{route}/answer"), &answer).await;
    }
    let (_, mill) = members[2]
        .api_get(&format!("/api/v1{}", at(&group, "books/dues")))
        .await;
    assert_eq!(mill["own"]["owed"], "7500", "{mill}");
}
