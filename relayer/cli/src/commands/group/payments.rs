//! The details of a proposal's payments from the books, which only the group's site has.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_api::books::is_booked;
use folkmoot_rules::ProposalId;

use crate::{display, private_texts};

/// Empty if the site can't be reached, or the user may not read the books.
#[derive(Default)]
pub struct Payments {
    payees: BTreeMap<String, String>,
    /// The decision's state, which depends on the bank transfer.
    pub state: Option<String>,
}

impl Payments {
    /// Asks the site only if an action has an amount in the books.
    pub fn read(group: &str, proposal: ProposalId, actions: &[Action]) -> Self {
        if !actions
            .iter()
            .any(|action| action.coins().iter().any(is_booked))
        {
            return Self::default();
        }
        private_texts::proposal(group, proposal).map_or_else(Self::default, |details| Self {
            payees: details.payees,
            state: Some(display::line(&details.state_text)).filter(|text| !text.is_empty()),
        })
    }

    /// Puts the payee's name into an action's description. The address that it replaces is only the hash of a record.
    pub fn name_payee(&self, action: &Action, description: String) -> String {
        if let Action::Spend { to, amount, .. } = action
            && amount.iter().all(is_booked)
            && let Some(name) = self.payees.get(to)
        {
            return description.replace(to, &display::line(name));
        }
        description
    }
}
