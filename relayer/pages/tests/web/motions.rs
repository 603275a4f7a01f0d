//! Motions between their notice and their vote: alternatives, cancellation, and changes of officers and tellers.

use folkmoot_api::action::{Action, ActionKind};
use folkmoot_api::bylaws::Tellers;
use folkmoot_api::charter::{Covers, ElectorateKind};
use folkmoot_booth::Selection;
use folkmoot_journal::{Model, Record};
use folkmoot_rules::SeatId;
use serde_json::json;

use super::assembly::{
    NAMES, appoints_tellers, approves, booth_input, counts_as_teller, open_assembly,
    sets_up_tellers, votes_in_secret,
};
use super::books::{DUES, confirm};
use super::coop::Coop;
use super::elections::vote;
use super::meetings::call;
use super::{Browser, Club, DAY, ProposalId, between, signer};

const HOUR: u64 = 3_600;

async fn assert_record_verifies(club: &Club, group: &str, proposal: u64) {
    let id = ProposalId(proposal);
    let mut model = Model::default();
    let group = model
        .read(&club.world.client, group, [id].into())
        .await
        .unwrap();
    let record = Record::of(&model, &group, group.proposal(id).unwrap());
    assert_eq!(record.unwrap().check(), Ok(()));
}

/// Proposes to pay €80 at a meeting in 20 days. Returns the motion's number and the meeting's start.
async fn propose_shed(coop: &Coop, [ada, bo, _]: &mut [Browser; 3]) -> (u64, u64) {
    coop.record_income(&DUES).await;
    confirm(coop, bo).await;
    let start = coop.club.world.now().await + 20 * DAY;
    let meeting = call(bo, &coop.group, start).await;
    let payment = [
        ("title", "A shed for 80 euros"),
        ("amount", "80"),
        ("text", "Paint it red this spring"),
        ("meeting", &*meeting),
    ];
    coop.act(ada, "payments/new", "review", &payment).await;
    (coop.view().await.proposals, start)
}

#[tokio::test]
async fn the_later_amendment_with_more_votes_wins_and_its_amount_is_announced() {
    let (coop, mut members) = Coop::with_members("members").await;
    let (motion, start) = propose_shed(&coop, &mut members).await;
    let page = format!("proposals/{motion}");
    for (author, amount, text) in [
        (1, "70", "Paint it <b>blue this spring"),
        (2, "50", "Paint it red this autumn"),
    ] {
        let fields = [
            ("title", "A shed for 80 euros"),
            ("lower-amount", amount),
            ("text", text),
        ];
        coop.act(
            &mut members[author],
            &format!("{page}/amend"),
            "review",
            &fields,
        )
        .await;
    }
    for number in [motion + 2, motion] {
        members[0]
            .open(&coop.at(&format!("proposals/{number}")))
            .await
            .shows(200, "Amendments are alternatives")
            .shows(200, "Suggested by Bo Marsh")
            .shows(200, "<del>spring</del><ins>autumn</ins>")
            .shows(200, "<ins>€70 </ins>")
            .shows(200, "See who can vote")
            .lacks("<b>blue");
    }

    super::remote_steps::save_page(&members[0], "waiting-motion");
    members[0]
        .open(&coop.at(&page))
        .await
        .shows(200, "Suggest an amendment");
    members[1]
        .open(&coop.at(&page))
        .await
        .lacks("Suggest an amendment");

    coop.club.waits_until(start).await;
    for (amendment, choices) in [(motion + 1, ["no", "yes", "yes"]), (motion + 2, ["yes"; 3])] {
        for (voter, choice) in members.iter_mut().zip(choices) {
            coop.act(
                voter,
                &format!("proposals/{amendment}"),
                "vote1",
                &[("choice", choice)],
            )
            .await;
        }
    }
    coop.club.waits_until(start + HOUR).await;
    for voter in &mut members {
        coop.act(voter, &page, "vote2", &[("choice", "yes")]).await;
    }
    coop.wait(8 * DAY).await;
    let mail = coop
        .club
        .mail_by_morning()
        .await
        .concat()
        .replace("=\n", "");
    assert!(
        mail.contains("A shed for 80 euros (amended to =E2=82=AC50)"),
        "{mail}"
    );
    let ada = &mut members[0];
    ada.open(&coop.at(&page))
        .await
        .shows(200, "<h1>A shed for 80 euros (amended to €50)")
        .shows(200, "<del>spring</del><ins>autumn</ins>")
        .shows(200, "Lost to another amendment");
    super::remote_steps::save_page(ada, "amended-motion");
    ada.open("/").await.shows(200, "Lost to another amendment");
    super::remote_steps::save_page(ada, "amended-result");
    let [loser, winner] = [1, 2].map(|place| coop.at(&format!("proposals/{}", motion + place)));
    for (path, is_done) in [(loser, false), (winner, true)] {
        ada.open(&path).await;
        let history = between(&ada.html, "<ol class=\"steps", "</ol>");
        assert_eq!(history.contains("Done"), is_done, "{history}");
        assert_eq!(history.contains("Lost to another amendment"), !is_done);
        ada.open(&format!("{path}/record")).await.shows(200, "");
        assert_eq!(ada.html.contains(">Done<"), is_done, "{}", ada.html);
    }
    let (_, details) = ada.api_get(&coop.api(&format!("motions/{motion}"))).await;
    assert_eq!(details["voters"], json!([1, 2, 3, 4]));
    assert_eq!(details["original_title"], "A shed for 80 euros");
    assert_eq!(details["amendments"][1]["is_adopted"], true);
    for number in motion..=motion + 2 {
        assert_record_verifies(&coop.club, &coop.group, number).await;
    }
}

