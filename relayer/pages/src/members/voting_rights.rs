//! The forms that suspend the votes of several members, or give them back.

use folkmoot_api::action::Action;
use folkmoot_api::limits::MAX_ACTIONS;
use folkmoot_api::msg::Standing;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::describe::offers::{VOTERS_FIELD, has_suspendable_vote};
use crate::ui::Form;

/// Reads the members who get `standing`.
pub(crate) fn read(form: &mut Form<'_>, group: &Group, standing: Standing) -> Option<Vec<Action>> {
    let chosen = form.any_seats(VOTERS_FIELD, group, |seat| {
        seat.standing.is_core() != standing.is_core() && has_suspendable_vote(group, seat)
    });
    if !(1..=MAX_ACTIONS).contains(&chosen.len()) {
        let words = &form.req.words;
        let error = say!(
            words,
            "fault-voters",
            most = MAX_ACTIONS,
            count = chosen.len()
        );
        form.add_error(VOTERS_FIELD, error);
        return None;
    }
    let change = |seat| {
        Some(Action::ChangeSeat {
            seat,
            revision: group.state.seats.get(seat)?.revision,
            name: None,
            standing: Some(standing),
            holder: None,
            weight: None,
        })
    };
    chosen.into_iter().map(change).collect()
}
