//! The output of `folkmoot group show --proposal`.

use std::collections::BTreeMap;

use folkmoot_api::charter::ElectorateKind;
use folkmoot_api::msg::{
    AskState, AskView, BallotView, ContentView, ProposalId, ProposalView, SeatView, TextView,
    Verdict,
};
use folkmoot_journal::{BoxBallotSummary, Model, Notice};
use folkmoot_rules::{SeatId, Signal, Status, UpstreamBallot, visible};
use folkmoot_services::groups::state::Sources;
use folkmoot_services::groups::types::JointResult;
use folkmoot_services::off_chain::OffChain;
use folkmoot_words::Words;
use serde::Serialize;

use super::context::GroupContext;
use super::joint_result;
use super::payments::Payments;
use super::viewer::{VoterStatus, box_choice};
use crate::ballot_box::progress::Progress;
use crate::chain::reader::Reader;
use crate::names::Named;
use crate::output::{Report, bold, indent};
use crate::private_texts::csv;
use crate::{CliError, display};

/// A proposal with its content, ballots and reviews.
#[derive(Serialize)]
pub struct ProposalReport {
    now: u64,
    proposal: ProposalView,
    content: ContentView,
    ballots: Vec<Named<BallotView>>,
    #[serde(flatten)]
    progress: Option<Progress>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    box_ballots: Vec<BoxBallotSummary>,
    asks: Vec<Named<AskView>>,
    /// The seats in the electorate that haven't voted.
    not_voted: Vec<Named<NonVoter>>,
    /// The member groups whose vote arrived after the deadline.
    #[serde(skip)]
    late: Vec<SeatId>,
    /// For a mirror, the original's content, if it matches the hash that is being voted on.
    #[serde(skip_serializing_if = "Option::is_none")]
    original: Option<ContentView>,
    /// The oversight groups' notices of the proposal, by their addresses.
    notices: BTreeMap<String, Notice>,
    #[serde(skip)]
    group: String,
    #[serde(skip)]
    around: GroupContext,
    #[serde(skip)]
    payments: Payments,
    #[serde(skip_serializing_if = "Option::is_none")]
    you: Option<VoterStatus>,
    #[serde(skip_serializing_if = "Option::is_none")]
    joint: Option<JointResult>,
}

#[derive(Debug, Serialize)]
struct NonVoter {
    seat: SeatId,
}

/// Reads a proposal, and what it needs from `viewer`.
pub async fn read(
    reader: &Reader<'_>,
    number: ProposalId,
    viewer: Option<&SeatView>,
) -> Result<ProposalReport, CliError> {
    let proposal = reader.proposal(number).await?;
    let progress = Progress::read(reader, number).await?;
    let you = match viewer {
        Some(seat) => Some(VoterStatus::of(reader, &proposal, progress.as_ref(), seat).await?),
        None => None,
    };
    let joint = joint_result::read(reader, &proposal).await;
    let address = reader.address();
    let mut around = GroupContext::read(reader, Some(number)).await?;
    let late = late_groups(reader, number, &mut around.model).await;
    let (model, named) = (&around.model, around.words(address));
    let read = model
        .group(address)
        .and_then(|group| Some((group, group.proposal(number)?)));
    let (group, read) = read.ok_or_else(|| {
        CliError::refused(format!(
            "proposal {number} is of a kind that this version doesn't support: update folkmoot"
        ))
    })?;
    Ok(ProposalReport {
        now: model.now.at,
        proposal: read.view.clone(),
        content: read.content.clone(),
        ballots: read
            .ballots
            .iter()
            .map(|one| Named::new(&named, one.seat, one.clone()))
            .collect(),
        progress,
        box_ballots: read.box_ballots().to_vec(),
        asks: read
            .asks
            .iter()
            .map(|one| Named::new(&named, one.seat, one.clone()))
            .collect(),
        not_voted: read
            .silent()
            .map(|seat| Named::new(&named, seat, NonVoter { seat }))
            .collect(),
        late,
        original: read
            .mirrors()
            .and(model.content(group, read))
            .map(|(_, content)| content.clone()),
        notices: model
            .groups
            .iter()
            .filter_map(|(house, it)| Some((house.clone(), it.notice(address, number)?.clone())))
            .collect(),
        group: address.to_owned(),
        around,
        payments: Payments::default(),
        you,
        joint,
    })
}

