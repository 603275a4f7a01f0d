//! A row for each item of a meeting, which unfolds to its wording, its candidates and the secretary's fields.

use askama::Template;
use axum::http::StatusCode;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::invitations;
use folkmoot_services::meetings::room::routes::{
    ItemChange, NewInvitee, RecordChange, RoomNomination,
};
use folkmoot_services::meetings::room::{self, Decision, Outcome, RoomItem};
use folkmoot_services::meetings::{self, Meeting, MeetingRecord, Roll, listed_name};
use folkmoot_services::register::members::MemberList;
use folkmoot_words::say;

use super::item_fields::ItemFields;
use super::wording;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, RequestContext};
use crate::ui::{Chip, Form, Link, Page, Tone};

#[derive(Template)]
#[template(path = "components/meeting_items.html")]
pub(super) struct Items<'a> {
    req: &'a RequestContext,
    /// Only one item is then unfolded at a time.
    is_in_room: bool,
    cards: Vec<Card<'a>>,
}

impl askama::filters::HtmlSafe for Items<'_> {}

#[derive(Default)]
struct Card<'a> {
    key: String,
    heading: String,
    /// The page of a proposal on the site.
    href: Option<String>,
    chip: Option<Chip>,
    wording: Vec<String>,
    result: Option<String>,
    warnings: Vec<String>,
    /// A sentence and a link for each candidate who has yet to sign in.
    invitations: Vec<(String, Link)>,
    fields: Option<ItemFields<'a>>,
    /// Each form follows the label of its fold.
    forms: Vec<(String, Form<'a>)>,
    is_election: bool,
    lacks_candidates: bool,
    is_open: bool,
    /// The key of the item that an editor records next.
    next: Option<String>,
}

impl Card<'_> {
    fn has_errors(&self) -> bool {
        let fields = self.fields.as_ref();
        fields.is_some_and(|fields| !fields.errors.is_empty())
    }

    fn needs_check(&self) -> bool {
        self.has_errors() || !self.warnings.is_empty()
    }

    fn is_in_use(&self) -> bool {
        self.has_errors() || self.forms.iter().any(|(_, form)| form.is_in_use())
    }

    fn is_recorded(&self) -> bool {
        let notes = self.fields.as_ref().map(|fields| fields.value("notes"));
        self.chip.is_some() || notes.is_some_and(|notes| !notes.is_empty())
    }

    /// Returns the message that labels the fold with the rare changes, if there are any.
    fn changes_label(&self) -> Option<&'static str> {
        let has_result = self
            .fields
            .as_ref()
            .is_some_and(|fields| fields.has("method"));
        match (has_result, self.is_election) {
            (true, true) => Some("room-change-election"),
            (true, false) => Some("room-amend"),
            _ if self.forms.is_empty() => None,
            (false, true) => Some("room-change-candidates"),
            (false, false) => Some("wizard-options"),
        }
    }
}

/// The meeting whose cards are built.
struct Sitting<'m> {
    group: &'m Group,
    meeting: &'m Meeting,
    record: &'m MeetingRecord,
}

impl<'a> Items<'a> {
    /// Saves what was posted. A meeting that votes on the site has cards only for its notes.
    pub(super) async fn handle(
        page: &mut Page<'a>,
        group: &Group,
        meeting: &Meeting,
        record: &MeetingRecord,
        roll: &Roll,
    ) -> Self {
        let req = page.req;
        let cx = req.services();
        let mut items = Self {
            req,
            is_in_room: meeting.is_in_room(),
            cards: Vec::new(),
        };
        let is_editor = meetings::require_minutes_editor(cx, group, meeting, record).is_ok();
        let sitting = Sitting {
            group,
            meeting,
            record,
        };
        let mut has_saved = false;
        for (number, entry) in (1_usize..).zip(record.agenda(group, meeting)) {
            let mut card = Card {
                key: entry.key(),
                heading: format!("{number}. {}", wording::title_of(req, group, &entry)),
                href: entry
                    .proposal()
                    .filter(|_| meeting.is_in_room())
                    .map(|proposal| paths::proposal(group.address(), proposal.view.proposal)),
                is_open: !meeting.is_in_room(),
                ..Card::default()
            };
            let mut fields = ItemFields::new(req, group, &entry);
            // Somebody whose right to edit has just ended gets the reason, and keeps their text.
            let is_changed = fields.is_changed();
            if is_changed {
                fields.save(group, meeting.id, &entry).await;
                has_saved = true;
            }
            card.fields = (is_editor || is_changed).then_some(fields);
            if let Some(item) = &entry.room {
                sitting.describe(req, &mut card, roll, item);
                sitting.add_forms(page, &mut card, item).await;
            } else if card.fields.is_none() && card.href.is_none() {
                card.wording.push(req.t("agenda-no-vote"));
            }
            if meeting.is_in_room() || card.fields.is_some() {
                items.cards.push(card);
            }
        }
        if items.is_in_room {
            items.open_current(is_editor && record.minutes.is_none());
        }
        if items.has_errors() {
            page.refusal(&Refusal::new(StatusCode::UNPROCESSABLE_ENTITY, "form"));
        } else if has_saved && req.form_value("form") != "minutes" {
            page.attempt(Ok(Answer::redirect(req.uri.path())));
        }
        items
    }

