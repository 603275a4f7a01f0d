//! Turns a step in the books into a proposal, and the proposal into an order.

use folkmoot_api::action::Action;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_api::msg::{ProposalSpec, Text};
use folkmoot_input::clean;
use folkmoot_journal::Group;

use super::access::own_order;
use super::types::Order;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::proposer;

/// Returns the order with which the caller makes a proposal in their own group, or in a joint group above it.
pub fn propose(cx: Context<'_>, group: &Group, spec: ProposalSpec) -> Result<Order, Error> {
    let caller =
        proposer(cx.model, cx.wallet()?, group.address()).ok_or_else(Error::members_only)?;
    Ok(own_order(caller.home, caller.proposal_message(spec)))
}

/// Builds a proposal from a translated title, whose formatting marks the contract would refuse.
pub(crate) fn proposal_of(title: &str, action: Action) -> ProposalSpec {
    titled((title.to_owned(), vec![action]))
}

pub(crate) fn titled((title, actions): (String, Vec<Action>)) -> ProposalSpec {
    let title = clean(&title).replace(['\u{2068}', '\u{2069}'], "");
    let mut title = title.replace(char::is_whitespace, " ");
    title.truncate(title.floor_char_boundary(MAX_TITLE));
    ProposalSpec {
        title,
        text: Text::None,
        actions,
        parties: Vec::new(),
    }
}
