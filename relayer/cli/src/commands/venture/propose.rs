//! `folkmoot venture propose`.

use clap::Args;
use folkmoot_api::action::Action;
use folkmoot_api::changes::RuleChange;
use folkmoot_api::msg::{ExecuteMsg, ProposalId, ProposalSpec, SeatId, Standing};
use folkmoot_protocol::site_api::ventures::{
    self, OversightSide, VenturePlan, VentureProposal, VentureProposalRequest,
};
use serde::Serialize;

use super::select::find_plan;
use crate::args::ActingArgs;
use crate::chain::events;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::output::Report;
use crate::signing::web_app::{SignInArgs, WebApp};
use crate::{CliError, display, parse};

/// Ask your group to join, pay in and name its representative, in one vote
#[derive(Args, Debug)]
#[command(
    after_help = "In a joint group that has invited a partner, this proposes the admission. For oversight, it proposes your group's side of the plan.\n\nExample:\n  folkmoot venture propose Hikers Barbecue"
)]
pub struct ProposeArgs {
    /// Your group, by its address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The plan's ID, the venture's name, or the name of the other group in oversight
    plan: String,
    /// The member who will make proposals in the venture [default: you]
    #[arg(long, value_name = "SEAT")]
    representative: Option<SeatId>,
    #[command(flatten)]
    sign: ActingArgs,
}

#[derive(Serialize)]
pub struct Proposed {
    /// The group in which the proposal opened. It may first have to vote on passing the proposal on.
    group: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    proposal: Option<ProposalId>,
    terms: Vec<String>,
    #[serde(flatten)]
    transaction: Transaction,
}

pub async fn run(args: &ProposeArgs) -> Result<Proposed, CliError> {
    let session = Session::acting(&args.sign).await?;
    let prepare = async |app: &WebApp| {
        let id = find_plan(app, &args.plan).await?.id;
        let request = VentureProposalRequest {
            representative: args.representative,
            voter: None,
        };
        let prepared = app
            .call(&ventures::PROPOSE, &[&args.group, &id], &request)
            .await?;
        // Preparing the proposal completes an interrupted creation of the venture, so read the plan afterwards.
        Ok((prepared, find_plan(app, &id).await?))
    };
    let (prepared, plan) = WebApp::with(&SignInArgs::from(&args.sign), prepare).await?;
    let group = check(args, &plan, &prepared)?.to_owned();
    let sent = session.act(&prepared.group, prepared.message).await?;
    let number = events::attribute(sent.events(), &group, "proposal_opened", "proposal");
    Ok(Proposed {
        proposal: number.and_then(|number| number.parse().ok()),
        group,
        terms: plan.terms,
        transaction: Transaction::from(&sent),
    })
}

/// Refuses to sign anything but a proposal about this plan. Returns the group in which it opens.
fn check<'a>(
    args: &ProposeArgs,
    plan: &VenturePlan,
    prepared: &'a VentureProposal,
) -> Result<&'a str, CliError> {
    match &prepared.message {
        ExecuteMsg::Propose { proposal } if is_about(args, plan, &prepared.group, proposal) => {
            Ok(&prepared.group)
        }
        ExecuteMsg::ProposeUpstream { group, proposal }
            if is_about(args, plan, group, proposal) =>
        {
            Ok(group)
        }
        _ => Err(CliError::refused(
            "the site prepared something other than a proposal about this venture",
        )),
    }
}

fn is_about(
    args: &ProposeArgs,
    plan: &VenturePlan,
    deciding: &str,
    proposal: &ProposalSpec,
) -> bool {
    if let [Action::ProposeUpstream { group, proposal }] = proposal.actions.as_slice() {
        return is_about(args, plan, group, proposal);
    }
    let is_venture = |group: &str| plan.venture.as_deref() == Some(group);
    let partner = |group: &str| {
        plan.partners
            .iter()
            .find(|partner| partner.group.as_deref() == Some(group))
    };
    let share = partner(deciding).and_then(|own| own.share.as_ref());
    let side = |group: &str| partner(group).and_then(|partner| partner.side);
    let is_team = side(deciding) == Some(OversightSide::Team);
    let crosses_sites = plan.partners.iter().any(|partner| partner.site.is_some());
    let is_expected = |action: &Action| match action {
        Action::BecomeHouse { group, .. } => side(group) == Some(OversightSide::Team),
        Action::AppointHouse { group, .. } => side(group) == Some(OversightSide::Overseer),
        Action::AmendCharter { .. } | Action::ChangeRules { .. } if is_team => true,
        Action::AdmitSeat { seat } if is_team => seat.standing == Standing::Observer,
        Action::Join { group, .. } => is_venture(group),
        Action::PayShare { group, amount } => is_venture(group) && share == Some(amount),
        Action::Appoint {
            seat, role: None, ..
        } => args.representative.is_none_or(|chosen| chosen == *seat),
        Action::AdmitSeat { seat } => {
            is_venture(deciding)
                && seat
                    .holder
                    .keys()
                    .into_iter()
                    .all(|key| partner(key).is_some())
        }
        Action::AmendCharter { .. } | Action::RequestShares { .. } => is_venture(deciding),
        Action::ChangeRules { changes, .. } => {
            crosses_sites && matches!(changes[..], [RuleChange::TrustedCode(_)])
        }
        _ => false,
    };
    deciding == args.group && proposal.actions.iter().all(is_expected)
}

impl Report for Proposed {
    fn words(&self) -> String {
        let verb = self.transaction.tense("would propose", "proposed");
        let place = self
            .proposal
            .map(|id| format!(" in proposal {id} of {}", self.group));
        let mut lines = vec![format!(
            "You {verb} these terms{}:",
            place.unwrap_or_default()
        )];
        lines.extend(
            self.terms
                .iter()
                .map(|term| format!("  {}", display::line(term))),
        );
        lines.push(self.transaction.words());
        lines.join("\n")
    }
}
