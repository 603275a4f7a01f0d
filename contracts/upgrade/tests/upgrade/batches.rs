//! The upgrade contract, which converts a group in batches.

use cosmwasm_std::{Addr, Checksum, Record, StdResult, coins};
use cw_multi_test::{AppResponse, BankSudo, Executor};
use folkmoot_upgrade::contract::DEFAULT_BATCH;
use serde_json::{Value, json};

use crate::chain::{Chain, target};
use crate::recording::{Recording, recordings};

/// A group of 26a1be1, with the group contract and the upgrade contract stored beside it.
struct Upgrade {
    chain: Chain,
    group: Addr,
    group_code: u64,
    upgrade_code: u64,
}

impl Upgrade {
    fn new(recording: &Recording, group: &Addr) -> Self {
        let mut chain = Chain::load(recording);
        Self {
            group: group.clone(),
            group_code: chain.store_group_code(target()),
            upgrade_code: chain.store_upgrade_code(),
            chain,
        }
    }

    fn small() -> Self {
        let recording = &recordings("26a1be1")[0];
        Self::new(recording, &recording.groups[0])
    }

    /// Copies a ballot until the first batch is full. Ballots sort early, so most tables are left for later batches.
    fn with_many_ballots(mut self) -> Self {
        let records = self.chain.records(&self.group);
        let ballot = records.iter().find(|(key, _)| key.starts_with(b"\0\x01b"));
        let ballot = ballot.map_or(vec![2], |(_, value)| value.clone());
        for seat in 0..DEFAULT_BATCH + 2 {
            self.set(&ballot_key(seat), &ballot);
        }
        self
    }

    fn set(&mut self, key: &[u8], value: &[u8]) {
        self.chain
            .0
            .contract_storage_mut(&self.group)
            .set(key, value);
    }

    fn start(&mut self) -> StdResult<AppResponse> {
        self.chain.upgrade(&self.group, self.upgrade_code)
    }

    fn send(&mut self, msg: &Value) -> StdResult<AppResponse> {
        let stranger = self.chain.0.api().addr_make("a stranger");
        self.chain
            .0
            .execute_contract(stranger, self.group.clone(), msg, &[])
    }

    fn state(&self) -> (u64, Vec<Record>) {
        (
            self.chain.code_of(&self.group),
            self.chain.records(&self.group),
        )
    }

    #[track_caller]
    fn assert_refused(&mut self, reason: &str, act: impl Fn(&mut Self) -> StdResult<AppResponse>) {
        let before = self.state();
        let error = folkmoot_api::error::with_sentence(&act(self).unwrap_err().to_string());
        assert!(error.contains(reason), "{error}");
        assert_eq!(self.state(), before);
    }
}

/// The key of a ballot on proposal 1000.
fn ballot_key(seat: u32) -> Vec<u8> {
    [
        &b"\0\x01b\0\x08"[..],
        &1000_u64.to_be_bytes(),
        &seat.to_be_bytes(),
    ]
    .concat()
}

#[test]
fn a_small_group_arrives_in_one_transaction_and_goes_on() {
    for recording in recordings("26a1be1") {
        let mut chain = Chain::load(&recording);
        let group_code = chain.store_group_code(target());
        let upgrade_code = chain.store_upgrade_code();
        for group in &recording.groups {
            let recorded_code = chain.code_of(group);
            chain.upgrade(group, upgrade_code).unwrap();
            assert_eq!(chain.code_of(group), group_code);
            // The recorded messages depend on the recorded checksum: for trust, and for the addresses of subgroups.
            chain.upgrade(group, recorded_code).unwrap();
        }
        assert_eq!(chain.replay(&recording), [""; 0]);
    }
}

#[test]
fn batches_give_the_same_records_as_one_conversion() {
    for recording in recordings("26a1be1") {
        let Some(group) = recording.groups.first() else {
            continue;
        };
        let mut at_once = Upgrade::new(&recording, group).with_many_ballots();
        at_once.chain.convert(group).unwrap();

        let mut upgrade = Upgrade::new(&recording, group).with_many_ballots();
        upgrade.start().unwrap();
        assert_eq!(upgrade.chain.code_of(group), upgrade.upgrade_code);
        while upgrade.chain.code_of(group) == upgrade.upgrade_code {
            upgrade.send(&json!({"convert": {"limit": 3}})).unwrap();
        }
        let without_version = |(_, records): (u64, Vec<Record>)| -> Vec<Record> {
            records
                .into_iter()
                .filter(|(key, _)| key != b"contract_info")
                .collect()
        };
        assert_eq!(upgrade.chain.code_of(group), upgrade.group_code);
        assert_eq!(
            without_version(upgrade.state()),
            without_version(at_once.state())
        );
    }
}

