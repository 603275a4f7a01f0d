//! The SDK's `feegrant` module: one account pays another's fees, up to an allowance.

mod allowance;

use cosmos_sdk_proto::cosmos::feegrant::v1beta1::{Grant, MsgGrantAllowance, MsgRevokeAllowance};
use cosmwasm_std::{Coin, Event, Order, Storage};
use prost::Message;

use super::error::{AbciError, Kind};
use super::store::next_prefix;
use super::{address, auth};
use allowance::Allowance;

const GRANTS: &[u8] = b"feegrant/";

fn key(granter: &str, grantee: &str) -> Vec<u8> {
    [GRANTS, grantee.as_bytes(), b"/", granter.as_bytes()].concat()
}

pub fn load(storage: &dyn Storage, granter: &str, grantee: &str) -> Result<Grant, AbciError> {
    let found = storage.get(&key(granter, grantee));
    let grant = found.and_then(|bytes| Grant::decode(bytes.as_slice()).ok());
    grant.ok_or_else(|| AbciError::new(Kind::NotFound, "fee-grant not found"))
}

/// All grants, ordered by grantee.
pub fn all(storage: &dyn Storage) -> Vec<Grant> {
    let end = next_prefix(GRANTS);
    let found = storage.range(Some(GRANTS), end.as_deref(), Order::Ascending);
    found
        .filter_map(|(_, bytes)| Grant::decode(bytes.as_slice()).ok())
        .collect()
}

fn event(kind: &str, granter: &str, grantee: &str) -> Event {
    Event::new(kind)
        .add_attribute("granter", granter)
        .add_attribute("grantee", grantee)
}

fn save(storage: &mut dyn Storage, granter: &str, grantee: &str, allowance: &Allowance) {
    let grant = Grant {
        granter: granter.to_owned(),
        grantee: grantee.to_owned(),
        allowance: Some(allowance.to_any()),
    };
    storage.set(&key(granter, grantee), &grant.encode_to_vec());
}

/// Handles `MsgGrantAllowance`, creating the grantee's account if needed. `now` is the block time.
///
/// # Errors
/// The granter is the grantee, a grant already exists, or the allowance is invalid.
pub fn grant(
    storage: &mut dyn Storage,
    prefix: &str,
    msg: &MsgGrantAllowance,
    now: i64,
) -> Result<Event, AbciError> {
    if msg.grantee.eq_ignore_ascii_case(&msg.granter) {
        let detail = "cannot self-grant fee authorization";
        return Err(AbciError::new(Kind::InvalidAddress, detail));
    }
    let grantee = address::encode(prefix, &address::decode(prefix, &msg.grantee)?)?;
    let granter = address::encode(prefix, &address::decode(prefix, &msg.granter)?)?;
    if storage.get(&key(&granter, &grantee)).is_some() {
        let detail = "fee allowance already exists";
        return Err(AbciError::new(Kind::InvalidRequest, detail));
    }
    let allowance = Allowance::of_any(msg.allowance.as_ref())?;
    allowance.check()?;
    auth::ensure(storage, &grantee);
    if allowance.expires().is_some_and(|expires| expires < now) {
        let detail = "expiration is before current block time";
        return Err(AbciError::new(Kind::InvalidRequest, detail));
    }
    save(storage, &granter, &grantee, &allowance);
    Ok(event("set_feegrant", &granter, &grantee))
}

/// Handles `MsgRevokeAllowance`.
///
/// # Errors
/// There is no such grant.
pub fn revoke(storage: &mut dyn Storage, msg: &MsgRevokeAllowance) -> Result<Event, AbciError> {
    if msg.grantee == msg.granter {
        let detail = "addresses must be different";
        return Err(AbciError::new(Kind::InvalidAddress, detail));
    }
    load(storage, &msg.granter, &msg.grantee)?;
    storage.remove(&key(&msg.granter, &msg.grantee));
    Ok(event("revoke_feegrant", &msg.granter, &msg.grantee))
}

/// Deducts a fee from an allowance, and removes the grant if it is used up. The caller transfers the granter's coins.
///
/// # Errors
/// There is no allowance, or it does not cover the fee or the messages.
pub fn spend(
    storage: &mut dyn Storage,
    (granter, grantee): (&str, &str),
    fee: &[Coin],
    messages: &[&str],
    now: i64,
) -> Result<Vec<Event>, AbciError> {
    let grant = load(storage, granter, grantee)?;
    let mut allowance = Allowance::of_any(grant.allowance.as_ref())?;
    let used = event("use_feegrant", granter, grantee);
    if allowance.accept(fee, messages, now)? {
        storage.remove(&key(granter, grantee));
        return Ok(vec![event("revoke_feegrant", granter, grantee), used]);
    }
    save(storage, granter, grantee, &allowance);
    Ok(vec![used, event("update_feegrant", granter, grantee)])
}
