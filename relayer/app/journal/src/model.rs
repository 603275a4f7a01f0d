//! The read models that pages and commands query: every group's state and history at one moment.

mod access_loss;
pub(crate) mod ballot_archive;
pub(crate) mod books;
pub(crate) mod bylaws;
mod claim;
pub(crate) mod content_hash;
pub(crate) mod copies;
pub(crate) mod dues;
pub(crate) mod freeze;
pub(crate) mod funding;
mod governance;
pub(crate) mod history;
pub(crate) mod index_cache;
mod indexes;
pub(crate) mod invitations;
pub(crate) mod joint_books;
mod movements;
pub(crate) mod paid_cost;
pub(crate) mod private;
pub(crate) mod private_texts;
pub(crate) mod remote;
mod reserved;
pub(crate) mod routine;
pub(crate) mod seat_keys;
pub(crate) mod seats;
pub(crate) mod state;
pub(crate) mod succession;
mod terms;
mod wire;

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

use cosmwasm_std::{HexBinary, Uint256};
use folkmoot_api::accounts::Accounts;
use folkmoot_api::ballot_box::CeremonyView;
use folkmoot_api::bylaws::BylawsView;
use folkmoot_api::funding::{Budget, PendingStake};
use folkmoot_api::joint_books::JointBooks;
use folkmoot_api::limits::MAX_DEPTH;
use folkmoot_api::meetings::MeetingRules;
use folkmoot_api::msg::{BallotView, ContentView, SeatView};
use folkmoot_chain::TxHash;
use folkmoot_rules::{Moment, ProposalId, SeatId};

use self::content_hash::has_hash;
pub use self::history::Group;
use self::history::Timeline;
use self::remote::{Proxy, home_number};
use self::state::{Notice, Proposal};

/// An immutable snapshot of the read models. The follower makes a new one after each change, which shares the unchanged
/// data.
#[derive(Debug, Clone, Default)]
pub struct Model {
    /// The height and time of the last block that was read.
    pub now: Moment,
    /// The position of the last event that was applied.
    pub position: u64,
    /// The followed groups, by address.
    pub groups: BTreeMap<String, Arc<Group>>,
    /// Groups whose latest read failed, with the reason. Their data in `groups` may be out of date.
    pub unread: BTreeMap<String, String>,
}

impl Group {
    /// Returns the address of the group's contract.
    pub fn address(&self) -> &str {
        &self.state.about.group.address
    }

    /// Returns the group's current name.
    pub fn name(&self) -> &str {
        self.renaming()
            .map_or(self.founding_name(), |document| &document.title)
    }

    /// Returns the bylaws and the tellers, or `None` if the group has neither.
    pub fn bylaws(&self) -> Option<&BylawsView> {
        let view = &self.state.bylaws.as_ref()?.view;
        (view.bylaws.is_some() || view.tellers.is_some()).then_some(view)
    }

    /// Returns the conditions under which voting closes with a meeting, if the group has any.
    pub fn meeting_rules(&self) -> Option<MeetingRules> {
        self.state.bylaws.as_ref()?.meetings?.rules
    }

    /// Returns the books of a joint group, if it keeps any.
    pub fn joint_books(&self) -> Option<&JointBooks> {
        self.state.books.joint_books.as_ref()
    }

    /// Returns the partners' accounts, once the joint books have started. A contract before 0.4.2 has none.
    pub fn accounts(&self) -> Option<&Accounts> {
        self.state.books.accounts.as_ref()
    }

    /// Returns a committee's budget, which its parent's bank account holds.
    pub fn budget(&self) -> Option<&Budget> {
        self.state.books.funding.as_ref()?.budget.as_ref()
    }

    /// Returns the stakes in the books that don't count yet, in seat order.
    pub fn pending_stakes(&self) -> &[PendingStake] {
        let funding = self.state.books.funding.as_ref();
        funding.map_or(&[], |funding| &funding.pending_stakes)
    }

    /// Returns the key ceremony of the current tellers.
    pub fn ceremony(&self) -> Option<&CeremonyView> {
        self.state.bylaws.as_ref()?.ceremony.as_ref()
    }

