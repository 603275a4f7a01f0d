//! Anybody can deliver a statement, and chooses the gas limit.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::SystemClock;
use folkmoot_chain::{Gas, Job, Writer, WriterConfig, execute};
use folkmoot_protocol::links::Answer;
use folkmoot_protocol::links::proxy::msg::{Position, ProxyMsg, ProxyQuery, Received};
use folkmoot_protocol::links::proxy::statement::hash;
use harness::builders::account;

use super::gate::Mode;
use super::sites::settle;
use super::venture::LinkedGroups;

#[tokio::test]
async fn too_little_gas_consumes_no_statement() {
    let mut venture = LinkedGroups::linked().await;
    let lower = venture.terms.lower.proxy.clone();
    let upper = venture.terms.upper.proxy.clone();
    venture.set_gates(Mode::Closed);
    venture.town.kill();
    let next = venture.country.status(&lower).position.sent.number + 1;
    venture.farm_proposes(10).await;
    settle(&venture.sites()).await;
    let signed = venture.country.links().signed(&lower, next).await;
    let signed = signed.unwrap().unwrap();
    let statement = hash(&signed.statement);
    let delivery = ProxyMsg::Deliver(signed);

    let world = &venture.town.world;
    let mut config = WriterConfig::new("wasm", "0.001ustake".parse().unwrap());
    config.poll = Duration::from_millis(5);
    let key = Arc::new(account("caterer"));
    let courier = Writer::spawn(world.client.clone(), key, Arc::new(SystemClock), config).unwrap();
    let position = async || -> Position {
        let found = world.client.smart(&upper, &ProxyQuery::Position {}).await;
        found.unwrap()
    };
    let before = position().await.accepted;
    let mut failures = 0;
    // The steps are small enough for the gas to run out inside the group, whose errors the proxy catches.
    for limit in (100_000..2_000_000).step_by(5_000) {
        let message = execute(courier.address(), &upper, &delivery, Vec::new()).unwrap();
        let job = Job {
            gas: Gas::Fixed(limit),
            ..Job::of(vec![message])
        };
        let Err(error) = courier.write(job).await else {
            break;
        };
        assert!(error.to_string().contains("out of gas"), "{limit}: {error}");
        assert_eq!(position().await.accepted, before, "{limit}");
        failures += 1;
    }
    assert!(failures > 10, "only {failures} limits were too low");
    let query = ProxyQuery::Received { hash: statement };
    let received: Received = world.client.smart(&upper, &query).await.unwrap();
    assert!(
        matches!(received.answer, Some(Answer::Proposed(_))),
        "{:?}",
        received.answer
    );
    assert!(venture.joint_payment(10).await.is_some());
}
