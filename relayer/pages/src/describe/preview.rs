//! A proposal that hasn't been opened yet, with the procedure that would decide it.

use askama::Template;
use folkmoot_api::action::{Action, Bill};
use folkmoot_api::msg::ProposalSpec;
use folkmoot_journal::{Group, reveal_proposal};
use folkmoot_protocol::procedure::effective_procedure;
use folkmoot_services::meetings::can_rescind;
use folkmoot_services::ventures::PlannedPartner;
use folkmoot_words::Seated;

use super::description::Description;
use super::effects::Effects;
use crate::request::RequestContext;
use crate::ui::Sentence;

#[derive(Template)]
#[template(path = "components/preview.html")]
pub(crate) struct Preview<'a> {
    req: &'a RequestContext,
    title: String,
    description: Description,
    effects: Effects<'a>,
    requirements: Vec<Sentence>,
}

impl askama::filters::HtmlSafe for Preview<'_> {}

impl<'a> Preview<'a> {
    pub(crate) fn new(req: &'a RequestContext, group: &Group, spec: &ProposalSpec) -> Self {
        let (resolver, mut spec) = (req.resolver(), spec.clone());
        reveal_proposal(&mut spec, &resolver);
        let (charter, first) = (&group.state.about.charter.charter, spec.actions.first());
        let procedure = || {
            let bill = Bill::of(&spec.actions).ok()?;
            let (place, one) = charter.procedure_for(first.and_then(Action::kind), &bill)?;
            let one = effective_procedure(charter, one, &spec.actions, &group.state.about.houses);
            Some((req.words.procedure(place + 1, &one, Some(seated(group)))).lines)
        };
        let bylaws = group.bylaws().and_then(|state| state.bylaws.as_ref());
        let bylaws = bylaws
            .map(|bylaws| req.words.bylaws(bylaws))
            .unwrap_or_default();
        let requirements = match first {
            Some(Action::Rescind { proposal })
                if group
                    .proposal(*proposal)
                    .is_some_and(|motion| can_rescind(group, motion)) =>
            {
                vec![req.t("motion-rescind-requirements")]
            }
            Some(Action::Rescind { .. }) => vec![req.t("execution-rescind")],
            Some(Action::AmendMotion { .. }) => vec![req.t("amendment-requirements")],
            Some(Action::Elect(_)) => bylaws,
            _ => [procedure().unwrap_or_default(), bylaws].concat(),
        };
        Self {
            req,
            title: req.words.foreign(&req.draft_title(&spec)),
            description: Description::quoted(req, &spec.text),
            effects: Effects::proposed(req, group, &spec.actions),
            requirements: requirements
                .into_iter()
                .map(|sentence| Sentence::folded(&req.words, sentence))
                .collect(),
        }
    }

    pub(crate) fn name_partners(&mut self, partners: &[PlannedPartner]) {
        self.effects.name_partners(partners);
    }
}

pub(crate) fn seated(group: &Group) -> Seated {
    let view = &group.state.about.group;
    Seated {
        all: view.electorate,
        groups: view.group_electorate,
    }
}
