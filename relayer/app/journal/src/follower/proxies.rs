//! Recognises the proxies among the contracts that groups link with, and reads their state.
//!
//! Nothing is stored, so a process reads each proxy's statements once.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use folkmoot_api::action::Action;
use folkmoot_chain::{BlockView, ChainError, Client};
use folkmoot_protocol::links::proxy::events::ANSWERED;
use folkmoot_protocol::links::proxy::msg::{LinkView, Position, ProxyQuery, Sent};
use folkmoot_protocol::links::proxy::statement::Profile;
use folkmoot_protocol::links::proxy::terms::opposite;
use folkmoot_rules::ProposalId;
use tracing::warn;

use super::group::FollowedGroup;
use crate::model::remote::{Proxy, ProxyRequest};
use crate::model::state::State;

/// The contracts that followed groups refer to, and that aren't followed groups themselves.
#[derive(Default)]
pub(super) struct Proxies {
    contracts: BTreeMap<String, Contract>,
    /// Contracts that are known not to be proxies.
    others: BTreeSet<String>,
    /// Proxies that the follower was asked to follow as groups.
    recognised: BTreeSet<String>,
}

struct Contract {
    /// `None` while there is no contract at the address. A proxy's address is known before it is created.
    proxy: Option<Arc<Proxy>>,
    is_stale: bool,
    /// The number of statements whose copy is current.
    statements_read: u64,
}

impl Proxies {
    /// Checks whether a contract that didn't answer as a group is a proxy, and remembers it if so.
    pub(super) async fn recognise(&mut self, client: &Client, address: &str) -> bool {
        let link: Result<LinkView, _> = client.smart(address, &ProxyQuery::Link {}).await;
        if link.is_ok() {
            self.recognised.insert(address.to_owned());
        }
        link.is_ok()
    }

    pub(super) fn is_recognised(&self, address: &str) -> bool {
        self.recognised.contains(address)
    }

    /// Marks the proxies that a block has changed.
    pub(super) fn observe(&mut self, block: &BlockView) {
        if self.contracts.is_empty() {
            return;
        }
        let succeeded = block.txs.iter().filter(|tx| tx.code == 0);
        for event in succeeded.flat_map(|tx| &tx.events) {
            let address = event.attribute("_contract_address");
            let Some(contract) = address.and_then(|address| self.contracts.get_mut(address)) else {
                continue;
            };
            contract.is_stale = true;
            if event.kind.strip_prefix("wasm-") == Some(ANSWERED) {
                let number = event.attribute("number").and_then(|text| text.parse().ok());
                let earlier = number.map_or(0, |number: u64| number.saturating_sub(1));
                contract.statements_read = contract.statements_read.min(earlier);
            }
        }
    }

    /// Marks everything as changed, after a rollback or when blocks are skipped.
    pub(super) fn invalidate(&mut self) {
        for contract in self.contracts.values_mut() {
            contract.is_stale = true;
            contract.statements_read = 0;
        }
    }

    /// Reads the new and changed proxies, and gives each group its own.
    pub(super) async fn refresh(
        &mut self,
        client: &Client,
        groups: &mut BTreeMap<String, FollowedGroup>,
    ) -> Result<(), ChainError> {
        self.discover(groups);
        let mut others = Vec::new();
        for (address, contract) in &mut self.contracts {
            if !contract.is_stale {
                continue;
            }
            match contract.read(client, address).await {
                Ok(()) => contract.is_stale = false,
                Err(error) if error.is_retry() => return Err(error),
                Err(ChainError::Refused { .. } | ChainError::Decode { .. })
                    if contract.proxy.is_none() =>
                {
                    others.push(address.clone());
                }
                Err(error) => warn!(proxy = address, %error, "the journal can't read a proxy"),
            }
        }
        self.others.extend(others);
        self.contracts
            .retain(|address, _| !self.others.contains(address));
        self.distribute(groups);
        Ok(())
    }

    fn discover(&mut self, groups: &mut BTreeMap<String, FollowedGroup>) {
        let mut found = Vec::new();
        for group in groups.values_mut().filter(|group| !group.is_searched) {
            let Some(state) = &group.state else {
                continue;
            };
            let linked = linked_addresses(state, &group.unsettled, group.searched_proposals);
            for address in linked {
                if group.linked.insert(address.to_owned()) {
                    found.push(address.to_owned());
                }
            }
            group.searched_proposals = state.about.group.proposals;
            group.is_searched = true;
        }
        found.retain(|address| !groups.contains_key(address) && !self.others.contains(address));
        for address in found {
            self.contracts.entry(address).or_insert(Contract {
                proxy: None,
                is_stale: true,
                statements_read: 0,
            });
        }
    }

