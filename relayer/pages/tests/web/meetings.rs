//! Meetings: their notice, their motions and amendments, attendance, and what the minutes say.

use folkmoot_booth::Selection;
use folkmoot_rules::SeatId;
use harness::world::GENESIS;
use serde_json::{Value, json};

use super::assembly::{
    NAMES, appoints_tellers, approves, counts_as_teller, open_assembly, votes_in_secret,
};
use super::books::{DUES, confirm};
use super::coop::Coop;
use super::every_proposal::form::fill_in;
use super::rules_editor::{edit, press, propose_edits, save_part};
use super::{Browser, Choice, Club, DAY, ProposalId, QueryMsg, between};

const HOUR: u64 = 3_600;

pub(super) fn time(at: u64) -> String {
    jiff::Timestamp::from_second(at.cast_signed())
        .unwrap()
        .to_string()
}

/// Calls a meeting of two hours, and returns its number.
pub(super) async fn call(organiser: &mut Browser, group: &str, at: u64) -> String {
    let fields = [
        ("title", "Annual meeting"),
        ("when", &*time(at)),
        ("meeting-place", "Village hall"),
        ("agenda-topics", "Any other business\nTreasurer's report"),
    ];
    organiser
        .open(&format!("/groups/{group}/meetings"))
        .await
        .send("meeting", &fields)
        .await;
    let (_, list) = organiser
        .api_get(&format!("/api/v1/groups/{group}/meetings"))
        .await;
    list["items"][0]["id"].to_string()
}

async fn minutes_text(member: &Browser, page: &str) -> String {
    let (_, meeting) = member.api_get(&format!("/api/v1{page}")).await;
    meeting["minutes"]["text"].as_str().unwrap().to_owned()
}

#[track_caller]
fn assert_in_order(text: &str, parts: &[&str]) {
    let mut rest = text;
    for part in parts {
        rest = rest
            .split_once(part)
            .unwrap_or_else(|| panic!("no {part:?} in its place: {text}"))
            .1;
    }
}

/// Proposes two rule changes, a statement and an election as proposals 4 to 7, and an amendment as proposal 8.
async fn propose_motions(club: &Club, eve: &mut Browser, meeting: &str) {
    let role = [
        ("rule-role-name", "auditor"),
        ("places", "1"),
        ("term", "365"),
        ("filling", "decision"),
    ];
    for (title, part, answers) in [
        (
            "Lower the quorum",
            "procedure:ordinary",
            &[("rule-quorum", "40")][..],
        ),
        ("Add an auditor", "new-role", &role[..]),
    ] {
        edit(eve.open(&club.at("propose/rule")).await, part, answers).await;
        let shown = fill_in(&eve.html, "review", &[]).unwrap();
        let mut fields = vec![("title", title), ("meeting", meeting)];
        let edits = shown.iter().map(|(name, value)| (&**name, &**value));
        fields.extend(edits.filter(|(name, _)| !["title", "meeting"].contains(name)));
        club.has_signed(eve, "propose/rule", "review", &fields)
            .await;
    }
    let dues = [
        ("title", "Raise dues to $45"),
        ("text", "From January,\ndues are $45."),
    ];
    let board = [
        ("title", "Board"),
        ("places", "2"),
        ("voting-method", "up-to"),
    ];
    for (kind, fields) in [("statement", &dues[..]), ("election", &board[..])] {
        let fields = [fields, &[("meeting", meeting)]].concat();
        club.has_signed(eve, &format!("propose/{kind}"), "review", &fields)
            .await;
    }
    let amendment = [
        ("title", "Raise dues to $40"),
        ("text", "From January,\ndues are $40."),
    ];
    club.signs("Fay", "proposals/6/amend", "review", &amendment)
        .await;
    for name in ["Gus", "Lou"] {
        club.signs(name, "proposals/7", "stand", &[]).await;
    }
}

async fn five_vote_yes(club: &Club, proposal: u64) {
    for name in &NAMES[..5] {
        club.world
            .cast(
                &club.relay,
                name,
                &club.group,
                ProposalId(proposal),
                Choice::Yes,
            )
            .await;
    }
    club.waits(std::time::Duration::from_secs(60)).await;
    club.settles().await;
}

