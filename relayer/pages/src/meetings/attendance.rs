//! The card that shows who is at a meeting, with the forms that record it.

use std::collections::{BTreeMap, BTreeSet};

use askama::Template;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::discussion::Author;
use folkmoot_services::meetings::room::routes::RecordChange;
use folkmoot_services::meetings::room::{self, Proxy, Speaker};
use folkmoot_services::meetings::routes::AttendanceChange;
use folkmoot_services::meetings::{self, CoopAttendance, Meeting, MeetingRecord, Roll};
use folkmoot_services::membership::{has_joined, stands_for_coop};
use folkmoot_services::register::members::MemberList;
use folkmoot_words::say;

use super::signers::form_value;
use super::wording;
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Bar, Chip, Form, Page, Tone};

/// The most attendees that the card names. The minutes name all.
const MAX_NAMED: usize = 100;

#[derive(Template)]
#[template(path = "components/attendance.html")]
pub(super) struct Attendance<'a> {
    req: &'a RequestContext,
    heading: String,
    quorum: Option<Chip>,
    bar: Option<Bar>,
    /// In a federation, a line for each co-op. Otherwise one line for everybody.
    names: Vec<String>,
    /// Says which total the quorum counts.
    sentences: Vec<String>,
    /// The forms for speakers and proxies, each after the label of its fold.
    others: Vec<(String, Form<'a>)>,
    is_joint: bool,
    check_in: Option<Form<'a>>,
    roll: Option<Form<'a>>,
}

impl askama::filters::HtmlSafe for Attendance<'_> {}

impl<'a> Attendance<'a> {
    /// Whether the visitor can check in or take attendance, which opens shortly before the meeting.
    pub(super) const fn is_open(&self) -> bool {
        self.check_in.is_some() || self.roll.is_some()
    }

    /// Handles the posted forms. Returns `None` while there is nothing to show or record, and once signed minutes have it all.
    pub(super) async fn handle(
        page: &mut Page<'a>,
        group: &Group,
        meeting: &Meeting,
        record: &MeetingRecord,
        roll: &Roll,
    ) -> Result<Option<Self>, Refusal> {
        let req = page.req;
        let check_in = check_in(page, group, meeting, record).await;
        let coops = meetings::coop_attendance(req.services(), group, meeting, record).await?;
        let roll_call = roll_call(page, group, meeting, record, coops.as_ref()).await?;
        let speaker = speaker(page, group, meeting, record).await;
        let proxies = proxies(page, group, meeting, record).await;
        let count = record.present.len();
        let has_forms = check_in.is_some() || roll_call.is_some() || proxies.is_some();
        if record.is_final(group) || (count == 0 && !has_forms) {
            return Ok(None);
        }
        let others = [("room-speaker", speaker), ("room-proxies", proxies)];
        let others = others
            .into_iter()
            .filter_map(|(label, form)| Some((req.t(label), form?)));
        let names = match &coops {
            Some(attendance) => wording::of_coops(req, attendance),
            None => Vec::from_iter(names(req, group, meeting, record).await?),
        };
        let is_among_own =
            !meeting.is_shared && group.state.seats.held_by_groups().next().is_none();
        // The number of members changes afterwards.
        let all = (is_among_own && !meeting.has_ended(req.services()))
            .then(|| MemberList::of(req.services(), group).counts().members);
        let quorum =
            meetings::has_quorum(group, meeting, record).map(|is_met| quorum_chip(req, is_met));
        let mut card = Self {
            req,
            heading: match all {
                Some(all) => say!(req.words, "attendance-here", count = count, all = all),
                None => say!(req.words, "attendance-count", count = count),
            },
            quorum: quorum.filter(|_| all.is_some()),
            bar: all.map(|all| Bar::new(&[("yes", count as u128)], all as u128)),
            names,
            others: others.collect(),
            is_joint: !is_among_own
                && (req.seat_in(group).is_none() || !meetings::uses_member_list(group, meeting)),
            check_in,
            roll: roll_call,
            sentences: Vec::new(),
        };
        if meeting.is_in_room() || coops.is_some() {
            card.count_room(group, meeting, roll);
        } else if all.is_some() {
            card.sentences.extend(wording::totals(req, group, meeting));
        }
        // Proxies can be recorded weeks ahead, when a missing quorum is no cause for a warning.
        if count == 0 && !card.is_open() {
            (card.quorum, card.bar) = (None, None);
        }
        Ok(Some(card))
    }

