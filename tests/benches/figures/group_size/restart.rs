//! Measures a site's first start, and its restart after a long history of votes.

use std::path::Path;
use std::time::Instant;

use folkmoot_group::msg::ProposalId;
use harness::browser::Browser;

use super::bulk::Bulk;
use super::mail_round::Marker;
use super::site::{QUICK_POLL, Site};
use super::{default_site, member, setup};
use crate::common::{Failure, say};

/// A member without an office.
const READER: usize = 20;
/// [`Bulk::propose`] needs this many.
const MIN_MEMBERS: usize = 120;
/// Their ballots must arrive before the short vote on a payment ends.
const PROPOSALS_AT_ONCE: usize = 3;

#[derive(Clone, Copy)]
pub struct History {
    pub members: usize,
    /// Past payments. Two in five members vote on each.
    pub payments: usize,
}

impl History {
    /// Has a million ballots.
    pub const FULL: Self = Self {
        members: 1_000,
        payments: 2_500,
    };
    pub const TINY: Self = Self {
        members: MIN_MEMBERS,
        payments: 2,
    };

    const fn voters(self) -> usize {
        self.members * 2 / 5
    }
}

pub async fn measure(binary: &Path, history: History, runs: usize) -> Result<(), Failure> {
    let History { members, payments } = history;
    if members < MIN_MEMBERS || payments == 0 {
        let limits = format!("at least {MIN_MEMBERS} members and 1 payment");
        return Err(format!("expected {limits}, got {members} and {payments}").into());
    }
    let home = tempfile::tempdir()?;
    let started = Instant::now();
    let site = Site::start_until_ready(binary, home.path()).await?;
    say(&format!("first start: {:.2?}", started.elapsed()));
    let page = populate(&site, history).await?;
    let reader = member::signed_in(&site, READER).await;
    site.stop();
    let ballots = payments * history.voters();
    say(&format!(
        "{members} subscribers, {payments} payments, {ballots} ballots"
    ));
    for _ in 0..runs {
        restart(binary, home.path(), &reader, &page).await?;
    }
    Ok(())
}

/// Returns the path of the last payment.
async fn populate(site: &Site, history: History) -> Result<String, Failure> {
    let template = setup::template(site).await;
    let mut bulk = Bulk::found(site, &template, history.members).await?;
    bulk.add_entries(10 + history.payments / 4).await?;
    let mut last = ProposalId(0);
    for some in (0..history.payments)
        .collect::<Vec<_>>()
        .chunks(PROPOSALS_AT_ONCE)
    {
        let payments = some.iter().map(|nth| Ok(vec![bulk.payment(*nth)?]));
        let payments = payments.collect::<Result<_, Failure>>()?;
        last = bulk.propose(payments, history.voters()).await?;
    }
    bulk.wait_until_executed(last).await?;
    default_site::complete(site, &mut bulk, &[]).await?;
    let treasurer = member::signed_in(site, setup::INVITER).await;
    setup::mark_paid(&treasurer, &bulk.group).await?;
    Marker::on_last(site).await?.wait(site).await?;
    Ok(format!("/groups/{}/proposals/{last}", bulk.group))
}

/// `reader` has signed in before the restart.
async fn restart(binary: &Path, home: &Path, reader: &Browser, page: &str) -> Result<(), Failure> {
    let started = Instant::now();
    let site = Site::start_until_ready(binary, home).await?;
    let ready = started.elapsed();
    let mut browser = Browser::anonymous(&site.origin());
    browser.cookies.clone_from(&reader.cookies);
    site.wait_for_journal(QUICK_POLL).await?;
    browser.open(page).await.shows(200, "");
    let shown = started.elapsed();
    let mail = Marker::on_last(&site).await?.wait(&site).await?;
    say(&format!(
        "restart: ready in {ready:.2?}, a member's page in {shown:.2?}, \
         {:.2?} of CPU for the first round of mail, at most {} MB",
        mail.cpu,
        site.peak_memory()? / 1_000_000
    ));
    site.stop();
    Ok(())
}
