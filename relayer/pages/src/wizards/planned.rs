//! A group that is about to be created, with the names that it keeps off the chain.

use folkmoot_api::msg::InstantiateMsg;
use folkmoot_founding::Founding;
use folkmoot_rules::Seconds;
use serde::{Deserialize, Serialize};
use sqlx::AnyConnection;

use crate::error::Refusal;
use crate::register::{PrivateText, Profile, TextKind, add_texts};
use crate::request::RequestContext;
use crate::token::{Expiring, id_of};

/// Confirms a plan and makes the site the default heir. No page has this button, but programs may send it.
pub(super) const FOUND_FOR_SITE: &str = "found-for-site";

#[derive(Serialize, Deserialize)]
pub(super) struct Planned {
    /// Has references in place of private names.
    pub(super) founding: Founding,
    /// The members' real names, in the order of their seats.
    pub(super) names: Vec<String>,
    /// The source of the names' salts. `None` if the names are public.
    secret: Option<String>,
    privacy: String,
    currency: String,
    purpose: String,
}

impl Expiring for Planned {
    const KIND: &'static str = "planned-group";
    const LIFETIME: Seconds = Seconds::days(1);
}

impl Planned {
    /// The salts come from this browser's CSRF token, so that sending a form twice creates one group.
    pub(super) async fn new(
        req: &RequestContext,
        wallet: &str,
        mut group: InstantiateMsg,
        profile: Profile,
    ) -> Result<Self, Refusal> {
        let secret = id_of(&format!("{} {}", req.csrf, group.name));
        let secret = profile.privacy.hides_names().then_some(secret);
        let names = Vec::from_iter(group.seats.iter().map(|seat| seat.name.clone()));
        let texts = private_names(&names, secret.as_deref());
        for (seat, text) in group.seats.iter_mut().zip(texts) {
            seat.name = text.reference().to_string();
        }
        Ok(Self {
            founding: founding(req, wallet, group).await?,
            names,
            secret,
            privacy: profile.privacy.as_str().to_owned(),
            currency: profile.currency,
            purpose: profile.purpose,
        })
    }

    pub(super) fn address(&self) -> Result<String, Refusal> {
        let address = self.founding.address();
        address.map_err(|error| Refusal::conflict("refused").because(error))
    }

    /// Call this before creating the group, so that the group is never shown as public.
    pub(super) async fn store_register(
        &self,
        db: &mut AnyConnection,
        now: u64,
    ) -> Result<(), Refusal> {
        let profile = Profile {
            group: self.address()?,
            privacy: self.privacy.clone().into(),
            currency: self.currency.clone(),
            purpose: self.purpose.clone(),
            ..Profile::default()
        };
        profile.create(db).await?;
        let names = private_names(&self.names, self.secret.as_deref());
        Ok(add_texts(db, &profile.group, &names, now).await?)
    }
}

fn private_names(names: &[String], secret: Option<&str>) -> Vec<PrivateText> {
    let Some(secret) = secret else {
        return Vec::new();
    };
    let texts = (1..).zip(names).map(|(number, name)| {
        PrivateText::new(TextKind::Name, name.clone())
            .salted_by(&format!("{secret} seat {number}"))
            .of_seat(number)
    });
    texts.collect()
}

/// Plans a group's creation. The same input gives the same address, so resubmitting never creates a duplicate.
async fn founding(
    req: &RequestContext,
    wallet: &str,
    mut group: InstantiateMsg,
) -> Result<Founding, Refusal> {
    let (founder, code) = req.site.intake.founder().await?;
    group.charter.group_accounts = vec![founder.clone()];
    // The contract's default heir is the account that creates the group, which belongs to the site.
    let leaves_to_site =
        req.form_value("button") == FOUND_FOR_SITE && req.site.host.get().is_none();
    if group.charter.heir.is_none() && !leaves_to_site {
        group.charter.heir = folkmoot_words::nobody(&req.site.settings.prefix);
    }
    Ok(Founding {
        salt: serde_json::json!([wallet, group]).to_string(),
        group,
        founder,
        code,
        deposit: Vec::new(),
    })
}
