//! Turns a group's movements into the lines of its ledger, with the details from its private records.

use std::borrow::Cow;
use std::collections::{HashMap, HashSet};

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::is_booked;
use folkmoot_journal::{Group, Movement};

use super::records::{Income, IncomeItem, Party, Payment, describe};
use crate::register::Reference;
use crate::request::RequestContext;

/// The cause of a movement that an entry made.
pub(super) const ENTRY: &str = "entry_confirmed";

pub(crate) struct Line<'a> {
    /// For an item of income, a copy with the item's date and amount, and its payer's key.
    pub(crate) movement: Cow<'a, Movement>,
    /// The payer or payee, if a record names one.
    pub(crate) party: Option<String>,
    pub(crate) description: Option<String>,
    pub(super) source: Source,
    /// See [`count_repeats`].
    pub(super) repeat: usize,
}

pub(super) enum Source {
    Other,
    Payment(Payment),
    Item {
        /// The entry, and the item's place in it.
        id: (Reference, usize),
        item: IncomeItem,
        reverses: Option<(Reference, usize)>,
    },
}

/// Pairs each movement with the number of identical payments before it in the same block and proposal. `movements`
/// must consist of whole blocks.
pub(super) fn count_repeats(movements: &[Movement]) -> impl Iterator<Item = (&Movement, usize)> {
    let mut seen = HashMap::new();
    movements.iter().map(move |one| {
        if one.is_incoming || !is_booked(&one.coin) {
            return (one, 0);
        }
        let proposal = one.proposal.map(|id| id.0);
        let same = (
            one.height,
            proposal,
            &one.other,
            one.coin.amount.to_be_bytes(),
        );
        (
            one,
            *seen
                .entry(same)
                .and_modify(|count| *count += 1)
                .or_insert(0),
        )
    })
}

/// Returns the ledger, oldest first.
pub(crate) fn itemise<'a>(req: &RequestContext, group: &'a Group) -> Vec<Line<'a>> {
    lines_of(req, group, &group.history.movements)
}

/// Returns the ledger, newest first. It reads the private records of one block at a time.
pub(crate) fn latest_lines<'a>(
    req: &'a RequestContext,
    group: &'a Group,
) -> impl Iterator<Item = Line<'a>> {
    let blocks = (group.history.movements).chunk_by(|one, next| one.height == next.height);
    blocks
        .rev()
        .flat_map(move |block| lines_of(req, group, block).into_iter().rev())
}

/// `movements` must consist of whole blocks.
fn lines_of<'a>(req: &RequestContext, group: &Group, movements: &'a [Movement]) -> Vec<Line<'a>> {
    let mut lines = Vec::with_capacity(movements.len());
    for (movement, repeat) in count_repeats(movements) {
        let plain = Line {
            movement: Cow::Borrowed(movement),
            party: None,
            description: None,
            source: Source::Other,
            repeat,
        };
        if !is_booked(&movement.coin) {
            lines.push(plain);
        } else if movement.cause == ENTRY {
            lines.extend(items(req, group, movement).unwrap_or_else(|| {
                let description = Some(describe(req, &movement.other));
                vec![Line {
                    description,
                    party: Some(req.t("income")),
                    ..plain
                }]
            }));
        } else {
            lines.push(match Payment::find(req, group, &movement.other) {
                Some(payment) => Line {
                    party: Some(payment.payee.name(req, group)),
                    description: Some(payment.description.clone()),
                    source: Source::Payment(payment),
                    ..plain
                },
                None => match req.chain.group(&movement.other) {
                    Some(payee) => Line {
                        party: Some(req.words.quoted(payee.name())),
                        description: movement
                            .proposal
                            .and_then(|id| Some(group.proposal(id)?.view.title.clone())),
                        ..plain
                    },
                    None => plain,
                },
            });
        }
    }
    lines
}

fn items<'a>(req: &RequestContext, group: &Group, whole: &Movement) -> Option<Vec<Line<'a>>> {
    let Income { items, reverses } = Income::find(req, group, &whole.other, &whole.coin)?;
    let (entry, mut later) = (Reference::parse(&whole.other)?, whole.coin.amount);
    let lines = items.into_iter().enumerate().map(|(place, item)| {
        later = later.saturating_sub(Uint256::from(item.amount));
        let payer = item.payer.and_then(|seat| group.state.seats.get(seat));
        let movement = Movement {
            at: req.words.read_date(&item.date).unwrap_or(whole.at),
            other: payer
                .and_then(|seat| Some((*seat.holder.keys().first()?).to_owned()))
                .unwrap_or_default(),
            coin: Coin::new(item.amount, &whole.coin.denom),
            balance: whole.balance.map(|balance| balance.saturating_sub(later)),
            ..whole.clone()
        };
        let party = match item.payer {
            _ if !whole.is_incoming => req.t("reversal"),
            Some(seat) => Party::Member(seat).name(req, group),
            None => req.t("income"),
        };
        Line {
            movement: Cow::Owned(movement),
            repeat: 0,
            party: Some(party),
            description: Some(item.description.clone()),
            source: Source::Item {
                id: (entry, place),
                item,
                reverses,
            },
        }
    });
    Some(lines.collect())
}

/// Removes the items that have been reversed, together with their reversals.
pub(crate) fn in_force(mut lines: Vec<Line<'_>>) -> Vec<Line<'_>> {
    let reverses = |line: &Line<'_>| match line.source {
        Source::Item { reverses, .. } if !line.movement.is_incoming => reverses,
        _ => None,
    };
    let reversed: HashSet<_> = lines.iter().filter_map(reverses).collect();
    lines.retain(|line| match &line.source {
        Source::Item { id, .. } => !reversed.contains(id) && reverses(line).is_none(),
        _ => true,
    });
    lines
}
