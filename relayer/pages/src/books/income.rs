//! Records income and reversals, and lets a second member confirm them.

use cosmwasm_std::{Coin, Uint128};
use folkmoot_api::books::Entry;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_api::msg::{ExecuteMsg, SeatView};
use folkmoot_journal::{Group, RecordedEntry};
use folkmoot_words::say;

use super::lines::{Line, Source};
use super::records::{Income, IncomeItem, describe};
use crate::error::Refusal;
use crate::register::PrivateText;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing;
use crate::ui::{Control, Form, Page};

/// An entry that is waiting for a second member.
pub(super) struct Pending<'a> {
    pub(super) reference: String,
    pub(super) heading: String,
    pub(super) items: Vec<String>,
    pub(super) may_confirm: bool,
    /// `None` for a visitor without a vote.
    pub(super) form: Option<Form<'a>>,
}

pub(super) fn today(req: &RequestContext) -> String {
    date_of(req, req.now()).to_string()
}

/// Returns the day of a Unix time in the visitor's zone.
pub(super) fn date_of(req: &RequestContext, at: u64) -> jiff::civil::Date {
    let instant = jiff::Timestamp::from_second(at.cast_signed()).unwrap_or_default();
    req.words.zone.to_datetime(instant).date()
}

impl IncomeItem {
    pub(super) fn in_words(&self, req: &RequestContext, group: &Group, denom: &str) -> String {
        let words = &req.words;
        let parts = [
            Some(words.money(&Coin::new(self.amount, denom))),
            self.payer.map(|seat| req.member_name(group, seat)),
            Some(words.foreign(&self.description)).filter(|text| !text.is_empty()),
            words
                .read_date(&self.date)
                .map(|at| words.day(at, req.now())),
        ];
        Vec::from_iter(parts.into_iter().flatten()).join(" · ")
    }
}

impl Income {
    /// Stores the record, and prepares the order that records its entry.
    pub(super) async fn record(&self, req: &RequestContext, group: &Group, denom: &str) -> Reply {
        let wallet = req.wallet.as_ref().ok_or_else(Refusal::members_only)?;
        // The same form gives the same reference, and the contract lets only one such entry wait.
        let text = PrivateText::record(self).salted_by(&format!(
            "{} {}",
            req.csrf,
            group.history.entries().len()
        ));
        let entry = Entry {
            amount: Coin::new(self.total(), denom),
            reference: text.reference().to_string(),
            reversal: self.reverses.is_some(),
        };
        req.keep_private(group.address(), &[text]).await?;
        if req.wants_json() {
            return Ok(Answer::json(entry));
        }
        let items = self
            .items
            .iter()
            .map(|item| item.in_words(req, group, denom));
        let summary = vec![
            ("amount", req.words.money(&entry.amount)),
            ("entries", Vec::from_iter(items).join("\n")),
        ];
        let name = if entry.reversal {
            "submit-reverse"
        } else {
            "submit-record-income"
        };
        signing::order(
            req,
            group,
            wallet,
            ExecuteMsg::RecordEntry(entry),
            name.to_owned(),
            summary,
        )
        .await
    }
}

/// Handles and returns the form for one sum of income.
pub(super) async fn form<'a>(page: &mut Page<'a>, group: &Group, denom: &str) -> Form<'a> {
    let (req, mut form) = (page.req, Form::new(page.req, "record-income"));
    let amount = form.booked_amount(denom);
    let description = form.line("income-for", MAX_TITLE);
    let payer = form.optional(|form| form.seat_in("payer", group, |_| true));
    form.preset("date", today(req));
    let date = form.field("date", Control::Date, |text| {
        let date = text.parse::<jiff::civil::Date>().ok();
        let date = date.filter(|date| (date_of(req, 0)..=date_of(req, req.now())).contains(date));
        date.map(|date| date.to_string())
            .ok_or_else(|| req.t("fault-past-day"))
    });
    if let Some(((amount, description), date)) = form.submitted(amount.zip(description).zip(date)) {
        let items = vec![IncomeItem {
            is_imported: false,
            date,
            amount,
            payer,
            description,
        }];
        page.attempt(
            Income {
                items,
                reverses: None,
            }
            .record(req, group, denom)
            .await,
        );
    }
    page.check(&form);
    form
}

