//! Takes the samples on one site.

use std::path::Path;
use std::time::{Duration, Instant};

use folkmoot_group::msg::{GroupView, ProposalId, QueryMsg};
use harness::browser::Browser;

use super::mail_round::Marker;
use super::pages::{self, Viewer};
use super::setup::{FIRST_INVITEE, Group, INVITER, JOINED};
use super::site::{Site, Usage};
use super::{data, default_site, member};
use crate::common::Failure;

/// Two of the chain's empty blocks.
const IDLE_TIME: Duration = Duration::from_secs(10);
/// The member who reads the pages, and confirms entries.
const READER: usize = 20;
/// The ballot for the first version of a proposal.
const VOTE_FORM: &str = "vote1";

#[derive(Clone, Copy)]
pub enum Work {
    Vote,
    VoteWithReason,
    Proposal,
    Entry,
    Joining,
}

impl Work {
    pub const ALL: [Self; 5] = [
        Self::Vote,
        Self::VoteWithReason,
        Self::Proposal,
        Self::Entry,
        Self::Joining,
    ];

    pub fn label(self) -> &'static str {
        match self {
            Self::Vote => "Vote",
            Self::VoteWithReason => "Vote with a reason",
            Self::Proposal => "Propose",
            Self::Entry => "Record and confirm income",
            Self::Joining => "Join",
        }
    }
}

/// How a benchmark treats the round of mail that follows a piece of work.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Mail {
    Measure,
    /// Lets the site check all subscribers but mail none, so that it disturbs no later measurement.
    Await,
    Ignore,
}

#[derive(Default)]
pub struct PageSamples {
    /// The first view after each round of changes to the group.
    pub first: Vec<Usage>,
    pub later: Vec<Usage>,
    /// The largest size, uncompressed.
    pub bytes: usize,
}

pub struct Run {
    pub site: Site,
    pub group: Group,
    pub idle: Usage,
    /// In the order of [`Work::ALL`].
    pub work: [Vec<Usage>; 5],
    /// The round of mail after each kind of work, in the same order.
    pub mail: [Option<Usage>; 5],
    /// In the order of [`pages::all`].
    pub pages: Vec<PageSamples>,
    reader: Browser,
    inviter: Browser,
    newcomer: Browser,
    visitor: Browser,
}

impl Run {
    pub async fn start(binary: &Path, home: &Path, group: Group) -> Result<Self, Failure> {
        let site = Site::start(binary, home).await?;
        let mut run = Self {
            reader: member::signed_in(&site, READER).await,
            inviter: member::signed_in(&site, INVITER).await,
            newcomer: member::signed_in(&site, FIRST_INVITEE).await,
            visitor: member::visitor(&site, 0).await,
            idle: Usage::default(),
            work: Default::default(),
            mail: Default::default(),
            pages: pages::all(&group)
                .iter()
                .map(|_| PageSamples::default())
                .collect(),
            site,
            group,
        };
        default_site::await_first_round(&run.site, run.group.members).await?;
        run.site.settle().await?;
        let before = run.site.read()?;
        tokio::time::sleep(IDLE_TIME).await;
        run.idle = run.site.since(&before)?;
        Ok(run)
    }

    pub async fn work(&mut self, work: Work, round: usize, mail: Mail) -> Result<(), Failure> {
        match mail {
            // The work then follows a round at once, so that no round interrupts it or has other work to do.
            Mail::Measure if matches!(work, Work::Vote) => _ = self.round_of_mail().await?,
            Mail::Await => {
                let client = self.site.client().await?;
                let view: GroupView = client
                    .smart(&self.group.address, &QueryMsg::Group {})
                    .await?;
                let next = ProposalId(view.proposals + 1);
                default_site::skip_mail(&self.site, &self.group.address, next).await?;
            }
            Mail::Measure | Mail::Ignore => {}
        }
        self.act(work, round).await?;
        match mail {
            Mail::Measure => self.mail[work as usize] = Some(self.round_of_mail().await?),
            Mail::Await => _ = self.round_of_mail().await?,
            Mail::Ignore => {}
        }
        Ok(())
    }

    async fn round_of_mail(&self) -> Result<Usage, Failure> {
        let usage = Marker::on_last(&self.site).await?.wait(&self.site).await?;
        Ok(usage.above(self.idle))
    }

    /// Does one piece of work, and counts everything until the site is quiet again. Signing in counts only for joining.
    async fn act(&mut self, work: Work, round: usize) -> Result<(), Failure> {
        let number = self.group.members - round * Work::ALL.len() - work as usize;
        let mut browser = match work {
            Work::Joining => member::visitor(&self.site, FIRST_INVITEE + JOINED + round).await,
            _ => member::signed_in(&self.site, number).await,
        };
        let open = self.group.open;
        let proposal = self.group.at(&format!("proposals/{open}"));
        let before = self.site.read()?;
        match work {
            Work::Vote => {
                member::act(&mut browser, &proposal, VOTE_FORM, &[("choice", "yes")]).await
            }
            Work::VoteWithReason => {
                let reason = data::sentence(round);
                let fields = [("choice", "no"), ("reason", reason.as_str())];
                member::act(&mut browser, &proposal, VOTE_FORM, &fields).await;
            }
            Work::Proposal => {
                let title = data::title(round);
                let text = data::text(round);
                let fields = [("title", title.as_str()), ("text", text.as_str())];
                let page = self.group.at("propose/statement");
                member::act(&mut browser, &page, "review", &fields).await;
            }
            Work::Entry => {
                let books = self.group.at("books");
                member::record_income(&mut self.inviter, &mut self.reader, &books, round).await;
            }
            Work::Joining => member::join(&mut browser, &self.group.links[round]).await?,
        }
        self.site.settle().await?;
        let usage = self.site.since(&before)?.above(self.idle);
        self.work[work as usize].push(usage);
        Ok(())
    }

    /// Opens the page with this index once.
    pub async fn view(&mut self, page: usize, is_first: bool) -> Result<(), Failure> {
        let (_, viewer, path) = pages::all(&self.group).swap_remove(page);
        let browser = match viewer {
            Viewer::Member => &mut self.reader,
            Viewer::Inviter => &mut self.inviter,
            Viewer::Newcomer => &mut self.newcomer,
            Viewer::Visitor => &mut self.visitor,
        };
        let before = self.site.read()?;
        let started = Instant::now();
        browser.open(&path).await;
        let elapsed = started.elapsed();
        let usage = Usage {
            elapsed,
            ..self.site.since(&before)?
        };
        let samples = &mut self.pages[page];
        samples.bytes = samples.bytes.max(browser.shows(200, "").html.len());
        if is_first {
            samples.first.push(usage);
        } else {
            samples.later.push(usage);
        }
        Ok(())
    }
}
