//! Builds the read-only copies of a link's groups from the partner's summaries.
//!
//! A summary is only the partner's word. It may describe the link itself, but it can't give this site's group any other
//! seat, debt or duty, and it has no people.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use folkmoot_api::limits::MAX_NAME;
use folkmoot_api::msg::{ContentView, LinkSide};
use folkmoot_journal::{
    About, BooksHistory, Group, History, Model, Proxy, Remote, State, Timeline, hash_of,
};
use folkmoot_protocol::links::Stage;
use folkmoot_rules::Electorate;

use super::bounds;
use super::items::{GroupSummary, Item, ProposalSummary, SharedParts};
use super::scope::ended_at;
use crate::base::register::Privacy;
use crate::links::addresses::{Incoming, local_address, replace_in};

/// The most groups that one link can describe.
const MAX_GROUPS: usize = 1_000;

#[derive(Default)]
struct Parts {
    proposals: Vec<ProposalSummary>,
    books: BooksHistory,
    accounts: Option<Box<SharedParts>>,
}

struct Builder<'a> {
    incoming: Incoming<'a>,
    local: &'a Group,
    /// This site's addresses for the described groups.
    known: BTreeSet<String>,
    /// The partner, as far as its proxy describes it.
    placeholder: Group,
}

/// Returns the partner's copy, and those of the groups behind it. `summaries` are items in JSON.
pub(super) fn build(
    chain: &Model,
    local: &Group,
    proxy: &Proxy,
    summaries: &[String],
) -> Vec<Arc<Group>> {
    let mut heads = BTreeMap::new();
    let mut parts = BTreeMap::<String, Parts>::new();
    for item in summaries.iter().filter_map(|json| bounds::parse(json)) {
        match item {
            Item::Group(head) if heads.len() < MAX_GROUPS => {
                heads.insert(head.about.group.address.clone(), *head);
            }
            Item::Proposal(summary) => {
                let own = parts.entry(summary.group.clone()).or_default();
                own.proposals.push(*summary);
            }
            Item::Books { group, history } => parts.entry(group).or_default().books = history,
            Item::Parts(shared) => {
                let own = parts.entry(shared.group.clone()).or_default();
                own.accounts = Some(shared);
            }
            Item::Group(_)
            | Item::Text(_)
            | Item::Post(_)
            | Item::Paid(_)
            | Item::Account(_)
            | Item::Dues(_)
            | Item::Answer(_)
            | Item::Transfers(_) => {}
        }
    }
    heads.remove(&proxy.partner().proxy);
    let builder = Builder {
        incoming: Incoming {
            proxy,
            described: heads.keys().map(String::as_str).collect(),
            chain,
        },
        local,
        known: heads
            .keys()
            .map(|there| local_address(proxy, there))
            .collect(),
        placeholder: placeholder(local, proxy),
    };
    let mut copies = Vec::new();
    for (address, head) in &heads {
        let own = parts.remove(address).unwrap_or_default();
        copies.extend(builder.group(address, head, own));
    }
    if !copies.iter().any(|copy| copy.address() == proxy.address()) {
        copies.push(builder.placeholder);
    }
    copies.into_iter().map(Arc::new).collect()
}

fn remote(proxy: &Proxy, address: &str) -> Remote {
    let partner = proxy.partner();
    let addresses = [&partner.group, &partner.proxy];
    let addresses = addresses.map(|there| (there.clone(), local_address(proxy, there)));
    Remote {
        proxy: proxy.address().to_owned(),
        local_group: proxy.own().group.clone(),
        site: partner.url.clone(),
        home_address: address.to_owned(),
        partner_address: address.to_owned(),
        privacy: Privacy::Members.as_str().to_owned(),
        addresses: addresses.into(),
        ..Remote::default()
    }
}

