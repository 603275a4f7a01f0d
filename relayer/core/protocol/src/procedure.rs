//! Predicts the stages that the contract gives a new proposal, so that front ends can show them beforehand.

use folkmoot_api::action::Action;
use folkmoot_api::charter::{AgreedFigures, CharterSpec, LaterStage, Procedure, Stage};
use folkmoot_api::msg::{HouseView, LinkState};

/// Returns `procedure` with the reviews that apply to these actions.
///
/// Every oversight group in the charter reviews a change to the rules, even if the procedure doesn't name that group.
/// Nobody reviews a proposal to rescind a decision. A combined decision gets the strictest stages of all its procedures.
#[must_use]
pub fn effective_procedure(
    charter: &CharterSpec,
    procedure: &Procedure,
    actions: &[Action],
    houses: &[HouseView],
) -> Procedure {
    let linked = houses.iter().filter(|link| link.state == LinkState::Linked);
    let agreed = AgreedFigures {
        houses: linked
            .map(|link| (link.group.clone(), link.response_time))
            .collect(),
        ..AgreedFigures::default()
    };
    let combined = charter.combined_procedure(actions).and_then(Result::ok);
    let procedure = combined.as_ref().unwrap_or(procedure);
    let mut effective = procedure.clone();
    let stages = &mut effective.stages;
    if let [Action::Rescind { .. }] = actions {
        stages.retain(|stage| !matches!(stage, Stage::Refer(_)));
    } else if let [Action::AmendMotion { .. }] = actions {
        stages.truncate(1);
    } else if let Some(path) = charter.guarded_path(procedure, actions, &agreed) {
        stages.retain(|stage| matches!(stage, Stage::Decide(_)));
        stages.extend(path.into_iter().map(|stage| match stage {
            LaterStage::Delay { duration } => Stage::Delay { duration },
            LaterStage::Refer(refer) => Stage::Refer(refer),
        }));
    }
    effective
}
