//! Assembles a meeting's screen, and handles the forms for its minutes.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::discussion::{Author, SHARED_MEETINGS, sharing_groups};
use folkmoot_services::meetings::room::routes::RecordChange;
use folkmoot_services::meetings::routes::NewMinutes;
use folkmoot_services::meetings::{
    self, AgendaEntry, MAX_NOTES, Meeting, MeetingRecord, Office, Roll, room,
};
use folkmoot_services::remote::spans_sites;
use folkmoot_words::say;

use super::agenda::{Agenda, AgendaForms};
use super::attendance::Attendance;
use super::item_fields::fingerprint;
use super::items::Items;
use super::signers::SignerFields;
use super::{changes, minutes, questions, wording};
use crate::describe::authors::Names;
use crate::describe::tasks::OpenTasks;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::author::require_author_in;
use crate::ui::{Avatar, Chip, Form, Link, Live, Page, Text, Tone, UnreachedMembers};
use crate::{paths, signing};

/// How often the agenda is refreshed until the meeting ends. A change in the group also refreshes it.
const POLL_SECONDS: u32 = 30;
/// The button that saves the notes and results, without preparing the minutes.
const SAVE: &str = "save-record";

#[derive(Template)]
#[template(path = "screens/meeting.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    title: String,
    state: Option<Chip>,
    /// The time and the place.
    when: String,
    link: Text,
    remarks: Vec<String>,
    has_notice: bool,
    unreached: Option<UnreachedMembers>,
    without_results: Option<UnreachedMembers>,
    has_open_votes: bool,
    agenda: Live,
    is_in_room: bool,
    /// Whether a meeting in the room has begun and has items. Everything else is then folded away.
    is_running: bool,
    is_final: bool,
    /// Whether the meeting has begun, and its attendance still matters.
    counts_attendance: bool,
    /// Leads to the results, and to the next sitting.
    links: Vec<Link>,
    motions: Option<Motions>,
    tasks: Option<OpenTasks<'a>>,
    attendance: Option<Attendance<'a>>,
    minutes: Option<Vec<Section<'a>>>,
    /// The last section, if it has the decisions' check codes.
    codes: Option<Section<'a>>,
    signers: Vec<Signer>,
    sign_form: Option<Form<'a>>,
    editing: Editing<'a>,
}

impl Screen<'_> {
    /// On a narrow screen, the attendance then comes before the agenda.
    fn is_attendance_first(&self) -> bool {
        let is_open = self.attendance.as_ref().is_some_and(Attendance::is_open);
        self.counts_attendance || (is_open && self.minutes.is_none())
    }

    /// Whether the agenda is shown as the room's items, which can have fields for results.
    fn shows_items(&self) -> bool {
        self.is_in_room && !self.editing.items.is_empty()
    }
}

/// A heading of the minutes, and its text.
type Section<'a> = (&'a str, &'a str);

/// A signer's avatar, name, office and progress.
type Signer = (Avatar, String, String, Chip);

