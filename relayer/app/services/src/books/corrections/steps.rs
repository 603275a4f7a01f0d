//! Makes corrections, and has a second member confirm those that need one.

use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::waiting::visible;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::{Office, Operation};
use crate::base::register::members;
use crate::books::account_lines::directory::own_accounts;
use crate::books::account_lines::effects::Effects;
use crate::books::account_lines::ledger::Ledger;
use crate::books::account_lines::line::{Event, Line};
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::store;
use crate::books::account_lines::types::{
    AccountAmount, AccountChange, Corrected, CorrectionAnswer, Fund, NewCorrection,
};
use crate::books::common::access::{require_books, require_statement};
use crate::books::common::input::{check_line, invalid};
use crate::books::common::second_member::{endorse, require_session, require_voter};

const MAX_WAITING: usize = 100;

/// Whether a change of the group's rate leaves past months and whole charges alone.
fn is_ordinary_rate(change: &AccountChange, lines: &[Line], ledger: &Ledger, now: u64) -> bool {
    let this_month = ledger.offset.day_of(now).first_of_month();
    let rewrites = |line: &Line| matches!(line.event, Event::Overlap { first, from } if from == first || from < this_month);
    matches!(change, AccountChange::Rate { account: None, .. }) && !lines.iter().any(rewrites)
}

/// Whether a lower usual rate begins during a period that has been charged, which waives part of it.
fn lowers_charges(change: &AccountChange, ledger: &Ledger) -> bool {
    let AccountChange::Rate {
        account: None,
        rate,
    } = change
    else {
        return false;
    };
    let from = rate.first();
    let earlier = ledger.rates.set_for(None, from);
    earlier.is_some_and(|earlier| rate.yearly() < earlier.yearly())
        && ledger.lines.iter().any(|line| match line.event {
            Event::Charge { period, is_own } => !is_own && from < period.end,
            _ => false,
        })
}

fn needs_second(effects: Effects<'_>, change: &AccountChange, lines: &[Line]) -> bool {
    let Effects { cx, group, ledger } = effects;
    let is_vacant = Office::Treasurer.holders(group, cx.now()).is_empty();
    if is_vacant && lowers_charges(change, ledger) {
        return true;
    }
    let only_answers = lines
        .iter()
        .all(|line| matches!(line.event, Event::Reviewed(_)));
    if only_answers && matches!(change, AccountChange::Credit(_))
        || is_ordinary_rate(change, lines, ledger, cx.now())
    {
        return false;
    }
    let own = own_accounts(cx, group);
    let mut authored = lines.iter().filter(|line| line.by.is_some());
    is_vacant
        || authored.any(|line| {
            line.fund == Fund::Capital || own.iter().any(|account| line.covers(*account))
        })
}

fn needs_reason(ledger: &Ledger, change: &AccountChange) -> bool {
    match change {
        AccountChange::Credit(credits) => credits.iter().any(|credit| {
            let item = ledger.item(&credit.id);
            item.is_some_and(|item| !ledger.is_question(item) && !ledger.parts(item).is_empty())
        }),
        AccountChange::Rate { account: None, .. } | AccountChange::Overlap { .. } => false,
        _ => true,
    }
}

fn concerned(
    cx: Context<'_>,
    group: &Group,
    change: &AccountChange,
    lines: &[Line],
) -> Vec<SeatId> {
    let account = match change {
        AccountChange::Add(_) | AccountChange::Credit(_) | AccountChange::Rates(_) => {
            let authored = lines.iter().filter(|line| line.by.is_some());
            return authored.flat_map(Line::accounts).collect();
        }
        AccountChange::Charge { account, .. } | AccountChange::Rate { account, .. } => *account,
        AccountChange::UsualRate { account, .. } => Some(*account),
        AccountChange::Overlap { .. } => None,
    };
    account
        .map(|number| members::account(cx, group, number))
        .into_iter()
        .collect()
}

pub(crate) async fn append(
    cx: Context<'_>,
    group: &Group,
    ledger: &Ledger,
    lines: &[Line],
) -> Result<(), Error> {
    if !store::append(cx.db, group.address(), ledger, lines).await? {
        return Err(Error::conflict("accounts-changed"));
    }
    Ok(())
}

/// Applies a correction, or stores it until a second member has confirmed it.
pub async fn correct(
    cx: Context<'_>,
    group: &Group,
    new: NewCorrection,
) -> Result<Corrected, Error> {
    Box::pin(submit(cx, group, new, Origin::Treasurer)).await
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::books) enum ImportState {
    /// It was never requested, or has been discarded.
    Absent,
    Waiting,
    Applied,
}

fn state_in(ledger: &Ledger, parts: &[AccountAmount]) -> ImportState {
    let mut state = ImportState::Absent;
    let mut number = None;
    for line in &ledger.lines {
        match &line.event {
            Event::Requested {
                change: AccountChange::Add(added),
                ..
            } if added == parts => {
                number = Some(line.number);
                state = ImportState::Waiting;
            }
            Event::Answered {
                request,
                is_applied,
            } if Some(*request) == number => {
                if *is_applied {
                    return ImportState::Applied;
                }
                state = ImportState::Absent;
            }
            _ => {}
        }
    }
    state
}

pub(in crate::books) async fn import_state(
    cx: Context<'_>,
    group: &Group,
    parts: &[AccountAmount],
) -> Result<ImportState, Error> {
    let ledger = load(cx, group, Purpose::Balances).await?;
    Ok(state_in(&ledger, parts))
}

