//! Measures the CPU time that mail subscribers add to an idle `folkmoot serve`.

use std::path::Path;
use std::time::{Duration, Instant};

use folkmoot_group::msg::ProposalId;
use folkmoot_group::wallet::Wallet;
use harness::mailbox::Mailbox;
use sqlx::{Connection, SqliteConnection};

use crate::common::{Failure, say};
use crate::group_size::bulk::Bulk;
use crate::group_size::site::{Site, Usage};
use crate::group_size::{binary, setup};

/// The site starts a round of mail this often.
pub const ROUND: Duration = Duration::from_secs(60);
const MIN_MEMBERS: usize = 30;
const PATIENCE: Duration = Duration::from_secs(3_600);

pub struct Club {
    pub address: String,
    pub keys: Vec<String>,
    /// The open votes, each in its first version.
    pub proposals: Vec<ProposalId>,
}

/// Each group is members-only, and has books and an open vote, which its members have been mailed already.
pub async fn measure(groups: usize, members: usize) -> Result<(), Failure> {
    if members < MIN_MEMBERS {
        return Err(format!("expected at least {MIN_MEMBERS} members, got {members}").into());
    }
    let home = tempfile::tempdir()?;
    let mailbox = Mailbox::open();
    let site = start_site(&binary()?, home.path(), &mailbox).await?;
    let clubs = found(&site, groups, members).await?;
    let without = idle_round(&site).await?;

    let before = site.read()?;
    subscribe(&site, &clubs).await?;
    let first_round = site.since(&before)?.above(without).cpu;
    let mails = mailbox.new_mail().len();
    let with = idle_round(&site).await?;
    if !mailbox.new_mail().is_empty() {
        return Err("the site sent mail while it should have been idle".into());
    }
    let added = with.above(without).cpu;
    say(&format!(
        "{} subscribers in {groups} groups",
        groups * members
    ));
    say(&format!(
        "an idle minute without them: {:.0?} of CPU",
        without.cpu
    ));
    say(&format!("an idle minute with them: {:.0?}", with.cpu));
    say(&format!(
        "visiting all of them, as after a restart: {first_round:.1?}, with {mails} mails"
    ));
    say(&format!("added each minute: {added:.0?}"));
    Ok(())
}

async fn found(site: &Site, groups: usize, members: usize) -> Result<Vec<Club>, Failure> {
    let template = setup::template(site).await;
    let mut bulk = Bulk::connect(site).await?;
    let mut clubs = Vec::new();
    for group in 0..groups {
        let keys = Vec::from_iter((1..=members).map(|member| format!("0x{group:020}{member:020}")));
        let wallets = Vec::from_iter(keys.iter().cloned().map(Wallet::Ethereum));
        bulk.instantiate(&template, |_| {}).await?;
        bulk.found_with_wallets(&template, wallets).await?;
        let proposal = bulk.propose(vec![Vec::new()], 0).await?;
        clubs.push(Club {
            address: bulk.group.clone(),
            keys,
            proposals: vec![proposal],
        });
    }
    site.catch_up().await?;
    Ok(clubs)
}

pub async fn start_site(binary: &Path, home: &Path, mailbox: &Mailbox) -> Result<Site, Failure> {
    let settings = format!(
        "mail_server = \"{}?per_minute=100000\"\nmail_from = \"club@example.org\"\n",
        mailbox.url
    );
    Site::start_with(binary, home, &settings).await
}

/// Subscribes all members as if they had been mailed the open votes, and waits until a round has visited them.
pub async fn subscribe(site: &Site, clubs: &[Club]) -> Result<(), Failure> {
    let file = site.home.join("folkmoot.pages.sqlite");
    let mut database = SqliteConnection::connect(&format!("sqlite:{}", file.display())).await?;
    insert_subscribers(&mut database, clubs).await?;
    wait_for_visits(&mut database).await?;
    site.settle().await
}

/// Also gives each group's last subscriber an expired record, which the first visit deletes.
async fn insert_subscribers(
    database: &mut SqliteConnection,
    clubs: &[Club],
) -> Result<(), Failure> {
    let mut transaction = database.begin_with("BEGIN IMMEDIATE").await?;
    for club in clubs {
        let keys = serde_json::to_string(&club.keys)?;
        sqlx::query(
            "INSERT INTO subscriptions (token, wallet, address, language, zone, is_digest, since, groups) \
             SELECT value, value, 'member' || key || '.' || substr($1, -8) || '@example.org', 'en', 'UTC', 0, unixepoch(), $1 FROM json_each($2)",
        )
        .bind(&club.address).bind(&keys).execute(&mut *transaction).await?;
        for proposal in &club.proposals {
            let insert = sqlx::query(
                "INSERT INTO mailed (wallet, what, at) SELECT value, $1, unixepoch() FROM json_each($2)",
            );
            let vote = format!("{}/opened/{proposal}/1", club.address);
            insert
                .bind(vote)
                .bind(&keys)
                .execute(&mut *transaction)
                .await?;
        }
        sqlx::query("INSERT INTO mailed (wallet, what, at) VALUES ($1, 'expired', 1)")
            .bind(club.keys.last())
            .execute(&mut *transaction)
            .await?;
    }
    Ok(transaction.commit().await?)
}

async fn wait_for_visits(database: &mut SqliteConnection) -> Result<(), Failure> {
    let started = Instant::now();
    while started.elapsed() < PATIENCE {
        let unvisited = sqlx::query("SELECT wallet FROM mailed WHERE what = 'expired'");
        let is_done = unvisited.fetch_optional(&mut *database).await?.is_none();
        tokio::time::sleep(Duration::from_secs(2)).await;
        if is_done {
            return Ok(());
        }
    }
    Err("the site didn't visit every subscriber".into())
}

async fn idle_round(site: &Site) -> Result<Usage, Failure> {
    site.settle().await?;
    let before = site.read()?;
    tokio::time::sleep(ROUND).await;
    site.since(&before)
}
