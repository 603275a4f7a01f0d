//! The warning about a ballot box that runs other code than this release ships.

use std::sync::Arc;

use folkmoot_chain::clock::SystemClock;
use folkmoot_chain::{Client, Job, LocalSigner, Writer, WriterConfig, instantiate2};
use serde_json::json;

use super::coop::Coop;
use crate::cli::harness::assert_has;

const WARNING: &str = "the ballot box is not the one that this version of Folkmoot ships";

/// Creates a contract that has no admin, like the standard box, but has the checksum of the group's code.
async fn deploy_other_code(coop: &Coop) -> String {
    let started = &coop.net.started;
    let client = Client::connect(started["rpc"].as_str().unwrap())
        .await
        .unwrap();
    let field = |name: &str| started["accounts"][0][name].as_str().unwrap();
    let signer = LocalSigner::from_mnemonic_at(&field("mnemonic").into(), field("path")).unwrap();
    let config = WriterConfig::new("wasm", "0.025ustake".parse().unwrap());
    let writer = Writer::spawn(
        client.clone(),
        Arc::new(signer),
        Arc::new(SystemClock),
        config,
    )
    .unwrap();
    let charter = &coop.run(0, "charter show G --json").json()["charter"];
    let group = json!({ "name": "Box", "charter": charter, "seats": [], "founded": false });
    let create = instantiate2(field("address"), None, 1, "box", &group, Vec::new(), b"box");
    writer.write(Job::of(vec![create.unwrap()])).await.unwrap();
    let mut contracts = client.contracts_by_code(1).await.unwrap().into_iter();
    contracts.find(|address| *address != coop.group).unwrap()
}

#[test]
fn proposers_voters_and_readers_are_warned_of_an_unknown_checksum() {
    let (coop, runtime) = (Coop::new(), tokio::runtime::Runtime::new().unwrap());
    let other = runtime.block_on(deploy_other_code(&coop));
    coop.write("box.json", &json!({ "ballot_box": other }).to_string());
    assert_has(
        &coop.run(1, "bylaws propose G --file box.json").stderr,
        &[WARNING],
    );
    assert_has(&coop.run(5, "vote G 1 yes").stderr, &[WARNING]);
    for line in ["bylaws propose G", "vote G 2 no"] {
        let standard = coop.run(1, line);
        assert!(standard.code == 0 && !standard.stderr.contains(WARNING));
    }
    coop.pass(1);
    coop.says(1, "bylaws show G", &[WARNING]);
    assert_eq!(
        coop.run(1, "bylaws show G --json").json()["standard_box"],
        false
    );
}
