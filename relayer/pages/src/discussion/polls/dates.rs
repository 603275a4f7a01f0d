//! The forms of a poll for a date, and the names of the members who can make each date.

use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use folkmoot_services::discussion::polls::routes::NewDatePoll;
use folkmoot_services::discussion::polls::{self, Poll};
use folkmoot_words::say;

use super::list::period;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::signing::author::require_author;
use crate::ui::{Control, Form, FormScreen, Page};

const FIELDS: [&str; 6] = ["date-1", "date-2", "date-3", "date-4", "date-5", "date-6"];
const REQUIRED_DATES: usize = 2;
/// The most members whom the page names. The export has all of them.
const MAX_NAMED: usize = 60;
const EXPORT: &str = "availability";

pub(crate) async fn ask_for_date(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "date-poll");
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    let mut form = Form::new(req, "poll");
    let question = form.line("poll-question", MAX_TITLE);
    form.describe_as("date-question");
    let mut dates = Vec::new();
    for (index, name) in FIELDS.into_iter().enumerate() {
        let date = if index < REQUIRED_DATES {
            form.instant(name, Control::Minute)
        } else {
            form.optional(|form| form.instant(name, Control::Minute))
        };
        match date {
            Some(date) if dates.contains(&date) => {
                form.add_error(name, req.t("fault-repeated-date"))
            }
            _ => dates.extend(date),
        }
    }
    let days = period(&mut form);
    if let Some((question, days)) = form.submitted(question.zip(days)) {
        let poll = NewDatePoll {
            question,
            dates,
            days,
        };
        let opened = polls::ask_for_date(req.services(), group, poll).await;
        page.redirect_after(opened.map(|id| paths::poll(group.address(), id)));
    }
    let intro = [req.t("about-date-poll"), req.zone_note()];
    FormScreen::new(form).intro(intro).show_on(&mut page);
    page.finish()
}

/// Adds a checkbox for each date, and returns the indexes of those that are ticked.
pub(super) fn read_answer(form: &mut Form<'_>, poll: &Poll, own: &[usize]) -> Vec<usize> {
    let choices = poll.details.choices.iter().enumerate();
    let options = choices.map(|(index, choice)| {
        (
            index,
            index.to_string(),
            choice.label.clone(),
            own.contains(&index),
        )
    });
    form.checkboxes("dates", options)
}

/// Confirms the member's answer.
pub(super) fn answered(req: &RequestContext, own: &[usize]) -> String {
    say!(req.words, "dates-answered", count = own.len())
}

/// Returns the names under each date, and then a sentence about the members who can make none, if there are any.
pub(super) async fn names(
    page: &mut Page<'_>,
    group: &Group,
    poll: &Poll,
) -> Result<(Vec<String>, Option<String>), Refusal> {
    let req = page.req;
    let limit = if req.query_param("table") == EXPORT {
        usize::MAX
    } else {
        MAX_NAMED
    };
    let members = poll.availability(req.services(), group, limit).await?;
    let choices = &poll.details.choices;
    page.export(EXPORT, ["member", "choice"], &members, |member| {
        let dates = member
            .dates
            .iter()
            .map(|&index| poll.exported_label(&choices[index]));
        [
            member.name.clone().into(),
            dates.collect::<Vec<_>>().join("; ").into(),
        ]
    });
    let counts = poll.counts().into_iter().enumerate();
    let lists = counts.map(|(index, (_, count))| {
        let available = members
            .iter()
            .filter(|member| member.dates.contains(&index));
        let mut names: Vec<_> = available.map(|member| member.name.clone()).collect();
        let unnamed = count.saturating_sub(names.len());
        names.extend((unnamed > 0).then(|| say!(req.words, "dates-others", count = unnamed)));
        names.join(", ")
    });
    let absent = members.iter().filter(|member| member.dates.is_empty());
    let absent: Vec<_> = absent.map(|member| member.name.clone()).collect();
    let note =
        (!absent.is_empty()).then(|| say!(req.words, "dates-nobody", names = absent.join(", ")));
    Ok((lists.collect(), note))
}
