//! Ending the membership of somebody who has signed in. Hugo has seat 2 and no office, and Hedy is the chair.

use folkmoot_api::action::Action;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::{Choice, SeatId, Status};
use folkmoot_services::discussion::tasks::{self, NewTask};
use folkmoot_services::discussion::threads::{self, Assignee};
use folkmoot_services::members::{self, Removal};
use folkmoot_services::notices::{self, Reader};
use folkmoot_services::permissions::Operation;
use harness::site::{input, unix_time};
use serde_json::json;

use super::DuesBook;
use crate::officers_notices::StoredTitles;

const HUGO: SeatId = SeatId(2);
const HEDY: SeatId = SeatId(3);

impl DuesBook {
    async fn removal(&self) -> Removal {
        let visit = self.site.visit("Hana").await;
        let (cx, group) = visit.in_group(&self.address);
        members::pending_removal(cx, group).unwrap()
    }

    async fn propose_removal(&self) {
        let visit = self.site.visit("Hana").await;
        let proposal = self.removal().await.proposal(visit.context()).unwrap();
        let message = ExecuteMsg::Propose { proposal };
        self.site.sign("Hana", &self.address, message).await;
    }

    async fn propose(&self, title: &str, actions: serde_json::Value) {
        let message = json!({ "propose": { "proposal": { "title": title, "actions": actions } } });
        let message: ExecuteMsg = input(message);
        self.site.sign("Hana", &self.address, message).await;
    }

    /// Returns the totals for a quorum in a room and on the site.
    async fn voters(&self) -> (usize, usize) {
        let counts = self.read(|list| list.counts()).await;
        (counts.voters, counts.signed_in_voters)
    }

    async fn was_member_on(&self, seat: SeatId, day: &str) -> bool {
        let at = unix_time(&format!("{day}T12:00Z"));
        self.read(|list| list.get(seat).unwrap().was_member_at(at))
            .await
    }

    /// Returns the headlines of the notices that can be mailed to a member.
    async fn mailable(&self, name: &str) -> String {
        let visit = self.site.visit(name).await;
        let cx = visit.context();
        let reader = Reader {
            cx,
            wallet: cx.caller.wallet().unwrap(),
            texts: &StoredTitles,
            mentions: |_, _| false,
        };
        let mut all = notices::news::of_member(reader, |_| 0).await.unwrap();
        all.extend(Box::pin(notices::all(reader)).await.unwrap());
        let headlines: Vec<_> = all.into_iter().map(|notice| notice.headline).collect();
        headlines.join("\n")
    }
}

#[tokio::test]
async fn one_removal_ends_the_seats_of_several_ended_entries_and_lowers_the_sites_quorum() {
    let (club, nora) = DuesBook::with_absent_members().await;
    club.site.join_late("Hana", &club.address, "Nora").await;
    club.site.join_late("Hana", &club.address, "Walt").await;
    for member in [HUGO, nora] {
        club.change(member, json!("end")).await;
    }
    assert_eq!(club.names().await, "Hana, Hedy, Walt");
    assert_eq!(club.voters().await, (3, 5));
    assert_eq!(club.removal().await.names, ["Hugo", "Nora"]);

    club.wait_until("2026-04-10").await;
    club.propose_removal().await;
    assert!(club.removal().await.actions.is_empty());
    // Agreeing to his own removal doesn't undo Hugo's ending.
    let voters = ["Hugo", "Hana", "Hedy", "Walt"];
    let status = club.site.decide(&club.address, &voters, Choice::Yes).await;
    assert_eq!(status, Status::Executed);
    assert_eq!(club.voters().await, (3, 3));
    assert_eq!(club.debt(HUGO).await, 5_000);
    assert!(!club.was_member_on(HUGO, "2026-03-15").await);
}

#[tokio::test]
async fn an_opponent_whom_two_officers_have_ended_votes_and_is_a_member_again() {
    let (club, _) = DuesBook::with_absent_members().await;
    club.wait_until("2026-03-10").await;
    club.change(HUGO, json!("end")).await;
    club.wait_until("2026-06-10").await;
    assert_eq!(club.debt(HUGO).await, 10_000);
    club.propose_removal().await;
    assert_eq!(club.voters().await, (4, 3));
    club.propose("Sell the hut", json!([])).await;
    club.site.decide(&club.address, &["Hugo"], Choice::No).await;

    assert_eq!(club.voters().await, (5, 3));
    assert_eq!(club.debt(HUGO).await, 15_000);
    assert!(club.has_task("Hana", "Hugo is a member again").await);
    club.wait_until("2026-07-10").await;
    for (day, expected) in [
        ("2026-03-09", true),
        ("2026-05-01", false),
        ("2026-06-11", true),
    ] {
        assert_eq!(club.was_member_on(HUGO, day).await, expected, "{day}");
    }

    // His earlier ballot doesn't undo a second ending.
    club.change(HUGO, json!("end")).await;
    assert_eq!(club.voters().await, (4, 3));
}

