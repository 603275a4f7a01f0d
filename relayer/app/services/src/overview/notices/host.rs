//! Turns the site's health warnings into tasks for its host.

use std::collections::HashMap;

use folkmoot_rules::Seconds;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::health::{Check, Checks, Level};
use crate::base::notices::notice::{Delivery, Kind, Notice};

/// A problem that lasts or comes back is mailed once in each of these periods.
const REMINDER_PERIOD: Seconds = Seconds::days(7);

/// Returns nothing unless the caller is the host. `path` is the host's page.
pub async fn warnings(cx: Context<'_>, checks: &Checks, path: &str) -> Result<Vec<Notice>, Error> {
    let restrictions = &cx.registers.restrictions;
    let may_be_host = cx
        .caller
        .wallet()
        .is_some_and(|wallet| restrictions.names_host(wallet));
    if !may_be_host || !cx.is_host().await? {
        return Ok(Vec::new());
    }
    let words = cx.words;
    let mut all = Vec::new();
    for (key, check) in problems(checks, cx.clock) {
        let title = say!(words, "host-warning", subject = check.title(words));
        let report = check.report(words);
        let mut notice = Notice::new(Kind::Task, key, title, path.to_owned());
        notice.action = Some(say!(words, "inbox-review"));
        notice.details.push(report.found.clone());
        notice.mail.delivery = Delivery::Always;
        notice.mail.facts.push(report.found);
        notice.mail.facts.extend(report.remedy);
        all.push(notice);
    }
    Ok(all)
}

/// Returns the checks that have a problem, each with the key of its notice. `clock` is the wall clock in Unix seconds,
/// because the block time stands still while the site is paused.
pub fn problems(checks: &Checks, clock: u64) -> Vec<(String, Check)> {
    let period = clock / REMINDER_PERIOD.0;
    let mut counts: HashMap<&str, u32> = HashMap::new();
    let mut all = Vec::new();
    for check in checks.list() {
        if check.level != Level::Ok {
            let count = counts.entry(check.name).or_default();
            *count += 1;
            let key = format!("host/{}/{}/{count}/{period}", check.name, check.level as u8);
            all.push((key, check));
        }
    }
    all
}
