//! A proposal under a special rule travels in an order like any other message.

use cosmwasm_std::{coin, coins};
use folkmoot_api::changes::RuleChange;
use folkmoot_api::special_rules::{SpecialRule, SpecialRules};
use folkmoot_group::action::Action;
use folkmoot_group::charter::{CharterSpec, Proposers, Stage};
use folkmoot_group::json::{binary, parse};
use folkmoot_group::msg::{
    ConfirmOfficers, ExecuteMsg, OrderPlace, ProposeUnder, SetUp, SignedOrder,
};
use folkmoot_rules::SeatId;
use serde_json::json;

use super::{Lodge, propose};
use crate::world::orders::{KINDS, Kind};
use crate::world::{CHAIN, DENOM, charter, spec};

fn add_major_rule(lodge: &Lodge) {
    let CharterSpec { procedures, .. } = charter().spec();
    let Stage::Decide(round) = procedures[0].stages[0].clone() else {
        panic!("a procedure starts with a vote");
    };
    let rules = SpecialRules::new(vec![SpecialRule::for_members("major", vec![], round)]);
    let changes = vec![RuleChange::replace_special_rules(
        SpecialRules::default(),
        rules,
    )];
    let action = Action::ChangeRules {
        version: 1,
        changes,
    };
    lodge
        .group
        .decides(&[&lodge.ann, &lodge.ben], "A rule", vec![action]);
}

fn under(title: &str, actions: Vec<Action>) -> ExecuteMsg {
    ProposeUnder::new(spec(title, actions), "major").into()
}

#[test]
fn both_encoders_write_the_json_that_earlier_contracts_read() {
    let messages: [(ExecuteMsg, _); 3] = [
        (SetUp::default().into(), json!({ "set_up": {} })),
        (
            ConfirmOfficers::new(vec![SeatId(2)]).into(),
            json!({ "confirm_officers": { "seats": [2] } }),
        ),
        (
            under("Tea", vec![]),
            json!({ "propose_under": { "proposal": spec("Tea", vec![]), "rule": "major" } }),
        ),
    ];
    for (message, expected) in messages {
        assert_eq!(json!(message), expected);
        let json = serde_json::to_vec(&message).unwrap();
        assert_eq!(binary(&message).as_slice(), json);
        assert_eq!(parse::<ExecuteMsg>(&json).unwrap(), message);
    }
}

#[test]
fn both_decoders_name_the_field_that_is_wrong() {
    for (json, reason) in [
        (r#"{"withdraw":{}}"#, "missing field `proposal`"),
        (r#"{"confirm_officers":{"seat":1}}"#, "unknown field `seat`"),
        (r#"{"base":{"leave":{}}}"#, "unknown variant `base`"),
    ] {
        let by_contract = parse::<ExecuteMsg>(json.as_bytes())
            .unwrap_err()
            .to_string();
        let by_serde = serde_json::from_str::<ExecuteMsg>(json)
            .unwrap_err()
            .to_string();
        assert!(by_contract.contains(reason), "{by_contract}");
        assert!(by_serde.contains(reason), "{by_serde}");
    }
}

#[test]
fn one_batch_carries_both_kinds_and_the_signer_sees_the_payment() {
    for kind in KINDS {
        let lodge = Lodge::new(kind);
        add_major_rule(&lodge);
        let Lodge {
            world, key, group, ..
        } = &lodge;
        let baker = world.account("the baker");
        let pay = Action::Spend {
            to: baker.to_string(),
            amount: coins(400, DENOM),
            cycle: None,
        };
        let mut order =
            SignedOrder::new(SeatId(1), under("Bread", vec![pay]), 2, world.now() + 600);
        let payments = order.act.payments();
        assert_eq!(payments, [format!("400ustake to {baker}")]);

        let json = order.act_json().unwrap();
        let place = OrderPlace {
            chain: CHAIN,
            group: group.address.as_str(),
            group_name: "The Lodge",
            subject: "Bread",
        };
        let fields = order.fields(&json, &place).unwrap();
        let text = fields.text_with(&payments);
        order.signatures = vec![key.signs(&fields.eip712_digest_with(&payments), &text)];
        let plain = group.order(1, 1, propose("Tea")).signed_by(&[key]);
        let orders = vec![plain, order.clone(), order];
        lodge
            .ann
            .sends(group, &ExecuteMsg::CarryOrders { orders })
            .ok();

        assert_eq!(group.view().proposals, 3, "the repeat opens nothing");
        assert_eq!(group.proposal(3).view().title, "Bread");
    }
}

#[test]
fn only_a_proposal_takes_coins_and_only_as_its_deposit() {
    let deposit = coin(50, DENOM);
    let proposers = Proposers::Anybody {
        deposit: deposit.clone(),
    };
    let lodge = Lodge::with(Kind::Passkey, &charter().proposers("ordinary", proposers));
    add_major_rule(&lodge);
    let Lodge { world, group, .. } = &lodge;
    let stranger = world.account("a stranger");
    world.mint(&stranger, 100);
    let funds = [deposit];

    let confirm = ExecuteMsg::from(ConfirmOfficers::new(vec![SeatId(2)]));
    world
        .attempt_raw(&stranger, &group.address, &confirm, &funds)
        .refused("50ustake");
    let proposal = under("Tea", vec![]);
    world
        .attempt(&stranger, &group.address, &proposal)
        .refused("deposit");
    world
        .attempt_raw(&stranger, &group.address, &proposal, &funds)
        .ok();
    assert_eq!(world.balance(&stranger), 50);
}
