//! Joint voting: each member group decides by its own rules, and casts one *upstream vote* in its parent group.
//!
//! **Rule.** The contract computes a group's upstream vote from its members' ballots. Anybody can trigger each step, so a
//! relayer can neither forge a vote nor withhold one. Only a partner on another site is trusted to report its own vote.
//!
//! **Steps.**
//!
//! 1. A representative or a decision opens a proposal in the parent group, through [`upstream`].
//! 2. [`fan_out`] asks each member group, which opens a *mirror*: its own proposal on the same question. [`ask_results`] records who was asked.
//! 3. The members vote on the mirror, which ends before the joint proposal does.
//! 4. [`roll_up`] turns the mirror's outcome into the upstream vote, and sends it to the parent.
//! 5. The parent answers with a verdict: counted, late, superseded or moot.
//!
//! **Invariants.**
//!
//! - A member group's vote counts at most once in each round, however often it is rolled up.
//! - Every level takes its voters from the start of the block in which the first proposal opened.
//! - A member group that fails to open its mirror doesn't affect the others. If it is never asked, its vote counts as not cast.
//! - An upstream vote that doesn't count is reported with an `attention_needed` event.
//!
//! [`parties`] covers proposals between some of the member groups, and [`silence`] tracks groups that have stopped voting.
//! [`upstream_proposals`] remembers which proposals a decision opened. [`crate::links`] links the groups.

pub(crate) mod ask_results;
pub(crate) mod fan_out;
pub(crate) mod parties;
pub(crate) mod roll_up;
pub(crate) mod silence;
pub(crate) mod upstream;
pub(crate) mod upstream_proposals;
