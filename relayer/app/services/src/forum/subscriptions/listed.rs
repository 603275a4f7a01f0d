//! Records the mail to members who haven't signed in, and checks the link with which each of them can stop it.

use std::collections::HashSet;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use serde_json::json;

use super::mailed::{LISTED, Mailed};
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::register::members::{self, Entry, MemberList};
use crate::base::secret::{id_of, random_token};
use crate::books::Setting;

/// How far one message to one member has got.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Progress {
    Accepted,
    Waiting,
    /// She has no address, has stopped her mail, or the mail server has rejected it.
    NeedsPaper,
}

/// The mail to one group's list, which is all recorded under one recipient.
pub struct ListMail {
    pub recipient: String,
    mailed: Mailed,
}

impl ListMail {
    pub async fn load(db: &Database, group: &Group) -> Result<Self, Error> {
        let recipient = format!("{LISTED}{}", group.address());
        let mailed = Mailed::load(db, &recipient).await?;
        Ok(Self { recipient, mailed })
    }

    /// A corrected address gets the message again. Its tag is too short to reveal it.
    pub fn key(message: &str, entry: &Entry<'_>) -> String {
        format!("{message}/{}/{}", entry.number.0, &id_of(entry.email)[..4])
    }

    pub fn progress(&self, message: &str, entry: &Entry<'_>) -> Progress {
        let key = Self::key(message, entry);
        if self.mailed.was_rejected(&key) {
            Progress::NeedsPaper
        } else if !self.mailed.is_unsent(&key, 0) {
            Progress::Accepted
        } else if entry.may_be_mailed() {
            Progress::Waiting
        } else {
            Progress::NeedsPaper
        }
    }

    /// Deletes the old records, except those with the `current` keys.
    pub async fn prune(
        &self,
        db: &Database,
        current: &HashSet<String>,
        now: u64,
    ) -> Result<(), Error> {
        self.mailed
            .prune_except(db, &self.recipient, |key| current.contains(key), now)
            .await
    }
}

/// Stops the mail to an address that bounces, or undoes that. A member who has stopped her own mail still gets none.
pub async fn set_switched_to_letters(
    cx: Context<'_>,
    group: &Group,
    entry: &Entry<'_>,
    is_switched: bool,
) -> Result<(), Error> {
    cx.require(group, Operation::DownloadRegister)?;
    cx.require_active(group.address())?;
    members::set_switched_to_letters(cx.db, group.address(), entry.number, is_switched, cx.now())
        .await?;
    Ok(())
}

/// Derives each member's link from one secret of the group. A link ends when her address is changed or erased.
pub struct LinkKey {
    group: String,
    secret: String,
}

impl LinkKey {
    /// Only the process that sends mail may call this.
    pub async fn load_or_create(db: &Database, group: &Group) -> Result<Self, Error> {
        if let Some(key) = Self::load(db, group).await? {
            return Ok(key);
        }
        let group = group.address().to_owned();
        let secret = random_token();
        Setting::LinkKey.save(db, &group, json!(secret)).await?;
        Ok(Self { group, secret })
    }

    async fn load(db: &Database, group: &Group) -> Result<Option<Self>, Error> {
        let group = group.address().to_owned();
        let secret: Option<String> = Setting::LinkKey.load(db, &group).await?;
        Ok(secret.map(|secret| Self { group, secret }))
    }

    pub fn token(&self, entry: &Entry<'_>) -> String {
        let number = entry.number.0;
        let code = id_of(&format!("{} {number} {}", self.secret, entry.email));
        format!("{}-{number}-{}", self.group, &code[..32])
    }
}

/// The member who has opened her link. It lets her read nothing.
pub struct Addressee<'a> {
    pub group: &'a Group,
    pub has_stopped_mail: bool,
    pub has_signed_in: bool,
    pub is_member: bool,
    number: SeatId,
}

impl<'a> Addressee<'a> {
    /// Tells these tokens from those of subscriptions, which are hexadecimal.
    pub fn is_named_by(token: &str) -> bool {
        token.contains('-')
    }

    pub async fn of_token(cx: Context<'a>, token: &str) -> Result<Self, Error> {
        let unknown = || Error::missing("letter-link");
        let (address, rest) = token.split_once('-').ok_or_else(unknown)?;
        let (number, _) = rest.split_once('-').ok_or_else(unknown)?;
        let number = SeatId(number.parse().map_err(|_| unknown())?);
        let group = cx.chain.group(address).ok_or_else(unknown)?;
        let key = LinkKey::load(cx.db, group).await?.ok_or_else(unknown)?;
        let list = MemberList::load(cx.db, cx.registers, cx.chain, group).await?;
        // Comparing hashes keeps the time from showing how much of a token is right.
        let entry = list
            .get(number)
            .filter(|entry| id_of(&key.token(entry)) == id_of(token));
        let entry = entry.ok_or_else(unknown)?;
        Ok(Self {
            group,
            has_stopped_mail: entry.has_stopped_mail,
            has_signed_in: entry.seat.is_some(),
            is_member: entry.is_member(),
            number,
        })
    }

    pub async fn set_mail_stopped(
        &mut self,
        cx: Context<'_>,
        is_stopped: bool,
    ) -> Result<(), Error> {
        members::set_mail_stopped(
            cx.db,
            self.group.address(),
            self.number,
            is_stopped,
            cx.now(),
        )
        .await?;
        self.has_stopped_mail = is_stopped;
        Ok(())
    }

    pub async fn ask_to_sign_in(&self, cx: Context<'_>) -> Result<(), Error> {
        cx.require_active(self.group.address())?;
        Ok(members::ask_to_sign_in(cx.db, self.group.address(), self.number, cx.now()).await?)
    }
}