#[test]
fn large_records_shorten_a_batch() {
    let mut upgrade = Upgrade::small();
    let text = [&[2, 0, 0x90, 0x4e][..], &[b'a'; 10_000]].concat();
    for proposal in 1000..1020_u64 {
        upgrade.set(&[&b"\0\x01x"[..], &proposal.to_be_bytes()].concat(), &text);
    }
    upgrade.start().unwrap();
    assert_eq!(upgrade.state().0, upgrade.upgrade_code);
    upgrade.send(&json!({"convert": {}})).unwrap();
    assert_eq!(upgrade.state().0, upgrade.group_code);
}

#[test]
fn between_batches_the_group_accepts_only_convert() {
    let mut upgrade = Upgrade::small().with_many_ballots();
    upgrade.start().unwrap();
    let refusals = [
        (json!({"execute": {"proposal": 1}}), "is being upgraded"),
        (json!({"convert": {"limit": 0}}), "at least 1"),
        (
            json!({"convert": {"code_id": 1}}),
            "code 1 is not the group contract",
        ),
    ];
    for (msg, reason) in refusals {
        upgrade.assert_refused(reason, |upgrade| upgrade.send(&msg));
    }
    upgrade.assert_refused("takes no funds", |Upgrade { chain, group, .. }| {
        let (sender, amount) = (chain.0.api().addr_make("a donor"), coins(1, "ustake"));
        let mint = BankSudo::Mint {
            to_address: sender.to_string(),
            amount: amount.clone(),
        };
        chain.0.sudo(mint.into())?;
        chain
            .0
            .execute_contract(sender, group.clone(), &json!({"convert": {}}), &amount)
    });
    upgrade.assert_refused("can't migrate folkmoot-upgrade", |upgrade| {
        upgrade.chain.upgrade(&upgrade.group, upgrade.group_code)
    });
    let querier = upgrade.chain.0.wrap();
    let answer = querier.query_wasm_smart::<Value>(&upgrade.group, &json!({"group": {}}));
    let error = answer.unwrap_err().to_string();
    assert!(error.contains("1000 entries done"), "{error}");

    let copy = upgrade.chain.store_group_code(target());
    upgrade
        .send(&json!({"convert": {"code_id": copy}}))
        .unwrap();
    assert_eq!(upgrade.state().0, copy);
}

#[test]
fn an_upgrade_that_could_not_finish_does_not_start() {
    let mut upgrade = Upgrade::small().with_many_ballots();
    for _ in 0..20 {
        upgrade
            .chain
            .store_group_code(Checksum::generate(b"other code"));
    }
    upgrade.upgrade_code = upgrade.chain.store_upgrade_code();
    upgrade.assert_refused("is not stored within 20 ids", Upgrade::start);

    let mut upgrade = Upgrade::small().with_many_ballots();
    upgrade.set(b"t", &[2, 0xff]);
    upgrade.assert_refused("can't convert the record 74", Upgrade::start);

    let mut upgrade = Upgrade::small().with_many_ballots();
    upgrade.set(&ballot_key(5), &[9]);
    upgrade.assert_refused("its version is 9", Upgrade::start);

    let recording = &recordings("f30740b")[0];
    let mut upgrade = Upgrade::new(recording, &recording.groups[0]);
    upgrade.assert_refused("not a group of release 26a1be1", Upgrade::start);
}

#[test]
fn a_group_with_another_admin_is_refused() {
    Upgrade::small().assert_refused("its own admin", |upgrade| {
        let Upgrade {
            chain,
            group,
            upgrade_code,
            ..
        } = upgrade;
        let admin = chain.0.api().addr_make("an admin");
        let hand_over = cosmwasm_std::WasmMsg::UpdateAdmin {
            contract_addr: group.to_string(),
            admin: admin.to_string(),
        };
        chain.0.execute(group.clone(), hand_over.into())?;
        chain
            .0
            .migrate_contract(admin, group.clone(), &json!({}), *upgrade_code)
    });
}

#[test]
fn a_damaged_record_in_a_later_batch_does_not_lock_the_group() {
    let mut upgrade = Upgrade::small().with_many_ballots();
    upgrade.set(&ballot_key(DEFAULT_BATCH), &[9]);
    upgrade.start().unwrap();
    let response = upgrade.send(&json!({"convert": {}})).unwrap();
    let attributes = response.events.iter().flat_map(|event| &event.attributes);
    assert_eq!(attributes.filter(|one| one.key == "skipped").count(), 1);
    assert_eq!(upgrade.state().0, upgrade.group_code);
}
