//! Converts a line to and from its row in `account_lines`, and the packed form in which archives carry it.

use folkmoot_database::internal::from_row;
use folkmoot_rules::SeatId;
use jiff::civil::Date;
use serde::Serialize;
use serde_json::json;

use super::line::{Event, Line};
use super::period::{Offset, Period};
use super::types::{DuesRate, Frequency, Fund};
use crate::books::bank_transfers::transfers::{Transfer, TransferKind};

/// The kind of a row that has been withdrawn.
pub(crate) const VOID: &str = "void";
/// The kind of a row that has its accounts and its event as JSON.
pub(crate) const PACKED: &str = "packed";

/// The table's migration describes the columns.
#[derive(Default, Serialize)]
pub(crate) struct Row {
    pub(crate) id: i64,
    pub(super) number: u32,
    pub(crate) kind: String,
    pub(super) fund: String,
    pub(super) accounts: String,
    pub(super) amount: i64,
    pub(super) at: u64,
    #[serde(skip)]
    pub(super) reason: String,
    pub(super) seat: i64,
    pub(super) first_day: Option<String>,
    pub(super) end_day: Option<String>,
    pub(super) item: Option<String>,
    pub(super) rate_amount: Option<i64>,
    pub(super) rate_every: Option<String>,
    pub(super) voters_only: Option<i64>,
    pub(super) groups_too: Option<i64>,
    pub(super) founders_too: Option<i64>,
    pub(super) utc_offset: Option<i64>,
    pub(super) request: Option<i64>,
    pub(super) correction: Option<String>,
    pub(super) concerns: Option<String>,
    pub(super) packed_accounts: Option<String>,
    pub(super) packed_event: Option<String>,
}

from_row!(Row {
    id, number as i64, kind, fund, accounts, amount, at as i64, reason, seat, first_day, end_day, item, rate_amount,
    rate_every, voters_only, groups_too, founders_too, utc_offset, request, correction, concerns, packed_accounts,
    packed_event
});

const fn kind_of(event: &Event) -> &'static str {
    match event {
        Event::Charge { is_own: false, .. } => "charge",
        Event::Charge { is_own: true, .. } => "own_charge",
        Event::Overlap { .. } => "overlap",
        Event::Changed { is_own: false, .. } => "change",
        Event::Changed { is_own: true, .. } => "own_change",
        Event::Added => "added",
        Event::Credit(_) => "credit",
        Event::Reviewed(_) => "reviewed",
        Event::Rate { rate: Some(_), .. } => "rate",
        Event::Rate { rate: None, .. } => "rate_ended",
        Event::Billed(_) => "billed",
        Event::Requested {
            is_import: false, ..
        } => "request",
        Event::Requested {
            is_import: true, ..
        } => "import",
        Event::Answered {
            is_applied: true, ..
        } => "applied",
        Event::Answered {
            is_applied: false, ..
        } => "discarded",
    }
}

fn parse_list<T>(text: &str, parse: impl Fn(&str) -> Option<T>) -> Option<Vec<T>> {
    text.split_terminator(',').map(parse).collect()
}

fn parse_range(text: &str) -> Option<(u32, u32)> {
    let (first, last) = text.split_once('-')?;
    Some((first.parse().ok()?, last.parse().ok()?))
}

impl Row {
    pub(crate) fn of(line: &Line) -> Self {
        let ranges = line
            .ranges()
            .iter()
            .map(|(first, last)| format!("{first}-{last}"));
        let mut row = Self {
            number: line.number,
            kind: kind_of(&line.event).to_owned(),
            fund: line.fund.as_str().to_owned(),
            accounts: ranges.collect::<Vec<_>>().join(","),
            amount: line.amount,
            at: line.at,
            reason: line.reason.clone(),
            seat: line.by.map_or(0, |seat| seat.0.into()),
            ..Self::default()
        };
        match &line.event {
            Event::Charge { period, .. } | Event::Changed { period, .. } => {
                row.set_days(period.first, period.end)
            }
            Event::Overlap { first, from } => row.set_days(*first, *from),
            Event::Added => {}
            Event::Credit(item) | Event::Reviewed(item) => row.item = Some(item.clone()),
            Event::Rate { from, rate } => {
                row.first_day = Some(from.to_string());
                if let Some(rate) = rate {
                    row.set_rate(rate);
                }
            }
            Event::Billed(offset) => row.utc_offset = Some(offset.0.into()),
            Event::Requested {
                change, concerns, ..
            } => {
                let accounts: Vec<_> = concerns
                    .iter()
                    .map(|account| account.0.to_string())
                    .collect();
                row.correction = Some(json!(change).to_string());
                row.concerns = Some(accounts.join(","));
            }
            Event::Answered { request, .. } => row.request = Some((*request).into()),
        }
        row
    }