impl Form<'_> {
    /// An amount above zero in the currency of the books. Returns it in the smallest unit.
    pub(super) fn booked_amount(&mut self, denom: &str) -> Option<u64> {
        let words = &self.req.words;
        let amount = self.field("amount", Control::Number, |text| {
            let units = Uint128::try_from(words.parse_coin(text, denom)?.amount).ok();
            match units.and_then(|units| i64::try_from(units.u128()).ok()) {
                Some(0) => Err(say!(words, "fault-zero")),
                Some(units) => Ok(units.cast_unsigned()),
                None => Err(say!(words, "fault-amount-large")),
            }
        });
        self.in_unit(words.denomination(denom));
        amount
    }
}

/// Handles and returns the form that reverses one item of income. Returns `None` if there is none to reverse.
pub(super) async fn reversal_form<'a>(
    page: &mut Page<'a>,
    group: &Group,
    denom: &str,
    lines: &[Line<'_>],
) -> Option<Form<'a>> {
    const MAX_OFFERED: usize = 500;
    let (req, mut form) = (page.req, Form::new(page.req, "reverse"));
    let waiting = group.history.pending_entries().filter_map(|one| {
        Income::find(req, group, &one.entry.reference, &one.entry.amount)?.reverses
    });
    let waiting: Vec<_> = waiting.collect();
    let options = lines.iter().rev().filter_map(|line| match &line.source {
        Source::Item { id, item, .. } if line.movement.is_incoming && !waiting.contains(id) => {
            Some((
                (*id, item),
                format!("{}-{}", id.0.hex(), id.1),
                item.in_words(req, group, denom),
            ))
        }
        _ => None,
    });
    let options: Vec<_> = options.take(MAX_OFFERED).collect();
    options.first()?;
    let chosen = form.choice("reversed", options);
    if let Some((id, item)) = form.submitted(chosen) {
        let items = vec![IncomeItem {
            is_imported: false,
            date: today(req),
            ..item.clone()
        }];
        page.attempt(
            Income {
                items,
                reverses: Some(id),
            }
            .record(req, group, denom)
            .await,
        );
    }
    page.check(&form);
    Some(form)
}

/// Handles and returns the forms that confirm or discard the waiting entries.
pub(super) async fn to_confirm<'a>(
    page: &mut Page<'a>,
    group: &Group,
    own: &SeatView,
) -> Vec<Pending<'a>> {
    let (req, words, mut all) = (page.req, &page.req.words, Vec::new());
    for RecordedEntry {
        entry,
        seat,
        height,
        ..
    } in group.history.pending_entries()
    {
        let items = match Income::find(req, group, &entry.reference, &entry.amount) {
            Some(income) => Vec::from_iter(
                income
                    .items
                    .iter()
                    .map(|item| item.in_words(req, group, &entry.amount.denom)),
            ),
            None => vec![words.foreign(&describe(req, &entry.reference))],
        };
        let (amount, may_confirm) = (words.money(&entry.amount), *seat != own.seat);
        let id = format!("{height}-{}", crate::token::id_of(&entry.reference));
        let mut form = Form::about(
            req,
            if may_confirm {
                "confirm-entry"
            } else {
                "discard-entry"
            },
            id,
        );
        if may_confirm {
            form.button("discard-entry");
        }
        if let Some(wallet) = req.wallet.as_ref().filter(|_| form.is_sent()) {
            let entry = entry.clone();
            let (act, name) = match may_confirm && req.form_value("button") != "discard-entry" {
                true => (ExecuteMsg::ConfirmEntry(entry), "submit-confirm-entry"),
                false => (ExecuteMsg::DiscardEntry(entry), "submit-discard-entry"),
            };
            let summary = vec![("amount", amount.clone()), ("entries", items.join("\n"))];
            page.attempt(signing::order(req, group, wallet, act, name.to_owned(), summary).await);
        }
        let key = if entry.reversal {
            "pending-reversal"
        } else {
            "pending-income"
        };
        all.push(Pending {
            reference: entry.reference.clone(),
            heading: say!(
                words,
                key,
                amount = amount,
                name = req.member_name(group, *seat)
            ),
            items,
            may_confirm,
            form: own.standing.is_core().then_some(form),
        });
    }
    all
}
