//! Counts what an office has used of its limits. Neither new holders nor a cancelled payment reset the counts.

use cosmwasm_std::{Storage, Uint256};
use folkmoot_api::special_rules::{OfficeView, SpecialRule, Usage, YEAR};
use folkmoot_rules::Seconds;
use folkmoot_wire::{Decode, Encode};

use crate::action::Action;
use crate::error::ContractError;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::roles::roster::Roster;
use crate::state::special_rules::rules_store;
use crate::state::table::Table;

/// By the name of the special rule.
const COUNTS: Table<&str, LimitUsage> = Table::new(">");

/// The periods run back to back from the first use of each limit. Until then, their starts are 0. Storing the
/// start lets a change to the length of a period apply at once.
#[derive(Encode, Decode, Default)]
struct LimitUsage {
    used: Usage,
    people_since: u64,
    spent_since: u64,
}

impl LimitUsage {
    #[inline(never)]
    fn load(storage: &dyn Storage, now: u64, rule: &SpecialRule) -> LimitUsage {
        let mut count = COUNTS.may_load(storage, &rule.name).unwrap_or_default();
        if advance_period(&mut count.people_since, YEAR, now) {
            count.used.admitted = 0;
            count.used.removed = 0;
        }
        if advance_period(&mut count.spent_since, payment_period(rule), now) {
            count.used.spent = Uint256::zero();
        }
        count
    }
}

fn payment_period(rule: &SpecialRule) -> Seconds {
    let limits = rule.payment_limits();
    limits.map_or(YEAR, |(_, total)| total.period)
}

/// Returns 0 for a limit that has never been used.
const fn end_of_period(since: u64, period: Seconds) -> u64 {
    if since == 0 { 0 } else { period.after(since) }
}

/// Moves `since` to the start of the period that contains `now`. Returns whether that is a new period.
fn advance_period(since: &mut u64, period: Seconds, now: u64) -> bool {
    let is_over = *since > 0 && period.after(*since) <= now;
    if is_over {
        let elapsed = now.saturating_sub(*since).checked_rem(period.0);
        *since = now.saturating_sub(elapsed.unwrap_or_default());
    }
    is_over
}

/// Counts a decision that is being executed.
pub(crate) fn record_usage(
    storage: &mut dyn Storage,
    now: u64,
    rule: &SpecialRule,
    actions: &[Action],
) {
    let mut count = LimitUsage::load(storage, now, rule);
    count.used.add(actions);
    if count.people_since == 0 && count.used.waits() {
        count.people_since = now;
    }
    if count.spent_since == 0 && !count.used.spent.is_zero() {
        count.spent_since = now;
    }
    COUNTS.save(storage, &rule.name, &count);
}

/// Returns the state of the office that a rule names.
#[inline(never)]
pub(crate) fn office_view(storage: &dyn Storage, now: u64, rule: &SpecialRule) -> OfficeView {
    let count = LimitUsage::load(storage, now, rule);
    let (_, charter) = charter_in_force(storage);
    let mut view = OfficeView::default();
    view.rule.clone_from(&rule.name);
    view.office = rule.office.clone().unwrap_or_default();
    if let Some(role) = charter.spec().role(&view.office) {
        let chosen = Roster::load(storage, Some(&role.name)).count_chosen_by_members(now);
        view.chosen = u32::try_from(chosen).unwrap_or_default();
        view.places = role.places;
    }
    view.can_act = view.chosen > view.places / 2;
    view.used = count.used;
    view.people_until = end_of_period(count.people_since, YEAR);
    view.spent_until = end_of_period(count.spent_since, payment_period(rule));
    view
}

/// Query: returns the state of each rule that names an office.
pub(crate) fn office_views(
    storage: &dyn Storage,
    now: u64,
) -> Result<Vec<OfficeView>, ContractError> {
    let mut views = Vec::new();
    for rule in &rules_store::load(storage)?.rules {
        if rule.office.is_some() {
            views.push(office_view(storage, now, rule));
        }
    }
    Ok(views)
}
