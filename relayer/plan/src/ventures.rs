//! Decides when a joint venture's money must go back to its partners. Internal, and not part of the supported API.

use serde::{Deserialize, Serialize};

use crate::context::Context;
use crate::{Duty, DutyTracker, Now, View, assess, plan};

/// A joint group that holds its partners' money, and that will end without a further decision.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EndingVenture {
    /// The joint group's address.
    pub group: String,
    /// The deadline to agree or the end date, in Unix seconds. 0 if a partner has refused, or all have left.
    pub ends_at: u64,
}

/// Like [`plan`], followed by the ventures that are due to end.
#[must_use]
pub fn plan_with_ventures(
    view: &View,
    ventures: &[EndingVenture],
    tracker: &DutyTracker,
    now: Now,
) -> Vec<Duty> {
    let context = Context { view, tracker, now };
    let mut duties = plan(view, tracker, now);
    let ended = ventures
        .iter()
        .filter(|venture| venture.ends_at <= now.chain);
    duties.extend(ended.filter_map(|venture| end_venture(&context, venture)));
    duties
}

fn end_venture(context: &Context, venture: &EndingVenture) -> Option<Duty> {
    let view = context.view;
    let group = view
        .groups
        .iter()
        .find(|group| group.address == venture.group)?;
    // The contract keeps the money while a proposal may still need it.
    let is_done = group.proposals.iter().all(|proposal| {
        proposal.mirror.is_some() || assess(proposal, context.now.chain).status.is_final()
    });
    let duty = Duty::EndVenture {
        group: group.address.clone(),
    };
    let is_admitted =
        context
            .tracker
            .admits(&duty.key(&view.chain), group.height, context.now, None);
    (is_done && is_admitted && context.can_pay(group)).then_some(duty)
}
