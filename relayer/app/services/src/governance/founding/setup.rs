//! Turns the officers, dates and amounts that a founder has entered into the contract's message and the site's drafts.

use folkmoot_api::document::{DocumentKind, DocumentSpec};
use folkmoot_api::founding::{self, Officer, SetUp};
use folkmoot_rules::SeatId;
use sha2::{Digest, Sha256};
use sqlx::AnyConnection;

use super::joining_dates::JoiningDates;
use super::record::{FOUNDING_BATCH, Record};
use super::types::{Listed, PersonDetails, Setup};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::people::invited;
use crate::base::register::{Privacy, PrivateText, Profile, TextKind, add_texts};
use crate::books::Setting;
use crate::books::accounts::{AccountAmount, Fund};
use crate::books::opening::{self, OpeningMoney};
use crate::governance::federation::routes::CoopVotes;

/// Where the people of a founder's lists are on the chain.
pub(super) struct Positions<'a> {
    pub(super) seat_count: usize,
    /// Each invitee's place in the shuffled list.
    pub(super) places: &'a [u32],
}

impl Positions<'_> {
    /// Also returns the number of the person's account in the books.
    fn find(&self, person: Listed) -> Option<(founding::Person, SeatId)> {
        match person {
            Listed::Seat(index) if index < self.seat_count => {
                let seat = SeatId(u32::try_from(index + 1).ok()?);
                Some((founding::Person::Seat(seat), seat))
            }
            Listed::Seat(_) => None,
            Listed::Invitee(index) => {
                let place = *self.places.get(index)?;
                let account = invited::number(FOUNDING_BATCH, place)?;
                Some((founding::Person::Invited(place), account))
            }
        }
    }
}

pub(super) struct SealedSetup {
    pub(super) message: SetUp,
    money: OpeningMoney,
    accounts: Vec<AccountAmount>,
    own_dues: Vec<AccountAmount>,
    dates: JoiningDates,
    votes: Vec<CoopVotes>,
    texts: Vec<PrivateText>,
}

impl SealedSetup {
    pub(super) fn new(
        cx: Context<'_>,
        setup: Setup,
        positions: &Positions<'_>,
        profile: &Profile,
    ) -> Result<Self, Error> {
        let mut sealed = Self {
            message: SetUp::default(),
            money: setup.money,
            accounts: Vec::new(),
            own_dues: Vec::new(),
            dates: JoiningDates::default(),
            votes: Vec::new(),
            texts: Vec::new(),
        };
        sealed.message.meetings = setup.meetings;
        sealed.message.special_rules = setup.special_rules;
        sealed.message.voters = setup.federation_voters;
        for details in setup.people {
            sealed.add_person(cx, details, positions)?;
        }
        sealed.money.check(cx)?;
        let has_money = !sealed.money.is_empty() || !sealed.accounts.is_empty();
        if has_money && profile.currency.is_empty() {
            return Err(Error::invalid("no-books"));
        }
        Ok(sealed)
    }

    fn add_person(
        &mut self,
        cx: Context<'_>,
        details: PersonDetails,
        positions: &Positions<'_>,
    ) -> Result<(), Error> {
        let (person, account) = positions.find(details.person).ok_or_else(|| {
            let position = serde_json::json!(details.person);
            Error::invalid("founding-person-unknown").because(position)
        })?;
        for office in details.offices {
            self.message
                .officers
                .push(Officer::new(office.role, person, office.until));
        }
        if let Some(day) = &details.joined_on {
            self.dates.insert(cx, account, day)?;
        }
        if let Some(votes) = details.votes {
            self.votes.push(CoopVotes { account, votes }.checked()?);
        }
        if let Some(dues) = details.dues {
            let amount = i64::try_from(dues).unwrap_or(i64::MAX);
            let part = AccountAmount {
                account,
                fund: Fund::Dues,
                amount,
            };
            opening::check_part(part)?;
            self.own_dues.push(part);
        }
        for (fund, amount) in [(Fund::Capital, details.share), (Fund::Dues, details.owed)] {
            let part = AccountAmount {
                account,
                fund,
                amount,
            };
            opening::check_part(part)?;
            self.accounts.extend((amount != 0).then_some(part));
        }
        Ok(())
    }

    /// A private purpose has its salted reference as its hash, because one sentence could be guessed from a plain hash.
    pub(super) fn add_purpose(&mut self, profile: &Profile, uri: String, secret: &str) {
        let mut document = DocumentSpec {
            kind: DocumentKind::Purpose,
            title: profile.purpose.clone(),
            uri,
            sha256: Sha256::digest(&profile.purpose).to_vec().into(),
            answers: Vec::new(),
        };
        if profile.privacy == Privacy::Members {
            let text = PrivateText::new(TextKind::Text, profile.purpose.clone()).salted_by(secret);
            document.title = text.reference().to_string();
            document.sha256 = text.reference().0.into();
            self.texts.push(text);
        }
        self.message.purpose = Some(document);
    }

    pub(super) async fn store(
        &self,
        cx: Context<'_>,
        db: &mut AnyConnection,
        group: &str,
    ) -> Result<(), Error> {
        add_texts(db, group, &self.texts, cx.now()).await?;
        let record = Record {
            officers: self.message.officers.clone(),
            language: cx.words.language.code().to_owned(),
            announced: String::new(),
        };
        record.save_in(db, group).await?;
        self.dates.save_in(db, group).await?;
        if self.votes.is_empty() {
            Setting::ListedVotes.delete(&mut *db, group).await?;
        } else {
            let votes = serde_json::json!(self.votes);
            Setting::ListedVotes.save_in(&mut *db, group, votes).await?;
        }
        opening::store(cx, db, group, &self.money, &self.accounts, &self.own_dues).await
    }
}
