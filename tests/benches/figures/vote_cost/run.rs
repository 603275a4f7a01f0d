//! Sets up one site, and takes its samples.

use std::path::Path;
use std::time::{Duration, Instant};

use folkmoot_group::msg::{ProposalId, ProposalView, QueryMsg};
use harness::mailbox::Mailbox;
use tokio::task::JoinSet;

use super::Sizes;
use super::voter::{self, Voter};
use crate::common::{Failure, say};
use crate::group_size::bulk::Bulk;
use crate::group_size::site::{Site, Usage, total_cpu};
use crate::group_size::{member, setup};
use crate::subscribers::{self, Club, ROUND};

/// The voters in the group whose members vote in turn. Further votes go to further proposals.
const VOTERS_IN_TURN: usize = 100;
/// The voters in each of the crowd's groups.
const VOTERS_AT_ONCE: usize = 50;
/// Keeps one vote from sharing its background work with the next.
const PAUSE: Duration = Duration::from_millis(300);
/// How often the vote form's script asks for a pending receipt.
const SCRIPT_POLL: Duration = Duration::from_secs(1);
/// As in the `pages` benchmark.
const CROWD_POLL: Duration = Duration::from_secs(2);

/// The totals for the votes that were cast in turn.
pub struct Votes {
    pub usage: Usage,
    /// From the form to the updated page.
    pub waited: Duration,
}

pub struct Crowd {
    pub usage: Usage,
    pub until_counted: Duration,
    /// The benchmark's own CPU time, which competes with the site's.
    pub client_cpu: Duration,
    /// In bytes, since the site started.
    pub peak_memory: u64,
}

