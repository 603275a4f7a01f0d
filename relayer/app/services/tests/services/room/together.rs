//! A meeting's motions are confirmed together where one rule decides them, and none is carried out twice.

use folkmoot_api::action::Action;
use folkmoot_api::msg::ProposalSpec;
use folkmoot_api::special_rules::Topic;
use folkmoot_rules::{Choice, ProposalId, Seconds, Status};
use folkmoot_services::founding::Person;
use folkmoot_services::invitations;
use folkmoot_services::meetings::room::{self, Relation, Step};
use folkmoot_services::register::members::ListKind;
use folkmoot_services::rules::{Edit, Rulebook};
use serde_json::json;

use super::hall::{Hall, WINNERS, board_of, board_powers, spec};

impl Hall {
    pub async fn admission(&self, newcomer: &str) -> ProposalSpec {
        let person = Person {
            name: newcomer.to_owned(),
            email: format!("{newcomer}@example.org"),
            standing: Default::default(),
        };
        let list = self
            .act(2, async |cx, group| {
                invitations::propose_list_of(cx, group, vec![person], ListKind::Members, Vec::new())
                    .await
            })
            .await;
        spec(
            "Invite 1 new member",
            vec![Action::Invite(list.unwrap().spec)],
        )
    }

    /// Gives a listed member a new place with which to sign in. Member 2 sends the link.
    pub async fn invitation(&self, member: u32) -> Action {
        let number = self.number(member).await;
        let list = self
            .act(2, async |cx, group| {
                invitations::invite_members(cx, group, &[number]).await
            })
            .await;
        Action::Invite(list.unwrap().spec)
    }

    pub async fn relation(&self, id: ProposalId) -> Option<Relation> {
        let backing = self
            .act(5, async |cx, group| {
                room::backing(cx, group, group.proposal(id).unwrap()).await
            })
            .await;
        backing.unwrap().map(|backing| backing.relation)
    }

    pub async fn assert_refused_as_confirmed(&self, proposal: &ProposalSpec) {
        let checked = self
            .act(3, async |cx, group| {
                room::check_confirmation(cx, group, proposal).await
            })
            .await;
        assert_eq!(checked.unwrap_err().code, "room-result-confirmed");
    }
}

#[tokio::test]
async fn the_members_get_one_proposal_for_each_procedure() {
    let hall = Hall::new().await;
    let motions = [
        hall.payment("Roof", 600).await,
        hall.admission("Uma").await,
        hall.rule_change(&[board_of(5)]).await.unwrap(),
        hall.payment("Fence", 400).await,
        hall.admission("Vic").await,
        ProposalSpec {
            title: "A lower quorum".to_owned(),
            ..hall
                .rule_change(&[Edit::QuorumCap(Some(10))])
                .await
                .unwrap()
        },
    ];
    let sitting = hall.agree_to(motions).await;
    let mut ids = Vec::new();
    for item in 0..3 {
        let together = sitting.prepared(item).await;
        assert_eq!(together, sitting.prepared(item + 3).await);
        ids.push(sitting.confirm(item, 12).await);
        hall.assert_refused_as_confirmed(&together).await;
    }
    hall.wait_days(22).await;
    for (item, id) in ids.iter().cycle().take(6).enumerate() {
        assert_eq!(sitting.steps(item).await, [Step::Confirmed(*id)]);
        assert_eq!(hall.relation(*id).await, Some(Relation::Confirms));
    }
    let rules = hall.act(1, async |_, group| Rulebook::of(group)).await;
    assert_eq!(rules.charter.role("board").unwrap().places, 5);
    assert_eq!(rules.special.quorum_cap, Some(10));
}

#[tokio::test]
async fn the_board_confirms_each_payment_and_all_admissions_which_outlast_its_handover() {
    let hall = Hall::with_handover().await;
    let pay = Topic::pay(&hall.denom().await, 10_000, 50_000, Seconds::days(365));
    let Edit::SpecialRule(mut powers) = board_powers(vec![pay, Topic::Admit]) else {
        unreachable!();
    };
    powers.people_per_year = 5;
    hall.change_rules(&[Edit::SpecialRule(powers)]).await;
    hall.wait_days(330).await;
    let election = hall.elect(&WINNERS).await;
    let motions = [
        hall.admission("Uma").await,
        hall.payment("Paint", 80).await,
        hall.admission("Vic").await,
        hall.payment("Brushes", 20).await,
    ];
    let sitting = hall.agree_to(motions.clone()).await;
    assert_eq!(sitting.prepared(1).await, motions[1]);
    assert_eq!(sitting.prepared(3).await, motions[3]);
    let together = sitting.prepared(0).await;
    assert_eq!(together, sitting.prepared(2).await);

    election.confirm(0, 3).await;
    hall.wait_days(1).await;
    let id = hall.ask_board(together).await;
    hall.vote(id, 15..=16, Choice::Yes).await;
    hall.wait_days(6).await;
    assert_eq!(hall.holders("board").await, WINNERS);
    hall.wait_days(2).await;
    assert_eq!(sitting.steps(2).await, [Step::Confirmed(id)]);
}

