//! A meeting's agenda, and its signed minutes.

use serde_json::Value;
use sha2::{Digest, Sha256};

use super::{Browser, Choice, Club, ProposalId, ethereum};

#[tokio::test]
async fn minutes_come_from_the_record_and_are_final_once_chair_and_secretary_have_signed() {
    let club = Club::open().await;
    let (mut eve, mut fay, page) = (
        club.member("Eve").await,
        club.member("Fay").await,
        club.at("meetings/1"),
    );
    eve.send(
        "meeting",
        &[("title", "Assembly"), ("when", "2026-01-03T19:30")],
    )
    .await
    .shows(200, &page);
    fay.open(&page)
        .await
        .send("agenda", &[])
        .await
        .shows(403, "Only the organiser");
    eve.open(&page)
        .await
        .send("agenda", &[("agenda-1", "on")])
        .await
        .lacks("No proposals")
        .lacks("form-minutes");
    club.world
        .vote("Ann", &club.group, ProposalId(1), Choice::Yes)
        .await;
    club.skip(4).await;

    let fields = |secretary, notes| {
        [
            ("chair", "3"),
            ("secretary", secretary),
            ("minutes-notes", notes),
        ]
    };
    eve.send("minutes", &fields("3", ""))
        .await
        .shows(422, "different members");
    eve.send("minutes", &fields("2", "In the hall"))
        .await
        .shows(200, "1. &#60;b&#62;Tent")
        .shows(200, "\n1 of 4 voted\n");
    eve.send("sign-minutes", &[])
        .await
        .sign()
        .await
        .lacks("form-sign-minutes");
    fay.open("/").await.shows(200, "Sign the minutes");
    fay.open(&page)
        .await
        .send("sign-minutes", &[])
        .await
        .shows(200, "In the hall");

    // A correction voids Eve's signature, and the one that Fay is about to give.
    eve.send("minutes", &fields("2", "In the shop"))
        .await
        .shows(200, "form-sign-minutes");
    fay.sign().await.shows(409, "The minutes have changed");
    for signer in [&mut eve, &mut fay] {
        signer
            .open(&page)
            .await
            .send("sign-minutes", &[])
            .await
            .sign()
            .await
            .shows(200, "In the shop");
    }
    eve.send("minutes", &fields("2", "Elsewhere"))
        .await
        .shows(403, "until its minutes are signed");

    let download = format!("{page}?format=json");
    Browser::of(&club.relay, "Eve")
        .await
        .open(&download)
        .await
        .lacks("Assembly");
    let file: Value = serde_json::from_str(&eve.open(&download).await.html).unwrap();
    for (office, name) in [("chair", "Fay"), ("secretary", "Eve")] {
        let message = file[office]["message"].as_str().unwrap();
        assert!(message.ends_with(&hex::encode(Sha256::digest(file["text"].as_str().unwrap()))));
        let signature = ethereum(name)
            .sign_digest(&folkmoot_rules::wallet_formats::eip191_digest(message))
            .unwrap();
        let stored: cosmwasm_std::Binary =
            serde_json::from_value(file[office]["signatures"][0]["signature"].clone()).unwrap();
        // The first byte says that a text was signed.
        assert_eq!(stored[1..65], signature[..64]);
    }
}
