//! The subcommands of `folkmoot treasury` that manage stakes, pledges, deposits, claims and payout addresses.

use clap::{Args, Subcommand};
use cosmos_sdk_proto::cosmos::base::v1beta1::Coin as ProtoCoin;
use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{Claimant, ExecuteMsg, ProposalId, SeatId};
use folkmoot_chain::execute;
use folkmoot_words::Words;
use serde::Serialize;

use crate::args::ActingArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::commands::propose;
use crate::names::NameCache;
use crate::output::Report;
use crate::{CliError, Output, display, parse};

/// One thing done with a treasury.
#[derive(Args, Debug)]
pub struct TargetArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    #[command(flatten)]
    sign: ActingArgs,
}

/// A deed about some coins.
#[derive(Args, Debug)]
pub struct Amount {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The amount, such as 400ustake
    #[arg(value_parser = parse::coin)]
    amount: Coin,
    /// Instead of acting yourself, propose that this member group does it
    #[arg(long = "by", value_name = "GROUP", value_parser = parse::address)]
    by: Option<String>,
    #[command(flatten)]
    sign: ActingArgs,
}

#[derive(Subcommand, Debug)]
pub enum Command {
    /// Pay in a stake for yourself or another member. A stake remains that member's money
    #[command(
        after_help = "Example:\n  folkmoot treasury stake wasm1… 10000ustake\n  folkmoot treasury stake wasm1… 50ustake --for 3"
    )]
    Stake {
        #[command(flatten)]
        of: Amount,
        /// Pay in the stake for this member, who then owns it
        #[arg(long = "for", value_name = "SEAT", conflicts_with = "by")]
        seat: Option<SeatId>,
    },
    /// Withdraw money from your stake immediately, unless it is committed to a funding cycle
    #[command(after_help = "Example:\n  folkmoot treasury take wasm1… 4000ustake")]
    Take(Amount),
    /// Pledge part of your free stake to the next funding cycle. An amount of 0 cancels the pledge
    #[command(after_help = "Example:\n  folkmoot treasury pledge wasm1… 6000ustake")]
    Pledge {
        #[command(flatten)]
        deed: TargetArgs,
        /// Your total pledge, which replaces any earlier one, such as 6000ustake
        #[arg(value_parser = parse::coin_or_none)]
        amount: Coin,
        /// Instead of acting yourself, propose that this member group does it
        #[arg(long = "by", value_name = "GROUP", value_parser = parse::address)]
        by: Option<String>,
    },
    /// Return a closed group's stake in a joint group to the closed group. Anyone can do this
    #[command(
        name = "take-back",
        after_help = "Example:\n  folkmoot treasury take-back wasm1ended… wasm1above… 4000ustake"
    )]
    TakeBack {
        #[command(flatten)]
        deed: TargetArgs,
        /// The joint group that holds the stake
        #[arg(value_parser = parse::address)]
        above: String,
        /// The amount, such as 4000ustake
        #[arg(value_parser = parse::coin)]
        amount: Coin,
    },
    /// Release the deposit that an outsider paid to make a proposal. To give money, use `contribute`
    #[command(after_help = "Example:\n  folkmoot treasury deposit wasm1… 12")]
    Deposit {
        #[command(flatten)]
        deed: TargetArgs,
        /// The proposal's number
        proposal: ProposalId,
    },
    /// Settle a member's share of a finished funding cycle, so that it can be paid out. Anyone can do this
    #[command(after_help = "Example:\n  folkmoot treasury settle wasm1… 4 ustake")]
    Settle {
        #[command(flatten)]
        deed: TargetArgs,
        /// The member's number or name
        seat: SeatId,
        /// The denomination of the funding cycle
        #[arg(value_name = "DENOM", value_parser = parse::denom)]
        coin: String,
    },
    /// Pay a claim, such as a leaver's stake. Anyone can do this. To pay a supplier, use `propose --spend`
    #[command(
        after_help = "Example:\n  folkmoot treasury pay wasm1… 4 ustake\n  folkmoot treasury pay wasm1… wasm1heir… ustake"
    )]
    Pay {
        #[command(flatten)]
        deed: TargetArgs,
        /// The payee: a member's number or name, or an address
        #[arg(value_parser = parse::claimant)]
        claimant: Claimant,
        /// The denomination to pay, such as ustake
        #[arg(value_name = "DENOM", value_parser = parse::denom)]
        coin: String,
    },
    /// Set your payout address, or cancel a pending change. A new address applies after the waiting period
    #[command(
        name = "pay-out",
        after_help = "Example:\n  folkmoot treasury pay-out wasm1… wasm1safe…\n  folkmoot treasury pay-out wasm1… --keep"
    )]
    PayOut {
        #[command(flatten)]
        deed: TargetArgs,
        /// The new payout address
        #[arg(value_parser = parse::address, required_unless_present = "keep")]
        address: Option<String>,
        /// Cancel the pending change and keep the current address
        #[arg(long, conflicts_with = "address")]
        keep: bool,
    },
}