#[tokio::test]
async fn a_confirmation_of_admissions_can_also_invite_a_winner_but_nobody_else() {
    let hall = Hall::overdue().await;
    let sitting = hall.meet().await;
    let election = sitting.add_election(3, &[4, 5, 30]).await;
    let admission = sitting.add(hall.admission("Uma").await.into()).await;
    for key in [election, admission] {
        let agreed = json!({ "method": "agreed" });
        sitting.enter(&key, agreed).await.unwrap();
    }
    sitting.sign().await;
    let prepared = sitting.prepared(1).await;
    for (member, relation) in [(31, None), (30, Some(Relation::Confirms))] {
        let mut proposal = prepared.clone();
        proposal.actions.push(hall.invitation(member).await);
        let id = hall.propose(proposal).await;
        assert_eq!(hall.relation(id).await, relation);
    }
}

#[tokio::test]
async fn the_results_of_a_failed_proposal_are_offered_separately() {
    let hall = Hall::new().await;
    let motions = [
        hall.payment("Roof", 600).await,
        hall.payment("Fence", 400).await,
    ];
    let sitting = hall.agree_to(motions.clone()).await;
    let id = sitting.confirm(0, 3).await;
    hall.wait_days(8).await;
    for (item, motion) in motions.into_iter().enumerate() {
        let steps = [Step::Failed(id), Step::Ready(motion)];
        assert_eq!(sitting.steps(item).await, steps);
    }
}

#[tokio::test]
async fn a_payment_that_the_group_cannot_afford_yet_holds_up_no_other() {
    let hall = Hall::new().await;
    let motions = [
        hall.payment("Fence", 400).await,
        hall.payment("Roof", 700).await,
    ];
    let sitting = hall.agree_to(motions.clone()).await;
    assert_eq!(sitting.prepared(0).await, motions[0]);
    assert_eq!(sitting.prepared(1).await, motions[1]);
}

#[tokio::test]
async fn rule_changes_that_conflict_are_confirmed_separately() {
    let hall = Hall::new().await;
    let first = hall.rule_change(&[board_of(5)]).await.unwrap();
    let second = ProposalSpec {
        title: "A still larger board".to_owned(),
        ..hall.rule_change(&[board_of(7)]).await.unwrap()
    };
    let sitting = hall.agree_to([first.clone(), second.clone()]).await;
    assert_eq!(sitting.prepared(0).await, first);
    assert_eq!(sitting.prepared(1).await, second);
}

#[tokio::test]
async fn a_payment_is_confirmed_once_and_a_new_request_for_it_says_so() {
    let hall = Hall::new().await;
    let sitting = hall.agree_to([hall.payment("Roof", 400).await]).await;
    let second_tab = sitting.prepared(0).await;
    let id = sitting.confirm(0, 1).await;
    hall.assert_refused_as_confirmed(&second_tab).await;
    hall.vote(id, 2..=12, Choice::Yes).await;
    assert_eq!(hall.status(id).await, Status::Executed);
    hall.assert_refused_as_confirmed(&second_tab).await;

    for (title, dollars, relation) in [
        ("Roof", 400, Some(Relation::Repeats)),
        ("Tiles", 400, Some(Relation::Repeats)),
        ("roof", 390, Some(Relation::Repeats)),
        ("Tiles", 390, None),
    ] {
        let request = hall.propose(hall.payment(title, dollars).await).await;
        assert_eq!(hall.relation(request).await, relation, "{title}, {dollars}");
    }
}

#[tokio::test]
async fn a_request_with_a_results_title_payee_and_amount_takes_the_place_of_its_confirmation() {
    let hall = Hall::new().await;
    let sitting = hall.agree_to([hall.payment("Mower", 700).await]).await;
    let stale = sitting.prepared(0).await;
    hall.pass(hall.payment("Mower", 700).await).await;
    let id = hall.latest().await;
    assert_eq!(sitting.steps(0).await, [Step::Confirmed(id)]);
    assert_eq!(hall.relation(id).await, Some(Relation::Replaces));
    assert_eq!(hall.notices(3, "todo/room").await, []);
    hall.assert_refused_as_confirmed(&stale).await;
}

#[tokio::test]
async fn two_meetings_that_pass_the_same_bill_each_keep_their_own_confirmation() {
    let hall = Hall::new().await;
    let first = hall.agree_to([hall.payment("Rent", 700).await]).await;
    let second = hall.agree_to([hall.payment("Rent", 700).await]).await;
    let id = first.confirm(0, 1).await;
    assert_eq!(first.steps(0).await, [Step::Confirming(id)]);
    let next = second.confirm(0, 1).await;
    assert_eq!(second.steps(0).await, [Step::Confirming(next)]);
}

#[tokio::test]
async fn a_rejected_payment_that_returns_with_another_amount_shows_the_rooms_result() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    let key = sitting.add(hall.payment("Gazebo", 300).await.into()).await;
    let lost = json!({ "yes": 4, "no": 16 });
    sitting.enter(&key, lost).await.unwrap();
    sitting.sign().await;
    for dollars in [299, 298] {
        let id = hall.propose(hall.payment("Gazebo", dollars).await).await;
        let relation = Relation::Other(Step::Contradicted(id));
        assert_eq!(hall.relation(id).await, Some(relation));
    }
}
