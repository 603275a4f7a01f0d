//! What a joint group's host can't make the account holder's site approve.

use cosmwasm_std::coin;
use folkmoot_api::action::Action;
use folkmoot_api::books::Entry;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::msg::{ExecuteMsg, LinkSide, SeatSpec, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_protocol::links::SignedStatement;
use folkmoot_protocol::links::proxy::statement::{Body, Profile, Statement};
use folkmoot_protocol::links::proxy::vectors::TestKey;
use folkmoot_rules::{ProposalId, Rule, SeatId, Seconds, Signal, UpstreamBallot};
use folkmoot_services::trust::funds::{Approval, Cause, Funds};
use folkmoot_services::trust::items::{Decision, DecisionVoter, Roster, RosterSeat, Transfer};
use folkmoot_services::trust::recount::{OwnVote, confirm};
use folkmoot_services::trust::roster::Established;
use serde_json::json;

use super::{decision, partner_vote, roster};

pub(super) const OWN: &str = "wasm1dairy";
pub(super) const NOW: u64 = 1_800_000_000;
pub(super) const FARM: usize = 1;

pub(super) fn established() -> Established {
    Established::first(OWN, &roster())
}

pub(super) fn passes(known: &Established, decision: &Decision) -> bool {
    confirm(known, decision, &[], NOW).is_ok()
}

/// Signs a statement on the farm's link with the key of this name.
pub(super) fn signed_by(key: &str, statement: &str) -> SignedStatement {
    let file = partner_vote();
    let mut signed = SignedStatement {
        statement: statement.to_owned(),
        ..file.vote
    };
    let text = signed.signed_text(&file.terms.link_id().unwrap(), &file.terms.lower.proxy);
    signed.signatures = vec![TestKey::new(key).unwrap().sign(&text)];
    signed
}

pub(super) fn statement(body: Body) -> String {
    let statement = Statement {
        number: 5,
        previous: None,
        time: NOW,
        height: 1,
        reply_to: None,
        body,
    };
    json!(statement).to_string()
}

fn with_farm_vote_by(key: &str) -> Decision {
    let mut decision = decision();
    let evidence = decision.voters[FARM].signed.as_mut().unwrap();
    evidence.signed = signed_by(key, &evidence.signed.statement);
    decision
}

/// Only the bakery, for which the joint group's host speaks, has voted.
pub(super) fn without_farm_vote() -> Decision {
    let mut decision = decision();
    decision.voters[FARM].signed = None;
    decision
}

/// The dairy's vote on the decision in the vectors.
pub(super) fn own_vote(signal: Signal) -> OwnVote {
    let vote = partner_vote().check_signature().unwrap();
    OwnVote {
        content_hash: vote.content_hash,
        deadline: Some(vote.deadline),
        is_fallback: false,
        depth: 1,
        opened_at: NOW,
        members: 10,
        ballot: Some(UpstreamBallot::Signal(signal)),
    }
}

fn after(change: impl FnOnce(&mut Roster)) -> Established {
    let mut later = roster();
    change(&mut later);
    let mut known = established();
    known.update(&later, NOW - 10);
    known
}

#[test]
fn the_joint_host_cannot_vote_for_another_group() {
    let known = established();
    assert!(passes(&known, &decision()));
    assert!(!passes(&known, &without_farm_vote()));
    assert!(!passes(&known, &with_farm_vote_by("market")));

    let mut for_the_holder = without_farm_vote();
    for_the_holder.voters[2].cast = for_the_holder.voters[0].cast.clone();
    assert!(!passes(&known, &for_the_holder));

    let mut other_amount = decision();
    other_amount.content.actions[0] = Action::Spend {
        to: "wasm1supplier".to_owned(),
        amount: vec![coin(900_000, "books~EUR")],
        cycle: None,
    };
    assert!(!passes(&known, &other_amount));
    let other_number = Decision {
        proposal: ProposalId(8),
        ..decision()
    };
    assert!(!passes(&known, &other_number));

    let with_own_yes = confirm(&known, &without_farm_vote(), &[own_vote(Signal::Yes)], NOW);
    assert_eq!(with_own_yes, Ok(()));
    let own_no = own_vote(Signal::No);
    let asked_again = [OwnVote {
        deadline: own_no.deadline.map(|deadline| deadline + 1),
        ..own_no
    }];
    assert!(
        confirm(&known, &decision(), &asked_again, NOW).is_err(),
        "an old yes is reused"
    );
}

#[test]
fn the_joint_host_cannot_change_the_rules_the_partners_or_their_keys() {
    let mut alone = without_farm_vote();
    alone.voters.truncate(1);
    alone.voters[0].weight = 100;
    let easier =
        after(|roster| roster.charter = CharterSpec::simple(Rule::majority(), Seconds::days(7)));
    assert!(!passes(&easier, &alone));
    let dropped = after(|roster| {
        roster.seats[1..]
            .iter_mut()
            .for_each(|seat| seat.votes = false)
    });
    assert!(!passes(&dropped, &alone));
    let called_local = after(|roster| roster.seats[FARM].terms = None);
    assert!(!passes(&called_local, &without_farm_vote()));

    let mut known = after(|roster| {
        roster.seats.extend([4, 5].map(|seat| RosterSeat {
            seat: SeatId(seat),
            group: Some(format!("wasm1puppet{seat}")),
            ..roster.seats[0].clone()
        }));
    });
    let mut packed = without_farm_vote();
    packed.voters.extend([4, 5].map(|seat| DecisionVoter {
        seat: SeatId(seat),
        ..packed.voters[0].clone()
    }));
    assert!(!passes(&known, &packed));
    assert!(known.has_admitted("wasm1bakery") && !known.has_admitted("wasm1puppet4"));
    for seat in [4, 5] {
        let holder = Holder::Group {
            address: format!("wasm1puppet{seat}"),
            lead_time: Seconds::days(3),
        };
        let seat = SeatSpec {
            name: "Newcomer".to_owned(),
            holder,
            standing: Default::default(),
            weight: None,
        };
        known.apply(&Action::AdmitSeat { seat }, NOW);
    }
    assert!(passes(&known, &packed), "the partners admitted them");
    assert!(known.has_admitted("wasm1puppet4"));

    let new_account = TestKey::new("spare").unwrap().address;
    let replaced = after(|roster| {
        roster.seats[FARM].terms.as_mut().unwrap().lower.accounts = vec![new_account.clone()];
    });
    assert!(!passes(&replaced, &with_farm_vote_by("spare")));
    let rotation = statement(Body::Profile(Box::new(Profile {
        name: "farm".to_owned(),
        members: 12,
        lead_time: Seconds::days(3),
        accounts: vec![new_account],
        can_decide: true,
        documents: Vec::new(),
        books: None,
    })));
    for (key, is_accepted) in [("spare", false), ("farm", true)] {
        let rotated = after(|roster| roster.seats[FARM].changes = vec![signed_by(key, &rotation)]);
        assert_eq!(passes(&rotated, &with_farm_vote_by("spare")), is_accepted);
    }
    let sender = LinkSide::Below;
    let farewell = statement(Body::Message(Box::new(ExecuteMsg::Unlink { sender })));
    for (key, has_left) in [("market", false), ("farm", true)] {
        let known = after(|roster| roster.seats[FARM].changes = vec![signed_by(key, &farewell)]);
        assert_eq!(known.partners[FARM].has_left, has_left);
    }
}

#[test]
fn the_joint_host_cannot_vote_for_its_seats_that_have_no_vote() {
    let seat = SeatId(1);
    let change = |standing| Action::ChangeSeat {
        seat,
        revision: 0,
        name: None,
        standing: Some(standing),
        holder: None,
        weight: None,
    };
    let mut known = established();
    known.apply(&change(Standing::Observer), NOW - 20);
    known.update(&roster(), NOW - 10);
    assert!(!passes(&known, &decision()));
    known.apply(&change(Standing::Core), NOW - 5);
    assert!(passes(&known, &decision()));
    known.apply(&Action::RemoveSeat { seat }, NOW - 5);
    known.update(&roster(), NOW - 1);
    assert!(!passes(&known, &decision()), "it was expelled");

    let mut first = roster();
    first.seats[0].votes = false;
    let mut known = Established::first(OWN, &first);
    assert!(!passes(&known, &decision()));
    known.apply(&decision().content.actions[0], NOW - 20);
    known.update(&roster(), NOW - 10);
    assert!(!passes(&known, &decision()), "no decision gave it a vote");
}

fn entry(cents: u128, reference: &str) -> Entry {
    Entry {
        amount: coin(cents, "books~EUR"),
        reference: reference.to_owned(),
        reversal: false,
    }
}

fn payment(cents: u128) -> Approval {
    Approval {
        id: cents.to_string(),
        cause: Cause::Decision(ProposalId(7)),
        payee: "wasm1supplier".to_owned(),
        amount: cents.into(),
        denom: "books~EUR".to_owned(),
    }
}

fn transfer(to: &str, cents: u128) -> Transfer {
    Transfer {
        to: to.to_owned(),
        amount: cents.into(),
    }
}

fn held() -> Funds {
    let mut funds = Funds::default();
    funds.is_holder = true;
    funds
}

/// The dairy has put in 300 and the bakery 100, although the joint group's host claims far more for the bakery.
fn funded() -> Funds {
    let mut inflated = roster();
    inflated.seats[0].paid_in = 9_000_000_u128.into();
    let mut funds = held();
    funds.update(&Established::first(OWN, &inflated));
    funds.note(EntryStep::Record, entry(300, "wasm1dairy/5/1"));
    funds.note(EntryStep::Confirm, entry(100, "wasm1bakery/9/1"));
    funds
}

#[test]
fn a_refund_needs_a_departure_and_a_share_that_the_treasurer_has_entered() {
    let mut funds = funded();
    let part = transfer("wasm1bakery", 100);
    assert_eq!(funds.refund(&established(), &part), None);
    let mut left = after(|roster| roster.seats[0].votes = false);
    assert_eq!(funds.refund(&left, &transfer("wasm1bakery", 102)), None);
    assert!(funds.refund(&left, &part).is_some());
    assert_eq!(funds.refund(&left, &transfer("wasm1bakery", 1)), None);
    left.update(&roster(), NOW - 5);
    assert!(!passes(&left, &decision()), "it votes after its refund");

    let mut inherited = funded();
    inherited.note(EntryStep::AcceptHandover, entry(900, "wasm1mill/3/0"));
    assert_eq!(inherited.refund(&left, &part), None);
}

#[test]
fn a_handover_needs_the_holders_departure_and_goes_to_the_largest_partner() {
    let mut funds = funded();
    let all = transfer("wasm1bakery", 100);
    let mut known = after(|roster| roster.seats[2].votes = false);
    assert_eq!(funds.hand_over(&known, &all), None);
    known.apply(&Action::RemoveSeat { seat: SeatId(3) }, NOW);
    let farm = roster().seats[FARM].group.clone().unwrap();
    for other in ["wasm1stranger", &farm] {
        assert_eq!(funds.hand_over(&known, &transfer(other, 100)), None);
    }
    let with_own_part = transfer("wasm1bakery", 400);
    assert_eq!(funds.hand_over(&known, &with_own_part), None);
    assert!(funds.refund(&known, &transfer(OWN, 0)).is_some());
    assert_eq!(funds.hand_over(&known, &with_own_part), None);
    assert!(funds.hand_over(&known, &all).is_some());
}

#[test]
fn a_refund_that_is_too_small_enlarges_no_other() {
    let mut funds = funded();
    let mut known = after(|roster| {
        roster.seats[0].votes = false;
        roster.seats[2].votes = false;
    });
    let nothing = transfer(OWN, 0);
    assert_eq!(
        funds.refund(&known, &nothing),
        None,
        "the holder never left"
    );
    known.has_own_left = true;
    assert!(funds.refund(&known, &nothing).is_some());
    assert_eq!(funds.refund(&known, &transfer("wasm1bakery", 400)), None);
    assert!(
        funds
            .refund(&known, &transfer("wasm1bakery", 100))
            .is_some()
    );
}

#[test]
fn an_approval_covers_only_the_currency_that_the_treasurer_has_entered() {
    let mut funds = funded();
    funds.request(Approval {
        denom: "books~JPY".to_owned(),
        ..payment(400)
    });
    let in_yen = Entry {
        amount: coin(900, "books~JPY"),
        ..entry(900, "A gift")
    };
    funds.note(EntryStep::Confirm, in_yen);
    funds.request(payment(401));
    assert_eq!(funds.release(), []);
    assert!(payment(400).covers(400_u128.into(), Some("books~EUR")));
    assert!(!payment(400).covers(400_u128.into(), Some("books~GBP")));
}

#[test]
fn the_account_holder_never_pays_more_than_its_treasurer_has_seen_arrive() {
    let mut funds = held();
    funds.note(EntryStep::Record, entry(300, "wasm1dairy/5/1"));
    funds.note(EntryStep::Confirm, entry(100, "wasm1bakery/9/1"));
    funds.note(EntryStep::Confirm, entry(100, "wasm1bakery/9/1"));
    funds.note(EntryStep::Record, entry(900, "A mistake"));
    funds.note(EntryStep::Discard, entry(900, "A mistake"));
    funds.request(payment(401));
    assert_eq!(funds.release(), []);
    funds.note(EntryStep::Record, entry(201, "Cake sale"));
    assert_eq!(funds.release(), [payment(401)]);

    let mut not_the_holder = Funds::default();
    not_the_holder.note(EntryStep::Record, entry(100, "wasm1bakery/9/1"));
    not_the_holder.request(payment(100));
    not_the_holder.is_holder = true;
    assert_eq!(
        not_the_holder.release(),
        [],
        "its share is in another group's account"
    );
}
