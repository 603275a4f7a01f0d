//! The page on which a secretary records a meeting, and the page on which members confirm its results.

use harness::club::NewClub;
use harness::venture::at;
use serde_json::json;

use super::coop::{Coop, corner_shop};
use super::first_officers::site;
use super::meetings::{call, time};
use super::remote_steps::save_page;
use super::{Browser, DAY, between};

/// Enters a meeting that voted in the room an hour ago. Returns Eve on its page, and its number.
pub(super) async fn from_paper(coop: &Coop) -> (Browser, String) {
    let mut eve = coop.eve.copy_for(&coop.club.relay);
    let when = time(coop.club.world.now().await - 3_600);
    let fields = [
        ("title", "Assembly"),
        ("when", &*when),
        ("already-held-yes", "on"),
        ("meeting-votes", "room"),
    ];
    eve.open(&coop.at("meetings"))
        .await
        .send("meeting", &fields)
        .await;
    let (_, list) = eve.api_get(&coop.api("meetings")).await;
    let id = list["items"][0]["id"].to_string();
    eve.open(&coop.at(&format!("meetings/{id}")))
        .await
        .shows(200, "Votes are taken in the room");
    (eve, id)
}

/// Returns the key of an item on the page, counting from 1.
pub(super) fn key(browser: &Browser, item: usize) -> String {
    let rest = browser.html.split("data-item=").nth(item).unwrap();
    between(rest, "\"", "\"").to_owned()
}

/// Posts the form for the minutes. Each entry has an item's number, a field and its value.
pub(super) async fn enter(
    browser: &mut Browser,
    entries: &[(usize, &str, &str)],
    more: &[(&str, &str)],
) {
    let named: Vec<_> = entries
        .iter()
        .map(|(item, field, value)| (format!("{}-{field}", key(browser, *item)), *value))
        .collect();
    let mut fields: Vec<_> = named
        .iter()
        .map(|(name, value)| (name.as_str(), *value))
        .collect();
    fields.extend(more);
    browser.send("minutes", &fields).await;
}

const SAVE: (&str, &str) = ("button", "save-record");
const SIGNERS: [(&str, &str); 2] = [("chair", "3"), ("secretary", "1")];

#[tokio::test]
async fn one_form_saves_every_note_and_the_minutes_have_the_unsaved_ones() {
    let (coop, [_, mut bo, _]) = Coop::with_members("members").await;
    let mut eve = coop.eve.copy_for(&coop.club.relay);
    let start = coop.club.world.now().await + DAY;
    let page = coop.at(&format!(
        "meetings/{}",
        call(&mut eve, &coop.group, start).await
    ));
    coop.club.waits_until(start).await;
    eve.open(&page).await;
    bo.open(&page).await;
    let notes = [
        (1, "notes", "The roof leaks."),
        (2, "notes", "We are solvent."),
    ];
    enter(
        &mut eve,
        &notes,
        &[SAVE, ("minutes-notes", "Tea was served.")],
    )
    .await;
    eve.open(&page)
        .await
        .shows(200, "The roof leaks.")
        .shows(200, "We are solvent.")
        .shows(200, "Tea was served.");

    // Bo's page still has empty fields.
    let seen = between(&bo.html, "-seen\" value=\"", "\"").to_owned();
    let stale = [
        (1, "notes", ""),
        (1, "seen", &*seen),
        (2, "notes", "We are rich."),
    ];
    enter(&mut bo, &stale, &SIGNERS).await;
    bo.shows(200, "Notes: The roof leaks.")
        .shows(200, "Notes: We are rich.");
}

/// Returns the value of a hidden field on the page, or nothing.
fn hidden(browser: &Browser, name: &str) -> String {
    let rest = browser
        .html
        .split(&format!("name=\"{name}\" value=\""))
        .nth(1);
    let value = rest.and_then(|rest| rest.split('"').next());
    value.unwrap_or_default().to_owned()
}

#[tokio::test]
async fn two_editors_of_one_item_keep_each_others_counts_and_notes() {
    let (coop, [_, mut bo, _]) = Coop::with_members("members").await;
    let (mut eve, id) = from_paper(&coop).await;
    let page = eve.path.clone();
    eve.open(&coop.at(&format!("propose/statement?meeting={id}")))
        .await;
    eve.send("review", &[("title", "Open on Sundays"), ("meeting", &id)])
        .await;
    eve.open(&page).await;
    bo.open(&page).await;
    let seen = hidden(&eve, &format!("{}-seen", key(&eve, 1)));
    let seen_notes = hidden(&eve, "seen-notes");
    // Without JavaScript, a page posts all of its fields.
    let item = |yes, no, notes| {
        [
            (1, "seen", &*seen),
            (1, "yes", yes),
            (1, "no", no),
            (1, "notes", notes),
        ]
    };
    let closing = |notes| [SAVE, ("seen-notes", &*seen_notes), ("minutes-notes", notes)];
    let mut second_tab = eve.copy_for(&coop.club.relay);
    second_tab.open(&page).await;

    enter(&mut eve, &item("3", "1", ""), &closing("Tea was served.")).await;
    enter(&mut bo, &item("", "", "A long debate."), &closing("")).await;
    bo.shows(200, "For: 3, Against: 1.")
        .shows(200, "A long debate.")
        .shows(200, "Tea was served.");
    save_page(&bo, "two-editors");

    let more = [&SIGNERS, &closing("")[1..]].concat();
    enter(&mut second_tab, &item("", "0", ""), &more).await;
    second_tab
        .shows(200, "For: 3, Against: 0.")
        .shows(200, "Notes: A long debate.")
        .shows(200, "Tea was served.");
}

