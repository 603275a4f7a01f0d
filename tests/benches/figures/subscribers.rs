//! Measures what mail subscribers cost: a vote with its round of mail in a small and a large group, and the check of all
//! subscribers after a restart.
//!
//! The sites run side by side, because each starts a round of mail only once a minute.

use std::path::Path;
use std::time::Duration;

use folkmoot_group::wallet::Wallet;
use futures::future::try_join_all;
use harness::browser::Browser;
use harness::builders::ethereum;
use harness::keys::key_of;
use harness::mailbox::Mailbox;
use test_support::program;

use crate::common::{Failure, binary, say};
use crate::group_size::bulk::{Bulk, now};
pub use crate::group_size::default_site::Population;
use crate::group_size::mail_round::Marker;
use crate::group_size::report::percentile;
use crate::group_size::site::{Site, Usage};
use crate::group_size::{data, default_site, setup};

const BASELINE: &str = "FOLKMOOT_BASELINE";
/// The harness gives these people passkeys.
const VOTERS: [&str; 9] = ["Ada", "Bo", "Cy", "Sam", "Sue", "Sol", "Ria", "Rob", "Roy"];
/// So that the votes decide nothing.
const MIN_MEMBERS: usize = 30;
/// The first members have offices or accounts, so none of them is measured.
const FIRST_VOTER: usize = 11;
/// It must end before a site's first round of mail.
const IDLE_TIME: Duration = Duration::from_secs(20);
const MAX_VOTE_RATIO: f64 = 1.5;

struct Run {
    site: Site,
    mailbox: Mailbox,
    members: usize,
    /// The path of the open proposal.
    proposal: String,
    idle: Usage,
    first_round: Usage,
    votes: Vec<Usage>,
    rounds: Vec<Usage>,
    /// From the start of a vote to the end of its round, with the idle site's own work.
    minutes: Vec<Usage>,
}

/// `sizes` are the members of the two groups. The first `rounds` votes each wait for a round of mail.
pub async fn measure(sizes: [usize; 2], rounds: usize) -> Result<(), Failure> {
    if !(1..=VOTERS.len()).contains(&rounds) || sizes.iter().any(|size| *size < MIN_MEMBERS) {
        let limits = format!(
            "at least {MIN_MEMBERS} members and 1 to {} rounds",
            VOTERS.len()
        );
        return Err(format!("expected {limits}, got {sizes:?} and {rounds}").into());
    }
    let folder = tempfile::tempdir()?;
    let [small, large] = sizes;
    let mut plans = vec![(binary()?, small), (binary()?, large)];
    plans.extend(program::named_by(BASELINE).map(|baseline| (baseline, small)));
    let runs = plans
        .iter()
        .enumerate()
        .map(async |(number, (binary, members))| {
            let home = folder.path().join(number.to_string());
            let mut run = Box::pin(Run::start(binary, &home, *members)).await?;
            run.check_all().await?;
            if number < sizes.len() {
                run.cast_votes(rounds).await?;
                run.site.require_only_short_votes().await?;
            }
            run.require_no_mail()?;
            Ok::<_, Failure>(run)
        });
    print(&try_join_all(runs).await?);
    Ok(())
}

/// Subscribes all members of a running site's groups, and waits until a round has checked them.
pub async fn subscribe(site: &Site, clubs: &[Population]) -> Result<(), Failure> {
    for club in clubs {
        default_site::subscribe(&site.database(), club, now()?).await?;
    }
    Marker::on_last(site).await?.wait(site).await.map(drop)
}

fn wallet_of(seat: usize) -> Wallet {
    if seat == setup::INVITER {
        return Wallet::Ethereum(ethereum(&data::key_name(seat)).address());
    }
    match seat
        .checked_sub(FIRST_VOTER)
        .and_then(|index| VOTERS.get(index))
    {
        Some(name) => Wallet::Passkey(key_of(name)),
        // Nobody signs with these, and deriving real keys would be slow.
        None => Wallet::Ethereum(format!("0x{seat:040}")),
    }
}

impl Run {
    /// Sets up a group with an open vote, and restarts its site.
    async fn start(binary: &Path, home: &Path, members: usize) -> Result<Self, Failure> {
        let site = Site::start(binary, home).await?;
        let template = setup::template(&site).await;
        let mut bulk = Bulk::connect(&site).await?;
        bulk.instantiate(&template, |_| {}).await?;
        let wallets = (1..=members).map(wallet_of).collect();
        bulk.found_with_wallets(&template, wallets).await?;
        let proposal = bulk.propose(vec![Vec::new()], 0).await?;
        default_site::add_officers_and_dues(&site, &mut bulk).await?;
        let club = Population::of(&bulk, &[proposal]);
        let database = site.database();
        drop(bulk);
        tokio::task::spawn_blocking(move || site.stop()).await?;
        default_site::subscribe(&database, &club, now()?).await?;

        let mailbox = Mailbox::open();
        let site = Site::start_with_mailbox(binary, home, &mailbox).await?;
        say(&format!(
            "set up {members} subscribers on {}",
            binary.display()
        ));
        Ok(Self {
            site,
            mailbox,
            members,
            proposal: format!("/groups/{}/proposals/{proposal}", club.address),
            idle: Usage::default(),
            first_round: Usage::default(),
            votes: Vec::new(),
            rounds: Vec::new(),
            minutes: Vec::new(),
        })
    }

