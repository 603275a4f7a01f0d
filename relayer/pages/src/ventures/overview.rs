//! The section of a group's overview that starts a venture or oversight, and lists the open plans.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::membership::has_partners;
use folkmoot_services::ventures::{self, Progress};

use super::{components, other_site};
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Avatar, Link, ProposalCard};

#[derive(Template)]
#[template(path = "components/collaboration.html")]
pub(crate) struct Collaboration {
    heading: String,
    plans: Vec<ProposalCard>,
    actions: Vec<Link>,
}

impl askama::filters::HtmlSafe for Collaboration {}

impl Collaboration {
    pub(crate) async fn of(req: &RequestContext, group: &Group) -> Result<Self, Refusal> {
        let mut section = Self {
            heading: req.t("forming-together"),
            plans: Vec::new(),
            actions: Vec::new(),
        };
        if req.signed_in().is_none() {
            return Ok(section);
        }
        let address = group.address();
        for plan in ventures::current_plans(req.services()).await? {
            let is_related =
                plan.number_of(address).is_some() || plan.venture.as_deref() == Some(address);
            let progress = Progress::of(&plan, &req.chain);
            if is_related && progress.is_open() {
                let link = Link {
                    label: ventures::title(&req.words, &req.chain, &plan),
                    href: components::path(&plan),
                };
                section.plans.push(ProposalCard {
                    avatar: Some(Avatar::group(&plan.name)),
                    details: vec![req.words.term("forming-stage", progress.stage.as_str())],
                    ..ProposalCard::new(link)
                });
            }
        }
        let own = ventures::own_groups(req.services());
        if own.iter().any(|own| own.address() == address) && ventures::check_ready(group).is_ok() {
            let link = |key, path| req.nav_link(key, paths::with(path, &[("group", address)]));
            if has_partners(group) {
                section
                    .actions
                    .push(link("forming-invite", "/ventures/invite"));
            }
            if group.budget().is_none() {
                section.actions.push(link("forming-start", "/ventures/new"));
            }
            section
                .actions
                .push(link("oversight-start", paths::NEW_OVERSIGHT));
            if ventures::can_pair(req.services()) {
                let paste = req.nav_link("pairing-paste", other_site::PASTE_PATH);
                section.actions.push(paste);
            }
        }
        Ok(section)
    }
}
