//! Routes ABCI queries by their gRPC path.

mod auth;
mod bank;
mod feegrant;
mod grpc;
mod node;
mod pagination;
pub mod restricted;
mod tx;
mod wasm;

use super::error::{AbciError, Kind};
use super::machine::Machine;
use super::persistence::ledger::Ledger;

/// Runs the query at `path`, and returns the protobuf response.
pub fn answer(
    machine: &mut Machine,
    ledger: &Ledger,
    path: &str,
    data: &[u8],
) -> Result<Vec<u8>, AbciError> {
    let (service, name) = path.rsplit_once('/').unwrap_or_default();
    let answer = match service {
        "/cosmos.auth.v1beta1.Query" => auth::answer(machine, name, data),
        "/cosmos.bank.v1beta1.Query" => bank::answer(machine, name, data),
        "/cosmos.feegrant.v1beta1.Query" => feegrant::answer(machine, name, data),
        "/cosmos.base.node.v1beta1.Service" => node::answer(machine, name),
        "/cosmwasm.wasm.v1.Query" => machine.run_query(|machine| wasm::answer(machine, name, data)),
        "/cosmos.tx.v1beta1.Service" => tx::answer(machine, ledger, name, data),
        _ if path.is_empty() => {
            let detail = "no query path provided";
            Err(AbciError::new(Kind::UnknownRequest, detail))
        }
        _ => Err(grpc::unknown()),
    };
    answer.map_err(router_error)
}

/// Sends a JSON query to a contract, and returns its answer.
pub fn contract(machine: &Machine, address: &str, message: &[u8]) -> Result<Vec<u8>, AbciError> {
    machine.run_query(|machine| wasm::ask(machine, address, message))
}

/// Converts an error as the SDK's query router does: the text survives, but the codespace and code become one of a few
/// generic ones. An error that is already a gRPC status keeps its kind.
fn router_error(error: AbciError) -> AbciError {
    match error.kind() {
        _ if error.log().starts_with("rpc error: ") => error,
        Kind::InvalidRequest | Kind::UnknownRequest | Kind::InvalidHeight => error,
        // In Go these are unregistered errors.
        Kind::InvalidAddress | Kind::Plain => AbciError::new(Kind::InvalidRequest, error.detail()),
        _ => AbciError::new(Kind::UnknownRequest, error.log()),
    }
}
