//! The forms that propose to admit or remove a co-op, to admit an officer, or to become a federation.

use folkmoot_api::limits::{MAX_NAME, MAX_WEIGHT};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::books::accounts::Directory;
use folkmoot_services::federation;
use folkmoot_services::federation::routes::{CoopVotes, FederationChange, NewDelegate};
use folkmoot_services::federation::votes;
use folkmoot_services::permissions::{Office, Operation};
use folkmoot_words::say;

use super::{handover, lost_votes, pass_vote};
use crate::error::Refusal;
use crate::meetings::motions::add_meeting_field;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, FormScreen, Page, Text};
use crate::{paths, signing};

/// `name` is the last segment of the form's path.
pub(super) fn link(
    req: &RequestContext,
    group: &Group,
    name: &str,
    query: &[(&str, &str)],
) -> Text {
    let path = paths::below(group.address(), &format!("federation/{name}"));
    Text::link(
        req.words.term("federation-form", name),
        paths::with(&path, query),
    )
}

/// Links to the form that makes a group a federation, or an ordinary group again.
pub(crate) fn conversion_link(req: &RequestContext, group: &Group) -> Option<Text> {
    if !req.services().may(group, Operation::PlanVenture) {
        return None;
    }
    if group.is_federation() {
        return Some(link(req, group, "end", &[]));
    }
    federation::check_can_become(group).ok()?;
    Some(link(req, group, "become", &[]))
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let name = req.segment("id");
    match name {
        "hand-over" => return Box::pin(handover::show(req, group)).await,
        "own-name" => return Box::pin(handover::own_name(req, group)).await,
        "votes" | "listed-votes" => votes::require_proposer(req.services(), group)?,
        _ => req.services().require(group, Operation::PlanVenture)?,
    }
    let mut form = Form::new(req, "review");
    let change = match name {
        "pass-vote" => return pass_vote::show(req, group).await,
        "admit" => delegate(&mut form, None),
        "replace" => {
            let account = account(req)?;
            form.preset(
                "coop-name",
                Directory::new(req.services(), group).plain_name(account),
            );
            delegate(&mut form, Some(account))
        }
        "remove" => Some(FederationChange::RemoveFolded {
            account: account(req)?,
        }),
        "votes" => coop_votes(&mut form, group, account(req)?),
        "listed-votes" => Some(FederationChange::SetVotes(
            votes::listed(req.services(), group).await?,
        )),
        "officer" => officer(&mut form),
        "volunteer" => Some(FederationChange::Volunteer {}),
        "become" => conversion(&mut form, group),
        "end" => Some(FederationChange::BecomeOrdinaryGroup {}),
        _ => return Err(Refusal::missing("no-such-path")),
    };
    if matches!(name, "admit" | "officer" | "remove") {
        form.preset(paths::MEETING, req.query_param(paths::MEETING));
        add_meeting_field(&mut form, group).await;
    }
    let mut page = Page::new(req, req.words.term("federation-form", name));
    let subject = subject(req, group, name, change.as_ref());
    if let Some(outgoing) = account(req).ok().filter(|_| name == "replace") {
        if Office::Any.holders(group, req.now()).contains(&outgoing) {
            page.warning(req.t("federation-replaced-officer"));
        }
        lost_votes::warn(&mut page, group, outgoing);
    }
    if let Some(change) = form.submitted(change) {
        page.attempt(Box::pin(propose(req, group, change)).await);
    }
    FormScreen::new(form)
        .intro(subject)
        .intro([req.words.term("federation-about", name)])
        .intro(req.proposing_note(group))
        .show_on(&mut page);
    page.finish()
}

/// Names the co-ops that a form is about.
fn subject(
    req: &RequestContext,
    group: &Group,
    form: &str,
    change: Option<&FederationChange>,
) -> Vec<String> {
    let words = &req.words;
    match (form, account(req), change) {
        ("remove", Ok(seat), _) => vec![say!(
            words,
            "federation-coop-has-left",
            coop = req.member_name(group, seat)
        )],
        ("votes", Ok(seat), _) => vec![req.member_name(group, seat)],
        (_, _, Some(FederationChange::SetVotes(all))) => {
            let line = |one: &CoopVotes| {
                say!(
                    words,
                    "coop-with-votes",
                    coop = req.member_name(group, one.account),
                    count = one.votes
                )
            };
            all.iter().map(line).collect()
        }
        _ => Vec::new(),
    }
}

fn coop_votes(form: &mut Form<'_>, group: &Group, account: SeatId) -> Option<FederationChange> {
    if let Some(seat) = group.state.seats.get(account) {
        form.preset("weight", seat.weight);
    }
    let votes = form.number("weight", 1..=MAX_WEIGHT)?;
    Some(FederationChange::SetVotes(vec![CoopVotes {
        account,
        votes,
    }]))
}

/// Returns the co-op that the form's address names.
pub(super) fn account(req: &RequestContext) -> Result<SeatId, Refusal> {
    let account = req.query_param("account").parse();
    account.map_err(|_| Refusal::missing("coop-unknown"))
}

async fn propose(req: &RequestContext, group: &Group, change: FederationChange) -> Reply {
    let proposal = federation::proposal(req.services(), group, change).await?;
    signing::propose(req, group, proposal).await
}

fn delegate(form: &mut Form<'_>, account: Option<SeatId>) -> Option<FederationChange> {
    let coop = form.line("coop-name", MAX_NAME);
    let delegate = form.line("delegate-name", MAX_NAME);
    let email = form.newcomer_email();
    Some(FederationChange::InviteDelegate(NewDelegate {
        coop: coop?,
        delegate: delegate?,
        email,
        account,
    }))
}

fn officer(form: &mut Form<'_>) -> Option<FederationChange> {
    let name = form.member_name();
    let email = form.newcomer_email();
    Some(FederationChange::InviteOfficer { name: name?, email })
}

fn conversion(form: &mut Form<'_>, group: &Group) -> Option<FederationChange> {
    let currency = match form.req.books_denom(group) {
        Some(_) => None,
        None => Some(form.line("dues-currency", MAX_NAME)?),
    };
    Some(FederationChange::BecomeFederation { currency })
}
