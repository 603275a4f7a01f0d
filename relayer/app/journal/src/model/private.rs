//! A private group puts references on the chain in place of names and texts. This module finds the fields that can hold
//! one, and builds a copy of a group in which they are resolved.

use std::collections::BTreeMap;
use std::sync::Arc;

use folkmoot_api::action::Action;
use folkmoot_api::msg::{BallotView, ContentView, ProposalSpec, Text, TextView};
use folkmoot_protocol::seats::{SeatTable, chunk_number};
use folkmoot_rules::{ProposalId, SeatId};

use super::history::{Group, Revealed, Timeline};
use super::private_texts::{MissingByProposal, MissingTexts, PrivateTexts};
use super::seats::Seats;
use super::state::{About, Notice, Proposal};

type ByProposal<T> = BTreeMap<ProposalId, Arc<T>>;

/// A part of an earlier resolved copy.
struct Earlier<'a, T, M> {
    on_chain: &'a T,
    resolved: &'a T,
    missing: &'a M,
}

impl Group {
    /// Returns a copy for display, with its references resolved. Hashes and signatures still cover the references.
    pub fn reveal(self: &Arc<Self>, texts: Arc<dyn PrivateTexts>) -> Self {
        self.reveal_with(texts, None)
    }

    /// Like [`Group::reveal`], with the texts of an earlier copy. Seats and proposals that haven't changed are shared
    /// with that copy, unless a text that it lacked has arrived.
    #[must_use]
    pub fn reveal_like(self: &Arc<Self>, earlier: &Self) -> Self {
        match &earlier.history.revealed {
            Some(revealed) => self.reveal_with(Arc::clone(&revealed.texts), Some(earlier)),
            None => Self::clone(self),
        }
    }

    fn reveal_with(self: &Arc<Self>, texts: Arc<dyn PrivateTexts>, earlier: Option<&Self>) -> Self {
        let earlier = earlier.and_then(|copy| Some((copy, copy.history.revealed.as_ref()?)));
        let mut group = Self::clone(self);
        let mut resolver = Resolver::new(texts.as_ref());
        let seats = earlier.map(|(copy, revealed)| Earlier {
            on_chain: &revealed.on_chain.state.seats,
            resolved: &copy.state.seats,
            missing: &revealed.missing.names,
        });
        let proposals = earlier.map(|(copy, revealed)| Earlier {
            on_chain: &revealed.on_chain.state.proposals,
            resolved: &copy.state.proposals,
            missing: &revealed.missing.proposals,
        });
        let timelines = earlier.map(|(copy, revealed)| Earlier {
            on_chain: &revealed.on_chain.history.timelines,
            resolved: &copy.history.timelines,
            missing: &revealed.missing.timelines,
        });
        let missing = MissingTexts {
            names: resolver.seats(&mut group.state.seats, seats.as_ref()),
            proposals: resolver.each(
                &mut group.state.proposals,
                proposals.as_ref(),
                Resolver::proposal,
            ),
            timelines: resolver.each(
                &mut group.history.timelines,
                timelines.as_ref(),
                Resolver::timeline,
            ),
        };
        for notice in Arc::make_mut(&mut group.state.notices) {
            resolver.notice(notice);
        }
        resolver.nominations(&mut group.state.about);
        group.history.revealed = Some(Revealed {
            on_chain: Arc::clone(self),
            texts,
            missing: Arc::new(missing),
        });
        group
    }

    /// Returns the group as the chain has it. That is `self`, unless it came from [`Group::reveal`].
    pub fn on_chain(&self) -> &Self {
        (self.history.revealed.as_ref()).map_or(self, |revealed| &revealed.on_chain)
    }

    /// Resolves the reason of a ballot that was archived, and so wasn't part of the copy.
    pub(super) fn reveal_ballot(&self, mut ballot: BallotView) -> BallotView {
        if let Some(revealed) = &self.history.revealed {
            Resolver::new(revealed.texts.as_ref()).text(&mut ballot.reason);
        }
        ballot
    }
}

/// Resolves the references in a proposal that hasn't been opened yet.
pub fn reveal_proposal(spec: &mut ProposalSpec, texts: &dyn PrivateTexts) {
    Resolver::new(texts).spec(spec);
}

struct Resolver<'a> {
    texts: &'a dyn PrivateTexts,
    /// The references that had no text.
    missing: Vec<String>,
}

impl<'a> Resolver<'a> {
    fn new(texts: &'a dyn PrivateTexts) -> Self {
        Self {
            texts,
            missing: Vec::new(),
        }
    }

    fn text(&mut self, field: &mut String) {
        // Ask this first, so that a text that arrives in between can't leave a permanent placeholder.
        if self.texts.is_missing(field) {
            self.missing.push(field.clone());
        }
        if let Some(text) = self.texts.text(field) {
            *field = text;
        }
    }

