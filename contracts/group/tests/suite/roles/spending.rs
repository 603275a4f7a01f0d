//! Allowances, which a role's holders can spend without a vote.

use cosmwasm_std::coin;
use folkmoot_group::charter::Role;
use folkmoot_group::msg::{AllowanceSpendView, ExecuteMsg, QueryMsg};
use folkmoot_rules::Seconds;

use super::Trio;
use crate::world::roles::{allowance, appoint, role};
use crate::world::{DENOM, charter};

const MONTH: Seconds = Seconds::days(30);

fn trio() -> Trio {
    let cook = Role {
        places: 2,
        allowance: allowance(100, MONTH),
        ..role("cook")
    };
    let trio = Trio::with(&charter().role(cook).role(role("scribe")));
    trio.group.receives(1_000);
    trio.group.decides(
        &trio.everybody(),
        "Ann and Ben cook, Cleo writes",
        vec![appoint(1, "cook"), appoint(2, "cook"), appoint(3, "scribe")],
    );
    trio
}

fn spends(trio: &Trio) -> Vec<AllowanceSpendView> {
    trio.group.ask(&QueryMsg::AllowanceSpends {
        role: "cook".into(),
        start_after: None,
        limit: None,
    })
}

/// The limit applies to all holders together in each period, and a query shows what is left.
#[test]
fn holders_spend_up_to_the_allowance_together() {
    let trio = trio();
    let (group, grocer) = (&trio.group, trio.world.account("grocer"));
    assert_eq!(group.role("cook").allowance.unwrap().until, None);
    let start = trio.world.now();
    trio.ann.spends(group, "cook", &grocer, 60).ok();
    trio.ben
        .spends(group, "cook", &grocer, 41)
        .refused(&format!(
            "role 'cook' may spend 40{DENOM} until {} (unix seconds), not 41{DENOM}",
            start + MONTH.0
        ));
    trio.ben.spends(group, "cook", &grocer, 40).ok();
    trio.ann
        .spends(group, "cook", &grocer, 1)
        .refused("may spend 0ustake");
    assert_eq!((trio.world.balance(&grocer), group.balance()), (100, 900));
    assert_eq!(group.treasury(), (900, 1_000, 100));
    let told: Vec<(u64, u32, String)> = spends(&trio)
        .into_iter()
        .map(|one| (one.number, one.seat.0, one.reason))
        .collect();
    let soup = || "soup for all".to_owned();
    assert_eq!(told, [(1, 1, soup()), (2, 2, soup())]);
}

/// Periods run back to back from the first payment, and any unused amount lapses.
#[test]
fn an_allowance_resets_each_period() {
    let trio = trio();
    let (group, grocer) = (&trio.group, trio.world.account("grocer"));
    let start = trio.world.now();
    trio.ann.spends(group, "cook", &grocer, 60).ok();
    trio.world.advance_to(start + MONTH.0 - 1);
    trio.ann
        .spends(group, "cook", &grocer, 60)
        .refused("may spend 40");
    trio.world.advance_to(start + MONTH.0);
    trio.ann.spends(group, "cook", &grocer, 100).ok();
    // The third period passed unused, and the fourth ends on schedule.
    trio.world.advance_to(start + 3 * MONTH.0 + 5);
    let left = group.role("cook").allowance.unwrap();
    assert_eq!(left.left, coin(100, DENOM));
    assert_eq!(left.until, Some(start + 4 * MONTH.0));
}

/// A payment needs a holder, a role with an allowance, the right denomination and a reason. A relayer's account can't
/// spend.
#[test]
fn only_a_holder_can_spend_an_allowance() {
    let trio = trio();
    let (group, grocer) = (&trio.group, trio.world.account("grocer"));
    let relayer = trio.world.cosmos("a relayer");
    relayer
        .spends(group, "cook", &grocer, 5)
        .refused("holds no seat in this group");
    trio.cleo
        .spends(group, "cook", &grocer, 5)
        .refused("seat 3 does not hold role 'cook'");
    trio.cleo
        .spends(group, "scribe", &grocer, 5)
        .refused("role 'scribe' has no allowance");
    trio.ann
        .spends(group, "nobody", &grocer, 5)
        .refused("no role 'nobody'");
    trio.ann
        .spends(group, "cook", &grocer, 0)
        .refused("not 0ustake");
    let pay = |amount, reason: &str| ExecuteMsg::SpendAllowance {
        role: "cook".into(),
        to: grocer.to_string(),
        amount,
        reason: reason.into(),
    };
    trio.ann
        .sends(group, &pay(coin(5, "ugold"), "soup"))
        .refused("not 5ugold");
    trio.ann
        .sends(group, &pay(coin(5, DENOM), ""))
        .refused("a reason has 1 to 1000 bytes, not 0");
    trio.ann.resigns(group, "cook").ok();
    trio.ann
        .spends(group, "cook", &grocer, 5)
        .refused("seat 1 does not hold role 'cook'");
    assert_eq!(spends(&trio), []);
}

/// Changing the holder doesn't reset the allowance.
#[test]
fn a_change_of_holder_does_not_reset_the_allowance() {
    let trio = trio();
    let (group, grocer) = (&trio.group, trio.world.account("grocer"));
    trio.ann.spends(group, "cook", &grocer, 90).ok();
    trio.ann.resigns(group, "cook").ok();
    group.decides(&trio.everybody(), "Cleo cooks", vec![appoint(3, "cook")]);
    trio.cleo
        .spends(group, "cook", &grocer, 11)
        .refused("may spend 10ustake");
    trio.cleo.spends(group, "cook", &grocer, 10).ok();
}

/// A payment that exceeds the common fund fails, and doesn't count against the allowance.
#[test]
fn an_allowance_payment_cannot_exceed_the_common_fund() {
    let trio = trio();
    let (group, grocer) = (&trio.group, trio.world.account("grocer"));
    group.decides(
        &trio.everybody(),
        "All of it",
        vec![crate::world::actions::spend(&trio.dan.address, 950)],
    );
    assert!(
        trio.ann
            .spends(group, "cook", &grocer, 60)
            .outcome()
            .is_err()
    );
    assert_eq!(spends(&trio), []);
    assert_eq!(group.role("cook").allowance.unwrap().left, coin(100, DENOM));
    trio.ann.spends(group, "cook", &grocer, 50).ok();
    assert_eq!(group.balance(), 0);
}
