//! Reminds members of their dues, and reports corrections. No notice names another member's account.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::directory::{accounts_of_group, has_accounts};
use super::ledger::Ledger;
use super::line::{Event, Line};
use super::load::{Purpose, load};
use super::review::open_questions;
use super::types::{Fund, MemberAccount};
use super::views::{account_path, own_views};
use super::waiting::visible;
use super::wording;
use crate::books::dues_reference;
use crate::context::Context;
use crate::error::Error;
use crate::notices::Notice;
use crate::paths;
use crate::permissions::Operation;
use crate::updates::RECENT;

fn reminder(
    cx: Context<'_>,
    group: &Group,
    ledger: &Ledger,
    account: SeatId,
    path: String,
) -> Option<Notice> {
    let owed = Some(ledger.balance(account).owed()).filter(|owed| *owed > 0)?;
    let latest = ledger
        .charges(account)
        .iter()
        .map(|charge| charge.period.first)
        .max();
    let mut id = latest.map(|day| day.to_string()).unwrap_or_default();
    // A returned payment reopens a debt whose reminder has been mailed.
    let mut items = ledger
        .accounts
        .get(&account)?
        .items
        .iter()
        .map(|index| &ledger.items[*index]);
    if let Some(returned) = items.rfind(|item| item.returns.is_some()) {
        id.push_str(&returned.id);
    }
    let mut notice = Notice::need(
        cx,
        group,
        "pay-dues",
        &id,
        wording::money(cx, group, owed),
        path,
    );
    let reference = dues_reference::of(group.address(), account);
    add_how_to_pay(cx, group, &reference, latest, &mut notice);
    Some(notice)
}

/// Returns the tasks that come with the caller's seat, including the dues that the group owes as a member of another.
pub(in crate::books) async fn tasks(cx: Context<'_>, home: &Group) -> Result<Vec<Notice>, Error> {
    let seat = cx.member_of(home)?.seat;
    let ledger = load(cx, home, Purpose::Balances).await?;
    let dues_page = paths::below(home.address(), "dues");
    let mut all = Vec::from_iter(reminder(cx, home, &ledger, seat, dues_page.clone()));
    let mut waiting = visible(cx, home, &ledger).await?;
    waiting.retain(|(_, may_confirm)| *may_confirm);
    if let Some((last, _)) = waiting.last() {
        let about = say!(cx.words, "dues-count-corrections", count = waiting.len());
        all.push(Notice::need(
            cx,
            home,
            "confirm-correction",
            &last.number.to_string(),
            about,
            dues_page,
        ));
    }
    if !cx.may(home, Operation::KeepBooks) {
        return Ok(all);
    }
    let questions = open_questions(&ledger);
    if let Some(newest) = questions.iter().max()
        && cx.may(home, Operation::ReadArrears)
    {
        let about = say!(cx.words, "dues-count-payments", count = questions.len());
        let path = paths::below(home.address(), "dues/review");
        let id = &ledger.items[*newest].id;
        all.push(Notice::need(cx, home, "review-payments", id, about, path));
    }
    for (parent, number) in accounts_of_group(cx, home) {
        let views = own_views(cx, parent).await?;
        let own = views
            .iter()
            .find(|view| view.account == number && view.owed > 0);
        all.extend(own.map(|view| group_reminder(cx, parent, view)));
    }
    Ok(all)
}

/// Each day with a new charge or a returned payment makes it a new task.
fn group_reminder(cx: Context<'_>, parent: &Group, view: &MemberAccount) -> Notice {
    let latest = view
        .lines
        .iter()
        .rfind(|line| line.fund == Fund::Dues && line.amount > 0);
    let id = latest.map_or("", |line| line.date.as_str());
    let amount = wording::money(cx, parent, view.owed);
    let path = account_path(parent, view.account);
    let mut notice = Notice::need(cx, parent, "pay-group-dues", id, amount, path);
    let due_from = latest.map(|line| &line.date);
    add_how_to_pay(cx, parent, &view.reference, due_from, &mut notice);
    notice
}

/// The bank account is left to the page, so that members don't learn to trust an account in an email.
fn add_how_to_pay(
    cx: Context<'_>,
    payee: &Group,
    reference: &str,
    due_from: Option<impl ToString>,
    notice: &mut Notice,
) {
    let words = cx.words;
    let reference = format!("{}: {reference}", say!(words, "col-dues-reference"));
    notice.details.push(reference.clone());
    let payee = say!(words, "mail-payee", name = words.foreign(payee.name()));
    let due_from = due_from.map(|day| say!(words, "mail-due-from", day = wording::day(cx, day)));
    notice.mail.facts = vec![payee, reference];
    notice.mail.facts.extend(due_from);
}

/// Reports a new rate, the latest correction of the caller's account, and their last request that came to nothing.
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
    {
        add(
            line,
            wording::usual_rate(cx, group, rate),
            dues_page.clone(),
        );
    }
    let lines = ledger.lines_of(seat);
    let is_correction =
        |line: &Line| !line.reason.is_empty() || line.by.is_some() && line.amount < 0;
    if let Some(line) = lines.iter().copied().rfind(|line| is_correction(line)) {
        add(
            line,
            say!(cx.words, "update-account-corrected"),
            account_path(group, seat),
        );
    }
    if let Some(line) = lines.iter().copied().rfind(|line| {
        matches!(
            line.event,
            Event::Answered {
                is_applied: false,
                ..
            }
        )
    }) {
        add(
            line,
            say!(cx.words, "update-correction-discarded"),
            dues_page,
        );
    }
    Ok(all)
}

/// Leads a former member to each account that still has a balance.
pub(crate) async fn after_leaving(cx: Context<'_>) -> Result<Vec<Notice>, Error> {
    let mut all = Vec::new();
    let Some(wallet) = cx.caller.wallet() else {
        return Ok(all);
    };
    for (group, seat) in Vec::from_iter(cx.chain.seats_of(wallet)) {
        let Some(left_at) = seat.left_at.filter(|_| has_accounts(cx, group)) else {
            continue;
        };
        let ledger = load(cx, group, Purpose::Balances).await?;
        if !ledger.is_settled(seat.seat) {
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