    fn distribute(&self, groups: &mut BTreeMap<String, FollowedGroup>) {
        let mut by_group = BTreeMap::<&str, Vec<Arc<Proxy>>>::new();
        let contracts = self.contracts.values();
        for proxy in contracts.filter_map(|contract| contract.proxy.as_ref()) {
            let own = by_group.entry(&proxy.own().group).or_default();
            own.push(Arc::clone(proxy));
        }
        for (address, group) in groups {
            let mut own = by_group.remove(address.as_str()).unwrap_or_default();
            // Anybody can create a proxy that names a group.
            own.retain(|proxy| group.linked.contains(proxy.address()));
            let known = group.history.proxies.iter().map(Arc::as_ptr);
            if !known.eq(own.iter().map(Arc::as_ptr)) {
                group.history.proxies = own;
                group.cached = None;
            }
        }
    }
}

/// Returns the groups in a group's links, and in its unsettled proposals and those after the first `searched`.
fn linked_addresses<'a>(state: &'a State, unsettled: &[ProposalId], searched: u64) -> Vec<&'a str> {
    let about = &state.about;
    let mut found: Vec<_> = about
        .uplinks
        .iter()
        .map(|link| link.group.as_str())
        .collect();
    let oversight = about.houses.iter().chain(&about.reviewed);
    found.extend(oversight.map(|link| link.group.as_str()));
    found.extend(state.seats.of_groups().flat_map(|seat| seat.holder.keys()));
    let new = state.proposals.range(ProposalId(searched + 1)..);
    let amendable = unsettled.iter().filter_map(|id| state.proposals.get(id));
    for proposal in new.map(|(_, proposal)| proposal).chain(amendable) {
        for action in &proposal.content.actions {
            match action {
                Action::Join { group, .. }
                | Action::AppointHouse { group, .. }
                | Action::BecomeHouse { group, .. } => found.push(group.as_str()),
                Action::AdmitSeat { seat } if seat.holder.is_group() => {
                    found.extend(seat.holder.keys());
                }
                _ => {}
            }
        }
    }
    found
}

impl Contract {
    async fn read(&mut self, client: &Client, address: &str) -> Result<(), ChainError> {
        if client.contract_info(address).await?.is_none() {
            self.proxy = None;
            self.statements_read = 0;
            return Ok(());
        }
        let link: LinkView = client.smart(address, &ProxyQuery::Link {}).await?;
        if link.terms.party(link.side).proxy != address {
            return Err(ChainError::Decode {
                what: format!("the link of {address}"),
                reason: "its terms name another proxy".to_owned(),
            });
        }
        let position: Position = client.smart(address, &ProxyQuery::Position {}).await?;
        let profile: Option<Profile> = client.smart(address, &ProxyQuery::Profile {}).await?;
        let known = self.proxy.iter().flat_map(|proxy| &proxy.requests);
        let current = known.filter(|request| request.number <= self.statements_read);
        let mut requests: Vec<_> = current.cloned().collect();
        let mut read = self.statements_read;
        while read < position.sent.number {
            let query = ProxyQuery::Statements {
                start_after: Some(read),
                limit: None,
            };
            let page: Vec<Sent> = client.smart(address, &query).await?;
            let Some(last) = page.last().filter(|last| last.number > read) else {
                break;
            };
            read = last.number;
            requests.extend(page.into_iter().filter_map(request).map(Arc::new));
        }
        let first_name = &link.terms.party(opposite(link.side)).name;
        let name = profile.map_or_else(|| first_name.clone(), |profile| profile.name);
        self.statements_read = read;
        self.proxy = Some(Arc::new(Proxy {
            link_id: link.link_id,
            terms: link.terms,
            side: link.side,
            stage: link.stage,
            position,
            name,
            requests,
        }));
        Ok(())
    }
}

fn request(sent: Sent) -> Option<ProxyRequest> {
    let statement = sent.parse().ok()?;
    Some(ProxyRequest {
        number: sent.number,
        at: statement.time,
        message: statement.body.into_message()?,
        answer: sent.answer,
    })
}
