//! Joint books whose partners are on different sites.

use cosmwasm_std::coin;
use folkmoot_api::joint_books::{BooksTerms, EntryStep, JointBooks, ShareRequest, VentureStage};
use folkmoot_group::action::Action;
use folkmoot_group::books::Entry;
use folkmoot_group::msg::{ExecuteMsg, QueryMsg};
use folkmoot_proxy::msg::ProxyMsg;
use folkmoot_proxy::statement::{Answer, Body, Refusal};
use folkmoot_rules::Seconds;

use crate::sites::{LEAD, message, refusal};
use crate::venture::{Venture, joint_rules};
use crate::world::{Group, actions, units};

pub const EUR: &str = "books~EUR";

pub fn entry(cents: u128, reference: &str) -> Entry {
    Entry {
        amount: coin(cents, EUR),
        reference: reference.into(),
        reversal: false,
    }
}

pub fn balance(group: &Group) -> u128 {
    group.sum_of(EUR).map_or(0, |sum| units(&sum.balance))
}

pub fn books(group: &Group) -> JointBooks {
    group.ask(&QueryMsg::JointBooks {})
}

/// The bakery holds the bank account and has joined. The farm has 1,000 cents, and is asked for 300.
pub fn forming() -> Venture {
    let venture = Venture::offered(
        &joint_rules(),
        |_| {},
        |venture| {
            let shares = vec![ShareRequest::new(venture.joint.proxy.address.as_str(), 300)];
            Some(ExecuteMsg::SetVentureTerms {
                terms: BooksTerms::new(EUR, venture.bakery.address.as_str(), shares),
                agree_by: Seconds::days(30).after(venture.joint.world.now()),
            })
        },
    );
    let opening = entry(1_000, "Opening balance");
    venture.farmers[0]
        .sends(
            &venture.farm.group,
            &ExecuteMsg::RecordEntry(opening.clone()),
        )
        .ok();
    venture.farmers[1]
        .sends(&venture.farm.group, &ExecuteMsg::ConfirmEntry(opening))
        .ok();
    venture.bakery_decides(vec![
        actions::join(&venture.joint.group, LEAD),
        Action::appoint(1),
    ]);
    refresh(&venture);
    venture
}

fn refresh(venture: &Venture) {
    venture.joint.run(&ProxyMsg::Refresh {}).ok();
    venture.sync();
}

pub fn share(venture: &Venture, cents: u128) -> Action {
    Action::PayShare {
        group: venture.farm.proxy.address.to_string(),
        amount: coin(cents, EUR),
    }
}

pub fn joining(venture: &Venture) -> Vec<Action> {
    vec![
        actions::join(&venture.farm.proxy, LEAD),
        share(venture, 300),
    ]
}

fn farm_enters(venture: &Venture, step: EntryStep, entry: &Entry) {
    let path = vec![venture.farm.proxy.address.to_string()];
    venture.farmers[0]
        .sends(
            &venture.farm.group,
            &ExecuteMsg::JointEntry {
                path,
                step,
                entry: entry.clone(),
            },
        )
        .ok();
    venture.sync();
}

fn bakery_confirms(venture: &Venture, entry: &Entry) -> crate::world::Attempt {
    let path = vec![venture.joint.group.address.to_string()];
    let msg = ExecuteMsg::JointEntry {
        path,
        step: EntryStep::Confirm,
        entry: entry.clone(),
    };
    venture.bakers[0].sends(&venture.bakery, &msg)
}

#[test]
fn a_share_crosses_and_only_another_partner_confirms_it() {
    let venture = forming();
    let Venture { joint, farm, .. } = &venture;
    venture.farm_decides(joining(&venture));
    venture.sync();
    refresh(&venture);
    let seen_by_farm = books(&farm.proxy);
    assert_eq!(seen_by_farm.stage, VentureStage::Running {});
    assert_eq!(seen_by_farm.due[0].group, farm.group.address.as_str());
    let due = &seen_by_farm.due[0].entry;
    assert!(due.reference.starts_with(joint.proxy.address.as_str()));

    farm_enters(&venture, EntryStep::Record, due);
    farm_enters(&venture, EntryStep::Confirm, due);
    assert_eq!(balance(&joint.group), 0);
    bakery_confirms(&venture, due).ok();
    assert_eq!([balance(&joint.group), balance(&farm.group)], [300, 700]);
    assert_eq!([joint.group.balance(), farm.group.balance()], [0, 0]);

    let anothers_reference = entry(1, &format!("{}/1/1", joint.proxy.address));
    let answer = farm.forge(
        joint,
        None,
        message(ExecuteMsg::PromiseShare(anothers_reference)),
    );
    assert_eq!(refusal(&answer), Some(Refusal::Invalid));
}

