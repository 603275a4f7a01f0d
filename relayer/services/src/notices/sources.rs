//! Lists the features' notices for a member who has signed in. A new notice needs one line here.

use folkmoot_journal::Group;

use super::notice::Notice;
use crate::context::Context;
use crate::error::Error;

/// Returns the notices that come with the caller's own seat in a group.
pub async fn of_seat(cx: Context<'_>, group: &Group) -> Result<Vec<Notice>, Error> {
    let mut all = Vec::new();
    all.extend(super::books::tasks(cx, group).await?);
    all.extend(crate::books::to_check::notices(cx, group).await?);
    Ok(all)
}

/// Returns the notices that a group has for its own members and for its partners' members alike.
pub async fn of_group(cx: Context<'_>, group: &Group) -> Result<Vec<Notice>, Error> {
    let mut all = Vec::new();
    Ok(all)
}
