//! Waits for a site's next round of mail, and measures it.

use std::collections::VecDeque;
use std::time::{Duration, Instant};

use sqlx::SqliteConnection;

use super::site::{Site, Usage};
use crate::common::Failure;

const POLL: Duration = Duration::from_millis(100);
/// The most CPU time that a quiet site uses between two polls.
const QUIET_CPU: Duration = Duration::from_millis(5);
/// A round's measurement begins this many polls before the site was last quiet.
const MARGIN: usize = 5;
/// A long round pauses now and then. Once the site has used this much CPU time, a pause no longer restarts the measurement.
const LONG_ROUND_CPU: Duration = Duration::from_millis(50);
const PATIENCE: Duration = Duration::from_secs(3_600);

/// An expired record of a mail, which the site deletes when it next checks that subscriber's notices.
pub struct Marker {
    database: SqliteConnection,
    wallet: String,
}

impl Marker {
    /// Only something that concerns this subscriber makes the site check her.
    pub async fn on(site: &Site, wallet: &str) -> Result<Self, Failure> {
        let mut database = site.connect().await?;
        sqlx::query("INSERT INTO mailed (wallet, what, at) VALUES ($1, 'marker', 1)")
            .bind(wallet)
            .execute(&mut database)
            .await?;
        Ok(Self {
            database,
            wallet: wallet.to_owned(),
        })
    }

    /// Marks the subscriber who comes last in a round, and has the next round check her.
    pub async fn on_last(site: &Site) -> Result<Self, Failure> {
        let last =
            sqlx::query_scalar("SELECT wallet FROM subscriptions ORDER BY rowid DESC LIMIT 1");
        let wallet: String = last.fetch_one(&mut site.connect().await?).await?;
        let mut marker = Self::on(site, &wallet).await?;
        let column = sqlx::query(
            "SELECT 1 FROM pragma_table_info('subscriptions') WHERE name = 'needs_check'",
        );
        // An earlier release checks her only if she is new, or after a start.
        if column.fetch_optional(&mut marker.database).await?.is_some() {
            sqlx::query("UPDATE subscriptions SET needs_check = 1 WHERE wallet = $1")
                .bind(&wallet)
                .execute(&mut marker.database)
                .await?;
        }
        Ok(marker)
    }

    pub async fn is_gone(&mut self) -> Result<bool, Failure> {
        let select = sqlx::query("SELECT wallet FROM mailed WHERE wallet = $1 AND what = 'marker'");
        let found = select
            .bind(&self.wallet)
            .fetch_optional(&mut self.database)
            .await?;
        Ok(found.is_none())
    }

    /// Returns what the site used from just before the round that deleted the marker, until it was quiet again.
    pub async fn wait(mut self, site: &Site) -> Result<Usage, Failure> {
        let started = Instant::now();
        let mut readings = VecDeque::from([site.read()?]);
        while started.elapsed() < PATIENCE {
            let before = site.read()?;
            tokio::time::sleep(POLL).await;
            if self.is_gone().await? {
                site.settle().await?;
                return site.since(&readings[0]);
            }
            let is_under_way = site.since(&before)?.cpu >= QUIET_CPU
                || site.since(&readings[0])?.cpu >= LONG_ROUND_CPU;
            if !is_under_way {
                readings.push_back(before);
            }
            if readings.len() > MARGIN {
                readings.pop_front();
            }
        }
        Err("no round of mail checked the marked subscriber".into())
    }
}
