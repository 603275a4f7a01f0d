//! Statements to which a later release has added something.

use cw_storage_plus::Map;
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_proxy::limits::MAX_REQUESTS_A_DAY;
use folkmoot_proxy::msg::{ProxyMsg, ProxyQuery, Received, Subject};
use folkmoot_proxy::statement::{Answer, Refusal, hash};
use folkmoot_proxy::unread::has_unknown_parts;
use serde_json::{Value, json};

use crate::books::entry;
use crate::sites::{End, keys, message, refusal};
use crate::venture::Venture;

fn profile(end: &End) -> Value {
    end.run(&ProxyMsg::Refresh {}).ok();
    assert!(!has_unknown_parts(&end.newest().statement));
    json!(end.newest().parse().unwrap().body)
}

fn proposing(venture: &Venture) -> ExecuteMsg {
    ExecuteMsg::Propose {
        proposal: venture.payment(5),
    }
}

#[test]
fn an_extended_profile_still_changes_the_keys() {
    for field in ["motto", "books", "documents"] {
        let Venture { joint, farm, .. } = &Venture::new();
        let accounts = keys("New").map(|key| key.address);
        let mut body = profile(farm);
        body["profile"]["accounts"] = json!(accounts);
        body["profile"][field] = json!([{"novelty": 1}]);
        assert!(has_unknown_parts(&farm.invent(joint, None, &body)));
        assert_eq!(farm.forge(joint, None, body), Answer::Done {});
        assert_eq!(joint.link().partner_accounts, accounts);
    }
}

#[test]
fn a_field_beside_the_body_blocks_nothing() {
    let venture = Venture::new();
    let Venture { joint, farm, .. } = &venture;
    let plain = farm.invent(joint, None, message(proposing(&venture)));
    let extended = plain.replacen('{', r#"{"novelty":1,"#, 1);
    assert!(has_unknown_parts(&extended) && !has_unknown_parts(&plain));
    joint.deliver(&farm.sign(&extended)).ok();
    assert_eq!(joint.group.newest().view().title, "Pay 5");
}

#[test]
fn an_unknown_result_gets_no_answer_and_an_unknown_code_is_a_refusal() {
    let venture = Venture::new();
    let Venture { joint, farm, .. } = &venture;
    let subject = Subject::Question(venture.open(venture.payment(5)).id);
    let question = joint.newest();
    let answer_after = |result: Value| {
        let text = farm.invent(joint, Some(question.hash()), json!({"result": result}));
        assert!(has_unknown_parts(&text));
        joint.deliver(&farm.sign(&text)).ok();
        assert!(joint.received(hash(&text)).unwrap().signed.is_some());
        assert_eq!(joint.newest().number, question.number);
        joint.answer_to(subject)
    };
    assert_eq!(answer_after(json!({"postponed": {}})), None);
    let refused = answer_after(json!({"refused": {"code": "on_holiday", "reason": "Later"}}));
    assert_eq!(refusal(&refused.unwrap()), Some(Refusal::Other));
}

#[test]
fn profiles_leave_the_quota_for_requests() {
    let venture = Venture::new();
    let Venture { joint, farm, .. } = &venture;
    let body = profile(farm);
    for _ in 0..MAX_REQUESTS_A_DAY {
        assert_eq!(farm.forge(joint, None, &body), Answer::Done {});
    }
    assert!(
        !farm
            .forge(joint, None, message(proposing(&venture)))
            .is_refusal()
    );
}

/// Leaves the record that a release which couldn't read this message would have stored. Returns its number.
fn refused_before_upgrade(venture: &Venture, msg: ExecuteMsg) -> u64 {
    let Venture { joint, farm, .. } = venture;
    let readable = farm.invent(joint, None, message(msg));
    farm.forge(joint, None, json!({"novelty": {}}));
    let key = joint.position().accepted.hash.unwrap();
    let mut received = joint.received(key.clone()).unwrap();
    received.signed = Some(farm.sign(&readable));
    joint.world.app(|app| {
        let mut storage = app.contract_storage_mut(&joint.proxy.address);
        let records = Map::<&[u8], Received>::new("received");
        records.save(&mut *storage, &key, &received).unwrap();
    });
    received.number
}

#[test]
fn an_upgrade_opens_a_refused_proposal_once_but_takes_no_returned_share() {
    let venture = Venture::new();
    let joint = &venture.joint;
    let number = refused_before_upgrade(&venture, proposing(&venture));
    refused_before_upgrade(&venture, ExecuteMsg::PromiseShare(entry(5, "A share")));
    venture
        .farm
        .forge(joint, None, json!({"still_unknown": {}}));
    let readable: Vec<u64> = joint.ask(&ProxyQuery::Readable { start_after: 0 });
    assert_eq!(readable, [number]);

    joint.run(&ProxyMsg::Reread { number }).ok();
    assert_eq!(joint.group.newest().view().title, "Pay 5");
    assert!(joint.newest().statement.contains("proposed"));
    for number in number..number + 4 {
        joint.run(&ProxyMsg::Reread { number }).ok_without_change();
    }
}
