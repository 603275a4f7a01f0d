//! An in-memory chain that holds a recorded state and runs the current contracts.

use cosmwasm_std::testing::MockApi;
use cosmwasm_std::{Addr, Binary, Checksum, Record, StdResult, Storage, WasmMsg};
use cw_multi_test::{App, AppBuilder, AppResponse, ContractWrapper, Executor, no_init};
use folkmoot_ballot_box::contract as ballot_box;
use folkmoot_group::contract as group;
use folkmoot_upgrade::contract as upgrade;
use serde_json::Value;

use crate::answers::differences;
use crate::interpreter::Interpreted;
use crate::recording::{Answers, Recording};

/// The checksum that the upgrade contract is built for.
pub fn target() -> Checksum {
    Checksum::generate(b"the current group contract")
}

pub struct Chain(pub App);

impl Chain {
    fn without_code(recording: &Recording) -> Self {
        let app = AppBuilder::new()
            .with_api(MockApi::default().with_prefix("wasm"))
            .with_block(recording.before.block.clone());
        let mut chain = Self(app.build(no_init));
        chain.set(&recording.storage);
        chain
    }

    /// Runs the wasm of a group contract and of its ballot box.
    pub fn load_with_wasm(recording: &Recording, codes: [&'static [u8]; 2]) -> Self {
        let mut chain = Self::without_code(recording);
        for (id, _) in (1..).zip(&recording.codes) {
            let code = codes[usize::from(recording.box_codes.contains(&id))];
            chain.0.store_code(Box::new(Interpreted::new(code)));
        }
        chain
    }

    pub fn load(recording: &Recording) -> Self {
        let mut chain = Self::without_code(recording);
        for (id, checksum) in (1..).zip(&recording.codes) {
            if recording.box_codes.contains(&id) {
                chain.store_box_code()
            } else {
                chain.store_group_code(*checksum)
            };
        }
        chain
    }

    pub fn store_group_code(&mut self, checksum: Checksum) -> u64 {
        let code = ContractWrapper::new(
            folkmoot_group::contract::execute,
            group::instantiate,
            folkmoot_group::contract::query,
        )
        .with_reply(group::reply)
        .with_migrate(|deps, env, msg, _| group::migrate(deps, env, msg))
        .with_checksum(checksum);
        self.0.store_code(Box::new(code))
    }

    pub fn store_box_code(&mut self) -> u64 {
        let code = ContractWrapper::new(
            ballot_box::execute,
            ballot_box::instantiate,
            ballot_box::query,
        );
        self.0.store_code(Box::new(code))
    }

    pub fn store_upgrade_code(&mut self) -> u64 {
        let code = ContractWrapper::new(
            |deps, env, info, msg| upgrade::execute(deps, env, &info, msg, target()),
            group::instantiate,
            upgrade::query,
        )
        .with_migrate(|deps, env, msg, _| upgrade::migrate(deps, env, msg));
        self.0.store_code(Box::new(code))
    }

    fn set(&mut self, entries: &[(Binary, Binary)]) {
        for (key, value) in entries {
            self.0.storage_mut().set(key, value);
        }
    }

    pub fn convert(&mut self, group: &Addr) -> StdResult<bool> {
        folkmoot_upgrade::convert(self.0.contract_storage_mut(group).as_mut())
    }

    /// Sends the message that every release sends when it executes an `upgrade` action.
    pub fn upgrade(&mut self, group: &Addr, new_code_id: u64) -> StdResult<AppResponse> {
        let migrate = WasmMsg::Migrate {
            contract_addr: group.to_string(),
            new_code_id,
            msg: b"{}".into(),
        };
        self.0.execute(group.clone(), migrate.into())
    }

    pub fn code_of(&self, group: &Addr) -> u64 {
        self.0.contract_data(group).unwrap().code_id
    }

    pub fn records(&self, group: &Addr) -> Vec<Record> {
        self.0.dump_wasm_raw(group)
    }

    /// Compares the answers, sends the recorded messages and compares again. Returns what differs from the release.
    pub fn replay(&mut self, recording: &Recording) -> Vec<String> {
        let mut found = self.compare(&recording.before);
        for (index, step) in recording.steps.iter().enumerate() {
            self.0.set_block(step.block.clone());
            self.set(&step.minted);
            let result = self.0.execute(step.sender.clone(), step.msg.clone());
            if result.is_err() != step.refused {
                let error = result.err().map(|error| error.to_string());
                found.push(format!("step {index} ended with the error {error:?}"));
            }
        }
        // Release 26a1be1 raised a seat's revision on every change. Now only a decision about the seat raises it.
        let after = self.compare(&recording.after).into_iter();
        found.extend(
            after.filter(|one| !(one.starts_with(r#"{"seat"#) && one.contains(".revision was"))),
        );
        let name = &recording.name;
        found.iter().map(|one| format!("{name}: {one}")).collect()
    }

    fn compare(&mut self, released: &Answers) -> Vec<String> {
        self.0.set_block(released.block.clone());
        let mut found = Vec::new();
        for one in &released.answers {
            let path = one.query.to_string();
            match self
                .0
                .wrap()
                .query_wasm_smart::<Value>(&one.group, &one.query)
            {
                Ok(answer) => found.extend(differences(&path, &one.answer, &answer)),
                Err(error) => found.push(format!("{path}: {error}")),
            }
        }
        found
    }
}
