//! The health check of each link with another site.

use folkmoot_protocol::links::{
    LinkFault, LinkStatus, MINIMUM_RELEASE, SKEW_WARNING, Stage, fingerprint,
};
use folkmoot_rules::Seconds;
use folkmoot_words::{Words, say};

use crate::base::health::Check;
use crate::links::releases::Gap;

/// The name of every link's check.
pub const NAME: &str = "links";

/// A link never makes the site unready, because the partner's faults must not take this site down.
pub fn check(status: LinkStatus) -> Check {
    let gap = Gap::of(&status).first().copied();
    // A group that has left still needs to read what it is owed.
    let is_finished =
        status.stage == Stage::Ended && status.waiting == 0 && gap != Some(Gap::Unreadable);
    let is_hosts_choice = matches!(
        status.fault,
        Some(LinkFault::SwitchedOff | LinkFault::Blocked)
    );
    let is_well = status.fault.is_none() && gap.is_none() && large_skew(&status).is_none();
    if is_finished || is_hosts_choice || is_well {
        return Check::ok(NAME, move |words| describe(words, &status));
    }
    let fault = status.fault.clone();
    let proxy = status.own().proxy.clone();
    Check::warning(
        NAME,
        move |words| describe(words, &status),
        move |words| match gap.filter(|_| fault.is_none()) {
            Some(gap) => gap_remedy(words, gap),
            None => remedy(words, fault.as_ref(), &proxy),
        },
    )
}

fn large_skew(status: &LinkStatus) -> Option<u64> {
    let skew = status.skew.map(i64::unsigned_abs);
    skew.filter(|seconds| *seconds >= SKEW_WARNING)
}

fn describe(words: &Words, status: &LinkStatus) -> String {
    let link = fingerprint(&status.id);
    let site = match status.partner_url.as_str() {
        "" => &status.partner().chain_id,
        _ => &status.partner_url,
    };
    let site = words.foreign(site);
    let mut sentences = vec![match status.stage {
        Stage::Created | Stage::Offered => {
            say!(words, "link-health-offered", link = link, site = site)
        }
        Stage::Linked => say!(words, "link-health-linked", link = link, site = site),
        Stage::Ended => say!(words, "link-health-ended", link = link, site = site),
    }];
    sentences.push(match status.last_heard {
        Some(at) => say!(words, "link-health-heard", at = words.instant(at)),
        None => say!(words, "link-health-never-heard"),
    });
    if let Some(since) = status.waiting_since {
        let since = words.instant(since);
        sentences.push(say!(
            words,
            "link-health-waiting",
            count = status.waiting,
            since = since
        ));
    }
    sentences.extend(
        status
            .fault
            .iter()
            .map(|fault| describe_fault(words, fault)),
    );
    if let Some(seconds) = large_skew(status) {
        let difference = words.time(Seconds(seconds / 60 * 60));
        sentences.push(say!(words, "link-health-skew", difference = difference));
    }
    sentences.extend(describe_content(words, status));
    sentences.join(" ")
}

/// Names the partner's release, and counts what either site can't show.
fn describe_content(words: &Words, status: &LinkStatus) -> Vec<String> {
    let mut sentences = Vec::new();
    if let Some(release) = &status.partner_release {
        let release = words.foreign(release);
        sentences.push(say!(words, "link-health-release", release = release));
    }
    if status.has_outdated_partner() {
        sentences.push(say!(
            words,
            "link-health-outdated",
            minimum = MINIMUM_RELEASE
        ));
    }
    if let Some(at) = status.unknown_statement_at {
        let at = words.instant(at);
        sentences.push(say!(words, "link-health-unknown-statement", at = at));
    }
    let here = status.backlog;
    let there = status.partner_backlog;
    for (key, count) in [
        ("link-health-unreadable", here.unreadable),
        ("link-health-over-quota", here.over_quota),
        ("link-health-refused-items", here.refused),
        ("link-health-unreadable-there", there.unreadable),
        ("link-health-over-quota-there", there.over_quota),
        ("link-health-refused-items-there", there.refused),
    ] {
        if count > 0 {
            sentences.push(say!(words, key, count = count));
        }
    }
    sentences
}

fn gap_remedy(words: &Words, gap: Gap) -> String {
    match gap {
        Gap::Outdated | Gap::UnreadableThere => say!(words, "link-health-unreadable-there-remedy"),
        Gap::Unreadable => say!(words, "link-health-unreadable-remedy"),
        Gap::UnknownStatement => say!(words, "link-health-unknown-statement-remedy"),
        Gap::NoRoom | Gap::NoRoomThere => say!(words, "link-health-over-quota-remedy"),
    }
}

fn describe_fault(words: &Words, fault: &LinkFault) -> String {
    match fault {
        LinkFault::SwitchedOff => say!(words, "link-health-off"),
        LinkFault::Blocked => say!(words, "link-health-blocked"),
        LinkFault::Unreachable { reason } => {
            say!(
                words,
                "link-health-unreachable",
                detail = words.foreign(reason)
            )
        }
        LinkFault::Refused { reason } => {
            say!(words, "link-health-refused", detail = words.foreign(reason))
        }
        LinkFault::OwnConflict => say!(words, "link-health-own-conflict"),
        LinkFault::PartnerConflict => say!(words, "link-health-partner-conflict"),
        LinkFault::NoKey { accounts } => {
            say!(words, "link-health-no-key", accounts = accounts.join(", "))
        }
        LinkFault::Local { reason } => {
            say!(words, "link-health-local", detail = words.foreign(reason))
        }
    }
}

/// Without a fault, the warning is about the clocks.
fn remedy(words: &Words, fault: Option<&LinkFault>, proxy: &str) -> String {
    match fault {
        None => say!(words, "link-health-skew-remedy"),
        Some(LinkFault::OwnConflict) => {
            say!(words, "link-health-own-conflict-remedy", link = proxy)
        }
        Some(LinkFault::PartnerConflict) => say!(words, "link-health-partner-conflict-remedy"),
        Some(LinkFault::NoKey { .. }) => say!(words, "link-health-no-key-remedy"),
        Some(LinkFault::Local { .. }) => say!(words, "link-health-local-remedy"),
        Some(_) => say!(words, "link-health-partner-remedy"),
    }
}
