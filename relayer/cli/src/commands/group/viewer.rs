//! Finds the seat of the user who is viewing a group, and whether that user still has to vote.

use clap::Args;
use folkmoot_api::msg::{BallotView, Cast, ProposalView, SeatView, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_journal::BoxBallotSummary;
use folkmoot_rules::{BallotOptions, SeatId, Status};
use folkmoot_words::Words;
use serde::Serialize;

use crate::args::KeystoreArgs;
use crate::ballot_box::progress::Progress;
use crate::chain::reader::Reader;
use crate::keystore::address_of;
use crate::output::{good, warn};
use crate::{CliError, display, parse};

const KEY: &str = "FOLKMOOT_KEY";

/// Whose view it is.
#[derive(Args, Debug)]
pub struct ViewerArgs {
    /// Show what this key or wallet needs to do. Optional if you have only one key
    #[arg(
        long = "as",
        alias = "key",
        env = KEY,
        value_name = "KEY|WALLET",
        hide_env_values = true
    )]
    viewer: Option<String>,
    #[command(flatten)]
    keys: KeystoreArgs,
}

impl ViewerArgs {
    /// Returns the viewer's seat in a group, if there is a viewer and they have one.
    pub async fn seat(
        &self,
        reader: &Reader<'_>,
        prefix: &str,
    ) -> Result<Option<SeatView>, CliError> {
        let Some(wallet) = self.wallet(prefix)? else {
            return Ok(None);
        };
        let seat = reader.seat_of(&wallet).await?;
        match (seat, &self.viewer) {
            // `FOLKMOOT_KEY` also applies to commands about other groups, so only `--as` causes an error.
            (None, Some(viewer)) if std::env::var(KEY).ok().as_ref() != Some(viewer) => {
                Err(CliError::refused(format!(
                    "{wallet} is not a member of {}",
                    reader.group().await?.name
                )))
            }
            (seat, _) => Ok(seat),
        }
    }

    /// Returns the wallet that `--as` names, or else that of the only key in the keystore.
    pub fn wallet(&self, prefix: &str) -> Result<Option<String>, CliError> {
        let keys = self.keys.list()?;
        let key = match &self.viewer {
            Some(viewer) => match keys.iter().find(|key| key.name.is(viewer)) {
                Some(key) => key,
                None => {
                    parse::check_prefix(viewer, prefix)?;
                    return Ok(Some(parse::wallet(viewer)?.key().to_owned()));
                }
            },
            None => match keys.as_slice() {
                [only] => only,
                _ => return Ok(None),
            },
        };
        Ok(Some(address_of(key, prefix)?))
    }
}

/// A member's part in the vote on a proposal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct VoterStatus {
    seat: SeatId,
    name: String,
    /// The seat's weight in the proposal's electorate.
    weight: u64,
    /// The seat's current ballot, if any.
    ballot: Option<BallotView>,
    #[serde(skip_serializing_if = "Option::is_none")]
    box_ballot: Option<BoxBallotSummary>,
    /// Whether the member still has to vote.
    vote: bool,
    #[serde(skip)]
    box_choice: Option<String>,
    #[serde(skip)]
    vote_command: String,
    #[serde(skip)]
    is_in_notice: bool,
    #[serde(skip)]
    options: BallotOptions,
    #[serde(skip)]
    by_group: bool,
}

impl VoterStatus {
    /// Queries the seat's weight and ballot.
    pub async fn of(
        reader: &Reader<'_>,
        view: &ProposalView,
        progress: Option<&Progress>,
        seat: &SeatView,
    ) -> Result<Self, CliError> {
        let weight = reader.weight(view.proposal, seat.seat).await?;
        let ballot = reader.ballot(view.proposal, seat.seat).await?;
        let ballot = ballot.filter(|ballot| !ballot.lapsed);
        let (group, id) = (reader.address(), view.proposal);
        let box_ballot = match progress.filter(|found| found.ballot_box.is_some()) {
            Some(found) => {
                reader
                    .ballot_box(&found.formalities.ballot_box)
                    .ballot(id, seat.seat)
                    .await?
            }
            None => None,
        };
        let box_ballot = box_ballot.map(BoxBallotSummary::from);
        let vote_command = if progress.is_some_and(|found| found.formalities.election.is_some()) {
            format!("folkmoot election vote {group} {id} NAME…")
        } else {
            format!(
                "folkmoot vote {group} {id} {}",
                display::choices(view.ballot_options)
            )
        };
        let has_voted = box_ballot
            .as_ref()
            .is_some_and(|ballot| ballot.cast_by == seat.seat)
            || ballot.as_ref().is_some_and(|ballot| !is_delegated(ballot));
        let by_group = matches!(seat.holder, Holder::Group { .. });
        let open = view.status == Status::Open && seat.standing == Standing::Core;
        Ok(Self {
            seat: seat.seat,
            name: seat.name.clone(),
            weight,
            vote: open
                && weight > 0
                && !has_voted
                && !by_group
                && progress.is_none_or(Progress::takes_ballots),
            ballot,
            box_choice: progress
                .zip(box_ballot.as_ref())
                .map(|(found, ballot)| box_choice(&found.named, ballot)),
            box_ballot,
            vote_command,
            is_in_notice: open && progress.is_some_and(Progress::is_in_notice),
            options: view.ballot_options,
            by_group,
        })
    }

    /// Describes the status in one line, addressed to the member.
    pub fn words(&self) -> String {
        let who = format!("You, {} (member {})", display::line(&self.name), self.seat);
        if let Some(choice) = &self.box_choice {
            return good(&format!("{who}, voted: {choice}."));
        }
        match &self.ballot {
            Some(ballot) if is_delegated(ballot) => good(&format!(
                "{who}, count as {} through your delegate; vote yourself to override that.",
                display::locale().cast(&ballot.cast, self.options)
            )),
            Some(ballot) => good(&format!(
                "{who}, voted {}.",
                display::locale().cast(&ballot.cast, self.options)
            )),
            None if self.by_group => format!("{who}, vote through your own group's decision."),
            None if self.weight == 0 => format!("{who}, can't vote on this proposal."),
            None if self.is_in_notice => format!("{who}, can vote after the notice period."),
            None if self.vote => warn(&format!("{who}, have not voted: {}", self.vote_command)),
            None => format!("{who}, did not vote."),
        }
    }
}

/// Whether a delegate cast the ballot for the seat.
const fn is_delegated(ballot: &BallotView) -> bool {
    matches!(ballot.cast, Cast::Carried { .. })
}

/// Describes a ballot in an election or a secret vote.
pub fn box_choice(named: &Words, ballot: &BoxBallotSummary) -> String {
    let choice = match ballot.candidates.as_deref() {
        None => "secret".to_owned(),
        Some([]) => "blank".to_owned(),
        Some(seats) => format!(
            "for {}",
            named.list(seats.iter().map(|seat| named.seat(*seat)))
        ),
    };
    if ballot.cast_by == ballot.seat {
        choice
    } else {
        format!("{choice}, through delegate {}", named.seat(ballot.cast_by))
    }
}