#[tokio::test]
async fn a_mistyped_count_loses_nothing_else() {
    let (coop, _) = Coop::with_members("members").await;
    let (mut eve, id) = from_paper(&coop).await;
    let page = eve.path.clone();
    for title in ["Open on <b>Sundays</b>", "Close on Mondays"] {
        let form = coop.at(&format!("propose/statement?meeting={id}"));
        eve.open(&form).await.shows(200, "Add to the agenda");
        eve.send("review", &[("title", title), ("meeting", &id)])
            .await;
    }
    let entries = [
        (1, "yes", "three"),
        (1, "notes", "A long debate."),
        (2, "yes", "1"),
        (2, "no", "3"),
    ];
    enter(&mut eve, &entries, &SIGNERS).await;
    eve.shows(422, "must be a whole number")
        .shows(422, "value=\"three\"")
        .lacks("<b>");
    eve.open(&page)
        .await
        .shows(200, "A long debate.")
        .shows(200, "Lost. For: 1, Against: 3.")
        .lacks("Signatures");
}

#[tokio::test]
async fn a_meeting_from_paper_elects_raises_the_dues_and_is_confirmed_on_one_page() {
    let answers = corner_shop("members").with(&[("election-ballots", "room")]);
    let (coop, mut members) = Coop::gathered(answers).await;
    let (mut eve, id) = from_paper(&coop).await;
    let page = format!("meetings/{id}");
    eve.send("attendance", &[("present-1", "on"), ("present-2", "on")])
        .await;
    eve.send("proxies", &[("proxy-member", "4"), ("proxy-holder", "2")])
        .await
        .shows(200, "3 of 4 here");
    eve.send("room-election", &[("role", "board"), ("room-places", "1")])
        .await;
    let election = key(&eve, 1);
    eve.send(
        &format!("room-nominate{election}"),
        &[("room-candidate", "2")],
    )
    .await;
    let dues = [
        ("dues-amount", "45"),
        ("dues-every", "year"),
        ("dues-from", "2027-01-01"),
    ];
    eve.send("room-dues", &dues).await;
    let entries = [
        (1, "method", "agreed"),
        (2, "yes", "2"),
        (2, "no", "1"),
        (2, "amount", "40"),
    ];
    enter(&mut eve, &entries, &SIGNERS).await;
    eve.shows(200, "Elected: Ada Quill. Agreed without a vote.")
        .shows(200, "The amount in the notice was €45")
        .shows(200, "Check code");
    coop.act(&mut eve, &page, "sign-minutes", &[]).await;
    coop.act(&mut members[1], &page, "sign-minutes", &[]).await;
    assert_eq!(coop.view().await.proposals, 0);

    let results = format!("{page}/results");
    coop.act(
        &mut members[2],
        &results,
        &format!("room-confirm{election}"),
        &[],
    )
    .await;
    eve.open(&coop.at("proposals/1"))
        .await
        .shows(200, "exactly as the signed minutes have it");
    for member in &mut members[..2] {
        coop.act(member, &results, "room-yes1", &[]).await;
    }
    eve.open(&coop.at(&results))
        .await
        .send("room-no1", &[])
        .await
        .shows(422, "Did the meeting decide this?");
    coop.wait(7 * DAY).await;
    eve.open(&coop.at(&results))
        .await
        .shows(200, "This has taken effect");
    let query = between(&eve.html, "/dues?", "\"").replace("&#38;", "&");
    eve.open(&coop.at(&format!("dues?{query}")))
        .await
        .shows(200, "value=\"40")
        .shows(200, "value=\"2027-01-01\"");
}

#[tokio::test]
async fn a_group_that_elects_in_the_room_gets_no_advice_meant_for_other_groups() {
    let answers = corner_shop("members").with(&[("election-ballots", "room")]);
    let (coop, mut members) = Coop::gathered(answers).await;
    let ada = &mut members[0];
    ada.open(&coop.at("elections"))
        .await
        .shows(200, "elects in the room")
        .lacks("take office automatically")
        .lacks("Elections are secret");
    save_page(ada, "room-elections");
    ada.open(&coop.at("charter"))
        .await
        .shows(200, "elects in the room");
    save_page(ada, "room-rules");
    let (status, rules) = ada.api_get(&format!("/api/v1{}", coop.at("rules"))).await;
    assert_eq!(status, 200, "{rules}");
    assert_eq!(rules.get("warnings"), None);
}

