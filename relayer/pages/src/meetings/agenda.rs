//! A meeting's agenda, and the forms that edit it.

use askama::Template;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::{Group, Proposal};
use folkmoot_services::groups::state;
use folkmoot_services::meetings::{
    self, AgendaEntry, ItemEdit, Meeting, MeetingRecord, Subject, room,
};
use folkmoot_words::say;

use super::alternatives;
use super::wording::{proposer, title_of};
use crate::describe::cards;
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Form, Link, Page, ProposalCard};

/// How many of the latest proposals the agenda form offers, besides those that are open or already on it.
const RECENT_PROPOSALS: usize = 20;

/// The items with their votes so far. Each motion is followed by its amendments.
#[derive(Template)]
#[template(path = "components/agenda.html")]
pub(super) struct Agenda<'a> {
    req: &'a RequestContext,
    rows: Vec<ProposalCard>,
}

impl<'a> Agenda<'a> {
    pub(super) async fn of(
        req: &'a RequestContext,
        group: &Group,
        entries: &[AgendaEntry<'_>],
    ) -> Result<Self, Refusal> {
        let proposals: Vec<_> = entries.iter().filter_map(AgendaEntry::proposal).collect();
        state::load_in(req.services(), group, &proposals).await?;
        let numbered = |number: String, mut card: ProposalCard| {
            card.title.label = format!("{number} {}", card.title.label);
            card
        };
        let mut rows = Vec::new();
        for (number, entry) in (1_usize..).zip(entries) {
            let mut card = match entry.subject {
                Subject::Proposal(proposal) => cards::proposal(req, group, proposal),
                Subject::Topic(_) => ProposalCard {
                    details: vec![req.t("agenda-no-vote")],
                    ..ProposalCard::new(Link {
                        label: title_of(req, group, entry),
                        href: String::new(),
                    })
                },
            };
            card.details.extend(
                entry
                    .proposal()
                    .and_then(|motion| amended_by(req, group, motion)),
            );
            if let Some(proposal) = entry.proposal() {
                card.details.extend(voting_details(req, group, proposal));
            }
            rows.push(numbered(format!("{number}."), card));
            let amendments = entry
                .proposal()
                .map(|motion| meetings::amendments_to(group, motion));
            for (place, amendment) in (1_usize..).zip(amendments.unwrap_or_default()) {
                rows.push(numbered(
                    format!("{number}.{place}"),
                    alternatives::card(req, group, amendment),
                ));
            }
        }
        Ok(Self { req, rows })
    }
}

/// Each motion has its own voters and closing time, which depend on when it was proposed.
fn voting_details(req: &RequestContext, group: &Group, proposal: &Proposal) -> Vec<String> {
    let Some(motion) = proposal.motion().filter(|_| proposal.is_undecided()) else {
        return Vec::new();
    };
    let count = proposal.electorate.count_except(&[]);
    let mut details = vec![say!(req.words, "motion-voter-count", count = count)];
    if req
        .seat_in(group)
        .is_some_and(|own| !proposal.electorate.contains(own.seat))
    {
        details.push(req.t("motion-not-a-voter"));
    }
    if !motion.closes_with_meeting {
        details.push(req.t("motion-outlasts-meeting"));
    }
    details
}

fn amended_by(req: &RequestContext, group: &Group, motion: &Proposal) -> Option<String> {
    let amendment = group.proposal(motion.motion()?.adopted?)?;
    Some(say!(
        req.words,
        "motion-amended-by",
        name = proposer(req, group, amendment)?
    ))
}

/// An editor's forms.
pub(super) struct AgendaForms<'a> {
    /// Each item's title, and its buttons.
    pub(super) items: Vec<(String, Form<'a>)>,
    pub(super) add: Form<'a>,
    /// `None` if the group has no other proposals.
    pub(super) proposals: Option<Form<'a>>,
}

impl<'a> AgendaForms<'a> {
    pub(super) async fn handle(
        page: &mut Page<'a>,
        group: &Group,
        meeting: &Meeting,
        record: &MeetingRecord,
    ) -> Option<Self> {
        let req = page.req;
        let permission = meetings::require_editor(req.services(), group, meeting, record);
        let mut add = Form::new(req, "add-item");
        page.permitted(&Form::new(req, "agenda"), permission.clone());
        page.permitted(&add, permission)?;
        let title = add.line("agenda-item", MAX_TITLE);
        if let Some(title) = add.submitted(title) {
            let added = meetings::add_topic(req.services(), group, meeting.id, &title).await;
            page.redirect_after(added.map(|()| editing_url(req)));
        }
        page.check(&add);
        let entries = record.agenda(group, meeting);
        let mut forms = Self {
            items: Vec::new(),
            add,
            proposals: choose_proposals(page, group, meeting, &entries).await,
        };
        for entry in &entries {
            let title = title_of(req, group, entry);
            forms
                .items
                .push((title, buttons(page, group, meeting, entry).await));
        }
        Some(forms)
    }