/// Describes a proposal's status and state in one phrase, as `group show` does in two lines. This reads the whole group.
pub async fn describe_status(reader: &Reader<'_>, number: ProposalId) -> Result<String, CliError> {
    let mut report = Box::pin(read(reader, number, None)).await?;
    report.read_payments();
    let status = match &report.progress {
        Some(progress) => progress.status(&report.proposal),
        None => display::status(&report.proposal, report.now),
    };
    Ok(match report.state() {
        Some(state) if !status.contains(&state) => format!("{status} ({state})"),
        _ => status,
    })
}

/// Only the member group itself stores that its vote was late. One that can't be read is left out. Adds those
/// groups to the model, because their votes bear on the proposal's state.
async fn late_groups(joint: &Reader<'_>, number: ProposalId, model: &mut Model) -> Vec<SeatId> {
    let own = model.group(joint.address());
    let proposal = own.and_then(|group| group.proposal(number));
    let asks = proposal.map(|one| one.asks.clone()).unwrap_or_default();
    let mut late = Vec::new();
    for ask in &asks {
        let member = joint.of(&ask.group);
        let mirror = member.mirror_of(joint.address(), number).await;
        let Ok(Some(mirror)) = mirror else {
            continue;
        };
        let cast = mirror
            .roll_up
            .filter(|roll_up| roll_up.ballot != UpstreamBallot::Signal(Signal::NotCast));
        if cast.is_some_and(|roll_up| roll_up.verdict == Verdict::Late) {
            late.push(ask.seat);
            drop(
                model
                    .read(joint.client(), &ask.group, [mirror.proposal].into())
                    .await,
            );
        }
    }
    late
}

impl ProposalReport {
    fn non_voter(&self, named: &Words, seat: SeatId) -> String {
        let member = format!("member {}", named.seat(seat));
        if self.late.contains(&seat) {
            format!("{member}: its vote arrived late, and wasn't counted")
        } else {
            member
        }
    }

    /// Adds the payees and the state of their payments, which only the text for people shows.
    pub fn read_payments(&mut self) {
        let actions = &self.original.as_ref().unwrap_or(&self.content).actions;
        self.payments = Payments::read(&self.group, self.proposal.proposal, actions);
    }

    /// Formats the ballots as CSV, with a row for each seat in the electorate.
    pub fn csv(&self) -> String {
        let (words, options) = (display::locale(), self.proposal.ballot_options);
        let name = |seat| {
            words.foreign(
                self.around
                    .model
                    .seat_name(&self.group, seat)
                    .unwrap_or_default(),
            )
        };
        let cast = self
            .ballots
            .iter()
            .map(|one| &one.of)
            .filter(|one| !one.lapsed)
            .map(|one| {
                [
                    one.seat.to_string(),
                    name(one.seat),
                    words.cast(&one.cast, options),
                    one.weight.to_string(),
                    visible(&one.reason, true),
                    words.instant(one.at),
                    folkmoot_words::spreadsheet_time(one.at),
                ]
            });
        let row = |seat: SeatId, vote: &str, weight: &str| {
            [&seat.to_string(), &name(seat), vote, weight, "", "", ""].map(str::to_owned)
        };
        let named = self.around.words(&self.group);
        let in_box = self
            .box_ballots
            .iter()
            .map(|one| row(one.seat, &box_choice(&named, one), "1"));
        let silent = self.not_voted.iter().map(|one| row(one.of.seat, "", ""));
        csv(
            [
                "seat", "name", "vote", "weight", "reason", "when", "when_utc",
            ],
            cast.chain(in_box).chain(silent),
        )
    }