    fn is_in_use(&self) -> bool {
        let others = self.others.iter().map(|(_, form)| form);
        self.roll.iter().chain(others).any(Form::is_in_use)
    }

    fn count_room(&mut self, group: &Group, meeting: &Meeting, roll: &Roll) {
        let req = self.req;
        let all = roll.voters as u128;
        let bar = Bar::new(&[("yes", roll.represented() as u128)], all);
        self.heading = say!(
            req.words,
            "attendance-here",
            count = roll.represented(),
            all = roll.voters
        );
        self.quorum = Some(quorum_chip(req, roll.has_quorum()));
        self.bar = Some(bar.with_mark(roll.quorum as u128, all));
        self.sentences = wording::of_roll(req, group, meeting, roll);
    }
}

async fn names(
    req: &RequestContext,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<Option<String>, Refusal> {
    let named = meetings::attendee_names(req.services(), group, meeting, record, MAX_NAMED).await?;
    let more = (record.present.len() > MAX_NAMED).then(|| "…".to_owned());
    let names = named.into_iter().map(|(_, name)| name).chain(more);
    let names: Vec<_> = names.collect();
    Ok((!names.is_empty()).then(|| names.join(", ")))
}

/// Lets an editor name the person who speaks for a co-op.
async fn speaker<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Option<Form<'a>> {
    let req = page.req;
    let cx = req.services();
    if !meetings::counts_coops(group, meeting) {
        return None;
    }
    let mut form = Form::new(req, "speaker");
    let permission = meetings::require_editor(cx, group, meeting, record)
        .and_then(|()| meetings::require_roll_keeper(cx, group, meeting, record));
    page.permitted(&form, permission)?;
    let list = MemberList::of(cx, group);
    let is_voting_coop = |member: SeatId| {
        list.get(member).is_some_and(|entry| {
            entry.may_stand(meeting.at)
                && entry.standing.is_core()
                && entry.seat.is_none_or(|seat| stands_for_coop(group, seat))
        })
    };
    let coop = form.attendee("speaker-coop", group, meeting.at, is_voting_coop);
    let name = form.line("speaker-name", MAX_NAME);
    if let Some((coop, name)) = form.submitted(coop.zip(name)) {
        let change = AttendanceChange {
            speakers: vec![Speaker { coop, name }],
            ..AttendanceChange::default()
        };
        let saved = meetings::take_attendance(cx, group, meeting.id, change).await;
        page.redirect_after(saved.map(|()| req.uri.path()));
    }
    page.check(&form);
    Some(form)
}

fn quorum_chip(req: &RequestContext, is_met: bool) -> Chip {
    if is_met {
        Chip::new(req.t("attendance-quorum-met"), Tone::Good)
    } else {
        Chip::new(req.t("attendance-quorum-missed"), Tone::Warn)
    }
}

async fn proxies<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Option<Form<'a>> {
    let req = page.req;
    let cx = req.services();
    if !meeting.is_in_room() {
        return None;
    }
    let mut form = Form::new(req, "proxies");
    page.permitted(&form, meetings::require_editor(cx, group, meeting, record))?;
    let member = form.optional(|form| form.attendee("proxy-member", group, meeting.at, |_| true));
    let holder = form.optional(|form| form.attendee("proxy-holder", group, meeting.at, |_| true));
    match (member, holder) {
        (Some(_), None) => form.add_error("proxy-holder", req.t("fault-empty")),
        (None, Some(_)) => form.add_error("proxy-member", req.t("fault-empty")),
        _ => {}
    }
    let given = record.proxies().iter().map(|proxy| {
        (
            proxy.member,
            proxy.member.to_string(),
            wording::of_proxy(req, group, *proxy),
            false,
        )
    });
    let change = RecordChange {
        proxies: member
            .zip(holder)
            .map(|(member, holder)| Proxy { member, holder })
            .into_iter()
            .collect(),
        ended_proxies: form.checkboxes("proxy-ended", given),
        ..RecordChange::default()
    };
    if let Some(change) = form.submitted(Some(change)) {
        let saved = room::record(cx, group, meeting.id, change).await;
        page.redirect_after(saved.map(|()| req.uri.path()));
    }
    page.check(&form);
    Some(form)
}

