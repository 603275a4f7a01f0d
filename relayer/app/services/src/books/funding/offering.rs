//! Whether a group's pages offer stakes. Elsewhere, members would mistake them for the way to pay dues.

use folkmoot_journal::Group;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::common::access::require_statement;
use crate::books::common::store::Setting;

/// Whether the group holds stakes, or has funders or rules that need them.
pub fn uses_stakes(group: &Group) -> bool {
    let state = &group.state;
    !state.treasury.stakes.is_empty()
        || !state.treasury.cycles.is_empty()
        || !group.pending_stakes().is_empty()
        || !state.about.houses.is_empty()
        || state.about.charter.charter.weighs_by().is_some()
}

pub async fn offers_stakes(cx: Context<'_>, group: &Group) -> Result<bool, Error> {
    Ok(uses_stakes(group)
        || Setting::Stakes.load::<bool>(cx.db, group.address()).await? == Some(true))
}

pub async fn switch_stakes(cx: Context<'_>, group: &Group, is_on: bool) -> Result<(), Error> {
    require_statement(cx, group)?;
    Ok(Setting::Stakes
        .save(cx.db, group.address(), is_on.into())
        .await?)
}