    fn status_lines(&self) -> Vec<String> {
        let mut lines = vec![summary(
            &self.around.words(&self.group),
            &self.proposal,
            self.progress.as_ref(),
            self.now,
        )];
        lines.extend(self.state().as_deref().map(indent));
        lines.extend(self.you.iter().map(|you| indent(&you.words())));
        lines
    }

    /// Returns the state that the web app shows, if it adds something to the contract's status.
    fn state(&self) -> Option<String> {
        let on_site = self.payments.state.clone();
        on_site
            .or_else(|| self.state_on_chain())
            .or_else(|| self.joint.as_ref().map(joint_result::describe))
    }

    fn state_on_chain(&self) -> Option<String> {
        let model = &self.around.model;
        let group = model.group(&self.group)?;
        let proposal = group.proposal(self.proposal.proposal)?;
        // The report has its own lines for a ballot box, and for a partner's vote.
        let uses_box = self.progress.as_ref().is_some_and(Progress::replaces_tally);
        if uses_box || proposal.mirrors().is_some() {
            return None;
        }
        let sources = Sources {
            words: display::locale(),
            chain: model,
            model,
            off_chain: &OffChain::default(),
        };
        let state = sources.state(group, proposal);
        (!state.is_plain).then(|| display::line(&state.label))
    }

    fn effects(&self) -> Vec<String> {
        let model = &self.around.model;
        let home = model
            .group(&self.group)
            .and_then(|group| model.original(group, group.proposal(self.proposal.proposal)?));
        let home = home.map_or(self.group.as_str(), |(group, _)| group.address());
        let mut lines = match (&self.original, self.proposal.origin.is_mirror()) {
            (None, true) => {
                return vec![
                    "the group votes yes on another group's proposal, \
                but no proposal with the expected hash was found"
                        .to_owned(),
                ];
            }
            (Some(_), _) => vec![format!(
                "the group votes yes on this proposal in {}, verified by its hash:",
                self.around.words(home).address(home)
            )],
            (None, false) => Vec::new(),
        };
        match self
            .original
            .as_ref()
            .unwrap_or(&self.content)
            .actions
            .as_slice()
        {
            [] => lines.push("it is a statement, with no actions".to_owned()),
            actions => lines.extend(actions.iter().map(|action| {
                let description = self.around.called.action(home, action);
                self.payments.name_payee(action, description)
            })),
        }
        let actions = &self.original.as_ref().unwrap_or(&self.content).actions;
        lines.extend(self.around.money_warnings(home, actions));
        lines
    }
}

/// Summarises a proposal: its status, its tally and the votes that it still needs.
pub fn summary(
    named: &Words,
    view: &ProposalView,
    progress: Option<&Progress>,
    now: u64,
) -> String {
    let mut lines = vec![bold(&display::proposal_title_in(named, view))];
    let is_open = view.status == Status::Open;
    if let Some(progress) = progress.filter(|progress| progress.replaces_tally()) {
        lines.push(indent(&progress.lines(view).join("\n")));
    } else {
        lines.push(format!(
            "  {}",
            display::plain_reason(&display::status(view, now))
        ));
        lines.push(indent(&display::tally(
            &view.rule,
            &view.electorate,
            &view.tally,
        )));
        // Otherwise "rejected" could appear above "100% in favour" without a reason.
        if view.status == Status::Rejected {
            lines.push(indent(&display::locale().rule(&view.rule)));
        }
        let missing = display::locale().missing_yes(&view.rule, &view.electorate, &view.tally);
        lines.extend(
            missing
                .filter(|_| is_open)
                .map(|missing| format!("  {missing}")),
        );
    }
    let formalities = progress.map(|progress| &progress.formalities);
    if let Some(seat) = formalities.and_then(|found| found.recused) {
        lines.push(format!(
            "  member {} has no vote, because the proposal is about them",
            named.seat(seat)
        ));
    }
    if is_open && formalities.is_none_or(|found| found.election.is_none()) {
        let procedure = match &view.electorate_kind {
            ElectorateKind::Role(role) => format!("vote of the {}", display::line(role)),
            _ => display::line(&view.procedure),
        };
        let rule = display::locale().rule(&view.rule);
        lines.push(format!("  {rule} ({procedure})"));
    }
    lines.extend(display::describe_roll_up(named, view, now).map(|up| format!("  {up}")));
    lines.join("\n")
}

