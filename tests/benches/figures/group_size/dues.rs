//! Measures only the dues pages, which need no proposals or invitations and so take far less time to set up.

use std::path::Path;

use harness::browser::Browser;

use super::bulk::Bulk;
use super::report::percentile;
use super::site::Site;
use super::{default_site, member, setup};
use crate::common::{Failure, compare_medians, say};

/// Each view replaces `NEW` with another number, so that no cache has its report.
const PAGES: [(&str, &str); 3] = [
    ("Who is behind", "dues"),
    (
        "A report for any amount",
        "dues?amount=20&first-day=2025-01-01",
    ),
    (
        "A report that nobody has opened",
        "dues?amount=NEW&first-day=2025-01-01",
    ),
];
/// How often a round opens a page after its first view.
const LATER_VIEWS: usize = 4;

struct Run {
    site: Site,
    bulk: Bulk,
    officer: Browser,
    /// The response time of each view of the current page, in milliseconds.
    elapsed: Vec<f64>,
}

impl Run {
    async fn start(binary: &Path, home: &Path, members: usize) -> Result<Self, Failure> {
        let site = Site::start(binary, home).await?;
        let mut bulk = Bulk::found(&site, &setup::template(&site).await, members).await?;
        bulk.add_entries(100 + members / 10).await?;
        default_site::complete(&site, &mut bulk, &[]).await?;
        default_site::await_first_round(&site, members).await?;
        let officer = member::signed_in(&site, setup::INVITER).await;
        Ok(Self {
            site,
            bulk,
            officer,
            elapsed: Vec::new(),
        })
    }

    /// Returns milliseconds of CPU time.
    async fn view(&mut self, page: &str) -> Result<f64, Failure> {
        let page = page.replace("NEW", &(21 + self.elapsed.len()).to_string());
        let path = format!("/groups/{}/{page}", self.bulk.group);
        let before = self.site.read()?;
        self.officer.open(&path).await.shows(200, "");
        let usage = self.site.since(&before)?;
        self.elapsed.push(usage.elapsed.as_secs_f64() * 1e3);
        Ok(usage.cpu.as_secs_f64() * 1e3)
    }
}

pub async fn measure(binary: &Path, sizes: [usize; 2], rounds: usize) -> Result<(), Failure> {
    let scratch = tempfile::tempdir()?;
    let mut runs = [
        Run::start(binary, &scratch.path().join("small"), sizes[0]).await?,
        Run::start(binary, &scratch.path().join("large"), sizes[1]).await?,
    ];
    for (label, page) in PAGES {
        let mut first = [Vec::new(), Vec::new()];
        let mut later = first.clone();
        for _ in 0..rounds {
            for (place, run) in runs.iter_mut().enumerate() {
                run.bulk.add_entries(1).await?;
                run.site.catch_up().await?;
                // The bulk data bypasses the site, whose next request therefore loads the register again.
                let rules = format!("/groups/{}/charter", run.bulk.group);
                run.officer.open(&rules).await.shows(200, "");
                first[place].push(run.view(page).await?);
                for _ in 0..LATER_VIEWS {
                    later[place].push(run.view(page).await?);
                }
            }
        }
        compare_medians(label, later);
        compare_medians("  its first view after an entry", first);
        let [small, large] = runs
            .each_mut()
            .map(|run| percentile(run.elapsed.drain(..), 95));
        say(&format!(
            "  p95 of all views: {small:.1} ms, then {large:.1} ms"
        ));
    }
    Ok(())
}
