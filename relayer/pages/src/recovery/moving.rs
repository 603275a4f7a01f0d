//! A member's own choice of "My group is moving", which lets their session approve a passkey for another site.

use folkmoot_rules::Seconds;
use folkmoot_services::secret::id_of;
use folkmoot_services::sessions::Expiring;
use serde::{Deserialize, Serialize};

use crate::error::Refusal;
use crate::request::RequestContext;

#[derive(Serialize, Deserialize)]
struct Moving;

impl Expiring for Moving {
    const KIND: &'static str = "group-moving";
    const LIFETIME: Seconds = Seconds(60 * 60);
}

fn token(req: &RequestContext) -> String {
    format!("{}/{}", Moving::KIND, req.cookie("session"))
}

/// Call this only for a form that a signed-in member has posted. Choosing again starts a new hour.
pub(crate) async fn choose(req: &RequestContext) -> Result<(), Refusal> {
    let tokens = &req.site.tokens;
    let token = token(req);
    tokens.remove(&id_of(&token)).await?;
    req.store_as(&token, &Moving).await
}

pub(crate) async fn is_chosen(req: &RequestContext) -> Result<bool, Refusal> {
    let found: Option<Moving> = req.site.tokens.get(&token(req), req.clock()).await?;
    Ok(found.is_some())
}
