//! A group that is about to be created, with the names that it keeps off the chain.

use folkmoot_api::msg::{InstantiateMsg, SeatSpec};
use folkmoot_founding::{CodeInfo, Founding};
use folkmoot_rules::Seconds;
use serde::{Deserialize, Serialize};
use sqlx::AnyConnection;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::register::{PrivateText, Profile, TextKind, add_texts};
use crate::base::secret::id_of;
use crate::base::sessions::Expiring;
use crate::books::common::time_zone;

/// The site's account, which creates a group and pays for it.
pub struct Sponsor {
    pub account: String,
    pub code: CodeInfo,
}

#[derive(Serialize, Deserialize)]
pub struct Planned {
    /// Has references in place of private names.
    pub founding: Founding,
    /// The members' real names, in the order of their seats.
    pub names: Vec<String>,
    /// The source of the names' salts. `None` if the names are public.
    secret: Option<String>,
    privacy: String,
    currency: String,
    purpose: String,
}

/// A wizard keeps the group between its steps.
impl Expiring for Planned {
    const KIND: &'static str = "planned-group";
    const LIFETIME: Seconds = Seconds::days(1);
}

impl Planned {
    /// The salts come from the caller's secret `seed`. The same input gives the same address, so repeating a request never
    /// creates a duplicate.
    pub fn new(
        cx: Context<'_>,
        sponsor: Sponsor,
        seed: &str,
        mut group: InstantiateMsg,
        profile: Profile,
    ) -> Result<Self, Error> {
        let secret = id_of(&format!("{seed} {}", group.name));
        let secret = profile.privacy.hides_names().then_some(secret);
        let names: Vec<_> = group.seats.iter().map(|seat| seat.name.clone()).collect();
        if let Some(secret) = &secret {
            seal_names(&mut group.seats, secret);
        }
        Ok(Self {
            founding: founding(cx, sponsor, group)?,
            names,
            secret,
            privacy: profile.privacy.as_str().to_owned(),
            currency: profile.currency,
            purpose: profile.purpose,
        })
    }

    pub fn address(&self) -> Result<String, Error> {
        let address = self.founding.address();
        address.map_err(|error| Error::conflict("refused").because(error))
    }

    /// Call this before creating the group, so that the group is never shown as public.
    pub async fn store_register(
        &self,
        cx: Context<'_>,
        db: &mut AnyConnection,
    ) -> Result<(), Error> {
        let profile = Profile {
            group: self.address()?,
            privacy: self.privacy.clone().into(),
            currency: self.currency.clone(),
            purpose: self.purpose.clone(),
            ..Profile::default()
        };
        profile.create(db).await?;
        time_zone::store(db, &profile.group, &cx.words.zone).await?;
        let mut seats = self.founding.group.seats.clone();
        for (seat, name) in seats.iter_mut().zip(&self.names) {
            seat.name.clone_from(name);
        }
        let names = match &self.secret {
            Some(secret) => seal_names(&mut seats, secret),
            None => Vec::new(),
        };
        Ok(add_texts(db, &profile.group, &names, cx.now()).await?)
    }
}

/// Replaces people's names with references, and returns the names to store. Groups' names stay on the chain.
pub(super) fn seal_names(seats: &mut [SeatSpec], secret: &str) -> Vec<PrivateText> {
    let people = (1..).zip(seats).filter(|(_, seat)| !seat.holder.is_group());
    let texts = people.map(|(number, seat)| {
        let text = PrivateText::new(TextKind::Name, std::mem::take(&mut seat.name))
            .salted_by(&format!("{secret} seat {number}"))
            .of_seat(number);
        seat.name = text.reference().to_string();
        text
    });
    texts.collect()
}

fn founding(cx: Context<'_>, sponsor: Sponsor, group: InstantiateMsg) -> Result<Founding, Error> {
    let wallet = cx.wallet()?;
    let mut founding = sponsored(cx, sponsor, group);
    founding.salt = serde_json::json!([wallet, founding.group]).to_string();
    Ok(founding)
}

/// Returns the founding of a group by the site's account. The caller must set its salt.
pub(crate) fn sponsored(cx: Context<'_>, sponsor: Sponsor, mut group: InstantiateMsg) -> Founding {
    if !group.charter.group_accounts.contains(&sponsor.account) {
        group.charter.group_accounts.push(sponsor.account.clone());
    }
    // Otherwise the first link with another site would also have to amend the rules, which is slower and harder.
    let links = cx.links.filter(|links| links.policy().enabled);
    if let Some(checksum) = links.map(|links| links.proxy_checksum())
        && !group.charter.trusted_code.contains(&checksum)
    {
        group.charter.trusted_code.push(checksum);
    }
    // The contract's default heir is the account that creates the group.
    if group.charter.heir.is_none() {
        group.charter.heir = folkmoot_words::nobody(cx.prefix);
    }
    Founding::new(group, sponsor.account, sponsor.code, String::new())
}
