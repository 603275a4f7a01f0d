//! Computes a proposal's state from its stored facts and the time, by combining the vote with the stages after it.

use crate::deciding::{Rounds, Stand, stand};
use crate::moment::Moment;
use crate::status::{Course, Facts, course};
use crate::upstream::Translation;
use crate::vocabulary::Outcome;

/// A proposal's complete state at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Judged {
    /// The state of the vote. The outcome is undecided if the proposal was withdrawn or superseded before it was fixed.
    pub stand: Stand,
    /// The status, and the stages that led to it.
    pub course: Course,
    /// The stored facts, with `deadline` set to the end of the current or deciding phase.
    pub facts: Facts,
}

/// Computes a proposal's state at `now`. For a mirror, `translation` determines how the outcome becomes the group's
/// vote. The deadline comes from `rounds`, and `facts.deadline` is ignored.
#[must_use]
pub fn judge(
    rounds: &Rounds,
    early_finish: bool,
    translation: Option<&Translation>,
    facts: Facts,
    now: Moment,
) -> Judged {
    let mut stand = stand(rounds, early_finish, translation, facts.moved, now.at);
    let facts = Facts {
        deadline: stand.ends,
        ..facts
    };
    let mut course = course(&facts, stand.at_end, now);
    course.status = stand.shown(course.status);
    let taken_back = facts.ended.is_some_and(|ended| ended.is_taken_back());
    if taken_back && facts.moved.is_none() {
        stand.outcome = Outcome::Undecided;
    }
    Judged {
        stand,
        course,
        facts,
    }
}
