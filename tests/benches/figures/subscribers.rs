//! Measures the CPU time that mail subscribers add to an idle `folkmoot serve`.

use std::time::{Duration, Instant, SystemTime};

use folkmoot_group::wallet::Wallet;
use harness::mailbox::Mailbox;
use sqlx::{Connection, SqliteConnection};

use crate::common::{Failure, say};
use crate::group_size::bulk::Bulk;
use crate::group_size::site::{Site, Usage};
use crate::group_size::{binary, setup};

/// The site starts a round of mail this often.
const ROUND: Duration = Duration::from_secs(60);
/// The site visits every subscriber in one of this many rounds.
const ROUNDS_A_SWEEP: u32 = 180;
const MIN_MEMBERS: usize = 30;
const PATIENCE: Duration = Duration::from_secs(3_600);

/// Each group is members-only, and has books and an open vote.
pub async fn measure(groups: usize, members: usize) -> Result<(), Failure> {
    if members < MIN_MEMBERS {
        return Err(format!("expected at least {MIN_MEMBERS} members, got {members}").into());
    }
    let home = tempfile::tempdir()?;
    let mailbox = Mailbox::open();
    let settings = format!(
        "mail_server = \"{}?per_minute=100000\"\nmail_from = \"club@example.org\"\n",
        mailbox.url
    );
    let site = Site::start_with(&binary()?, home.path(), &settings).await?;
    let seats = found(&site, groups, members).await?;
    let without = idle_round(&site).await?;

    let file = site.home.join("folkmoot.pages.sqlite");
    let mut database = SqliteConnection::connect(&format!("sqlite:{}", file.display())).await?;
    let before = site.read()?;
    subscribe(&mut database, &seats).await?;
    wait_for_visits(&mut database).await?;
    let sweep = site.since(&before)?.above(without).cpu;
    let mails = mailbox.new_mail().len();
    let with = idle_round(&site).await?;
    if !mailbox.new_mail().is_empty() {
        return Err("the site sent mail while it should have been idle".into());
    }
    let added = with.above(without).cpu + sweep / ROUNDS_A_SWEEP;
    say(&format!("{} subscribers in {groups} groups", seats.len()));
    say(&format!(
        "an idle minute without them: {:.0?} of CPU",
        without.cpu
    ));
    say(&format!("an idle minute with them: {:.0?}", with.cpu));
    say(&format!(
        "visiting all of them: {sweep:.1?}, with {mails} mails"
    ));
    say(&format!(
        "added each minute, with a visit every three hours: {added:.0?}"
    ));
    Ok(())
}

/// Returns each member's key, and the address of their group.
async fn found(
    site: &Site,
    groups: usize,
    members: usize,
) -> Result<Vec<(String, String)>, Failure> {
    let template = setup::template(site).await;
    let mut bulk = Bulk::connect(site).await?;
    let mut seats = Vec::new();
    for group in 0..groups {
        let keys = Vec::from_iter((1..=members).map(|member| format!("0x{group:020}{member:020}")));
        let wallets = Vec::from_iter(keys.iter().cloned().map(Wallet::Ethereum));
        bulk.instantiate(&template, |_| {}).await?;
        bulk.found_with_wallets(&template, wallets).await?;
        bulk.propose(vec![Vec::new()], 0).await?;
        seats.extend(keys.into_iter().map(|key| (key, bulk.group.clone())));
    }
    site.catch_up().await?;
    Ok(seats)
}

/// Also gives each subscriber an expired record, which the first visit deletes unless it sends mail.
async fn subscribe(
    database: &mut SqliteConnection,
    seats: &[(String, String)],
) -> Result<(), Failure> {
    let mut transaction = database.begin().await?;
    for (key, group) in seats {
        sqlx::query(
            "INSERT INTO subscriptions (token, wallet, address, language, zone, is_digest, since, groups) \
             VALUES ($1, $1, $1 || '@example.org', 'en', 'UTC', 0, unixepoch(), $2)",
        )
        .bind(key)
        .bind(group)
        .execute(&mut *transaction)
        .await?;
    }
    sqlx::query(
        "INSERT INTO mailed (wallet, what, at) SELECT wallet, 'expired', 1 FROM subscriptions",
    )
    .execute(&mut *transaction)
    .await?;
    Ok(transaction.commit().await?)
}

async fn wait_for_visits(database: &mut SqliteConnection) -> Result<(), Failure> {
    let started = Instant::now();
    while started.elapsed() < PATIENCE {
        let unvisited = sqlx::query("SELECT wallet FROM mailed GROUP BY wallet HAVING max(at) = 1");
        let is_done = unvisited.fetch_optional(&mut *database).await?.is_none();
        tokio::time::sleep(Duration::from_secs(2)).await;
        if is_done {
            return Ok(());
        }
    }
    Err("the site didn't visit every subscriber".into())
}

/// Measures a minute in which no sweep begins.
async fn idle_round(site: &Site) -> Result<Usage, Failure> {
    loop {
        site.settle().await?;
        let before = site.read()?;
        tokio::time::sleep(ROUND).await;
        let round = SystemTime::UNIX_EPOCH.elapsed()?.as_secs() / ROUND.as_secs();
        if round % u64::from(ROUNDS_A_SWEEP) > 2 {
            return site.since(&before);
        }
    }
}
