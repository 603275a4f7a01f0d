//! Routes each wasm message to its handler, and handles `Execute`.

use cosmos_sdk_proto::cosmwasm::wasm::v1::MsgExecuteContractResponse;
use cosmwasm_std::{Addr, Binary, Coin, Event, MessageInfo, Storage, WasmMsg};
use cw_multi_test::AppResponse;
use prost::Message;

use super::call::{DepthGuard, EntryPoint, MAX_CALL_DEPTH};
use super::instantiate::Instantiation;
use super::keeper::{Ctx, Keeper};
use super::response::CONTRACT_ATTRIBUTE;
use super::{records, validate};
use crate::chain::error::{AbciError, Kind};
use crate::chain::gas;

const EXECUTE: EntryPoint = EntryPoint {
    location: "Loading CosmWasm module: execute",
    error_kind: Kind::ExecuteFailed,
};
impl Keeper {
    /// Executes a contract message. The data in the result is the message's protobuf response.
    pub fn run(
        &self,
        ctx: &Ctx<'_>,
        storage: &mut dyn Storage,
        sender: &Addr,
        msg: WasmMsg,
    ) -> Result<AppResponse, AbciError> {
        let _level = DepthGuard::enter(&self.depth, MAX_CALL_DEPTH, Kind::CallDepth)?;
        let mut events = Vec::new();
        let data = match msg {
            WasmMsg::Execute {
                contract_addr,
                msg,
                funds,
            } => {
                let to = self.parse_address("contract", &contract_addr)?;
                if let Some(called) = self.called.borrow_mut().as_mut() {
                    called.push(to.to_string());
                }
                self.execute(ctx, storage, (sender, &to), msg, funds, &mut events)?
            }
            WasmMsg::Migrate {
                contract_addr,
                new_code_id,
                msg,
            } => {
                let to = self.parse_address("contract", &contract_addr)?;
                let parties = (sender, &to);
                self.migrate(ctx, storage, parties, new_code_id, msg, &mut events)?
            }
            WasmMsg::UpdateAdmin {
                contract_addr,
                admin,
            } => {
                let admin = self.parse_address("new admin", &admin)?;
                events.push(self.set_admin(storage, sender, &contract_addr, admin.as_str())?);
                None
            }
            WasmMsg::ClearAdmin { contract_addr } => {
                events.push(self.set_admin(storage, sender, &contract_addr, "")?);
                None
            }
            other => {
                let new = Instantiation::of(other)?;
                return self.instantiate(ctx, storage, sender, new);
            }
        };
        Ok(app_response(events, data))
    }

    fn execute(
        &self,
        ctx: &Ctx<'_>,
        storage: &mut dyn Storage,
        (sender, to): (&Addr, &Addr),
        msg: Binary,
        funds: Vec<Coin>,
        events: &mut Vec<Event>,
    ) -> Result<Option<Binary>, AbciError> {
        validate::payload(&msg)?;
        self.meter.pay(gas::CONTRACT_MESSAGE, EXECUTE.location);
        let code_id = records::contract(storage, to.as_str())?.code_id;
        let funds = self.deposit(storage, (sender, to), &funds, events)?;
        let info = MessageInfo {
            sender: sender.clone(),
            funds,
        };
        let at = (to, code_id);
        let response = self.call(ctx, storage, at, &EXECUTE, |contract, deps, env| {
            contract.execute(deps, env, info, msg.into())
        })?;
        events.push(Event::new("execute").add_attribute(CONTRACT_ATTRIBUTE, to));
        self.respond(ctx, storage, to, response, events)
    }
}

/// Builds the response to an execute or migrate message. Both have only a `data` field.
fn app_response(events: Vec<Event>, data: Option<Binary>) -> AppResponse {
    let encode = |data: Binary| MsgExecuteContractResponse { data: data.into() }.encode_to_vec();
    AppResponse {
        events,
        data: data.map(|data| encode(data).into()),
    }
}
