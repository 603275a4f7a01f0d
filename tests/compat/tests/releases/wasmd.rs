//! A federation of release 26a1be1 upgrades on wasmd, one group at a time. `scripts/wasmd-tests` runs it.

use std::path::Path;

use cosmwasm_std::Checksum;
use folkmoot_chain::{Included, Job, gzipped, store_code};
use folkmoot_embedded::GROUP_WASM;
use folkmoot_wasmd::{MNEMONIC, Network, Options};
use serde_json::json;

use crate::federation::{ANN, BEN, CLEO, DAN, Federation, People};
use crate::fixture;

const OLD_CODE: u64 = 1;
const GROUP_CODE: u64 = 2;
const UPGRADE_CODE: u64 = 3;
const MARKET: [usize; 3] = [ANN, BEN, CLEO];

async fn store_codes(people: &mut People) {
    let upgrade =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../../artifacts/folkmoot_upgrade.wasm");
    let upgrade = std::fs::read(upgrade).expect("run scripts/build-upgrade-wasm first");
    let old = fixture("26a1be1", "folkmoot_group.wasm.gz");
    people.trusted = vec![Checksum::generate(GROUP_WASM).as_slice().into()];
    for wasm in [&old, GROUP_WASM, &upgrade] {
        let ann = &people.writers[ANN];
        let store = store_code(ann.address(), gzipped(wasm).unwrap());
        ann.write(Job::of(vec![store])).await.unwrap();
    }
}

/// Admits 600 observers with a wallet each, which makes more storage entries than one batch holds.
async fn grow(people: &People, group: &str) {
    for batch in 0..6 {
        let seats = (1..=100).map(|seat| {
            let wallet = json!({"ethereum": format!("0x{:040}", batch * 100 + seat)});
            json!({"name": "Observer", "standing": "observer", "holder": {"keys": {"wallets": [wallet]}}})
        });
        people
            .call(
                ANN,
                group,
                json!({"add_seats": {"seats": seats.collect::<Vec<_>>()}}),
            )
            .await;
    }
    people.call(ANN, group, json!({"found": {}})).await;
}

async fn upgrade(people: &People, group: &str, voters: &[usize], code: u64) -> (u64, Included) {
    let proposal = people
        .propose(group, voters, json!({"upgrade": {"code_id": code}}))
        .await;
    (proposal, people.execute(group, proposal).await)
}

async fn code_of(people: &People, group: &str) -> u64 {
    people
        .client
        .contract_info(group)
        .await
        .unwrap()
        .unwrap()
        .code_id
}

#[tokio::test]
#[ignore = "needs wasmd"]
async fn a_federation_upgrades_one_group_at_a_time() {
    let folder = tempfile::tempdir().unwrap();
    let network = Network::start(&Options::new(folder.path().join("wasmd"))).unwrap();
    let accounts = network.description().accounts.iter();
    let accounts = accounts.map(|account| (MNEMONIC, account.path.as_str()));
    let mut people = People::connect(&network.nodes()[0].rpc, accounts).await;
    store_codes(&mut people).await;
    let federation = Federation::start(&people, OLD_CODE).await;
    let Federation {
        bakery,
        mill,
        market,
    } = &federation;

    let (direct, _) = upgrade(&people, market, &MARKET, GROUP_CODE).await;
    assert_eq!(people.status(market, direct).await, "execution_failed");
    assert_eq!(code_of(&people, market).await, OLD_CODE);

    let (converting, small) = upgrade(&people, market, &MARKET, UPGRADE_CODE).await;
    println!("a small group: {} gas", small.gas_used);
    assert_eq!(code_of(&people, market).await, GROUP_CODE);
    assert_eq!(people.status(market, converting).await, "executed");

    // The Mill still runs 26a1be1, and answers a proposal that opened before the upgrade.
    federation.finish(&people).await;

    upgrade(&people, bakery, &[ANN, BEN], UPGRADE_CODE).await;
    assert_eq!(code_of(&people, bakery).await, GROUP_CODE);
    let payment = people.propose_payment(market).await;
    people.answer(bakery, &[ANN, BEN], (market, payment)).await;
    people.answer(mill, &[CLEO, DAN], (market, payment)).await;
    people.execute(market, payment).await;
    assert_eq!(people.paid().await, 1_400);
    assert_eq!(code_of(&people, mill).await, OLD_CODE);

    a_large_group_takes_two_batches(&people).await;
}

async fn a_large_group_takes_two_batches(people: &People) {
    let club = people.begin(OLD_CODE, "Club", &[ANN], vec![], false).await;
    grow(people, &club).await;
    let last_seat = json!({"seat": {"seat": 601}});
    let before = people.ask(&club, last_seat.clone()).await;
    let (proposal, first) = upgrade(people, &club, &[ANN], UPGRADE_CODE).await;
    assert_eq!(code_of(people, &club).await, UPGRADE_CODE);
    let second = people.call(DAN, &club, json!({"convert": {}})).await;
    println!("601 seats: {} and {} gas", first.gas_used, second.gas_used);
    assert_eq!(code_of(people, &club).await, GROUP_CODE);
    assert_eq!(people.status(&club, proposal).await, "executed");
    let after = people.ask(&club, last_seat).await;
    assert_eq!(after["holder"], before["holder"]);
}
