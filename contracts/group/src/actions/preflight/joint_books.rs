//! Predicts obstacles for actions on joint books.

use cosmwasm_std::Coin;

use crate::action::Action;
use crate::actions::preflight::{
    Preflight, PreflightResult, permanent_obstacle, to_temporary_obstacle,
};
use crate::error::{Refusal, VentureError};
use crate::joint_books::{entries, partner, settlement, shares};
use crate::msg::Hindrance;
use crate::state::treasury::budgets;

impl Preflight<'_> {
    /// Checks a share that this group would pay into a joint group.
    pub(crate) fn check_share_payment(
        &self,
        index: usize,
        group: &str,
        amount: &Coin,
    ) -> PreflightResult {
        budgets::check_not_a_committee(self.deps.storage).map_err(permanent_obstacle)?;
        let mut joins = false;
        for action in self.actions_before(index) {
            match action {
                Action::Join { group: joined, .. } if joined == group => joins = true,
                // Both shares would have the same reference.
                Action::PayShare { group: paid, .. } if paid == group => {
                    return Err(permanent_obstacle(VentureError::TwoShares));
                }
                _ => {}
            }
        }
        if !joins {
            self.check_linked_to_parent(group)?;
        }
        partner::check_joint_group_accepts_share(self.deps, self.env, group, amount).map_err(
            |error| match error {
                VentureError::Ended | VentureError::Currency { .. } => permanent_obstacle(error),
                _ => to_temporary_obstacle(Hindrance::Link)(error),
            },
        )
    }

    /// Checks an action on this group's own joint books.
    pub(crate) fn check_joint_books_action(
        &self,
        index: usize,
        action: &Action,
    ) -> PreflightResult {
        let storage = self.deps.storage;
        let checked = match action {
            Action::StartBooks(terms) => {
                shares::checked_new_or_existing_books(self.deps, self.env, terms)
            }
            Action::RequestShares { denom, shares } => {
                shares::books_with_requests(storage, denom, shares)
            }
            Action::ConfirmEntry(entry) => {
                entries::check_decision_may_confirm(storage, self.env, entry)
            }
            _ => settlement::check_can_close(storage),
        };
        let Err(error) = checked else {
            return Ok(());
        };
        let is_admitted = |group: &str| {
            self.actions_before(index)
                .any(|action| matches!(action, Action::AdmitSeat { seat } if seat.brings(group)))
        };
        match error.refusal() {
            Refusal::Venture(VentureError::NotAPartner { group }) if is_admitted(group) => Ok(()),
            Refusal::Venture(
                VentureError::NoBooks | VentureError::HasBooks | VentureError::Ended,
            ) => Err(permanent_obstacle(error)),
            _ => Err(to_temporary_obstacle(Hindrance::Rules)(error)),
        }
    }
}
