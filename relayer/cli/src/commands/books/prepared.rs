//! Checks and sends the actions that a site has prepared. Without the check, a site could obtain any signature.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::msg::{ExecuteMsg, ProposalId};
use folkmoot_services::preflight::proposal_in;
use folkmoot_services::preflight::routes::PreparedAct;
use serde::Serialize;

use crate::CliError;
use crate::args::ActingArgs;
use crate::chain::events::{self, ProposalWarning};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::display;
use crate::output::Report;
use crate::signing::sealing::final_proposal;

/// The result of sending a prepared action.
#[derive(Debug, Serialize)]
pub struct Outcome {
    /// The group in which the proposal opened, or else the group in which the member signed.
    pub group: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proposal: Option<ProposalId>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<ProposalWarning>,
    #[serde(flatten)]
    pub transaction: Transaction,
    #[serde(skip)]
    pub group_name: String,
    /// The first line of the report, if any.
    #[serde(skip)]
    pub heading: Option<String>,
}

/// Returns the only action of a prepared proposal, if `group` is the group that finally decides on it.
pub fn action_for<'a>(prepared: &'a PreparedAct, group: &str) -> Option<&'a Action> {
    let act = &prepared.act;
    let is_new = matches!(
        act,
        ExecuteMsg::Propose { .. } | ExecuteMsg::ProposeUpstream { .. }
    );
    let (decider, spec) = final_proposal(&prepared.group, act)?;
    match spec.actions.as_slice() {
        [action] if is_new && decider == group && spec.parties.is_empty() => Some(action),
        _ => None,
    }
}

/// Returns the entry, if the prepared action takes this step in the books of `group`.
pub fn entry_for<'a>(
    prepared: &'a PreparedAct,
    group: &str,
    expected: EntryStep,
) -> Option<&'a Entry> {
    let own = prepared.group.as_str();
    let (books, step, entry) = match (&prepared.act, action_for(prepared, group)) {
        (ExecuteMsg::RecordEntry(entry), _) => (own, EntryStep::Record, entry),
        (ExecuteMsg::ConfirmEntry(entry), _) => (own, EntryStep::Confirm, entry),
        (ExecuteMsg::DiscardEntry(entry), _) => (own, EntryStep::Discard, entry),
        (ExecuteMsg::JointEntry { path, step, entry }, _) => (path.last()?.as_str(), *step, entry),
        (_, Some(Action::ConfirmEntry(entry))) => (group, EntryStep::Confirm, &**entry),
        _ => return None,
    };
    (books == group && step == expected).then_some(entry)
}

pub fn unexpected() -> CliError {
    CliError::refused(
        "nothing was signed, because the site prepared something other than what you asked for",
    )
}

pub async fn send(session: &Session, own: &str, act: ExecuteMsg) -> Result<Outcome, CliError> {
    let group = proposal_in(own, &act)
        .map_or(own, |(group, _)| group)
        .to_owned();
    let group_name = Reader::new(&session.client, &group).name().await?;
    let sent = session.act_sealed(own, act).await?;
    let number = events::attribute(sent.events(), &group, "proposal_opened", "proposal");
    Ok(Outcome {
        proposal: number.and_then(|number| number.parse().ok()),
        warnings: events::warnings(sent.events(), &group),
        transaction: Transaction::from(&sent),
        group,
        group_name: display::line(&group_name),
        heading: None,
    })
}

/// The outcome of a dry run that can't be tried, because the site would have to store the entry's details.
pub fn untried(group: &str, heading: String) -> Outcome {
    Outcome {
        group: group.to_owned(),
        proposal: None,
        warnings: Vec::new(),
        transaction: Transaction::Unsigned { dry_run: true },
        group_name: String::new(),
        heading: Some(heading),
    }
}

/// Signs a prepared entry, if it changes the books of `group` by exactly this amount, in this direction.
pub async fn record(
    sign: &ActingArgs,
    prepared: PreparedAct,
    group: &str,
    (amount, lowers): (&Coin, bool),
) -> Result<Outcome, CliError> {
    let entry = entry_for(&prepared, group, EntryStep::Record);
    if entry.is_none_or(|entry| entry.amount != *amount || entry.reversal != lowers) {
        return Err(unexpected());
    }
    let session = Session::acting(sign).await?;
    let mut outcome = send(&session, &prepared.group, prepared.act).await?;
    let amount = display::locale().money(amount);
    outcome.heading = Some(format!(
        "You recorded {amount}. It counts once it is confirmed."
    ));
    Ok(outcome)
}

impl Report for Outcome {
    fn words(&self) -> String {
        let mut lines: Vec<_> = self.heading.clone().into_iter().collect();
        if let Some(number) = self.proposal {
            let state = self.transaction.tense("would be opened", "is open");
            lines.push(format!("Proposal {number} {state} in {}.", self.group_name));
        }
        lines.extend(self.warnings.iter().map(ProposalWarning::words));
        lines.push(self.transaction.words());
        lines.join("\n")
    }
}
