//! The form that lets a board or an officer decide some matters, within limits.

use cosmwasm_std::Coin;
use folkmoot_api::books::is_booked;
use folkmoot_api::charter::{Allowance, Role, Round};
use folkmoot_api::limits::{MAX_INVITATIONS, MAX_PLACES};
use folkmoot_api::special_rules::{SpecialRule, Topic, is_unlimited_role};
use folkmoot_presets::officers::{BOARD, office};
use folkmoot_rules::{Rule, Seconds};
use folkmoot_services::deciding::any_two;
use folkmoot_services::rules::{AnyTwo, Edit, Rulebook, suggested_people_per_year};
use folkmoot_words::say;

use super::draft::Draft;
use super::fields::{amount, count, days, needed_if, option};
use super::vote::{self, MAX_DAYS, Voters};
use crate::ui::Form;

const USUAL_PLACES: u32 = 3;
const USUAL_VOTING: Seconds = Seconds::days(3);
const USUAL_BUDGET_PERIOD: Seconds = Seconds::days(30);
const NEW_BOARD: &str = "new-board";
const PAY_BY: &str = "rule-pay-by";

/// One checkbox. Payments need amounts, and the chosen officers form one topic.
#[derive(PartialEq)]
enum Power {
    Pay,
    Officer(String),
    Topic(Topic),
}

pub(crate) fn read(
    form: &mut Form<'_>,
    draft: &Draft<'_>,
    old: Option<&SpecialRule>,
) -> Option<Vec<Edit>> {
    let mut edits = Vec::new();
    let role = match old {
        Some(old) => old.office.clone(),
        None => choose_office(form, draft, &mut edits),
    };
    let powers = powers(form, draft, old);
    if powers.is_empty() {
        form.add_error("rule-powers", form.req.t("fault-no-powers"));
    }
    let pay = payments(form, draft, old, powers.contains(&Power::Pay));
    let was_any_two = old.is_some_and(|old| any_two::is_used(&draft.rules.charter, old));
    let is_any_two = is_any_two(form, draft, was_any_two) && pay.is_some();
    let mut topics = other_topics(powers);
    let people = people_per_year(form, draft, old, &topics);
    let mut shown = Round::new(Rule::majority(), USUAL_VOTING);
    match old {
        Some(old) if was_any_two => shown.period = old.round.period,
        Some(old) => shown.clone_from(&old.round),
        None => {}
    }
    let voters = Voters {
        are_weighted: false,
        relaying: Seconds::ZERO,
    };
    let round = vote::read(form, &shown, voters);
    form.describe_as("rule-office-quorum");
    let (role, round) = (role?, round?);
    let mut name = old.map_or_else(|| draft.rules.free_name(&role), |old| old.name.clone());
    match pay {
        Some(Topic::Pay { each, total }) if is_any_two => {
            let (rules, _) = draft.rules.edited(&edits);
            check_any_two(form, &rules, &role, is_booked(&each));
            // An office's use of its limits is counted by name, so a rule that is split keeps its name.
            let mut own_name = second_name(&rules, &role, &name);
            if was_any_two || topics.is_empty() {
                std::mem::swap(&mut name, &mut own_name);
            }
            edits.push(Edit::AnyTwo(AnyTwo {
                name: own_name,
                office: role.clone(),
                each,
                total,
                period: round.period,
            }));
        }
        Some(pay) => topics.insert(0, pay),
        None => {}
    }
    if !topics.is_empty() {
        let rule = SpecialRule::for_office(name, role, topics, round);
        edits.push(Edit::SpecialRule(rule.with_people_per_year(people)));
    }
    Some(edits)
}

/// Returns the topics besides payments.
fn other_topics(powers: Vec<Power>) -> Vec<Topic> {
    let mut topics = Vec::new();
    let mut officers = Vec::new();
    for power in powers {
        match power {
            Power::Topic(topic) => topics.push(topic),
            Power::Officer(role) => officers.push(role),
            Power::Pay => {}
        }
    }
    if !officers.is_empty() {
        topics.push(Topic::Officers(officers));
    }
    topics
}

/// Returns 0 unless a topic is about membership.
fn people_per_year(
    form: &mut Form<'_>,
    draft: &Draft<'_>,
    old: Option<&SpecialRule>,
    topics: &[Topic],
) -> u32 {
    let has_people = topics
        .iter()
        .any(|topic| matches!(topic, Topic::Admit | Topic::Suspend | Topic::Expel));
    let shown = old
        .map(|old| old.people_per_year)
        .filter(|people| *people > 0)
        .unwrap_or_else(|| suggested_people_per_year(&draft.rules, draft.voter_count()));
    let people = needed_if(form, has_people, "rule-people", |form, name| {
        count(form, name, Some(shown), 1..=MAX_INVITATIONS)
    });
    people.unwrap_or_default()
}

/// Asks who approves a payment, if the group can have "Any two directors".
fn is_any_two(form: &mut Form<'_>, draft: &Draft<'_>, was_any_two: bool) -> bool {
    let has_books = is_booked(&Coin::new(0_u8, &draft.denom));
    if !was_any_two && (draft.needs_update() || !has_books) {
        return false;
    }
    option(form, PAY_BY, was_any_two, &[(false, "vote"), (true, "two")]).unwrap_or(was_any_two)
}

