//! `folkmoot books stake`: members' own money in the books. Only the proposals and `mine` need the group's site.

use clap::{Args, Subcommand};
use cosmwasm_std::{Coin, Uint128, Uint256};
use folkmoot_api::action::Action;
use folkmoot_api::books::denom;
use folkmoot_api::funding::{PendingStake, StakeStage};
use folkmoot_api::msg::{ExecuteMsg, SeatId};
use folkmoot_chain::{ChainError, Client};
use folkmoot_services::books::Decision;
use folkmoot_services::books::funding::OwnMoney;
use folkmoot_services::books::routes::{BooksProposal, OWN_MONEY, PROPOSE};
use serde::Serialize;

use super::amounts::read_amount;
use super::prepared::{self, unexpected};
use crate::args::{ActingArgs, ChainArgs};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::names::NameCache;
use crate::output::{Report, indent};
use crate::signing::web_app::{OnSite, WebApp};
use crate::{CliError, Output, display, parse};

/// Pay in your own money, commit it to a funding round, or take it back
#[derive(Args, Debug)]
#[command(
    after_help = "A stake counts after a vote, or a week after the treasurer confirms it unless a member contests it.\n\nExample:\n  folkmoot books stake pay-in Garden 4 6000 USD --commit 4000"
)]
pub struct StakeArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// List the stakes that don't count yet
    #[command(after_help = "Example:\n  folkmoot books stake waiting Garden")]
    Waiting {
        /// The group, by its address or name
        #[arg(value_parser = parse::address)]
        group: String,
        #[command(flatten)]
        chain: ChainArgs,
    },
    /// Show the money that a group holds for you or owes you, even after you have left
    #[command(after_help = "Example:\n  folkmoot books stake mine Garden")]
    Mine(OnSite),
    /// Record money that you have transferred, or as the treasurer another member's
    #[command(
        after_help = "Example:\n  folkmoot books stake pay-in Garden 4 6000 USD --commit 4000"
    )]
    PayIn {
        #[command(flatten)]
        owner: Owner,
        #[command(flatten)]
        money: Money,
        /// The part of your own money that goes into the next funding round
        #[arg(long, value_name = "AMOUNT")]
        commit: Option<String>,
    },
    /// As the treasurer, confirm that a member's money has arrived
    #[command(after_help = "Example:\n  folkmoot books stake confirm Garden 4")]
    Confirm(Owner),
    /// Make a member's waiting stake depend on a vote
    #[command(after_help = "Example:\n  folkmoot books stake contest Garden 4")]
    Contest(Owner),
    /// Remove a waiting stake that you own or recorded
    #[command(after_help = "Example:\n  folkmoot books stake discard Garden 4")]
    Discard(Owner),
    /// Count a stake whose week has passed, if no relayer has
    #[command(after_help = "Example:\n  folkmoot books stake count Garden 4")]
    Count(Owner),
    /// Propose to accept a member's waiting stake
    #[command(after_help = "Example:\n  folkmoot books stake accept Garden 4")]
    Accept(Owner),
    /// Set your total for the next funding round, or cancel it with 0
    #[command(after_help = "Example:\n  folkmoot books stake commit Garden 2000 USD")]
    Commit {
        #[command(flatten)]
        acting: Acting,
        #[command(flatten)]
        money: Money,
    },
    /// Take back money that isn't in a funding round
    #[command(after_help = "Example:\n  folkmoot books stake take-back Garden 2000 USD")]
    TakeBack {
        #[command(flatten)]
        acting: Acting,
        #[command(flatten)]
        money: Money,
    },
    /// Propose a funding round with all the money that is committed to it
    #[command(after_help = "Example:\n  folkmoot books stake start-round Garden 2027-06-30")]
    StartRound {
        #[command(flatten)]
        acting: Acting,
        /// The day on which it ends, such as 2027-06-30
        ends_on: String,
    },
}

#[derive(Args, Debug)]
struct Acting {
    /// The group, by its address or name
    #[arg(value_parser = parse::address)]
    group: String,
    #[command(flatten)]
    sign: Box<ActingArgs>,
}

