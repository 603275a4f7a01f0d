//! The report of `carry`.

use folkmoot::Report;
use folkmoot::internal::{Carried, FileOutcome};

#[test]
fn a_payment_that_the_bank_refuses_says_that_funds_are_short() {
    let outcome = FileOutcome {
        file: "pay.json".into(),
        what: None,
        carried: false,
        reason: Some("codespace: sdk, code: 5".to_owned()),
        receipt: None,
        detail: None,
    };
    let report = Carried {
        files: vec![outcome],
        transactions: Vec::new(),
        dry_run: false,
    };
    let said = report.words();
    assert!(said.contains("not enough funds"), "{said}");
}