#[tokio::test]
async fn a_moved_meeting_passes_two_rule_changes_and_an_amended_motion_and_elects_a_board() {
    let club = open_assembly(&["bylaw-elections"]).await;
    appoints_tellers(&club).await;
    let mut editor = club.opens("Eve", "propose/meeting-rules").await;
    save_part(
        &mut editor,
        &[("meeting-notice", "14"), ("meeting-voting", "60")],
    )
    .await;
    propose_edits(&club, &mut editor).await;
    approves(&club, 3).await;
    let mut eve = club.member("Eve").await;
    let first = club.world.now().await + 35 * DAY;
    let id = call(&mut eve, &club.group, first).await;
    let page = format!("meetings/{id}");
    Box::pin(propose_motions(&club, &mut eve, &id)).await;

    eve.open(&club.at(&page)).await;
    eve.send("change-meeting", &[("when", &time(first - DAY))])
        .await
        .shows(409, "only move to a later time");
    let start = first + 7 * DAY;
    let moved = [("when", &*time(start)), ("meeting-place", "Town hall")];
    club.has_signed(&mut eve, &page, "change-meeting", &moved)
        .await;
    club.waits_until(first + HOUR).await;
    eve.open(&club.at(&page))
        .await
        .shows(200, "Moved from")
        .lacks("In progress");
    eve.open(&club.at("proposals/4"))
        .await
        .shows(200, "closes with the meeting")
        .lacks("form-vote");

    club.waits_until(start).await;
    club.signs("Lou", "do/leave", "review", &[]).await;
    club.opens("Hal", "proposals/7")
        .await
        .shows(200, "Has left the group");
    club.opens("Hal", "proposals/6")
        .await
        .lacks("form-vote")
        .lacks("Suggest an amendment");
    let mut fay = club.member("Fay").await;
    fay.open(&club.at(&page))
        .await
        .send("check-in", &[])
        .await
        .shows(200, "1 of 8 here")
        .shows(200, "No quorum yet");
    let present = ["present-1", "present-3", "present-4", "present-5"].map(|name| (name, "on"));
    eve.open(&club.at(&page))
        .await
        .send("attendance", &present)
        .await
        .shows(200, "Quorum met");
    for proposal in [8, 4, 5] {
        five_vote_yes(&club, proposal).await;
    }
    let both = Selection::Candidates(vec![SeatId(3), SeatId(8)]);
    for (seat, name) in (1..=5).zip(NAMES) {
        votes_in_secret(&club, name, "proposals/7", seat, &both).await;
    }
    club.waits_until(start + HOUR).await;
    five_vote_yes(&club, 6).await;
    club.waits_until(start + 2 * HOUR).await;
    counts_as_teller(&club, "Eve", "proposals/7").await;
    counts_as_teller(&club, "Fay", "proposals/7").await;
    club.waits_until(start + 3 * HOUR).await;

    eve.open(&club.at(&page))
        .await
        .shows(200, "Amended on the suggestion of Fay");
    let key = between(&eve.html, "data-item=\"", "\"").to_owned();
    let notes = format!("{key}-notes");
    eve.send(
        "minutes",
        &[(&notes, "The roof leaks."), ("button", "save-record")],
    )
    .await;
    eve.send(&format!("move-up{key}"), &[("button", "move-down")])
        .await;
    eve.send("minutes", &[("chair", "1"), ("secretary", "2")])
        .await;
    let text = minutes_text(&eve, &club.at(&page)).await;
    assert_in_order(
        &text,
        &[
            "Place: Town hall",
            "Present (5): Eve, Fay, Gus, Hal, Ida",
            "1. Treasurer's report",
            "2. Any other business\nNotes: The roof leaks.",
            "3. Lower the quorum",
            "+ After:",
            "40%",
            "5 of 9 voted",
            "Status: done",
            "4. Add an auditor",
            "auditor",
            "Status: done",
            "5. Raise dues to $40",
            "Raise dues to $45",
            "dues are $40.",
            "Status: done",
            "5.1 Amendment suggested by Fay",
            "The motion took this wording.",
            "6. Board",
            "Elected: Gus",
            "didn't take office: Lou",
            "Gus took office",
        ],
    );
    // The relayer's clock dates the signatures, and results can be printed for only two weeks.
    club.waits(std::time::Duration::from_secs(start - GENESIS))
        .await;
    let (mut eve, mut fay) = (club.member("Eve").await, club.member("Fay").await);
    for signer in [&mut eve, &mut fay] {
        signer
            .open(&club.at(&page))
            .await
            .send("sign-minutes", &[])
            .await
            .sign()
            .await;
    }
    let (_, meeting) = eve.api_get(&format!("/api/v1{}", club.at(&page))).await;
    assert_eq!(meeting["minutes"]["is_final"], true);
    eve.open(&club.at(&format!("{page}/letters?all=true")))
        .await
        .shows(200, "Add an auditor: Passed · done.");
}

