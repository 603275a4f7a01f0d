//! iCalendar (RFC 5545): deadlines, ends of cycles and terms; for a member, by a token that they can revoke, meetings
//! and bookings too.

use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::intake::Refusal;
use crate::respond::{Answer, Reply};
use crate::ui::rfc3339;
use crate::visit::Visit;
use crate::{commons, paths, talk};

/// Bytes of a line, without the space that begins a folded one.
const MAX_LINE: usize = 74;

pub(crate) struct Date {
    pub key: String,
    pub at: u64,
    pub summary: String,
    pub url: String,
    /// When it ends, if it lasts.
    pub until: Option<u64>,
    /// Whether somebody has still to confirm it.
    pub is_tentative: bool,
}

pub(crate) fn of_group(visit: &Visit) -> Reply {
    Ok(calendar(visit, dates(visit, visit.group()?)))
}

pub(crate) async fn of_member(visit: &Visit) -> Reply {
    let kept = sqlx::query_as("SELECT wallet, groups FROM calendars WHERE token = ?")
        .bind(visit.segment("member"));
    let (wallet, groups): (String, String) = kept
        .fetch_optional(&visit.site.talk.0)
        .await?
        .ok_or_else(|| Refusal::missing("no-such-path"))?;
    let mut all = Vec::new();
    for (group, _) in super::seats(&visit.model, &wallet).collect::<Vec<_>>() {
        if !super::is_among(&groups, group) {
            continue;
        }
        all.extend(dates(visit, group));
        all.extend(commons::bookings_of(visit, group.address(), &wallet));
        for one in talk::meetings(visit, group).await? {
            let summary = visit
                .words
                .foreign(&format!("{}: {}", group.name(), one.title));
            all.push(Date {
                until: None,
                is_tentative: false,
                key: format!("{}/meeting/{}", group.address(), one.id),
                at: one.at,
                summary,
                url: one.link,
            });
        }
    }
    // a booking may be between two of their cooperatives
    all.sort_by(|one, other| (one.at, &one.key).cmp(&(other.at, &other.key)));
    all.dedup_by(|one, other| one.key == other.key);
    Ok(calendar(visit, all))
}

fn dates(visit: &Visit, group: &Group) -> Vec<Date> {
    let (words, address, mut all) = (
        visit.words.within(group.address()),
        group.address(),
        Vec::new(),
    );
    let mut add = |key: String, at, what: String, page: &str| {
        let url = visit.site.settings.origin.clone() + &paths::below(address, page);
        all.push(Date {
            until: None,
            is_tentative: false,
            key: format!("{address}/{key}"),
            at,
            summary: format!("{}: {what}", words.foreign(group.name())),
            url,
        });
    };
    for (view, at) in group
        .proposals()
        .filter_map(|one| Some((&one.view, one.until()?)))
    {
        let page = format!("proposals/{}", view.proposal);
        add(
            page.clone(),
            at,
            say!(words, "date-deadline", title = words.quoted(&view.title)),
            &page,
        );
    }
    for view in group
        .state
        .notices
        .iter()
        .filter(|one| one.is_open())
        .map(|one| &one.view)
    {
        add(
            format!("notice/{}/{}", view.group, view.proposal),
            view.ends.at,
            say!(words, "date-deadline", title = words.quoted(&view.title)),
            "house",
        );
    }
    for cycle in &group.state.treasury.cycles {
        add(
            format!("cycle/{}/{}", cycle.pool.denom, cycle.cycle),
            cycle.ends_at,
            say!(words, "cycle-ends", cycle = cycle.cycle),
            "treasury",
        );
    }
    for role in &group.state.about.roles {
        for (seat, at) in role
            .holders
            .iter()
            .filter_map(|holder| Some((holder.seat, holder.until?)))
        {
            let what = say!(
                words,
                "date-term",
                role = words.quoted(&role.role.name),
                seat = words.seat(seat)
            );
            add(format!("term/{}/{seat}", role.role.name), at, what, "roles");
        }
    }
    all
}

pub(crate) fn calendar(visit: &Visit, dates: Vec<Date>) -> Answer {
    let time = |at| rfc3339(at).replace(['-', ':'], "");
    let text = |text: &str| {
        text.replace('\\', "\\\\")
            .replace(';', "\\;")
            .replace(',', "\\,")
    };
    let events = dates.iter().flat_map(
        |Date {
             until,
             is_tentative,
             key,
             at,
             summary,
             url,
         }| {
            [
                "BEGIN:VEVENT".to_owned(),
                format!("UID:{}", text(key)),
                format!("DTSTAMP:{}", time(visit.now())),
                format!("DTSTART:{}", time(*at)),
                until
                    .map(|until| format!("DTEND:{}", time(until)))
                    .unwrap_or_default(),
                if *is_tentative {
                    "STATUS:TENTATIVE"
                } else {
                    ""
                }
                .to_owned(),
                format!("SUMMARY:{}", text(summary)),
                format!("DESCRIPTION:{}", text(url)),
                format!("URL:{url}"),
                "END:VEVENT".to_owned(),
            ]
        },
    );
    let head = [
        "BEGIN:VCALENDAR",
        "VERSION:2.0",
        "PRODID:-//Folkmoot//Pages//EN",
    ]
    .map(str::to_owned);
    let lines = head
        .into_iter()
        .chain(events.filter(|line| !line.is_empty()))
        .chain(["END:VCALENDAR".to_owned()]);
    Answer::Document(
        "text/calendar; charset=utf-8",
        lines
            .map(|line| folded(&line.replace(char::is_control, " ")))
            .collect(),
    )
}

fn folded(mut line: &str) -> String {
    let mut parts = Vec::new();
    while !line.is_empty() {
        let (part, rest) = line.split_at(line.floor_char_boundary(MAX_LINE));
        parts.push(part);
        line = rest;
    }
    parts.join("\r\n ") + "\r\n"
}
