//! `folkmoot books request`.

use std::path::PathBuf;

use clap::Args;
use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, ProposalId, ProposalSpec, SeatId, Text};
use folkmoot_protocol::reference::Reference;
use serde::Serialize;

use crate::args::ActingArgs;
use crate::chain::events;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::output::Report;
use crate::signing::web_app::{SignInArgs, WebApp, read_json};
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
    #[command(flatten)]
    sign: ActingArgs,
}

#[derive(Serialize)]
pub struct Requested {
    amount: Coin,
    /// `None` for a payment from an allowance.
    #[serde(skip_serializing_if = "Option::is_none")]
    proposal: Option<ProposalId>,
    #[serde(flatten)]
    transaction: Transaction,
}

pub async fn run(args: &RequestArgs, amount: Coin) -> Result<Requested, CliError> {
    let session = Session::acting(&args.sign).await?;
    let (to, title) = if session.dry_run {
        let blank = Reference([0; 32]);
        (
            blank
                .address(&args.sign.sign.chain.prefix)
                .unwrap_or_default(),
            blank.to_string(),
        )
    } else {
        WebApp::with(&SignInArgs::from(&args.sign), async |app| {
            store(app, args, &amount).await
        })
        .await?
    };
    let message = match args.role.clone() {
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
    };
    let sent = session.act(&args.group, message).await?;
    let number = events::attribute(sent.events(), &args.group, "proposal_opened", "proposal");
    Ok(Requested {
        amount,
        proposal: number.and_then(|number| number.parse().ok()),
        transaction: Transaction::from(&sent),
    })
}

/// Stores the request on the site. Returns the payee's address and the title that stand for it on the chain.
async fn store(
    app: &WebApp,
    args: &RequestArgs,
    coin: &Coin,
) -> Result<(String, String), CliError> {
    let (payee, field, value) = match (args.member, &args.supplier) {
        (Some(seat), _) => ("member", "seat", seat.to_string()),
        (None, Some(name)) => ("supplier", "supplier", name.clone()),
        (None, None) => ("me", "seat", String::new()),
    };
    let fields = [
        ("form", "review"),
        ("title", args.purpose.as_str()),
        ("amount", args.amount.as_str()),
        (field, value.as_str()),
        (
            "supplier-bank",
            args.bank_details.as_deref().unwrap_or_default(),
        ),
    ];
    let page = format!(
        "/groups/{}/payments/new?payee={payee}&format=json",
        args.group
    );
    let draft: ExecuteMsg =
        read_json(app.post(&page, &fields, args.receipt.as_deref()).await?).await?;
    if let ExecuteMsg::Propose { proposal } = &draft
        && let [Action::Spend { to, amount, .. }] = proposal.actions.as_slice()
    {
        check_amount(coin, amount)?;
        return Ok((to.clone(), proposal.title.clone()));
    }
    Err(CliError::refused(
        "the site prepared something other than a payment",
    ))
}

/// Fails unless the site has read the amount in the same way, and in the same currency.
pub fn check_amount(asked: &Coin, prepared: &[Coin]) -> Result<(), CliError> {
    let asked = std::slice::from_ref(asked);
    match prepared == asked {
        true => Ok(()),
        false => Err(CliError::refused(format!(
            "you entered {}, but the site prepared {}: use the currency of the group's books",
            display::coins(asked),
            display::coins(prepared)
        ))),
    }
}

impl Report for Requested {
    fn words(&self) -> String {
        let verb = self.transaction.tense("would request", "requested");
        let amount = display::coins(std::slice::from_ref(&self.amount));
        let place = self
            .proposal
            .map(|id| format!(" in proposal {id}"))
            .unwrap_or_default();
        format!(
            "You {verb} a payment of {amount}{place}.\n{}",
            self.transaction.words()
        )
    }
}
