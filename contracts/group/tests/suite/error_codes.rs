//! Errors leave the contract as stable codes with named values, which clients turn into sentences.

use std::collections::BTreeMap;

use cosmwasm_std::Uint256;
use cw_multi_test::Executor;
use folkmoot_group::ContractError;
use folkmoot_group::charter::CharterError;
use folkmoot_group::error::{
    BallotError, CodedError, FoundingError, FundName, SeatError, TreasuryError, codes, has_code,
    with_sentence,
};
use folkmoot_group::msg::{ExecuteMsg, ProposalView, QueryMsg};
use folkmoot_rules::{Choice, ProofError, Seconds, check_line};
use serde_json::{Value, json};

use crate::world::{Trio, actions, call};

#[test]
fn a_refusal_and_a_stored_failure_are_codes_with_named_values() {
    let trio = Trio::new();
    let payment = vec![actions::spend(&trio.world.account("Shop"), 5)];
    let proposal = trio.group.passes(&trio.everybody(), "Pay", payment);
    proposal.executes();
    let query = QueryMsg::ProposalView {
        proposal: proposal.id,
    };
    let failure = trio.group.ask::<ProposalView>(&query).failure.unwrap();
    let expected = "treasury.insufficient_funds fund=(fund.common) there=0 asked=5 denom=\"";
    assert!(failure.starts_with(expected), "{failure}");

    let stranger = trio.world.account("Stranger");
    let vote = ExecuteMsg::Vote {
        proposal: proposal.id,
        choice: Choice::Yes,
        reason: None,
    };
    let message = call(&trio.group.address, &vote);
    let refusal = trio.world.app(|app| app.execute(stranger.clone(), message));
    let log = refusal.unwrap_err().to_string();
    let expected = format!("permission.not_a_member sender=\"{stranger}\"");
    assert!(log.ends_with(&expected), "{log}");
}

#[test]
fn a_code_is_shown_as_the_sentence_of_its_error() {
    let name = "a \"b\" \\ ): seat.gone seat=2 {now}\n\u{1F600}".to_owned();
    let errors: [ContractError; 7] = [
        SeatError::TotalWeight.into(),
        FoundingError::Over {
            name: name.clone(),
            sunset: 1,
            now: 2,
        }
        .into(),
        CharterError::TooLong {
            name,
            limit: Seconds::days(2),
            value: Seconds(172_861),
        }
        .into(),
        BallotError::Proof {
            wallet: "0x1".into(),
            why: ProofError::Cosmos { bytes: 3 },
        }
        .into(),
        TreasuryError::TooLittle {
            fund: FundName::Pool { cycle: 4 },
            there: Uint256::zero(),
            asked: Uint256::MAX,
            denom: "books~EUR".into(),
        }
        .into(),
        check_line("title", "a\u{202e}b").unwrap_err().into(),
        cosmwasm_std::StdError::msg("no \"such\" contract").into(),
    ];
    for error in errors {
        let log = |error: &str| format!("message index: 0: {error}: execute wasm contract failed");
        assert_eq!(
            with_sentence(&log(&error.to_string())),
            log(&error.refusal().to_string())
        );
    }
    let later_release = "seat.gone seat=2 since=7 why=(because.recalled)";
    assert_eq!(
        with_sentence(later_release),
        "seat 2 was given up or removed"
    );
}

#[test]
fn other_texts_stay_as_they_are() {
    let too_deep = "text.invalid what=\"x\" fault=(".repeat(10_000);
    for text in [
        "there is no seat 7",
        "subgroup 'x: seat.gone seat=2: y' would have no core seat",
        "unknown field `x: seat.gone seat=2`",
        "seat.later_error seat=2",
        "seat.gone",
        "seat.gone seat=\"2\"",
        "seat.gone proposal=2",
        "group.not_founded name=\"cut sho",
        "group.not_founded name=\"cut short\\",
        "treasury.insufficient_funds fund=(fund.common",
        &too_deep,
    ] {
        assert_eq!(CodedError::find(text), None, "{text}");
    }
}

#[test]
fn only_an_older_contracts_error_is_recognised_by_its_words() {
    let code = "permission.not_a_member";
    assert!(has_code("permission.not_a_member sender=\"a\"", code));
    assert!(has_code("a holds no seat in this group", code));
    assert!(!has_code(
        "group.not_founded name=\"a holds no seat in this group\"",
        code
    ));
}

/// `cargo xtask gen` only adds to the list, so it can't hide a change.
#[test]
fn each_listed_code_still_exists_once_with_the_same_values() {
    for pair in codes().windows(2) {
        assert_ne!(pair[0].name, pair[1].name, "two errors share a code");
    }
    let listed = include_str!("../../../../schema/group/errors.json");
    let listed: BTreeMap<String, Value> = serde_json::from_str(listed).unwrap();
    assert!(listed.len() > 400);
    for (name, entry) in listed {
        let code = codes().iter().find(|code| code.name == name);
        let code = code.unwrap_or_else(|| panic!("programs rely on {name}, so keep it"));
        let values = code.values.iter();
        let values: Vec<_> = values
            .map(|(name, kind)| format!("{name}: {}", kind.as_str()))
            .collect();
        assert_eq!(
            entry["values"],
            json!(values),
            "the values of {name} have changed"
        );
    }
}
