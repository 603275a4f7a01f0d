//! Sentences for groups that join a joint group: whom it waits for, and which of its payments are open.

use folkmoot_api::action::Action;
use folkmoot_api::founding::AbsentVoters;
use folkmoot_api::msg::ProposalView;

use crate::{Words, say};

impl Words {
    /// Says whom a new group is waiting for. `groups` are the names of the absent groups, ready to be shown.
    pub fn absent_voters(&self, absent: &AbsentVoters, mut groups: Vec<String>) -> String {
        if absent.invited > 0 {
            groups.push(say!(self, "waiting-for-invited", count = absent.invited));
        }
        say!(
            self,
            "waiting-for-voters",
            names = self.list(groups),
            needed = absent.needed()
        )
    }

    /// Says how contributions return while a group is waiting for its voters.
    pub fn waiting_contributions(&self, absent: &AbsentVoters) -> String {
        let day = self.full_date(absent.wind_up_from);
        say!(self, "waiting-keeps-contributions", day = day)
    }

    /// Says that a group ended at this Unix time, while it was waiting for its voters.
    pub fn abandoned(&self, at: u64) -> String {
        say!(self, "waiting-abandoned", day = self.full_date(at))
    }

    /// Names a proposal and its amounts, if it can still pay money out.
    pub fn open_payment(&self, view: &ProposalView, actions: &[Action]) -> Option<String> {
        let coins: Vec<_> = actions.iter().flat_map(Action::coins).collect();
        if coins.is_empty() || view.status.is_final() {
            return None;
        }
        Some(say!(
            self,
            "open-payment",
            number = view.proposal,
            title = self.quoted(&view.title),
            coins = self.list(coins.into_iter().map(|coin| self.rule_amount(coin)))
        ))
    }
}
