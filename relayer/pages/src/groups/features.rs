//! The features that a group can start from its About tab. Other pages show a feature only once it is in use.

use folkmoot_api::charter::Delegating;
use folkmoot_journal::Group;
use folkmoot_services::books::accounts::{Fund, unused_funds};
use folkmoot_services::{committees, ventures};

use crate::describe::offers::can_work;
use crate::elections::setup::uses_elections;
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::rules::{keys, updates};
use crate::ui::{Buttons, ProposalCard, Text};
use crate::ventures::other_site::PASTE_PATH;
use crate::ventures::overview::plan_link;

/// The end of the message `feature-…` that describes a feature, and the link that starts it.
type Feature = (&'static str, Option<Text>);

pub(super) async fn unused(
    req: &RequestContext,
    group: &Group,
) -> Result<Vec<ProposalCard>, Refusal> {
    if !req.is_open_to_proposals(group) || !req.belongs_to(group) || group.remote().is_some() {
        return Ok(Vec::new());
    }
    let mut features = Vec::new();
    let has_own_account = req.books_denom(group).is_some()
        && group.budget().is_none()
        && group.joint_books().is_none();
    if has_own_account {
        for fund in unused_funds(req.services(), group).await? {
            let capital = paths::below(group.address(), "dues/capital");
            features.push(match fund {
                Fund::Dues => ("dues", req.page_link(group, "dues")),
                Fund::Capital => ("capital", Some(req.link("page-capital", capital))),
            });
        }
    }
    features.extend(among_members(req, group));
    features.extend(with_other_groups(req, group));
    let cards = features.into_iter().filter_map(|(name, link)| {
        Some(ProposalCard {
            details: vec![req.words.term("feature", name)],
            ..ProposalCard::new(link?.into())
        })
    });
    Ok(cards.collect())
}

fn among_members(req: &RequestContext, group: &Group) -> Vec<Feature> {
    let about = &group.state.about;
    let mut features = Vec::new();
    if about.roles.is_empty() {
        features.push(("roles", req.page_link(group, "roles")));
    }
    if can_work(req, group, "election") && !uses_elections(group) {
        features.push(("elections", req.page_link(group, "elections")));
    }
    if about.charter.charter.delegation != Delegating::Nowhere && about.delegations.is_empty() {
        features.push(("delegations", req.page_link(group, "delegations")));
    }
    if group.meeting_rules().is_none() {
        features.push(("meeting-rules", req.offer(group, "meeting-rules", &[])));
    }
    let is_committee = committees::parent_of(&req.chain, group).is_some();
    if !is_committee && committees::of(&req.chain, group).next().is_none() {
        features.push(("committee", req.offer(group, "committee", &[])));
    }
    features
}

fn with_other_groups(req: &RequestContext, group: &Group) -> Vec<Feature> {
    let plan = |key: &str, path: &str| plan_link(req, group, key, path);
    let mut features = Vec::new();
    if group.budget().is_none() {
        features.push(("venture", plan("forming-start", "/ventures/new")));
    }
    features.push(("oversight", plan("oversight-start", paths::NEW_OVERSIGHT)));
    if ventures::can_pair(req.services()) {
        features.push(("pairing", plan("pairing-paste", PASTE_PATH)));
    }
    let hub = req.site.commons();
    if hub.is_some_and(|hub| hub.cooperative_of(group.address()).is_some()) {
        let help = req.link("submit-mutual_aid_requested", "/commons/aid#new".to_owned());
        features.push(("aid", Some(help)));
        for name in ["labour", "investments"] {
            let link = Text::link(req.words.term("page", name), format!("/commons/{name}"));
            features.push((name, Some(link)));
        }
    }
    features
}

/// Links to what few groups need.
pub(super) async fn advanced(req: &RequestContext, group: &Group) -> Buttons {
    let mut kinds = vec!["charter", "admit-group", "join", "subgroup"];
    // This form asks for a wallet's address. Other groups add people by inviting them.
    if req.uses_coins(group) {
        kinds.push("admit");
    }
    // A contract that is too old for plans starts oversight with a proposal on each side.
    if ventures::check_ready(group).is_err() {
        kinds.extend(["appoint-house", "become-house"]);
    }
    if keys::are_of_interest(req, group) {
        kinds.push(keys::KIND);
    }
    if req.belongs_to(group) && updates::runs_other_code(req).await {
        kinds.extend(["upgrade", "call"]);
    }
    let forms = kinds
        .into_iter()
        .filter_map(|kind| req.offer(group, kind, &[]));
    let forms = forms.chain(crate::federation::forms::conversion_link(req, group));
    Buttons::new(req.page_link(group, "health").into_iter().chain(forms))
}
