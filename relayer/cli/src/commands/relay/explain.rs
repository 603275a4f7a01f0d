//! `folkmoot relay explain`: says why a job is or isn't being done.

use std::sync::Arc;

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::{Client, Node};
use folkmoot_daemon::config::Config;
use folkmoot_daemon::relay::survey;
use folkmoot_engine::Survey;
use folkmoot_plan::{Key, Kind};
use folkmoot_rules::ProposalId;
use folkmoot_store::{Job, JobState, Store};
use serde::Serialize;

use super::duties::attempts;
use super::plan::{JobRecords, Next, next};
use super::storage;
use super::watch_only::watch_only_signers;
use crate::chain::reader::Reader;
use crate::commands::group::describe_status;
use crate::output::{Report, bad, bold};
use crate::{CliError, Output, display};

#[derive(Debug, Serialize)]
struct Explained {
    key: String,
    /// When the job will run, if it is due.
    #[serde(flatten)]
    next: Option<Next>,
    /// Why the job isn't due.
    #[serde(skip_serializing_if = "Option::is_none")]
    why_not: Option<String>,
    /// The group's upstream vote, or what it lost by a missed deadline.
    #[serde(skip_serializing_if = "Option::is_none")]
    outcome: Option<String>,
    /// The job's record in the database.
    entry: Option<Job>,
    /// The cost of the job's last transaction, if it can be looked up.
    cost: Option<Cost>,
}

#[derive(Debug, Serialize)]
struct Cost {
    height: u64,
    gas_used: u64,
    /// The fee, which is paid on the gas limit and not on the gas used.
    fee: String,
}

pub async fn run(config: &Config, key: &str, output: &mut Output) -> Result<(), CliError> {
    let seen = survey(config, watch_only_signers(config)?, Arc::new(SystemClock))
        .await
        .map_err(|error| CliError::other("the groups can't be read", error))?;
    let (entry, outcome) = stored_outcome(config, &seen.view.chain, key).await?.unzip();
    let key = match Key::on(&seen.view.chain, key) {
        Ok(key) => key,
        // A signed action has a record only if it has expired, and the planner doesn't know its kind.
        Err(_) if entry.is_some() => {
            return output.print(&Explained {
                key: key.to_owned(),
                next: None,
                why_not: None,
                outcome,
                entry,
                cost: None,
            });
        }
        Err(error) => return Err(CliError::refused(error.to_string())),
    };
    let (entry, is_skipped) = JobRecords::open(config).await?.of(&key).await?;
    let mut due = seen.due.iter();
    let is_due = due.any(|job| job.key(&seen.view.chain) == key);
    let client = Client::connect_any(&config.nodes).await?;
    let why_not = if is_due {
        None
    } else {
        Some(why_not(&client, &seen, &key, entry.as_ref()).await)
    };
    output.print(&Explained {
        next: is_due.then(|| next(entry.as_ref(), is_skipped, SystemClock.now())),
        why_not,
        outcome,
        cost: cost(config, &client, entry.as_ref()).await,
        entry,
        key: key.without_chain(),
    })
}

/// Returns a job's record and outcome, if it has an outcome. `key` may leave out the chain.
async fn stored_outcome(
    config: &Config,
    chain: &str,
    key: &str,
) -> Result<Option<(Job, String)>, CliError> {
    let Some(store) = storage::existing_database(config).await? else {
        return Ok(None);
    };
    let prefix = format!("{chain}/");
    let key = format!("{prefix}{}", key.strip_prefix(&prefix).unwrap_or(key));
    let mut repository = store.read().await?;
    let entry = repository.jobs().lookup(&key).await?;
    let outcome = repository.jobs().outcome(&key).await?;
    repository.cancel().await?;
    Ok(entry.zip(outcome.map(|outcome| outcome.sentence)))
}

async fn why_not(client: &Client, seen: &Survey, key: &Key, entry: Option<&Job>) -> String {
    let group = &key.group;
    if let Some(why) = seen.unread.get(group) {
        return format!("group {group} can't be read: {}", display::line(why));
    }
    if !seen.view.groups.iter().any(|known| known.address == *group) {
        return format!(
            "this relayer does not follow {group}: add it, or a group linked to it, under [[groups]]"
        );
    }
    if entry.is_some_and(|entry| entry.state == JobState::Done) {
        return "it is done".to_owned();
    }
    if key.kind == Kind::EndVenture {
        return "the group has no money to return to partners now".to_owned();
    }
    if key.kind == Kind::SettleBooks {
        return "the group's books have no stake to count and no money to give back now".to_owned();
    }
    if key.kind == Kind::PayClaims {
        return "the group owes no coins that can be paid now: see `folkmoot treasury claims`"
            .to_owned();
    }
    if key.kind == Kind::RefreshWeight {
        return format!(
            "the votes of member group {} already match its number of members",
            key.subject
        );
    }
    let reader = Reader::new(client, group);
    let found = async {
        let view = reader.proposal(ProposalId(key.subject)).await?;
        let title = display::proposal_title(&view);
        if let Some(vote) = view.roll_up.as_ref().filter(|_| key.kind == Kind::RollUp) {
            return Ok(format!(
                "the group's vote on proposal {title} was submitted in block {}",
                vote.height.0
            ));
        }
        let status = describe_status(&reader, view.proposal).await?;
        Ok::<_, CliError>(format!("the status of proposal {title} is: {status}"))
    };
    found.await.unwrap_or_else(|error| error.chain())
}

/// Looks up the last transaction's cost. Returns `None` if the node has no index or has pruned the transaction.
async fn cost(config: &Config, client: &Client, entry: Option<&Job>) -> Option<Cost> {
    let hash = entry?.tx.as_ref()?.hash.parse().ok()?;
    let found = client.transaction(hash).await.ok()??;
    let price = &config.fees.gas_price;
    Some(Cost {
        height: found.height,
        gas_used: found.gas_used,
        fee: format!("{}{}", price.fee(found.gas_wanted), price.denom()),
    })
}

impl Report for Explained {
    fn words(&self) -> String {
        let stands = match (&self.next, &self.why_not) {
            (Some(next), _) => format!("due, {}", next.words()),
            (None, Some(why)) => format!("not due: {why}"),
            (None, None) => "not due".to_owned(),
        };
        let mut lines = vec![format!("{} is {stands}.", bold(&self.key))];
        let state = self.entry.as_ref().map(|entry| entry.state);
        let error = (self.entry.as_ref()).and_then(|entry| entry.last_error.as_ref());
        match (error, &self.outcome) {
            (Some(error), _) if state == Some(JobState::Failed) => {
                lines.push(format!("  {} {}", bad("Failed:"), display::line(error)));
            }
            (_, Some(outcome)) if state == Some(JobState::Missed) => {
                lines.push(format!("  {} {}", bad("Missed:"), display::line(outcome)));
            }
            (_, Some(outcome)) => lines.push(format!("  {}", display::line(outcome))),
            _ => {}
        }
        lines.push(match &self.entry {
            Some(entry) if entry.kind == Kind::CarryBallots.as_str() => format!(
                "  Tried {}, last change {}.",
                attempts(entry),
                display::instant(entry.updated_at)
            ),
            Some(entry) => format!(
                "  Tried {}, last change {}.",
                display::count(entry.attempts, "time"),
                display::instant(entry.updated_at)
            ),
            None => "  This relayer has no record of trying it.".to_owned(),
        });
        if let Some(cost) = &self.cost {
            lines.push(format!(
                "  Its last transaction is in block {} and took {} gas, a fee of at least {}.",
                cost.height, cost.gas_used, cost.fee
            ));
        }
        lines.join("\n")
    }
}
