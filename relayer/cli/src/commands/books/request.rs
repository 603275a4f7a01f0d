//! `folkmoot books request`.

use std::path::{Path, PathBuf};

use clap::Args;
use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, SeatId, Text};
use folkmoot_protocol::reference::Reference;
use folkmoot_services::books::routes::{REQUEST_PAYMENT, STATUS};
use folkmoot_services::books::{NewReceipt, Payee, PaymentRequest};
use folkmoot_services::preflight::routes::{ActToPrepare, PREPARE};
use serde::Serialize;

use super::amounts::{check_amount, units};
use super::entries::is_joint;
use super::prepared::{self, Outcome, action_for, unexpected};
use super::status::read_upload;
use crate::args::ActingArgs;
use crate::chain::events::ProposalWarning;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::output::{Report, warn};
use crate::signing::web_app::{SignInArgs, WebApp};
use crate::{CliError, display, parse};

/// Ask to be repaid, or request a payment to another member or a supplier
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot books request wasm1… 42.80 EUR Flour --receipt flour.pdf"
)]
pub struct RequestArgs {
    /// The group, by its address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The amount, such as 42.80
    pub amount: String,
    /// The currency's code, such as EUR
    pub currency: String,
    /// What it is for. This is public unless the group is for members only
    purpose: String,
    /// Pay this member instead of you
    #[arg(long, value_name = "SEAT", conflicts_with = "supplier")]
    member: Option<SeatId>,
    /// Pay somebody who isn't a member
    #[arg(long, value_name = "NAME")]
    supplier: Option<String>,
    /// The supplier's bank details
    #[arg(long, value_name = "TEXT", requires = "supplier")]
    bank_details: Option<String>,
    /// Attach a receipt or an invoice
    #[arg(long, value_name = "FILE")]
    receipt: Option<PathBuf>,
    /// Pay from the allowance of a role that you hold, without a vote
    #[arg(long)]
    role: Option<String>,
    /// Pay from the funding round that is running
    #[arg(long, conflicts_with = "role")]
    from_round: bool,
    #[command(flatten)]
    sign: ActingArgs,
}

#[derive(Serialize)]
pub struct Requested {
    amount: Coin,
    #[serde(flatten)]
    outcome: Outcome,
    /// What the site found, such as a receipt that was used before.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    notices: Vec<String>,
    /// Whether the member's own group first votes on passing it on to a joint group.
    #[serde(skip)]
    is_indirect: bool,
    #[serde(skip)]
    other_deciders: Vec<String>,
}

pub async fn run(args: &RequestArgs, amount: Coin) -> Result<Requested, CliError> {
    let session = Session::acting(&args.sign).await?;
    let other_deciders = other_deciders(&session, args, &amount).await;
    let mut notices = Vec::new();
    let (own, act) = if session.dry_run {
        placeholder(&session, args, &amount).await?
    } else {
        let work = async |app: &WebApp| store(app, args, &amount, &mut notices).await;
        WebApp::with(&SignInArgs::from(&args.sign), work).await?
    };
    let outcome = prepared::send(&session, &own, act).await?;
    Ok(Requested {
        amount,
        is_indirect: outcome.group != args.group,
        outcome,
        notices,
        other_deciders,
    })
}

/// This command always asks the members, so it names any board that could decide the payment instead.
async fn other_deciders(session: &Session, args: &RequestArgs, amount: &Coin) -> Vec<String> {
    if args.role.is_some() || args.from_round {
        return Vec::new();
    }
    let reader = Reader::new(&session.client, &args.group);
    // A joint venture on another site has no contract here to ask.
    let special = reader.special_rules().await.unwrap_or_default();
    let payment = Action::Spend {
        to: String::new(),
        amount: vec![amount.clone()],
        cycle: None,
    };
    display::other_deciders(display::locale(), &special, &[payment])
}

fn no_round() -> CliError {
    CliError::refused("no funding round is running: leave out --from-round")
}

