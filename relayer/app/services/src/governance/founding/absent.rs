//! News of the first officers, for the invited people who haven't joined. A few members can then never confirm
//! officers without the others knowing.

use folkmoot_api::founding::MEMBERS_WAIT;
use folkmoot_journal::Group;
use folkmoot_words::Language;

use super::officers::reservations;
use super::record::Record;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::people::invitee::Invitee;
use crate::base::register::members::{Entry, MemberList};
use crate::forum::subscriptions::mailed::Mailed;
use crate::governance::invitations::yet_to_join;

#[derive(Clone, Copy)]
pub enum Stage {
    /// The group has stopped waiting for a majority.
    Confirming,
    Confirmed,
}

pub struct News {
    pub stage: Stage,
    pub key: String,
    pub language: Language,
    /// The people with an address who haven't joined.
    pub invitees: Vec<Invitee>,
    batch: u32,
    record: Record,
}

impl News {
    /// Returns the latest news, unless everybody has been mailed it.
    pub async fn due(db: &Database, group: &Group, now: u64) -> Result<Option<Self>, Error> {
        let Some(batch) = group
            .batches()
            .first()
            .filter(|batch| batch.claimed < batch.spec.count)
        else {
            return Ok(None);
        };
        let Some(record) = Record::of_new_group(db, group, now).await? else {
            return Ok(None);
        };
        let has_waited = now >= end_of_wait(group) && !group.awaits_voters();
        let latest = record
            .in_office(group)
            .into_iter()
            .map(|(_, _, since)| since)
            .max();
        let (stage, at) = match latest {
            Some(at) => (Stage::Confirmed, at),
            None if has_waited && reservations(group, now).next().is_some() => {
                (Stage::Confirming, 0)
            }
            None => return Ok(None),
        };
        // These keys sort by time, so a resignation doesn't bring back earlier news.
        let key = format!("first-officers/{at:020}");
        if key <= record.announced {
            return Ok(None);
        }
        Ok(Some(Self {
            stage,
            key,
            language: Language::among(&record.language).unwrap_or(Language::English),
            invitees: yet_to_join(db, group, batch).await?,
            batch: batch.batch,
            record,
        }))
    }

    pub fn entry_of<'l>(&self, list: &'l MemberList<'_>, invitee: &Invitee) -> Option<Entry<'l>> {
        list.at_place(self.batch, invitee.place)
    }

    /// Returns the name under which mail to an invitee is recorded, unless they have been mailed this news.
    pub async fn recipient(
        &self,
        db: &Database,
        invitee: &Invitee,
    ) -> Result<Option<String>, Error> {
        let recipient = format!("{}/invited/{}", invitee.group, invitee.place);
        let mailed = Mailed::load(db, &recipient).await?;
        Ok(mailed.is_unsent(&self.key, 0).then_some(recipient))
    }

    /// Records that everybody has been mailed.
    pub async fn finish(mut self, db: &Database, group: &Group) -> Result<(), Error> {
        self.record.announced = self.key;
        let mut transaction = db.begin_write().await?;
        self.record
            .save_in(transaction.connection(), group.address())
            .await?;
        Ok(transaction.commit().await?)
    }
}

/// Returns the Unix time at which a group stops waiting for a majority. Any other news follows a change in the group.
pub fn end_of_wait(group: &Group) -> u64 {
    let founded_at = group.state.about.group.founded_at.unwrap_or_default();
    group
        .founding()
        .waits_until
        .unwrap_or(MEMBERS_WAIT.after(founded_at))
}
