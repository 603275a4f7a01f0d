//! The forms with which a team accepts an oversight group without a plan.

use folkmoot_api::action::{Action, ActionKind};
use folkmoot_api::msg::LinkState;
use folkmoot_journal::Group;
use folkmoot_presets::{House, Setting};
use folkmoot_services::oversight::{ReviewState, add_review, names_overseer, review_state};
use folkmoot_services::ventures::check_ready;

use crate::rules::charter::amended;
use crate::ui::Form;

/// Appoints an oversight group. If that group has already agreed, the same decision starts its reviews.
pub(crate) fn appoint(form: &mut Form<'_>, team: &Group) -> Option<Vec<Action>> {
    let address = form.other_group(team);
    let response_time = form.days("response-time")?;
    let address = address?;
    let overseer = form.req.chain.group(&address);
    let state = overseer.and_then(|overseer| review_state(team, overseer));
    let charter = &team.state.about.charter.charter;
    let starts_reviews = state == Some(ReviewState::AwaitsTeam)
        && !names_overseer(charter, &address)
        && check_ready(team).is_ok();
    let mut actions = vec![Action::AppointHouse {
        group: address.clone(),
        response_time,
    }];
    if starts_reviews {
        let house = House {
            address,
            response_time,
        };
        actions.extend(reviews(team, house));
    }
    if matches!(charter.combined_procedure(&actions), Some(Err(_))) {
        actions.truncate(1);
    }
    Some(actions)
}

/// Starts the reviews of a group that is already linked.
pub(crate) fn start_reviews(form: &mut Form<'_>, team: &Group) -> Option<Action> {
    let links = team.state.about.houses.iter();
    let mut linked = links.filter(|link| link.state == LinkState::Linked);
    let address = form.group_among(linked.clone().map(|link| &link.group))?;
    let house = House {
        response_time: linked.find(|link| link.group == address)?.response_time,
        address,
    };
    reviews(team, house)
}

/// Lets an oversight group veto payments, and requires its approval for documents, rules and upgrades.
fn reviews(team: &Group, house: House) -> Option<Action> {
    amended(team, |charter| {
        let setting = Setting {
            relay_buffer: charter.relay_buffer,
            house: Some(house),
            ..Setting::default()
        };
        let veto = setting.house_may_stop()?;
        add_review(charter, ActionKind::Spend, "payments", &veto);
        let approval = setting.house_must_agree()?;
        for (kind, name) in [
            (ActionKind::Documents, "documents"),
            (ActionKind::AmendCharter, "charter"),
            (ActionKind::Upgrade, "code"),
        ] {
            add_review(charter, kind, name, &approval);
        }
        Some(())
    })
}
