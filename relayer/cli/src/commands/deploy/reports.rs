//! The output of a deployment, with one report for each step.

use cosmwasm_std::Coin;
use folkmoot_rules::ProposalId;
use serde::Serialize;

use super::accounts::OwnAccount;
use crate::chain::transaction::Transaction;
use crate::commands::relay::init::restore_code_words;
use crate::display;
use crate::output::{Report, bold, good, warn};

#[derive(Serialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum Step {
    /// The file differs from the chain or from the relayer's settings. These steps come before anything is sent.
    Difference(Difference),
    /// The contract's code was found or uploaded.
    Code {
        /// The code ID, or `None` if a dry run would upload the code.
        id: Option<u64>,
        checksum: String,
        /// Whether this run uploaded the code.
        stored: bool,
    },
    /// A group was found or created.
    Group {
        name: String,
        address: String,
        /// The number of members that it has, or would be created with.
        seats: usize,
        /// Who inherits under the file's rules. `None` if nobody does.
        heir: Option<String>,
        state: FoundingState,
        /// The transactions that this run sent for the group.
        transactions: Vec<Transaction>,
    },
    /// The relayer was set up.
    Relayer {
        /// Its home folder.
        home: String,
        /// The account that pays all fees, and signs for the groups that have none of their own.
        account: String,
        /// Whether that account has received coins for its fees.
        funded: bool,
        /// Whether a running relayer can't pick up this run's changes by itself.
        needs_restart: bool,
        /// Only the run that writes the relayer's configuration has it.
        #[serde(skip_serializing_if = "Option::is_none")]
        restore_code: Option<String>,
        /// The groups that have their own account.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        group_accounts: Vec<OwnAccount>,
    },
    /// The deployer has sent a further part of a deposit.
    Deposit { group: String, coins: Vec<Coin> },
    /// A group has made a decision, or still has to.
    Decision {
        group: String,
        address: String,
        title: String,
        /// The proposal, once it has been opened.
        proposal: Option<ProposalId>,
        state: DecisionState,
    },
    /// The deployment has gone as far as it can.
    Done {
        /// The manifest's path.
        manifest: String,
        /// Whether nothing is pending.
        complete: bool,
        /// Whether this was a dry run.
        dry_run: bool,
        #[serde(skip)]
        remaining: Vec<Remaining>,
    },
}

/// A reason why a deployment isn't complete.
#[derive(Clone, Copy)]
pub enum Remaining {
    RelayersCoins,
    Steps,
}

#[derive(Serialize)]
pub struct Difference {
    /// The name of the group whose table differs, or `None` for `[relayer]`.
    pub group: Option<String>,
    pub description: String,
    pub state: DifferenceState,
    /// The name of the group that decides. `None` if the deployer can act alone, or nobody has to.
    pub decider: Option<String>,
    /// The decider's proposal, once it has been opened.
    pub proposal: Option<ProposalId>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum DifferenceState {
    /// The description leads from the chain's value to the file's.
    Pending,
    Rejected,
    /// The chain's value stays. The description leads from the file's value to that one.
    Kept,
}

impl Difference {
    pub fn new(group: Option<&str>, description: String, state: DifferenceState) -> Self {
        Self {
            group: group.map(str::to_owned),
            description,
            state,
            decider: None,
            proposal: None,
        }
    }

    fn words(&self) -> String {
        let subject = bold(&display::line(
            self.group.as_deref().unwrap_or("The relayer"),
        ));
        let decider = self.decider.as_deref().map(display::line);
        let outcome = match (self.state, decider, self.proposal) {
            (DifferenceState::Pending, None, _) => "The deployer does this.".to_owned(),
            (DifferenceState::Pending, Some(decider), None) => format!("{decider} must decide."),
            (DifferenceState::Pending, Some(decider), Some(id)) => {
                format!("{decider} is deciding in proposal {id}.")
            }
            (DifferenceState::Rejected, ..) => {
                "This was rejected, and isn't proposed again.".to_owned()
            }
            (DifferenceState::Kept, ..) => "This differs from the file, and is kept.".to_owned(),
        };
        let description = display::line(self.description.trim_end_matches('.'));
        format!("{subject}: {description}. {outcome}")
    }
}

/// Whether a group existed before this run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum FoundingState {
    /// The group already existed.
    Before,
    /// This run created the group.
    Now,
    /// This run completed an interrupted founding.
    Resumed,
    /// The group would have been created.
    DryRun,
}

