//! The admin's operations: migrating a contract and changing its admin.

use cosmos_sdk_proto::cosmwasm::wasm::v1::{
    ContractCodeHistoryEntry, ContractCodeHistoryOperationType, ContractInfo,
};
use cosmwasm_std::{Addr, Binary, Event, MigrateInfo, Storage};

use super::call::EntryPoint;
use super::keeper::{Ctx, Keeper};
use super::response::CONTRACT_ATTRIBUTE;
use super::{records, validate};
use crate::chain::error::{AbciError, Kind};
use crate::chain::gas;

const MIGRATE: EntryPoint = EntryPoint {
    location: "Loading CosmWasm module: migrate",
    error_kind: Kind::MigrationFailed,
};

impl Keeper {
    /// Lets a contract update its records after a later native contract took over its code id. There is no transaction, so
    /// the response is dropped.
    pub(crate) fn migrate_in_place(
        &self,
        ctx: &Ctx<'_>,
        storage: &mut dyn Storage,
        address: &Addr,
        code_id: u64,
    ) -> Result<(), AbciError> {
        let info = MigrateInfo {
            sender: address.clone(),
            old_migrate_version: None,
        };
        self.call(
            ctx,
            storage,
            (address, code_id),
            &MIGRATE,
            |contract, deps, env| contract.migrate(deps, env, b"{}".to_vec(), info).map(drop),
        )
    }

    /// Migrates a contract to another code.
    pub(super) fn migrate(
        &self,
        ctx: &Ctx<'_>,
        storage: &mut dyn Storage,
        (sender, to): (&Addr, &Addr),
        code_id: u64,
        msg: Binary,
        events: &mut Vec<Event>,
    ) -> Result<Option<Binary>, AbciError> {
        validate::code_id(code_id)?;
        validate::payload(&msg)?;
        self.meter.pay(gas::CONTRACT_MESSAGE, MIGRATE.location);
        let mut info = self.require_admin(storage, sender, to, "can not migrate")?;
        records::code(storage, code_id)
            .map_err(|_| AbciError::new(Kind::InvalidRequest, "unknown code"))?;
        let migrate_info = MigrateInfo {
            sender: sender.clone(),
            // Native contracts declare no migrate version.
            old_migrate_version: None,
        };
        let (at, bytes) = ((to, code_id), msg.to_vec());
        let response = self.call(ctx, storage, at, &MIGRATE, |contract, deps, env| {
            contract.migrate(deps, env, bytes, migrate_info)
        })?;
        let entry = ContractCodeHistoryEntry {
            operation: ContractCodeHistoryOperationType::Migrate.into(),
            code_id,
            updated: Some(self.tx_position(ctx.block)),
            msg: msg.into(),
        };
        records::append_history(storage, to.as_str(), &entry);
        info.code_id = code_id;
        records::save_contract(storage, to.as_str(), &info);
        events.push(
            Event::new("migrate")
                .add_attribute("code_id", code_id.to_string())
                .add_attribute(CONTRACT_ATTRIBUTE, to),
        );
        self.respond(ctx, storage, to, response, events)
            .map_err(|error| error.within("dispatch"))
    }

    fn require_admin(
        &self,
        storage: &dyn Storage,
        sender: &Addr,
        to: &Addr,
        denied: &str,
    ) -> Result<ContractInfo, AbciError> {
        let info = records::contract(storage, to.as_str())
            .map_err(|_| AbciError::new(Kind::InvalidRequest, "unknown contract"))?;
        if info.admin != sender.as_str() {
            return Err(AbciError::new(Kind::Unauthorized, denied));
        }
        Ok(info)
    }

    /// Changes a contract's admin. An empty `admin` clears it.
    pub(super) fn set_admin(
        &self,
        storage: &mut dyn Storage,
        sender: &Addr,
        contract: &str,
        admin: &str,
    ) -> Result<Event, AbciError> {
        let to = self.parse_address("contract", contract)?;
        if admin == sender.as_str() {
            let detail = "new admin is the same as the old";
            return Err(AbciError::new(Kind::Invalid, detail));
        }
        self.meter.pay(gas::ADMIN, "wasm admin");
        let mut info = self.require_admin(storage, sender, &to, "can not modify contract")?;
        admin.clone_into(&mut info.admin);
        records::save_contract(storage, to.as_str(), &info);
        Ok(Event::new("update_contract_admin")
            .add_attribute(CONTRACT_ATTRIBUTE, &to)
            .add_attribute("new_admin_address", admin))
    }
}
