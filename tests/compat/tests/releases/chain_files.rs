//! Checks that the embedded chain opens each release's chain file, and that its groups can still decide jointly with
//! new ones.

use std::path::Path;

use cosmwasm_std::Storage;
use cosmwasm_std::testing::MockStorage;
use folkmoot_embedded::{group_code, upgrade_state};
use folkmoot_localnet::{Clock, Config, Handle, spawn};
use serde_json::json;

use crate::federation::{ANN, BEN, CLEO, DAN, Federation, People, group_seat};
use crate::fixture;

async fn open(state: &Path) -> (Handle, People) {
    let config = Config {
        codes: vec![group_code()],
        state: Some(state.to_owned()),
        // The chain resumes at the time of its last block, so the recorded proposals are still open.
        clock: Clock::Manual {
            start: 0,
            step_millis: 1_000,
        },
        upgrade: Some(upgrade_state),
        ..Config::default()
    };
    let chain = spawn(config).await.unwrap();
    let accounts = chain.accounts().iter();
    let accounts = accounts.map(|account| (account.mnemonic.as_str(), account.path.as_str()));
    let people = People::connect(&chain.rpc_url(), accounts).await;
    (chain, people)
}

async fn goes_on(release: &str) {
    let folder = tempfile::tempdir().unwrap();
    let state = folder.path().join("chain.json");
    std::fs::write(&state, fixture(release, "chain.json.gz")).unwrap();
    let (chain, people) = open(&state).await;
    let groups = people.client.contracts_by_code(1).await.unwrap();
    let [bakery, mill, market] = groups.try_into().unwrap();
    let federation = Federation {
        bakery,
        mill,
        market,
    };
    federation.finish(&people).await;
    drop(people);
    chain.shutdown().await.unwrap();

    let (_chain, people) = open(&state).await;
    let market = &federation.market;
    let dairy = people.found(1, "Dairy", &[DAN], vec![]).await;
    let admit = json!({"admit_seat": {"seat": group_seat("Dairy", &dairy)}});
    let admission = people.propose(market, &[ANN, BEN, CLEO], admit).await;
    people.execute(market, admission).await;
    people.join(&dairy, &[DAN], market).await;

    let payment = people.propose_payment(market).await;
    people.vote(market, payment, &[BEN]).await;
    people
        .answer(&federation.bakery, &[ANN, BEN], (market, payment))
        .await;
    people.answer(&dairy, &[DAN], (market, payment)).await;
    people.execute(market, payment).await;
    assert_eq!(people.paid().await, 1_400);
}

#[tokio::test]
async fn the_chain_file_of_26a1be1_goes_on() {
    goes_on("26a1be1").await;
}

#[tokio::test]
async fn the_chain_file_of_f30740b_goes_on() {
    goes_on("f30740b").await;
}

#[test]
fn other_contracts_are_left_alone() {
    let mut storage = MockStorage::new();
    storage.set(b"i", &[2, 1]);
    storage.set(
        b"contract_info",
        br#"{"contract":"cw4-group","version":"0.2.0"}"#,
    );
    assert_eq!(upgrade_state(&mut storage), Ok(false));
    assert_eq!(storage.get(b"i"), Some(vec![2, 1]));
}
