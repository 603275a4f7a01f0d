//! Asks about corrections and unclear payments, and reports corrections. No title names another member's account.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::views::account_path;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::paths;
use crate::base::permissions::Operation;
use crate::base::register::members::{Entry, MemberList};
use crate::books::account_lines::directory::{accounts_of_group, has_accounts, with_ventures};
use crate::books::account_lines::ledger::Ledger;
use crate::books::account_lines::line::{Event, Line};
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::types::AccountChange;
use crate::books::account_lines::wording;
use crate::books::corrections::waiting::visible;
use crate::books::dues::review::open_questions;

/// Returns the tasks to confirm a correction, and to say whose a payment is.
pub(in crate::books) async fn review_tasks(
    cx: Context<'_>,
    home: &Group,
) -> Result<Vec<Notice>, Error> {
    let ledger = load(cx, home, Purpose::Balances).await?;
    let dues_page = paths::below(home.address(), "dues");
    let mut all = Vec::new();
    let mut waiting = visible(cx, home, &ledger).await?;
    waiting.retain(|(_, may_confirm)| *may_confirm);
    if let Some((last, _)) = waiting.last() {
        let (what, about) = if last.is_import() && last.by.is_some() {
            ("confirm-opening-accounts", say!(cx.words, "opening-reason"))
        } else {
            (
                "confirm-correction",
                say!(cx.words, "dues-count-corrections", count = waiting.len()),
            )
        };
        all.push(Notice::need(
            cx,
            home,
            what,
            &last.number.to_string(),
            about,
            dues_page,
        ));
    }
    if !cx.may(home, Operation::KeepBooks) {
        return Ok(all);
    }
    all.extend(rate_tasks(cx, home, &ledger));
    let questions = open_questions(&ledger);
    if let Some(newest) = questions.iter().max()
        && cx.may(home, Operation::ReadArrears)
    {
        let about = say!(cx.words, "dues-count-payments", count = questions.len());
        let path = paths::below(home.address(), "dues/review");
        let id = &ledger.items[*newest].id;
        all.push(Notice::need(cx, home, "review-payments", id, about, path));
    }
    Ok(all)
}

/// Asks the treasurer for the dues of each new member who has none, unless a waiting correction would set them.
fn rate_tasks(cx: Context<'_>, group: &Group, ledger: &Ledger) -> Vec<Notice> {
    let mut accounts = ledger.awaiting_rate.clone();
    for index in ledger.waiting.values() {
        if let Event::Requested {
            change:
                AccountChange::Rate { .. } | AccountChange::Rates(_) | AccountChange::UsualRate { .. },
            concerns,
            ..
        } = &ledger.lines[*index].event
        {
            for number in concerns {
                accounts.remove(&ledger.account_of(*number));
            }
        }
    }
    let list = MemberList::of(cx, group);
    let entries = accounts.into_iter().filter_map(|account| list.get(account));
    let tasks = entries.filter(Entry::is_member).map(|entry| {
        let name = list.label(cx.words, entry.account);
        // Her lasting number keeps the task the same when she signs in.
        let path = account_path(group, entry.number);
        Notice::need(cx, group, "choose-rate", "", name, path)
    });
    tasks.collect()
}

/// Reports a new rate that the caller pays, the latest correction of the caller's account, and their last request that came to nothing.
pub(crate) async fn updates(cx: Context<'_>, group: &Group) -> Result<Vec<Notice>, Error> {
    let mut all = Vec::new();
    if !has_accounts(cx, group) || group.remote().is_some() {
        return Ok(all);
    }
    let seat = cx.member_of(group)?.seat;
    let ledger = load(cx, group, Purpose::Balances).await?;
    let mut add = |line: &Line, title: String, path: String| {
        if RECENT.after(line.at) > cx.now() && line.by != Some(seat) {
            let key = format!("dues/{}/{}", group.address(), line.number);
            all.push(Notice::update(cx, group, key, title, path, line.at));
        }
    };
    let dues_page = paths::below(group.address(), "dues");
    if let Some(line) = ledger.last_rate.map(|index| &ledger.lines[index])
        && let Event::Rate {
            rate: Some(rate), ..
        } = &line.event
        && ledger.rates.set_for(Some(seat), rate.first()).is_none()
    {
        add(line, wording::usual_rate(cx, group, rate), dues_page);
    }
    let lines = ledger.lines_of(seat);
    let is_correction =
        |line: &Line| !line.reason.is_empty() || line.by.is_some() && line.amount < 0;
    if let Some(line) = lines
        .iter()
        .copied()
        .rfind(|line| is_correction(line) && line.discarded().is_none())
    {
        let own_rate = lines.iter().rev().find_map(|other| match &other.event {
            Event::Rate { rate, .. } if other.at == line.at && other.by == line.by => rate.as_ref(),
            _ => None,
        });
        let title = match own_rate {
            Some(rate) => wording::own_rate(cx, group, rate),
            None => say!(cx.words, "update-account-corrected"),
        };
        add(line, title, account_path(group, seat));
    }
    all.extend(discard(cx, group, &ledger, seat));
    Ok(all)
}