/// Like [`store`], for a dry run. It stores nothing, and needs the site only for a joint venture.
async fn placeholder(
    session: &Session,
    args: &RequestArgs,
    amount: &Coin,
) -> Result<(String, ExecuteMsg), CliError> {
    let blank = Reference([0; 32]);
    let to = blank
        .address(&args.sign.sign.chain.prefix)
        .unwrap_or_default();
    let mut act = message(args, amount, to, blank.to_string());
    if args.from_round
        && let ExecuteMsg::Propose { proposal } = &mut act
        && let [Action::Spend { cycle, .. }] = proposal.actions.as_mut_slice()
    {
        let cycles = Reader::new(&session.client, &args.group)
            .cycles(&amount.denom)
            .await?;
        let running = cycles.last().filter(|round| !round.ended);
        *cycle = Some(running.ok_or_else(no_round)?.cycle);
    }
    if !is_joint(&Reader::new(&session.client, &args.group)).await? {
        return Ok((args.group.clone(), act));
    }
    let input = ActToPrepare { act, dry_run: true };
    let work = async |app: &WebApp| app.call(&PREPARE, &[&args.group], &input).await;
    let prepared = WebApp::with(&SignInArgs::from(&args.sign), work).await?;
    Ok((prepared.group, prepared.act))
}

/// Stores the request on the site. Returns the group to sign in, and the message.
async fn store(
    app: &WebApp,
    args: &RequestArgs,
    coin: &Coin,
    notices: &mut Vec<String>,
) -> Result<(String, ExecuteMsg), CliError> {
    let payee = match (args.member, &args.supplier) {
        (Some(seat), _) => Payee::Member(seat),
        (None, Some(name)) => Payee::Supplier {
            name: name.clone(),
            bank_details: args.bank_details.clone().unwrap_or_default(),
        },
        (None, None) => Payee::Me,
    };
    let status = app.call(&STATUS, &[&args.group], &()).await?;
    let request = PaymentRequest {
        payee,
        amount: units(coin, &status)?,
        description: args.purpose.clone(),
        text: None,
        receipt: args.receipt.as_deref().map(read_receipt).transpose()?,
        role: args.role.clone(),
        from_round: args.from_round,
    };
    let prepared = app.call(&REQUEST_PAYMENT, &[&args.group], &request).await?;
    notices.clone_from(&prepared.warnings);
    match (&prepared.act, action_for(&prepared, &args.group)) {
        (ExecuteMsg::SpendAllowance { to, reason, .. }, _) if args.role.is_some() => Ok((
            args.group.clone(),
            message(args, coin, to.clone(), reason.clone()),
        )),
        (_, Some(Action::Spend { amount, cycle, .. }))
            if args.role.is_none() && cycle.is_some() == args.from_round =>
        {
            check_amount(coin, amount)?;
            Ok((prepared.group, prepared.act))
        }
        _ => Err(unexpected()),
    }
}

fn read_receipt(path: &Path) -> Result<NewReceipt, CliError> {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    Ok(NewReceipt {
        name: display::line(&name),
        content: read_upload(path)?,
    })
}

fn message(args: &RequestArgs, amount: &Coin, to: String, title: String) -> ExecuteMsg {
    match args.role.clone() {
        Some(role) => ExecuteMsg::SpendAllowance {
            role,
            to,
            amount: amount.clone(),
            reason: title,
        },
        None => ExecuteMsg::Propose {
            proposal: ProposalSpec {
                title,
                text: Text::None,
                actions: vec![Action::Spend {
                    to,
                    amount: vec![amount.clone()],
                    cycle: None,
                }],
                parties: Vec::new(),
            },
        },
    }
}

impl Report for Requested {
    fn words(&self) -> String {
        let outcome = &self.outcome;
        let verb = outcome.transaction.tense("would request", "requested");
        let amount = display::coins(std::slice::from_ref(&self.amount));
        let place = outcome
            .proposal
            .map(|id| format!(" in proposal {id}"))
            .unwrap_or_default();
        let mut lines = vec![format!("You {verb} a payment of {amount}{place}.")];
        if self.is_indirect {
            lines.push(format!(
                "{} first votes on passing it on.",
                outcome.group_name
            ));
        }
        lines.extend_from_slice(&self.other_deciders);
        // The site's notices include the contract's warnings.
        if self.notices.is_empty() {
            lines.extend(outcome.warnings.iter().map(ProposalWarning::words));
        } else {
            lines.extend(
                self.notices
                    .iter()
                    .map(|notice| warn(&display::line(notice))),
            );
        }
        lines.push(outcome.transaction.words());
        lines.join("\n")
    }
}
