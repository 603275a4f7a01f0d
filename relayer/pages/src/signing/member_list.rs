//! Fills in a list again for its author. A signing request has no copy of it, because others can open that request.

use folkmoot_api::action::Action;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::Group;
use folkmoot_services::founding::Person;
use folkmoot_services::invitations::own_list;
use folkmoot_words::csv;

use crate::describe::invited_names::MAX_INLINE;
use crate::request::{RequestContext, Submission, value};
use crate::ui::Form;

/// The hidden field with the hash of a list that is too long to include in the page for signing.
const STORED_LIST: &str = "stored-list";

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
    let spec = match (act, act.proposal()) {
        (ExecuteMsg::Invite(spec), _) => spec,
        (_, Some(proposal)) => match proposal.actions.as_slice() {
            [Action::Invite(spec)] => spec,
            _ => return,
        },
        _ => return,
    };
    if spec.count > MAX_INLINE {
        form.values
            .insert(STORED_LIST.to_owned(), spec.list.to_hex());
    } else if let Ok(group) = req.group_at(group)
        && let Some(list) = own_rows(req, group, &spec.list).await
    {
        form.values.insert("members".to_owned(), list);
    }
}

/// Fills in a long list, once its author has asked to edit it.
pub(crate) async fn restore_long_list(form: &mut Form<'_>, group: &Group) {
    let req = form.req;
    let hash = hex::decode(req.form_value(STORED_LIST)).unwrap_or_default();
    if !hash.is_empty()
        && let Some(list) = own_rows(req, group, &hash).await
    {
        form.replace_value("members", list);
    }
}

/// Returns a list as CSV, if the visitor stored it.
async fn own_rows(req: &RequestContext, group: &Group, list: &[u8]) -> Option<String> {
    let people = own_list(req.services(), group, list).await;
    let people = people.ok().filter(|people| !people.is_empty())?;
    let row = |person: Person| {
        [
            person.name,
            person.email,
            person.standing.as_str().to_owned(),
        ]
    };
    let list = csv(["name", "email", "standing"], people.into_iter().map(row));
    Some(list.trim_start_matches('\u{feff}').to_owned())
}
