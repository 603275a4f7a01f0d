//! The openings and results of proposals, and reminders, for mail and feeds.

use folkmoot_journal::{Group, Model, News, NewsKind, Proposal};
use folkmoot_rules::{SeatId, Status};
use folkmoot_words::say;

use super::decisions::is_for_former_partner;
use crate::base::error::Error;
use crate::base::notices::notice::{Delivery, InMail, Kind, Notice};
use crate::base::notices::reader::Reader;
use crate::base::paths;
use crate::forum::subscriptions::held_seats;
use crate::governance::groups::state::{self, Sources};
use crate::governance::groups::{reviews, wording};
use crate::governance::members::drop_routine_notices;
use crate::signing::deciding::offices::{is_outdated, office_of};
use crate::signing::deciding::payees::is_own_bill;

/// Like [`of_group`], for each group in which the reader has a seat.
pub async fn of_member(
    reader: Reader<'_>,
    since: impl Fn(&Group) -> u64,
) -> Result<Vec<Notice>, Error> {
    let seats: Vec<_> = held_seats(reader.cx.model, reader.wallet).collect();
    let mut all = Vec::new();
    for (group, seat) in seats {
        let since = since(group);
        all.extend(of_group(reader, group, Some(seat.seat), since).await?);
    }
    drop_routine_notices(reader.cx, &mut all);
    Ok(all)
}

/// Leaves out the proposals that ended before the Unix time `since`. With a seat, it includes that seat's reminders.
pub async fn of_group(
    reader: Reader<'_>,
    group: &Group,
    seat: Option<SeatId>,
    since: u64,
) -> Result<Vec<Notice>, Error> {
    let mut events = group.recent_news(seat, since, u64::MAX);
    events.retain(|event| reader.cx.has_reached(event.at));
    events.retain(|event| match event.what {
        NewsKind::Opened(vote) => needs_vote(reader.cx.model, group, vote),
        NewsKind::Closing(vote) => {
            let is_payee = seat.is_some_and(|seat| is_own_bill(reader.cx, group, vote, seat));
            needs_vote(reader.cx.model, group, vote) && !is_payee
        }
        // The news of the veto replaces the result.
        NewsKind::Decided(decision) => decision.view.status != Status::Vetoed,
        NewsKind::Vetoed(_) | NewsKind::OfficeEnding(..) => true,
    });
    let mut decided = Vec::new();
    for event in &events {
        if let NewsKind::Decided(decision) = event.what {
            decided.push(decision);
        }
    }
    state::load_in(reader.cx, group, &decided).await?;
    let notices = events.iter().map(|event| {
        let kind = match event.what {
            NewsKind::Closing(_) | NewsKind::OfficeEnding(..) => Kind::Reminder,
            NewsKind::Opened(_) | NewsKind::Decided(_) | NewsKind::Vetoed(_) => Kind::News,
        };
        let (title, path) = describe(reader, event);
        let mut notice = Notice {
            group: Some(group.address().to_owned()),
            since: Some(event.at),
            ..Notice::new(kind, event.key(), title, path)
        };
        if let Some(seat) = seat {
            describe_for_mail(reader, event, seat, &mut notice.mail);
        }
        notice
    });
    let mut notices: Vec<_> = notices.collect();
    // A member has each review as a task instead.
    if seat.is_none() {
        notices.extend(of_reviews(reader, group));
    }
    Ok(notices)
}

/// False for a vote whose result can no longer matter.
pub fn needs_vote(model: &Model, group: &Group, vote: &Proposal) -> bool {
    !model.is_needless(group, vote) && !is_for_former_partner(group, vote) && !is_outdated(vote)
}