#[tokio::test]
async fn only_the_member_himself_restores_his_membership_without_a_second_member() {
    let (club, _) = DuesBook::with_absent_members().await;
    club.change(HUGO, json!("end")).await;
    let refusal = club.ask("Hedy", HUGO, json!("restore")).await.unwrap_err();
    assert_eq!(refusal.status, 403);
    assert!(club.ask("Hana", HUGO, json!("restore")).await.unwrap());
    assert!(!club.ask("Hugo", HUGO, json!("restore")).await.unwrap());
    assert_eq!(club.names().await, "Hana, Hugo, Hedy, Nora, Walt");
    assert!(club.list_requests("Hedy").await.is_empty());
    let refusal = club.ask("Hugo", HEDY, json!("end")).await.unwrap_err();
    assert_eq!(refusal.status, 403);
}

#[tokio::test]
async fn an_ended_member_is_mailed_only_what_protects_his_vote() {
    let (club, _) = DuesBook::with_absent_members().await;
    club.change(HUGO, json!("end")).await;
    club.propose("Sell the hut", json!([])).await;
    let appointment = json!([{ "appoint": { "seat": 3, "role": "chair" } }]);
    club.propose("Keep our chair", appointment).await;
    club.propose_removal().await;
    let mail = club.mailable("Hugo").await;
    for expected in ["recorded as ended", "Keep our chair", "would remove you"] {
        assert!(mail.contains(expected), "{expected} in {mail}");
    }
    assert!(!mail.contains("hut") && !mail.contains("50"), "{mail}");
    assert!(club.mailable("Hedy").await.contains("Sell the hut"));
    assert!(!club.has_task("Hugo", "Sell the hut").await);
    assert!(club.has_task("Hugo", "Keep our chair").await);
}

#[tokio::test]
async fn an_officers_dues_stop_at_once_but_her_removal_waits_until_she_has_left_office() {
    let (club, _) = DuesBook::with_absent_members().await;
    club.change(HEDY, json!("end")).await;
    club.wait_until("2026-04-10").await;
    assert_eq!(club.debt(HEDY).await, 5_000);
    let removal = club.removal().await;
    assert_eq!((removal.actions.len(), removal.officers), (0, vec![HEDY]));
    club.resign("Hedy", "chair").await;
    let removal = club.removal().await;
    assert_eq!(removal.actions, [Action::RemoveSeat { seat: HEDY }]);
}

#[tokio::test]
async fn the_chair_ends_the_secretarys_membership_and_nobody_inherits_her_powers() {
    let (club, _) = DuesBook::with_absent_members().await;
    let hana = SeatId(1);
    assert!(club.ask("Hedy", hana, json!("end")).await.unwrap());
    club.answer_list("Hana", true).await.unwrap();
    assert_eq!(club.names().await, "Hugo, Hedy, Nora, Walt");

    for name in ["Hana", "Hugo", "Hedy"] {
        let visit = club.site.visit(name).await;
        let (cx, group) = visit.in_group(&club.address);
        assert!(!cx.may(group, Operation::KeepBooks), "{name}");
        assert!(!cx.may(group, Operation::DownloadRegister), "{name}");
        assert_eq!(threads::may_announce_to_list(cx, group), name == "Hedy");
        assert_eq!(cx.may(group, Operation::ConfirmEntry), name != "Hana");
    }
    let refusal = club.ask("Hana", HUGO, json!("end")).await.unwrap_err();
    assert_eq!(refusal.code, "membership-ended");
    assert!(!club.ask("Hana", hana, json!("restore")).await.unwrap());
    assert!(club.ask("Hana", hana, json!("end")).await.unwrap());
}

#[tokio::test]
async fn an_ended_members_task_can_be_passed_on() {
    let (club, nora) = DuesBook::with_absent_members().await;
    let pass_to = async |id, member| {
        let visit = club.site.visit("Hana").await;
        let (cx, group) = visit.in_group(&club.address);
        Box::pin(tasks::reassign(cx, group, id, Assignee::Member(member))).await
    };
    let task = NewTask {
        title: "Fix the slipway".to_owned(),
        text: String::new(),
        assignee: Assignee::Member(HUGO),
        due: None,
        amount: None,
    };
    let visit = club.site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club.address);
    let id = Box::pin(tasks::give(cx, group, task)).await.unwrap();
    assert_eq!(pass_to(id, HEDY).await.unwrap_err().status, 403);

    club.change(HUGO, json!("end")).await;
    club.change(nora, json!("end")).await;
    assert!(!club.has_task("Hugo", "Fix the slipway").await);
    assert_eq!(pass_to(id, nora).await.unwrap_err().code, "task-assignee");
    pass_to(id, HEDY).await.unwrap();
    assert!(club.has_task("Hedy", "Fix the slipway").await);
}