/// Asks a second member to confirm amounts from the founder's list. Repeating it changes nothing.
pub(in crate::books) async fn import(
    cx: Context<'_>,
    group: &Group,
    parts: Vec<AccountAmount>,
    reason: String,
) -> Result<(), Error> {
    let ledger = load(cx, group, Purpose::Change).await?;
    if state_in(&ledger, &parts) != ImportState::Absent {
        return Ok(());
    }
    let new = NewCorrection {
        change: AccountChange::Add(parts),
        reason,
        version: Some(ledger.version),
    };
    drop(ledger);
    Box::pin(submit(cx, group, new, Origin::Import))
        .await
        .map(drop)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Origin {
    Treasurer,
    /// It replaces the site's own request with this number.
    Prepared(u32),
    Import,
}

impl Origin {
    /// Returns the line that ends the request which the correction replaces.
    const fn answer(self, now: u64) -> Option<Line> {
        let Self::Prepared(request) = self else {
            return None;
        };
        Some(Line::new(
            Event::Answered {
                request,
                is_applied: true,
            },
            now,
        ))
    }
}

pub(crate) fn is_repeat(ledger: &Ledger, request: &Line) -> bool {
    ledger.waiting.values().any(|index| {
        let other = &ledger.lines[*index];
        other.event == request.event && other.by == request.by && other.reason == request.reason
    })
}

async fn submit(
    cx: Context<'_>,
    group: &Group,
    new: NewCorrection,
    origin: Origin,
) -> Result<Corrected, Error> {
    require_statement(cx, group)?;
    let NewCorrection {
        change,
        reason,
        version,
    } = new;
    if matches!(change, AccountChange::Credit(_)) {
        cx.require(group, Operation::ReadArrears)?;
    }
    let by = Some(cx.member_of(group)?.seat);
    let ledger = load(cx, group, Purpose::Change).await?;
    if version.is_some_and(|version| version != ledger.version) {
        return Err(Error::conflict("accounts-changed"));
    }
    if needs_reason(&ledger, &change) || !reason.is_empty() {
        check_line("reason", &reason, MAX_TITLE)?;
    }
    let effects = Effects {
        cx,
        group,
        ledger: &ledger,
    };
    // A list of members has its own limit, and is confirmed as a whole.
    if let AccountChange::Add(parts) = &change
        && origin != Origin::Import
    {
        effects.check_count(parts.len())?;
    }
    let mut lines = effects.of(&change, by, &reason)?;
    let answer = origin.answer(cx.now());
    if origin != Origin::Import && !needs_second(effects, &change, &lines) {
        lines.extend(answer);
        append(cx, group, &ledger, &lines).await?;
        return Ok(Corrected { is_waiting: false });
    }
    let event = Event::Requested {
        concerns: concerned(cx, group, &change, &lines),
        change,
        is_import: origin == Origin::Import,
    };
    let mut request = Line::new(event, cx.now());
    request.number = ledger.next_number();
    request.reason = reason;
    request.by = by;
    if is_repeat(&ledger, &request) {
        return Ok(Corrected { is_waiting: true });
    }
    if ledger.waiting.len() >= MAX_WAITING {
        return Err(invalid(say!(
            cx.words,
            "fault-corrections-waiting",
            limit = MAX_WAITING
        )));
    }
    let mut lines = vec![request.clone()];
    lines.extend(answer);
    append(cx, group, &ledger, &lines).await?;
    drop(ledger);
    match require_session(cx) {
        Ok(()) => confirm(cx, group, &request).await,
        Err(_) => Ok(Corrected { is_waiting: true }),
    }
}

async fn confirm(cx: Context<'_>, group: &Group, request: &Line) -> Result<Corrected, Error> {
    endorse(cx, group, &request.subject()).await?;
    let ledger = load(cx, group, Purpose::Change).await?;
    Ok(Corrected {
        is_waiting: ledger.waiting.contains_key(&request.number),
    })
}

pub async fn answer_correction(
    cx: Context<'_>,
    group: &Group,
    answer: CorrectionAnswer,
) -> Result<Corrected, Error> {
    require_books(cx, group)?;
    let seat = require_voter(cx, group)?;
    let ledger = load(cx, group, Purpose::Change).await?;
    let all = visible(cx, group, &ledger).await?;
    let found = all
        .into_iter()
        .find(|(request, _)| request.number == answer.id);
    let (request, may_confirm) = found.ok_or_else(|| Error::missing("not-waiting"))?;
    let Event::Requested { change, .. } = &request.event else {
        return Err(Error::missing("not-waiting"));
    };
    if !answer.confirm {
        if !answer.reason.is_empty() {
            check_line("reason", &answer.reason, MAX_TITLE)?;
        }
        let event = Event::Answered {
            request: answer.id,
            is_applied: false,
        };
        let mut line = Line::new(event, cx.now()).for_account(request.by);
        line.by = Some(seat);
        line.reason = answer.reason;
        append(cx, group, &ledger, &[line]).await?;
        return Ok(Corrected { is_waiting: false });
    }
    if !may_confirm {
        return Err(Error::forbidden("correction-needs-another"));
    }
    if request.by.is_none() {
        let new = NewCorrection {
            change: change.clone(),
            reason: request
                .drafted_because()
                .map(|key| say!(cx.words, key))
                .unwrap_or_default(),
            version: None,
        };
        return Box::pin(submit(cx, group, new, Origin::Prepared(answer.id))).await;
    }
    Effects {
        cx,
        group,
        ledger: &ledger,
    }
    .of(change, request.by, "")?;
    confirm(cx, group, request).await
}