    /// Unfolds the item whose form was sent. While the meeting is recorded, that is otherwise the one that comes next.
    fn open_current(&mut self, is_recording: bool) {
        let cards = &mut self.cards;
        let mut current = cards.iter().position(Card::is_in_use);
        if is_recording {
            let recorded = cards.iter().rposition(Card::is_recorded);
            current = current.or(Some(recorded.map_or(0, |last| last + 1)));
            let mut next = None;
            for card in cards.iter_mut().rev() {
                card.next = next.replace(card.key.clone());
            }
        }
        if let Some(card) = current.and_then(|position| cards.get_mut(position)) {
            card.is_open = true;
        }
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.cards.is_empty()
    }

    pub(super) fn has_errors(&self) -> bool {
        self.cards.iter().any(Card::has_errors)
    }
}

fn outcome_chip(req: &RequestContext, group: &Group, decision: &Decision) -> Chip {
    let tone = match decision.outcome {
        Outcome::Passed => Tone::Good,
        Outcome::Lost => Tone::Bad,
        Outcome::NotReached => Tone::Neutral,
    };
    let label = match decision.winners[..] {
        [winner] => room::candidate_name(req.services(), group, &decision.item, winner),
        _ => room::outcome_label(&req.words, decision),
    };
    Chip::new(label, tone)
}

pub(super) fn invitation_link(req: &RequestContext, group: &Group, member: SeatId) -> Link {
    let name = listed_name(req.services(), group, member);
    Link {
        label: say!(req.words, "room-invite", name = name),
        href: paths::below(group.address(), &format!("people/{member}")),
    }
}

