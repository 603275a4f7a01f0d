//! `folkmoot relay duties`.

use std::collections::BTreeMap;

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_daemon::config::Config;
use folkmoot_plan::Kind;
use folkmoot_store::{Duty, DutyFilter, DutyState, MAX_PAGE, PageRequest, Store};
use serde::Serialize;

use super::storage;
use crate::output::{Report, bad, good, indent, warn};
use crate::{CliError, Output, display};

#[derive(Debug, Serialize)]
struct DutyList {
    duties: Vec<Duty>,
    /// A sentence for each upstream vote and each missed deadline, by key.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    outcomes: BTreeMap<String, String>,
    /// The keys of the jobs that the operator has skipped, whether or not they were ever tried.
    skipped: Vec<String>,
    /// Whether `--limit` cut the list short.
    more: bool,
}

pub async fn run(
    config: &Config,
    state: Option<DutyState>,
    group: Option<String>,
    limit: u32,
    output: &mut Output,
) -> Result<(), CliError> {
    let store = storage::open_database(config).await?;
    let filter = DutyFilter {
        state,
        group,
        ..DutyFilter::default()
    };
    let mut page = PageRequest::latest(limit.min(MAX_PAGE));
    let wanted = usize::try_from(limit).unwrap_or(usize::MAX);
    let mut list = DutyList {
        duties: Vec::new(),
        outcomes: BTreeMap::new(),
        skipped: Vec::new(),
        more: true,
    };
    let mut repository = store.read().await?;
    list.skipped = repository.skips().list().await?;
    while list.more && list.duties.len() < wanted {
        let found = repository.duties().list(&filter, page).await?;
        list.duties.extend(found.items);
        list.more = found.next.is_some();
        page = found.next.map_or(page, |mark| page.after(mark));
    }
    list.more |= list.duties.len() > wanted;
    list.duties.truncate(wanted);
    for duty in &list.duties {
        if let Some(outcome) = repository.duties().outcome(&duty.key).await? {
            list.outcomes.insert(outcome.key, outcome.sentence);
        }
    }
    repository.cancel().await?;
    output.print(&list)
}

impl Report for DutyList {
    fn words(&self) -> String {
        let describe = |one: &Duty| duty(one, self.outcomes.get(&one.key));
        let mut lines: Vec<String> = self.duties.iter().map(describe).collect();
        if lines.is_empty() {
            lines.push("No duties found.".to_owned());
        }
        if !self.skipped.is_empty() {
            lines.push(warn("Skipped at your request:"));
            lines.extend(self.skipped.iter().map(|key| format!("  {key}")));
        }
        if self.more {
            lines.push("There are more: raise --limit to see them.".to_owned());
        }
        lines.join("\n")
    }
}

/// The job for a proposal's ballots runs again for each batch, so a high count doesn't mean that it failed.
pub(super) fn attempts(duty: &Duty) -> String {
    match (duty.kind == Kind::CarryBallots.as_str(), duty.attempts) {
        (true, 1) => "1 batch".to_owned(),
        (true, count) => format!("{count} batches"),
        (false, count) => display::count(count, "attempt"),
    }
}

fn duty(duty: &Duty, outcome: Option<&String>) -> String {
    let state = match duty.state {
        DutyState::Done => good(duty.state.name()),
        DutyState::Failed | DutyState::Missed => bad(duty.state.name()),
        DutyState::Planned | DutyState::Running => duty.state.name().to_owned(),
    };
    let proposal = duty
        .proposal
        .map(|proposal| format!(" #{proposal}"))
        .unwrap_or_default();
    let subject = match outcome {
        Some(sentence) => display::line(sentence),
        None => format!("{}{proposal}", duty.group),
    };
    let attempts = attempts(duty);
    let mut lines = vec![format!("{state}  {}  {subject}  {attempts}", duty.kind)];
    lines.push(format!(
        "{}, last change {}",
        duty.key,
        display::instant(duty.updated_at)
    ));
    let now = SystemClock.now();
    if duty.state == DutyState::Planned && duty.not_before > now {
        lines.push(format!("next try {}", display::until(duty.not_before, now)));
    }
    lines.extend(
        duty.last_error
            .clone()
            .filter(|error| Some(error) != outcome),
    );
    let (head, rest) = (lines.remove(0), lines.join("\n"));
    format!("{head}\n{}", indent(&rest))
}