    /// Measures the idle site, and then its first round of mail.
    async fn check_all(&mut self) -> Result<(), Failure> {
        let mut marker = Marker::on_last(&self.site).await?;
        let before = self.site.read()?;
        tokio::time::sleep(IDLE_TIME).await;
        self.idle = self.site.since(&before)?;
        if marker.is_gone().await? {
            return Err("the site took so long to start that its first round was missed".into());
        }
        self.first_round = marker.wait(&self.site).await?.above(self.idle);
        self.require_no_mail()
    }

    async fn cast_votes(&mut self, rounds: usize) -> Result<(), Failure> {
        let mut voters = Vec::new();
        for name in VOTERS {
            let mut voter = Browser::at(self.site.origin(), name).await;
            self.site.public_url().clone_into(&mut voter.site_url);
            voter.sign_in("/my-data").await.shows(200, "");
            voters.push(voter);
        }
        self.site.settle().await?;
        for (number, voter) in voters.iter_mut().enumerate() {
            if number >= rounds {
                self.vote(voter).await?;
                continue;
            }
            let marker = Marker::on(&self.site, &key_of(voter.name())).await?;
            let before = self.site.read()?;
            self.vote(voter).await?;
            self.rounds
                .push(marker.wait(&self.site).await?.above(self.idle));
            self.minutes.push(self.site.since(&before)?);
        }
        Ok(())
    }

    /// Counts from opening the proposal until the site is quiet again.
    async fn vote(&mut self, voter: &mut Browser) -> Result<(), Failure> {
        let before = self.site.read()?;
        voter.open(&self.proposal).await;
        voter
            .vote("vote1", &[("choice", "yes")])
            .await
            .shows(200, "");
        self.site.settle().await?;
        self.votes.push(self.site.since(&before)?.above(self.idle));
        voter.open(&self.proposal).await.shows(200, "You voted");
        Ok(())
    }

    fn require_no_mail(&self) -> Result<(), Failure> {
        match self.mailbox.new_mail().first() {
            Some(mail) => Err(format!("no mail was due, but the site sent this:\n{mail}").into()),
            None => Ok(()),
        }
    }
}

fn milliseconds(usage: &Usage) -> f64 {
    usage.cpu.as_secs_f64() * 1e3
}

fn median(samples: &[Usage]) -> f64 {
    percentile(samples.iter().map(milliseconds), 50)
}

fn mean(samples: &[Usage]) -> f64 {
    samples.iter().map(milliseconds).sum::<f64>() / samples.len() as f64
}

fn row(label: &str, [first, second]: [f64; 2], goal: Option<f64>) {
    let ratio = second / first;
    let goal = match goal {
        Some(limit) if ratio <= limit => limit.to_string(),
        Some(limit) => format!("{limit}, **missed**"),
        None => String::new(),
    };
    say(&format!(
        "| {label} | {first:.2} | {second:.2} | {ratio:.2} | {goal} |"
    ));
}

/// The runs are the small group, the large one, and perhaps the baseline.
fn print(runs: &[Run]) {
    let (small, large) = (&runs[0], &runs[1]);
    let both = |figure: fn(&Run) -> f64| [small, large].map(figure);
    let per_subscriber: fn(&Run) -> f64 = |run| milliseconds(&run.first_round) / run.members as f64;
    say(&format!(
        "\n| CPU ms | {} subscribers | {} | Ratio | Goal |\n|---|--:|--:|--:|---|",
        small.members, large.members
    ));
    row("A vote", both(|run| median(&run.votes)), None);
    row("Its round of mail", both(|run| mean(&run.rounds)), None);
    let total = both(|run| median(&run.votes) + mean(&run.rounds));
    row("A vote with its round of mail", total, Some(MAX_VOTE_RATIO));
    let per_second: fn(&Run) -> f64 = |run| {
        let seconds: f64 = run
            .minutes
            .iter()
            .map(|usage| usage.elapsed.as_secs_f64())
            .sum();
        run.minutes.iter().map(milliseconds).sum::<f64>() / seconds
    };
    row(
        "Everything from such a vote to its round, each second",
        both(per_second),
        None,
    );
    row(
        "The check after a restart, for each subscriber",
        both(per_subscriber),
        None,
    );
    let Some(baseline) = runs.get(2) else {
        return;
    };
    say(&format!(
        "\n| CPU ms for each subscriber after a restart | Baseline, with {} | Current | Ratio |\n|---|--:|--:|--:|",
        baseline.members
    ));
    for run in [small, large] {
        let [before, now] = [baseline, run].map(per_subscriber);
        let ratio = now / before;
        say(&format!(
            "| Current, with {} | {before:.2} | {now:.2} | {ratio:.2} |",
            run.members
        ));
    }
}
