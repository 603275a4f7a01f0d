//! Signatures, order, bad input, quotas, keys and coins.

use cosmwasm_std::testing::mock_dependencies;
use folkmoot_group::action::Ground;
use folkmoot_group::msg::{ExecuteMsg, HouseSays, LinkSide, ProposalId, Verdict};
use folkmoot_proxy::limits::{MAX_REQUESTS_A_DAY, MAX_STATEMENT};
use folkmoot_proxy::msg::{ProxyMsg, ProxyQuery, Stage, Subject};
use folkmoot_proxy::statement::{
    Answer, Refusal, SignedStatement, Statement, hash, revocation_text,
};
use folkmoot_proxy::terms::Terms;
use folkmoot_proxy::vectors::{self, TestKey};
use folkmoot_rules::{Seconds, adr036_sign_bytes};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::{Config, TestRunner};
use serde_json::json;
use sha2::{Digest, Sha256};

use crate::sites::{End, keys, message, refusal, rules};
use crate::venture::{Venture, joint_rules};
use crate::world::{actions, call, money, spec};

#[test]
fn a_wrongly_signed_or_misplaced_statement_changes_nothing() {
    let venture =
        Venture::offered(&joint_rules(), |terms| terms.upper.threshold = 2, |_| None).joined();
    let Venture { joint, farm, .. } = &venture;
    venture.open(venture.payment(1));
    let first = joint.newest().statement;
    venture.open(venture.payment(2));
    let good = joint.sign(&first);
    let [relayer, spare] = keys("Joint");
    let [stranger, _] = keys("Farm");
    let signed_for = |link, proxy: &End| {
        let text = good.signed_text(&link, proxy.proxy.address.as_str());
        SignedStatement {
            signatures: vec![relayer.sign(&text), spare.sign(&text)],
            ..good.clone()
        }
    };
    let cases = [
        (joint.sign(&joint.newest().statement), "out of order"),
        (
            joint.sign_as(&first, 0, &joint.keys[..1]),
            "needs 2 signatures, not 1",
        ),
        (
            joint.sign_as(&first, 0, &[relayer.clone(), relayer.clone()]),
            "signed twice",
        ),
        (
            joint.sign_as(&first, 0, &[relayer.clone(), stranger]),
            "not one of the partner's accounts",
        ),
        (
            joint.sign_as(&first, farm.world.now() + 3_601, &joint.keys),
            "in the future",
        ),
        (signed_for(hash("another link"), joint), "is invalid"),
        (signed_for(joint.link().link_id, farm), "is invalid"),
        (
            SignedStatement {
                statement: first.replace("Pay 1", "Pay 9"),
                ..good.clone()
            },
            "is invalid",
        ),
        (
            SignedStatement {
                epoch: 1,
                ..good.clone()
            },
            "is invalid",
        ),
        (
            SignedStatement {
                block_hash: hash("another block"),
                ..good.clone()
            },
            "is invalid",
        ),
        (
            joint.sign(&format!("{first}{}", " ".repeat(MAX_STATEMENT))),
            "at most 16384 bytes",
        ),
    ];
    for (signed, reason) in cases {
        farm.deliver(&signed).refused(reason);
    }
    joint
        .deliver(&good)
        .refused("not one of the partner's accounts");
}

#[test]
fn an_account_delivers_a_statement_once_and_it_is_kept_as_evidence() {
    let venture = Venture::new();
    let Venture { joint, farm, .. } = &venture;
    venture.open(venture.payment(1));
    let first = joint.newest().statement;
    let good = joint.sign(&first);
    let by_contract = vec![call(&farm.proxy.address, &ProxyMsg::Deliver(good.clone()))];
    farm.world
        .puppet_sends(&farm.world.puppet("courier"), by_contract)
        .refused("a contract can't deliver");
    farm.deliver(&good).ok();
    farm.deliver(&good).ok_without_change();
    assert_eq!(farm.received(hash(&first)).unwrap().signed, Some(good));
}

