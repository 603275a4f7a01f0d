//! The `cosmos.feegrant` queries.

use cosmos_sdk_proto::cosmos::feegrant::v1beta1::{
    QueryAllowanceRequest, QueryAllowanceResponse, QueryAllowancesByGranterRequest,
    QueryAllowancesByGranterResponse, QueryAllowancesRequest, QueryAllowancesResponse,
};
use prost::Message;

use super::grpc::{request, status, unknown};
use super::pagination;
use crate::chain::error::{AbciError, Kind};
use crate::chain::feegrant;
use crate::chain::machine::Machine;

pub fn answer(machine: &Machine, name: &str, data: &[u8]) -> Result<Vec<u8>, AbciError> {
    let state = machine.view();
    Ok(match name {
        "Allowance" => {
            let req: QueryAllowanceRequest = request(data)?;
            let found = feegrant::load(state, &req.granter, &req.grantee);
            let found =
                found.map_err(|error| status("Internal", Kind::InvalidRequest, error.log()))?;
            let allowance = Some(found);
            QueryAllowanceResponse { allowance }.encode_to_vec()
        }
        "Allowances" => {
            let req: QueryAllowancesRequest = request(data)?;
            let mut all = feegrant::all(state);
            all.retain(|grant| grant.grantee == req.grantee);
            let (allowances, pagination) = pagination::paginate(all, req.pagination.as_ref())?;
            QueryAllowancesResponse {
                allowances,
                pagination,
            }
            .encode_to_vec()
        }
        "AllowancesByGranter" => {
            let req: QueryAllowancesByGranterRequest = request(data)?;
            let mut all = feegrant::all(state);
            all.retain(|grant| grant.granter == req.granter);
            let (allowances, pagination) = pagination::paginate(all, req.pagination.as_ref())?;
            QueryAllowancesByGranterResponse {
                allowances,
                pagination,
            }
            .encode_to_vec()
        }
        _ => return Err(unknown()),
    })
}
