//! Tells the members of a private group what a list that wasn't shuffled may reveal.

use folkmoot_journal::Group;
use folkmoot_services::invitations::order_may_reveal_names;

use crate::error::Refusal;
use crate::ui::Page;

pub(crate) async fn warn(page: &mut Page<'_>, group: &Group) -> Result<(), Refusal> {
    let req = page.req;
    if order_may_reveal_names(req.services(), group).await? {
        page.warning(req.t("list-order-reveals"));
    }
    Ok(())
}