    /// Returns the amount that proposals may spend. It falls back on the history, because a contract doesn't list a
    /// denomination that it only received by plain transfers.
    pub fn common_fund(&self, denom: &str) -> Uint256 {
        let listed = self
            .state
            .treasury
            .sums
            .iter()
            .find(|sum| sum.balance.denom == denom);
        listed
            .map(|sum| sum.common_fund.amount)
            .or_else(|| self.history.balance(denom))
            .unwrap_or_default()
    }

    /// Returns the seat whose term in a role ended last, and that Unix time.
    pub fn last_ended_term(&self, role: &str, now: u64) -> Option<(SeatId, u64)> {
        let planned = terms::ends(&self.history.terms, role).into_iter();
        let actual = planned.map(|(seat, end)| {
            let left_at = self.state.seats.get(seat).and_then(|seat| seat.left_at);
            (seat, end.min(left_at.unwrap_or(u64::MAX)))
        });
        actual
            .filter(|(seat, end)| *end <= now && !self.holds_over(role, *seat, now))
            .max_by_key(|(_, end)| *end)
    }

    /// Whether a seat has held a role at any moment since a Unix time.
    pub fn has_held_since(&self, role: &str, seat: SeatId, since: u64) -> bool {
        let changes = &self.history.terms;
        let end = terms::ends(changes, role).get(&seat).copied();
        self.holders_of(role, since).contains(&seat)
            || end.is_some_and(|end| end > since)
            || terms::has_lost_since(changes, role, seat, since)
    }

    /// Returns the current holders of a role, including those who stay until they have a successor.
    pub fn holders_of(&self, role: &str, now: u64) -> Vec<SeatId> {
        let roles = self.state.about.roles.iter();
        let holders = roles
            .filter(|one| one.role.name == role)
            .flat_map(|one| &one.holders);
        let holds_over = self.special_rules().holds_over(role);
        let current = holders.filter(|holder| holds_over || holder.until.is_none_or(|at| at > now));
        current.map(|holder| holder.seat).collect()
    }

    /// Returns the group's proposals, oldest first.
    pub fn proposals(&self) -> impl DoubleEndedIterator<Item = &Proposal> + Clone {
        self.state.proposals.values().map(AsRef::as_ref)
    }

    /// Looks up a proposal. Returns `None` if it is unknown or unreadable.
    pub fn proposal(&self, proposal: ProposalId) -> Option<&Proposal> {
        let number = match self.remote() {
            Some(_) => home_number(proposal),
            None => proposal,
        };
        self.state.proposals.get(&number).map(AsRef::as_ref)
    }

    /// Returns a proposal's history, if the journal has any events about it.
    pub fn timeline(&self, proposal: ProposalId) -> Option<&Timeline> {
        self.history.timelines.get(&proposal).map(AsRef::as_ref)
    }

