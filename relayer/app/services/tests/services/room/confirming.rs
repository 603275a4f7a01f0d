//! Minutes give no power: each result takes the vote that it would take without them.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::document::{DocumentKind, DocumentSpec};
use folkmoot_api::msg::{ProposalSpec, SeatSpec, Standing, Text};
use folkmoot_api::wallet::Holder;
use folkmoot_rules::{Choice, Status};
use folkmoot_services::books;
use folkmoot_services::meetings::room::{self, Outcome, Relation, Step};
use folkmoot_services::rules::Edit;
use harness::site::input;

use harness::keys::Passkey;
use serde_json::json;
use sha2::{Digest, Sha256};

use super::hall::{Hall, WINNERS, spec};

const ACCOUNT_VOTE: &str = "A member has objected to this account. Before you vote, look at its details under Money, on the page of the group's bank account.";

fn admission() -> ProposalSpec {
    let seat = SeatSpec {
        name: "Newcomer".to_owned(),
        holder: Holder::person(vec![Passkey::of("Newcomer").wallet()]),
        standing: Standing::Core,
        weight: None,
    };
    spec("Admit a newcomer", vec![Action::AdmitSeat { seat }])
}

async fn payment_rules_and_admission(hall: &Hall) -> [ProposalSpec; 3] {
    let rules = hall.rule_change(&[Edit::QuorumCap(Some(10))]).await;
    [
        hall.payment("Roof", 1_000).await,
        rules.unwrap(),
        admission(),
    ]
}

#[tokio::test]
async fn false_minutes_and_three_voters_take_no_money_change_no_rule_and_admit_nobody() {
    let hall = Hall::with_option().await;
    let sitting = hall
        .agree_to(payment_rules_and_admission(&hall).await)
        .await;
    let mut proposals = Vec::new();
    for item in 0..3 {
        proposals.push(sitting.confirm(item, 3).await);
    }
    hall.wait_days(22).await;
    for id in proposals {
        assert_eq!(hall.status(id).await, Status::NoQuorum);
    }
}

#[tokio::test]
async fn nine_confirm_a_payment_a_rule_change_and_an_admission() {
    let hall = Hall::new().await;
    let before = hall.latest().await;
    let sitting = hall
        .agree_to(payment_rules_and_admission(&hall).await)
        .await;
    assert_eq!(hall.latest().await, before);
    assert_eq!(hall.notices(1, "room-confirm").await.len(), 3);
    let payment = sitting.confirm(0, 9).await;
    let rules = sitting.confirm(1, 9).await;
    let admission = sitting.confirm(2, 9).await;
    hall.wait_days(8).await;
    assert_eq!(sitting.steps(0).await, [Step::Confirmed(payment)]);
    assert_eq!(sitting.steps(1).await, [Step::Confirming(rules)]);
    assert_eq!(sitting.steps(2).await, [Step::Confirmed(admission)]);
    assert_eq!(hall.notices(1, "room-waiting").await.len(), 1);
    hall.wait_days(14).await;
    assert_eq!(sitting.steps(1).await, [Step::Confirmed(rules)]);
    assert_eq!(hall.notices(1, "todo/room").await, []);
}

#[tokio::test]
async fn a_lost_payment_gets_no_proposal_and_its_supporters_lack_a_quorum() {
    let hall = Hall::new().await;
    let before = hall.latest().await;
    let sitting = hall.meet().await;
    let key = sitting
        .add(hall.payment("Freezer", 4_000).await.into())
        .await;
    sitting
        .enter(&key, json!({ "yes": 4, "no": 16 }))
        .await
        .unwrap();
    sitting.sign().await;
    assert_eq!(
        sitting.show().await.questions[0].decision.outcome,
        Outcome::Lost
    );
    assert_eq!(sitting.steps(0).await, []);
    assert_eq!(hall.latest().await, before);
    let results = hall.notices(12, "results/").await;
    assert!(
        results[0].mail.facts[0].ends_with("Lost. For: 4, Against: 16."),
        "{results:?}"
    );

    hall.propose(hall.payment("Ice", 40).await).await;
    assert_eq!(sitting.steps(0).await, []);
    let again = hall.payment("Cold storage", 4_000).await;
    let again = hall.propose(again).await;
    assert_eq!(sitting.steps(0).await, [Step::Contradicted(again)]);
    hall.vote(again, 1..=4, Choice::Yes).await;
    hall.vote(again, 5..=6, Choice::No).await;
    hall.wait_days(8).await;
    assert_eq!(hall.status(again).await, Status::NoQuorum);
}

#[tokio::test]
async fn a_true_result_that_seven_confirm_fails_and_stays_a_task() {
    let hall = Hall::new().await;
    let [payment, rules, _] = payment_rules_and_admission(&hall).await;
    let sitting = hall.agree_to([payment.clone(), rules.clone()]).await;
    assert_eq!(hall.notices(12, "room-confirm").await, []);
    let first = sitting.confirm(0, 7).await;
    let second = sitting.confirm(1, 7).await;
    hall.vote(second, 8..=11, Choice::No).await;
    hall.wait_days(22).await;
    assert_eq!(
        sitting.steps(0).await,
        [Step::Failed(first), Step::Ready(payment)]
    );
    assert_eq!(
        sitting.steps(1).await,
        [Step::Failed(second), Step::Ready(rules)]
    );
    assert_eq!(hall.notices(12, "room-confirm").await.len(), 2);

    let key = sitting.show().await.questions.remove(1).decision.item.key;
    let set_aside = async |member| {
        hall.act(member, async |cx, group| {
            room::set_aside(cx, group, sitting.id, &key).await
        })
        .await
    };
    assert_eq!(set_aside(12).await.unwrap_err().code, "room-officers-only");
    set_aside(3).await.unwrap();
    assert_eq!(hall.notices(12, "room-confirm").await.len(), 1);
}

