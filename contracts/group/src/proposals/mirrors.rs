//! Opens mirrors: proposals that a group decides under its upstream policy because another group asked.

use cosmwasm_std::{Env, Response, Storage};
use folkmoot_rules::{Seconds, Tally};

use crate::cells::group::Group;
use crate::charter::ElectorateKind;
use crate::charter::charters::charter_at;
use crate::error::{ContractError, LinkError, ProposalError};
use crate::json::binary;
use crate::msg::{Height, ProposalId, SignalAnswer, Verdict};
use crate::proposals::content_hash::ContentHash;
use crate::proposals::proposal::{Contested, Progress, Proposal, StoredOrigin};
use crate::proposals::{book, formalities};
use crate::seats::registry;

/// A request to open a mirror.
pub(crate) struct Asked {
    /// The charter and the electorate are taken from the start of this block.
    pub height: Height,
    pub title: String,
    pub version: u32,
    pub content_hash: ContentHash,
    pub origin: StoredOrigin,
    /// The mirror must end before this time, in Unix seconds.
    pub before: u64,
}

/// Opens a mirror, and returns its id and voting deadline.
///
/// # Errors
/// The group is past its sunset, nobody had a vote at that height, or the mirror would end too late.
pub(crate) fn open(
    storage: &mut dyn Storage,
    env: &Env,
    asked: Asked,
) -> Result<(ProposalId, u64), ContractError> {
    let height = asked.height;
    let nobody = ProposalError::EmptyElectorate { height };
    let Some((found, sunset)) = charter_at(storage, height)? else {
        return Err(nobody.into());
    };
    let now = env.block.time.seconds();
    if sunset.is_some_and(|sunset| now >= sunset) {
        Group::load(storage)?.must_last(env)?;
    }
    let totals = registry::totals_at(storage, height)?;
    if totals.all.seats == 0 {
        return Err(nobody.into());
    }
    let in_time = |time: u64| sunset.map_or(time, |sunset| time.min(sunset));
    let round = &found.charter.spec().upstream.round;
    let period = match asked.origin {
        StoredOrigin::Mirror { .. } => {
            let left = Seconds(asked.before.saturating_sub(now));
            found.charter.spec().mirror_period(left)
        }
        _ => round.period,
    };
    let deadline = in_time(period.after(now));
    let at_the_latest = in_time(round.longest(1).after(now));
    if at_the_latest >= asked.before {
        return Err(LinkError::Deadline {
            mirror: at_the_latest,
            joint: asked.before,
        }
        .into());
    }
    let mut mirror = Proposal {
        title: asked.title,
        version: asked.version,
        content_hash: asked.content_hash,
        origin: asked.origin,
        charter: found.number,
        opened_at: now,
        opened_height: Height(env.block.height),
        deadline,
        kind: ElectorateKind::CoreSeats,
        revoting: round.revoting,
        acts: false,
        electorate: totals.all,
        groups: totals.groups,
        parties: Vec::new(),
        ballot_options: round.rule.ballot_options(),
        concerned: Vec::new(),
        path: None,
        voters: Vec::new(),
        newcomers_from: None,
        formalities: None,
        combined_with: Vec::new(),
        progress: Progress::default(),
        tally: Tally::default(),
        contested: Contested::default(),
    };
    formalities::apply(storage, &mut mirror, &[], sunset, None)?;
    Ok((book::open(storage, &mirror)?, deadline))
}

/// Sets the verdict on a signal as response data for the group that sent it.
pub(crate) fn answer(response: Response, verdict: Verdict) -> Response {
    response.set_data(binary(&SignalAnswer { verdict }))
}
