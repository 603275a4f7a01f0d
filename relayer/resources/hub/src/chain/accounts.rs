//! The group accounts that this server holds. They determine which cooperatives and members it works for.

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_api::msg::LinkState;
use folkmoot_api::wallet::Holder;
use folkmoot_chain::Signer;
use folkmoot_commons::{Command, Refusal, Rule, Seal, State, ensure};
use folkmoot_detail::detail;
use uuid::Uuid;

use super::partners::Tenure;
use super::reader::ChainReader;
use crate::relayer::Relayer;

/// Signs for groups, using the relayer's keys.
pub(crate) struct GroupAccounts {
    prefix: String,
    chain: Arc<ChainReader>,
    relayer: Arc<dyn Relayer>,
}

impl GroupAccounts {
    pub fn new(prefix: &str, chain: &Arc<ChainReader>, relayer: &Arc<dyn Relayer>) -> Self {
        Self {
            prefix: prefix.to_owned(),
            chain: Arc::clone(chain),
            relayer: Arc::clone(relayer),
        }
    }

    /// Returns the key of a group's account, if this server has it.
    pub fn signer(&self, group: &str) -> Option<Arc<dyn Signer>> {
        self.relayer.signer(group)
    }

    pub fn is_suspended(&self, group: &str) -> bool {
        self.relayer.is_suspended(group)
    }

    /// Returns true if this server writes for the cooperative.
    pub fn serves(&self, state: &State, cooperative: Uuid) -> bool {
        state
            .group_of(cooperative)
            .is_some_and(|group| self.signer(group).is_some())
    }

    /// Returns the origin of the server that must decide a command, or `None` if it is this one.
    pub(crate) fn home_server(
        &self,
        state: &State,
        command: &Command,
    ) -> Result<Option<String>, Refusal> {
        let home = command.home(state);
        if state.get(home).is_none() || self.serves(state, home) {
            return Ok(None);
        }
        let registration = &state.cooperative(home)?.registration;
        Ok(Some(registration.arrangements.server.clone()))
    }

    /// Signs a text with a group's account.
    pub async fn seal(&self, group: &str, text: &str) -> Result<Seal, Refusal> {
        let (signer, model) = (self.signer(group), self.chain.model());
        let (signer, known) = signer
            .zip(model.group(group))
            .ok_or_else(|| Rule::Forbidden.because(detail!("server-has-no-account", group)))?;
        let signed = folkmoot_wallets::sign_adr036(&*signer, &self.prefix, text)
            .await
            .map_err(|error| Rule::Unavailable.because(error))?;
        let (account, charter) = (signed.wallet.key().to_owned(), &known.state.about.charter);
        ensure!(
            charter.charter.group_accounts.contains(&account),
            Forbidden,
            "account-not-in-charter",
            group,
            account
        );
        Ok(Seal {
            group: group.to_owned(),
            charter_version: charter.version,
            account,
            signature: signed.signature.to_base64(),
            caveats: None,
        })
    }

    /// Signs a text for each of the groups that this server can still sign for.
    pub(crate) async fn seal_all(&self, groups: &BTreeSet<String>, text: &str) -> Vec<Seal> {
        futures::future::join_all(groups.iter().map(|group| self.seal(group, text)))
            .await
            .into_iter()
            .flatten()
            .collect()
    }

    /// Returns the seat that a wallet controls by itself, in a group that this server signs for.
    pub fn seat_of(&self, group: &str, wallet: &str) -> Option<u32> {
        let model = self.chain.model();
        let seat = model.group(group)?.state.seats.of(wallet)?;
        (matches!(seat.holder, Holder::Keys { signatures: 1, .. }) && self.signer(group).is_some())
            .then_some(seat.seat.0)
    }

    /// Returns the network's groups that this server signs for and in which the wallet controls a seat by itself.
    pub fn groups_of(&self, wallet: &str, tenure: Tenure) -> Vec<String> {
        let model = self.chain.model();
        let networks = self.chain.networks(&model).into_iter();
        let seats = networks.flat_map(|network| network.state.seats.of_groups());
        let counted = seats.filter(|seat| {
            let has_joined = seat.link == Some(LinkState::Linked);
            match seat.left_at {
                // A group that has been offered a seat can vote on sharing as it joins.
                None => true,
                Some(_) => has_joined && tenure == Tenure::CurrentOrFormer,
            }
        });
        let mut groups: Vec<String> = Vec::new();
        for group in counted.flat_map(|seat| seat.holder.keys()) {
            if self.seat_of(group, wallet).is_some() && groups.iter().all(|own| own != group) {
                groups.push(group.to_owned());
            }
        }
        groups
    }

    /// Checks that the network's group has been read, and each member group that this server signs for.
    pub fn check_ready(&self) -> Result<(), Refusal> {
        let model = self.chain.model_with_network()?;
        let network = model.group(&self.chain.network).into_iter();
        let seats = network.flat_map(|network| network.state.seats.held());
        let linked = seats.filter(|seat| seat.link == Some(LinkState::Linked));
        for group in linked.flat_map(|seat| seat.holder.keys()) {
            ensure!(
                model.group(group).is_some() || self.signer(group).is_none(),
                Unavailable,
                "group-not-read",
                group
            );
        }
        Ok(())
    }

    /// Waits until [`Self::check_ready`] passes or the journal stops.
    pub async fn ready(&self) {
        let mut models = self.chain.subscribe();
        while self.check_ready().is_err() && models.changed().await.is_ok() {}
    }
}
