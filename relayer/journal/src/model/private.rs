//! A private group puts references on the chain in place of names and texts. This module finds the fields that can hold
//! one, and builds a copy of a group in which they are resolved.

use std::sync::Arc;

use folkmoot_api::action::Action;
use folkmoot_api::msg::{BallotView, ContentView, ProposalSpec, Text, TextView};

use super::history::{Group, Revealed};
use super::private_texts::PrivateTexts;
use super::state::{Notice, Proposal};

impl Group {
    /// Returns a copy for display, with its references resolved. Hashes and signatures still cover the references.
    pub fn reveal(self: &Arc<Self>, texts: Arc<dyn PrivateTexts>) -> Self {
        self.reveal_with(texts, None)
    }

    /// Like [`Group::reveal`], with the texts of an earlier copy. Proposals that haven't changed are shared with that copy.
    #[must_use]
    pub fn reveal_like(self: &Arc<Self>, earlier: &Self) -> Self {
        match &earlier.history.revealed {
            Some(revealed) => self.reveal_with(Arc::clone(&revealed.texts), Some(earlier)),
            None => Self::clone(self),
        }
    }

    fn reveal_with(self: &Arc<Self>, texts: Arc<dyn PrivateTexts>, earlier: Option<&Self>) -> Self {
        let (mut group, resolver) = (Self::clone(self), Resolver(texts.as_ref()));
        let state = &mut group.state;
        Arc::make_mut(&mut state.seats).rename(|seat| texts.name(seat.seat, &seat.name));
        for (id, proposal) in &mut state.proposals {
            let unchanged = earlier.and_then(|earlier| {
                let source = earlier.on_chain().state.proposals.get(id)?;
                earlier
                    .state
                    .proposals
                    .get(id)
                    .filter(|_| Arc::ptr_eq(source, proposal))
            });
            match unchanged {
                Some(resolved) => *proposal = Arc::clone(resolved),
                None => resolver.proposal(Arc::make_mut(proposal)),
            }
        }
        for notice in Arc::make_mut(&mut state.notices) {
            resolver.notice(notice);
        }
        let roles = Arc::make_mut(&mut state.about).roles.iter_mut();
        for nomination in roles.flat_map(|role| &mut role.nominations) {
            (nomination.objection.iter_mut()).for_each(|one| resolver.text(&mut one.reason));
        }
        let timelines = group.history.timelines.values_mut();
        for timeline in timelines.filter(|one| !one.contents.is_empty()) {
            let contents = Arc::make_mut(timeline).contents.values_mut();
            contents.for_each(|content| resolver.content(content));
        }
        let on_chain = Arc::clone(self);
        group.history.revealed = Some(Revealed { on_chain, texts });
        group
    }

    /// Returns the group as the chain has it. That is `self`, unless it came from [`Group::reveal`].
    pub fn on_chain(&self) -> &Self {
        (self.history.revealed.as_ref()).map_or(self, |revealed| &revealed.on_chain)
    }

    /// Resolves the reason of a ballot that was archived, and so wasn't part of the copy.
    pub(super) fn reveal_ballot(&self, mut ballot: BallotView) -> BallotView {
        if let Some(revealed) = &self.history.revealed {
            Resolver(revealed.texts.as_ref()).text(&mut ballot.reason);
        }
        ballot
    }
}

/// Resolves the references in a proposal that hasn't been opened yet.
pub fn reveal_proposal(spec: &mut ProposalSpec, texts: &dyn PrivateTexts) {
    Resolver(texts).spec(spec);
}

struct Resolver<'a>(&'a dyn PrivateTexts);

impl Resolver<'_> {
    fn text(&self, field: &mut String) {
        if let Some(text) = self.0.text(field) {
            *field = text;
        }
    }

    fn content(&self, content: &mut ContentView) {
        if let TextView::Stored { text } = &mut content.text {
            self.text(text);
        }
        self.actions(&mut content.actions);
    }

    fn spec(&self, spec: &mut ProposalSpec) {
        self.text(&mut spec.title);
        if let Text::Stored(text) = &mut spec.text {
            self.text(text);
        }
        self.actions(&mut spec.actions);
    }

    fn actions(&self, actions: &mut [Action]) {
        for action in actions {
            match action {
                Action::AdmitSeat { seat } => self.text(&mut seat.name),
                Action::ChangeSeat {
                    name: Some(text), ..
                }
                | Action::AnswerConcern { text, .. } => self.text(text),
                Action::ProposeUpstream { proposal, .. } => self.spec(proposal),
                _ => {}
            }
        }
    }

    fn proposal(&self, proposal: &mut Proposal) {
        self.text(&mut proposal.view.title);
        self.content(&mut proposal.content);
        let titles = proposal.versions.iter_mut().map(|one| &mut one.title);
        let reasons = proposal.ballots.iter_mut().map(|one| &mut one.reason);
        let objections = proposal.objections.iter_mut().map(|one| &mut one.reason);
        (titles.chain(reasons).chain(objections)).for_each(|field| self.text(field));
        let vote = proposal.electorate.vote.as_mut();
        if let Some(vote) = vote.and_then(|vote| vote.in_box.as_mut()) {
            let candidates = vote.view.candidates.iter_mut();
            let statements = candidates.filter_map(|one| one.statement.as_mut());
            statements.for_each(|statement| self.text(statement));
        }
    }

    fn notice(&self, notice: &mut Notice) {
        self.text(&mut notice.view.title);
        for concern in &mut notice.concerns {
            self.text(&mut concern.text);
            concern.answer.iter_mut().for_each(|one| self.text(one));
        }
    }
}
