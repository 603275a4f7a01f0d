//! Reads the arguments that name a plan or a link.

use folkmoot_protocol::site_api::ventures::{
    self, ForeignLink, PartnerInvitation, PartnerSecret, PlanStage, VenturePlan,
};

use crate::CliError;
use crate::signing::web_app::WebApp;

/// The error doesn't repeat the link, because it is a secret.
pub fn secret_of(link: &str) -> Result<PartnerSecret, CliError> {
    let Some((_, rest)) = link.trim().split_once("/partner/") else {
        return Err(CliError::refused(
            "LINK must be a partner's link, such as https://vote.example.org/partner/3f9c",
        ));
    };
    let secret = rest
        .chars()
        .take_while(char::is_ascii_alphanumeric)
        .collect();
    Ok(PartnerSecret { secret })
}

/// Returns a link's terms. A link that the site doesn't know may be another site's, so the site fetches them from there.
pub async fn open_link(app: &WebApp, link: &str) -> Result<PartnerInvitation, CliError> {
    let known = app.call(&ventures::READ_LINK, &[], &secret_of(link)?).await;
    if known.is_ok() {
        return known;
    }
    let link = link.to_owned();
    app.call(&ventures::OPEN_LINK, &[], &ForeignLink { link })
        .await
}

/// Returns the plan with this ID, or else the only unfinished plan with this name. Oversight has the names of both its groups.
pub async fn find_plan(app: &WebApp, wanted: &str) -> Result<VenturePlan, CliError> {
    let mut plans = app.call(&ventures::LIST, &[], &()).await?.plans;
    if let Some(index) = plans.iter().position(|plan| plan.id == wanted) {
        return Ok(plans.swap_remove(index));
    }
    plans.retain(|plan| matches!(plan.stage, PlanStage::Inviting | PlanStage::Voting));
    plans.retain(|plan| {
        let sides = plan
            .partners
            .iter()
            .filter(|partner| partner.side.is_some());
        let mut names = sides.map(|partner| &partner.name).chain([&plan.name]);
        names.any(|name| name.to_lowercase() == wanted.to_lowercase())
    });
    let count = plans.len();
    plans.pop().filter(|_| count == 1).ok_or_else(|| {
        CliError::refused(format!("your groups have {count} unfinished plans called {wanted:?}: give an ID from `folkmoot venture list`"))
    })
}