    /// All ballots on one of its proposals in order of their seats, whether or not they are archived.
    pub fn ballots<'a>(&self, proposal: &'a Proposal) -> Cow<'a, [BallotView]> {
        let archived = self.history.ballots.all(proposal.view.proposal);
        archived.map_or(Cow::Borrowed(&proposal.ballots), |all| {
            all.into_iter().map(|one| self.reveal_ballot(one)).collect()
        })
    }

    /// Returns the seats that have a ballot in the round that counts, in order, without unpacking any.
    pub fn voters(&self, proposal: &Proposal) -> Vec<SeatId> {
        let archived = self.history.ballots.patterns(proposal.view.proposal);
        let archived = archived.take_while(|_| proposal.ballots.is_empty());
        let all = proposal.ballots.iter().chain(archived);
        let counted = all.filter(|ballot| !ballot.lapsed);
        counted.map(|ballot| ballot.seat).collect()
    }

    /// Like [`Group::ballots`], but starts at a seat, and unpacks only the ballots that are read.
    pub fn ballots_from<'a>(
        &'a self,
        proposal: &'a Proposal,
        first: SeatId,
    ) -> impl Iterator<Item = BallotView> {
        let start = proposal
            .ballots
            .partition_point(|ballot| ballot.seat < first);
        let archived = self
            .history
            .ballots
            .starting_at(proposal.view.proposal, first);
        let is_archived = archived.is_some();
        let archived = archived.into_iter().flatten();
        let current = proposal.ballots.iter().skip(start);
        let current = current.take_while(move |_| !is_archived).cloned();
        current.chain(archived.map(|ballot| self.reveal_ballot(ballot)))
    }

    /// Whether a seat was frozen or recovered, or dropped a wallet, in a block after this height. That stays true when
    /// the freeze ends or the wallet returns. If blocks are missing, the answer is yes.
    pub fn lost_access_after(&self, seat: SeatId, wallet: &str, height: u64) -> bool {
        let latest_first = self.history.access_losses.iter().rev();
        let mut later = latest_first.take_while(|loss| loss.height > height);
        self.history.missing_to > Some(height) || later.any(|loss| loss.affects(seat, wallet))
    }

    /// A seat's ballot in the round that counts, whether or not it is archived.
    pub fn ballot(&self, proposal: &Proposal, seat: SeatId) -> Option<BallotView> {
        let archived = || self.history.ballots.of_seat(proposal.view.proposal, seat);
        let archived = || archived().map(|one| self.reveal_ballot(one));
        let ballot = proposal.ballot(seat).cloned().or_else(archived);
        ballot.filter(|ballot| !ballot.lapsed)
    }

    /// The height and the transaction of a seat's last ballot on a proposal.
    pub fn ballot_transaction(&self, proposal: ProposalId, seat: SeatId) -> Option<(u64, TxHash)> {
        let recent = || self.timeline(proposal)?.ballots.get(&seat)?.last().copied();
        recent().or_else(|| self.history.transactions.get(&proposal)?.last_of(seat))
    }

    /// Returns the number and content of the earlier version of a proposal that has this hash, or else of its current one.
    fn version(&self, id: ProposalId, hash: &HexBinary) -> Option<(u32, &ContentView)> {
        let proposal = self.proposal(id)?;
        let mut earlier = proposal.versions.iter();
        Some(match earlier.find(|one| one.content_hash == *hash) {
            Some(one) => (
                one.version,
                self.timeline(id)?.contents.get(&hash.to_hex())?,
            ),
            None => (proposal.view.version, &proposal.content),
        })
    }

    /// Returns this group's latest mirror of another group's proposal.
    pub fn mirror_of(&self, group: &str, proposal: ProposalId) -> Option<&Proposal> {
        self.referring_to(proposal)
            .rfind(|one| one.mirrors() == Some((group, home_number(proposal))))
    }

    /// Returns the notice that this oversight group has of another group's decision.
    pub fn notice(&self, group: &str, proposal: ProposalId) -> Option<&Notice> {
        let of_group = || (self.state.notices.iter()).filter(|one| one.view.group == group);
        // A group on another site reuses numbers after a restore.
        let latest = of_group().rfind(|one| home_number(one.view.proposal) == proposal);
        latest.or_else(|| of_group().find(|one| one.view.proposal == proposal))
    }

    /// Returns this group's proposals to veto another group's decision.
    pub fn vetoes(&self, group: &str, proposal: ProposalId) -> impl Iterator<Item = &Proposal> {
        let notice = self.notice(group, proposal);
        let number = notice.map_or(proposal, |notice| notice.view.proposal);
        self.referring_to(proposal)
            .filter(move |one| one.content.veto() == Some((group, number)))
    }
}

impl Model {
    /// Looks up a group by its address.
    pub fn group(&self, address: &str) -> Option<&Group> {
        self.groups.get(address).map(AsRef::as_ref)
    }

    /// Returns the proxy at an address, if one of the groups links with it.
    pub fn proxy(&self, address: &str) -> Option<&Proxy> {
        self.groups.values().find_map(|group| group.proxy(address))
    }