const fn effects_heading(status: Status) -> &'static str {
    match status {
        Status::Executed => "What it did",
        Status::Passed | Status::ExecutionFailed => "When it is executed",
        _ if status.is_final() => "What it would have done",
        _ => "If it passes",
    }
}

fn ask(named: &Words, ask: &AskView) -> String {
    let state = match &ask.state {
        AskState::Waiting {} => "not asked yet".to_owned(),
        AskState::Asked { at } => format!("asked {}", display::instant(*at)),
        AskState::Failed { reason } => {
            let reason = display::line(&display::contract_reason(reason));
            format!("could not be asked: {reason}; it can be tried again")
        }
        AskState::NotAsked { reason: None } => "not asked".to_owned(),
        AskState::NotAsked {
            reason: Some(reason),
        } => format!(
            "not asked: {}",
            display::line(&display::contract_reason(reason))
        ),
    };
    format!(
        "member {}, group {}: {state}",
        named.seat(ask.seat),
        ask.group
    )
}

fn ballot(named: &Words, view: &ProposalView, ballot: &BallotView) -> String {
    let reason = match ballot.reason.as_str() {
        "" => String::new(),
        reason => format!(": {}", display::inline_text(reason)),
    };
    let lapsed = if ballot.lapsed {
        " (lapsed: cast in an earlier round)"
    } else {
        ""
    };
    format!(
        "member {}: {}, {}{reason}{lapsed}",
        named.seat(ballot.seat),
        named.cast(&ballot.cast, view.ballot_options),
        display::instant(ballot.at)
    )
}

impl Report for ProposalReport {
    fn words(&self) -> String {
        let mut lines = self.status_lines();
        match &self.original.as_ref().unwrap_or(&self.content).text {
            TextView::None {} => {}
            TextView::Stored { text } => {
                lines.push(bold("Text"));
                lines.push(indent(&display::text(text)));
            }
            TextView::Carried { sha256 } => {
                lines.push(format!(
                    "Its text is in the opening transaction (sha-256 {sha256})."
                ));
            }
            TextView::Linked { uri, sha256 } => {
                let uri = display::line(uri);
                lines.push(format!("Its text is at {uri} (sha-256 {sha256})."));
            }
        }
        let named = self.around.words(&self.group);
        let notices = self.notices.iter().filter_map(|(house, notice)| {
            Some(format!(
                "{}\n{}",
                named.address(house),
                indent(&self.around.notice(self.around.model.group(house)?, notice))
            ))
        });
        let in_box = self.box_ballots.iter().map(|one| {
            format!(
                "member {}: {}",
                named.seat(one.seat),
                box_choice(&named, one)
            )
        });
        let parts = [
            (effects_heading(self.proposal.status), self.effects()),
            ("Oversight groups", notices.collect()),
            (
                "Member groups",
                self.asks.iter().map(|one| ask(&named, &one.of)).collect(),
            ),
            (
                "Ballots",
                self.ballots
                    .iter()
                    .map(|one| ballot(&named, &self.proposal, &one.of))
                    .chain(in_box)
                    .collect(),
            ),
            (
                "Not voted",
                self.not_voted
                    .iter()
                    .map(|one| self.non_voter(&named, one.of.seat))
                    .collect(),
            ),
        ];
        for (title, part) in parts.into_iter().filter(|(_, part)| !part.is_empty()) {
            lines.extend([bold(title), indent(&part.join("\n"))]);
        }
        lines.join("\n")
    }
}
