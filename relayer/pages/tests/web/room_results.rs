//! The page of a room's results: one confirmation for several results, and no second one.

use serde_json::{Value, json};

use super::coop::{Coop, corner_shop};
use super::remote_steps::save_page;
use super::room::from_paper;
use super::{Browser, DAY, between};

/// Has a meeting agree to these questions, each with its candidate if it has one, and signs the minutes. Returns the path
/// of its results, and the first question's key.
async fn hold(
    coop: &Coop,
    chair: &mut Browser,
    questions: &[(Value, Option<u32>)],
) -> (String, String) {
    let (mut eve, id) = from_paper(coop).await;
    let page = format!("meetings/{id}");
    let route = |name: &str| coop.api(&format!("{page}/{name}"));
    let mut keys = Vec::new();
    for (place, (question, candidate)) in questions.iter().enumerate() {
        let (status, added) = eve.api_post(&route("questions"), question).await;
        assert_eq!(status, 200, "{added}");
        let key = added["questions"][place]["decision"]["item"]["key"].as_str();
        let key = key.unwrap().to_owned();
        if let Some(member) = candidate {
            let nomination = json!({ "key": key, "member": member });
            eve.api_post(&route("nominations"), &nomination).await;
        }
        let agreed = json!({ "items": [{ "key": key, "result": { "method": "agreed" } }] });
        assert_eq!(eve.api_post(&route("record"), &agreed).await.0, 200);
        keys.push(key);
    }
    let signers = json!({ "chair": { "seat": 3 }, "secretary": { "seat": 1 }, "notes": "Tea." });
    assert_eq!(eve.api_post(&route("minutes"), &signers).await.0, 200);
    coop.act(&mut eve, &page, "sign-minutes", &[]).await;
    coop.act(chair, &page, "sign-minutes", &[]).await;
    (format!("{page}/results"), keys.remove(0))
}

fn election(role: &str, winner: u32) -> (Value, Option<u32>) {
    let matter = json!({ "election": { "role": role, "places": 1 } });
    (json!({ "title": role, "matter": matter }), Some(winner))
}

async fn after_the_terms() -> (Coop, [Browser; 3]) {
    let answers = corner_shop("members").with(&[("election-ballots", "room")]);
    let (coop, members) = Coop::gathered(answers).await;
    coop.wait(350 * DAY).await;
    (coop, members)
}

#[tokio::test]
async fn the_page_names_who_leaves_and_a_second_tab_opens_no_second_proposal() {
    let (coop, [mut ada, mut bo, mut cy]) = after_the_terms().await;
    let elections = [election("chair", 2), election("secretary", 1)];
    let (results, key) = hold(&coop, &mut bo, &elections).await;
    let form = format!("room-confirm{key}");
    for member in [&mut ada, &mut cy] {
        member
            .open(&coop.at(&results))
            .await
            .shows(200, "One proposal confirms these results")
            .shows(200, "Chair: Ada Quill takes office. Bo");
        assert_eq!(member.html.matches("start the confirmation").count(), 1);
        member.send(&form, &[]).await.shows(200, "leaves.");
    }
    coop.club.while_polling(ada.sign()).await;
    cy.sign().await.shows(409, "already proposed to confirm");
    save_page(&cy, "result-confirmed");
    assert_eq!(coop.view().await.proposals, 1);
    cy.open(&coop.at("proposals/1"))
        .await
        .shows(200, "confirms 2 of the meeting");
    let summary = between(&cy.html, "If it passes", "Full terms");
    assert!(
        summary.contains("Chair: Ada Quill takes office. Bo"),
        "{summary}"
    );
    assert!(!summary.contains("class=\"action "), "{summary}");
    assert!(between(&cy.html, "Full terms", "</details>").contains("Give Ada Quill the role"));

    for member in [&mut bo, &mut cy] {
        coop.act(member, &results, "room-yes1", &[]).await;
    }
    coop.wait(8 * DAY).await;
    let page = coop.at(&results);
    cy.open(&page).await.shows(200, "This has taken effect");
    cy.open(page.trim_end_matches("/results"))
        .await
        .shows(200, "Chair of the meeting")
        .lacks("currently hold");
}

#[tokio::test]
async fn the_check_codes_follow_the_closing_notes_in_the_signed_text() {
    let (coop, [_, mut bo, _]) = after_the_terms().await;
    let statement = json!({ "title": "Sundays", "matter": { "actions": [] } });
    let (results, _) = hold(&coop, &mut bo, &[(statement, None), election("chair", 2)]).await;
    let minutes = results.replace("results", "minutes");
    let (_, file) = bo.api_get(&coop.api(&minutes)).await;
    let text = file["text"].as_str().unwrap();
    let text = text.replace(['\u{2068}', '\u{2069}'], "");
    let (record, codes) = text.split_once("\nTea.\n\nCheck codes\n").unwrap();
    assert!(record.contains("Whose places are up: Bo"), "{text}");
    assert!(!record.contains("code"), "{text}");
    let code = codes.lines().last().unwrap().strip_prefix("Item 2: ");
    assert_eq!(code.unwrap().len(), 64, "{text}");
}
