//! A meeting's notice, which is mailed and can be printed.

use askama::Template;
use folkmoot_journal::{Group, Proposal};
use folkmoot_services::discussion::{PartnerAuthors, SHARED_MEETINGS};
use folkmoot_services::meetings::{self, Meeting, MeetingRecord};
use folkmoot_words::say;

use super::wording;
use crate::describe::status;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::signing::author::require_author_in;
use crate::ui::{Form, Page, UnreachedMembers};

#[derive(Template)]
#[template(path = "screens/meeting_notice.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    title: String,
    text: String,
    path: String,
    unreached: Option<UnreachedMembers>,
    resend: Option<Form<'a>>,
}

pub(crate) fn heading(req: &RequestContext, meeting: &Meeting) -> String {
    let key = match meeting.moved_from() {
        _ if meeting.is_cancelled => "notice-heading-cancelled",
        Some(_) => "notice-heading-moved",
        None => "notice-heading",
    };
    let title = req.words.foreign(&meeting.title);
    say!(
        req.words,
        key,
        title = title,
        at = req.words.full_moment(meeting.at)
    )
}

/// Returns the notice as plain text, without its heading.
pub(crate) async fn text(req: &RequestContext, group: &Group, id: i64) -> Result<String, Refusal> {
    let words = &req.words;
    let (meeting, record) = MeetingRecord::read(req.services(), group, id).await?;
    let mut names = PartnerAuthors::default();
    names
        .add(req.services(), &meeting.organiser, meeting.announced_at)
        .await?;
    let organiser = names.full_name(words, group, &meeting.organiser);
    let (name, at) = (words.foreign(group.name()), words.full_moment(meeting.at));
    if meeting.is_cancelled {
        let cancelled = say!(words, "notice-cancelled", group = name, at = at);
        let reason = meeting
            .cancellation_reason()
            .map(|reason| words.foreign(reason));
        return Ok([cancelled]
            .into_iter()
            .chain(reason)
            .collect::<Vec<_>>()
            .join("\n"));
    }
    let mut head = vec![
        say!(words, "notice-called-by", name = organiser, group = name),
        say!(
            words,
            "notice-when",
            at = at,
            until = words.time_of_day(meeting.ends_at())
        ),
    ];
    head.extend(
        meeting
            .moved_from()
            .map(|first| say!(words, "meeting-moved-from", at = words.full_moment(first))),
    );
    head.extend(wording::venue(req, &meeting));
    head.extend(wording::procedure(req, &meeting));
    let mut parts = vec![head.join("\n")];
    let agenda = record.agenda(group, &meeting);
    parts.extend((!agenda.is_empty()).then(|| req.t("meeting-agenda")));
    for (number, entry) in (1_usize..).zip(&agenda) {
        let mut lines = vec![format!(
            "{number}. {}",
            wording::title_of(req, group, entry)
        )];
        if let Some(item) = &entry.room {
            let outgoing = meetings::room::outgoing(req.services(), group, &meeting, item);
            let outgoing = outgoing.as_deref();
            lines.extend(wording::of_question(
                req,
                group,
                item,
                &item.question,
                outgoing,
            ));
        }
        if let Some(proposal) = entry.proposal() {
            lines.extend(status::kind(&req.words, proposal));
            lines.extend(wording::of_proposal(req, group, proposal));
            lines.extend(times_or_result(req, group, proposal));
            for amendment in meetings::amendments_to(group, proposal) {
                lines.push(String::new());
                lines.extend(wording::of_amendment(req, group, amendment));
                lines.extend(times_or_result(req, group, amendment));
            }
        }
        parts.push(lines.join("\n"));
    }
    parts.extend((!meeting.standing_motions(group).is_empty()).then(|| req.t("notice-amendments")));
    Ok(parts.join("\n\n"))
}

fn times_or_result(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<String> {
    if proposal.is_undecided() {
        wording::voting_times(req, proposal)
    } else {
        Some(status::on_record(req, group, proposal))
    }
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, id) = (req.group()?, req.id()?);
    let mut page = Page::new(req, req.t("meeting-notice"));
    if require_author_in(&mut page, group, SHARED_MEETINGS)
        .await?
        .is_none()
    {
        return page.finish();
    }
    page.shows_section = false;
    crate::ui::warn_if_local(&mut page);
    let cx = req.services();
    let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
    let path = paths::meeting(group.address(), id);
    let form = Form::new(req, "send-notice");
    let is_editor = page
        .permitted(
            &form,
            meetings::require_editor(cx, group, &meeting, &record),
        )
        .is_some();
    if is_editor && form.submitted(Some(())).is_some() {
        let sent = meetings::send_notice_again(cx, group, id).await;
        page.redirect_after(sent.map(|()| format!("{path}/notice?sent=yes")));
    }
    if !req.query_param("sent").is_empty() {
        page.success(req.t("notice-sent-again"));
    }
    let has_mail = req.site.outbox.is_enabled();
    let unreached = meetings::unreached_members(cx, group, &meeting, &record).await?;
    let unreached =
        unreached.map(|found| UnreachedMembers::of_meeting(&mut page, group, meeting.id, &found));
    page.screen(&Screen {
        req,
        title: heading(req, &meeting),
        text: text(req, group, id).await?,
        path,
        unreached,
        resend: (is_editor && has_mail && meeting.is_upcoming(cx)).then_some(form),
    });
    page.finish()
}
