//! Read-only copies of groups on other sites, and the parts of a group from which a partner's site builds one.
//!
//! The follower reads only proxies. The web app adds a copy to the model at each proxy's address.

use std::collections::BTreeMap;
use std::sync::Arc;

use folkmoot_api::accounts::Accounts;
use folkmoot_api::joint_books::JointBooks;
use folkmoot_api::msg::{ProposalView, SeatView};
use serde::{Deserialize, Serialize};

use super::books::RecordedEntry;
use super::bylaws::{BoxVote, FormalVote};
use super::history::{Group, History, Movement};
use super::index_cache::Indexes;
use super::joint_books::{HolderChange, Settlements};
use super::remote::{Proxy, Remote};
use super::state::{About, Books, Proposal, State};

/// The history of a group's books, as its site shares it with partners.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BooksHistory {
    pub movements: Vec<Movement>,
    pub entries: Vec<RecordedEntry>,
    pub holder_changes: Vec<HolderChange>,
    /// The height of the latest request for shares, on the group's own chain.
    pub shares_requested_height: u64,
}

impl Group {
    /// Builds a copy of a group on another site.
    pub fn copy(state: State, mut history: History, books: BooksHistory, remote: Remote) -> Self {
        history.movements = Arc::new(books.movements);
        history.entries = Arc::new(books.entries);
        history.holder_changes = books.holder_changes;
        history.share_requests = vec![books.shares_requested_height];
        history.remote = Some(Arc::new(remote));
        history.indexes = Indexes::cached();
        Self { state, history }
    }

    /// Returns `None` unless this is a copy of a group on another site.
    pub fn remote(&self) -> Option<&Remote> {
        self.history.remote.as_deref()
    }

    /// Returns the proxies that this group has linked with, or has proposed to link with.
    pub fn proxies(&self) -> &[Arc<Proxy>] {
        &self.history.proxies
    }

    /// Adds the partners' accounts to a copy of a joint group.
    pub fn set_accounts(&mut self, accounts: Option<Accounts>, settlements: Settlements) {
        Arc::make_mut(&mut self.state.books).accounts = accounts;
        self.history.settlements = Arc::new(settlements);
    }

    /// Looks up one of [`Group::proxies`].
    pub fn proxy(&self, address: &str) -> Option<&Proxy> {
        let mut all = self.proxies().iter().map(AsRef::as_ref);
        all.find(|proxy: &&Proxy| proxy.address() == address)
    }
}

impl State {
    /// Builds the state of a copy, so far without proposals or money.
    pub fn of_copy(about: About, partners: Vec<SeatView>, joint_books: Option<JointBooks>) -> Self {
        Self {
            about: Arc::new(about),
            seats: Arc::new(partners.into()),
            treasury: Arc::default(),
            bylaws: None,
            governance: None,
            books: Arc::new(Books {
                joint_books,
                ..Books::default()
            }),
            notices: Arc::default(),
            proposals: BTreeMap::new(),
            unreadable: Arc::default(),
        }
    }
}

impl Proposal {
    /// Returns a copy with the totals, but without anything about an individual person: the only voters and
    /// ballots are those of the groups that were asked.
    #[must_use]
    pub fn without_people(&self, group: &Group) -> Self {
        let asked: Vec<_> = self.asks.iter().map(|ask| ask.seat).collect();
        let ballots = asked.iter().filter_map(|seat| group.ballot(self, *seat));
        let mut ballots: Vec<_> = ballots.collect();
        ballots.sort_by_key(|ballot| ballot.seat);
        let vote = self.vote.as_deref().map(totals);
        Self {
            view: ProposalView {
                concerned: Vec::new(),
                ..self.view.clone()
            },
            content: self.content.clone(),
            versions: self.versions.clone(),
            electorate: asked.into(),
            vote: vote.map(Box::new),
            rule: None,
            ballots,
            objections: Vec::new(),
            asks: self.asks.clone(),
            receipt: self.receipt.clone(),
        }
    }
}

fn totals(vote: &FormalVote) -> FormalVote {
    let in_box = vote.in_box.as_ref().map(|in_box| {
        let mut view = in_box.view.clone();
        view.candidates.clear();
        view.demands.clear();
        view.shares.clear();
        BoxVote {
            view,
            ballots: Vec::new(),
            result: None,
            tellers: None,
            seating: None,
        }
    });
    FormalVote {
        motion: None,
        formalities: vote.formalities.clone(),
        period: vote.period,
        in_box,
    }
}