#[test]
fn a_share_that_is_refused_or_cancelled_goes_back_into_the_partners_books() {
    let venture = forming();
    venture.farm_decides(joining(&venture));
    venture.sync();
    // The farm's copy of the books still asks for 300.
    venture.farm_decides(vec![share(&venture, 200)]);
    assert_eq!(balance(&venture.farm.group), 500);
    venture.sync();
    assert_eq!(balance(&venture.farm.group), 700);
    venture.farm_decides(vec![actions::leave(&venture.farm.proxy)]);
    venture.sync();
    assert_eq!(balance(&venture.farm.group), 1_000);
    assert!(books(&venture.joint.group).due.is_empty());
}

#[test]
fn the_joint_host_cannot_return_a_share_that_was_paid() {
    let venture = forming();
    let Venture { joint, farm, .. } = &venture;
    venture.farm_decides(joining(&venture));
    let promise = farm.newest();
    let Some(ExecuteMsg::PromiseShare(share)) = promise.message().unwrap() else {
        panic!("{promise:?}");
    };
    venture.sync();
    let due = books(&joint.group).due.remove(0).entry;
    farm_enters(&venture, EntryStep::Record, &due);

    let give_back = || {
        let reference = share.reference.clone();
        let body = message(ExecuteMsg::ReturnShare { reference });
        joint.forge(farm, Some(promise.hash()), body)
    };
    assert_eq!(refusal(&give_back()), Some(Refusal::NotAllowed));
    let late_refusal = Body::Result(Answer::Refused {
        code: Refusal::ByGroup,
        reason: String::new(),
    });
    let statement = joint.invent(farm, Some(promise.hash()), late_refusal);
    farm.deliver(&joint.sign(&statement)).ok();
    assert_eq!(balance(&farm.group), 700);

    // The treasurer finds that the transfer never left the bank.
    let discard = ExecuteMsg::JointEntry {
        path: vec![farm.proxy.address.to_string()],
        step: EntryStep::Discard,
        entry: due,
    };
    venture.farmers[0].sends(&farm.group, &discard).ok();
    assert_eq!(balance(&farm.group), 1_000);
    assert_eq!(refusal(&give_back()), Some(Refusal::ByGroup));
    assert_eq!(balance(&farm.group), 1_000);
}

#[test]
fn a_restored_partner_doubles_no_share_or_entry() {
    let venture = forming();
    let backup = venture.farm.world.dump();
    let income = entry(50, "Cake sale");
    for is_repeat in [false, true] {
        venture.farm_decides(joining(&venture));
        venture.sync();
        farm_enters(&venture, EntryStep::Record, &income);
        assert_eq!(
            bakery_confirms(&venture, &income).outcome().is_err(),
            is_repeat
        );
        assert_eq!(
            [balance(&venture.joint.group), balance(&venture.farm.group)],
            [50, 700]
        );
        assert_eq!(books(&venture.joint.group).due.len(), 1);
        if !is_repeat {
            venture.farm.restore(&backup);
        }
    }
    venture.farm_decides(vec![actions::leave(&venture.farm.proxy)]);
    venture.sync();
    assert_eq!(balance(&venture.farm.group), 1_000);
}

#[test]
fn a_venture_is_called_off_early_if_the_partner_declines() {
    let venture = forming();
    let Venture { joint, farm, .. } = &venture;
    let proposal = venture.farmers[0].proposes(&farm.group, "Join", joining(&venture));
    let report = ProxyMsg::ReportDeclined {
        proposal: proposal.id,
    };
    let seat = joint.group.seat_of_group(&joint.proxy).seat;
    let call_off = ExecuteMsg::CallOffVenture {
        refusal: Some((seat, proposal.id)),
    };
    farm.run(&report).refused("is not a refusal");
    assert!(
        venture.bakers[0]
            .sends(&joint.group, &call_off)
            .outcome()
            .is_err()
    );
    proposal.is_voted([], &venture.farmers);
    farm.run(&report).ok();
    venture.sync();
    venture.bakers[0].sends(&joint.group, &call_off).ok();
    assert_eq!(books(&joint.group).stage, VentureStage::CalledOff {});
}