    fn set_days(&mut self, first: Date, end: Date) {
        self.first_day = Some(first.to_string());
        self.end_day = Some(end.to_string());
    }

    fn set_rate(&mut self, rate: &DuesRate) {
        self.rate_amount = Some(rate.units());
        self.rate_every = Some(rate.every.as_str().to_owned());
        self.voters_only = Some(rate.voters_only.into());
        self.groups_too = Some(rate.groups_too.into());
        self.founders_too = Some(rate.founders_too.into());
    }

    /// Returns `None` for a void or malformed row.
    pub(crate) fn line(&self) -> Option<Line> {
        let mut line = Line::new(self.event()?, self.at);
        let (fund, ranges) = if self.kind == PACKED {
            serde_json::from_slice(self.packed_accounts.as_ref()?.as_bytes()).ok()?
        } else {
            let fund = [Fund::Dues, Fund::Capital]
                .into_iter()
                .find(|fund| fund.as_str() == self.fund)?;
            (fund, parse_list(&self.accounts, parse_range)?)
        };
        line.number = self.number;
        line.fund = fund;
        line.amount = self.amount;
        line.reason.clone_from(&self.reason);
        line.by = u32::try_from(self.seat)
            .ok()
            .filter(|seat| *seat > 0)
            .map(SeatId);
        line.for_ranges(ranges)
    }

    fn event(&self) -> Option<Event> {
        let kind = self.kind.as_str();
        Some(match kind {
            PACKED => serde_json::from_slice(self.packed_event.as_ref()?.as_bytes()).ok()?,
            "charge" | "own_charge" => Event::Charge {
                period: self.period()?,
                is_own: kind == "own_charge",
            },
            "overlap" => Event::Overlap {
                first: self.first()?,
                from: self.period()?.end,
            },
            "change" | "own_change" => Event::Changed {
                period: self.period()?,
                is_own: kind == "own_change",
            },
            "added" => Event::Added,
            "credit" => Event::Credit(self.item.clone()?),
            "reviewed" => Event::Reviewed(self.item.clone()?),
            "rate" => Event::Rate {
                from: self.first()?,
                rate: Some(self.rate()?),
            },
            "rate_ended" => Event::Rate {
                from: self.first()?,
                rate: None,
            },
            "billed" => Event::Billed(Offset(self.utc_offset?.try_into().ok()?)),
            "request" | "import" => Event::Requested {
                change: serde_json::from_slice(self.correction.as_ref()?.as_bytes()).ok()?,
                concerns: parse_list(self.concerns.as_ref()?, |number| {
                    number.parse().ok().map(SeatId)
                })?,
                is_import: kind == "import",
            },
            "applied" | "discarded" => Event::Answered {
                request: self.request?.try_into().ok()?,
                is_applied: kind == "applied",
            },
            _ => return None,
        })
    }

    fn first(&self) -> Option<Date> {
        self.first_day.as_ref()?.parse().ok()
    }

    fn period(&self) -> Option<Period> {
        Some(Period {
            first: self.first()?,
            end: self.end_day.as_ref()?.parse().ok()?,
        })
    }

    fn rate(&self) -> Option<DuesRate> {
        let name = self.rate_every.as_deref()?;
        Some(DuesRate {
            amount: self.rate_amount?.try_into().ok()?,
            every: Frequency::ALL
                .into_iter()
                .find(|every| every.as_str() == name)?,
            first_day: self.first_day.clone()?,
            voters_only: self.voters_only? != 0,
            groups_too: self.groups_too? != 0,
            founders_too: self.founders_too? != 0,
        })
    }

    /// A malformed row becomes a void transfer, which keeps its content.
    pub(super) fn to_archived(&self, payer: &str) -> Transfer {
        let (kind, key, source) = match self.line() {
            Some(line) => (
                line.kind(),
                json!([line.fund, line.ranges()]).to_string(),
                json!(line.event).to_string(),
            ),
            None => (
                TransferKind::Void,
                self.packed_accounts.clone().unwrap_or_default(),
                self.packed_event
                    .clone()
                    .unwrap_or_else(|| json!(self).to_string()),
            ),
        };
        Transfer {
            number: self.number,
            kind,
            amount: self.amount,
            reference: self.reason.clone(),
            source,
            seat: self.seat,
            ..Transfer::mark(payer, &key, false, self.at)
        }
    }

    pub(super) fn from_archived(archived: &Transfer) -> Self {
        let packed = Self {
            number: archived.number,
            kind: PACKED.to_owned(),
            amount: archived.amount,
            at: archived.at,
            reason: archived.reference.clone(),
            seat: archived.seat,
            packed_accounts: Some(archived.key.clone()),
            packed_event: Some(archived.source.clone()),
            ..Self::default()
        };
        packed.line().map_or(packed, |line| Self::of(&line))
    }
}
