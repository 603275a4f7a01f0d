//! The record of a pairing, which says which site to call about a link and for how long.

use folkmoot_rules::Seconds;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sqlx::AnyConnection;

use super::wire::{Answer, Closure, Offer, Status};
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;

/// Each start makes this site call an address that somebody has typed.
const MAX_STARTS: usize = 5;
const QUOTA_PERIOD: Seconds = Seconds::days(1);
/// How long after a deadline the sites still exchange notes, so that both learn the outcome.
pub(crate) const AFTERMATH: Seconds = Seconds::days(14);

const BY_LINK: &str = "SELECT body FROM venture_pairings WHERE link = $1";

/// Its JSON can only gain optional fields.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pairing {
    /// The SHA-256 hash of the link's secret.
    pub link: String,
    /// The other site's origin.
    pub site: String,
    /// The local group whose account signs the notes, and whose quota the starts use.
    pub group: String,
    /// When somebody entered an address or a link here, in Unix seconds.
    pub starts: Vec<u64>,
    /// When this site stops calling, in Unix seconds.
    pub until: u64,
    pub closure: Option<Closure>,
    /// `None` on the inviting site, whose plan has everything else.
    pub invited: Option<Invited>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invited {
    /// `None` until the inviting site has been heard.
    pub received: Option<Received>,
    pub answered: Option<Answered>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Received {
    pub signer: String,
    /// The time in the last note that changed anything.
    pub time: u64,
    pub offer: Offer,
    pub status: Status,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answered {
    /// The ID of this site's copy of the plan.
    pub plan: String,
    pub answer: Answer,
    /// Kept only until the inviting site confirms the answer, which uses the link up.
    pub secret: Option<String>,
}

impl Pairing {
    /// Starts a pairing, or starts `before` again, within the group's quota.
    pub async fn start(
        cx: Context<'_>,
        before: Option<&Self>,
        link: String,
        site: String,
        group: &str,
    ) -> Result<Self, Error> {
        let since = cx.now().saturating_sub(QUOTA_PERIOD.0);
        let is_recent = |at: &u64| *at > since;
        let query = "SELECT body FROM venture_pairings WHERE grp = $1 AND started_at > $2";
        let query = sqlx::query_scalar(query).bind(group);
        let bodies: Vec<String> = (query.bind(since.cast_signed()))
            .fetch_all(cx.db.readers())
            .await?;
        let mut count = 0;
        for body in &bodies {
            count += decode(body)?.starts.into_iter().filter(is_recent).count();
        }
        if count >= MAX_STARTS {
            return Err(Error::new(429, "pairing-quota"));
        }
        let mut starts = before.map_or_else(Vec::new, |before| before.starts.clone());
        starts.retain(is_recent);
        starts.push(cx.now());
        Ok(Self {
            starts,
            ..Self::new(link, site, group, AFTERMATH.after(cx.now()))
        })
    }

    pub fn new(link: String, site: String, group: &str, until: u64) -> Self {
        Self {
            link,
            site,
            group: group.to_owned(),
            starts: Vec::new(),
            until,
            closure: None,
            invited: None,
        }
    }

    pub fn received(&self) -> Option<&Received> {
        self.invited.as_ref()?.received.as_ref()
    }

    pub fn answered(&self) -> Option<&Answered> {
        self.invited.as_ref()?.answered.as_ref()
    }

    pub async fn load(db: &Database, link: &str) -> Result<Option<Self>, sqlx::Error> {
        let query = sqlx::query_scalar(BY_LINK).bind(link);
        let body: Option<String> = query.fetch_optional(db.readers()).await?;
        body.as_deref().map(decode).transpose()
    }

    /// Stores the record, unless another request has changed it since it was read as `before`.
    pub async fn save(&self, db: &Database, before: Option<&Self>) -> Result<(), Error> {
        if before == Some(self) {
            return Ok(());
        }
        let mut transaction = db.begin_write().await?;
        self.save_in(transaction.connection(), before).await?;
        Ok(transaction.commit().await?)
    }

    pub(crate) async fn save_in(
        &self,
        db: &mut AnyConnection,
        before: Option<&Self>,
    ) -> Result<(), Error> {
        let query = sqlx::query_scalar(BY_LINK).bind(&self.link);
        let stored: Option<String> = query.fetch_optional(&mut *db).await?;
        if stored.as_deref().map(decode).transpose()?.as_ref() != before {
            return Err(Error::conflict("plan-changed"));
        }
        let started_at = self.starts.last().copied().unwrap_or_default();
        sqlx::query(
            "INSERT INTO venture_pairings (link, grp, started_at, calls_until, body) VALUES ($1, $2, $3, $4, $5) \
             ON CONFLICT (link) DO UPDATE SET grp = $2, started_at = $3, calls_until = $4, body = $5",
        )
        .bind(&self.link)
        .bind(&self.group)
        .bind(started_at.cast_signed())
        .bind(self.until.cast_signed())
        .bind(json!(self).to_string())
        .execute(db)
        .await?;
        Ok(())
    }
}

/// Returns the links about which this site still calls another.
pub async fn unfinished_pairings(cx: Context<'_>) -> Result<Vec<String>, Error> {
    let query = sqlx::query_scalar("SELECT link FROM venture_pairings WHERE calls_until > $1");
    let query = query.bind(cx.now().cast_signed());
    Ok(query.fetch_all(cx.db.readers()).await?)
}

fn decode(body: &str) -> Result<Pairing, sqlx::Error> {
    serde_json::from_slice(body.as_bytes()).map_err(|error| sqlx::Error::Decode(error.into()))
}