#[tokio::test]
async fn a_room_admits_a_list_that_was_put_on_its_agenda_weeks_earlier() {
    let (coop, mut members) = Coop::with_members("members").await;
    let (mut eve, id) = from_paper(&coop).await;
    let page = format!("meetings/{id}");
    let menu = coop.at(&format!("propose?meeting={id}"));
    let form = coop.at(&format!("invitations?meeting={id}"));
    eve.open(&menu).await.shows(200, &form);
    let list = [
        ("members", "Uma Vogel,uma@example.org"),
        ("list-kind", "members"),
        ("meeting", &id),
    ];
    eve.open(&form).await.shows(200, "Add to the agenda");
    eve.send("invite", &list).await.shows(200, "Uma Vogel");
    let item = key(&eve, 1);
    enter(&mut eve, &[(1, "method", "agreed")], &SIGNERS).await;
    coop.act(&mut eve, &page, "sign-minutes", &[]).await;
    coop.act(&mut members[1], &page, "sign-minutes", &[]).await;
    assert_eq!(coop.view().await.proposals, 0);

    coop.wait(25 * DAY).await;
    coop.club.mail().await;
    let results = format!("{page}/results");
    let confirm = format!("room-confirm{item}");
    coop.act(&mut members[2], &results, &confirm, &[]).await;
    coop.passes(&mut members, "").await;
    eve.open(&coop.at("seats")).await.shows(200, "Uma Vogel");
    eve.open(&coop.at(&results))
        .await
        .shows(200, "This has taken effect");
}

#[tokio::test]
async fn a_script_records_and_adjourns_a_meeting() {
    let (coop, [ada, _, _]) = Coop::with_members("members").await;
    let (eve, id) = from_paper(&coop).await;
    let route = |name: &str| coop.api(&format!("meetings/{id}/{name}"));
    let question =
        json!({ "title": "Chair", "matter": { "election": { "role": "chair", "places": 1 } } });
    let (status, added) = eve.api_post(&route("questions"), &question).await;
    assert_eq!(status, 200, "{added}");
    let key = &added["questions"][0]["decision"]["item"]["key"];
    assert_eq!(
        ada.api_post(&route("nominations"), &json!({ "key": key, "member": 2 }))
            .await
            .0,
        200
    );
    let change = json!({ "items": [{ "key": key, "notes": "Too few came." }] });
    assert_eq!(ada.api_post(&route("record"), &change).await.0, 403);
    assert_eq!(eve.api_post(&route("record"), &change).await.0, 200);
    let at = coop.club.world.now().await + 7 * DAY;
    let (_, next) = eve.api_post(&route("adjourn"), &json!({ "at": at })).await;
    let (_, notice) = ada
        .api_get(&coop.api(&format!("meetings/{}/notice", next["id"])))
        .await;
    let text = notice["text"].as_str().unwrap();
    assert!(
        text.contains("This continues the meeting") && text.contains("Ada Quill"),
        "{text}"
    );
    let withdrawal = coop.api(&format!("meetings/{}/questions/withdraw", next["id"]));
    assert_eq!(
        ada.api_post(&withdrawal, &json!({ "key": key })).await.0,
        403
    );
    assert_eq!(
        eve.api_post(&withdrawal, &json!({ "key": key })).await.1["questions"],
        json!([])
    );
}

#[tokio::test]
async fn accents_and_the_order_of_arrival_do_not_affect_the_order_of_names() {
    let site = site().await;
    let list = "Name;Email\nTom;tom@example.org\nÁgata;no tiene\nÓscar;";
    let club = NewClub::new("Gardens", &["Eve"]).with(&[("members", list)]);
    let (group, mut members) = site.gather(&club, &["Eve"]).await;
    site.wait(folkmoot_api::founding::MEMBERS_WAIT.0).await;
    let eve = &mut members[0];
    let api = format!("/api/v1/groups/{group}");
    let start = site.club.world.now().await - 600;
    let new = json!({ "title": "Assembly", "at": start, "already_held": true, "in_room": true });
    let (_, meeting) = eve.api_post(&format!("{api}/meetings"), &new).await;
    let page = format!("meetings/{}", meeting["id"]);
    eve.open(&at(&group, &page)).await;
    let form = between(&eve.html, "id=\"form-attendance\"", "</form>");
    let positions = ["Ágata", "Eve", "Óscar", "Tom"].map(|name| form.find(name).unwrap());
    assert!(positions.is_sorted(), "{form}");

    let (_, entries) = eve.api_get(&format!("{api}/people")).await;
    let entries = entries["items"].as_array().unwrap();
    let present: Vec<_> = entries.iter().map(|entry| &entry["number"]).collect();
    eve.api_post(
        &format!("{api}/{page}/attendance"),
        &json!({ "present": present }),
    )
    .await;
    eve.open(&at(&group, &page))
        .await
        .shows(200, "Ágata, Eve, Óscar, Tom");
}
