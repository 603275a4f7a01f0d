//! No partner loses more than it approved, whichever periods the late costs belong to.

use folkmoot_services::books::Decision;

use super::clubs::{finish, founders, pass, spend};
use crate::ventures::funded_venture;

/// A day before the Paddlers joined.
const FIRST_PERIOD: Option<&str> = Some("2026-01-01");

#[tokio::test]
async fn a_leaver_owes_at_most_its_refund_for_a_cost_of_an_earlier_period() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    let third = hikers.found_paddlers().await;
    let paddlers = hikers.paddlers(&third);
    paddlers.join(&both).await;
    let all = [hikers, swimmers, paddlers];
    finish(&all).await;
    spend(&all, 72_000).await;
    swimmers.leave().await;
    assert_eq!(finish(&all).await[1], 84_000);
    // A third of this is $45, but the Swimmers got only $40 back.
    hikers.record(-13_500, FIRST_PERIOD).await;
    assert_eq!(finish(&all).await[1], 80_000);
}

#[tokio::test]
async fn spending_everything_after_a_late_cost_takes_only_the_shares() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    let third = hikers.found_paddlers().await;
    let paddlers = hikers.paddlers(&third);
    paddlers.join(&both).await;
    let all = [hikers, swimmers, paddlers];
    finish(&all).await;
    hikers.record(-27_000, FIRST_PERIOD).await;
    assert_eq!(finish(&all).await, [60_000, 80_000, 70_000]);
    spend(&all, 63_000).await;
    hikers.propose(&venture.venture, Decision::Close {}).await;
    pass(&all).await;
    assert_eq!(finish(&all).await, [60_000, 80_000, 70_000]);
}