#[tokio::test]
async fn members_cancel_a_waiting_motion_from_its_page() {
    let (coop, mut members) = Coop::with_members("members").await;
    let (motion, _) = propose_shed(&coop, &mut members).await;
    let page = coop.at(&format!("proposals/{motion}"));
    let form = format!("propose/rescind?proposal={motion}");
    members[1].open(&page).await.shows(200, &form);
    let fields = [("title", "No shed"), ("proposal", &*motion.to_string())];
    coop.act(&mut members[1], &form, "review", &fields).await;
    coop.passes(&mut members, "").await;
    members[1]
        .open(&page)
        .await
        .shows(200, "The members cancelled this motion")
        .lacks(&form);
    assert_record_verifies(&coop.club, &coop.group, motion).await;
}

pub(super) async fn decide(club: &Club, actions: Vec<Action>) {
    let proposal = club
        .world
        .propose("Ann", &club.group, "A decision", actions)
        .await;
    club.settles().await;
    approves(club, proposal.0).await;
}

#[tokio::test]
async fn tellers_who_are_appointed_after_the_notice_count_the_election() {
    let club = open_assembly(&["bylaw-elections"]).await;
    appoints_tellers(&club).await;
    let mut eve = club.member("Eve").await;
    let start = club.world.now().await + 20 * DAY;
    let meeting = call(&mut eve, &club.group, start).await;
    let fields = [
        ("title", "Board"),
        ("places", "1"),
        ("voting-method", "up-to"),
        ("meeting", &*meeting),
    ];
    club.has_signed(&mut eve, "propose/election", "review", &fields)
        .await;
    let page = "proposals/3";
    club.signs("Gus", page, "stand", &[]).await;
    let seats = [3, 2, 1].map(SeatId).to_vec();
    decide(
        &club,
        vec![Action::AppointTellers(Tellers {
            seats,
            threshold: 2,
        })],
    )
    .await;
    sets_up_tellers(&club).await;

    club.waits_until(start).await;
    club.opens("Hal", page)
        .await
        .shows(200, "at least 5 members must vote");
    for (seat, name) in (1..=5).zip(NAMES) {
        votes_in_secret(
            &club,
            name,
            page,
            seat,
            &Selection::Candidates(vec![SeatId(3)]),
        )
        .await;
    }
    club.waits_until(start + 3 * DAY + 2 * HOUR).await;
    for teller in ["Eve", "Fay"] {
        counts_as_teller(&club, teller, page).await;
    }
    let record: folkmoot_booth::Record =
        booth_input(&club, "Hal", "proposals/3/ballots.json").await;
    assert_eq!(record.vote.formalities.tellers, Some(ProposalId(4)));
    assert_eq!(record.vote.totals, [5]);
    assert!(folkmoot_booth::verify(&record).is_ok());
}

