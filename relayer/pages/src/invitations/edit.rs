//! Fills in a list again for its author. A signing request has no copy of it, because others can open that request.

use folkmoot_api::action::Action;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_services::founding::Person;
use folkmoot_services::invitations::own_list;
use folkmoot_words::csv;

use crate::request::{RequestContext, Submission, value};

/// Puts the names and addresses back into the form that prepared `act`, if the visitor sent it.
pub(crate) async fn restore_list(
    req: &RequestContext,
    group: &str,
    act: &ExecuteMsg,
    form: &mut Submission,
) {
    if value(&form.values, "form") != "invite" {
        return;
    }
    let spec = match act {
        ExecuteMsg::Invite(spec) => spec,
        ExecuteMsg::Propose { proposal } => match proposal.actions.as_slice() {
            [Action::Invite(spec)] => spec,
            _ => return,
        },
        _ => return,
    };
    let Ok(group) = req.group_at(group) else {
        return;
    };
    let people = own_list(req.services(), group, &spec.list).await;
    let Some(people) = people.ok().filter(|people| !people.is_empty()) else {
        return;
    };
    let row = |person: Person| {
        [
            person.name,
            person.email,
            person.standing.as_str().to_owned(),
        ]
    };
    let list = csv(["name", "email", "standing"], people.into_iter().map(row));
    let list = list.trim_start_matches('\u{feff}').to_owned();
    form.values.insert("members".to_owned(), list);
}
