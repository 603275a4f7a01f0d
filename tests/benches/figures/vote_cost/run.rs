//! Sets up one site, and takes its samples.

use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use folkmoot_group::msg::ProposalId;
use harness::mailbox::Mailbox;
use tokio::task::JoinSet;

use super::Sizes;
use super::group::{self, MAX_VOTERS};
use super::voter::{self, Voter};
use crate::common::{Failure, say};
use crate::group_size::bulk::Bulk;
use crate::group_size::mail_round::Marker;
use crate::group_size::setup;
use crate::group_size::site::{Reading, Site, Usage, total_cpu};
use crate::subscribers::{self, Population};

/// Keeps one vote from sharing its background work with the next.
const PAUSE: Duration = Duration::from_millis(200);
/// The proposals of each group with subscribers.
const FOR_LONE_VOTE: ProposalId = ProposalId(1);
const FOR_CROWD: ProposalId = ProposalId(2);

/// The totals for votes that were cast in turn.
pub struct Votes {
    pub count: usize,
    pub usage: Usage,
    /// From the form to the updated page.
    pub waited: Duration,
}

pub struct Crowd {
    /// Until the site is quiet again.
    pub usage: Usage,
    /// Until the next round of mail has ended.
    pub with_mail: Usage,
    pub until_counted: Duration,
    /// The benchmark's own CPU time, which competes with the site's.
    pub client_cpu: Duration,
    /// In bytes, since the site started.
    pub peak_memory: u64,
}

pub struct Run {
    pub name: &'static str,
    pub idle: Option<Usage>,
    pub without_mail: Option<Votes>,
    /// One vote in each group with subscribers, and the round of mail after them.
    pub with_mail: Option<Votes>,
    pub crowd: Option<Crowd>,
    pub site: Site,
    mailbox: Mailbox,
    /// The members of the first have no subscriptions, and those of the others all have one.
    clubs: Vec<Population>,
    /// The members who have signed in, for each of `clubs`.
    voters: Vec<Vec<Arc<Voter>>>,
    ballots: usize,
}

impl Run {
    pub async fn start(
        name: &'static str,
        binary: &Path,
        folder: &Path,
        sizes: Sizes,
    ) -> Result<Self, Failure> {
        let mailbox = Mailbox::open();
        let site = Site::start_with_mailbox(binary, &folder.join(name), &mailbox).await?;
        say(&format!(
            "{name}: pid {}, folder {}",
            site.pid(),
            site.home.display()
        ));
        let template = setup::template(&site).await;
        let mut bulk = Bulk::connect(&site).await?;
        // Each group's number of proposals and of voters.
        let mut plans = vec![(sizes.votes.div_ceil(MAX_VOTERS), sizes.votes)];
        for first in (0..sizes.crowd.max(1)).step_by(MAX_VOTERS) {
            plans.push((2, sizes.crowd - first));
        }
        let mut clubs = Vec::new();
        let mut to_sign_in = Vec::new();
        for (proposals, count) in plans {
            let (club, members) = group::found(&site, &mut bulk, &template, proposals).await?;
            clubs.push(club);
            to_sign_in.push((members, count));
        }
        let mut voters = Vec::new();
        let signing_in = async {
            for (members, count) in to_sign_in {
                voters.push(group::sign_in(&site, members, count).await?);
            }
            Ok::<(), Failure>(())
        };
        tokio::try_join!(subscribers::subscribe(&site, &clubs[1..]), signing_in)?;
        site.settle().await?;
        Ok(Self {
            name,
            idle: None,
            without_mail: None,
            with_mail: None,
            crowd: None,
            site,
            mailbox,
            clubs,
            voters,
            ballots: 0,
        })
    }

    pub async fn stay_idle(&mut self, time: Duration) -> Result<(), Failure> {
        let before = self.site.read()?;
        tokio::time::sleep(time).await;
        self.idle = Some(self.site.since(&before)?);
        Ok(())
    }

    pub async fn vote_without_mail(&mut self, count: usize) -> Result<(), Failure> {
        let vote = |nth: usize| {
            let proposal = ProposalId(1 + (nth / MAX_VOTERS) as u64);
            (&*self.voters[0][nth % MAX_VOTERS], proposal)
        };
        let votes: Vec<_> = (0..count).map(vote).collect();
        self.without_mail = Some(self.vote_in_turn(&votes, None).await?);
        self.check_tallies(count).await
    }