#[test]
fn neither_side_can_send_the_others_messages_and_a_refusal_blocks_nothing() {
    let venture = Venture::new();
    let Venture { joint, farm, .. } = &venture;
    let proposal = ProposalId(1);
    let never = [
        ExecuteMsg::Execute { proposal },
        ExecuteMsg::Leave {},
        ExecuteMsg::HearHouse {
            proposal,
            says: HouseSays::Release {},
        },
        ExecuteMsg::HearHouse {
            proposal,
            says: HouseSays::Veto {
                ground: Ground::BreachOfAgreement,
            },
        },
        ExecuteMsg::CorrectVerdict {
            mirror: proposal,
            verdict: Verdict::Late,
        },
        ExecuteMsg::ReceiveBudget {
            amount: money(1).remove(0),
        },
        ExecuteMsg::Unlink {
            sender: LinkSide::House,
        },
    ];
    for (from, to) in [(joint, farm), (farm, joint)] {
        for msg in &never {
            from.world
                .attempt(&from.group.address, &from.proxy.address, msg)
                .refused("can't be sent");
            assert_eq!(
                refusal(&from.forge(to, None, message(msg.clone()))),
                Some(Refusal::NotAllowed)
            );
        }
        assert_eq!(
            refusal(&from.forge(to, None, json!({ "novelty": [1.5] }))),
            Some(Refusal::UnknownBody)
        );
    }
    let propose = |title| {
        message(ExecuteMsg::Propose {
            proposal: spec(title, vec![]),
        })
    };
    assert_eq!(
        refusal(&joint.forge(farm, None, propose("Change your rules"))),
        Some(Refusal::NotAllowed)
    );
    assert_eq!(
        refusal(&farm.forge(joint, None, propose(""))),
        Some(Refusal::ByGroup)
    );
    assert!(matches!(
        farm.forge(joint, None, propose("A picnic")),
        Answer::Proposed(_)
    ));
    venture.farmers[0]
        .sends(
            &farm.proxy,
            &ExecuteMsg::Unlink {
                sender: LinkSide::Below,
            },
        )
        .refused("malformed");
}

#[test]
fn a_flood_is_refused_but_a_vote_a_key_change_and_an_unlink_message_pass() {
    let venture = Venture::new();
    let Venture { joint, farm, .. } = &venture;
    let _ = joint.world.clone().without_dumps();
    let proposal = venture.open(venture.payment(1));
    let question = joint.newest().hash();
    venture.sync();
    venture.farm_votes(true);
    let vote = farm.newest().parse().unwrap().body;
    let flood = (0..=MAX_REQUESTS_A_DAY).map(|_| refusal(&farm.forge(joint, None, "noise")));
    assert_eq!(
        flood.collect::<Vec<_>>().last(),
        Some(&Some(Refusal::Quota))
    );

    assert!(
        !farm
            .forge(joint, Some(question.clone()), &vote)
            .is_refusal()
    );
    assert_eq!(proposal.weights()[0], 2);
    assert_eq!(
        refusal(&farm.forge(joint, Some(question), &vote)),
        Some(Refusal::Quota)
    );
    let profile = json!({ "profile": {
        "name": "Farm", "members": 2, "lead_time": crate::sites::LEAD, "accounts": [farm.keys[0].address],
        "can_decide": true, "documents": [], "books": null,
    }});
    assert_eq!(farm.forge(joint, None, &profile), Answer::Done {});
    let request = json!({ "novelty": {} });
    assert_eq!(
        refusal(&farm.forge(joint, None, &request)),
        Some(Refusal::Quota)
    );
    assert_eq!(
        farm.forge(
            joint,
            None,
            message(ExecuteMsg::Unlink {
                sender: LinkSide::Below
            })
        ),
        Answer::Done {}
    );
    venture.wait(Seconds::days(1));
    let answer = farm.forge(joint, None, &request);
    assert_eq!(refusal(&answer), Some(Refusal::UnknownBody));
}

/// The farm loses its relayer's key while a vote is waiting, and replaces both keys with the spare's help.
fn rotated() -> Venture {
    let mut venture = Venture::new();
    let joint = venture.open(venture.payment(1));
    venture.sync();
    let mirror = venture.farm_votes(true);
    let [_, spare] = keys("Farm");
    let [new_key, _] = keys("New farm");
    venture.farm_decides(vec![actions::amend(1, rules("New farm").spec())]);
    for _ in 0..2 {
        venture.farm.run(&ProxyMsg::Refresh {}).ok();
        venture.wait(Seconds::days(1));
    }
    let farm = &venture.farm;
    let waiting = farm.waiting_for(&venture.joint);
    assert_eq!(waiting.len(), 3);
    let signers: [(&TestKey, &TestKey); 3] =
        [(&spare, &new_key), (&spare, &new_key), (&new_key, &spare)];
    for (sent, (right, wrong)) in waiting.iter().zip(signers) {
        let deliver = |key| {
            venture
                .joint
                .deliver(&farm.sign_as(&sent.statement, 0, std::slice::from_ref(key)))
        };
        assert!(sent.signers.contains(&right.address));
        deliver(wrong).refused("not one of the partner's accounts");
        deliver(right).ok();
    }
    venture.farm.keys = vec![new_key];
    venture.sync();
    assert_eq!(joint.weights()[0], 2);
    assert!(venture.farm.answer_to(Subject::Vote(mirror.id)).is_some());
    venture
}

