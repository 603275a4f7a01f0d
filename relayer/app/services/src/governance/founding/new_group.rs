//! Checks a new group, and stores its private data.

use folkmoot_api::books;
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::invitation::BatchSpec;
use folkmoot_api::limits::{MAX_INVITATIONS, MAX_SEATS_A_MESSAGE, MAX_TITLE};
use folkmoot_api::msg::InstantiateMsg;
use folkmoot_detail::{Detail, detail};
use folkmoot_founding::{Awaited, FOUNDING_WAIT, Founding};
use folkmoot_rules::SeatId;
use folkmoot_words::Denomination;

use super::founders::record_founder;
use super::invitees::{ListTerms, NewList, Person, check_length, check_name, store_founder_email};
use super::links;
use super::permission::Permission;
use super::planned::{Planned, Sponsor};
use super::setup::{Positions, SealedSetup};
use super::types::Setup;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paths;
use crate::base::register::Profile;
use crate::base::register::members::ListKind;

/// The founder, and a full list of other members who have keys.
const MAX_SEATS: usize = MAX_SEATS_A_MESSAGE + 1;

pub struct NewGroup {
    pub group: InstantiateMsg,
    pub invitees: Vec<Person>,
    /// The ballot box is named only when the group is created, because it may have to be deployed.
    pub bylaws: Option<Bylaws>,
    /// Without the group's address, which depends on the rest.
    pub profile: Profile,
    pub founder_email: Option<String>,
}

/// A group whose private names have been replaced with references.
pub struct Sealed {
    pub planned: Planned,
    pub bylaws: Option<Bylaws>,
    /// `None` unless the founder is a member.
    pub founder_email: Option<String>,
    founder_seat: Option<SeatId>,
    list: Option<NewList>,
    setup: Option<SealedSetup>,
}

fn invalid(detail: impl Into<Detail>) -> Error {
    Error::invalid("refused").because(detail)
}

pub(super) fn check_currency(currency: &str) -> Result<(), Error> {
    if !currency.is_empty() && Denomination::of_books(&books::denom(currency)).is_none() {
        return Err(invalid(detail!(
            "currency-not-a-code",
            currency = format!("{currency:?}")
        )));
    }
    Ok(())
}

impl NewGroup {
    fn check(&self) -> Result<(), Error> {
        for (what, count, limit) in [
            ("members with keys", self.group.seats.len(), MAX_SEATS),
            ("invitations", self.invitees.len(), MAX_INVITATIONS as usize),
        ] {
            if count > limit {
                return Err(invalid(detail!("new-group-too-large", limit, what, count)));
            }
        }
        check_currency(&self.profile.currency)?;
        for seat in &self.group.seats {
            check_name(&seat.name)?;
        }
        // The founder may have said that two rows with the same name and address are different people.
        check_length(self.invitees.len())?;
        let mut names = self.invitees.iter().map(|person| &person.name);
        names.try_for_each(|name| check_name(name))
    }

    /// Stores nothing. See [`Planned::new`] for `seed`.
    pub fn seal(self, cx: Context<'_>, sponsor: Sponsor, seed: &str) -> Result<Sealed, Error> {
        self.seal_list(cx, sponsor, seed, ListKind::Invited)
    }

    fn seal_list(
        self,
        cx: Context<'_>,
        sponsor: Sponsor,
        seed: &str,
        kind: ListKind,
    ) -> Result<Sealed, Error> {
        self.check()?;
        let wallet = cx.wallet()?;
        let privacy = self.profile.privacy;
        let founder_seat = (1..)
            .zip(&self.group.seats)
            .find_map(|(number, seat)| seat.brings(wallet).then_some(SeatId(number)));
        let invites = !self.invitees.is_empty();
        // A founder may create a members-only group for others, but only a member can invite people.
        if founder_seat.is_none() && invites {
            return Err(invalid(detail!("founder-not-a-member", wallet)));
        }
        let secret = format!("{seed} {}", self.group.name);
        let terms = ListTerms {
            kind,
            ..ListTerms::default()
        };
        let mut sealed = Sealed {
            list: invites.then(|| NewList::new(self.invitees, terms, privacy, &secret)),
            planned: Planned::new(cx, sponsor, seed, self.group, self.profile)?,
            bylaws: self.bylaws,
            founder_email: founder_seat.and(self.founder_email),
            founder_seat,
            setup: None,
        };
        if let Some(batch) = sealed.invitations() {
            sealed.planned.founding.salt.push_str(&batch.list.to_hex());
        }
        Ok(sealed)
    }