/// The parts of the screen that change the meeting.
struct Editing<'a> {
    items: Items<'a>,
    agenda: Option<AgendaForms<'a>>,
    questions: Vec<(String, Form<'a>)>,
    repeats: Vec<(String, Form<'a>)>,
    change: Option<Form<'a>>,
    cancel: Option<Form<'a>>,
    adjourn: Option<Form<'a>>,
    minutes: Option<Form<'a>>,
}

impl<'a> Editing<'a> {
    async fn handle(
        page: &mut Page<'a>,
        group: &Group,
        meeting: &Meeting,
        record: &MeetingRecord,
        roll: &Roll,
    ) -> Result<Self, Refusal> {
        // The items are saved first, so that the minutes have them.
        let items = Box::pin(Items::handle(page, group, meeting, record, roll)).await;
        Ok(Self {
            minutes: Box::pin(edit_minutes(page, group, meeting, record, &items)).await?,
            items,
            agenda: Box::pin(AgendaForms::handle(page, group, meeting, record)).await,
            questions: Box::pin(questions::handle(page, group, meeting, record)).await,
            repeats: Box::pin(changes::repeat_motions(page, group, meeting)).await?,
            change: Box::pin(changes::change(page, group, meeting, record)).await,
            cancel: Box::pin(changes::cancel(page, group, meeting, record)).await,
            adjourn: Box::pin(changes::adjourn(page, group, meeting, record)).await,
        })
    }

    const fn has_changes(&self) -> bool {
        self.change.is_some() || self.cancel.is_some() || self.adjourn.is_some()
    }

    /// Whether one of the forms that are folded away was sent.
    fn is_in_use(&self) -> bool {
        let questions = self.questions.iter().map(|(_, form)| form);
        let others = [&self.change, &self.cancel, &self.adjourn];
        questions
            .chain(others.into_iter().flatten())
            .any(Form::is_in_use)
            || self.agenda.as_ref().is_some_and(AgendaForms::is_open)
    }
}

/// Invites a member to propose a motion.
struct Motions {
    propose: Link,
    /// Says how long the vote on a new motion would last on the site.
    about: Option<String>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let id = req.id()?;
    let mut page = Page::new(req, req.t("table-meetings"));
    let Some(visitor) = require_author_in(&mut page, group, SHARED_MEETINGS).await? else {
        return page.finish();
    };
    let cx = req.services();
    if req.query_param("format") == "json" {
        let file = meetings::minutes_file(cx, group, id).await?;
        return Ok(Answer::File(
            format!("minutes-{id}.json"),
            format!("{file:#}").into(),
        ));
    }
    let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
    page.title = req.words.foreign(&meeting.title);
    let entries = record.agenda(group, &meeting);
    let has_open_votes = entries.iter().any(is_open_vote);
    let agenda = Agenda::of(req, group, &entries).await?;
    let agenda = page.live_region(has_open_votes.then_some(POLL_SECONDS), &agenda);
    if !req.query_param("shown").is_empty() {
        page.screen(&agenda);
        return page.finish();
    }
    let signers = signers(req, group, &meeting, &record).await?;
    let without_results = meetings::unreached_by_results(cx, group, &meeting).await?;
    let unreached = meetings::unreached_members(cx, group, &meeting, &record).await?;
    let roll = Roll::of(cx, group, &meeting, &record);
    let mut editing = Editing::handle(&mut page, group, &meeting, &record, &roll).await?;
    let next = meetings::continuation(cx, group, &meeting).await?;
    editing.adjourn.take_if(|_| next.is_some());
    let (sections, codes) = minutes_sections(&record);
    let has_begun = meeting.has_begun(cx);
    let screen = Screen {
        req,
        title: page.title.clone(),
        state: state(req, &meeting, record.is_final(group)),
        when: time_and_place(req, &meeting),
        link: Text::uri(&meeting.link),
        remarks: remarks(req, group, &meeting),
        has_notice: !meeting.is_entered_afterwards(),
        without_results: without_results
            .map(|found| UnreachedMembers::of_meeting(&mut page, group, meeting.id, &found)),
        unreached: unreached
            .map(|found| UnreachedMembers::of_meeting(&mut page, group, meeting.id, &found)),
        has_open_votes,
        agenda,
        is_in_room: meeting.is_in_room(),
        is_running: meeting.is_in_room() && has_begun && !editing.items.is_empty(),
        is_final: record.is_final(group),
        counts_attendance: has_begun && (meeting.is_in_room() || !meeting.has_ended(cx)),
        links: links(req, group, &record, next),
        motions: motions(req, group, &meeting, &record),
        tasks: Box::pin(OpenTasks::at_meeting(req, group, &meeting)).await?,
        attendance: Box::pin(Attendance::handle(
            &mut page, group, &meeting, &record, &roll,
        ))
        .await?,
        minutes: sections,
        codes,
        signers,
        editing,
        sign_form: sign(&mut page, group, &meeting, &record, &visitor).await,
    };
    page.screen(&screen);
    page.finish()
}

fn is_open_vote(entry: &AgendaEntry<'_>) -> bool {
    entry.proposal().is_some_and(|one| one.is_undecided())
}

/// Returns the sections of the minutes, and apart from them the check codes.
fn minutes_sections(record: &MeetingRecord) -> (Option<Vec<Section<'_>>>, Option<Section<'_>>) {
    let Some(written) = &record.minutes else {
        return (None, None);
    };
    let mut sections = minutes::sections(&written.text, written.notes_start(), written.codes_start);
    let codes = written.codes_start.and_then(|_| sections.pop());
    (Some(sections), codes)
}

fn time_and_place(req: &RequestContext, meeting: &Meeting) -> String {
    let time = req.when(meeting.at).text;
    let place = req.words.foreign(&meeting.place);
    if place.is_empty() {
        return time;
    }
    format!("{time} · {place}")
}

fn links(
    req: &RequestContext,
    group: &Group,
    record: &MeetingRecord,
    next: Option<Meeting>,
) -> Vec<Link> {
    let mut links = Vec::new();
    if record
        .signed_decisions(group)
        .is_some_and(|decisions| !decisions.is_empty())
    {
        links.push(req.nav_link("room-results-open", format!("{}/results", req.uri.path())));
    }
    if let Some(next) = next {
        links.push(req.nav_link(
            "meeting-continuation",
            paths::meeting(group.address(), next.id),
        ));
    }
    links
}

fn state(req: &RequestContext, meeting: &Meeting, is_signed: bool) -> Option<Chip> {
    let cx = req.services();
    let (key, tone) = if meeting.is_cancelled {
        ("meeting-is-cancelled", Tone::Bad)
    } else if meeting.has_begun(cx) && !meeting.has_ended(cx) && !is_signed {
        ("meeting-in-progress", Tone::Good)
    } else {
        return None;
    };
    Some(Chip::new(req.t(key), tone))
}

fn remarks(req: &RequestContext, group: &Group, meeting: &Meeting) -> Vec<String> {
    let words = &req.words;
    let moved = meeting
        .moved_from()
        .map(|first| say!(words, "meeting-moved-from", at = words.full_moment(first)));
    let remarks = [
        meeting
            .cancellation_reason()
            .map(|reason| words.foreign(reason)),
        moved,
        meeting
            .is_entered_afterwards()
            .then(|| req.t("meeting-entered-afterwards")),
        meeting.is_shared.then(|| meeting_groups(req, group)),
        across_sites(req, group, meeting),
    ];
    remarks
        .into_iter()
        .flatten()
        .chain(wording::procedure(req, meeting))
        .collect()
}

/// Says which site keeps the attendance and the minutes, if members of several sites are invited.
fn across_sites(req: &RequestContext, group: &Group, meeting: &Meeting) -> Option<String> {
    if meeting.is_elsewhere {
        return Some(req.t("problem-meeting-elsewhere"));
    }
    let overseers = sharing_groups(&req.chain, group, SHARED_MEETINGS);
    let has_remote_guests =
        meeting.is_shared && overseers.iter().any(|guest| guest.remote().is_some());
    (has_remote_guests || spans_sites(&req.chain, group)).then(|| req.t("remote-meeting-here"))
}

fn motions(
    req: &RequestContext,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Option<Motions> {
    let permission = if meeting.is_in_room() {
        room::require_open(req.services(), group, meeting, record)
    } else {
        req.seat_in(group)?;
        meeting.require_open_to_motions(req.services(), group)
    };
    permission.ok()?;
    let menu = paths::below(group.address(), "propose");
    let rules = group.meeting_rules();
    let about = match rules {
        Some(rules) if rules.are_met_by(&meeting.spec(), req.now()) => {
            req.t("motions-close-with-meeting")
        }
        Some(rules) => say!(
            req.words,
            "motions-miss-rules",
            notice = req.words.time(rules.notice),
            voting = req.words.time(rules.voting)
        ),
        None => req.t("motions-stay-open"),
    };
    Some(Motions {
        propose: req.nav_link(
            "motion-propose",
            paths::with(&menu, &[(paths::MEETING, &meeting.id.to_string())]),
        ),
        about: (!meeting.is_in_room()).then_some(about),
    })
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

async fn signers(
    req: &RequestContext,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<Vec<Signer>, Refusal> {
    let known = meetings::signer_names(req.services(), record).await?;
    let names = Names::new(req, group, known);
    let chosen = record.minutes.iter().flat_map(|minutes| &minutes.signers);
    Ok(chosen
        .map(|(office, member)| signer(req, &names, meeting, record, *office, member))
        .collect())
}

fn signer(
    req: &RequestContext,
    names: &Names<'_>,
    meeting: &Meeting,
    record: &MeetingRecord,
    office: Office,
    member: &Author,
) -> Signer {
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
    if member.is_direct() && !group.has_held_since(role, member.seat, meeting.at) {
        label = say!(req.words, "minutes-not-officer", office = label);
    }
    (names.avatar(member), names.full(member), label, chip)
}

async fn edit_minutes<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
    items: &Items<'_>,
) -> Result<Option<Form<'a>>, Refusal> {
    let req = page.req;
    let mut form = Form::new(req, "minutes");
    let permission = meetings::require_minutes_editor(req.services(), group, meeting, record);
    if page.permitted(&form, permission).is_none() {
        return Ok(None);
    }
    form.preset("minutes-notes", record.closing_notes());
    let fields = SignerFields::load(req, group, meeting, record).await?;
    let chair = fields.add(&mut form, Office::Chair);
    let secretary = fields.add(&mut form, Office::Secretary);
    let notes = form.optional(|form| form.lines("minutes-notes", MAX_NOTES));
    let revision = form
        .hidden_field("revision", record.revision())
        .parse()
        .ok();
    let notes = changed_notes(&mut form, record, notes.unwrap_or_default());
    if form.is_sent() && req.form_value("button") == SAVE {
        // The signers needn't have been chosen yet.
        for field in ["chair", "secretary"] {
            form.replace_value(field, req.form_value(field).to_owned());
        }
        let change = RecordChange {
            notes,
            ..RecordChange::default()
        };
        let saved = room::record(req.services(), group, meeting.id, change).await;
        if !form.has_errors() && !items.has_errors() {
            page.redirect_after(saved.map(|()| req.uri.path()));
        }
    } else if let Some((chair, secretary)) = form.submitted(chair.zip(secretary))
        && !items.has_errors()
    {
        let new = NewMinutes {
            chair: chair.into(),
            secretary: secretary.into(),
            notes: notes.or_else(|| Some(record.closing_notes().to_owned())),
            revision,
        };
        let saved = meetings::draw_up_minutes(req.services(), group, meeting.id, new, |content| {
            minutes::write(req, group, content)
        });
        let reply = saved.await.map(|()| Answer::redirect(req.uri.path()));
        page.attempt_form(&mut form, reply);
    }
    page.check(&form);
    Ok(Some(form))
}

/// Returns the closing notes if this editor has changed them. Otherwise another editor's newer ones stay.
fn changed_notes(form: &mut Form<'_>, record: &MeetingRecord, typed: String) -> Option<String> {
    let field = "minutes-notes";
    let stored = record.closing_notes();
    let seen = form.hidden_field("seen-notes", fingerprint(field, stored));
    if seen == fingerprint(field, &typed) {
        form.replace_value(field, stored.to_owned());
        return None;
    }
    (form.req.posted.contains_key(field) && form.error_of(field).is_empty()).then_some(typed)
}

async fn sign<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
    visitor: &Author,
) -> Option<Form<'a>> {
    let req = page.req;
    let form = Form::new(req, "sign-minutes");
    let is_awaited = record.awaits(group, visitor);
    let request = meetings::to_sign(req.services(), group, meeting, record);
    if let Err(reason) = &request
        && is_awaited
        && !form.is_sent()
    {
        page.warning(Refusal::from(reason.clone()).sentence(&req.words));
    }
    let request = page.permitted(&form, request).filter(|_| is_awaited)?;
    if let Some(request) = form.submitted(Some(request)) {
        page.attempt(signing::minutes(req, meeting.id, request).await);
    }
    Some(form)
}
