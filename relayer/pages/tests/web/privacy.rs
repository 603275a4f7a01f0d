//! What a private group shows to whom, and what reaches the chain.

use folkmoot_hub::DownloadSignature;
use folkmoot_journal::Record;

use super::coop::Coop;
use super::{Browser, key_of};

const TITLE: &str = "Thank Ada Quill";
const PRIVATE: [&str; 6] = [
    "Oakes",
    "Quill",
    "Marsh",
    "example.org",
    "her soup",
    "She earned it",
];

/// Passes a proposal whose title, text and reasons name a member, and returns its path.
async fn decide(coop: &Coop, members: &mut [Browser]) -> String {
    let fields = [("title", TITLE), ("text", "For her soup")];
    coop.act(&mut members[1], "propose/statement", "review", &fields)
        .await;
    let mails = coop.club.mail().await;
    assert!(
        mails.iter().any(|mail| mail.contains("Thank Ada")),
        "{mails:?}"
    );
    coop.passes(members, "She earned it").await
}

#[tokio::test]
async fn only_signed_in_members_read_a_private_group_and_the_chain_has_none_of_its_texts() {
    let (mut coop, mut members) = Coop::with_members("members").await;
    let proposal = decide(&coop, &mut members).await;
    (coop.eve.open(&proposal).await)
        .shows(200, TITLE)
        .shows(200, "For her soup")
        .shows(200, "She earned it");
    coop.eve.open("/search?search=soup").await.shows(200, TITLE);

    // Naming a member's key in a cookie isn't signing in.
    let mut impostor = Browser::of(&coop.club.relay, "Ada").await;
    let mut stranger = coop.club.member("Fay").await;
    let pages = [
        "seats",
        "seats?table=seats&format=csv",
        "proposals/1/record.json",
        "feed.atom",
        "calendar.ics",
        "books",
        "privacy",
    ];
    let feed = format!("/members/{}/feed.atom", key_of("Ada"));
    for browser in [&mut impostor, &mut stranger] {
        for page in pages {
            browser
                .open(&coop.at(page))
                .await
                .shows(403, "For members only");
        }
        for page in ["/", "/groups", "/search?search=soup", &feed] {
            assert!(
                !browser
                    .open(page)
                    .await
                    .shows(200, "")
                    .html
                    .contains("Corner Shop"),
                "{page}"
            );
        }
    }
    let state = coop.club.world.raw_state(&coop.group).await;
    assert!(state.contains("Corner Shop") && state.contains("private:"));
    assert_eq!(PRIVATE.into_iter().find(|text| state.contains(text)), None);
}

#[tokio::test]
async fn strangers_see_member_numbers_where_only_names_are_private() {
    let (coop, mut members) = Coop::with_members("names").await;
    let proposal = decide(&coop, &mut members).await;
    let mut stranger = coop.club.member("Fay").await;
    stranger
        .open(&proposal)
        .await
        .shows(200, "For her soup")
        .shows(200, "Member 3")
        .lacks("Marsh");
    stranger
        .open(&coop.at("seats?table=seats&format=csv"))
        .await
        .shows(200, "Member 2")
        .lacks("Quill");
    stranger
        .open(&coop.at("privacy?table=register&format=csv"))
        .await
        .shows(403, "")
        .lacks("example.org");
    stranger
        .open(&coop.at("privacy?download=texts"))
        .await
        .lacks("Quill");
    members[0].open(&proposal).await.shows(200, "Bo Marsh");
}

#[tokio::test]
async fn the_members_page_offers_the_register_to_its_keeper_only() {
    let (mut coop, mut members) = Coop::with_members("members").await;
    let (page, link) = (coop.at("seats"), "privacy?table=register");
    coop.eve.open(&page).await.shows(200, link);
    members[0]
        .open(&page)
        .await
        .shows(200, "Bo Marsh")
        .lacks(link);
}

#[tokio::test]
async fn a_member_who_has_left_exports_and_erases_their_data_and_decisions_still_verify() {
    let (mut coop, mut members) = Coop::with_members("members").await;
    let (proposal, register) = (
        decide(&coop, &mut members).await,
        coop.at("privacy?table=register&format=csv"),
    );
    let [ada, bo, _] = &mut members;
    coop.act(
        bo,
        "bank-details",
        "review",
        &[("bank-details", "DE89 3704")],
    )
    .await;
    bo.open(&format!("{proposal}/talk"))
        .await
        .send("post", &[("words", "I was there")])
        .await;
    coop.act(bo, "do/leave", "review", &[]).await;
    bo.open(&proposal).await.shows(403, "For members only");
    ada.open(&register).await.lacks("bo@example.org");
    coop.eve
        .open(&register)
        .await
        .shows(200, "\"Bo Marsh\",\"bo@example.org\",\"core\"");

    let own = ["Bo Marsh", "bo@example.org", "DE89 3704"];
    bo.open("/my-data?format=json")
        .await
        .lacks("ada@example.org");
    for text in own {
        bo.shows(200, text);
    }
    bo.open("/my-data")
        .await
        .send(&format!("erase-data{}-3", coop.group), &[])
        .await
        .shows(200, "has been erased");
    for text in own.into_iter().chain(["I was there"]) {
        assert!(!coop.club.stores(text).await, "{text}");
    }
    ada.open(&proposal)
        .await
        .shows(200, "Member 3")
        .shows(200, TITLE)
        .shows(200, "She earned it");
    ada.open(&format!("{proposal}/record.json"))
        .await
        .lacks(TITLE);
    let mut file = serde_json::from_str(&ada.html).unwrap();
    DownloadSignature::take(&mut file).unwrap();
    serde_json::from_value::<Record>(file)
        .unwrap()
        .check()
        .unwrap();
}

#[tokio::test]
async fn closing_a_poll_early_keeps_no_copy_of_a_candidates_name() {
    let (coop, [mut ada, mut bo, _]) = Coop::with_members("members").await;
    let fields = [("role", "chair"), ("candidates", "2\n3"), ("period", "7")];
    ada.open(&coop.at("polls"))
        .await
        .send("election", &fields)
        .await;
    ada.send("close-poll", &[])
        .await
        .shows(200, "Bo Marsh")
        .lacks("form-close-poll");
    bo.open("/my-data")
        .await
        .send(&format!("erase-data{}-3", coop.group), &[])
        .await
        .shows(200, "Your name has been erased");
    assert!(!coop.club.stores("Bo Marsh").await);
}

#[tokio::test]
async fn the_page_for_a_new_address_names_a_private_group_only_to_members() {
    let (mut coop, _) = Coop::with_members("members").await;
    let key = key_of("Ada");
    let page = format!("/new-address?passkey={key}&old-address=example.org");
    let mut outsider = Browser::of(&coop.club.relay, "Fay").await;
    outsider
        .open(&page)
        .await
        .shows(200, "A private group")
        .lacks("Corner Shop");
    coop.eve.open(&page).await.shows(200, "Corner Shop");
}