#[derive(Args, Debug)]
struct Owner {
    #[command(flatten)]
    acting: Acting,
    /// The member whose money it is
    seat: SeatId,
}

#[derive(Args, Debug)]
struct Money {
    /// The amount, such as 250.00
    amount: String,
    /// The currency's code, such as EUR
    currency: String,
}

impl Money {
    fn coin(&self) -> Result<Coin, CliError> {
        read_amount(&self.amount, &self.currency)
    }
}

/// The waiting stakes after a command; in a dry run, as they are now.
#[derive(Serialize)]
struct Stakes {
    waiting: Vec<PendingStake>,
    #[serde(flatten)]
    transaction: Option<Transaction>,
    #[serde(skip)]
    lines: Vec<String>,
}

#[derive(Serialize)]
struct Mine(OwnMoney);

pub async fn run(args: StakeArgs, output: &mut Output) -> Result<(), CliError> {
    let (acting, message) = match args.command {
        Command::Waiting { group, chain } => {
            let client = Client::connect(&chain.node).await?;
            return output.print(&Stakes::read(&Reader::new(&client, &group), None).await?);
        }
        Command::Mine(site) => {
            let work =
                async |app: &WebApp| app.call(&OWN_MONEY, &[&site.group], &()).await.map(Mine);
            return site.report(output, work).await;
        }
        Command::Accept(Owner { acting, seat }) => {
            return propose(&acting, Decision::AcceptStake { member: seat }, output).await;
        }
        Command::StartRound { acting, ends_on } => {
            let ends_at = read_day(&ends_on)?;
            return propose(&acting, Decision::StartRound { ends_at }, output).await;
        }
        Command::Confirm(owner) => return confirm(&owner, output).await,
        Command::PayIn {
            owner,
            money,
            commit,
        } => (owner.acting, record(owner.seat, &money, commit.as_deref())?),
        Command::Contest(Owner { acting, seat }) => (acting, ExecuteMsg::ContestStake { seat }),
        Command::Discard(Owner { acting, seat }) => (acting, ExecuteMsg::DiscardStake { seat }),
        Command::Count(Owner { acting, seat }) => (acting, ExecuteMsg::CountStake { seat }),
        Command::Commit { acting, money } => (
            acting,
            ExecuteMsg::Pledge {
                amount: money.coin()?,
            },
        ),
        Command::TakeBack { acting, money } => (
            acting,
            ExecuteMsg::TakeStake {
                amount: money.coin()?,
            },
        ),
    };
    let session = Session::acting(&acting.sign).await?;
    waiting(&Reader::new(&session.client, &acting.group)).await?;
    send(&session, &acting.group, message, output).await
}

fn read_day(text: &str) -> Result<u64, CliError> {
    display::locale().read_date(text).ok_or_else(|| {
        CliError::refused(format!(
            "{} is not a day, such as 2027-06-30",
            display::line(text)
        ))
    })
}

fn record(seat: SeatId, money: &Money, commit: Option<&str>) -> Result<ExecuteMsg, CliError> {
    let pledge = read_amount(commit.unwrap_or("0"), &money.currency)?.amount;
    Ok(ExecuteMsg::RecordStake {
        seat,
        amount: money.coin()?,
        pledge: Uint128::try_from(pledge).unwrap_or(Uint128::MAX),
    })
}

async fn waiting(reader: &Reader<'_>) -> Result<Vec<PendingStake>, CliError> {
    let answer = reader.with_error::<ChainError>().pending_stakes().await;
    reader
        .needs_upgrade_for("stakes in the books", answer)
        .await
}

async fn send(
    session: &Session,
    group: &str,
    message: ExecuteMsg,
    output: &mut Output,
) -> Result<(), CliError> {
    let sent = session.act(group, message).await?;
    let reader = Reader::new(&session.client, group);
    output.print(&Stakes::read(&reader, Some(Transaction::from(&sent))).await?)
}

