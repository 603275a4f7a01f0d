//! The options of `propose` and `amend` that add actions.

use std::path::{Path, PathBuf};

use clap::Args;
use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::{CharterView, SeatId, SeatSpec, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_rules::ProposalId;
use serde::Deserialize;

use super::denominations;
use crate::chain::reader::Reader;
use crate::{CliError, input, parse};

/// What it does once it has passed, in this order; without any it is a statement.
#[derive(Args, Debug)]
#[command(next_help_heading = "Actions")]
pub struct ActionArgs {
    /// Pay an address or a named member from the common fund; repeat for each payee
    #[arg(long, value_name = "ADDRESS:AMOUNT", value_parser = parse::payment)]
    spend: Vec<(String, Vec<Coin>)>,
    /// Donate to another group's common fund
    #[arg(long, value_name = "GROUP:AMOUNT", value_parser = parse::payment)]
    contribute: Vec<(String, Vec<Coin>)>,
    /// Take the payments and donations from this funding cycle's pool instead of the common fund
    #[arg(long, value_name = "CYCLE")]
    cycle: Option<u32>,
    /// Open a funding cycle with all pledges, ending at the start of the given day, such as ustake@2027-03-31
    #[arg(long, value_name = "DENOM@DAY", value_parser = parse::cycle)]
    open_cycle: Vec<(String, u64)>,
    /// Admit a core (voting) member: NAME=WALLET, NAME=group:ADDRESS@LEAD-TIME or NAME=contract:ADDRESS
    #[arg(long, value_name = "NAME=WALLET", value_parser = parse::member)]
    admit: Vec<(String, Holder)>,
    /// Remove a member
    #[arg(long, value_name = "SEAT")]
    remove: Vec<SeatId>,
    /// Appoint a member as a representative
    #[arg(long, value_name = "SEAT")]
    appoint: Vec<SeatId>,
    /// End a representative's appointment
    #[arg(long, value_name = "SEAT")]
    release: Vec<SeatId>,
    /// Replace the rules with those in this JSON file
    #[arg(long, value_name = "FILE")]
    amend_charter: Option<PathBuf>,
    /// Adopt the document described in this JSON file
    #[arg(long, value_name = "FILE")]
    adopt_document: Vec<PathBuf>,
    /// Create the subgroup described in this JSON file
    #[arg(long, value_name = "FILE")]
    found_subgroup: Vec<PathBuf>,
    /// Cancel a waiting motion, or a passed proposal that hasn't been executed yet
    #[arg(long, value_name = "PROPOSAL")]
    rescind: Option<ProposalId>,
    /// Call a contract. The JSON file gives the contract, `msg` and `funds`
    #[arg(long, value_name = "FILE")]
    call: Vec<PathBuf>,
    /// Any action in the contract's JSON format
    #[arg(long, value_name = "JSON", value_parser = parse::action)]
    action: Vec<Action>,
    /// Add the list of actions in this JSON file, such as one that `deploy` has written
    #[arg(long, value_name = "FILE", hide = true)]
    actions_file: Option<PathBuf>,
}

/// The content of a `--call` file. The message is plain JSON, not yet encoded as bytes.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Call {
    contract: String,
    msg: serde_json::Value,
    #[serde(default)]
    funds: Vec<Coin>,
}

fn call(path: &Path) -> Result<Action, CliError> {
    let Call {
        contract,
        msg,
        funds,
    } = input::read_json::<Call>(path, "call: contract, msg and funds")?;
    let msg = serde_json::to_vec(&msg).map_err(CliError::Json)?;
    Ok(Action::Call {
        contract,
        msg: msg.into(),
        funds,
    })
}

/// Reads the charter that is to follow `current`.
pub fn next_charter(current: &CharterView, path: &Path) -> Result<CharterSpec, CliError> {
    let mut charter = input::read_charter(path)?;
    // Without an heir, a contract before 0.5.0 falls back on the founder, which can be the relayer's account.
    let nobody = current
        .charter
        .heir
        .clone()
        .filter(|heir| folkmoot_words::is_nobody(heir));
    charter.heir = charter.heir.or(nobody);
    Ok(charter)
}

pub async fn actions(args: ActionArgs, reader: &Reader<'_>) -> Result<Vec<Action>, CliError> {
    let payments = args.spend.iter().chain(&args.contribute);
    let paid = payments
        .flat_map(|(_, coins)| coins)
        .map(|coin| &*coin.denom);
    let denoms = paid.chain(args.open_cycle.iter().map(|(denom, _)| &**denom));
    denominations::check_exist(reader, denoms.collect()).await?;
    let mut actions = Vec::new();
    let spends = args.spend.into_iter();
    let cycle = args.cycle;
    actions.extend(spends.map(|(to, amount)| Action::Spend { to, amount, cycle }));
    let gifts = args.contribute.into_iter();
    actions.extend(gifts.map(|(group, amount)| Action::Contribute {
        group,
        amount,
        cycle,
    }));
    let cycles = args.open_cycle.into_iter();
    actions.extend(cycles.map(|(denom, ends_at)| Action::OpenCycle { denom, ends_at }));
    actions.extend(
        args.admit
            .into_iter()
            .map(|(name, holder)| Action::AdmitSeat {
                seat: SeatSpec {
                    name,
                    holder,
                    standing: Standing::Core,
                    weight: None,
                },
            }),
    );
    actions.extend(
        args.remove
            .into_iter()
            .map(|seat| Action::RemoveSeat { seat }),
    );
    actions.extend(args.appoint.into_iter().map(Action::appoint));
    actions.extend(args.release.into_iter().map(Action::release));
    if let Some(path) = args.amend_charter {
        let current = reader.charter().await?;
        let charter = next_charter(&current, &path)?;
        actions.push(Action::AmendCharter {
            version: current.version,
            charter: Box::new(charter),
        });
    }
    for path in args.adopt_document {
        let document = input::read_json(&path, "document")?;
        actions.push(Action::AdoptDocument(document));
    }
    for path in args.found_subgroup {
        let subgroup = input::read_json(&path, "subgroup: name, charter and seats")?;
        actions.push(Action::FoundSubgroup(subgroup));
    }
    for path in args.call {
        actions.push(call(&path)?);
    }
    actions.extend(args.rescind.map(|proposal| Action::Rescind { proposal }));
    actions.extend(args.action);
    if let Some(path) = args.actions_file {
        actions.extend(input::read_json::<Vec<Action>>(&path, "list of actions")?);
    }
    Ok(actions)
}
