//! Compares a deployment with the chain before anything is sent, so that a dry run fails where the real run would.

use std::collections::BTreeMap;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::charter::{Basis, CharterSpec};
use folkmoot_chain::Node;
use folkmoot_embedded::BALLOT_BOX_WASM;
use folkmoot_founding::StandardBox;

use super::deployment::Deployment;
use super::federation::in_group;
use super::group::Group;
use super::relayer::Relayer;
use crate::chain::code::Code;
use crate::chain::permissions::{check_can_create, check_can_upload};
use crate::chain::reader::Reader;
use crate::{CliError, display};

impl Deployment<'_> {
    /// Checks that existing groups match the file, and that the deployer may create the others and can pay for them.
    /// Returns those others.
    pub async fn check(
        &self,
        code: &Code,
        relayer: Option<&Relayer>,
    ) -> Result<Vec<&Group>, CliError> {
        let (client, deployer) = (&self.session.client, &self.session.address);
        let mut unfounded = Vec::new();
        let mut creates_any = false;
        for group in &self.federation.groups {
            let checked = self.check_existing_overseer(group).await;
            checked.map_err(|error| in_group(&group.name, &error))?;
            let address = self.address(group)?;
            let exists = client.contract_info(address).await?.is_some();
            if !exists {
                creates_any = true;
                check_weights(group).map_err(|error| in_group(&group.name, &error))?;
            }
            if !(exists && self.check_founded(group, address).await?) {
                unfounded.push(group);
            }
        }
        if creates_any {
            check_can_create(client, deployer, code).await?;
        }
        if unfounded.iter().any(|group| group.has_bylaws) {
            self.check_ballot_box().await?;
        }
        let deposits = unfounded.iter().flat_map(|group| &group.deposit);
        let for_relayer = relayer.into_iter().flat_map(|relayer| &relayer.deposit);
        self.check_funds(deposits.chain(for_relayer).collect())
            .await?;
        if !unfounded.is_empty() && client.account(deployer).await?.is_none() {
            return Err(CliError::refused(format!(
                "{deployer} can't pay: the chain has no such account, so send it some coins"
            )));
        }
        Ok(unfounded)
    }

    async fn check_ballot_box(&self) -> Result<(), CliError> {
        let (client, deployer) = (&self.session.client, &self.session.address);
        let ballot_box = StandardBox::new(BALLOT_BOX_WASM);
        let codes = client.codes().await?;
        if !codes.iter().any(|code| ballot_box.is_code(code)) {
            check_can_upload(client, deployer, "ballot box that `bylaws = true` needs").await?;
        }
        Ok(())
    }

    async fn check_funds(&self, unpaid: Vec<&Coin>) -> Result<(), CliError> {
        let client = &self.session.client;
        let mut deposits: BTreeMap<&str, Uint256> = BTreeMap::new();
        for coin in unpaid {
            let sum = deposits.entry(&coin.denom).or_default();
            *sum = sum.saturating_add(coin.amount);
        }
        for (denom, sum) in deposits {
            let deployer = &self.session.address;
            let held = client.balance(deployer, denom).await?;
            if Uint256::from(held) < sum {
                return Err(CliError::refused(format!(
                    "the deposits total {sum}{denom}, but {deployer} has only {held}{denom}"
                )));
            }
        }
        Ok(())
    }

    /// Checks an oversight group that the file names by its address.
    async fn check_existing_overseer(&self, group: &Group) -> Result<(), CliError> {
        match &group.oversight {
            Some(oversight) if !self.addresses.contains_key(&oversight.overseer) => {
                let reader = Reader::new(&self.session.client, &oversight.overseer);
                oversight.check_overseer(&reader.charter().await?.charter)
            }
            _ => Ok(()),
        }
    }

    /// Returns whether the group's founding is complete. Fails if it was founded with other rules than the file has.
    async fn check_founded(&self, group: &Group, address: &str) -> Result<bool, CliError> {
        let reader = Reader::new(&self.session.client, address);
        let first = reader.charter_version(Some(1)).await?.charter;
        if self.federation.relayer.is_some() && differ_only_in_accounts(&first, &group.charter) {
            return Err(CliError::refused(format!(
                "group {}: it was created at {address} with other relayers' accounts in its rules. Restore the \
                 relayer's folder from that time. To start again, use a new chain or a different salt",
                group.name
            )));
        }
        if first != group.charter {
            return Err(CliError::refused(format!(
                "group {}: it was created at {address} with different rules from those in the file.{} To change \
                 the rules, propose that in the group. To deploy a separate federation, use a different salt",
                group.name,
                first_difference(&first, &group.charter).unwrap_or_default()
            )));
        }
        let is_founded = reader.group().await?.founded_at.is_some();
        if is_founded && group.has_bylaws && reader.bylaws().await?.bylaws.is_none() {
            return Err(CliError::refused(format!(
                "group {}: it was created without bylaws. Remove `bylaws = true`, or adopt them first with \
                 `folkmoot bylaws propose {address}`",
                group.name
            )));
        }
        Ok(is_founded)
    }
}

/// The contract ignores a weight unless the rules use it.
fn check_weights(group: &Group) -> Result<(), CliError> {
    let weighted = group
        .seats
        .iter()
        .find(|seat| seat.weight.is_some_and(|weight| weight != 1));
    match weighted {
        Some(seat) if group.charter.weighting.basis != Basis::Fixed => {
            Err(CliError::refused(format!(
                "member {:?} has a weight, which its rules would ignore: remove it, or add `weighting = \"fixed\"` to `charter`",
                seat.name
            )))
        }
        _ => Ok(()),
    }
}

/// Quotes the first line in which the descriptions of the two rules differ.
fn first_difference(on_chain: &CharterSpec, in_file: &CharterSpec) -> Option<String> {
    let [on_chain, in_file] =
        [on_chain, in_file].map(|rules| display::charter(display::locale(), rules));
    let mut pairs = on_chain.lines().zip(in_file.lines());
    let (then, now) = pairs.find(|(then, now)| then != now)?;
    Some(format!(
        " It has “{}” The file has “{}”",
        then.trim(),
        now.trim()
    ))
}

fn differ_only_in_accounts(one: &CharterSpec, other: &CharterSpec) -> bool {
    let mut aligned = one.clone();
    aligned.group_accounts.clone_from(&other.group_accounts);
    one != other && aligned == *other
}