pub struct Run {
    pub name: &'static str,
    pub idle: Option<Usage>,
    pub votes: Option<Votes>,
    pub crowd: Option<Crowd>,
    /// A lone vote in a group of subscribers, and the minute after it.
    pub with_mail: Option<Usage>,
    site: Site,
    mailbox: Mailbox,
    voters_in_turn: Vec<Voter>,
    voters_at_once: Vec<Voter>,
    /// The members of the first one vote in turn.
    clubs: Vec<Club>,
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
        let site = subscribers::start_site(binary, &folder.join(name), &mailbox).await?;
        say(&format!(
            "{name}: pid {}, folder {}",
            site.pid(),
            site.home.display()
        ));
        let template = setup::template(&site).await;
        let mut bulk = Bulk::connect(&site).await?;
        let mut run = Self {
            name,
            idle: None,
            votes: None,
            crowd: None,
            with_mail: None,
            site,
            mailbox,
            voters_in_turn: Vec::new(),
            voters_at_once: Vec::new(),
            clubs: Vec::new(),
            ballots: 0,
        };
        // The last proposal is for the vote with mail.
        let proposals = sizes.votes.div_ceil(VOTERS_IN_TURN) + 1;
        run.voters_in_turn = run
            .add_group(&mut bulk, &template, VOTERS_IN_TURN, proposals)
            .await?;
        run.voters_in_turn.truncate(sizes.votes);
        while run.voters_at_once.len() < sizes.crowd {
            let voters = run
                .add_group(&mut bulk, &template, VOTERS_AT_ONCE, 1)
                .await?;
            run.voters_at_once.extend(voters);
        }
        run.voters_at_once.truncate(sizes.crowd);
        run.site.catch_up().await?;
        let mut browser = member::visitor(&run.site, 0).await;
        for voter in run.voters_in_turn.iter_mut().chain(&mut run.voters_at_once) {
            voter.sign_in(&mut browser).await?;
        }
        run.site.settle().await?;
        Ok(run)
    }

    /// Creates a group with open proposals. Only half of its members vote, so that no proposal is decided early.
    async fn add_group(
        &mut self,
        bulk: &mut Bulk,
        template: &str,
        voters: usize,
        proposals: usize,
    ) -> Result<Vec<Voter>, Failure> {
        bulk.instantiate(template, |_| {}).await?;
        let members = (1..=2 * voters).map(|seat| Voter::new(&self.site, &bulk.group, seat));
        let mut members = Vec::from_iter(members);
        bulk.found_with_wallets(template, members.iter().map(Voter::wallet).collect())
            .await?;
        let keys = members
            .iter()
            .map(|member| member.wallet().key().to_owned());
        let mut club = Club {
            address: bulk.group.clone(),
            keys: keys.collect(),
            proposals: Vec::new(),
        };
        for _ in 0..proposals {
            club.proposals
                .push(bulk.propose(vec![Vec::new()], 0).await?);
        }
        self.clubs.push(club);
        // The first members also have accounts.
        Ok(members.split_off(voters))
    }

    pub async fn stay_idle(&mut self, time: Duration) -> Result<(), Failure> {
        let before = self.site.read()?;
        tokio::time::sleep(time).await;
        self.idle = Some(self.site.since(&before)?);
        Ok(())
    }

    pub async fn vote_in_turn(&mut self, votes: usize) -> Result<(), Failure> {
        let http = voter::http_client()?;
        let mut waited = Duration::ZERO;
        let before = self.site.read()?;
        for nth in 0..votes {
            let voter = &self.voters_in_turn[nth % VOTERS_IN_TURN];
            let proposal = ProposalId(1 + (nth / VOTERS_IN_TURN) as u64);
            let started = Instant::now();
            let receipt = voter.vote(&http, proposal, SCRIPT_POLL).await?;
            voter.see_own_vote(&http, proposal, &receipt).await?;
            waited += started.elapsed();
            tokio::time::sleep(PAUSE).await;
        }
        self.site.settle().await?;
        let usage = self.site.since(&before)?;
        self.votes = Some(Votes { usage, waited });
        self.ballots += votes;
        self.check_tallies().await
    }

    pub async fn vote_at_once(&mut self) -> Result<(), Failure> {
        let http = voter::http_client()?;
        let before = self.site.read()?;
        let client_before = total_cpu(std::process::id())?;
        let started = Instant::now();
        let mut voting = JoinSet::new();
        for voter in self.voters_at_once.drain(..) {
            let http = http.clone();
            voting.spawn(async move { voter.vote(&http, ProposalId(1), CROWD_POLL).await });
        }
        while let Some(receipt) = voting.join_next().await {
            receipt??;
            self.ballots += 1;
        }
        let until_counted = started.elapsed();
        let client_cpu = total_cpu(std::process::id())? - client_before;
        self.site.settle().await?;
        let usage = self.site.since(&before)?;
        self.crowd = Some(Crowd {
            usage,
            until_counted,
            client_cpu,
            peak_memory: self.site.peak_memory()?,
        });
        self.check_tallies().await
    }

    /// Votes that share a round of mail also share its cost, so this casts only one.
    pub async fn vote_with_mail(&mut self) -> Result<(), Failure> {
        subscribers::subscribe(&self.site, &self.clubs[..1]).await?;
        self.mailbox.new_mail();
        let http = voter::http_client()?;
        let voter = &self.voters_in_turn[0];
        let proposal = *self.clubs[0].proposals.last().ok_or("no proposal")?;
        let before = self.site.read()?;
        let receipt = voter.vote(&http, proposal, SCRIPT_POLL).await?;
        voter.see_own_vote(&http, proposal, &receipt).await?;
        tokio::time::sleep(ROUND).await;
        self.site.settle().await?;
        self.with_mail = Some(self.site.since(&before)?);
        if !self.mailbox.new_mail().is_empty() {
            return Err("a vote that decided nothing caused mail".into());
        }
        self.ballots += 1;
        self.check_tallies().await
    }

    /// Fails unless the chain has counted as many ballots as were cast.
    async fn check_tallies(&self) -> Result<(), Failure> {
        let client = self.site.client().await?;
        let mut counted = 0;
        for club in &self.clubs {
            for proposal in &club.proposals {
                let query = QueryMsg::ProposalView {
                    proposal: *proposal,
                };
                let view: ProposalView = client.smart(&club.address, &query).await?;
                let seats = view.tally.seats;
                counted += seats.yes + seats.no + seats.abstain;
            }
        }
        if counted != self.ballots as u128 {
            return Err(format!("the chain counted {counted} of {} ballots", self.ballots).into());
        }
        Ok(())
    }
}
