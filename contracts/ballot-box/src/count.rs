//! Collects the tellers' decryption shares, and opens the sum of a secret vote's ballots.

use cosmwasm_std::{Binary, Storage};
use folkmoot_api::ballot_box::{Answer, TellerShare, VoteStage};
use folkmoot_rules::SeatId;

use crate::ceremony::teller_index;
use crate::error::{BoxError, Result};
use crate::state::{SHARES, TELLERS};
use crate::vote::LoadedVote;
use crate::winners;

/// Checks a share against the box's own sum. With the last share needed, the box finds the totals itself, which takes one
/// point addition per vote. Nobody submits totals, so nobody can withhold or misstate them.
pub fn add_share(
    storage: &mut dyn Storage,
    vote: &mut LoadedVote,
    seat: SeatId,
    share: &Binary,
) -> Result<Answer> {
    vote.check_stage(VoteStage::Counting)?;
    let (ceremony, key) = vote.joint_key(storage)?;
    let tellers = TELLERS
        .load(storage, ceremony)?
        .ok_or(BoxError::NotATeller(seat))?;
    let teller = teller_index(&tellers, seat)?;
    let earlier = SHARES.all(storage, vote.scope)?;
    if earlier.iter().any(|one| one.teller == teller) {
        return Err(BoxError::Repeated(seat));
    }
    let turnout = vote.tally.turnout;
    let (_, sum) = vote.secret()?;
    key.check_share(teller, sum, share)?;
    let mut shares: Vec<_> = earlier
        .iter()
        .map(|one| (one.teller, one.share.as_slice()))
        .collect();
    shares.push((teller, share));
    if shares.len() >= usize::from(tellers.threshold) {
        vote.tally.totals = key.find_totals(sum, &shares, turnout.into())?;
    }
    let share = TellerShare {
        teller,
        share: share.clone(),
    };
    SHARES.save_at(storage, vote.scope, teller.into(), &share);
    Ok(match vote.tally.totals[..] {
        [] => Answer::Accepted,
        [yes, no] if vote.election().is_err() => {
            let [yes, no] = [yes, no].map(|votes| u32::try_from(votes).unwrap_or(turnout));
            Answer::Counted(yes, no, turnout - yes - no)
        }
        _ => winners::answer(&vote.settings, &vote.tally)?,
    })
}
