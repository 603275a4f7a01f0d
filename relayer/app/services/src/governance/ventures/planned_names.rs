//! Names partners on other sites before the model has them. It has a proxy only once a group proposes to link with it.

use super::access::current_plans;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::group_names::remote_identity;

/// A group on another site that only a plan knows so far.
pub struct PlannedPartner {
    /// The address of its proxy on this site's chain.
    pub address: String,
    /// In quotation marks, for use in a sentence.
    pub name: String,
    /// The name, with the group's site and code.
    pub label: String,
}

/// Returns the partners in the caller's current plans that the model doesn't have.
pub async fn planned_partners(cx: Context<'_>) -> Result<Vec<PlannedPartner>, Error> {
    let plans = current_plans(cx).await?;
    let partners = plans
        .iter()
        .flat_map(|plan| &plan.partners)
        .filter_map(|partner| partner.remote.as_ref()?.link.as_ref())
        .filter(|link| cx.chain.group(link.proxy()).is_none())
        .map(|link| {
            let party = link.partner();
            let identity = remote_identity(cx.words, &party.url, link.proxy());
            PlannedPartner {
                address: link.proxy().to_owned(),
                name: cx.words.quoted(&party.name),
                label: format!("{} ({identity})", cx.words.foreign(&party.name)),
            }
        });
    Ok(partners.collect())
}