fn about_nobody(about: &About) -> About {
    About {
        group: about.group.clone(),
        charter: about.charter.clone(),
        earlier_charters: Vec::new(),
        uplinks: Vec::new(),
        houses: Vec::new(),
        reviewed: Vec::new(),
        subgroups: Vec::new(),
        representatives: Vec::new(),
        roles: Vec::new(),
        delegations: Vec::new(),
        documents: Vec::new(),
    }
}

/// A group must have rules, so this has the local group's. Nobody may read it, so pages show only its name.
fn placeholder(local: &Group, proxy: &Proxy) -> Group {
    let mut about = about_nobody(&local.state.about);
    let view = &mut about.group;
    view.name.clone_from(&proxy.name);
    proxy.address().clone_into(&mut view.address);
    view.chain_id.clone_from(&proxy.partner().chain_id);
    view.founder.clear();
    view.founded_at = None;
    view.electorate = Electorate::default();
    view.group_electorate = Electorate::default();
    view.core_seats = 0;
    view.proposals = 0;
    let state = State::of_copy(about, Vec::new(), None);
    let remote = remote(proxy, &proxy.partner().group);
    Group::copy(state, History::default(), BooksHistory::default(), remote)
}

impl Builder<'_> {
    fn group(&self, address: &str, head: &GroupSummary, parts: Parts) -> Option<Group> {
        let proxy = self.incoming.proxy;
        let translate = |word: &str| self.incoming.translate(word);
        let is_partner = address == proxy.partner().group;
        let mut remote = self.remote(address, head);
        let mut about = replace_in(&head.about, &translate)?;
        about.group.address = local_address(proxy, address);
        about.group.founder.clear();
        about.group.name = about.group.name.chars().take(MAX_NAME).collect();
        about.subgroups.clear();
        about.representatives.clear();
        about.roles.clear();
        about.delegations.clear();
        let mut state = self.state(about, head, is_partner)?;
        if let Some(rules) = &head.special_rules {
            state.set_special_rules(replace_in(rules, &translate)?);
        }
        Arc::make_mut(&mut state.treasury)
            .sums
            .clone_from(&head.sums);
        if is_partner && proxy.side == LinkSide::Reviewed {
            state.notices = Arc::new(replace_in(&head.notices, &translate)?);
        }
        let mut history = History::default();
        for summary in parts.proposals {
            self.add_proposal(summary, &mut state, &mut history, &mut remote);
        }
        let mut books = self.books(&parts.books, is_partner)?;
        let Some(mut shared) = parts
            .accounts
            .and_then(|shared| shared.received(&self.incoming))
        else {
            return Some(Group::copy(state, history, books, remote));
        };
        shared.mark_refunds(&mut books);
        remote.claims = shared.claims;
        remote.balances = shared
            .balances
            .and_then(|balances| serde_json::to_value(balances).ok());
        let mut copy = Group::copy(state, history, books, remote);
        copy.set_accounts(Some(shared.accounts), shared.settlements);
        Some(copy)
    }

    fn remote(&self, address: &str, head: &GroupSummary) -> Remote {
        let proxy = self.incoming.proxy;
        let mut remote = remote(proxy, address);
        remote.is_described = true;
        remote.silent.clone_from(&head.silent);
        remote.refused_share_at = head.refused_share_at;
        remote.filled_roles.clone_from(&head.filled_roles);
        remote.has_minimum_release = head.reads_handover;
        remote.privacy.clone_from(&head.privacy);
        remote.currency.clone_from(&head.currency);
        let pair = |(home, there): (&str, &str)| (home.to_owned(), local_address(proxy, there));
        match head
            .relayed
            .as_ref()
            .filter(|_| address != proxy.partner().group)
        {
            Some(relayed) => {
                remote.site.clone_from(&relayed.site);
                remote.home_address.clone_from(&relayed.home_address);
                let pairs = relayed.addresses.iter();
                let pairs = pairs.map(|(home, there)| (home.as_str(), there.as_str()));
                remote.addresses = pairs.map(pair).collect();
            }
            None => {
                let described = self.incoming.described.iter();
                remote
                    .addresses
                    .extend(described.map(|there| pair((*there, *there))));
            }
        }
        remote
    }

    /// Only the joint group of the link itself may have this site's group as a partner or as its account holder.
    fn state(&self, about: About, head: &GroupSummary, is_partner: bool) -> Option<State> {
        let proxy = self.incoming.proxy;
        let translate = |word: &str| self.incoming.translate(word);
        let is_joint_group = is_partner && proxy.side == LinkSide::Below;
        let local = self.local.address();
        let mut partners = replace_in(&head.partners, &translate)?;
        partners.retain(|seat| {
            seat.holder.is_group() && (is_joint_group || seat.holder.keys() != [local])
        });
        // A holder that isn't a known group could be a member's wallet.
        partners.retain(|seat| seat.holder.keys().iter().all(|key| self.is_known(key)));
        partners.sort_by_key(|seat| seat.seat);
        partners.dedup_by_key(|seat| seat.seat);
        for seat in &mut partners {
            if proxy.stage == Stage::Ended && seat.holder.keys() == [local] {
                seat.left_at.get_or_insert(ended_at(proxy));
            }
        }
        let books = replace_in(&head.joint_books, &translate)?;
        let books = books.filter(|books| {
            let mut shares = books.partners.iter();
            is_joint_group
                || (books.account_holder != local && shares.all(|share| share.group != local))
        });
        Some(State::of_copy(about, partners, books))
    }

    fn is_known(&self, address: &str) -> bool {
        address == self.local.address() || self.known.contains(address)
    }

    fn books(&self, books: &BooksHistory, is_partner: bool) -> Option<BooksHistory> {
        let side = self.incoming.proxy.side;
        let local = self.local.address();
        let mut books = replace_in(books, &|word: &str| self.incoming.translate(word))?;
        if !is_partner || !matches!(side, LinkSide::Above | LinkSide::Below) {
            books.movements.retain(|movement| movement.other != local);
        }
        if !is_partner || side != LinkSide::Below {
            let changes = &mut books.holder_changes;
            changes.retain(|change| change.from != local && change.to != local);
        }
        Some(books)
    }

    /// Leaves out a proposal whose content doesn't match its own hash.
    fn add_proposal(
        &self,
        summary: ProposalSummary,
        state: &mut State,
        history: &mut History,
        remote: &mut Remote,
    ) -> Option<()> {
        let sent = &summary.proposal;
        let view = &sent.view;
        let mut proposal = replace_in(sent, &|word: &str| self.incoming.translate(word))?;
        proposal = proposal.without_people(&self.placeholder);
        proposal.view.title.clone_from(&view.title);
        proposal.versions.clone_from(&sent.versions);
        let mut timeline = Timeline {
            steps: summary.steps,
            ..Timeline::default()
        };
        if sent.mirrors().is_none() {
            let hash = hash_of(view.version, &view.title, &sent.content)?;
            if view.content_hash != hash {
                return None;
            }
            proposal.content = keep_content(remote, view.content_hash.to_hex(), &sent.content)?;
        }
        for version in &sent.versions {
            let key = version.content_hash.to_hex();
            if let Some(content) = summary.earlier.get(&key)
                && hash_of(version.version, &version.title, content)
                    .is_some_and(|hash| version.content_hash == hash)
            {
                let shown = keep_content(remote, key.clone(), content)?;
                timeline.contents.insert(key, shown);
            }
        }
        history.timelines.insert(view.proposal, Arc::new(timeline));
        state.proposals.insert(view.proposal, Arc::new(proposal));
        Some(())
    }
}

/// Keeps the content that a hash covers, and returns it with this site's addresses.
fn keep_content(remote: &mut Remote, hash: String, signed: &ContentView) -> Option<ContentView> {
    let translate = |word: &str| remote.addresses.get(word).cloned();
    let actions = replace_in(&signed.actions, &translate)?;
    remote.signed.insert(hash, Arc::new(signed.clone()));
    Some(ContentView {
        text: signed.text.clone(),
        actions,
    })
}
