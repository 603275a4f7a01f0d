//! Reads the form that earlier releases had for one voting rule. No page offers it, but programs still post it.

use folkmoot_api::action::Action;
use folkmoot_api::charter::{Round, UPSTREAM};
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use folkmoot_presets::{Adjustment, deciding};
use folkmoot_rules::{Preset, Ratio, Rule, Seconds};
use folkmoot_services::rules::{JointRule, ordinary_rule};
use folkmoot_services::ventures::voting_time;
use folkmoot_words::{Words, say};

use super::charter::amended;
use crate::request::RequestContext;
use crate::ui::{Form, Layout};

/// One of a charter's procedures, or its rule for voting in joint groups.
struct Target<'g> {
    /// The index of the procedure. `None` stands for the rule in joint groups.
    place: Option<usize>,
    name: &'g str,
    title: String,
    round: &'g Round,
}

fn targets<'g>(req: &RequestContext, group: &'g Group) -> Vec<Target<'g>> {
    let charter = &group.state.about.charter.charter;
    let procedures = charter.procedures.iter().enumerate();
    let procedures = procedures.filter_map(|(place, one)| {
        Some(Target {
            place: Some(place),
            name: &one.name,
            title: req.words.procedure_heading(place + 1, one),
            round: one.round()?,
        })
    });
    let upstream = Target {
        place: None,
        name: UPSTREAM,
        title: req.t("upstream"),
        round: &charter.upstream.round,
    };
    procedures.chain([upstream]).collect()
}

/// Returns the name of the procedure that the request is about. By default that is the last, which covers most proposals.
fn chosen<'a>(req: &'a RequestContext, group: &'a Group) -> &'a str {
    let last = group.state.about.charter.charter.procedures.last();
    let named = [req.form_value("procedure"), req.query_param("procedure")];
    let named = named.into_iter().find(|name| !name.is_empty());
    named.unwrap_or(last.map_or(UPSTREAM, |last| &last.name))
}

/// Whether the request posts this form, and not one of the editor's.
pub(crate) fn is_posted(req: &RequestContext) -> bool {
    !req.posted.is_empty() && !req.posted.contains_key(super::editor::FIELD)
}

/// Returns the usual title of a proposal that changes the chosen procedure.
pub(crate) fn title(req: &RequestContext, group: &Group) -> String {
    if !is_posted(req) {
        return super::editor::title(req, group);
    }
    let words = Words {
        isolates: false,
        ..req.words.clone()
    };
    let mut procedures = (1..).zip(&group.state.about.charter.charter.procedures);
    let found = procedures.find(|(_, one)| one.name == chosen(req, group));
    let topic = found.map_or_else(
        || req.t("upstream"),
        |(number, one)| words.procedure_heading(number, one),
    );
    let title = say!(words, "rule-title", topic = topic);
    if title.len() <= MAX_TITLE {
        title
    } else {
        req.t("propose-rule")
    }
}

pub(crate) fn change(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let req = form.req;
    form.preset("procedure", chosen(req, group));
    let options = targets(req, group).into_iter().map(|target| {
        let (name, title) = (target.name.to_owned(), target.title.clone());
        (target, name, title)
    });
    let target = form.choice("procedure", options)?;
    form.lay_out(Layout::Hidden);
    let ordinary =
        ordinary_rule(&group.state.about.charter.charter).filter(|_| target.place.is_none());
    let procedures = &group.state.about.charter.charter.procedures;
    let relaying = match target.place.and_then(|place| procedures.get(place)) {
        Some(procedure) if procedure.electorate.is_office() => Seconds::ZERO,
        _ => voting_time::relaying(&req.chain, group),
    };
    let adjustment =
        form.optional(|form| Some(sentences(form, target.round, ordinary, relaying)))?;
    let follows_ordinary = form.raw("rule") == JointRule::Ordinary.as_str();
    let version = group.state.about.charter.version.to_string();
    let seen = form.hidden_field("rules-version", &version);
    if !seen.is_empty() && seen != version {
        let now = req.words.rule(&target.round.rule);
        form.add_error("rule", format!("{} {now}", req.t("fault-rules-changed")));
    }
    amended(group, |charter| {
        adjustment.apply(match target.place {
            None => &mut charter.upstream.round,
            Some(place) => deciding(charter.procedures.get_mut(place)?)?,
        });
        // A period for resolving blocks would exceed the time that the group has promised its joint groups.
        if follows_ordinary && target.round.resolving.is_none() {
            charter.upstream.round.resolving = None;
        }
        Some(())
    })
}

/// Returns the chosen rule, if it differs from the saved one. The form for joint decisions also offers the `ordinary` rule.
fn choose_rule(form: &mut Form<'_>, saved: &Round, ordinary: Option<Rule>) -> Option<Rule> {
    let req = form.req;
    let is_saved = |rule: Option<Rule>| {
        let mut changed = saved.clone();
        Adjustment {
            rule,
            ..Adjustment::default()
        }
        .apply(&mut changed);
        changed.rule == saved.rule
    };
    let named =
        |rule: Rule, name: &str| (Some(rule), name.to_owned(), req.words.term("rule", name));
    let mut options: Vec<_> = ordinary
        .map(|rule| named(rule, JointRule::Ordinary.as_str()))
        .into_iter()
        .collect();
    options.extend(Preset::ALL.map(|preset| named(preset.rule(), preset.as_str())));
    match options.iter().find(|(rule, ..)| is_saved(*rule)) {
        Some((_, name, _)) => form.preset("rule", name),
        None => options.insert(0, (None, String::new(), req.t("rule-unchanged"))),
    }
    let chosen = form.choice("rule", options);
    if ordinary.is_some() {
        form.describe_as("joint-rule");
        form.in_sentence("joint-rule");
    } else {
        form.in_sentence("rule");
    }
    chosen.filter(|rule| !is_saved(*rule)).flatten()
}

/// The form shows whole percentages and days. A value that the member leaves alone keeps its exact setting.
fn sentences(
    form: &mut Form<'_>,
    saved: &Round,
    ordinary: Option<Rule>,
    relaying: Seconds,
) -> Adjustment {
    let rule = choose_rule(form, saved, ordinary);

    let quorum = match saved.rule {
        Rule::Threshold(rule) => Some(rule.quorum),
        Rule::Consent(rule) => rule.quorum,
    };
    let percent = quorum.map(percent).filter(|percent| *percent > 0);
    form.preset("quorum", percent.map_or(String::new(), |it| it.to_string()));
    let quorum = form.number("quorum", 1..=100);
    form.in_sentence("quorum");

    let day = Seconds::days(1).0;
    let (sentence, shown, added) = match voting_time::for_members(saved.period, relaying) {
        Some(period) => ("members-period", period, relaying),
        None => ("period", saved.period, Seconds::ZERO),
    };
    let days = shown.0.div_ceil(day);
    form.preset("period", days);
    let period = form.days("period");
    form.in_sentence(sentence);
    Adjustment {
        rule,
        quorum: (quorum.filter(|quorum| Some(*quorum) != percent))
            .and_then(|quorum| Ratio::new(quorum, 100).ok()),
        period: period
            .filter(|period| period.0 != days * day)
            .map(|period| period.saturating_add(added)),
    }
}

/// Rounds down.
fn percent(ratio: Ratio) -> u64 {
    let percent = u128::from(ratio.numerator()) * 100 / u128::from(ratio.denominator());
    percent.try_into().unwrap_or(100)
}
