//! Checks a deployment against the chain before anything is sent, so that a dry run fails where the real run would.

use std::collections::BTreeMap;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::charter::Basis;
use folkmoot_chain::Node;
use folkmoot_embedded::BALLOT_BOX_WASM;
use folkmoot_founding::StandardBox;

use super::chain_state::GroupState;
use super::deployment::Deployment;
use super::edit::{Edit, Key};
use super::edit_checks;
use super::federation::in_group;
use super::group::Group;
use super::oversight::check_response_time;
use super::questions::Questions;
use super::relayer::Relayer;
use super::wait::is_waiting;
use crate::CliError;
use crate::chain::code::Code;
use crate::chain::permissions::{check_can_create, check_can_upload};
use crate::chain::reader::Reader;

impl<'a> Deployment<'a> {
    /// Checks that the existing groups can make their edits, and that the deployer may create the others and can pay
    /// for them. Returns those others.
    pub async fn check(
        &mut self,
        code: &Code,
        relayer: Option<&Relayer>,
    ) -> Result<Vec<&'a Group>, CliError> {
        let session = self.session;
        let federation = self.federation;
        let (client, deployer) = (&session.client, &session.address);
        let mut unfounded = Vec::new();
        let mut creates_any = false;
        for group in &federation.groups {
            let address = self.address(group)?.clone();
            let state = self.chain.group(&address).await?;
            let checked = self.check_group(group, state.as_deref()).await;
            checked.map_err(|error| in_group(&group.name, &error))?;
            creates_any |= state.is_none();
            if !state.is_some_and(|state| state.is_founded()) {
                unfounded.push(group);
            }
        }
        self.check_edits().await?;
        if creates_any {
            check_can_create(client, deployer, code).await?;
        }
        let adopts_bylaws = self.manifest.groups.iter().any(|record| {
            let mut edits = record.pending();
            edits.any(|edit| edit.key == Key::Bylaws)
        });
        if adopts_bylaws || unfounded.iter().any(|group| group.has_bylaws) {
            self.check_ballot_box().await?;
        }
        let mut unpaid: Vec<Coin> = unfounded
            .iter()
            .flat_map(|group| group.founding_deposit())
            .collect();
        for (group, record) in federation.groups.iter().zip(&self.manifest.groups) {
            unpaid.extend(record.deposits.due(&group.deposit));
        }
        unpaid.extend(
            relayer
                .map(|relayer| self.due_to(relayer))
                .unwrap_or_default(),
        );
        self.check_funds(&unpaid).await?;
        if !unfounded.is_empty() && client.account(deployer).await?.is_none() {
            return Err(CliError::refused(format!(
                "{deployer} can't pay: the chain has no such account, so send it some coins"
            )));
        }
        Ok(unfounded)
    }

    /// A lost manifest, another salt or a new release's code would otherwise create a federation a second time.
    pub async fn check_names_are_new(
        &self,
        unfounded: &[&Group],
        questions: &Questions<'_>,
    ) -> Result<(), CliError> {
        if unfounded.is_empty() {
            return Ok(());
        }
        let client = &self.session.client;
        for address in client.contracts_by_creator(&self.session.address).await? {
            if self.addresses.values().any(|own| *own == address) {
                continue;
            }
            // The deployer's other contracts, such as a ballot box, have no name.
            let Ok(name) = Reader::new(client, &address).name().await else {
                continue;
            };
            if unfounded.iter().any(|group| group.name == name) {
                questions.confirm_second_group(&name, &address)?;
            }
        }
        Ok(())
    }

    async fn check_group(&self, group: &Group, state: Option<&GroupState>) -> Result<(), CliError> {
        let client = &self.session.client;
        check_weights(group, state)?;
        if let Some(house) = &group.house
            && !self.addresses.contains_key(&house.address)
        {
            let overseer = Reader::new(client, &house.address).charter().await?;
            check_response_time(house, &overseer.charter)?;
        }
        if group.is_public == Some(false) && self.session.sources().site.is_none() {
            return Err(CliError::refused(
                "only a site can keep a group private, and this chain has none: remove `public = false`",
            ));
        }
        let Some(state) = state else {
            return Ok(());
        };
        if !state.is_founded() && state.charter.charter != group.first_charter() {
            return Err(CliError::refused(
                "its creation was interrupted, and began with other rules: restore those to finish it, and then edit them",
            ));
        }
        if state.is_founded()
            && group.skips_wait
            && is_waiting(&Reader::new(client, &state.view.address)).await
        {
            return Err(CliError::refused(
                "it already waits for its groups, and that can't be turned off: remove `wait_for_groups`",
            ));
        }
        Ok(())
    }

    async fn check_edits(&mut self) -> Result<(), CliError> {
        let mut by_decider: BTreeMap<&str, Vec<&Edit>> = BTreeMap::new();
        for record in &self.manifest.groups {
            let edits: Vec<&Edit> = record.pending().collect();
            let Some(file) = record.file.as_ref().filter(|_| !edits.is_empty()) else {
                continue;
            };
            if let Some(state) = self.chain.founded(&record.address).await? {
                let checked = edit_checks::check(&edits, file, &state);
                checked.map_err(|error| in_group(&record.name, &error))?;
            }
            for edit in edits {
                let decider = file.decider(&record.address, &edit.key);
                by_decider.entry(decider).or_default().push(edit);
            }
        }
        for (decider, edits) in by_decider {
            if let Some(state) = self.chain.founded(decider).await? {
                let checked = edit_checks::check_new_links(&edits, &state);
                checked.map_err(|error| in_group(&state.view.name, &error))?;
            }
        }
        Ok(())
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

    async fn check_funds(&self, unpaid: &[Coin]) -> Result<(), CliError> {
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
}

/// Weights and fixed weighting have an effect only together.
fn check_weights(group: &Group, state: Option<&GroupState>) -> Result<(), CliError> {
    if state.is_some_and(|state| state.charter.charter.weighting.basis == Basis::Fixed) {
        return Ok(());
    }
    let is_fixed = group.charter.weighting.basis == Basis::Fixed;
    if is_fixed && group.seats.iter().all(|seat| seat.weight.is_none()) {
        return Err(CliError::refused(
            "its weighting is fixed, but no member has a weight: give each a whole number, in the key or the column `weight`",
        ));
    }
    let mut seats = group.seats.iter();
    match seats.find(|seat| seat.weight.is_some_and(|weight| weight != 1)) {
        Some(seat) if !is_fixed => Err(CliError::refused(format!(
            "member {:?} has a weight, which its rules would ignore: remove it, or add `weighting = \"fixed\"` to `charter`",
            seat.name
        ))),
        _ => Ok(()),
    }
}
