//! A group's tabs, its New button, and the places where actions start.

use std::time::Duration;

use harness::venture::{Venture, at};

use super::rules_editor::propose_edits;
use super::shared_resources::start_sharing;
use crate::plain_words::visible_text;
use crate::remote_steps::save_page;
use crate::rules_editor::save_part;
use crate::shared_resources::record;
use crate::{Browser, DAY, between};

/// Returns the targets of the links in a part of a page.
fn targets(html: &str) -> Vec<String> {
    let links = html.split(" href=\"").skip(1);
    links
        .map(|rest| between(rest, "", "\"").to_owned())
        .collect()
}

/// Returns the entries of the site's menu and of the page's tabs. The logo and the member's own groups don't count.
fn menu_entries(member: &Browser) -> Vec<String> {
    let header = between(&member.html, "<body", "<main");
    let mut menus = header.split("<nav ").skip(1);
    let mut entries = targets(between(menus.next().unwrap(), "</a>", "</nav>"));
    entries.retain(|target| !target.starts_with("/groups/"));
    entries.extend(menus.flat_map(|menu| targets(between(menu, "", "</nav>"))));
    entries
}

#[tokio::test]
async fn a_clubs_member_has_nine_menu_entries_and_ten_with_shared_resources() {
    let (site, mut hikers, _) = Box::pin(Venture::running()).await;
    let club = format!("/groups/{}", site.hikers);
    let entries = menu_entries(hikers[1].open(&club).await);
    assert_eq!(entries.len(), 9, "{entries:?}");
    let tabs = visible_text(between(&hikers[1].html, "</header>", "<main"));
    let tabs: String = tabs.split_whitespace().collect();
    assert!(
        tabs.ends_with("NewActivityMeetingsMoneyPeopleAbout"),
        "{tabs}"
    );

    Box::pin(start_sharing(
        &site,
        &site.venture,
        &site.hikers,
        &mut hikers,
    ))
    .await;
    let mut entries = menu_entries(hikers[1].open(&club).await);
    entries.extend(menu_entries(
        hikers[1]
            .open("/commons")
            .await
            .shows(200, "/commons/costs"),
    ));
    entries.sort();
    entries.dedup();
    assert_eq!(entries.len(), 10, "{entries:?}");
    hikers[1].lacks("/commons/labour").lacks("/commons/aid");
    save_page(&hikers[1], "shared");
    let about = hikers[1].open(&at(&site.hikers, "about")).await;
    save_page(about.shows(200, "/commons/labour"), "about");
    about.shows(200, "/commons/aid#new");
    let need = [("need", "A trailer")];
    record(
        &mut hikers[0],
        "/commons/aid",
        "mutual_aid_requested",
        &need,
    )
    .await;
    hikers[1]
        .open("/commons")
        .await
        .shows(200, "/commons/aid#new");
}

#[tokio::test]
async fn new_has_four_choices_and_only_about_lists_unused_features() {
    let (site, [mut hana, ..], _) = Venture::clubs().await;
    let club = site.hikers.as_str();
    save_page(hana.open(&at(club, "propose")).await, "new");
    assert_eq!(
        targets(between(&hana.html, "<main", "</main>")),
        ["threads/new", "propose/statement", "propose/spend", "polls"].map(|page| at(club, page))
    );
    let unused = [
        "/ventures/new",
        "/oversight/new",
        "/propose/committee",
        "/dues",
        "/health",
        "/delegat",
    ];
    assert_only_about_lists(&mut hana, club, &unused).await;
    hana.open(&at(club, "seats")).await.shows(200, "/elections");
}

async fn assert_only_about_lists(member: &mut Browser, club: &str, unused: &[&str]) {
    for page in [
        "", "meetings", "treasury", "books", "seats", "seats/1", "seats/2", "polls", "talk",
        "about",
    ] {
        member
            .open(at(club, page).trim_end_matches('/'))
            .await
            .shows(200, "");
        for feature in unused {
            assert_eq!(
                member.html.contains(feature),
                page == "about",
                "{feature} on {page:?}"
            );
        }
    }
}

