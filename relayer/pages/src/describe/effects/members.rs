//! The effects of actions that are about one member.

use std::sync::Arc;

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::msg::Standing;
use folkmoot_rules::SeatId;
use folkmoot_services::site_names::NumberedNames;
use folkmoot_words::{Words, say};

use super::Effect;
use crate::describe::{ended_seats, recovery};
use crate::request::RequestContext;

fn removal(req: &RequestContext, words: &Words, group: &str, seat: SeatId, name: &str) -> String {
    let summary = say!(words, "remove-summary", name = name);
    match ended_seats::note(req, group, seat) {
        Some(note) => format!("{summary}. {note}"),
        None => summary,
    }
}

impl Effect<'_> {
    /// Shortens the summary of an action that is about a member.
    pub(super) fn describe_members(
        &mut self,
        req: &RequestContext,
        words: &Words,
        group: &str,
        action: &Action,
    ) {
        let name_of = |seat| {
            req.model
                .group(group)
                .map_or_else(|| words.seat(seat), |group| req.member_name(group, seat))
        };
        self.summary = match action {
            Action::Invite(spec) => {
                return self.describe_batch(req, group, spec, &name_of(spec.inviter));
            }
            Action::AcceptStake(stake) => {
                let key = if stake.pledge.is_zero() {
                    "do-accept-stake"
                } else {
                    "do-accept-pledged-stake"
                };
                let pledge = words.money(&Coin::new(stake.pledge, &stake.amount.denom));
                let coins = words.money(&stake.amount);
                say!(
                    words,
                    key,
                    seat = name_of(stake.seat),
                    coins = coins,
                    pledge = pledge
                )
            }
            Action::RecoverSeat { seat, .. } => {
                say!(words, "recover-summary", name = name_of(*seat))
            }
            Action::SettleRecovery { seat, wallet } => {
                recovery::settlement(words, &name_of(*seat), wallet.as_ref())
            }
            Action::RemoveSeat { seat } => removal(req, words, group, *seat, &name_of(*seat)),
            Action::Appoint {
                seat,
                role: Some(role),
                apprentice: false,
            } => {
                say!(
                    words,
                    "appoint-summary",
                    name = name_of(*seat),
                    role = words.quoted_name(role)
                )
            }
            Action::ChangeSeat {
                seat,
                standing: Some(standing @ (Standing::Core | Standing::Observer)),
                name: None,
                holder: None,
                weight: None,
                ..
            } => {
                let key = if standing.is_core() {
                    "restore-vote-summary"
                } else {
                    "suspend-summary"
                };
                say!(words, key, name = name_of(*seat))
            }
            Action::ChangeSeat {
                seat,
                weight: Some(votes),
                name: None,
                standing: None,
                holder: None,
                ..
            } => say!(
                words,
                "coop-with-votes",
                coop = name_of(*seat),
                count = *votes
            ),
            Action::Appoint { .. } | Action::Release { .. } | Action::ChangeSeat { .. } => {
                words.action_summary(action)
            }
            _ => return,
        };
        // Members sign the member's number, so the exact sentence keeps it.
        let with_numbers = Words {
            names: Some(Arc::new(NumberedNames(Arc::clone(&req.model)))),
            ..words.clone()
        };
        self.exact = Some(with_numbers.action_summary(action));
    }
}
