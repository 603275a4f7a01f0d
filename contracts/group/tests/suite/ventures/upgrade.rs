//! Ventures that began on contract 0.4.1.
//!
//! `ventures-0.4.1.json` has the storage that release 0.1.1 wrote for each story below, in Base64. It also has the balance,
//! and the refund that this release paid to each club that left next. The tests replay a story to set up the clubs, and
//! then replace the venture's storage.

use cosmwasm_std::{Binary, WasmMsg};
use serde_json::Value;

use super::*;

fn unequal_top_up() -> Venture {
    let venture = Venture::funded(&[400, 200, 100]);
    venture.decides(vec![venture.pay_caterer(500)]);
    let shares = venture.terms(&[200, 100, 50]).shares;
    venture.decides(vec![Action::RequestShares {
        denom: USD.into(),
        shares,
    }]);
    venture.clubs[0].decides(vec![pay_share(&venture.group, 200)]);
    venture.confirms_shares();
    venture.clubs[1].decides(vec![pay_share(&venture.group, 100)]);
    venture.passes(vec![venture.pay_caterer(70)]);
    venture
}

fn income_before_any_share() -> Venture {
    let venture = Venture::forming(&[400, 200]).agreed(&[400, 200]);
    venture.receives(&income(5_000, "Grant"));
    venture
}

fn share_of_a_former_partner() -> Venture {
    let venture = Venture::forming(&[400, 200]).agreed(&[400, 200]);
    venture.receives(&venture.books().due[0].entry);
    venture.clubs[1]
        .enters(&venture.group, Record, &venture.books().due[0].entry)
        .ok();
    venture.clubs[1].leaves(&venture.group);
    venture
}

fn closed_before_a_payment() -> Venture {
    let venture = Venture::funded(&[400, 200]);
    venture.passes(vec![venture.pay_caterer(90)]);
    venture.decides(vec![Action::CloseVenture {}]);
    venture
}

fn released(story: &str) -> Value {
    serde_json::from_str::<Value>(include_str!("ventures-0.4.1.json")).unwrap()[story].take()
}

fn upgraded(venture: Venture, story: &str) -> Venture {
    let released = released(story);
    let address = &venture.group.address;
    venture.world.app(|app| {
        let replayed = app.dump_wasm_raw(address);
        let mut storage = app.contract_storage_mut(address);
        for (key, _) in replayed {
            storage.remove(&key);
        }
        for (key, value) in released["storage"].as_object().unwrap() {
            let bytes = |text| Binary::from_base64(text).unwrap();
            storage.set(&bytes(key.as_str()), &bytes(value.as_str().unwrap()));
        }
    });
    let migrate = WasmMsg::Migrate {
        contract_addr: address.into(),
        new_code_id: venture.world.code(),
        msg: b"{}".into(),
    };
    venture.world.attempt_msg(address, migrate.into()).ok();
    assert!(venture.waits(0).is_empty());
    assert_eq!(released["balance"], balance(&venture.group) as u64);
    venture
}

#[test]
fn the_upgrade_changes_no_refund() {
    for club in 0..3 {
        let venture = upgraded(unequal_top_up(), "unequal_top_up");
        venture.loses(club);
        let refunds = venture.refunds(&venture.group.newest().execution().ok().events);
        assert_eq!(
            released("unequal_top_up")["refunds"][club],
            refunds[club] as u64
        );
    }
    for club in 0..2 {
        let venture = upgraded(income_before_any_share(), "income_before_any_share");
        assert_eq!(
            released("income_before_any_share")["refunds"][club],
            venture.loses(club)[club] as u64
        );
        assert_eq!(balance(&venture.clubs[club].group), OPENING_BALANCE);
    }
}

#[test]
fn money_after_the_upgrade_follows_the_accounts() {
    let venture = upgraded(unequal_top_up(), "unequal_top_up");
    assert_eq!(venture.parts(), [220, 173, 37]);
    venture.clubs[2].decides(vec![pay_share(&venture.group, 50)]);
    venture.confirms_shares();
    venture.receives(&income(1_000, "Tickets"));
    assert_eq!(venture.parts(), [820, 473, 187]);
}

#[test]
fn a_former_partners_waiting_share_is_still_paid_back() {
    let venture = upgraded(share_of_a_former_partner(), "share_of_a_former_partner");
    let confirmed = venture
        .enters(0, Confirm, &venture.books().due[0].entry)
        .ok();
    assert_eq!(venture.refunds(&confirmed.events), [0, 200]);
    assert_eq!(venture.parts(), [400]);
}

#[test]
fn books_that_closed_earlier_make_their_payment_or_share_its_money() {
    for is_made in [true, false] {
        let venture = upgraded(closed_before_a_payment(), "closed_before_a_payment");
        if is_made {
            venture.group.proposal(1_u64).executes();
        } else {
            assert_eq!(venture.refunds(&venture.waits(120)), [60, 30]);
        }
        assert_eq!(balance(&venture.group), 0);
        assert_eq!(
            venture.refunds(&venture.receives(&income(30, "Deposit"))),
            [20, 10]
        );
    }
}

#[test]
fn a_share_from_before_the_upgrade_can_bounce() {
    let shares = [400, 200, 100];
    let founding = Venture::forming(&shares).agreed(&shares).books();
    let reference = &founding.due[2].entry.reference;
    let venture = upgraded(unequal_top_up(), "unequal_top_up");
    for (entry, unpaid) in [(charge(100, reference), 100), (income(100, reference), 0)] {
        venture.receives(&entry);
        assert_eq!(
            venture.books().unpaid(&venture.clubs[2].address()).u128(),
            unpaid
        );
        assert_eq!(venture.parts(), [220, 173, 37]);
    }
}