impl Sitting<'_> {
    fn describe(&self, req: &RequestContext, card: &mut Card<'_>, roll: &Roll, item: &RoomItem) {
        let Self {
            group,
            meeting,
            record,
        } = *self;
        let cx = req.services();
        let mut signed = record.signed_decisions(group).into_iter().flatten();
        let signed = signed
            .find(|decision| decision.item.key == item.key)
            .cloned();
        let is_signed = signed.is_some();
        let decision = signed.unwrap_or_else(|| room::decide(cx, group, meeting, roll, item));
        let outgoing = decision.outgoing.as_deref();
        card.wording = wording::of_question(req, group, item, &decision.decided, outgoing);
        card.is_election = item.question.is_election();
        card.lacks_candidates = card.is_election && item.candidates.is_empty();
        // The last line names the candidates, and so do an editor's fields.
        if card
            .fields
            .as_ref()
            .is_some_and(|fields| !fields.winners.is_empty())
        {
            card.wording.pop();
        }
        if decision.outcome != Outcome::NotReached {
            card.result = Some(room::describe_result(cx, group, &decision));
        }
        if is_signed || item.is_adjourned || card.result.is_some() {
            card.chip = Some(outcome_chip(req, group, &decision));
        }
        if is_signed || item.is_adjourned {
            return;
        }
        card.warnings = room::warnings(&req.words, group, meeting, roll, &decision);
        let list = MemberList::of(cx, group);
        let hopeful = match decision.outcome {
            Outcome::NotReached => &item.candidates,
            _ => &decision.winners,
        };
        for &member in hopeful {
            if list.get(member).is_some_and(|entry| entry.seat.is_none()) {
                let sentence = say!(
                    req.words,
                    "room-step-sign-in",
                    name = listed_name(cx, group, member)
                );
                card.invitations
                    .push((sentence, invitation_link(req, group, member)));
            }
        }
    }

    async fn add_forms<'a>(&self, page: &mut Page<'a>, card: &mut Card<'a>, item: &RoomItem) {
        let Self {
            group,
            meeting,
            record,
        } = *self;
        let req = page.req;
        let cx = req.services();
        if item.question.is_election() && !item.is_adjourned {
            for withdraw in [false, true] {
                card.forms
                    .extend(self.nomination(page, item, withdraw).await);
            }
            card.forms.extend(self.invitee(page, item).await);
            card.forms.extend(self.outgoing(page, item).await);
        }
        // Editors remove a question like any other item of the agenda.
        let form = Form::about(req, "withdraw-question", &item.key);
        let permission = room::require_withdrawable(cx, group, meeting, record, item);
        if page.permitted(&form, permission).is_none()
            || meetings::require_editor(cx, group, meeting, record).is_ok()
        {
            return;
        }
        if form.is_sent() {
            let withdrawn = room::withdraw(cx, group, meeting.id, &item.key).await;
            page.redirect_after(withdrawn.map(|()| req.uri.path()));
        }
        card.forms.push((req.t("room-withdraw"), form));
    }

    /// Lets an editor choose whose places are up in an election.
    async fn outgoing<'a>(
        &self,
        page: &mut Page<'a>,
        item: &RoomItem,
    ) -> Option<(String, Form<'a>)> {
        let Self {
            group,
            meeting,
            record,
        } = *self;
        let req = page.req;
        let cx = req.services();
        let mut form = Form::about(req, "room-outgoing", &item.key);
        page.permitted(&form, meetings::require_editor(cx, group, meeting, record))?;
        let listed = room::outgoing(cx, group, meeting, item)?;
        let holders = group.holders_of(item.question.role()?, req.now());
        if holders.is_empty() {
            return None;
        }
        let options = holders.into_iter().map(|seat| {
            let name = listed_name(cx, group, seat);
            (seat, seat.to_string(), name, listed.contains(&seat))
        });
        let chosen = form.checkboxes("room-outgoing", options);
        if let Some(outgoing) = form.submitted(Some(chosen)) {
            let change = RecordChange {
                items: vec![ItemChange {
                    key: item.key.clone(),
                    outgoing: Some(outgoing),
                    ..ItemChange::default()
                }],
                ..RecordChange::default()
            };
            let saved = room::record(cx, group, meeting.id, change).await;
            page.redirect_after(saved.map(|()| format!("{}#{}", req.uri.path(), item.key)));
        }
        Some((req.t("room-change-outgoing"), form))
    }

    async fn nomination<'a>(
        &self,
        page: &mut Page<'a>,
        item: &RoomItem,
        withdraw: bool,
    ) -> Option<(String, Form<'a>)> {
        let Self {
            group,
            meeting,
            record,
        } = *self;
        let req = page.req;
        let cx = req.services();
        let kind = if withdraw {
            "room-stand-down"
        } else {
            "room-nominate"
        };
        let mut form = Form::about(req, kind, &item.key);
        page.permitted(&form, room::require_open(cx, group, meeting, record))?;
        let list = MemberList::of(cx, group);
        let mut standing: Vec<_> = item
            .candidates
            .iter()
            .map(|member| list.account(*member))
            .collect();
        let member = if withdraw {
            if meetings::require_editor(cx, group, meeting, record).is_err() {
                let own = req.seat_in(group)?.seat;
                standing.retain(|member| *member == own);
            }
            if standing.is_empty() {
                return None;
            }
            let options = standing.iter().map(|member| {
                (
                    *member,
                    member.to_string(),
                    room::candidate_name(cx, group, item, *member),
                )
            });
            form.choice("room-candidate", options)
        } else {
            form.attendee("room-candidate", group, meeting.at, |member| {
                let can_stand = list.get(member).is_some_and(|entry| {
                    entry.may_stand(meeting.at)
                        && entry.seat.is_none_or(|seat| !seat.holder.is_group())
                });
                can_stand && !standing.contains(&member)
            })
        };
        if let Some(member) = form.submitted(member) {
            let nomination = RoomNomination {
                key: item.key.clone(),
                member: Some(member),
                invitee: None,
                withdraw,
            };
            self.nominate(page, nomination).await;
        }
        page.check(&form);
        Some((req.t(kind), form))
    }

    /// Lets a federation nominate somebody who isn't on its member list.
    async fn invitee<'a>(
        &self,
        page: &mut Page<'a>,
        item: &RoomItem,
    ) -> Option<(String, Form<'a>)> {
        let req = page.req;
        let mut form = Form::about(req, "room-invitee", &item.key);
        let permission =
            room::require_open_to_invitees(req.services(), self.group, self.meeting, self.record);
        page.permitted(&form, permission)?;
        let name = form.line("room-invitee-name", MAX_NAME);
        let email = form.newcomer_email();
        if let Some(name) = form.submitted(name) {
            let nomination = RoomNomination {
                key: item.key.clone(),
                member: None,
                invitee: Some(NewInvitee { name, email }),
                withdraw: false,
            };
            self.nominate(page, nomination).await;
        }
        page.check(&form);
        Some((req.t("room-invitee"), form))
    }

    async fn nominate(&self, page: &mut Page<'_>, nomination: RoomNomination) {
        let req = page.req;
        let card = format!("{}#{}", req.uri.path(), nomination.key);
        let saving = invitations::nominate(req.services(), self.group, self.meeting.id, nomination);
        page.redirect_after(Box::pin(saving).await.map(|()| card));
    }
}