    /// Votes in one group would share the cost of their round of mail, so this casts only one in each.
    pub async fn vote_with_mail(&mut self) -> Result<(), Failure> {
        self.mailbox.new_mail();
        let groups = self.voters[1..].iter();
        let votes: Vec<_> = groups.map(|voters| (&*voters[0], FOR_LONE_VOTE)).collect();
        let (last, _) = votes.last().ok_or("no voter")?;
        let marker = Marker::on(&self.site, &last.key()).await?;
        let count = votes.len();
        self.with_mail = Some(self.vote_in_turn(&votes, Some(marker)).await?);
        if !self.mailbox.new_mail().is_empty() {
            return Err("a vote that decided nothing caused mail".into());
        }
        self.check_tallies(count).await
    }

    /// Includes the background work that follows, and the round of mail if there is a marker.
    async fn vote_in_turn(
        &self,
        votes: &[(&Voter, ProposalId)],
        marker: Option<Marker>,
    ) -> Result<Votes, Failure> {
        let http = voter::http_client()?;
        let mut waited = Duration::ZERO;
        let before = self.site.read()?;
        for &(voter, proposal) in votes {
            let started = Instant::now();
            let receipt = voter.vote(&http, proposal).await?;
            voter.open_updated_page(&http, proposal, &receipt).await?;
            waited += started.elapsed();
            tokio::time::sleep(PAUSE).await;
        }
        self.site.settle().await?;
        let mut usage = self.site.since(&before)?;
        // The wait for the round is left out, because an idle site's noise would hide a vote.
        if let Some(marker) = marker {
            let round = marker.wait(&self.site).await?;
            usage.elapsed += round.elapsed;
            usage.cpu += round.cpu;
            usage.written += round.written;
        }
        let &(voter, proposal) = votes.last().ok_or("no vote")?;
        voter.check_own_vote(&http, proposal).await?;
        Ok(Votes {
            count: votes.len(),
            usage,
            waited,
        })
    }

    /// Returns once all are counted and the site is quiet. [`Self::await_crowds_mail`] completes the figures.
    pub async fn vote_at_once(&mut self) -> Result<(Reading, Marker), Failure> {
        let http = voter::http_client()?;
        let voters = self.voters[1..].concat();
        let marker = Marker::on(&self.site, &voters.last().ok_or("no voter")?.key()).await?;
        let before = self.site.read()?;
        let client_before = total_cpu(std::process::id())?;
        let started = Instant::now();
        let mut voting = JoinSet::new();
        for voter in &voters {
            let (voter, http) = (Arc::clone(voter), http.clone());
            voting.spawn(async move { voter.vote(&http, FOR_CROWD).await });
        }
        while let Some(receipt) = voting.join_next().await {
            receipt??;
        }
        let until_counted = started.elapsed();
        let client_cpu = total_cpu(std::process::id())? - client_before;
        self.site.settle().await?;
        let usage = self.site.since(&before)?;
        self.crowd = Some(Crowd {
            usage,
            with_mail: usage,
            until_counted,
            client_cpu,
            peak_memory: self.site.peak_memory()?,
        });
        self.check_tallies(voters.len()).await?;
        Ok((before, marker))
    }

    pub async fn await_crowds_mail(
        &mut self,
        (before, marker): (Reading, Marker),
    ) -> Result<(), Failure> {
        marker.wait(&self.site).await?;
        self.crowd.as_mut().ok_or("no crowd")?.with_mail = self.site.since(&before)?;
        Ok(())
    }

    /// Fails unless the chain has counted the ballots that were just cast, and all earlier ones.
    async fn check_tallies(&mut self, added: usize) -> Result<(), Failure> {
        self.ballots += added;
        let mut counted = 0;
        for club in &self.clubs {
            counted += group::counted_ballots(&self.site, club).await?;
        }
        if counted != self.ballots as u128 {
            return Err(format!("the chain counted {counted} of {} ballots", self.ballots).into());
        }
        Ok(())
    }
}
