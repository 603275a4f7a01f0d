//! A meeting's agenda, and its signed minutes.

use folkmoot_group::msg::{ProposalSpec, Text};
use harness::venture::{Venture, at};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::books_api::submit;
use super::meetings::call;
use super::{Action, Browser, Choice, Club, DAY, ProposalId, Wallet, between, ethereum};

#[tokio::test]
async fn minutes_come_from_the_record_and_are_final_once_chair_and_secretary_have_signed() {
    let club = Club::open().await;
    let (mut eve, mut fay, page) = (
        club.member("Eve").await,
        club.member("Fay").await,
        club.at("meetings/1"),
    );
    eve.send_at(
        "meetings",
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
        .lacks("Nothing is on the agenda")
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

#[tokio::test]
async fn a_carried_text_is_named_by_its_hash_and_no_amendment_drops_it() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    let id = call(&mut eve, &club.group, club.world.now().await + 35 * DAY).await;
    let page = club.at(&format!("meetings/{id}"));
    let (_, meeting) = eve.api_get(&format!("/api/v1{page}")).await;
    let proposal = ProposalSpec {
        title: "Sundays".to_owned(),
        text: Text::Carried("We open on Sundays.".to_owned()),
        actions: Vec::new(),
        parties: Vec::new(),
    };
    let act =
        json!({ "propose_motion": { "proposal": proposal, "meeting": meeting["for_motions"] } });
    submit(
        &club,
        &eve,
        "Eve",
        &json!({ "group": club.group, "act": act }),
    )
    .await;
    eve.open(&format!("{page}/notice"))
        .await
        .shows(200, &hex::encode(Sha256::digest("We open on Sundays.")));
    eve.open(&club.at("proposals/2/amend"))
        .await
        .send("review", &[("title", "Open on Sundays")])
        .await
        .shows(409, "enter the whole description");
}

const MINUTES: [(&str, &str); 3] = [
    ("chair", "3"),
    ("secretary", "2"),
    ("minutes-notes", "In the barn"),
];

/// Stores a meeting and its minutes as posts 1 and 2, for seats 2 and 3 to sign.
pub(super) async fn prepare(club: &Club, group: &str, organiser: &mut Browser) {
    let meeting = [("title", "Assembly"), ("when", "2026-01-03T19:30")];
    organiser
        .open(&format!("/groups/{group}/meetings"))
        .await
        .send("meeting", &meeting)
        .await;
    club.skip(4).await;
    organiser
        .open(&format!("/groups/{group}/meetings/1"))
        .await
        .send("minutes", &MINUTES)
        .await
        .shows(200, "In the barn");
}

async fn prepared() -> (Club, Browser) {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    prepare(&club, &club.group, &mut eve).await;
    (club, eve)
}

/// The page's script saves the notes while they are typed, and then posts only the signers.
#[tokio::test]
async fn minutes_of_an_online_meeting_keep_closing_notes_that_are_not_sent_again() {
    let (club, mut eve) = prepared().await;
    let page = club.at("meetings/1");
    let swapped = [("chair", "2"), ("secretary", "3")];
    eve.send_to(&page, "minutes", &swapped).await;
    let minutes_text = async |eve: &Browser| {
        let (_, meeting) = eve.api_get(&format!("/api/v1{page}")).await;
        meeting["minutes"]["text"].as_str().unwrap().to_owned()
    };
    assert!(minutes_text(&eve).await.contains("In the barn"));

    let typed = [
        ("button", "save-record"),
        ("minutes-notes", "Tea was served"),
    ];
    eve.send_to(&page, "minutes", &typed).await;
    eve.send_to(&page, "minutes", &MINUTES[..2]).await;
    assert!(minutes_text(&eve).await.contains("Tea was served"));
}

#[tokio::test]
async fn no_part_of_a_meeting_with_final_minutes_can_be_deleted() {
    let (club, mut eve) = prepared().await;
    let (mut fay, page) = (club.member("Fay").await, club.at("meetings/1"));
    for signer in [&mut eve, &mut fay] {
        signer
            .open(&page)
            .await
            .send("sign-minutes", &[])
            .await
            .sign()
            .await;
    }
    for form in ["delete1", "delete2", "delete3"] {
        eve.open("/my-words")
            .await
            .send(form, &[])
            .await
            .shows(409, "no part of it can be deleted");
    }
    eve.open(&page)
        .await
        .shows(200, "In the barn")
        .lacks("form-minutes");
}

#[tokio::test]
async fn a_program_holds_a_meeting_and_gets_the_same_minutes_as_the_page() {
    let (club, mut eve) = prepared().await;
    let fay = club.member("Fay").await;
    let meetings = format!("/api/v1{}", club.at("meetings"));
    let path = format!("{meetings}/1");
    let (_, from_page) = eve.api_get(&path).await;
    let new = json!({ "chair": { "seat": 3 }, "secretary": { "seat": 2 }, "notes": "In the yard" });
    let (_, corrected) = eve.api_post(&format!("{path}/minutes"), &new).await;
    let text = from_page["minutes"]["text"].as_str().unwrap();
    assert_eq!(corrected["minutes"]["text"], text.replace("barn", "yard"));

    let later = json!({ "title": "Picnic", "at": from_page["at"].as_u64().unwrap() + 30 * 86_400 });
    let (_, picnic) = fay.api_post(&meetings, &later).await;
    let agenda = format!("{meetings}/{}/agenda", picnic["id"]);
    let proposals = json!({ "proposals": [1] });
    assert_eq!(eve.api_post(&agenda, &proposals).await.0, 403);
    assert_eq!(
        fay.api_post(&agenda, &proposals).await.1["agenda"][0]["proposal"],
        1
    );
    let (_, first) = eve.api_get(&format!("{meetings}?limit=1")).await;
    assert_eq!(first["items"][0]["organiser"], "Fay");
    let next = format!("{meetings}?cursor={}", first["next"].as_str().unwrap());
    assert_eq!(eve.api_get(&next).await.1["items"][0]["title"], "Assembly");
    let picnic = club.at(&format!("meetings/{}", picnic["id"]));
    eve.open(&picnic)
        .await
        .send("sign-minutes", &[])
        .await
        .shows(403, "can sign them");

    for (signer, name) in [(&eve, "Eve"), (&fay, "Fay")] {
        let (_, shown) = signer.api_get(&path).await;
        let message = shown["minutes"]["message_to_sign"].as_str().unwrap();
        let digest = folkmoot_rules::wallet_formats::eip191_digest(message);
        let signed =
            json!({ "signatures": [hex::encode(ethereum(name).sign_digest(&digest).unwrap())] });
        let (_, after) = signer
            .api_post(&format!("{path}/signatures"), &signed)
            .await;
        assert_eq!(after["minutes"]["is_final"], name == "Fay", "{after}");
    }
    assert_eq!(
        eve.api_post(&format!("{path}/delete"), &json!({})).await.0,
        409
    );
    let (_, file) = eve.api_get(&format!("{path}/minutes")).await;
    eve.open(&club.at("meetings/1?format=json")).await;
    assert_eq!(file, serde_json::from_str::<Value>(&eve.html).unwrap());
}

#[tokio::test]
async fn deleting_a_meeting_erases_its_unsigned_minutes() {
    let (club, mut eve) = prepared().await;
    assert!(club.stores("In the barn").await);
    eve.open("/my-words").await.send("delete1", &[]).await;
    assert!(!club.stores("In the barn").await);
}

#[tokio::test]
async fn a_signer_without_the_role_is_labelled() {
    let (_club, mut eve) = prepared().await;
    eve.shows(200, "currently hold this role");
}

#[tokio::test]
async fn the_link_for_signing_minutes_needs_a_members_session() {
    let (club, mut eve) = prepared().await;
    eve.send("sign-minutes", &[])
        .await
        .shows(200, "In the barn");
    let mut phone = Browser::of(&club.relay, "Eve").await;
    phone
        .open(&eve.path)
        .await
        .shows(403, "For members only")
        .lacks("In the barn");
    phone
        .sign_in("/my-data")
        .await
        .open(&eve.path)
        .await
        .shows(200, "In the barn");
}

#[tokio::test]
async fn an_edit_of_outdated_minutes_is_refused_and_keeps_both_texts() {
    let (club, mut eve) = prepared().await;
    let seen = between(&eve.html, "name=\"revision\" value=\"", "\"").to_owned();
    let edit = |notes| {
        [
            MINUTES[0],
            MINUTES[1],
            ("minutes-notes", notes),
            ("revision", seen.as_str()),
        ]
    };
    let mut fay = club.member("Fay").await;
    fay.open(&eve.path)
        .await
        .send("minutes", &edit("In the yard"))
        .await
        .shows(200, "In the yard");
    eve.send("minutes", &edit("In the loft"))
        .await
        .shows(409, "In the yard")
        .shows(409, "In the loft");
}

#[tokio::test]
async fn a_frozen_seat_cannot_sign_minutes() {
    let (club, mut eve) = prepared().await;
    eve.send("sign-minutes", &[]).await.shows(200, "form-sign");
    let actions = vec![Action::RecoverSeat {
        seat: folkmoot_rules::SeatId(2),
        wallet: Wallet::Ethereum(ethereum("Eve's new phone").address()),
    }];
    let recovery = club.world.propose("Ann", &club.group, "Eve", actions).await;
    club.settles().await;
    club.passes(recovery).await;

    let why = "sign minutes until";
    eve.sign().await.shows(403, why);
    eve.open(&club.at("meetings/1"))
        .await
        .shows(200, why)
        .lacks("form-sign-minutes")
        .send("sign-minutes", &[])
        .await
        .shows(403, why);
    eve.open("/").await.lacks("Sign the minutes");
}

#[tokio::test]
async fn minutes_wait_for_every_motion_and_say_who_could_vote() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    let id = call(&mut eve, &club.group, club.world.now().await + 5 * DAY).await;
    let page = club.at(&format!("meetings/{id}"));
    let api = format!("/api/v1{page}");
    let (_, meeting) = eve.api_get(&api).await;
    let motion = json!({ "proposal": { "title": "Sundays" }, "meeting": meeting["for_motions"] });
    let order = json!({ "group": club.group, "act": { "propose_motion": motion } });
    submit(&club, &eve, "Eve", &order).await;
    let holder =
        folkmoot_api::wallet::Holder::person(vec![Wallet::Ethereum(ethereum("Nia").address())]);
    let admit = json!([{ "admit_seat": { "seat": { "name": "Nia", "holder": holder } } }]);
    let admit: Vec<Action> = serde_json::from_value(admit).unwrap();
    let admission = club
        .world
        .propose("Ann", &club.group, "Welcome", admit)
        .await;
    club.settles().await;
    club.passes(admission).await;
    club.world
        .advance(meeting["ends_at"].as_u64().unwrap() - club.world.now().await)
        .await;
    club.settles().await;

    eve.open(&page)
        .await
        .send("attendance", &[("present-2", "on"), ("present-5", "on")])
        .await;
    let fields = [
        MINUTES[0],
        MINUTES[1],
        ("minutes-notes", "Tea\n\n9. Forged"),
    ];
    eve.send("minutes", &fields)
        .await
        .shows(200, ">Attendance</h3>")
        .shows(200, ">3. Sundays (#2)</h3>")
        .lacks("Forged</h3>")
        .shows(200, "Could vote (4): Ann, Eve, Fay")
        .shows(200, "vote on this: Nia")
        .lacks("form-sign-minutes");
    eve.send("sign-minutes", &[])
        .await
        .shows(409, "a motion is still open");
    let (_, refused) = eve
        .api_post(&format!("{api}/signatures"), &json!({ "signatures": [] }))
        .await;
    assert_eq!(refused["type"], "/problems/minutes-motion-open");
    eve.open("/").await.lacks("Sign the minutes");

    club.skip(8).await;
    eve.open("/").await.shows(200, "Sign the minutes");
    eve.open(&page)
        .await
        .send("sign-minutes", &[])
        .await
        .shows(409, "to add its result");
    eve.send("minutes", &fields).await.lacks("Status: open");
    eve.send("sign-minutes", &[])
        .await
        .sign()
        .await
        .shows(200, ">signed<");
}