async fn confirm(owner: &Owner, output: &mut Output) -> Result<(), CliError> {
    let group = &owner.acting.group;
    let session = Session::acting(&owner.acting.sign).await?;
    let mut all = waiting(&Reader::new(&session.client, group))
        .await?
        .into_iter();
    let found = all.find(|pending| pending.stake.seat == owner.seat).ok_or_else(|| {
        CliError::refused(format!(
            "member {} has no waiting stake: `folkmoot books stake waiting` lists those who have",
            owner.seat
        ))
    })?;
    send(
        &session,
        group,
        ExecuteMsg::ConfirmStake(found.stake),
        output,
    )
    .await
}

async fn propose(acting: &Acting, decision: Decision, output: &mut Output) -> Result<(), CliError> {
    let group = acting.group.as_str();
    let session = Session::acting(&acting.sign).await?;
    let input = BooksProposal {
        decision,
        dry_run: session.dry_run,
    };
    let work = async |app: &WebApp| app.call(&PROPOSE, &[group], &input).await;
    let prepared = WebApp::with(&(&*acting.sign).into(), work).await?;
    let ExecuteMsg::Propose { proposal } = &prepared.act else {
        return Err(unexpected());
    };
    if prepared.group != group
        || !proposal.parties.is_empty()
        || !carry_out(&proposal.actions, &input.decision)
    {
        return Err(unexpected());
    }
    let names =
        NameCache::for_actions(&Reader::new(&session.client, group), &proposal.actions).await;
    let effects: Vec<_> = proposal
        .actions
        .iter()
        .map(|action| indent(&names.action(group, action)))
        .collect();
    let mut outcome = prepared::send(&session, group, prepared.act).await?;
    outcome.heading = Some(format!("If it passes, it will:\n{}", effects.join("\n")));
    output.print(&outcome)
}

/// The contract refuses to accept a stake that isn't waiting.
fn carry_out(actions: &[Action], decision: &Decision) -> bool {
    match (decision, actions) {
        (Decision::AcceptStake { member }, [Action::AcceptStake(stake)]) => stake.seat == *member,
        (
            Decision::StartRound { ends_at: asked },
            [stakes @ .., Action::OpenCycle { ends_at, .. }],
        ) => {
            let is_committed = |action: &Action| matches!(action, Action::AcceptStake(stake) if !stake.pledge.is_zero());
            asked == ends_at && stakes.iter().all(is_committed)
        }
        _ => false,
    }
}

impl Stakes {
    async fn read(reader: &Reader<'_>, transaction: Option<Transaction>) -> Result<Self, CliError> {
        let waiting = waiting(reader).await?;
        let named = NameCache::seats_of(reader).await;
        let mut lines = Vec::new();
        for PendingStake { stake, stage, .. } in &waiting {
            let state = match *stage {
                StakeStage::Confirmed { counts_at } => {
                    format!(
                        "counts from {} unless it is contested",
                        display::locale().instant(counts_at)
                    )
                }
                StakeStage::Contested { by } => format!(
                    "was contested by member {}, and needs a vote",
                    named.seat(by)
                ),
                _ => "is not confirmed".to_owned(),
            };
            lines.push(format!(
                "{} of member {} {state}.",
                named.coin(&stake.amount),
                named.seat(stake.seat)
            ));
        }
        if lines.is_empty() {
            lines.push("No stake is waiting.".to_owned());
        }
        lines.extend(transaction.iter().map(Transaction::words));
        Ok(Self {
            waiting,
            transaction,
            lines,
        })
    }
}

impl Report for Stakes {
    fn words(&self) -> String {
        self.lines.join("\n")
    }
}

impl Report for Mine {
    fn words(&self) -> String {
        let own = &self.0;
        let money =
            |amount: Uint256| display::locale().money(&Coin::new(amount, denom(&own.currency)));
        let unspent = own.in_round.as_ref().map(|share| share.unspent);
        let parts = [
            ("Not counted yet", own.waiting),
            ("Yours to take back", own.free),
            ("Of which for the next round", own.next_round),
            ("Unspent in the running round", unspent.unwrap_or_default()),
            ("Waiting for the treasurer's transfer", own.owed),
        ];
        let lines = parts.map(|(label, amount)| format!("{label}: {}", money(amount)));
        lines.join("\n")
    }
}