    /// Like [`Model::group`], but also finds a copy by the address that another site has for it.
    pub fn group_known_as(&self, address: &str) -> Option<&Group> {
        self.group(address).or_else(|| {
            let mut copies = self.groups.values().filter_map(|group| group.remote());
            self.group(copies.find_map(|remote| remote.addresses.get(address))?)
        })
    }

    /// Returns the seat that a wallet holds, or last held, in each group.
    pub fn seats_of<'a>(&'a self, wallet: &str) -> impl Iterator<Item = (&'a Group, &'a SeatView)> {
        self.groups
            .values()
            .filter_map(move |group| Some((group.as_ref(), group.state.seats.last_of(wallet)?)))
    }

    /// Returns the decision that an oversight group's notice is about, with the group that made it.
    pub fn under_review(&self, notice: &Notice) -> Option<(&Group, &Proposal)> {
        let group = self.group(&notice.view.group)?;
        let proposal = group.proposal(notice.view.proposal)?;
        // After a restore, a group on another site can have other content under the same number.
        let is_same =
            group.remote().is_none() || proposal.view.content_hash == notice.view.content_hash;
        is_same.then_some((group, proposal))
    }

    /// Follows mirrors to the original proposal, which may be `proposal` itself. Returns `None` if a group on the way
    /// is not followed.
    pub fn original<'a>(
        &'a self,
        group: &'a Group,
        proposal: &'a Proposal,
    ) -> Option<(&'a Group, &'a Proposal)> {
        let mut found = (group, proposal);
        // An oversight group's mirror adds one step to the levels of a joint proposal.
        for _ in 0..=MAX_DEPTH + 1 {
            let Some((above, id)) = found.1.mirrors() else {
                return Some(found);
            };
            let above = self.group(above)?;
            let original = above.proposal(id)?;
            // After a restore, a group on another site can have other content under the same number.
            let is_across_sites = above.remote().or(found.0.remote()).is_some();
            if is_across_sites && !original.has_version(&found.1.view.content_hash) {
                return None;
            }
            found = (above, original);
        }
        None
    }

    /// Returns the version and content that a proposal or a mirror votes on. The content hash is recomputed, and a
    /// mismatch gives `None`.
    pub fn content<'a>(
        &'a self,
        group: &'a Group,
        proposal: &'a Proposal,
    ) -> Option<(u32, &'a ContentView)> {
        let (home, original) = self.original(group, proposal)?;
        self.signed_content(group, proposal)?;
        home.version(original.view.proposal, &proposal.view.content_hash)
    }

    /// Like [`Model::content`], exactly as the hash covers it: with references, and with the addresses of
    /// the original's own chain.
    pub fn signed_content<'a>(
        &'a self,
        group: &'a Group,
        proposal: &'a Proposal,
    ) -> Option<(u32, &'a ContentView)> {
        let (home, original) = self.original(group, proposal)?;
        let (id, hash) = (original.view.proposal, &proposal.view.content_hash);
        // The hash covers a private group's references, not the texts that they stand for.
        let (version, mut hashed) = home.on_chain().version(id, hash)?;
        if let Some(remote) = home.remote() {
            hashed = remote.signed.get(&hash.to_hex())?.as_ref();
        }
        let title = match group.on_chain().proposal(proposal.view.proposal) {
            Some(on_chain) => &on_chain.view.title,
            None => &proposal.view.title,
        };
        has_hash(version, title, hashed, hash).then_some((version, hashed))
    }

    pub fn seat_name(&self, group: &str, seat: SeatId) -> Option<&str> {
        Some(&self.group(group)?.state.seats.get(seat)?.name)
    }

    /// Returns the name of another group, or the name that `group` has for a wallet.
    pub fn address_name(&self, group: &str, address: &str) -> Option<&str> {
        let member_name = || {
            let seat = self.group(group)?.state.seats.last_of(address)?;
            Some(seat.name.as_str())
        };
        let name = self.group(address).map(Group::name).or_else(member_name);
        name.or_else(|| self.group_known_as(address).map(Group::name))
    }
}