/// Returns the one mail to Ada that has `subject`, without the line breaks that its encoding added.
async fn mail_to_ada(coop: &Coop, subject: &str) -> String {
    let mails = coop.club.mail().await;
    let is_notice = |mail: &&String| mail.contains("To: ada@") && mail.contains(subject);
    let notices: Vec<_> = mails.iter().filter(is_notice).collect();
    assert_eq!(notices.len(), 1, "{mails:#?}");
    notices[0].replace("=\n", "")
}

#[tokio::test]
async fn a_private_group_lowers_a_payment_at_its_meeting_and_mails_each_notice() {
    let (mut coop, [mut ada, mut bo, mut cy]) = Coop::with_members("members").await;
    coop.record_income(&DUES).await;
    confirm(&coop, &mut bo).await;
    let start = coop.club.world.now().await + 5 * DAY;
    let id = call(&mut bo, &coop.group, start).await;
    let page = format!("meetings/{id}");
    let notice = mail_to_ada(&coop, "Subject: Corner Shop: Notice of meeting").await;
    assert_in_order(
        &notice,
        &[
            "Bo Marsh has called",
            "Village hall",
            "1. Any other business",
        ],
    );

    ada.open(&coop.at("propose/rule")).await;
    edit(&mut ada, "procedure:ordinary", &[("rule-quorum", "40")]).await;
    press(
        &mut ada,
        "review",
        &[("meeting", &id)],
        ("button", "review"),
    )
    .await;
    ada.shows(409, "The meeting is too soon");
    let payment = [
        ("title", "A zebra tent"),
        ("amount", "90"),
        ("text", "With stripes"),
        ("meeting", &*id),
    ];
    ada.open(&coop.at(&format!("propose/spend?meeting={id}")))
        .await
        .shows(200, &format!("value=\"{id}\" selected"));
    coop.act(&mut ada, "payments/new", "review", &payment).await;
    let motion = coop.view().await.proposals;
    let amend = format!("proposals/{motion}/amend");
    let amendment = |amount| [("title", "A plain tent"), ("lower-amount", amount)];
    cy.open(&coop.at(&amend))
        .await
        .send("review", &amendment("91"))
        .await
        .shows(409, "only lower the amount");
    coop.act(&mut cy, &amend, "review", &amendment("60")).await;
    let query = QueryMsg::Content {
        proposal: ProposalId(motion + 1),
    };
    let on_chain: Value = coop
        .club
        .world
        .client
        .smart(&coop.group, &query)
        .await
        .unwrap();
    assert!(!on_chain.to_string().contains("tent"), "{on_chain}");
    bo.open(&coop.at(&format!("{page}/notice")))
        .await
        .shows(200, "Pay €90 to Ada Quill")
        .shows(200, "stays open until")
        .shows(200, "printed copy (1):</strong> Evelyn Oakes");
    bo.open("/my-words")
        .await
        .lacks("Checksum")
        .send(&format!("delete{id}"), &[])
        .await
        .shows(409, "has motions");

    let later = time(start + DAY);
    ada.open(&coop.at(&page))
        .await
        .send("change-meeting", &[("when", &later)])
        .await
        .shows(403, "Only the organiser");
    coop.act(
        &mut bo,
        &page,
        "change-meeting",
        &[("when", &later), ("meeting-place", "Village hall")],
    )
    .await;
    assert_in_order(
        &mail_to_ada(&coop, "Subject: Corner Shop: Meeting moved").await,
        &["Moved from", "A zebra tent"],
    );
    for (at, proposal, form) in [
        (start + DAY, motion + 1, "vote1"),
        (start + DAY + HOUR, motion, "vote2"),
    ] {
        coop.club.waits_until(at).await;
        for voter in [&mut ada, &mut bo, &mut cy] {
            coop.act(
                voter,
                &format!("proposals/{proposal}"),
                form,
                &[("choice", "yes")],
            )
            .await;
        }
    }
    coop.wait(8 * DAY).await;
    let (books, proposal) = (coop.at("books"), coop.at(&format!("proposals/{motion}")));
    coop.eve
        .open(&proposal)
        .await
        .shows(200, "<h1>A plain tent")
        .shows(200, "Pay €60 to Ada Quill");
    coop.eve.open(&books).await.shows(200, "€60").lacks("€90");

    let next = call(&mut bo, &coop.group, start + 30 * DAY).await;
    coop.act(
        &mut ada,
        "propose/statement",
        "review",
        &[("title", "Sundays"), ("meeting", &next)],
    )
    .await;
    coop.club.mail().await;
    coop.act(
        &mut bo,
        &format!("meetings/{next}"),
        "cancel-meeting",
        &[("cancellation-reason", "Snow")],
    )
    .await;
    assert_in_order(
        &mail_to_ada(&coop, "Subject: Corner Shop: Meeting cancelled").await,
        &["will not take place", "Snow"],
    );
    ada.open(&coop.at(&format!("meetings/{next}")))
        .await
        .shows(200, "Cancelled")
        .shows(200, "withdrawn");
    ada.open("/").await.lacks(&format!("meetings/{next}"));
}