    /// Like [`Self::seal`], for a group that starts with its purpose, its officers and drafts of its books.
    pub fn seal_with(
        self,
        cx: Context<'_>,
        sponsor: Sponsor,
        seed: &str,
        setup: Setup,
    ) -> Result<Sealed, Error> {
        let profile = self.profile.clone();
        let secret = format!("{seed} {} purpose", self.group.name);
        let dues = setup.money.dues.as_ref();
        let kind = if setup.members_already || dues.is_some_and(|rate| rate.founders_too) {
            ListKind::Members
        } else {
            ListKind::Invited
        };
        let mut sealed = self.seal_list(cx, sponsor, seed, kind)?;
        let positions = Positions {
            seat_count: sealed.planned.names.len(),
            places: sealed
                .list
                .as_ref()
                .map(|list| list.places.as_slice())
                .unwrap_or_default(),
        };
        let mut setup = SealedSetup::new(cx, setup, &positions, &profile)?;
        sealed
            .planned
            .founding
            .salt
            .push_str(&serde_json::json!(setup.message).to_string());
        if !profile.purpose.is_empty() {
            crate::books::check_line("purpose", &profile.purpose, MAX_TITLE)?;
            let uri = paths::documents("", &sealed.planned.address()?);
            setup.add_purpose(&profile, uri, &secret);
        }
        sealed.setup = Some(setup);
        Ok(sealed)
    }
}

impl Sealed {
    /// Returns the complete plan for a group that is created at the Unix time `now`. Without a ballot box, it has no bylaws.
    pub fn founding(&self, ballot_box: Option<String>, now: u64) -> Founding {
        let set_up = self.setup.as_ref().map(|setup| setup.message.clone());
        // A federation waits for its voters instead, so that groups can link to it at once.
        let is_federation = set_up
            .as_ref()
            .is_some_and(|set_up| set_up.voters.is_some());
        let wait_until = if is_federation {
            now
        } else {
            FOUNDING_WAIT.after(now)
        };
        let awaits = self.invitations().map(|invitations| Awaited::Members {
            invitations,
            wait_until,
        });
        let bylaws = self.bylaws.clone().zip(ballot_box);
        Founding {
            awaits,
            bylaws: bylaws.map(|(bylaws, ballot_box)| Bylaws {
                ballot_box,
                ..bylaws
            }),
            set_up,
            ..self.planned.founding.clone()
        }
    }

    /// Returns the batch of invitations that the group starts with. The founder is its inviter.
    pub fn invitations(&self) -> Option<BatchSpec> {
        Some(self.list.as_ref()?.spec(self.founder_seat?))
    }

    /// Uses up the founder's link, and stores the register. Call this before creating the contract, so that the group is
    /// never shown as public.
    pub async fn store(&self, cx: Context<'_>, permission: &Permission) -> Result<(), Error> {
        let address = self.planned.address()?;
        let mut transaction = cx.db.begin_write().await?;
        let db = transaction.connection();
        if let Permission::Link(link) = permission {
            links::use_for(db, &link.hash, cx.wallet()?, &address).await?;
        }
        record_founder(db, &address, cx.wallet()?).await?;
        self.planned.store_register(cx, db).await?;
        if let Some(list) = &self.list {
            list.store(db, &address, cx.now()).await?;
        }
        if let Some((seat, email)) = self.founder_seat.zip(self.founder_email.as_ref()) {
            store_founder_email(db, &address, seat, email).await?;
        }
        if let Some(setup) = &self.setup {
            setup.store(cx, db, &address).await?;
        }
        transaction.commit().await?;
        Ok(cx.registers.refresh(cx.db).await?)
    }
}
