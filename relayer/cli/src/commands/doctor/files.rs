//! Reads every page of a site's databases, whether or not the site is running.

use folkmoot_backup::Layout;
use folkmoot_backup::inspection::{Depth, Fault, inspect};
use folkmoot_site::SiteHome;
use folkmoot_words::Words;

use super::report::Check;

/// A running site reports on its own files, so only damage that it may not have seen yet is added.
pub async fn checks(site: &SiteHome) -> Vec<Check> {
    let layout = match Layout::read(site.home(), None) {
        Ok(layout) => layout.with_own_keystore(),
        Err(error) => {
            let fix = "correct relay.toml, or copy it from a backup";
            return vec![Check::broken("configuration", error.to_string(), fix)];
        }
    };
    let mut problems = Box::pin(inspect(&layout, Depth::Full)).await.problems;
    if site.running().is_some() {
        // The service's environment may name other databases than this command's.
        problems.retain(|problem| matches!(problem.fault, Fault::Damaged(_)));
    } else if problems.is_empty() && site.is_site() {
        return vec![Check::ok("databases", "no file is lost or damaged")];
    }
    let words = Words::default();
    let reports = problems
        .iter()
        .map(|problem| problem.check().report(&words));
    reports.map(Check::from).collect()
}
