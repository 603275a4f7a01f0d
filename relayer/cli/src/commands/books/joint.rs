//! The commands for a joint venture's shares, and for the decisions about its books.

use clap::{Args, Subcommand};
use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::action::Action;
use folkmoot_api::books::denom;
use folkmoot_services::books::routes::{BooksProposal, PROPOSE, STATUS};
use folkmoot_services::books::{Decision, JointSummary};
use serde::Serialize;

use super::amounts::{read_amount, units};
use super::prepared::{self, action_for, unexpected};
use crate::args::ActingArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::names::NameCache;
use crate::output::{Report, indent};
use crate::signing::web_app::{OnSite, WebApp};
use crate::{CliError, Output, display, parse};

#[derive(Subcommand, Debug)]
pub enum Command {
    /// Show what each partner has paid into a joint venture, and would get back
    #[command(after_help = "Example:\n  folkmoot books shares \"Summer Committee\"")]
    Shares(OnSite),
    /// Propose that a joint venture asks its partners to pay in more, split by their shares
    #[command(after_help = "Example:\n  folkmoot books ask \"Summer Committee\" 300 USD")]
    Ask {
        #[command(flatten)]
        proposer: Proposer,
        /// The total for all partners, such as 300
        amount: String,
        /// The currency's code, such as USD
        currency: String,
    },
    /// Propose that your group pays what a joint venture has asked it for
    #[command(after_help = "Example:\n  folkmoot books pay-share Hikers \"Summer Committee\"")]
    PayShare(Partner),
    /// Propose that your group leaves a joint venture, and gets back its share of the unspent money
    #[command(after_help = "Example:\n  folkmoot books leave Hikers \"Summer Committee\"")]
    Leave(Partner),
    /// Propose that a joint group starts books in its partners' currency
    #[command(
        after_help = "Example:\n  folkmoot books start \"Summer Committee\" --account-holder Hikers"
    )]
    Start {
        /// The partner whose bank account will hold the money
        #[arg(long, value_name = "GROUP", value_parser = parse::address)]
        account_holder: String,
        #[command(flatten)]
        proposer: Proposer,
    },
    /// Propose that a joint venture closes, and shares out its money
    #[command(after_help = "Example:\n  folkmoot books close \"Summer Committee\"")]
    Close(Proposer),
}

#[derive(Args, Debug)]
pub struct Proposer {
    /// The group that decides, by its address or name
    #[arg(value_parser = parse::address)]
    group: String,
    #[command(flatten)]
    sign: Box<ActingArgs>,
}

#[derive(Args, Debug)]
pub struct Partner {
    #[command(flatten)]
    proposer: Proposer,
    /// The joint venture, by its address or name
    #[arg(value_name = "PARENT", value_parser = parse::address)]
    venture: String,
}

#[derive(Serialize)]
struct Shares {
    currency: String,
    #[serde(flatten)]
    joint: JointSummary,
}

pub async fn run(command: Command, output: &mut Output) -> Result<(), CliError> {
    let (proposer, decision) = match command {
        Command::Shares(site) => {
            let work = async |app: &WebApp| shares(app, &site.group).await;
            return site.report(output, work).await;
        }
        Command::Ask {
            proposer,
            amount,
            currency,
        } => {
            let coin = read_amount(&amount, &currency)?;
            let work = async |app: &WebApp| app.call(&STATUS, &[&proposer.group], &()).await;
            let status = WebApp::with(&(&*proposer.sign).into(), work).await?;
            let amount = units(&coin, &status)?;
            (proposer, Decision::RequestShares { amount })
        }
        Command::PayShare(Partner { proposer, venture }) => {
            (proposer, Decision::PayShare { venture })
        }
        Command::Leave(Partner { proposer, venture }) => (proposer, Decision::Leave { venture }),
        Command::Start {
            account_holder,
            proposer,
        } => {
            let shares = Vec::new();
            (
                proposer,
                Decision::StartBooks {
                    account_holder,
                    shares,
                },
            )
        }
        Command::Close(proposer) => (proposer, Decision::Close {}),
    };
    propose(&proposer, decision, output).await
}

async fn propose(
    proposer: &Proposer,
    decision: Decision,
    output: &mut Output,
) -> Result<(), CliError> {
    let group = proposer.group.as_str();
    let session = Session::acting(&proposer.sign).await?;
    let input = BooksProposal {
        decision,
        dry_run: session.dry_run,
    };
    let work = async |app: &WebApp| app.call(&PROPOSE, &[group], &input).await;
    let prepared = WebApp::with(&(&*proposer.sign).into(), work).await?;
    let action = action_for(&prepared, group).filter(|action| carries_out(action, &input.decision));
    let action = action.ok_or_else(unexpected)?;
    let reader = Reader::new(&session.client, group);
    let names = NameCache::for_actions(&reader, std::slice::from_ref(action)).await;
    let effect = indent(&names.action(group, action));
    let mut outcome = prepared::send(&session, &prepared.group, prepared.act).await?;
    outcome.heading = Some(if outcome.group == group {
        format!("If it passes, it will:\n{effect}")
    } else {
        format!(
            "{} first votes on passing this on:\n{effect}",
            outcome.group_name
        )
    });
    output.print(&outcome)
}

fn carries_out(action: &Action, decision: &Decision) -> bool {
    match (decision, action) {
        (
            Decision::StartBooks {
                account_holder,
                shares,
            },
            Action::StartBooks(terms),
        ) => terms.account_holder == *account_holder && terms.shares == *shares,
        (Decision::RequestShares { amount }, Action::RequestShares { shares, .. }) => {
            let total: Uint256 = shares.iter().map(|share| Uint256::from(share.amount)).sum();
            total == Uint256::from(*amount)
        }
        // The contract limits a share to what the venture has asked for.
        (Decision::PayShare { venture }, Action::PayShare { group, .. })
        | (Decision::Leave { venture }, Action::Leave { group }) => venture == group,
        (Decision::Close {}, Action::CloseVenture {}) => true,
        _ => false,
    }
}

async fn shares(app: &WebApp, group: &str) -> Result<Shares, CliError> {
    let status = app.call(&STATUS, &[group], &()).await?;
    let joint = status.joint.ok_or_else(|| {
        CliError::refused("this group has no partners with shares: name a joint venture")
    })?;
    Ok(Shares {
        currency: status.currency,
        joint,
    })
}

impl Report for Shares {
    fn words(&self) -> String {
        let money =
            |amount: Uint256| display::locale().money(&Coin::new(amount, denom(&self.currency)));
        let mut lines = vec![format!(
            "{} is unspent, in the bank account of {}.",
            money(self.joint.available),
            display::line(&self.joint.account_holder.name)
        )];
        for partner in &self.joint.partners {
            lines.push(format!(
                "{} paid in {}, and would get {} back if it left today.",
                display::line(&partner.group.name),
                money(partner.paid_in),
                money(partner.refund)
            ));
        }
        lines.join("\n")
    }
}