#[tokio::test]
async fn only_one_proposal_with_the_amended_actions_is_the_meetings() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    let original = hall.payment("Roof", 800).await;
    let key = sitting.add(original.clone().into()).await;
    let amount = Coin::new(50_000_u32, hall.denom().await);
    sitting
        .enter(&key, json!({ "method": "agreed", "amount": amount }))
        .await
        .unwrap();
    sitting.sign().await;
    let amended = sitting.prepared(0).await;
    let id = hall.propose(original).await;
    assert_eq!(hall.relation(id).await, Some(Relation::Repeats));
    assert_eq!(sitting.steps(0).await, [Step::Ready(amended.clone())]);
    hall.wait_days(8).await;
    let id = hall.propose(amended).await;
    assert_eq!(hall.relation(id).await, Some(Relation::Confirms));
}

#[tokio::test]
async fn minutes_finish_only_a_statement_that_nothing_acts_on() {
    let hall = Hall::new().await;
    let agreement = ProposalSpec {
        text: Text::Linked {
            uri: "https://example.org/terms".to_owned(),
            sha256: [7; 32].into(),
        },
        ..spec("Share the van", Vec::new())
    };
    let account = ProposalSpec {
        text: Text::Stored(ACCOUNT_VOTE.to_owned()),
        ..spec("Change the bank account", Vec::new())
    };
    let document = DocumentSpec {
        kind: DocumentKind::Purpose,
        title: "Purpose".to_owned(),
        uri: "https://example.org/purpose".to_owned(),
        sha256: Sha256::digest("We mend things.").to_vec().into(),
        answers: Vec::new(),
    };
    let purpose = ProposalSpec {
        text: Text::Stored("We mend things.".to_owned()),
        ..spec("Our purpose", vec![Action::AdoptDocument(document.into())])
    };
    let sitting = hall
        .agree_to([
            spec("Open on Sundays", Vec::new()),
            agreement,
            account,
            purpose,
        ])
        .await;
    assert_eq!(sitting.steps(0).await, [Step::Finished]);
    for item in 1..=3 {
        let id = sitting.confirm(item, 1).await;
        assert_eq!(sitting.steps(item).await, [Step::Confirming(id)]);
    }
}

#[tokio::test]
async fn new_dues_are_a_task_until_the_treasurer_enters_them() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    let amount = Coin::new(4_500_u32, hall.denom().await);
    let dues = json!({ "amount": amount, "every": "year", "first_day": "2027-01-01" });
    let key = sitting
        .add(input(
            json!({ "title": "Dues", "matter": { "dues": dues } }),
        ))
        .await;
    sitting
        .enter(&key, json!({ "yes": 15, "no": 5 }))
        .await
        .unwrap();
    sitting.sign().await;
    assert!(!hall.act(1, books::has_dues).await.unwrap());
    let task = hall.notices(1, "room-dues").await.remove(0);
    assert!(task.path.contains("dues-amount=45"), "{task:?}");
    let rate = json!({ "amount": 4_500, "every": "year", "first_day": "2027-01-01" });
    hall.act(1, async |cx, group| {
        books::set_dues(cx, group, input(json!({ "rate": rate })))
            .await
            .unwrap()
    })
    .await;
    assert_eq!(sitting.steps(0).await, [Step::Finished]);
    assert_eq!(hall.notices(1, "todo/room").await, []);
}

#[tokio::test]
async fn a_payment_that_the_old_board_ignored_is_offered_again_to_the_new_board() {
    let hall = Hall::overdue().await;
    let sitting = hall.agree_to([hall.payment("Paint", 80).await]).await;
    let ignored = hall.ask_board(sitting.prepared(0).await).await;
    hall.elect(&WINNERS).await.confirm(0, 3).await;
    hall.wait_days(7).await;
    assert_eq!(sitting.steps(0).await[0], Step::Failed(ignored));
    let again = hall.ask_board(sitting.prepared(0).await).await;
    hall.vote(again, 4..=6, Choice::Yes).await;
    assert_eq!(sitting.steps(0).await, [Step::Confirmed(again)]);
}

#[tokio::test]
async fn dues_that_were_set_before_the_meeting_do_not_finish_its_decision() {
    let hall = Hall::new().await;
    let set_dues = async |amount: u64, first_day: &str| {
        let rate = json!({ "amount": amount, "every": "year", "first_day": first_day });
        hall.act(1, async |cx, group| {
            let new = input(json!({ "rate": rate }));
            books::set_dues(cx, group, new).await.unwrap()
        })
        .await
    };
    set_dues(3_000, "2027-06-01").await;
    let sitting = hall.meet().await;
    let amount = Coin::new(4_500_u32, hall.denom().await);
    let dues = json!({ "amount": amount, "every": "year", "first_day": "2027-01-01" });
    let question = json!({ "title": "Dues", "matter": { "dues": dues } });
    let key = sitting.add(input(question)).await;
    let agreed = json!({ "method": "agreed" });
    sitting.enter(&key, agreed).await.unwrap();
    sitting.sign().await;
    assert_eq!(sitting.steps(0).await, [Step::SetDues]);
    set_dues(5_000, "2027-02-01").await;
    assert_eq!(sitting.steps(0).await, [Step::Finished]);
}
