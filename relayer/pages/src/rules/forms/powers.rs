//! The form that lets a board or an officer decide some matters, within limits.

use folkmoot_api::charter::{Allowance, Role, Round};
use folkmoot_api::limits::{MAX_INVITATIONS, MAX_PLACES};
use folkmoot_api::special_rules::{SpecialRule, Topic, is_unlimited_role};
use folkmoot_presets::officers::{BOARD, office};
use folkmoot_rules::{Rule, Seconds};
use folkmoot_services::rules::{Edit, suggested_people_per_year};
use folkmoot_words::say;

use super::draft::Draft;
use super::fields::{amount, count, days, needed_if};
use super::vote::{self, MAX_DAYS, Voters};
use crate::ui::Form;

const USUAL_PLACES: u32 = 3;
const USUAL_VOTING: Seconds = Seconds::days(3);
const USUAL_BUDGET_PERIOD: Seconds = Seconds::days(30);
const NEW_BOARD: &str = "new-board";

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
    let mut topics: Vec<_> = payments(form, draft, old, powers.contains(&Power::Pay))
        .into_iter()
        .collect();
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
    let has_people = topics
        .iter()
        .any(|topic| matches!(topic, Topic::Admit | Topic::Suspend | Topic::Expel));
    let old_people = old
        .map(|old| old.people_per_year)
        .filter(|people| *people > 0);
    let shown =
        old_people.unwrap_or_else(|| suggested_people_per_year(&draft.rules, draft.members));
    let people = needed_if(form, has_people, "rule-people", |form, name| {
        count(form, name, Some(shown), 1..=MAX_INVITATIONS)
    });
    let usual = Round::new(Rule::majority(), USUAL_VOTING);
    let voters = Voters {
        are_weighted: false,
        relaying: Seconds::ZERO,
    };
    let round = vote::read(form, old.map_or(&usual, |old| &old.round), voters);
    form.describe_as("rule-office-quorum");
    let role = role?;
    let name = old.map_or_else(|| draft.rules.free_name(&role), |old| old.name.clone());
    let rule = SpecialRule::for_office(name, role, topics, round?);
    edits.push(Edit::SpecialRule(
        rule.with_people_per_year(people.unwrap_or_default()),
    ));
    Some(edits)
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