#[tokio::test]
async fn a_meeting_that_is_entered_afterwards_has_minutes_and_decides_nothing() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    let yesterday = club.world.now().await - DAY;
    let meetings = format!("/api/v1{}", club.at("meetings"));
    let mut new = json!({ "title": "Picnic", "at": yesterday, "place": "Park" });
    assert_eq!(eve.api_post(&meetings, &new).await.0, 400);
    new["already_held"] = true.into();
    let (_, held) = eve.api_post(&meetings, &new).await;
    assert!(
        held["is_entered_afterwards"] == true && held["for_motions"].is_null(),
        "{held}"
    );
    let id = held["id"].to_string();
    eve.open(&club.at("propose/statement"))
        .await
        .lacks("Vote at a meeting")
        .send("review", &[("title", "Backdated"), ("meeting", &id)])
        .await
        .shows(409, "Voting at this meeting");

    let post = async |step: &str, body: Value| {
        eve.api_post(&format!("{meetings}/{id}/{step}"), &body)
            .await
    };
    assert_eq!(
        post("change", json!({ "at": yesterday + 9 * DAY })).await.0,
        400
    );
    assert_eq!(post("attendance", json!({ "present": [99] })).await.0, 400);
    post("attendance", json!({ "present": [1, 2, 3] })).await;
    post("attendance", json!({ "absent": [1] })).await;
    post(
        "agenda",
        json!({ "items": [{ "title": "Food", "notes": "Bring salad" }, { "proposal": 1 }] }),
    )
    .await;
    post(
        "minutes",
        json!({ "chair": { "seat": 2 }, "secretary": { "seat": 3 } }),
    )
    .await;
    assert_eq!(post("cancel", json!({})).await.0, 409);
    let text = minutes_text(&eve, &club.at(&format!("meetings/{id}"))).await;
    assert_in_order(
        &text,
        &[
            "Park",
            "Present (2): Eve, Fay",
            "entered afterwards",
            "1. Food",
            "Bring salad",
            "2. <b>Tent",
            "Status: open",
        ],
    );
}
