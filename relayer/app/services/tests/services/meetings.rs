//! A meeting's notice and motions.

use std::sync::Arc;

use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_rules::{Choice, ProposalId, SeatId, Status};
use folkmoot_services::meetings::{self, MeetingRecord, Subject};
use harness::club::HIKERS;
use harness::site::{DefaultSite, input, unix_time};
use serde_json::json;

use crate::site::migrate;

const START: &str = "2026-02-01T19:00Z";

async fn call_meeting(site: &DefaultSite, club: &str) -> i64 {
    let hana = site.visit("Hana").await;
    let (cx, group) = hana.in_group(club);
    let meeting = input(json!({ "title": "Assembly", "at": unix_time(START) }));
    meetings::call(cx, group, meeting).await.unwrap()
}

#[tokio::test]
async fn only_a_member_without_mail_needs_the_notice_on_paper() {
    let (site, club) = DefaultSite::with_club().await;
    let id = call_meeting(&site, &club).await;
    let hana = site.visit("Hana").await;
    let (cx, group) = hana.in_group(&club);
    let (meeting, record) = MeetingRecord::read(cx, group, id).await.unwrap();
    let unreached = meetings::unreached_members(cx, group, &meeting, &record).await;
    let unreached = unreached.unwrap().unwrap();
    assert_eq!(unreached.without_mail, [SeatId(1)]);
    assert_eq!(unreached.waiting, [SeatId(2), SeatId(3)]);
}

async fn with_motion() -> (DefaultSite, String) {
    let (site, club) = DefaultSite::with_club().await;
    let id = call_meeting(&site, &club).await;
    let proposal = ProposalSpec {
        title: "Walk on Sundays".to_owned(),
        text: Text::None,
        actions: Vec::new(),
        parties: Vec::new(),
    };
    let hugo = site.visit("Hugo").await;
    let (cx, group) = hugo.in_group(&club);
    let motion = meetings::hold_for_meeting(cx, group, id, ExecuteMsg::Propose { proposal }).await;
    site.sign("Hugo", &club, motion.unwrap()).await;
    drop(hugo);
    (site, club)
}

#[tokio::test]
async fn cancelling_a_motion_is_offered_only_if_the_contract_allows_it() {
    let (site, club) = with_motion().await;
    let hedy = site.visit("Hedy").await;
    let (_, group) = hedy.in_group(&club);
    let motion = group.proposal(ProposalId(1)).unwrap();
    assert!(meetings::can_rescind(group, motion));
    let mut older = group.clone();
    "folkmoot-group 0.4.1".clone_into(&mut Arc::make_mut(&mut older.state.about).group.contract);
    assert!(!meetings::can_rescind(&older, motion));
}

#[tokio::test]
async fn a_motion_takes_votes_only_once_its_meeting_has_begun() {
    let (site, club) = with_motion().await;
    site.wait_until("2026-02-01T18:55Z").await;
    let early = site.vote("Hedy", &club, ProposalId(1), Choice::Yes).await;
    assert_eq!(early.unwrap_err().code.as_str(), "/problems/notice-period");
    site.wait_until(START).await;
    site.decide(&club, &HIKERS, Choice::Yes).await;
    site.wait_until("2026-02-01T21:00Z").await;
    let hedy = site.visit("Hedy").await;
    let (_, group) = hedy.in_group(&club);
    let motion = group.proposal(ProposalId(1)).unwrap();
    assert_eq!(motion.view.status, Status::Executed);
}

#[tokio::test]
async fn a_meeting_and_an_agenda_in_their_first_forms_are_converted() {
    let (site, club) = with_motion().await;
    let id = {
        let hana = site.visit("Hana").await;
        let (cx, group) = hana.in_group(&club);
        let meeting = input(json!({ "title": "Picnic", "at": unix_time("2026-03-01T12:00Z") }));
        meetings::call(cx, group, meeting).await.unwrap()
    };
    let hana = site.visit("Hana").await;
    let (cx, group) = hana.in_group(&club);
    let at = unix_time("2026-03-08T12:00Z");
    let update = sqlx::query("UPDATE posts SET details = $2 WHERE id = $1").bind(id);
    let update = update.bind(json!([at, "https://meet.example"]).to_string());
    update.execute(cx.db.writer()).await.unwrap();
    let opened_at = group.proposal(ProposalId(1)).unwrap().view.opened_at;
    let insert = sqlx::query(
        "INSERT INTO posts (grp, thread, seat, wallet, at, text, details, kind) \
         SELECT grp, $2, seat, wallet, at, text, $3, kind FROM posts WHERE id = $1",
    );
    let insert = insert.bind(id).bind(id.to_string());
    let insert = insert.bind(json!({ "agenda": [[1, opened_at]] }).to_string());
    insert.execute(cx.db.writer()).await.unwrap();

    migrate(cx).await;
    let (meeting, record) = MeetingRecord::read(cx, group, id).await.unwrap();
    assert_eq!(
        (meeting.at, meeting.link.as_str()),
        (at, "https://meet.example")
    );
    let agenda = record.agenda(group, &meeting);
    let [item] = &agenda[..] else {
        panic!("{} items", agenda.len());
    };
    assert!(
        matches!(item.subject, Subject::Proposal(motion) if motion.view.proposal == ProposalId(1))
    );
}