    /// Whether the forms must not be folded away.
    pub(super) fn is_open(&self) -> bool {
        self.add.is_in_use() || !self.add.req.query_param("edit").is_empty()
    }
}

/// Returns the address of the page with the agenda's forms unfolded.
fn editing_url(req: &RequestContext) -> String {
    format!("{}?edit=agenda", req.uri.path())
}

async fn buttons<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: &Meeting,
    entry: &AgendaEntry<'_>,
) -> Form<'a> {
    let req = page.req;
    let mut form = Form::about(req, "move-up", entry.key());
    form.button("move-down");
    if entry
        .proposal()
        .is_none_or(|proposal| proposal.motion().is_none())
    {
        form.button("remove-item");
    }
    let edit = match req.form_value("button") {
        "move-down" => ItemEdit::MoveDown,
        "remove-item" => ItemEdit::Remove,
        _ => ItemEdit::MoveUp,
    };
    if let Some(edit) = form.submitted(Some(edit)) {
        let cx = req.services();
        let saved = match (edit, &entry.room) {
            (ItemEdit::Remove, Some(item)) => {
                room::withdraw(cx, group, meeting.id, &item.key).await
            }
            (edit, _) => meetings::edit_item(cx, group, meeting.id, &entry.key(), edit).await,
        };
        page.redirect_after(saved.map(|()| editing_url(req)));
    }
    form
}

async fn choose_proposals<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: &Meeting,
    entries: &[AgendaEntry<'_>],
) -> Option<Form<'a>> {
    let req = page.req;
    let mut form = Form::new(req, "agenda");
    let listed: Vec<_> = entries.iter().filter_map(AgendaEntry::proposal).collect();
    let mut offered = listed.clone();
    offered.extend(group.proposals().rev().take(RECENT_PROPOSALS));
    offered.extend(
        group
            .unfinished()
            .filter(|proposal| proposal.is_undecided()),
    );
    offered.retain(|proposal| proposal.motion().is_none() && proposal.amends().is_none());
    offered.sort_by_key(|proposal| proposal.view.proposal);
    offered.dedup_by_key(|proposal| proposal.view.proposal);
    let has_choices = !offered.is_empty();
    let mut options = Vec::new();
    for proposal in offered {
        let id = proposal.view.proposal;
        let label = req.proposal_link(group, proposal).text;
        let is_listed = listed.iter().any(|item| item.view.proposal == id);
        options.push((id, id.to_string(), label, is_listed));
    }
    let chosen = form.checkboxes("agenda", options);
    if let Some(chosen) = form.submitted(Some(chosen)) {
        let saved = meetings::set_agenda(req.services(), group, meeting.id, &chosen).await;
        page.redirect_after(saved.map(|()| req.uri.path()));
    }
    has_choices.then_some(form)
}
