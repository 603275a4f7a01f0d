//! The screen of one meeting, with its agenda and minutes.

use askama::Template;
use folkmoot_journal::{Group, Proposal};
use folkmoot_services::discussion::Author;
use folkmoot_words::say;

use super::meeting_record::{Entry, MeetingRecord};
use super::meetings::{Meeting, meetings};
use super::minutes;
use super::names::Names;
use super::posts::require_author;
use super::signers;
use crate::books::Unpaid;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing;
use crate::ui::{Avatar, Chip, Form, Page, ProposalCard, Text, Tone};
use crate::views::cards;

/// How many of the latest proposals the agenda form offers, besides those that are open or already on it.
const RECENT_PROPOSALS: usize = 20;
/// The longest notes, in bytes.
const MAX_NOTES: usize = 16_000;

#[derive(Template)]
#[template(path = "screens/meeting.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    title: String,
    when: Text,
    link: Text,
    agenda: Vec<ProposalCard>,
    minutes: Option<&'a str>,
    /// Each signer's avatar, name, office and progress.
    signers: Vec<(Avatar, String, String, Chip)>,
    agenda_form: Option<Form<'a>>,
    minutes_form: Option<Form<'a>>,
    sign_form: Option<Form<'a>>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, id, mut page) = (
        req.group()?,
        req.id()?,
        Page::new(req, req.t("table-meetings")),
    );
    let Some(own) = require_author(&mut page, group).await? else {
        return page.finish();
    };
    let meeting = meetings(req, group)
        .await?
        .into_iter()
        .find(|one| one.id == id);
    let meeting = meeting.ok_or_else(|| Refusal::missing("no-such-path"))?;
    let record = MeetingRecord::load(req, group, id).await?;
    if req.query_param("format") == "json" {
        return minutes::download(group, &meeting, &record);
    }
    let names = signers::names(req, group, &record).await?;
    page.title = req.words.foreign(&meeting.title);
    let (mut agenda_form, mut minutes_form) = (None, None);
    if !record.is_final(group)
        && (meeting.organiser == own || record.message(group, &own).is_some())
    {
        agenda_form = Some(edit_agenda(&mut page, group, &record).await);
        if meeting.has_begun(req) {
            minutes_form = Some(edit_minutes(&mut page, &names, &meeting, &record).await);
        }
    } else if ["agenda", "minutes"].contains(&req.form_value("form")) {
        page.refusal(&Refusal::forbidden("meeting-not-editable"));
    }
    let agenda = record.agenda(group);
    let unpaid = Unpaid::in_group(req, group, &agenda).await?;
    let sign_form = sign(&mut page, group, id, &record, &own).await;
    let signers = record
        .minutes
        .iter()
        .flat_map(|minutes| &minutes.signers)
        .map(|(office, member)| signer(req, &names, &record, office, member));
    let screen = Screen {
        req,
        title: page.title.clone(),
        when: req.when(meeting.at),
        link: Text::uri(&meeting.link),
        agenda: agenda
            .into_iter()
            .map(|one| unpaid.mark(req, cards::proposal(req, group, one)))
            .collect(),
        minutes: record.minutes.as_ref().map(|minutes| minutes.text.as_str()),
        signers: signers.collect(),
        agenda_form,
        minutes_form,
        sign_form,
    };
    page.screen(&screen);
    page.finish()
}

fn signer(
    req: &RequestContext,
    names: &Names<'_>,
    record: &MeetingRecord,
    office: &str,
    member: &Author,
) -> (Avatar, String, String, Chip) {
    let group = names.group;
    let chip = match record.signature(group, member) {
        None => Chip::new(req.t("minutes-unsigned"), Tone::Warn),
        Some(one) if one.imported => Chip::new(req.t("minutes-imported"), Tone::Neutral),
        Some(_) => Chip::new(req.t("minutes-signed"), Tone::Good),
    };
    let mut label = req.words.term("field", office);
    if member.is_direct() && !group.holders_of(office, req.now()).contains(&member.seat) {
        label = say!(req.words, "minutes-not-officer", office = label);
    }
    (names.avatar(member), names.full(member), label, chip)
}

