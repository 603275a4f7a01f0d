//! Brings the manifest up to date with the file and the chain, and lists how they differ.

use folkmoot_rules::SeatId;
use folkmoot_services::register::Privacy;

use super::chain_state::ChainState;
use super::compare::compare;
use super::deployment::Deployment;
use super::deposits::{Deposits, Recipient, excess};
use super::describe::describe;
use super::federation::in_group;
use super::group::Group;
use super::manifest::GroupRecord;
use super::questions::Questions;
use super::reports::{Difference, DifferenceState};
use super::snapshot::Snapshot;
use crate::chain::session::Session;
use crate::{CliError, display};

impl Deployment<'_> {
    /// Changes only the manifest in memory.
    pub async fn find_differences(
        &mut self,
        questions: &mut Questions<'_>,
    ) -> Result<Vec<Difference>, CliError> {
        let mut differences = Vec::new();
        for (group, record) in self.federation.groups.iter().zip(&mut self.manifest.groups) {
            let now = Snapshot::of(group, &self.addresses)?;
            let kept = update(self.session, group, now, record, &mut self.chain, questions).await;
            let kept = kept.map_err(|error| in_group(&group.name, &error))?;
            differences.extend(of_edits(record, &self.chain));
            differences.extend(of_deposit(group, record));
            let name = Some(group.name.as_str());
            differences.extend(
                kept.into_iter()
                    .map(|text| Difference::new(name, text, DifferenceState::Kept)),
            );
        }
        questions.check_answered()?;
        Ok(differences)
    }
}

/// Updates a group's record, and returns descriptions of the differences that are kept.
async fn update(
    session: &Session,
    group: &Group,
    mut now: Snapshot,
    record: &mut GroupRecord,
    chain: &mut ChainState<'_>,
    questions: &mut Questions<'_>,
) -> Result<Vec<String>, CliError> {
    if let Some(overseer) = &now.overseer {
        // This gives an oversight group outside the file its name.
        chain.group(&overseer.address).await?;
    }
    record.founded = chain.founded(&record.address).await?.is_some();
    if !record.founded {
        for member in &mut now.members {
            member.seat = Some(SeatId(member.id));
        }
        record.deposits = Deposits::of(group.founding_deposit());
        record.edits = now.edits_after_founding();
        record.file = Some(now);
        return Ok(Vec::new());
    }
    let mut kept: Vec<String> = compare_privacy(session, record, now.is_public)
        .await?
        .into_iter()
        .collect();
    match record.file {
        Some(_) => {
            record
                .deposits
                .resume(session, Recipient::Group(&record.address))
                .await?
        }
        None => {
            record.deposits = estimate_deposits(session, group, &record.address, questions).await?
        }
    }
    let surplus = excess(&record.deposits.sent, &group.deposit);
    if !surplus.is_empty() {
        kept.push(format!(
            "it has been sent {} more than its `deposit`",
            display::coins(&surplus)
        ));
    }
    kept.extend(compare(record, Some(now), chain, questions).await?);
    Ok(kept)
}

/// Refuses an edit of `public`, which is a setting of the site and not of the contract.
async fn compare_privacy(
    session: &Session,
    record: &GroupRecord,
    is_public: bool,
) -> Result<Option<String>, CliError> {
    let sources = session.sources();
    if sources.site.is_none() {
        return Ok(None);
    }
    let is_public_now = matches!(sources.privacy(&record.address).await?, Privacy::Public);
    if is_public_now == is_public {
        return Ok(None);
    }
    if record
        .file
        .as_ref()
        .is_some_and(|last| last.is_public != is_public)
    {
        return Err(CliError::refused(
            "`public` applies only when a group is created: restore it. The members can change their privacy in the web app",
        ));
    }
    let description = if is_public_now {
        "it is public"
    } else {
        "it isn't public"
    };
    Ok(Some(description.to_owned()))
}

/// Without a record, the total of all gifts to a group is the most that the deployer can have sent.
async fn estimate_deposits(
    session: &Session,
    group: &Group,
    address: &str,
    questions: &mut Questions<'_>,
) -> Result<Deposits, CliError> {
    let mut sent = group.deposit.clone();
    for coin in &mut sent {
        let received = Recipient::Group(address)
            .received(session, &coin.denom)
            .await?;
        coin.amount = coin.amount.min(received);
    }
    let missing = excess(&group.deposit, &sent);
    let change = format!("it gets another {}", display::coins(&missing));
    if missing.is_empty() || questions.proposes(&group.name, &change, false)? {
        return Ok(Deposits::of(sent));
    }
    Ok(Deposits::of(group.deposit.clone()))
}

fn of_edits(record: &GroupRecord, chain: &ChainState<'_>) -> Vec<Difference> {
    let Some(file) = &record.file else {
        return Vec::new();
    };
    let edits = record.edits.iter().map(|edit| Difference {
        group: Some(record.name.clone()),
        description: describe(&edit.key, edit.current(), edit.to.as_ref(), file, chain),
        state: if edit.is_rejected {
            DifferenceState::Rejected
        } else {
            DifferenceState::Pending
        },
        decider: Some(
            chain
                .name(file.decider(&record.address, &edit.key))
                .to_owned(),
        ),
        proposal: edit.proposal,
    });
    edits.collect()
}

fn of_deposit(group: &Group, record: &GroupRecord) -> Option<Difference> {
    let due = record.deposits.due(&group.deposit);
    if due.is_empty() {
        return None;
    }
    let coins = display::coins(&due);
    let (description, state) = match (
        record.awaits_oversight(),
        record.pending().any(|edit| edit.overseer().is_some()),
    ) {
        (false, _) => (format!("it gets {coins}"), DifferenceState::Pending),
        (true, true) => (
            format!("it gets {coins} once its oversight is in force"),
            DifferenceState::Pending,
        ),
        (true, false) => (
            format!("it doesn't get {coins}, because its oversight was rejected"),
            DifferenceState::Kept,
        ),
    };
    Some(Difference::new(Some(&group.name), description, state))
}