impl Command {
    /// Returns the proposal to open if `--by` names a member group to act instead of the signer's seat.
    fn group_proposal(&self) -> Option<GroupProposal<'_>> {
        let (by, sign, above, title, action) = match self {
            Self::Stake { of, .. } => {
                let title = format!("Stake {}", display::locale().coin(&of.amount));
                let (group, amount) = (of.group.clone(), vec![of.amount.clone()]);
                let stake = Action::Stake { group, amount };
                (&of.by, &of.sign, &of.group, title, stake)
            }
            Self::Take(of) => {
                let title = format!("Take back {}", display::locale().coin(&of.amount));
                let (group, amount) = (of.group.clone(), of.amount.clone());
                let take = Action::TakeStake { group, amount };
                (&of.by, &of.sign, &of.group, title, take)
            }
            Self::Pledge { deed, amount, by } => {
                let title = format!("Pledge {}", display::locale().coin(amount));
                let (group, amount) = (deed.group.clone(), amount.clone());
                let pledge = Action::Pledge { group, amount };
                (by, &deed.sign, &deed.group, title, pledge)
            }
            _ => return None,
        };
        Some(GroupProposal {
            by: by.as_deref()?,
            above,
            title,
            action,
            sign,
        })
    }
}

/// A proposal for a member group (`by`) to act on its stake in a joint group (`above`).
struct GroupProposal<'a> {
    by: &'a str,
    above: &'a str,
    title: String,
    action: Action,
    sign: &'a ActingArgs,
}

async fn propose(proposal: GroupProposal<'_>, output: &mut Output) -> Result<(), CliError> {
    let session = Session::acting(proposal.sign).await?;
    let above = Reader::new(&session.client, proposal.above).group().await?;
    let title = format!("{} in {}", proposal.title, display::line(&above.name));
    let opened = propose::open_with_action(&session, proposal.by, title, proposal.action).await?;
    output.print(&opened)
}

/// The report for a message to the treasury.
#[derive(Serialize)]
struct ActionReport {
    group: String,
    name: String,
    message: ExecuteMsg,
    #[serde(flatten)]
    transaction: Transaction,
    #[serde(skip)]
    named: Words,
}

pub async fn run(command: Command, output: &mut Output) -> Result<(), CliError> {
    if let Some(proposal) = command.group_proposal() {
        return propose(proposal, output).await;
    }
    let (group, sign, message, funds) = match command {
        Command::Stake { of, seat } => {
            let message = match seat {
                Some(seat) => ExecuteMsg::StakeFor { seat },
                None => ExecuteMsg::Stake {},
            };
            (of.group, of.sign, message, vec![of.amount])
        }
        Command::Take(Amount {
            group,
            amount,
            sign,
            ..
        }) => (group, sign, ExecuteMsg::TakeStake { amount }, vec![]),
        Command::Pledge { deed, amount, .. } => {
            (deed.group, deed.sign, ExecuteMsg::Pledge { amount }, vec![])
        }
        Command::TakeBack {
            deed,
            above,
            amount,
        } => {
            let group = above;
            let message = ExecuteMsg::TakeBack { group, amount };
            (deed.group, deed.sign, message, vec![])
        }
        Command::Deposit { deed, proposal } => {
            let message = ExecuteMsg::ReturnDeposit { proposal };
            (deed.group, deed.sign, message, vec![])
        }
        Command::Settle { deed, seat, coin } => {
            let message = ExecuteMsg::Settle { seat, denom: coin };
            (deed.group, deed.sign, message, vec![])
        }
        Command::Pay {
            deed,
            claimant,
            coin,
        } => {
            let denom = coin;
            let message = ExecuteMsg::PayClaim { claimant, denom };
            (deed.group, deed.sign, message, vec![])
        }
        Command::PayOut { deed, address, .. } => {
            let message = match address {
                Some(address) => ExecuteMsg::NamePayOut { address },
                None => ExecuteMsg::KeepPayOut {},
            };
            (deed.group, deed.sign, message, vec![])
        }
    };
    let session = Session::acting(&sign).await?;
    output.print(&send(&session, group, message, funds).await?)
}