#[tokio::test]
async fn an_officer_who_joins_after_the_notice_is_listed_and_votes() {
    let club = open_assembly(&[]).await;
    let reader = folkmoot_protocol::reader::GroupReader::new(&club.world.client, &club.group);
    let mut charter = Box::new(reader.charter().await.unwrap().charter);
    let mut statements = charter.procedures.last().unwrap().clone();
    statements.name = "statements".to_owned();
    statements.covers = Covers::Kinds(vec![ActionKind::Statement]);
    statements.electorate = ElectorateKind::Role("board".to_owned());
    charter.procedures.insert(0, statements);
    decide(
        &club,
        vec![Action::AmendCharter {
            version: 1,
            charter,
        }],
    )
    .await;
    let action = |action| serde_json::from_value::<Action>(action).unwrap();
    let appoint = |seat: u32| action(json!({ "appoint": { "seat": seat, "role": "board" } }));
    decide(&club, vec![appoint(1)]).await;

    let mut eve = club.member("Eve").await;
    let start = club.world.now().await + 20 * DAY;
    let meeting = call(&mut eve, &club.group, start).await;
    let fields = [("title", "Sundays"), ("meeting", &*meeting)];
    club.has_signed(&mut eve, "propose/statement", "review", &fields)
        .await;
    let route = format!("/api/v1{}", club.at("motions/4"));
    let release = action(json!({ "release": { "seat": 1, "role": "board" } }));
    let admit = action(json!({ "admit_seat": { "seat": signer("Max") } }));
    for (actions, voters) in [
        (vec![release], json!([])),
        (vec![admit, appoint(10)], json!([10])),
    ] {
        decide(&club, actions).await;
        assert_eq!(eve.api_get(&route).await.1["voters"], voters);
        eve.open(&club.at(&format!("meetings/{meeting}")))
            .await
            .shows(200, "on its list of voters");
    }
    club.waits_until(start).await;
    club.opens("Eve", "proposals/4").await.lacks("form-vote");
    let mut max = club.opens("Max", "proposals/4").await;
    max.send("vote1", &[("choice", "yes")]).await;
    club.while_polling(max.sign()).await;
    club.skip(4).await;
    let view = reader.proposal(ProposalId(4)).await.unwrap();
    assert_eq!(view.status, folkmoot_rules::Status::Executed);
    assert_record_verifies(&club, &club.group, 4).await;
}

#[tokio::test]
async fn minutes_wait_for_a_run_off_and_record_its_winner() {
    let club = open_assembly(&[]).await;
    let mut eve = club.member("Eve").await;
    let start = club.world.now().await + 5 * DAY;
    let meeting = call(&mut eve, &club.group, start).await;
    let fields = [
        ("title", "Board"),
        ("places", "2"),
        ("voting-method", "up-to"),
        ("meeting", &*meeting),
    ];
    club.has_signed(&mut eve, "propose/election", "review", &fields)
        .await;
    for name in &NAMES[..3] {
        club.signs(name, "proposals/2", "stand", &[]).await;
    }
    club.waits_until(start).await;
    vote(&club, "proposals/2", &["12", "12", "13", "13", "1"]).await;
    club.waits_until(start + 3 * DAY + 2 * HOUR).await;

    let page = club.at(&format!("meetings/{meeting}"));
    let signers = [("chair", "2"), ("secretary", "1")];
    eve.open(&page)
        .await
        .send("minutes", &signers)
        .await
        .shows(200, "Eve took office")
        .lacks("form-sign-minutes");
    eve.send("sign-minutes", &[])
        .await
        .shows(409, "is still open");

    vote(&club, "proposals/3", &["2"; 5]).await;
    club.skip(4).await;
    eve.open(&page)
        .await
        .send("sign-minutes", &[])
        .await
        .shows(409, "to add its result");
    eve.send("minutes", &signers)
        .await
        .shows(200, "Run-off (#3)")
        .shows(200, "Fay took office");
    eve.send("sign-minutes", &[])
        .await
        .sign()
        .await
        .shows(200, ">signed<");
}

#[tokio::test]
async fn the_suggested_time_for_debate_allows_an_amendment_from_the_floor() {
    let club = open_assembly(&[]).await;
    let mut eve = club.member("Eve").await;
    eve.open(&club.at("meetings")).await;
    let field = between(&eve.html, "name=\"voting-after\"", ">");
    let minutes = between(field, "value=\"", "\"").to_owned();
    let meeting = [
        ("title", "Assembly"),
        ("when", "2026-01-20T19:00"),
        ("voting-after", &*minutes),
    ];
    eve.send_at("meetings", "meeting", &meeting)
        .await
        .shows(200, "Assembly");
    let motion = [("title", "Sundays"), ("meeting", "1")];
    club.has_signed(&mut eve, "propose/statement", "review", &motion)
        .await;
    let (_, called) = eve
        .api_get(&format!("/api/v1{}", club.at("meetings/1")))
        .await;
    club.waits_until(called["at"].as_u64().unwrap() + HOUR / 3)
        .await;
    club.signs(
        "Fay",
        "proposals/2/amend",
        "review",
        &[("title", "Saturdays")],
    )
    .await;
    eve.open(&club.at("proposals/2"))
        .await
        .shows(200, "Suggested by Fay");
    eve.open(&club.at("meetings/1/notice"))
        .await
        .shows(200, "Amendments are voted on first");
    super::remote_steps::save_page(&eve, "notice-with-amendment");
    let times = between(
        &eve.html,
        "The meeting votes on this from",
        "before the motion",
    );
    assert!(times.contains("7:30") && times.contains("7:51"), "{times}");
}
