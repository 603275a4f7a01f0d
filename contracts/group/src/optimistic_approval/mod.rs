//! Optimistic approval: a passed decision takes effect unless an oversight group, its *overseer*, vetoes it in time.
//!
//! **Rule.** A procedure can have a review stage with a window. In the optimistic mode, silence approves. In the stricter mode,
//! *ratification*, the overseer must vote Yes. One group can both have overseers, and oversee others.
//!
//! **Steps.**
//!
//! 1. The proposal passes. Anybody sends `refer`, and [`outgoing_requests`] sends the overseer a review request.
//! 2. The overseer stores it in [`incoming_requests`]. For a ratification, it also opens a mirror.
//! 3. During the window, the overseer's members can raise [`concerns`], which may extend it once, or propose a [`veto`].
//! 4. Opening a veto puts the decision on hold. Executing the veto stops the decision, and a failed veto lifts the hold.
//!    The reviewed group applies those messages in [`responses`].
//! 5. The window ends without a veto, or the mirror's Yes is rolled up. The decision goes on to its next stage.
//!
//! **Invariants.**
//!
//! - An overseer can only approve, delay or stop a decision. It can't open, change or pay anything in the reviewed group.
//! - An optimistic window starts only when the overseer has accepted the request, or has failed to answer in two blocks.
//!   It ends only when both its time and its number of blocks have passed.
//! - For one window after a veto, silence approves no decision that [`repeats`] any of its actions.
//! - A review request has a gas limit and its errors are caught, so a broken overseer can't make `refer` fail for a person.
//!
//! [`review_store`](crate::state::optimistic_approval::review_store) holds the records of both sides, and [`queries`] answers queries. [`crate::links::overseers`] links
//! the groups.

pub(crate) mod concerns;
pub(crate) mod incoming_requests;
pub(crate) mod outgoing_requests;
pub(crate) mod queries;
pub(crate) mod repeats;
pub(crate) mod responses;
mod similarity;
pub(crate) mod veto;