async fn send(
    session: &Session,
    group: String,
    message: ExecuteMsg,
    funds: Vec<Coin>,
) -> Result<ActionReport, CliError> {
    let is_relayers_job = matches!(
        message,
        ExecuteMsg::Settle { .. } | ExecuteMsg::ReturnDeposit { .. } | ExecuteMsg::PayClaim { .. }
    );
    if is_relayers_job && let Err(error) = session.check_can_send() {
        return Err(CliError::refused(format!(
            "the group's relayer does this by itself once the money is due: see `folkmoot treasury claims {group}`. \
             If you do it by hand, {error}"
        )));
    }
    let reader = Reader::new(&session.client, &group);
    let name = reader.group().await?.name;
    let named = match &message {
        ExecuteMsg::StakeFor { .. } | ExecuteMsg::Settle { .. } | ExecuteMsg::PayClaim { .. } => {
            NameCache::seats_of(&reader).await
        }
        other => NameCache::groups_in(&reader, other).await,
    };
    let sent = if funds.is_empty() {
        session.act(&group, message.clone()).await?
    } else {
        let funds = funds.iter().map(|coin| ProtoCoin {
            denom: coin.denom.clone(),
            amount: coin.amount.to_string(),
        });
        let call = execute(&session.address, &group, &message, funds.collect())?;
        session.send(vec![call]).await?
    };
    Ok(ActionReport {
        named,
        group,
        name,
        message,
        transaction: Transaction::from(&sent),
    })
}

impl ActionReport {
    /// Describes the message's effect in the present tense.
    fn what(&self) -> String {
        let name = &display::line(&self.name);
        let coin = |coin: &Coin| display::coins(std::slice::from_ref(coin));
        match &self.message {
            ExecuteMsg::Stake {} => format!("the stake goes into {name} and remains yours"),
            ExecuteMsg::StakeFor { seat } => {
                let seat = self.named.seat(*seat);
                format!("the stake goes into {name} and belongs to member {seat}")
            }
            ExecuteMsg::TakeStake { amount } => {
                format!(
                    "{} of your stake in {name} goes to your payout address",
                    coin(amount)
                )
            }
            ExecuteMsg::Pledge { amount } if amount.amount.is_zero() => {
                format!("your pledge for the next cycle of {name} is cancelled")
            }
            ExecuteMsg::Pledge { amount } => format!(
                "{} of your stake goes into the next cycle of {name} when it opens, and stays free until then",
                coin(amount)
            ),
            ExecuteMsg::TakeBack { group, amount } => format!(
                "{} that {name} staked in {} returns to its common fund",
                coin(amount),
                self.named.address(group)
            ),
            ExecuteMsg::Settle { seat, denom } => {
                let seat = self.named.seat(*seat);
                let denom = display::locale().denomination(denom);
                format!("member {seat} of {name} is owed their share of the finished {denom} cycle")
            }
            ExecuteMsg::ReturnDeposit { proposal } => {
                format!("the deposit for proposal {proposal} of {name} is owed back to its payer")
            }
            ExecuteMsg::PayClaim { claimant, denom } => {
                let claimant = display::claimant(&self.named, claimant);
                let denom = display::locale().denomination(denom);
                format!("{name} pays {claimant} the {denom} that it owes")
            }
            ExecuteMsg::NamePayOut { address } => format!(
                "your payouts from {name} go to {address} after the waiting period; any of your wallets can cancel this"
            ),
            _ => format!("you keep your payout address in {name}; the pending change is cancelled"),
        }
    }
}

impl Report for ActionReport {
    fn words(&self) -> String {
        let what = self.what();
        let head = if self.transaction.is_dry_run() {
            format!("If you sent this, {what}.")
        } else {
            let mut letters = what.chars();
            let first = letters.next().map(|letter| letter.to_ascii_uppercase());
            format!("{}{}.", first.unwrap_or_default(), letters.as_str())
        };
        format!("{head}\n{}", self.transaction.words())
    }
}