#[test]
fn keys_rotate_in_order_and_replaced_keys_can_end_the_link_for_seven_days() {
    for days in [6, 7] {
        let venture = rotated();
        let text = revocation_text(
            &venture.farm.link().link_id,
            venture.farm.proxy.address.as_str(),
        );
        let revoke = |name| {
            venture.joint.run(&ProxyMsg::Revoke {
                signatures: vec![keys(name)[0].sign(&text)],
            })
        };
        revoke("Joint").refused("not one of the partner's accounts");
        venture.wait(Seconds::days(days));
        if days == 7 {
            revoke("Farm").refused("no replaced keys");
            continue;
        }
        revoke("Farm").ok();
        venture.sync();
        assert_eq!(venture.joint.group.view().core_seats, 1);
        assert_eq!(venture.farm.link().stage, Stage::Ended);
    }
}

#[test]
fn coins_are_refused_and_stray_ones_go_back_to_the_group() {
    let Venture { farm, .. } = Venture::new();
    let payer = farm.world.account("payer");
    farm.world.mint(&payer, 100);
    farm.world
        .attempt_raw(
            &payer,
            &farm.proxy.address,
            &ProxyMsg::Refresh {},
            &money(5),
        )
        .refused("coins can't");
    farm.world.send_coins(&payer, &farm.proxy.address, 40).ok();
    let return_coins = ProxyMsg::ReturnCoins {
        denom: money(1).remove(0).denom,
    };
    farm.run(&return_coins).ok();
    assert_eq!(farm.group.balance(), 40);
    farm.run(&return_coins).refused("holds no");
}

#[test]
fn arbitrary_bytes_are_refused_and_change_nothing() {
    let venture = Venture::new();
    let Venture { joint, farm, .. } = &venture;
    venture.open(venture.payment(1));
    let good = joint.sign(&joint.newest().statement);
    let inputs = (
        vec(any::<u8>(), 0..200),
        any::<prop::sample::Index>(),
        1..128_u8,
    );
    let mut runner = TestRunner::new_with_rng(
        Config {
            cases: 64,
            failure_persistence: None,
            ..Config::default()
        },
        TestRunner::deterministic().new_rng(),
    );
    let outcome = runner.run(&inputs, |(bytes, index, flip)| {
        let text = String::from_utf8_lossy(&bytes);
        prop_assert!(Statement::parse(&text).is_err());
        prop_assert!(serde_json::from_slice::<Terms>(&bytes).is_err());
        prop_assert!(serde_json::from_slice::<ProxyQuery>(&bytes).is_err());
        farm.deliver(&joint.sign(&text)).refused("malformed");
        for sender in [&farm.group.address, &farm.world.account("anybody")] {
            let msg = cosmwasm_std::WasmMsg::Execute {
                contract_addr: farm.proxy.address.to_string(),
                msg: bytes.clone().into(),
                funds: vec![],
            };
            farm.world.attempt_msg(sender, msg.into()).refused("");
        }
        let mut bad_proof = good.clone();
        bad_proof.signatures[0].proof = bytes.clone().into();
        farm.deliver(&bad_proof).refused("is invalid");

        let mut altered = good.statement.clone().into_bytes();
        *index.get_mut(&mut altered) ^= flip;
        let statement = String::from_utf8(altered).unwrap();
        farm.deliver(&SignedStatement {
            statement,
            ..good.clone()
        })
        .refused("");
        Ok(())
    });
    outcome.unwrap();
}

#[test]
fn the_vectors_follow_the_documented_formats() {
    let vectors = vectors::generate().unwrap();
    assert_eq!(vectors, vectors::generate().unwrap());
    // `serde_json` sorts an object's keys, which is all that the canonical form changes here.
    let link_id = hex::encode(Sha256::digest(format!(
        "Folkmoot link\n{}",
        vectors["terms"]
    )));
    assert_eq!(vectors["link_id"], link_id);
    assert_eq!(
        vectors["fingerprint"].as_str().unwrap().replace(' ', ""),
        link_id[..20].to_uppercase()
    );
    let proxy = vectors["terms"]["lower"]["proxy"].as_str().unwrap();
    let mut previous = None;
    for vector in vectors["statements"].as_array().unwrap() {
        let signed: SignedStatement = serde_json::from_value(vector["deliver"].clone()).unwrap();
        let statement = Statement::parse(&signed.statement).unwrap();
        assert!(statement.body.is_some());
        assert_eq!(statement.previous, previous);
        let digest = hex::encode(Sha256::digest(&signed.statement));
        let block = signed.block_hash.to_hex();
        let text = format!(
            "Folkmoot statement {digest}\non link {link_id}\nfrom {proxy}\nin epoch 0\nat block {block}"
        );
        assert_eq!(vector["signed_text"], text);
        let signature = &signed.signatures[0];
        let (key, rs) = signature.proof.split_at(33);
        let digest = Sha256::digest(adr036_sign_bytes(&signature.signer, text.as_bytes()));
        assert!(
            cosmwasm_std::Api::secp256k1_verify(&mock_dependencies().api, &digest, rs, key)
                .unwrap()
        );
        previous = Some(hash(&signed.statement));
    }
}
