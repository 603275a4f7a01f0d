//! Links to the forms, and the facts that decide whether a page offers them.

use folkmoot_api::books::is_booked;
use folkmoot_journal::{Group, Proposal};

use crate::paths;
use crate::request::RequestContext;
use crate::ui::Text;

/// The forms whose messages the contract refuses from a frozen seat.
const REFUSED_WHEN_FROZEN: [&str; 10] = [
    "add-wallet",
    "delegate",
    "drop-wallet",
    "leave",
    "pass-turn",
    "pay-out",
    "pledge",
    "resign",
    "spend-allowance",
    "take-stake",
];

impl RequestContext {
    /// Whether a recovery freezes the visitor's seat.
    pub(crate) fn is_frozen_in(&self, group: &Group) -> bool {
        self.seat_in(group)
            .is_some_and(|own| group.is_frozen(own.seat, self.now()))
    }

    /// False if all of a group's money is in its books, where it can't be sent to an address or staked in another group.
    pub(crate) fn uses_coins(&self, group: &Group) -> bool {
        let mut sums = group.state.treasury.sums.iter();
        let has_coins =
            self.books_denom(group).is_none() || sums.any(|sum| !is_booked(&sum.balance));
        has_coins && !folkmoot_services::remote::spans_sites(&self.chain, group)
    }

    /// Returns a link to a proposal form, with some fields prefilled.
    pub(crate) fn propose_link(&self, group: &Group, kind: &str, fields: &[(&str, &str)]) -> Text {
        Text::link(
            self.words.term("propose", kind),
            paths::propose(group.address(), kind, fields),
        )
    }

    /// Returns a link to the form for a direct action. Its text is empty if the visitor's seat is frozen and can't take
    /// the action.
    pub(crate) fn action_link(&self, group: &Group, kind: &str, fields: &[(&str, &str)]) -> Text {
        if REFUSED_WHEN_FROZEN.contains(&kind) && self.is_frozen_in(group) {
            return Text::default();
        }
        Text::link(
            self.words.term("act", kind),
            paths::with(
                &paths::below(group.address(), &format!("do/{kind}")),
                fields,
            ),
        )
    }

    /// Returns the proposal that is being amended, if the query names one.
    pub(crate) fn amended<'g>(&self, group: &'g Group) -> Option<&'g Proposal> {
        group.proposal(self.query_param("amends").parse().ok()?)
    }
}
