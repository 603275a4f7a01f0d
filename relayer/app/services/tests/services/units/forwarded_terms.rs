//! The actions that another site's report may propose.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_services::internal::fit_terms;

#[test]
fn a_report_can_pay_only_the_agreed_share_once() {
    let share = Coin::new(100_u128, "eur");
    let pay = |amount: u128| Action::PayShare {
        group: "venture".to_owned(),
        amount: Coin::new(amount, "eur"),
    };
    let leave = Action::Leave {
        group: "venture".to_owned(),
    };
    assert!(fit_terms(&[pay(100)], Some(&share)));
    assert!(!fit_terms(&[pay(101)], Some(&share)));
    assert!(!fit_terms(&[pay(100), pay(100)], Some(&share)));
    assert!(!fit_terms(&[pay(100)], None));
    assert!(!fit_terms(&[leave], Some(&share)));
}