/// Reports that somebody else has lately discarded a member's request, with their reason.
fn discard(cx: Context<'_>, group: &Group, ledger: &Ledger, seat: SeatId) -> Option<Notice> {
    let mut lines = ledger.lines_of(seat).into_iter();
    let answer = lines.rfind(|line| line.discarded().is_some())?;
    if RECENT.after(answer.at) <= cx.now() || answer.by == Some(seat) {
        return None;
    }
    let request = ledger
        .lines
        .iter()
        .rfind(|line| Some(line.number) == answer.discarded());
    let title = if request.is_some_and(Line::is_import) {
        say!(cx.words, "opening-accounts-discarded")
    } else {
        say!(cx.words, "update-correction-discarded")
    };
    let key = format!("dues/{}/{}", group.address(), answer.number);
    let path = paths::below(group.address(), "dues");
    let mut notice = Notice::update(cx, group, key, title, path, answer.at);
    if !answer.reason.is_empty() {
        notice.details.push(cx.words.quoted(&answer.reason));
    }
    Some(notice)
}

/// Quotes the reason for which the latest opening shares and arrears were discarded, if the caller entered them.
pub(in crate::books) async fn why_import_was_discarded(
    cx: Context<'_>,
    group: &Group,
) -> Result<Option<String>, Error> {
    let seat = cx.member_of(group)?.seat;
    let ledger = load(cx, group, Purpose::Balances).await?;
    let Some(import) = ledger
        .lines
        .iter()
        .rfind(|line| line.is_import() && line.by.is_some())
    else {
        return Ok(None);
    };
    let mut lines = ledger.lines_of(seat).into_iter();
    let answer =
        lines.rfind(|line| line.discarded() == Some(import.number) && !line.reason.is_empty());
    let reason = answer.map(|line| cx.words.quoted(&line.reason));
    let title = say!(cx.words, "opening-accounts-discarded");
    Ok(reason.map(|reason| format!("{title}: {reason}")))
}

/// Returns the accounts that the movements from this index on have credited. It checks no permission.
pub(in crate::books) async fn credited_since(
    cx: Context<'_>,
    group: &Group,
    first: usize,
) -> Result<Vec<SeatId>, Error> {
    let ledger = load(cx, group, Purpose::Balances).await?;
    let latest = ledger.items.iter().rev();
    let new = latest.take_while(|item| item.position.0 >= first);
    let parts = new.flat_map(|item| ledger.parts(item));
    Ok(parts.map(|part| part.account).collect())
}

/// Leads a former member to each account that still has a balance.
pub(crate) async fn after_leaving(cx: Context<'_>) -> Result<Vec<Notice>, Error> {
    let mut all = Vec::new();
    let Some(wallet) = cx.caller.wallet() else {
        return Ok(all);
    };
    for (group, seat) in cx.chain.seats_of(wallet).collect::<Vec<_>>() {
        let Some(left_at) = seat.left_at.filter(|_| has_accounts(cx, group)) else {
            continue;
        };
        let ledger = load(cx, group, Purpose::Balances).await?;
        if !ledger.is_settled(seat.seat) && !ledger.succession.is_replaced(seat.seat) {
            let key = format!("account/{}/{left_at}", group.address());
            let title = say!(cx.words, "update-account-open");
            all.push(Notice::update(
                cx,
                group,
                key,
                title,
                account_path(group, seat.seat),
                left_at,
            ));
        }
    }
    Ok(all)
}

/// Covers the caller's own account, and for a treasurer the accounts that the group has in other groups.
pub(crate) async fn note_next_charges(cx: Context<'_>, home: &Group) -> Result<(), Error> {
    note(cx, home, cx.member_of(home)?.seat).await?;
    if cx.may(home, Operation::KeepBooks) {
        for member in with_ventures(cx, home) {
            for (parent, account) in accounts_of_group(cx, member) {
                note(cx, parent, account).await?;
            }
        }
    }
    Ok(())
}

async fn note(cx: Context<'_>, group: &Group, account: SeatId) -> Result<(), Error> {
    // Another site reports its charges itself.
    if !has_accounts(cx, group) || group.remote().is_some() {
        return Ok(());
    }
    let ledger = load(cx, group, Purpose::Balances).await?;
    let today = ledger.offset.day_of(cx.now());
    let next_day = ledger.rates.next_day(Some(account), today);
    cx.note_deadline(next_day.map(|day| ledger.offset.start_of(day)));
    // The rest of a period is charged when a waiver ends.
    for charge in ledger.charges(account) {
        cx.note_deadline(ledger.offset.start_of(charge.period.end));
    }
    Ok(())
}