#[tokio::test]
async fn each_partner_calls_its_own_roll_and_the_organiser_corrects_it() {
    let (site, [mut hana, ..], [mut sam, ..]) = Venture::running().await;
    let id = call(&mut hana, &site.venture, site.club.world.now().await + DAY).await;
    let page = at(&site.venture, &format!("meetings/{id}"));
    let api = format!("/api/v1{page}/attendance");
    site.wait(2 * DAY).await;
    hana.open(&page)
        .await
        .lacks("Sol")
        .send("attendance", &[("present-3", "on")])
        .await
        .shows(200, "Present: 1");
    let guess = json!({ "home": site.swimmers, "present": [3] });
    assert_eq!(hana.api_post(&api, &guess).await.0, 400);
    let removal = json!({ "home": site.hikers, "absent": [3] });
    assert_eq!(sam.api_post(&api, &removal).await.0, 403);
    sam.open(&page)
        .await
        .lacks("Hugo")
        .send("attendance", &[("present-1", "on"), ("present-3", "on")])
        .await
        .shows(200, "Present: 3");

    let mistake = format!("guests-absent-{}-1", site.swimmers);
    hana.open(&page)
        .await
        .send("attendance", &[(mistake.as_str(), "on")])
        .await;
    let chair = format!("{}-3", site.swimmers);
    let secretary = format!("{}-1", site.hikers);
    hana.send("minutes", &[("chair", &chair), ("secretary", &secretary)])
        .await
        .shows(200, "Present (2): ")
        .shows(200, "Chair of the meeting: Sol (Swimmers)");
}
