//! Members' texts can't pass for the program's output.

use cosmwasm_std::{Binary, coin};
use folkmoot::internal::display::{action_in, inline_text, locale, seat, text};
use folkmoot_api::action::Action;
use folkmoot_api::document::{Answer, DocumentKind, DocumentSpec};
use folkmoot_api::msg::{LinkState, SeatSpec, SeatView, Standing};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_rules::{ProposalId, SeatId};

/// Text that would look like three coloured lines of the program's output.
const FORGED: &str = "Bread\n  executed\r\u{1b}[32mmember 1: yes\u{2028}#7 Etwas\u{200f}";

/// Asserts that the forged text can't start a line, and that no control character is left.
fn assert_contained(text: &str) {
    for line in text.lines().skip(1) {
        let line = line.trim_start();
        assert!(
            !line.starts_with("executed") && !line.starts_with("member 1"),
            "{text}"
        );
    }
    assert!(
        !text.contains(['\u{1b}', '\r', '\u{2028}', '\u{200f}']),
        "{text:?}"
    );
}

fn holder() -> Holder {
    Holder::person(vec![Wallet::Cosmos("wasm1ann".to_owned())])
}

#[test]
fn text_in_an_action_cannot_forge_an_output_line() {
    let forged = || FORGED.to_owned();
    let document = DocumentSpec {
        kind: DocumentKind::Other(forged()),
        title: forged(),
        uri: forged(),
        sha256: vec![0; 32].into(),
        answers: vec![Answer {
            requirement: forged(),
            agreement: forged(),
        }],
    };
    let seat = SeatSpec {
        name: forged(),
        holder: holder(),
        standing: Standing::Core,
        weight: None,
    };
    for action in [
        Action::AdmitSeat { seat },
        Action::AdoptDocument(Box::new(document)),
        Action::Spend {
            to: "wasm1ann".to_owned(),
            amount: vec![coin(5, FORGED)],
            cycle: None,
        },
        Action::Call {
            contract: "wasm1cw20".to_owned(),
            msg: Binary::from(FORGED.as_bytes()),
            funds: vec![],
        },
        Action::Appoint {
            seat: SeatId(1),
            role: Some(forged()),
            apprentice: false,
        },
        Action::AnswerConcern {
            house: "wasm1house".to_owned(),
            proposal: ProposalId(1),
            seat: SeatId(1),
            text: forged(),
        },
    ] {
        assert_contained(&action_in(locale(), &action));
    }
}

#[test]
fn a_seat_name_cannot_forge_an_output_line() {
    assert_contained(&seat(&SeatView {
        seat: SeatId(2),
        name: FORGED.to_owned(),
        holder: holder(),
        standing: Standing::Core,
        weight: 1,
        since: 0,
        revision: 0,
        link: Some(LinkState::Linked),
        announced_weight: None,
        dropping: vec![],
        offered: vec![],
        left_at: None,
    }));
}

#[test]
fn continuation_lines_of_user_text_are_marked_as_quoted() {
    assert_eq!(
        inline_text("too dear\n  member 1: yes"),
        "too dear\n|   member 1: yes"
    );
    assert_eq!(text("Why\n\nBecause"), "| Why\n| \n| Because");
    assert_contained(&inline_text(FORGED));
}
