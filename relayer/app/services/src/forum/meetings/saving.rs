//! Stores the entries of a meeting's record, so that editors who save at the same moment lose nothing.

use std::mem::discriminant;

use folkmoot_journal::Group;
use folkmoot_words::say;
use serde_json::json;

use super::agenda::Item;
use super::record::{Entry, MeetingRecord};
use super::sheet::Sheet;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::posts::post::{Kind, Post};
use crate::forum::discussion::{Posts, add_post, new_post};

/// How often a change is repeated because somebody else was faster.
pub(super) const MAX_ATTEMPTS: usize = 20;

impl MeetingRecord {
    /// Stores an entry that doesn't depend on the others.
    pub(super) async fn save(
        &self,
        cx: Context<'_>,
        group: &Group,
        text: String,
        entry: &Entry,
    ) -> Result<(), Error> {
        let thread = self.meeting.to_string();
        let details = json!(entry).to_string();
        add_post(cx, group, &thread, Kind::Meeting, text, details).await?;
        Ok(())
    }

    /// Stores an agenda, minutes or a question, and erases the agenda or the minutes that it replaces. Returns false, and
    /// stores nothing, if somebody has stored an entry of the same kind since this record was read.
    pub(super) async fn save_if_current(
        &self,
        cx: Context<'_>,
        group: &Group,
        text: String,
        entry: &Entry,
    ) -> Result<bool, Error> {
        let replaced = match entry {
            Entry::Items(_) => self.agenda_posts.as_slice(),
            Entry::Minutes { .. } => self.minutes_posts.as_slice(),
            _ => &[],
        };
        let kind = discriminant(entry);
        let conflicts = |other: &Post| {
            let stored = serde_json::from_slice::<Entry>(other.details.as_bytes());
            other.belongs_to(group) && stored.is_ok_and(|stored| discriminant(&stored) == kind)
        };
        let thread = self.meeting.to_string();
        let details = json!(entry).to_string();
        let post = new_post(cx, group, &thread, Kind::Meeting, text, details)?;
        let added = Posts(cx.db).add_unless(&post, self.latest_post, conflicts);
        let Some(new) = added.await? else {
            return Ok(false);
        };
        for old in replaced.iter().filter(|old| **old != new) {
            Posts(cx.db).erase(*old).await?;
        }
        Ok(true)
    }

    /// Like [`Self::save_if_current`], for a whole agenda.
    pub(super) async fn save_agenda(
        &self,
        cx: Context<'_>,
        group: &Group,
        items: Vec<Item>,
    ) -> Result<bool, Error> {
        let text = say!(cx.words, "meeting-agenda");
        self.save_if_current(cx, group, text, &Entry::Items(items))
            .await
    }

    /// Applies a change to the latest sheet, so that two editors never overwrite each other's entries.
    pub(super) async fn change_sheet(
        &self,
        cx: Context<'_>,
        group: &Group,
        change: impl Fn(&mut Sheet) + Send,
    ) -> Result<(), Error> {
        let mut id = self.sheet_post;
        if id.is_none() {
            let text = say!(cx.words, "agenda-notes");
            self.save(cx, group, text, &Entry::Sheet(Box::default()))
                .await?;
            id = Self::load(cx, group, self.meeting).await?.sheet_post;
        }
        let id = id.ok_or_else(Error::try_later)?;
        for _ in 0..MAX_ATTEMPTS {
            let old = Posts(cx.db).get(id).await?.details;
            let Ok(Entry::Sheet(mut sheet)) = serde_json::from_slice(old.as_bytes()) else {
                return Err(Error::missing("no-such-path"));
            };
            change(&mut sheet);
            let new = json!(Entry::Sheet(sheet)).to_string();
            if new == old || Posts(cx.db).replace_details(id, &old, &new).await? {
                return Ok(());
            }
        }
        Err(Error::try_later())
    }
}
