//! What a member prepares for a signature stays hers until she signs.

use std::time::Duration;

use harness::browser::{Browser, upload};
use harness::world::DAY;

use super::coop::Coop;

const ABANDONED: [&str; 6] = [
    "Sack the manager",
    "He is always late",
    "I distrust Ada",
    "Secret Supplies",
    "abandoned receipt",
    "Hal Typo",
];
/// The abandoned receipt as exports would have it.
const RECEIPT_IN_BASE64: &str = "YWJhbmRvbmVkIHJlY2VpcHQ=";

async fn request_payment(coop: &Coop, member: &mut Browser, supplier: &str, receipt: &str) {
    let fields = [
        ("form", "review"),
        ("title", "Flour"),
        ("amount", "5"),
        ("supplier", supplier),
    ];
    member.open(&coop.at("payments/new?payee=supplier")).await;
    upload(member, &fields, receipt).await;
}

#[tokio::test]
async fn nobody_else_reads_what_was_never_signed_and_it_expires() {
    let (mut coop, [mut ada, mut bo, _]) = Coop::with_members("members").await;
    request_payment(&coop, &mut ada, "Open Mills", "signed receipt").await;
    coop.club
        .while_polling(ada.shows(200, "Open Mills").sign())
        .await;

    let fields = [("choice", "no"), ("reason", ABANDONED[2])];
    bo.open(&coop.at("proposals/1"))
        .await
        .send("vote1", &fields)
        .await
        .shows(200, ABANDONED[2]);
    request_payment(&coop, &mut bo, ABANDONED[3], "abandoned receipt").await;
    bo.shows(200, ABANDONED[3]);
    let list = [("members", "Name\tEmail\nHal Typo\thal@example.org")];
    bo.open(&coop.at("invitations"))
        .await
        .send("invite", &list)
        .await
        .shows(200, ABANDONED[5]);
    let fields = [("title", ABANDONED[0]), ("text", ABANDONED[1])];
    bo.open(&coop.at("propose/statement"))
        .await
        .send("review", &fields)
        .await
        .shows(200, ABANDONED[1]);

    let mut stranger = Browser::of(&coop.club.relay, "Bo").await;
    let path = bo.path.clone();
    ada.open(&path)
        .await
        .shows(403, "Only the member who prepared this");
    stranger.open(&path).await.shows(403, "Sign in");
    assert_eq!(bo.open(&path).await.status, 200);

    let (status, listed) = ada
        .api_get(&format!("/api/v1{}", coop.at("private-texts")))
        .await;
    assert_eq!(status, 200, "{listed}");
    let file = ada
        .open(&coop.at("privacy?download=texts"))
        .await
        .html
        .clone();
    let download = coop.at("move?download=archive");
    let archive = coop
        .eve
        .open(&download)
        .await
        .shows(200, "Open Mills")
        .html
        .clone();
    assert!(
        archive.contains("c2lnbmVkIHJlY2VpcHQ="),
        "the signed receipt is missing"
    );
    for read in [listed.to_string(), file, archive] {
        assert!(read.contains("Flour"), "{read}");
        for text in ABANDONED
            .iter()
            .chain(&["hal@example.org", RECEIPT_IN_BASE64])
        {
            assert!(!read.contains(text), "{text}: {read}");
        }
    }

    for (days, is_kept) in [(1, true), (30, false)] {
        coop.wait(days * DAY).await;
        // Signing requests have copies, and expire by the server's clock.
        coop.club.waits(Duration::from_secs(days * DAY)).await;
        coop.club.relay.site().unwrap().clean_up().await;
        for text in ABANDONED.iter().chain(&["hal@example.org"]) {
            assert_eq!(coop.club.stores(text).await, is_kept, "{text}");
        }
    }
    assert!(coop.club.stores("signed receipt").await);
}

#[tokio::test]
async fn an_observer_is_told_at_the_form_that_she_cannot_propose_and_stores_nothing() {
    let list = "Name\tEmail\tStanding\nAda Quill\tada@example.org\tobserver";
    let mut coop = Coop::create("members", list).await;
    let links = coop.mail_invitations(1, &[], 1).await;
    let mut ada = coop.join(&links[0], "Ada").await;
    let refusal = "let you make proposals";
    let fields = [("title", ABANDONED[0])];
    ada.open(&coop.at("propose/statement"))
        .await
        .shows(200, refusal);
    ada.send("review", &fields).await.shows(403, refusal);
    ada.open(&coop.at("payments/new")).await.shows(200, refusal);
    request_payment(&coop, &mut ada, ABANDONED[3], "abandoned receipt").await;
    ada.shows(403, refusal);
    let draft = [
        ("form", "review"),
        ("button", "draft"),
        ("title", "Flour"),
        ("amount", "5"),
        ("supplier", ABANDONED[3]),
    ];
    ada.open(&coop.at("payments/new?payee=supplier")).await;
    upload(&mut ada, &draft, "abandoned receipt")
        .await
        .shows(403, refusal);
    for text in ABANDONED {
        assert!(!coop.club.stores(text).await, "{text}");
    }
}
