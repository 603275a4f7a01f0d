//! Members who can be mistaken for each other, and members who have left since a meeting.

use harness::club::NewClub;
use harness::venture::at;
use serde_json::json;

use super::between;
use super::first_officers::site;
use super::member_list::{confirm, page_of, with_absent_members};
use super::room::{from_paper, key};

#[tokio::test]
async fn the_secretary_can_tell_namesakes_apart_wherever_she_chooses_one() {
    let site = site().await;
    let list = "Name;Email\nJon Smith;jon@example.org\nJon Smith;jon2@example.org";
    let club = NewClub::new("Gardens", &["Eve"]).with(&[("members", list)]);
    let (group, mut members) = site.gather(&club, &["Eve"]).await;
    site.wait(folkmoot_api::founding::MEMBERS_WAIT.0).await;
    let eve = &mut members[0];
    let api = format!("/api/v1/groups/{group}");
    let start = site.club.world.now().await - 600;
    let new = json!({ "title": "Assembly", "at": start, "already_held": true, "in_room": true });
    let (_, meeting) = eve.api_post(&format!("{api}/meetings"), &new).await;
    let meeting = format!("meetings/{}", meeting["id"]);
    for page in ["seats", "threads/task", &meeting] {
        eve.open(&at(&group, page)).await;
        for text in ["-1)", "-2)", "jon@example.org", "jon2@example.org"] {
            eve.shows(200, text);
        }
    }

    let (_, entries) = eve.api_get(&format!("{api}/people?search=Jon")).await;
    let entries = entries["items"].as_array().unwrap();
    let present: Vec<_> = entries.iter().map(|entry| &entry["number"]).collect();
    let attendance = json!({ "present": present });
    let (_, saved) = eve
        .api_post(&format!("{api}/{meeting}/attendance"), &attendance)
        .await;
    assert_ne!(saved["present"][0]["name"], saved["present"][1]["name"]);
    assert!(!saved["present"].to_string().contains('@'), "{saved}");
}

#[tokio::test]
async fn a_past_meeting_offers_a_member_who_has_left_since_but_a_task_does_not() {
    let (mut coop, [_, mut bo]) = Box::pin(with_absent_members("members")).await;
    let second = std::slice::from_mut(&mut coop.eve);
    coop.club.confirm_officers(&coop.group, second).await;
    coop.wait(super::DAY).await;
    let (mut eve, id) = from_paper(&coop).await;
    let walt = page_of(&coop, "Walt").await;
    // Bo is the chair, and doesn't keep the list.
    bo.open(&walt)
        .await
        .lacks("Erase personal data")
        .send("change-entry-end", &[])
        .await;
    confirm(&coop, &mut eve, "End the membership of Walt Jensen").await;

    eve.open(&coop.at(&format!("meetings/{id}"))).await;
    let election = [("role", "chair"), ("room-places", "1")];
    eve.send("room-election", &election).await;
    let nomination = format!("room-nominate{}", key(&eve, 1));
    for form in ["attendance", "proxies", &nomination] {
        let fields = between(&eve.html, &format!("id=\"form-{form}\""), "</form>");
        assert!(fields.contains("Walt Jensen"), "{form}");
    }
    let number = walt.rsplit('/').next().unwrap();
    eve.send(&nomination, &[("room-candidate", number)])
        .await
        .shows(200, &format!("-votes-{number}"));
    let form = coop.at("threads/task");
    coop.eve.open(&form).await.shows(200, "Cy").lacks("Walt");
}
