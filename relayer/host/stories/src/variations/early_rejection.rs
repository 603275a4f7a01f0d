//! Variation a: a group has rejected a proposal, but its vote could still be either no or abstain.

use folkmoot_rules::{Choice, Outcome as Decided, Rule, Signal, UpstreamBallot};

use super::common::UNPAID;
use crate::charters::{Terms, upstream};
use crate::error::{Context, StoryResult, expect, expect_refused};
use crate::host::Host;
use crate::joint_venture::participants::Venture;

/// Variation a: at 13 to 13, OEM can no longer reach 75%. It could still end up voting no or abstaining, so nobody can
/// roll up its vote yet. At 24 to 16 it abstains.
pub async fn a_rejection_waits_until_its_signal_is_final(host: &dyn Host) -> StoryResult<()> {
    let terms = Terms::standard(&host.setting().denom);
    let oem = upstream(terms.oem, Rule::three_quarters());
    let venture = Venture::joined(host, Terms { oem, ..terms }).await?;
    let joint = venture.propose_bbq().await?;
    let [in_oem, _] = venture.await_fan_out(&joint).await?;
    venture.oem_votes(&in_oem, 13, 13).await?;
    in_oem.expect_outcome(Decided::Rejected).await?;
    host.settle()
        .await
        .context("processing the votes at 13 to 13")?;
    let early = in_oem.roll_up(venture.joes_account()?).await;
    expect_refused("a) a no at 13 : 13", early, "undecided")?;

    let late = venture.members.iter().skip(26).enumerate();
    let choose = |index| if index < 11 { Choice::Yes } else { Choice::No };
    let late: Vec<_> = late
        .take(14)
        .map(|(index, person)| (person, choose(index)))
        .collect();
    in_oem.vote(&late).await?;
    expect("a) OEM's votes", &in_oem.weights().await?, &[24, 16, 0, 0])?;
    venture.advance_to(in_oem.deadline().await?).await?;
    host.settle().await.context("passing on the vote of OEM")?;
    let abstain = UpstreamBallot::Signal(Signal::Abstain);
    joint
        .expect_vote_of(&venture.oem, Some((abstain, true)))
        .await?;
    venture.expect_treasuries(UNPAID).await
}