    /// Resolves the names in the chunks that have changed or gained a text. Returns the seats whose names are missing.
    fn seats(
        &self,
        seats: &mut Arc<Seats>,
        earlier: Option<&Earlier<'_, Arc<Seats>, Vec<SeatId>>>,
    ) -> Vec<SeatId> {
        let no_seats = SeatTable::default();
        let source = earlier.map_or(&no_seats, |earlier| &earlier.on_chain.table);
        let resolved = earlier.map_or(&no_seats, |earlier| &earlier.resolved.table);
        let mut missing = earlier
            .map(|earlier| earlier.missing.clone())
            .unwrap_or_default();
        let has_arrived = |seat: &&SeatId| {
            let seat = seats.get(**seat);
            seat.is_some_and(|seat| !self.texts.is_missing(&seat.name))
        };
        let arrived = missing.iter().filter(has_arrived);
        let mut chunks: Vec<_> = arrived.map(|seat| chunk_number(*seat)).collect();
        if let Some(earlier) = earlier
            && chunks.is_empty()
            && Arc::ptr_eq(earlier.on_chain, seats)
        {
            *seats = Arc::clone(earlier.resolved);
            return missing;
        }
        chunks.extend(seats.table.map().changed_chunks(source.map()));
        chunks.sort_unstable();
        chunks.dedup();
        missing.retain(|seat| chunks.binary_search(&chunk_number(*seat)).is_err());
        let table = seats.table.renamed(&chunks, resolved, |seat| {
            if self.texts.is_missing(&seat.name) {
                missing.push(seat.seat);
            }
            self.texts.name(seat.seat, &seat.name)
        });
        *seats = Arc::new(Seats {
            table,
            keys: seats.keys.clone(),
            ..seats.without_members()
        });
        missing
    }

    /// Resolves the records that have changed or gained a text, and shares the others with the earlier copy.
    fn each<T>(
        &mut self,
        records: &mut ByProposal<T>,
        earlier: Option<&Earlier<'_, ByProposal<T>, MissingByProposal>>,
        resolve: impl Fn(&mut Self, &mut Arc<T>),
    ) -> MissingByProposal {
        let mut all_missing = MissingByProposal::new();
        for (id, record) in records {
            let unchanged = earlier.and_then(|earlier| {
                let missing = earlier.missing.get(id).map_or(&[][..], Vec::as_slice);
                let is_current = Arc::ptr_eq(earlier.on_chain.get(id)?, record)
                    && missing
                        .iter()
                        .all(|reference| self.texts.is_missing(reference));
                is_current.then_some((earlier.resolved.get(id)?, missing))
            });
            let missing = match unchanged {
                Some((resolved, missing)) => {
                    *record = Arc::clone(resolved);
                    missing.to_vec()
                }
                None => {
                    resolve(self, record);
                    std::mem::take(&mut self.missing)
                }
            };
            if !missing.is_empty() {
                all_missing.insert(*id, missing);
            }
        }
        all_missing
    }

    fn timeline(&mut self, timeline: &mut Arc<Timeline>) {
        if !timeline.contents.is_empty() {
            for content in Arc::make_mut(timeline).contents.values_mut() {
                self.content(content);
            }
        }
    }

    fn nominations(&mut self, about: &mut Arc<About>) {
        let mut nominations = about.roles.iter().flat_map(|role| &role.nominations);
        if nominations.any(|nomination| nomination.objection.is_some()) {
            let roles = Arc::make_mut(about).roles.iter_mut();
            let nominations = roles.flat_map(|role| &mut role.nominations);
            for objection in nominations.filter_map(|nomination| nomination.objection.as_mut()) {
                self.text(&mut objection.reason);
            }
        }
    }

    fn content(&mut self, content: &mut ContentView) {
        if let TextView::Stored { text } = &mut content.text {
            self.text(text);
        }
        self.actions(&mut content.actions);
    }

    fn spec(&mut self, spec: &mut ProposalSpec) {
        self.text(&mut spec.title);
        if let Text::Stored(text) = &mut spec.text {
            self.text(text);
        }
        self.actions(&mut spec.actions);
    }

    fn actions(&mut self, actions: &mut [Action]) {
        for action in actions {
            match action {
                Action::AdmitSeat { seat } => self.text(&mut seat.name),
                Action::ChangeSeat {
                    name: Some(text), ..
                }
                | Action::AnswerConcern { text, .. } => self.text(text),
                Action::AdoptDocument(document) => {
                    self.text(&mut document.title);
                    self.text(&mut document.uri);
                    for answer in &mut document.answers {
                        self.text(&mut answer.requirement);
                        self.text(&mut answer.agreement);
                    }
                }
                Action::ProposeUpstream { proposal, .. }
                | Action::AmendMotion {
                    wording: proposal, ..
                } => self.spec(proposal),
                _ => {}
            }
        }
    }

    fn proposal(&mut self, proposal: &mut Arc<Proposal>) {
        let proposal = Arc::make_mut(proposal);
        self.text(&mut proposal.view.title);
        self.content(&mut proposal.content);
        let titles = proposal.versions.iter_mut().map(|one| &mut one.title);
        let reasons = proposal.ballots.iter_mut().map(|one| &mut one.reason);
        let objections = proposal.objections.iter_mut().map(|one| &mut one.reason);
        (titles.chain(reasons).chain(objections)).for_each(|field| self.text(field));
        let vote = proposal.vote.as_mut();
        if let Some(vote) = vote.and_then(|vote| vote.in_box.as_mut()) {
            let candidates = vote.view.candidates.iter_mut();
            let statements = candidates.filter_map(|one| one.statement.as_mut());
            statements.for_each(|statement| self.text(statement));
        }
    }

    fn notice(&mut self, notice: &mut Notice) {
        self.text(&mut notice.view.title);
        for concern in &mut notice.concerns {
            self.text(&mut concern.text);
            concern.answer.iter_mut().for_each(|one| self.text(one));
        }
    }
}