fn of_reviews(reader: Reader<'_>, overseer: &Group) -> Vec<Notice> {
    let words = reader.cx.words;
    let model = reader.cx.model;
    let address = overseer.address();
    let open = reviews::of(overseer).filter(|review| review.is_open());
    let notices = open.map(|review| {
        let title = match model.under_review(review) {
            Some((team, decision)) => reader.quoted_title(team, decision),
            None => words.quoted(&review.view.title),
        };
        let sentence = say!(
            words,
            "news-review",
            group = words.foreign(overseer.name()),
            review = reviews::announcement(words, model, review, &title)
        );
        let key = format!("{address}/{}", reviews::key(review));
        Notice {
            group: Some(address.to_owned()),
            since: Some(review.view.taken.at),
            ..Notice::new(Kind::News, key, sentence, paths::below(address, "house"))
        }
    });
    notices.collect()
}

/// The opening of a vote is a task for a member who has yet to vote, and only news for the others. An officer isn't
/// asked to vote on a payment to herself.
fn describe_for_mail(reader: Reader<'_>, event: &News<'_>, seat: SeatId, mail: &mut InMail) {
    let (message, proposal) = match event.what {
        NewsKind::Opened(proposal) => ("mail-subject-vote", proposal),
        NewsKind::Closing(proposal) => ("mail-subject-closing", proposal),
        NewsKind::Decided(proposal) | NewsKind::Vetoed(proposal) => {
            mail.proposal = Some((event.group.address().to_owned(), proposal.view.proposal));
            return;
        }
        NewsKind::OfficeEnding(..) => return,
    };
    let formalities = proposal.formalities();
    let has_notice_period = formalities.is_some_and(|found| found.opens_at > event.at);
    if proposal.is_in_notice() {
        // Members can nominate only until voting starts.
        if formalities.is_some_and(|found| found.election.is_some()) {
            mail.delivery = Delivery::AtOnce;
        }
    } else if has_notice_period || !proposal.is_undecided() {
        // The call to vote, or the result, has overtaken this news.
        mail.delivery = Delivery::Never;
    } else if proposal.waits_for(seat) && !is_own_bill(reader.cx, event.group, proposal, seat) {
        let words = reader.cx.words;
        let group = words.foreign(event.group.name());
        let title = reader.quoted_title(event.group, proposal);
        mail.delivery = Delivery::AtOnce;
        mail.subject = say!(words, message, group = group, title = title);
        mail.facts
            .extend(wording::joint_origin(reader.cx, event.group, proposal));
    }
    mail.proposal = Some((event.group.address().to_owned(), proposal.view.proposal));
}

/// Returns a sentence about an event, and the path of its page.
fn describe(reader: Reader<'_>, event: &News<'_>) -> (String, String) {
    let words = reader.cx.words;
    let group = event.group;
    let name = words.foreign(group.name());
    let (message, proposal) = match event.what {
        NewsKind::Opened(proposal) if proposal.is_in_notice() => ("news-notice", proposal),
        NewsKind::Opened(proposal) => ("news-opened", proposal),
        NewsKind::Closing(proposal) => ("news-closing", proposal),
        NewsKind::Decided(proposal) if wording::is_partners_vote(proposal) => {
            ("news-own-vote", proposal)
        }
        NewsKind::Decided(proposal) => ("news-decided", proposal),
        NewsKind::Vetoed(proposal) => ("news-vetoed", proposal),
        NewsKind::OfficeEnding(role, until) => {
            let message = if group.special_rules().holds_over(role) {
                "news-office-stays"
            } else {
                "news-office"
            };
            let role = words.quoted_name(role);
            let at = words.full_moment(until);
            let sentence = say!(words, message, group = name, role = role, at = at);
            return (sentence, paths::below(group.address(), "roles"));
        }
    };
    let view = &proposal.view;
    let outcome = Sources::of(reader.cx).line(group, proposal);
    let office = office_of(proposal).map(|office| words.preset_label(office));
    let message = match message {
        "news-opened" if office.is_some() => "news-office-opened",
        "news-decided" if office.is_some() => "news-office-decided",
        other => other,
    };
    let sentence = say!(
        words,
        message,
        office = office.unwrap_or_default(),
        group = name,
        title = reader.quoted_title(group, proposal),
        from = words.full_moment(wording::opens_at(proposal).unwrap_or(view.opened_at)),
        at = words.full_moment(proposal.closes_at()),
        outcome = outcome
    );
    (sentence, paths::proposal(group.address(), view.proposal))
}
