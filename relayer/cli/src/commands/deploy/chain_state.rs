//! Reads the groups' current state and proposals, and keeps them until the deployer changes something.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use folkmoot_api::action::Action;
use folkmoot_api::msg::{CharterView, GroupView, HouseView, SeatView, UplinkView};
use folkmoot_chain::Client;
use folkmoot_rules::{ProposalId, SeatId, Status};

use crate::CliError;
use crate::chain::reader::Reader;

pub struct GroupState {
    pub view: GroupView,
    pub charter: CharterView,
    /// Only the seats that haven't ended.
    pub seats: BTreeMap<SeatId, SeatView>,
    pub representatives: BTreeSet<SeatId>,
    pub uplinks: Vec<UplinkView>,
    pub houses: Vec<HouseView>,
    pub reviewed: Vec<HouseView>,
    pub has_bylaws: bool,
}

impl GroupState {
    async fn read(reader: &Reader<'_>) -> Result<Self, CliError> {
        let view = reader.group().await?;
        let seats = reader.seats().await?.into_iter();
        let seats = seats.filter(|seat| seat.left_at.is_none());
        let seats = seats.map(|seat| (seat.seat, seat)).collect();
        let representatives = reader.representatives().await?;
        let representatives = representatives.iter().map(|seat| seat.seat).collect();
        Ok(Self {
            view,
            charter: reader.charter().await?,
            seats,
            representatives,
            uplinks: reader.uplinks().await?,
            houses: reader.houses().await?,
            reviewed: reader.reviewed().await?,
            has_bylaws: reader.adopted_bylaws().await?.is_some(),
        })
    }

    pub const fn is_founded(&self) -> bool {
        self.view.founded_at.is_some()
    }

    pub fn names_account(&self, account: &str) -> bool {
        let mut accounts = self.charter.charter.group_accounts.iter();
        accounts.any(|named| named == account)
    }
}

/// One of a group's own proposals.
pub struct Proposal {
    pub id: ProposalId,
    pub status: Status,
    pub actions: Vec<Action>,
}

pub struct ChainState<'a> {
    client: &'a Client,
    /// The addresses of the file's groups.
    own: BTreeSet<String>,
    names: BTreeMap<String, String>,
    groups: BTreeMap<String, Option<Arc<GroupState>>>,
    statuses: BTreeMap<String, Vec<(ProposalId, Status)>>,
    proposals: BTreeMap<(String, ProposalId), Arc<Proposal>>,
}

impl<'a> ChainState<'a> {
    /// `addresses` has those of the file's groups, by name.
    pub fn new(client: &'a Client, addresses: &BTreeMap<String, String>) -> Self {
        let names = addresses
            .iter()
            .map(|(name, address)| (address.clone(), name.clone()));
        Self {
            client,
            own: addresses.values().cloned().collect(),
            names: names.collect(),
            groups: BTreeMap::new(),
            statuses: BTreeMap::new(),
            proposals: BTreeMap::new(),
        }
    }

    /// Returns `None` if there is no contract. So it does for a group outside the file that the deployer can't read,
    /// such as a private group or one on another site.
    pub async fn group(&mut self, address: &str) -> Result<Option<Arc<GroupState>>, CliError> {
        if let Some(known) = self.groups.get(address) {
            return Ok(known.clone());
        }
        let mut state = None;
        if self.client.contract_info(address).await?.is_some() {
            let read = GroupState::read(&Reader::new(self.client, address)).await;
            state = if self.own.contains(address) {
                Some(read?)
            } else {
                read.ok()
            };
        }
        if let Some(state) = &state {
            let name = self.names.entry(address.to_owned());
            name.or_insert_with(|| state.view.name.clone());
        }
        let state = state.map(Arc::new);
        self.groups.insert(address.to_owned(), state.clone());
        Ok(state)
    }

    /// Like [`Self::group`], and also `None` while the group's founding is unfinished.
    pub async fn founded(&mut self, address: &str) -> Result<Option<Arc<GroupState>>, CliError> {
        Ok(self
            .group(address)
            .await?
            .filter(|state| state.is_founded()))
    }

    /// Returns a group's own proposals that are unfinished or have a number above `after`.
    pub async fn proposals(
        &mut self,
        address: &str,
        after: u64,
    ) -> Result<Vec<Arc<Proposal>>, CliError> {
        let reader = Reader::new(self.client, address);
        if !self.statuses.contains_key(address) {
            let mut views = reader.proposals(true).await?;
            views.retain(|view| !view.origin.is_mirror());
            let statuses = views.iter().map(|view| (view.proposal, view.status));
            self.statuses.insert(address.to_owned(), statuses.collect());
        }
        let mut listed = self.statuses.get(address).cloned().unwrap_or_default();
        listed.retain(|(id, status)| id.0 > after || !status.is_final());
        let mut found = Vec::new();
        for (id, status) in listed {
            let key = (address.to_owned(), id);
            let proposal = match self.proposals.get(&key) {
                Some(known) => Arc::clone(known),
                None => {
                    let actions = reader.content(id).await?.actions;
                    Arc::new(Proposal {
                        id,
                        status,
                        actions,
                    })
                }
            };
            self.proposals.insert(key, Arc::clone(&proposal));
            found.push(proposal);
        }
        Ok(found)
    }

    /// Returns the address itself for a group that is neither in the file nor has been read.
    pub fn name<'n>(&'n self, address: &'n str) -> &'n str {
        self.names.get(address).map_or(address, String::as_str)
    }

    pub fn forget(&mut self) {
        self.groups.clear();
        self.statuses.clear();
        self.proposals.clear();
    }
}