fn check_any_two(form: &mut Form<'_>, rules: &Rulebook, office: &str, pays_from_books: bool) {
    let words = &form.req.words;
    let places = rules.charter.role(office).map_or(0, |role| role.places);
    if places < 2 {
        let office = words.quoted_name(office);
        form.add_error(PAY_BY, say!(words, "fault-any-two-places", office = office));
    } else if !pays_from_books {
        form.add_error(PAY_BY, say!(words, "fault-any-two-coins"));
    }
}

/// Returns a free name for an office's rule, when the same form also saves the rule `first`.
fn second_name(rules: &Rulebook, office: &str, first: &str) -> String {
    let mut names = (2..u32::MAX).map(|number| format!("{office} {number}"));
    let free = names.find(|name| name != first && !rules.has_rule(name));
    free.unwrap_or_default()
}

/// Returns the role's name. Choosing a new board adds the edit that creates it.
fn choose_office(form: &mut Form<'_>, draft: &Draft<'_>, edits: &mut Vec<Edit>) -> Option<String> {
    let words = &form.req.words;
    let charter = &draft.rules.charter;
    let mut options = Vec::new();
    for role in charter
        .roles
        .iter()
        .filter(|role| !is_unlimited_role(charter, &role.name))
    {
        let label = words.capitalised(&words.preset_label(&role.name));
        options.push((role.name.clone(), role.name.clone(), label));
    }
    if charter.role(BOARD).is_some() {
        form.preset("rule-office", BOARD);
        return form.choice("rule-office", options);
    }
    options.insert(
        0,
        (
            BOARD.to_owned(),
            NEW_BOARD.to_owned(),
            say!(words, "rule-new-board"),
        ),
    );
    form.preset("rule-office", NEW_BOARD);
    let chosen = form.choice("rule-office", options);
    let places = needed_if(
        form,
        chosen.as_deref() == Some(BOARD),
        "rule-board-places",
        |form, name| count(form, name, Some(USUAL_PLACES), 1..=MAX_PLACES),
    );
    if let Some(places) = places {
        let role = Role {
            places,
            ..office(BOARD)
        };
        edits.push(Edit::Role {
            role,
            holdover: true,
        });
    }
    chosen
}

fn powers(form: &mut Form<'_>, draft: &Draft<'_>, old: Option<&SpecialRule>) -> Vec<Power> {
    let req = form.req;
    let words = &req.words;
    let held = old.map_or(&[][..], |old| &old.topics);
    let pays = old.is_some_and(|old| old.payment_limits().is_some());
    let mut options = vec![(
        Power::Pay,
        "pay".to_owned(),
        say!(words, "matter-pay"),
        pays,
    )];
    let mut topics = vec![(Topic::Statement, "statement")];
    if draft.has_equal_votes() {
        topics.extend([
            (Topic::Admit, "admit"),
            (Topic::Suspend, "suspend"),
            (Topic::Expel, "expel"),
        ]);
    }
    topics.push((Topic::Vacancies, "vacancies"));
    for (topic, value) in topics {
        let label = words.topic(&topic);
        let is_held = held.contains(&topic);
        options.push((Power::Topic(topic), value.to_owned(), label, is_held));
    }
    let rules = &draft.rules;
    for Role { name, .. } in &rules.charter.roles {
        if name == BOARD || rules.special.is_office(name) || is_unlimited_role(&rules.charter, name)
        {
            continue;
        }
        let label = words.topic(&Topic::Officers(vec![name.clone()]));
        let is_held = held
            .iter()
            .any(|topic| matches!(topic, Topic::Officers(roles) if roles.contains(name)));
        options.push((
            Power::Officer(name.clone()),
            format!("officer-{name}"),
            label,
            is_held,
        ));
    }
    for link in draft
        .group
        .iter()
        .flat_map(|group| &group.state.about.uplinks)
    {
        let topic = Topic::JointVote(link.group.clone());
        let label = say!(
            words,
            "matter-joint-vote",
            group = req.group_link(&link.group).text
        );
        let is_held = held.contains(&topic);
        options.push((
            Power::Topic(topic),
            format!("joint-{}", link.group),
            label,
            is_held,
        ));
    }
    form.checkboxes("rule-powers", options)
}

fn payments(
    form: &mut Form<'_>,
    draft: &Draft<'_>,
    old: Option<&SpecialRule>,
    applies: bool,
) -> Option<Topic> {
    let words = &form.req.words;
    let (old_each, old_total) = old.and_then(SpecialRule::payment_limits).unzip();
    let each = needed_if(form, applies, "rule-pay-each", |form, name| {
        amount(form, name, old_each, &draft.denom)
    });
    let total = needed_if(form, applies, "rule-pay-total", |form, name| {
        amount(
            form,
            name,
            old_total.map(|total| &total.amount),
            &draft.denom,
        )
    });
    let old_period = old_total.map_or(USUAL_BUDGET_PERIOD, |total| total.period);
    let period = needed_if(form, applies, "rule-pay-days", |form, name| {
        days(form, name, old_period, 1..=MAX_DAYS)
    });
    let each = each?;
    let total = Allowance {
        amount: total?,
        period: period?,
    };
    if each.amount > total.amount.amount {
        let error = say!(
            words,
            "fault-rule-total",
            each = words.money(&each),
            total = words.money(&total.amount)
        );
        form.add_error("rule-pay-total", error);
    }
    Some(Topic::Pay { each, total })
}