#[tokio::test]
async fn in_a_plain_group_a_feature_moves_from_about_to_its_own_place_once_it_is_used() {
    let site = super::first_officers::site().await;
    let (address, mut hikers) = site
        .found_plain_group("Hikers", "association", harness::club::HIKERS)
        .await;
    let club = address.as_str();
    assert_only_about_lists(&mut hikers[0], club, &["/elections", "/meeting-rules"]).await;
    let meeting = [("title", "Assembly"), ("when", "2026-03-01T19:30")];
    let list = at(club, "meetings");
    hikers[0].open(&list).await.send("meeting", &meeting).await;
    let id = between(&hikers[0].html, &format!("{list}/"), "\"").to_owned();
    hikers[0]
        .open(&format!("{list}/{id}"))
        .await
        .shows(200, "stays open")
        .lacks("/meeting-rules");

    let delegation = [("seat", "1"), ("until", "2026-03-01")];
    let rules = [("meeting-notice", "14"), ("meeting-voting", "60")];
    let editor = hikers[0].open(&at(club, "propose/meeting-rules")).await;
    save_part(editor, &rules).await;
    propose_edits(&site.club, editor).await;
    site.decide_on_rules(club, &mut hikers, "yes").await;
    site.act(
        &mut hikers[2],
        &at(club, "do/delegate"),
        "review",
        &delegation,
    )
    .await;
    for (page, feature) in [
        ("seats/1", "/delegat"),
        ("seats/2", "/delegat"),
        ("meetings", "edit-rules=meetings"),
    ] {
        hikers[0].open(&at(club, page)).await.shows(200, feature);
        hikers[0].open(&at(club, "about")).await.lacks(feature);
    }
}

#[tokio::test]
async fn a_removal_starts_at_the_member_and_its_stored_title_has_no_name() {
    let (site, [mut hana, ..], _) = Venture::clubs().await;
    let club = site.hikers.as_str();
    save_page(hana.open(&at(club, "seats")).await, "people");
    let form = at(club, "propose/remove?seat=3");
    hana.open(&at(club, "seats/3")).await.shows(200, &form);
    save_page(&hana, "person");
    let name = between(&hana.html, "<h1>", "</h1>").to_owned();
    hana.open(&form)
        .await
        .shows(200, "type=\"hidden\" name=\"title\"");
    let proposal = site
        .submit(&mut hana, club, "remove", &[("seat", "3")])
        .await;
    hana.open(&proposal)
        .await
        .shows(200, &format!("Remove {name} from the group"));
    let (_, stored) = hana.api_get(&format!("/api/v1{proposal}")).await;
    assert_eq!(stored["title"], "Remove a member");

    let titled = [("seat", "2"), ("title", "Moved away")];
    let proposal = site.submit(&mut hana, club, "remove", &titled).await;
    hana.open(&proposal).await.shows(200, "<title>Moved away");
}

#[tokio::test]
async fn activity_lists_everything_and_the_released_addresses_still_take_forms() {
    let (site, [mut hana, ..], _) = Venture::clubs().await;
    let club = site.hikers.as_str();
    let activity = format!("/groups/{club}");
    site.submit(&mut hana, club, "statement", &[("title", "Buy a tent")])
        .await;
    let poll = [
        ("poll-question", "Which hill?"),
        ("choices", "North\nSouth"),
        ("period", "7"),
    ];
    let forms: [(_, _, &[_]); 4] = [
        ("polls", "poll", &poll),
        (
            "threads/new",
            "thread",
            &[("title", "New boots"), ("text", "Any advice?")],
        ),
        ("threads/round", "round", &[("question", "How was it?")]),
        (
            "meetings",
            "meeting",
            &[("title", "Assembly"), ("when", "2026-03-01T19:30")],
        ),
    ];
    for (page, form, fields) in forms {
        hana.open(&at(club, page))
            .await
            .send(form, fields)
            .await
            .shows(200, fields[0].1);
    }
    save_page(&hana, "meetings");
    hana.open(&at(club, "meetings?table=meetings&format=csv"))
        .await
        .shows(200, "Assembly")
        .lacks("<main");
    hana.open(&at(club, "about?table=links&format=csv"))
        .await
        .shows(200, "")
        .lacks("<main");

    for (days, list) in [(0, "open"), (20, "earlier")] {
        site.wait(days * DAY + 1).await;
        site.wait(60).await;
        // Discussions age by the wall clock, and votes by the chain's.
        site.club.waits(Duration::from_secs(days * DAY)).await;
        save_page(hana.open(&activity).await.shows(200, "Assembly"), list);
        let listed = between(&hana.html, &format!("id=\"{list}\""), "</section>");
        for title in ["Buy a tent", "Which hill?", "New boots", "How was it?"] {
            assert!(listed.contains(title), "{title} isn't {list}");
        }
    }
}
