//! Announces an office's decisions about membership, while members can appeal against them.

use folkmoot_api::msg::SeatView;
use folkmoot_api::special_rules::{Topic, Usage};
use folkmoot_journal::{Group, Proposal};
use folkmoot_words::say;

use crate::base::notices::notice::{Delivery, Notice};
use crate::base::notices::reader::Reader;
use crate::base::paths;
use crate::signing::deciding::{appeals, offices};

pub(super) fn notices(reader: Reader<'_>, group: &Group, own: &SeatView) -> Vec<Notice> {
    let announce = |decision| announcement(reader, group, decision, own);
    group.approved().filter_map(announce).collect()
}

fn announcement(
    reader: Reader<'_>,
    group: &Group,
    decision: &Proposal,
    own: &SeatView,
) -> Option<Notice> {
    let cx = reader.cx;
    let words = cx.words;
    let applied = decision.applied_rule()?;
    let against = appeals::against(decision, own.seat);
    let until = appeals::open_until(decision);
    // Somebody else's quick appeal must not keep the decision from the member whom it concerns.
    let is_own_appeal = against.is_some() && applied.appeal.is_some() && !applied.is_outdated;
    if until.is_none() && !is_own_appeal {
        return None;
    }
    let what = say!(
        words,
        match against {
            Some(Topic::Expel) => "board-expels-you",
            Some(_) => "board-suspends-you",
            None => "board-has-decided",
        },
        office = words.preset_label(offices::office_of(decision)?),
        title = reader.quoted_title(group, decision)
    );
    let next = match until {
        Some(until) => say!(words, "appeal-until", at = words.full_moment(until)),
        None => say!(words, "appeal-made"),
    };
    let id = decision.view.proposal;
    let key = format!("appeal/{}/{id}", group.address());
    let title = format!("{what} {next}");
    let path = paths::proposal(group.address(), id);
    let decided_at = decision.receipt.as_ref()?.decided_at;
    let mut notice = match against.and(until) {
        Some(_) => Notice::task(cx, group, key, title, path),
        None => Notice::update(cx, group, key, title, path, decided_at),
    };
    notice.until = until;
    notice.action = appeals::may_appeal(decision, own).then(|| say!(words, "appeal-button"));
    notice.mail.proposal = Some((group.address().to_owned(), id));
    if Usage::of(&decision.content.actions).removed > 0 {
        notice = notice.urgent(say!(words, "mail-subject-membership-decision"));
    }
    if against.is_some() {
        notice.mail.delivery = Delivery::Always;
    }
    Some(notice)
}
