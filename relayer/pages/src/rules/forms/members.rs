//! The forms for the rules under which the members vote.

use folkmoot_api::action::ActionKind;
use folkmoot_api::charter::{Covers, Procedure, Proposers, Round};
use folkmoot_api::limits::MAX_NAME;
use folkmoot_api::msg::Standing;
use folkmoot_api::special_rules::{MIN_QUORUM_CAP, SpecialRule, Topic};
use folkmoot_rules::{Fallback, Seconds};
use folkmoot_services::rules::{Edit, Matter, ProcedureEdit};
use folkmoot_services::ventures::voting_time;
use folkmoot_words::say;

use super::draft::Draft;
use super::fields::{amount, count, days, needed_if};
use super::vote::{self, MAX_DAYS, Voters};
use crate::ui::Form;

pub(super) const MAX_MEMBERS: u32 = 1_000_000;

const TOPICS: [(Topic, &str); 5] = [
    (Topic::Admit, "admit"),
    (Topic::Suspend, "suspend"),
    (Topic::Expel, "expel"),
    (Topic::Elect, "elect"),
    (Topic::Recall, "recall"),
];
const KINDS: [ActionKind; 6] = [
    ActionKind::Statement,
    ActionKind::Documents,
    ActionKind::AmendCharter,
    ActionKind::Links,
    ActionKind::Subgroups,
    ActionKind::Spend,
];

/// The decisions that a new rule covers.
#[derive(PartialEq)]
enum Scope {
    Matter(Matter),
    LargePayments,
    /// The proposals whose proposers choose it.
    Chosen,
}

pub(crate) fn new_rule(form: &mut Form<'_>, draft: &Draft<'_>) -> Option<Vec<Edit>> {
    let words = &form.req.words;
    let scope = scope(form);
    let limit = needed_if(
        form,
        scope == Some(Scope::LargePayments),
        "rule-above",
        |form, name| amount(form, name, None, &draft.denom),
    );
    let name = needed_if(
        form,
        scope == Some(Scope::Chosen),
        "rule-name",
        |form, name| form.line(name, MAX_NAME),
    );
    form.mark_public("public-field");
    if let Some(name) = name.as_ref().filter(|name| draft.rules.has_rule(name)) {
        form.add_error(
            "rule-name",
            say!(words, "fault-rule-name-taken", name = words.quoted(name)),
        );
    }
    let mut usual = draft.rules.charter.procedures.last()?.round()?.clone();
    usual
        .resolving
        .take_if(|resolving| resolving.fallback == Fallback::Escalate);
    let (round, cap) = members_vote(form, draft, &usual)?;
    let edit = match scope? {
        Scope::Matter(matter) => Edit::Vote { matter, round },
        Scope::LargePayments => Edit::Vote {
            matter: Matter::PaymentsAbove(limit?),
            round,
        },
        Scope::Chosen => Edit::SpecialRule(SpecialRule::for_members(name?, Vec::new(), round)),
    };
    Some(vec![edit, cap])
}

pub(crate) fn special_rule(
    form: &mut Form<'_>,
    draft: &Draft<'_>,
    old: &SpecialRule,
) -> Option<Vec<Edit>> {
    let (round, cap) = members_vote(form, draft, &old.round)?;
    let mut rule = old.clone();
    rule.round = round;
    Some(vec![Edit::SpecialRule(rule), cap])
}

pub(crate) fn joint_vote(form: &mut Form<'_>, draft: &Draft<'_>) -> Option<Vec<Edit>> {
    // Resolving blocks would take more time than the group has promised its joint groups.
    let old = &draft.rules.charter.upstream.round;
    if old.resolving.is_none() {
        form.preset("rule-consent-days", 0);
    }
    let (round, cap) = members_vote(form, draft, old)?;
    Some(vec![Edit::JointVote(round), cap])
}

pub(crate) fn procedure(
    form: &mut Form<'_>,
    draft: &Draft<'_>,
    old: &Procedure,
) -> Option<Vec<Edit>> {
    let above = match &old.covers {
        Covers::SpendsAbove(limits) if limits.len() == 1 => {
            amount(form, "rule-above", limits.first(), &draft.denom)
        }
        _ => None,
    };
    let mut voters = voters(form, draft);
    if old.electorate.is_office() {
        voters.relaying = Seconds::ZERO;
    }
    let round = vote::read(form, old.round()?, voters);
    let cap = quorum_cap(form, draft);
    let wait = days(form, "rule-wait", old.delay(), 0..=MAX_DAYS);
    let proposers = proposers(form, draft, &old.proposers);
    let edit = ProcedureEdit {
        name: old.name.clone(),
        round: Some(round?),
        above,
        wait,
        proposers,
    };
    Some(vec![Edit::Procedure(edit), cap])
}

fn scope(form: &mut Form<'_>) -> Option<Scope> {
    let words = &form.req.words;
    let mut options = Vec::new();
    for (topic, value) in TOPICS {
        let label = words.topic(&topic);
        options.push((Scope::Matter(Matter::Topic(topic)), value, label));
    }
    for kind in KINDS {
        options.push((
            Scope::Matter(Matter::Kind(kind)),
            kind.as_str(),
            words.term("kind", kind.as_str()),
        ));
    }
    options.push((
        Scope::LargePayments,
        "large-payments",
        say!(words, "matter-large-payments"),
    ));
    options.push((Scope::Chosen, "chosen", say!(words, "matter-chosen")));
    let options = options
        .into_iter()
        .map(|(scope, value, label)| (scope, value.to_owned(), words.capitalised(&label)));
    form.choice("rule-matter", options)
}

fn voters(form: &Form<'_>, draft: &Draft<'_>) -> Voters {
    let relaying = draft
        .group
        .map(|group| voting_time::relaying(&form.req.chain, group));
    Voters {
        are_weighted: !draft.has_equal_votes(),
        relaying: relaying.unwrap_or(Seconds::ZERO),
    }
}

fn members_vote(form: &mut Form<'_>, draft: &Draft<'_>, old: &Round) -> Option<(Round, Edit)> {
    let voters = voters(form, draft);
    let round = vote::read(form, old, voters);
    let cap = quorum_cap(form, draft);
    Some((round?, cap))
}

fn quorum_cap(form: &mut Form<'_>, draft: &Draft<'_>) -> Edit {
    let old = draft.rules.special.quorum_cap;
    if !draft.has_equal_votes() {
        return Edit::QuorumCap(old);
    }
    Edit::QuorumCap(
        form.optional(|form| count(form, "rule-quorum-cap", old, MIN_QUORUM_CAP..=MAX_MEMBERS)),
    )
}

fn proposers(form: &mut Form<'_>, draft: &Draft<'_>, old: &Proposers) -> Option<Proposers> {
    let words = &form.req.words;
    let named =
        |who: Proposers, word: &str| (who, word.to_owned(), words.term("rule-proposers", word));
    let mut options = vec![
        named(Proposers::CoreSeats, "voters"),
        named(Proposers::Standing(Standing::Observer), "all"),
    ];
    for role in &draft.rules.charter.roles {
        let label = words.capitalised(&words.preset_label(&role.name));
        options.push((
            Proposers::Role(role.name.clone()),
            format!("role:{}", role.name),
            label,
        ));
    }
    if options.iter().all(|(who, ..)| who != old) {
        options.push(named(old.clone(), "same"));
    }
    let (_, current, _) = options.iter().find(|(who, ..)| who == old)?;
    form.preset("rule-proposers", current);
    form.choice("rule-proposers", options)
}