/// The state of a decision.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case", tag = "is", content = "how")]
pub enum DecisionState {
    Done,
    /// Members have to act. The text tells them how.
    Waits(String),
}

impl Report for Step {
    fn words(&self) -> String {
        match self {
            Self::Difference(difference) => difference.words(),
            Self::Deposit { group, coins } => good(&format!(
                "Sent {} to {}.",
                display::coins(coins),
                display::line(group)
            )),
            Self::Code {
                id,
                checksum,
                stored,
            } => match (id, stored) {
                (None, _) => format!("The group's code {checksum} would be stored."),
                (Some(id), true) => format!("Stored the group's code {checksum} with ID {id}."),
                (Some(id), false) => format!("The group's code is already stored with ID {id}."),
            },
            Self::Group {
                name,
                address,
                seats,
                state,
                ..
            } => group_words(name, address, *seats, *state),
            Self::Relayer {
                home,
                account,
                needs_restart,
                restore_code,
                group_accounts,
                ..
            } => {
                let mut lines: Vec<_> = group_accounts.iter().map(own_account_words).collect();
                lines.push(relayer_words(home, account, *needs_restart));
                lines.extend(restore_code.as_deref().map(restore_code_words));
                lines.join("\n")
            }
            Self::Decision {
                group,
                title,
                state,
                ..
            } => decision_words(group, title, state),
            Self::Done {
                manifest,
                dry_run,
                remaining,
                ..
            } => closing_words(manifest, remaining, *dry_run),
        }
    }
}

fn closing_words(manifest: &str, remaining: &[Remaining], is_dry_run: bool) -> String {
    let lines = remaining.iter().map(|reason| match reason {
        Remaining::RelayersCoins => {
            warn("The relayer can't pay fees yet: send coins to its account, or set its `deposit`.")
        }
        Remaining::Steps if is_dry_run => "Nothing was sent or written.".to_owned(),
        Remaining::Steps => {
            "The groups must decide the remaining steps. Run this again to continue.".to_owned()
        }
    });
    let text = lines.collect::<Vec<_>>().join("\n");
    match (remaining.is_empty(), is_dry_run) {
        (true, true) => "Nothing needs to change.".to_owned(),
        (true, false) => format!("Everything is done. Addresses are in {manifest}."),
        (false, true) => text,
        (false, false) => format!("{text} Addresses are in {manifest}."),
    }
}

fn group_words(name: &str, address: &str, seats: usize, state: FoundingState) -> String {
    let seats = display::count(u128::try_from(seats).unwrap_or_default(), "member");
    let name = bold(&display::line(name));
    match state {
        FoundingState::Before => format!("{name} already exists at {address}."),
        FoundingState::Now => good(&format!("{name} was created with {seats}, at {address}.")),
        FoundingState::Resumed => good(&format!(
            "{name} was created with {seats}, resuming an earlier attempt, at {address}."
        )),
        FoundingState::DryRun => format!("{name} would be created with {seats}, at {address}."),
    }
}

fn own_account_words(own: &OwnAccount) -> String {
    let group = bold(&display::line(&own.group));
    format!("The relayer signs for {group} as {}.", own.account)
}

fn relayer_words(home: &str, account: &str, needs_restart: bool) -> String {
    let start = if needs_restart {
        "Restart it with"
    } else {
        "Unless it is running, start it with"
    };
    let home = display::shell_word(home);
    format!("The relayer pays all fees from {account}. {start}: folkmoot relay --home {home}")
}

fn decision_words(group: &str, title: &str, state: &DecisionState) -> String {
    let group = bold(&display::line(group));
    let title = display::line(title);
    match state {
        DecisionState::Done => format!("{group} has decided: {title}."),
        DecisionState::Waits(how) => warn(&format!("{group} has to decide: {title}. {how}")),
    }
}
