//! The screen of one meeting, with its agenda and minutes.

use askama::Template;
use folkmoot_journal::{Group, Proposal};
use folkmoot_services::discussion::{Author, SHARED_MEETINGS, sharing_groups};
use folkmoot_services::meetings::routes::NewMinutes;
use folkmoot_services::meetings::{self, MAX_NOTES, Meeting, MeetingRecord, Office};
use folkmoot_words::say;

use super::minutes;
use super::names::Names;
use super::posts::require_author_in;
use super::signers::SignerFields;
use crate::books::Unpaid;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing;
use crate::ui::{Avatar, Chip, Form, Page, ProposalCard, Text, Tone};
use crate::views::cards;

/// How many of the latest proposals the agenda form offers, besides those that are open or already on it.
const RECENT_PROPOSALS: usize = 20;

#[derive(Template)]
#[template(path = "screens/meeting.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    title: String,
    when: Text,
    link: Text,
    /// Names the groups that meet, if oversight groups are invited.
    groups: Option<String>,
    agenda: Vec<ProposalCard>,
    minutes: Option<&'a str>,
    /// Each signer's avatar, name, office and progress.
    signers: Vec<(Avatar, String, String, Chip)>,
    agenda_form: Option<Form<'a>>,
    minutes_form: Option<Form<'a>>,
    sign_form: Option<Form<'a>>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let id = req.id()?;
    let mut page = Page::new(req, req.t("table-meetings"));
    let Some(visitor) = require_author_in(&mut page, group, SHARED_MEETINGS).await? else {
        return page.finish();
    };
    if req.query_param("format") == "json" {
        let file = meetings::minutes_file(req.services(), group, id).await?;
        return Ok(Answer::File(
            format!("minutes-{id}.json"),
            format!("{file:#}").into(),
        ));
    }
    let (meeting, record) = MeetingRecord::read(req.services(), group, id).await?;
    page.title = req.words.foreign(&meeting.title);
    let agenda_form = edit_agenda(&mut page, group, &meeting, &record).await;
    let minutes_form = edit_minutes(&mut page, group, &meeting, &record).await?;
    let sign_form = sign(&mut page, group, id, &record, &visitor).await;
    let agenda = record.agenda(group);
    let unpaid = Unpaid::in_group(req, group, &agenda).await?;
    let names = Names::new(
        req,
        group,
        meetings::signer_names(req.services(), &record).await?,
    );
    let signers = record
        .minutes
        .iter()
        .flat_map(|minutes| &minutes.signers)
        .map(|(office, member)| signer(req, &names, &record, *office, member));
    let screen = Screen {
        req,
        title: page.title.clone(),
        when: req.when(meeting.at),
        link: Text::uri(&meeting.link),
        groups: meeting.is_shared.then(|| meeting_groups(req, group)),
        agenda: agenda
            .into_iter()
            .map(|proposal| unpaid.mark(req, cards::proposal(req, group, proposal)))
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

fn meeting_groups(req: &RequestContext, team: &Group) -> String {
    let overseers = sharing_groups(&req.chain, team, SHARED_MEETINGS);
    let names = [team]
        .into_iter()
        .chain(overseers)
        .map(|group| req.group_label(group));
    say!(
        req.words,
        "oversight-meeting-of",
        groups = req.words.list(names)
    )
}

fn signer(
    req: &RequestContext,
    names: &Names<'_>,
    record: &MeetingRecord,
    office: Office,
    member: &Author,
) -> (Avatar, String, String, Chip) {
    let group = names.group;
    let chip = match record.signature(group, member) {
        None => Chip::new(req.t("minutes-unsigned"), Tone::Warn),
        Some(signature) if signature.imported => {
            Chip::new(req.t("minutes-imported"), Tone::Neutral)
        }
        Some(_) => Chip::new(req.t("minutes-signed"), Tone::Good),
    };
    let role = office.as_str();
    let mut label = req.words.term("field", role);
    if member.is_direct() && !group.holders_of(role, req.now()).contains(&member.seat) {
        label = say!(req.words, "minutes-not-officer", office = label);
    }
    (names.avatar(member), names.full(member), label, chip)
}

async fn edit_agenda<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Option<Form<'a>> {
    let req = page.req;
    let mut form = Form::new(req, "agenda");
    page.permitted(
        &form,
        meetings::require_editor(req.services(), group, meeting, record),
    )?;
    let agenda = record.agenda(group);
    let mut offered: Vec<&Proposal> = agenda.clone();
    offered.extend(group.proposals().rev().take(RECENT_PROPOSALS));
    offered.extend(
        group
            .unfinished()
            .filter(|proposal| proposal.is_undecided()),
    );
    offered.sort_by_key(|proposal| proposal.view.proposal);
    offered.dedup_by_key(|proposal| proposal.view.proposal);
    let mut options = Vec::new();
    for proposal in offered {
        let id = proposal.view.proposal;
        let label = req.proposal_link(group, proposal).text;
        let is_listed = agenda.iter().any(|item| item.view.proposal == id);
        options.push((id, id.to_string(), label, is_listed));
    }
    let chosen = form.checkboxes("agenda", options);
    if let Some(chosen) = form.submitted(Some(chosen)) {
        let saved = meetings::set_agenda(req.services(), group, meeting.id, &chosen).await;
        page.redirect_after(saved.map(|()| req.uri.path()));
    }
    Some(form)
}

async fn edit_minutes<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<Option<Form<'a>>, Refusal> {
    let req = page.req;
    let mut form = Form::new(req, "minutes");
    let permission = meetings::require_minutes_editor(req.services(), group, meeting, record);
    if page.permitted(&form, permission).is_none() {
        return Ok(None);
    }
    if let Some(old) = &record.minutes {
        form.preset("minutes-notes", &old.notes);
    }
    let fields = SignerFields::load(req, group, meeting, record).await?;
    let chair = fields.add(&mut form, Office::Chair);
    let secretary = fields.add(&mut form, Office::Secretary);
    if chair.is_some() && chair == secretary {
        form.add_error("secretary", req.t("fault-same-signer"));
    }
    let notes = form.optional(|form| form.lines("minutes-notes", MAX_NOTES));
    let revision = form
        .hidden_field("revision", record.revision())
        .parse()
        .ok();
    if let Some((chair, secretary)) = form.submitted(chair.zip(secretary)) {
        let new = NewMinutes {
            chair: chair.into(),
            secretary: secretary.into(),
            notes,
            revision,
        };
        let saved = meetings::draw_up_minutes(req.services(), group, meeting.id, new, |content| {
            minutes::write(req, group, content)
        });
        page.redirect_after(saved.await.map(|()| req.uri.path()));
    }
    page.check(&form);
    Ok(Some(form))
}

async fn sign<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: i64,
    record: &MeetingRecord,
    visitor: &Author,
) -> Option<Form<'a>> {
    let req = page.req;
    let form = Form::new(req, "sign-minutes");
    let is_awaited = record.awaits(group, visitor);
    let request = meetings::to_sign(req.services(), group, record);
    if let Err(reason) = &request
        && is_awaited
        && !form.is_sent()
    {
        page.warning(Refusal::from(reason.clone()).sentence(&req.words));
    }
    let request = page.permitted(&form, request).filter(|_| is_awaited)?;
    if let Some(request) = form.submitted(Some(request)) {
        let home = request.member.home;
        page.attempt(signing::minutes(req, home, meeting, request.text, request.message).await);
    }
    Some(form)
}
