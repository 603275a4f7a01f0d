//! Predicts obstacles for actions on joint books.

use cosmwasm_std::Coin;

use crate::action::Action;
use crate::error::{Refusal, VentureError};
use crate::joint_books::{entries, partner, settlement, shares};
use crate::msg::Hindrance;
use crate::proposals::preflight::{Outlook, Seen, never, today};
use crate::treasury::budgets;

impl Outlook<'_> {
    /// Checks a share that this group would pay into a joint group.
    pub(crate) fn share(&self, place: usize, group: &str, amount: &Coin) -> Seen {
        budgets::check_no_committee(self.deps.storage).map_err(never)?;
        let mut joins = false;
        for action in self.earlier(place) {
            match action {
                Action::Join { group: joined, .. } if joined == group => joins = true,
                // Both shares would have the same reference.
                Action::PayShare { group: paid, .. } if paid == group => {
                    return Err(never(VentureError::TwoShares));
                }
                _ => {}
            }
        }
        if !joins {
            self.above(group)?;
        }
        partner::check_share(self.deps, self.env, group, amount).map_err(|error| match error {
            VentureError::Ended | VentureError::Currency { .. } => never(error),
            _ => today(Hindrance::Link)(error),
        })
    }

    /// Checks an action on this group's own joint books.
    pub(crate) fn joint_books(&self, place: usize, action: &Action) -> Seen {
        let storage = self.deps.storage;
        let checked = match action {
            Action::StartBooks(terms) => shares::check_start(self.deps, self.env, terms),
            Action::RequestShares { denom, shares } => {
                shares::check_request(storage, denom, shares)
            }
            Action::ConfirmEntry(entry) => entries::check_decided(storage, self.env, entry),
            _ => settlement::check_close(storage),
        };
        let Err(error) = checked else {
            return Ok(());
        };
        let is_admitted = |group: &str| {
            self.earlier(place)
                .any(|action| matches!(action, Action::AdmitSeat { seat } if seat.brings(group)))
        };
        match error.refusal() {
            Refusal::Venture(VentureError::NotAPartner { group }) if is_admitted(group) => Ok(()),
            Refusal::Venture(
                VentureError::NoBooks | VentureError::HasBooks | VentureError::Ended,
            ) => Err(never(error)),
            _ => Err(today(Hindrance::Rules)(error)),
        }
    }
}
