//! A proposal that hasn't been opened yet, with the procedure that would decide it.

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::msg::ProposalSpec;
use folkmoot_journal::{Group, reveal_proposal};
use folkmoot_services::deciding::any_two;
use folkmoot_services::deciding::prediction::{Vote, predict};
use folkmoot_services::meetings::can_rescind;
use folkmoot_services::ventures::PlannedPartner;
use folkmoot_words::Seated;

use super::deciders;
use super::description::Description;
use super::effects::Effects;
use crate::request::RequestContext;
use crate::ui::{Form, Sentence};

#[derive(Template)]
#[template(path = "components/preview.html")]
pub(crate) struct Preview<'a> {
    req: &'a RequestContext,
    title: String,
    description: Description,
    effects: Effects<'a>,
    /// The actions and the description that a summary replaces.
    full_terms: Option<(Effects<'a>, Description)>,
    requirements: Vec<Sentence>,
    /// Says who decides, and why. It is empty if no special rule matters.
    deciders: Vec<String>,
    other_deciders: Vec<Form<'a>>,
}

impl askama::filters::HtmlSafe for Preview<'_> {}

impl<'a> Preview<'a> {
    pub(crate) fn new(req: &'a RequestContext, group: &Group, spec: &ProposalSpec) -> Self {
        Self::under(req, group, spec, None)
    }

    /// `rule` is the special rule that the proposer has named.
    pub(crate) fn under(
        req: &'a RequestContext,
        group: &Group,
        spec: &ProposalSpec,
        rule: Option<&str>,
    ) -> Self {
        let mut spec = spec.clone();
        reveal_proposal(&mut spec, &req.resolver());
        let vote = predict(group, &spec.actions, rule, req.now());
        let requirements = requirements(req, group, &spec.actions, vote.as_ref());
        let mut description = Description::quoted(req, &spec.text);
        let mut effects = Effects::proposed(req, group, &spec.actions);
        let full_terms = effects
            .summarise()
            .map(|full| (full, description.take_if_long()));
        Self {
            req,
            deciders: vote
                .map(|vote| who_decides(req, group, &vote))
                .unwrap_or_default(),
            other_deciders: Vec::new(),
            title: req.words.foreign(&req.draft_title(&spec)),
            description,
            effects,
            full_terms,
            requirements: requirements
                .into_iter()
                .map(|sentence| Sentence::folded(&req.words, sentence))
                .collect(),
        }
    }

    /// `obstacle` says why no office can decide.
    pub(crate) fn offer_deciders(&mut self, obstacle: Option<String>, buttons: Vec<Form<'a>>) {
        if self.deciders.is_empty() && (obstacle.is_some() || !buttons.is_empty()) {
            self.deciders.push(self.req.t("decides-members"));
        }
        self.deciders.extend(obstacle);
        self.other_deciders = buttons;
    }

    pub(crate) fn name_partners(&mut self, partners: &[PlannedPartner]) {
        self.effects.name_partners(partners);
    }
}

fn requirements(
    req: &RequestContext,
    group: &Group,
    actions: &[Action],
    vote: Option<&Vote>,
) -> Vec<String> {
    let words = &req.words;
    let special = vote.and_then(|vote| group.special_rules().rule(vote.applied.rules.first()?));
    let charter = &group.state.about.charter.charter;
    let is_any_two = special.is_some_and(|rule| any_two::is_used(charter, rule));
    let procedure = match vote {
        Some(vote) if is_any_two => words.any_two_procedure(&vote.procedure),
        Some(vote) => {
            words
                .procedure(1, &vote.procedure, Some(seated(group)))
                .lines
        }
        None => Vec::new(),
    };
    if vote.is_some_and(|vote| vote.applied.office.is_some() || vote.applied.appeal_of.is_some()) {
        return procedure;
    }
    let bylaws = group.bylaws().and_then(|state| state.bylaws.as_ref());
    let bylaws = bylaws
        .map(|bylaws| words.bylaws(bylaws))
        .unwrap_or_default();
    match actions.first() {
        Some(Action::Rescind { proposal })
            if group
                .proposal(*proposal)
                .is_some_and(|motion| can_rescind(group, motion)) =>
        {
            vec![req.t("motion-rescind-requirements")]
        }
        Some(Action::Rescind { .. }) if vote.is_some() => procedure,
        Some(Action::Rescind { .. }) => vec![req.t("execution-rescind")],
        Some(Action::AmendMotion { .. }) => vec![req.t("amendment-requirements")],
        Some(Action::Elect(_)) => bylaws,
        _ => [procedure, bylaws].concat(),
    }
}

fn who_decides(req: &RequestContext, group: &Group, vote: &Vote) -> Vec<String> {
    let applied = &vote.applied;
    if applied.rules.is_empty() && applied.appeal_of.is_none() && !vote.recalls_founding_officer {
        return Vec::new();
    }
    let mut holders = group.holders_of(applied.office.as_deref().unwrap_or_default(), req.now());
    holders.sort_unstable();
    let mut sentences = vec![deciders::sentence(req, group, applied, &holders)];
    sentences.extend(applied.waits.then(|| req.t("appeal-follows")));
    sentences.extend(
        vote.recalls_founding_officer
            .then(|| req.t("decides-probation")),
    );
    sentences
}

pub(crate) fn seated(group: &Group) -> Seated {
    let view = &group.state.about.group;
    Seated {
        all: view.electorate,
        groups: view.group_electorate,
    }
}
