//! An office's remaining powers under each of its rules.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::charter::ElectorateKind;
use folkmoot_api::special_rules::{OfficeView, SpecialRule, Topic, Usage};
use folkmoot_journal::{Group, Proposal};
use folkmoot_words::{Words, say};

use super::routes::{Left, OfficePowers, Offices};
use crate::base::context::Context;
use crate::base::error::Error;

/// Returns the role whose holders decide a proposal, unless the members do.
pub fn office_of(proposal: &Proposal) -> Option<&str> {
    match &proposal.view.electorate_kind {
        ElectorateKind::Role(role) => Some(role),
        _ => None,
    }
}

/// Whether an office's proposal can no longer take effect, so that nobody should be asked to vote on it.
pub fn is_outdated(proposal: &Proposal) -> bool {
    proposal.mirrors().is_none() && proposal.applied_rule().is_some_and(|rule| rule.is_outdated)
}

/// Returns the proposals that can still take effect. An outdated one stays unfinished until it expires.
pub fn pending(group: &Group) -> impl DoubleEndedIterator<Item = &Proposal> {
    group.unfinished().filter(|proposal| !is_outdated(proposal))
}

/// Pairs each rule that names an office with the office's state under it.
pub fn all(group: &Group) -> impl Iterator<Item = (&SpecialRule, &OfficeView)> {
    let rules = group.special_rules();
    let offices = group.offices().iter();
    offices.filter_map(move |office| Some((rules.rule(&office.rule)?, office)))
}

/// Returns the rules that cover these kinds of action, whatever the amounts. Smaller offices come first, then lower
/// limits, and then rules for fewer matters, such as "Any two directors".
pub(super) fn for_actions<'g>(
    group: &'g Group,
    actions: &[Action],
) -> Vec<(&'g SpecialRule, &'g OfficeView)> {
    let mut found: Vec<_> = all(group)
        .filter(|(rule, _)| rule.has_topics_of(actions))
        .collect();
    found.sort_by_key(|(rule, office)| {
        let limit = rule.payment_limits().map(|(each, _)| each.amount);
        (office.places, limit, rule.topics.len())
    });
    found
}

/// Whether one of an office's rules covers these actions, within its limits of today.
pub(crate) fn can_decide(cx: Context<'_>, group: &Group, actions: &[Action]) -> bool {
    let mut rules = for_actions(group, actions).into_iter();
    rules.any(|(rule, office)| obstacle(cx, group, rule, office, actions).is_none())
}

/// Counts unfinished proposals too. Otherwise two could each fit a limit, and the second would fail after its vote.
pub fn left(group: &Group, rule: &SpecialRule, office: &OfficeView) -> Left {
    let mut used = office.used;
    for proposal in group.unfinished() {
        let is_under_rule = proposal.applied_rule().is_some_and(|applied| {
            !applied.is_outdated && applied.chosen.as_ref() == Some(&rule.name)
        });
        if is_under_rule {
            used.add(&proposal.content.actions);
        }
    }
    let people = |used: u32| rule.people_per_year.saturating_sub(used);
    let removes = rule.has(&Topic::Suspend) || rule.has(&Topic::Expel);
    Left {
        money: rule.payment_limits().map(|(each, total)| {
            Coin::new(total.amount.amount.saturating_sub(used.spent), &each.denom)
        }),
        money_until: (!office.used.spent.is_zero()).then_some(office.spent_until),
        admissions: rule.has(&Topic::Admit).then(|| people(used.admitted)),
        removals: removes.then(|| people(used.removed)),
        people_until: office.used.waits().then_some(office.people_until),
    }
}

/// Explains why an office can decide nothing at present.
pub fn inability(words: &Words, office: &OfficeView) -> Option<String> {
    (!office.can_act).then(|| {
        say!(
            words,
            "board-cannot-act",
            office = words.preset_label(&office.office),
            chosen = office.chosen,
            places = office.places
        )
    })
}

/// Explains which limit keeps an office from deciding actions that its rule covers.
pub(super) fn obstacle(
    cx: Context<'_>,
    group: &Group,
    rule: &SpecialRule,
    office: &OfficeView,
    actions: &[Action],
) -> Option<String> {
    let words = cx.words;
    let wanted = Usage::of(actions);
    let left = left(group, rule, office);
    let money = |limit: &Coin| (wanted.spent > limit.amount).then(|| words.money(limit));
    let people = |limit: u32, count: u32| (count > limit).then(|| limit.to_string());
    let each = rule.payment_limits().and_then(|(each, _)| money(each));
    let admissions = left
        .admissions
        .and_then(|limit| people(limit, wanted.admitted));
    let removals = left
        .removals
        .and_then(|limit| people(limit, wanted.removed));
    let exceeded = [
        ("board-above-each", each),
        ("board-above-total", left.money.as_ref().and_then(money)),
        ("board-above-admissions", admissions),
        ("board-above-removals", removals),
    ];
    for (key, limit) in exceeded {
        if let Some(limit) = limit {
            let name = words.preset_label(&office.office);
            return Some(say!(words, key, office = name, limit = limit));
        }
    }
    inability(words, office)
}

/// Anybody who can read a group's rules can read this.
pub fn list(cx: Context<'_>, address: &str) -> Result<Offices, Error> {
    cx.require_covered(address)?;
    let group = cx.group(address)?;
    let offices = all(group).map(|(rule, office)| OfficePowers {
        rule: rule.clone(),
        holders: group.holders_of(&office.office, cx.now()),
        can_act: office.can_act,
        left: left(group, rule, office),
    });
    Ok(Offices {
        offices: offices.collect(),
    })
}
