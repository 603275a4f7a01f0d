//! Forms that amend a charter or create a subgroup.

use folkmoot_api::action::{Action, ActionKind};
use folkmoot_api::charter::{CharterSpec, Covers, Procedure, Role, Stage};
use folkmoot_api::limits::MAX_NAME;
use folkmoot_api::msg::{LinkState, SubgroupSpec};
use folkmoot_journal::Group;
use folkmoot_presets::{House, Preset, Setting};
use folkmoot_protocol::changes::charter_action;
use folkmoot_rules::ReviewMode;
use folkmoot_services::oversight::{action_kinds, add_stage, rules_to_amend};
use folkmoot_services::rules::JointRule;

use crate::ui::Form;

/// The presets for groups whose members are groups.
pub(crate) const JOINT_PRESETS: [&str; 4] = [
    "equal-partnership",
    "proportional-joint-venture",
    "joint-venture-double-majority",
    "federation",
];

/// Builds an action that applies `change` to the current charter.
pub(crate) fn amended(
    group: &Group,
    change: impl FnOnce(&mut CharterSpec) -> Option<()>,
) -> Option<Action> {
    let about = &group.state.about;
    let mut next = rules_to_amend(group);
    change(&mut next)?;
    Some(charter_action(&about.group, &about.charter, next))
}

/// A choice among the ready-made charters whose names match `may_be`.
pub(crate) fn preset(form: &mut Form<'_>, may_be: impl Fn(&str) -> bool) -> Option<Preset> {
    let words = &form.req.words;
    let made =
        Preset::all().filter(|preset| matches!(preset, Preset::Made(made) if may_be(made.name)));
    form.choice(
        "preset",
        made.map(|preset| (preset, preset.name(), words.term("preset", &preset.name()))),
    )
}

/// Takes the decision rules from a preset. The group keeps its trusted accounts and code, houses, roles and sunset.
pub(crate) fn replace_charter(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let has_groups = group.state.seats.held_by_groups().next().is_some();
    let about = &group.state.about;
    let preset = preset(form, |name| has_groups || !JOINT_PRESETS.contains(&name))?;
    let house = about
        .houses
        .iter()
        .find(|link| link.state == LinkState::Linked);
    let house = house.map(|link| House {
        address: link.group.clone(),
        response_time: link.response_time,
    });
    amended(group, |charter| {
        let mut new = preset.charter(&Setting {
            max_lead_time: about.group.max_lead_time,
            relay_buffer: charter.relay_buffer,
            house,
            ..Setting::default()
        });
        JointRule::Ordinary.apply(&mut new);
        keep_houses(&charter.procedures, &mut new.procedures)?;
        let roles: Vec<Role> = new
            .roles
            .into_iter()
            .filter(|role| charter.roles.iter().all(|old| old.name != role.name))
            .collect();
        charter.roles.extend(roles);
        (
            charter.weighting,
            charter.procedures,
            charter.upstream,
            charter.delegation,
        ) = (new.weighting, new.procedures, new.upstream, new.delegation);
        charter.contribution_denom = new.contribution_denom;
        Some(())
    })
}

/// Copies review stages, so that a house still reviews everything that it did under the old procedures. Escalation
/// isn't copied, because it belongs to its round.
fn keep_houses(old: &[Procedure], new: &mut Vec<Procedure>) -> Option<()> {
    for before in old {
        let reviews = before.refers();
        for review in reviews.filter(|review| review.mode != ReviewMode::Escalate) {
            cover_same_actions(before, new)?;
            for after in new.iter_mut() {
                if takes_over(old, before, after) {
                    add_stage(after, &Stage::Refer(review.clone()));
                }
            }
        }
    }
    Some(())
}

/// Adds a procedure for the actions of `before` that no new procedure names. It copies the last procedure, which covers
/// everything else.
fn cover_same_actions(before: &Procedure, new: &mut Vec<Procedure>) -> Option<()> {
    let mut missing = action_kinds(before).to_vec();
    missing.retain(|kind| !is_named(new, kind));
    if missing.is_empty() || new.iter().any(|after| after.covers == before.covers) {
        return Some(());
    }
    let is_free = |name: &String| new.iter().all(|after| after.name != *name);
    let numbered = (1..=new.len()).map(|nth| format!("reviewed-{nth}"));
    let mut names = std::iter::once(before.name.clone()).chain(numbered);
    let added = Procedure {
        name: names.find(is_free)?,
        covers: match &before.covers {
            Covers::Kinds(_) => Covers::Kinds(missing),
            other => other.clone(),
        },
        ..new.last()?.clone()
    };
    new.insert(new.len() - 1, added);
    Some(())
}

fn is_named(procedures: &[Procedure], kind: &ActionKind) -> bool {
    procedures
        .iter()
        .any(|procedure| matches!(&procedure.covers, Covers::Kinds(kinds) if kinds.contains(kind)))
}

/// Whether `after` decides any action that `before` decided. A procedure without kinds decides the actions that no other
/// one names.
fn takes_over(old: &[Procedure], before: &Procedure, after: &Procedure) -> bool {
    match (action_kinds(before), action_kinds(after)) {
        ([], []) => true,
        ([], now) => now.iter().any(|kind| !is_named(old, kind)),
        (then, now) => now.iter().any(|kind| then.contains(kind)),
    }
}

pub(crate) fn found_subgroup(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let name = form.line("name", MAX_NAME);
    form.mark_public("public-field");
    let preset = preset(form, |name| !JOINT_PRESETS.contains(&name));
    let seats = form.confirmed_members();
    let sunset = form.optional(|form| form.date("until"));
    let funds = form.coins_to_send(group);
    let group_accounts = group.state.about.charter.charter.group_accounts.clone();
    let mut charter = CharterSpec {
        sunset,
        group_accounts,
        ..preset?.charter(&Setting::default())
    };
    JointRule::Ordinary.apply(&mut charter);
    Some(Action::FoundSubgroup(Box::new(SubgroupSpec {
        name: name?,
        charter,
        seats: seats?,
        funds,
    })))
}