async fn edit_agenda<'a>(page: &mut Page<'a>, group: &Group, record: &MeetingRecord) -> Form<'a> {
    let (req, agenda) = (page.req, record.agenda(group));
    let is_listed = |one: &Proposal| agenda.iter().any(|item| std::ptr::eq(*item, one));
    let mut offered = agenda.clone();
    offered.extend(group.proposals().rev().take(RECENT_PROPOSALS));
    offered.extend(group.unfinished().filter(|one| one.is_undecided()));
    offered.sort_by_key(|one| one.view.proposal);
    offered.dedup_by_key(|one| one.view.proposal);
    let (mut form, mut options) = (Form::new(req, "agenda"), Vec::new());
    for one in offered {
        let (id, label) = (one.view.proposal, req.proposal_link(group, one).text);
        options.push((
            (id, one.view.opened_at),
            id.to_string(),
            label,
            is_listed(one),
        ));
    }
    let chosen = form.checkboxes("agenda", options);
    if let Some(entry) = form.submitted(Some(Entry::Agenda(chosen))) {
        let saved = record
            .save(req, group, req.t("meeting-agenda"), &entry)
            .await;
        page.attempt(saved.map(|()| Answer::redirect(req.uri.path())));
    }
    form
}

async fn edit_minutes<'a>(
    page: &mut Page<'a>,
    names: &Names<'_>,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Form<'a> {
    let req = page.req;
    let group = names.group;
    let mut form = Form::new(req, "minutes");
    if let Some(old) = &record.minutes {
        form.preset("minutes-notes", &old.notes);
        for (office, member) in &old.signers {
            form.preset(office, signers::form_value(member));
        }
    }
    let [chair, secretary] = ["chair", "secretary"].map(|office| {
        if let Some(holder) = group.holders_of(office, req.now()).first() {
            form.preset(office, holder);
        }
        signers::choose(&mut form, office, names)
    });
    if chair.is_some() && chair == secretary {
        form.add_error("secretary", req.t("fault-same-signer"));
    }
    let notes = form.optional(|form| form.lines("minutes-notes", MAX_NOTES));
    let seen = form
        .hidden_field("revision", record.revision())
        .parse::<i64>();
    if seen.is_ok_and(|seen| seen != record.revision()) {
        page.refusal(&Refusal::conflict("minutes-edited"));
    } else if let Some((chair, secretary)) = form.submitted(chair.zip(secretary)) {
        let text = minutes::write(
            req,
            group,
            meeting,
            &record.agenda(group),
            [names.full(&chair), names.full(&secretary)],
            notes.as_deref(),
        );
        let entry = Entry::Minutes {
            chair: chair.seat,
            secretary: secretary.seat,
            chair_home: chair.home,
            secretary_home: secretary.home,
            notes: notes.unwrap_or_default(),
        };
        let saved = record.save(req, group, text, &entry).await;
        page.attempt(saved.map(|()| Answer::redirect(req.uri.path())));
    }
    page.check(&form);
    form
}

async fn sign<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: i64,
    record: &MeetingRecord,
    own: &Author,
) -> Option<Form<'a>> {
    let message = record
        .message(group, own)
        .filter(|_| record.awaits(group, own))?;
    let form = Form::new(page.req, "sign-minutes");
    let home = page.req.membership_in(group).ok()?.home;
    if page.req.is_frozen_in(home) {
        let refusal = Refusal::conflict("minutes-frozen");
        match form.is_sent() {
            true => page.refusal(&refusal),
            false => page.warning(refusal.sentence(&page.req.words)),
        }
        return None;
    }
    if let Some(minutes) = form.submitted(record.minutes.as_ref()) {
        page.attempt(
            signing::minutes(page.req, home, meeting, minutes.text.clone(), message).await,
        );
    }
    Some(form)
}