async fn check_in<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Option<Form<'a>> {
    let req = page.req;
    let form = Form::new(req, "check-in");
    let visitor = page.permitted(
        &form,
        meetings::arriving(req.services(), group, meeting, record),
    )?;
    if form.submitted(Some(())).is_some() {
        let saved = meetings::check_in(req.services(), group, meeting.id).await;
        page.redirect_after(saved.map(|()| req.uri.path()));
    }
    (!record.present.contains(&visitor)).then_some(form)
}

async fn roll_call<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
    coops: Option<&CoopAttendance>,
) -> Result<Option<Form<'a>>, Refusal> {
    let req = page.req;
    let cx = req.services();
    let mut form = Form::new(req, "attendance");
    let keeper = meetings::require_roll_keeper(cx, group, meeting, record);
    let Some(keeper) = page.permitted(&form, keeper) else {
        return Ok(None);
    };
    let mut guests = meetings::known_guests(cx, group, meeting, record).await?;
    let is_editor = meetings::require_editor(cx, group, meeting, record).is_ok();
    let (home, change) = if is_editor && meetings::uses_member_list(group, meeting) {
        guests.retain(|(guest, _)| !guest.is_direct());
        (
            String::new(),
            list_change(&mut form, group, meeting, record, coops),
        )
    } else {
        let home = Author::of(&keeper).home;
        let own = req.group_at(keeper.home.address())?;
        let change = seats_change(&mut form, own, &home, record);
        (home, change)
    };
    let mut changes = guest_changes(&mut form, record, &guests);
    changes.insert(home, change);
    if let Some(changes) = form.submitted(Some(changes)) {
        let mut saved = Ok(());
        for (home, mut change) in changes {
            change.home = Some(home);
            let result = meetings::take_attendance(cx, group, meeting.id, change).await;
            saved = saved.and(result);
        }
        page.redirect_after(saved.map(|()| req.uri.path()));
    }
    Ok(Some(form))
}

/// Adds the fields for everybody on the member list.
fn list_change(
    form: &mut Form<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
    coops: Option<&CoopAttendance>,
) -> AttendanceChange {
    let list = MemberList::of(form.req.services(), group);
    let own = record.present.iter().filter(|person| person.is_direct());
    let coops = coops.iter().flat_map(|attendance| &attendance.coops);
    let here: BTreeSet<_> = own
        .map(|person| list.account(person.seat))
        .chain(coops.map(|coop| coop.account))
        .collect();
    let can_arrive = |member: SeatId| {
        let seat = group.state.seats.get(member);
        !here.contains(&member)
            && seat.is_none_or(|seat| !seat.holder.is_group() || has_joined(seat))
    };
    AttendanceChange {
        present: form.attendees("present", group, meeting.at, can_arrive),
        absent: form.attendees("absent", group, meeting.at, |member| here.contains(&member)),
        ..AttendanceChange::default()
    }
}

/// Adds the fields for the people with seats in one group. `home` names that group in the attendance.
fn seats_change(
    form: &mut Form<'_>,
    own: &Group,
    home: &str,
    record: &MeetingRecord,
) -> AttendanceChange {
    let is_present = |seat| {
        let home = home.to_owned();
        record.present.contains(&Author { home, seat })
    };
    AttendanceChange {
        present: form.any_seats("present", own, |seat| {
            !seat.holder.is_group() && !is_present(seat.seat)
        }),
        absent: form.any_seats("absent", own, |seat| is_present(seat.seat)),
        ..AttendanceChange::default()
    }
}

/// Adds the fields for the members of other groups, and returns the changes by group.
fn guest_changes(
    form: &mut Form<'_>,
    record: &MeetingRecord,
    guests: &[(Author, String)],
) -> BTreeMap<String, AttendanceChange> {
    let mut changes = BTreeMap::<String, AttendanceChange>::new();
    for (field, is_listed) in [("guests-present", false), ("guests-absent", true)] {
        let options = guests
            .iter()
            .filter(|(guest, _)| record.present.contains(guest) == is_listed)
            .take(MAX_NAMED)
            .map(|(guest, name)| (guest, form_value(guest), name.clone(), false));
        for guest in form.checkboxes(field, options) {
            let change = changes.entry(guest.home.clone()).or_default();
            if is_listed {
                change.absent.push(guest.seat);
            } else {
                change.present.push(guest.seat);
            }
        }
    }
    changes
}
