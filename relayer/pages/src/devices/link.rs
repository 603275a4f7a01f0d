//! The link that connects a new device with one session of a member.

use folkmoot_api::wallet::Wallet;
use folkmoot_rules::Seconds;
use folkmoot_services::secret::{id_of, random_token};
use folkmoot_services::sessions::Expiring;
use serde::{Deserialize, Serialize};

use crate::error::Refusal;
use crate::recovery::short_code::{code_of, normalised};
use crate::request::RequestContext;
use crate::signing::passkeys;

#[derive(Serialize, Deserialize)]
pub(super) struct DeviceLink {
    /// The key that created the link.
    pub(super) owner: String,
    /// The credential ID of that key. A device that has it is refused a second passkey.
    pub(super) owners_passkey: Option<Vec<u8>>,
    pub(super) claim: Option<Claim>,
    /// Whether the owner has typed the claim's code.
    pub(super) is_approved: bool,
}

/// The first key that was proved at the link.
#[derive(Serialize, Deserialize)]
pub(super) struct Claim {
    pub(super) key: Wallet,
    /// The [`RequestContext::browser_id`] of the only browser that is shown the key's code.
    pub(super) browser: String,
}

impl Expiring for DeviceLink {
    const KIND: &'static str = "device-link";
    const LIFETIME: Seconds = Seconds::minutes(10);
}

/// Returns the secret of the visitor's link with this name. It depends on the session's cookie, so it needn't be stored,
/// and no other session can find the link by its name.
pub(super) fn secret(req: &RequestContext, name: &str) -> String {
    code_of(&format!("device link {name} {}", req.cookie("session")))
}

fn token(secret: &str) -> String {
    format!("{}/{}", DeviceLink::KIND, normalised(secret))
}

impl DeviceLink {
    /// Returns the new link's name.
    pub(super) async fn create(req: &RequestContext, owner: &str) -> Result<String, Refusal> {
        let link = Self {
            owner: owner.to_owned(),
            owners_passkey: passkeys::signed_in(req),
            claim: None,
            is_approved: false,
        };
        let name = random_token();
        let token = token(&secret(req, &name));
        req.store_as(&token, &link).await?;
        Ok(name)
    }

    pub(super) async fn find(req: &RequestContext, secret: &str) -> Result<Option<Self>, Refusal> {
        Ok(req.site.tokens.get(&token(secret), req.clock()).await?)
    }

    /// Changes a link atomically, and allows another ten minutes for the next step.
    pub(super) async fn advance(
        req: &RequestContext,
        secret: &str,
        change: impl FnOnce(&mut Self),
    ) -> Result<(), Refusal> {
        let tokens = &req.site.tokens;
        let token = token(secret);
        let link = tokens.update(&token, req.clock(), change).await?;
        let link = link.ok_or_else(|| Refusal::missing("device-link-ended"))?;
        tokens.renew(&id_of(&token), &link, req.clock()).await?;
        Ok(())
    }
}
