//! Keeps log filters working that name modules by their paths in earlier releases.

const DAEMON: &str = "folkmoot_daemon";
const ENGINE: &str = "folkmoot_engine";

/// Each module that logs and has moved: its former path within this crate, and its full path now.
const MOVED: &[(&str, &str)] = &[
    (
        "api::door::connections",
        "folkmoot_daemon::api::middleware::connections",
    ),
    ("api::figures", "folkmoot_daemon::api::metrics"),
    ("api::problem", "folkmoot_engine::intake::problems"),
    (
        "duty::carry_ballots",
        "folkmoot_engine::jobs::carry_ballots",
    ),
    ("duty::note", "folkmoot_engine::accounts::budget"),
    ("duty::note", "folkmoot_engine::jobs::recorder"),
    ("duty::recover", "folkmoot_engine::jobs::recover"),
    ("peers", "folkmoot_engine::peers"),
    ("relay::again", "folkmoot_engine::scheduler::repeat_guard"),
    ("relay::at_work", "folkmoot_engine::scheduler::pool"),
    ("relay::balances", "folkmoot_engine::accounts::balances"),
    ("relay::book", "folkmoot_engine::scheduler::queue"),
    ("relay::chronicler", "folkmoot_daemon::relay::indexer"),
    ("relay::handover", "folkmoot_engine::peers::sync"),
    ("relay::hosting", "folkmoot_daemon::relay::hosted_groups"),
    ("relay::over", "folkmoot_engine::scheduler::obsolete"),
    ("relay::porter", "folkmoot_engine::orders"),
    ("relay::porter::carrying", "folkmoot_engine::orders::batch"),
    ("relay::prepare", "folkmoot_daemon::relay::start"),
    ("relay::prepare", "folkmoot_engine::startup"),
    ("relay::run", "folkmoot_engine::scheduler::attempt"),
    ("relay::sight", "folkmoot_engine::follower"),
    (
        "relay::strays",
        "folkmoot_engine::maintenance::orphaned_ballots",
    ),
    ("relay::tasks", "folkmoot_engine::tasks"),
    ("relay::unread", "folkmoot_engine::groups::failed_reads"),
    ("relay::upkeep", "folkmoot_engine::maintenance::retention"),
    ("relay::views", "folkmoot_engine::groups"),
    ("relay::views::ballots", "folkmoot_engine::groups::ballots"),
    ("relay::views::kept", "folkmoot_engine::groups::persistence"),
    ("relay::views::reading", "folkmoot_engine::groups::loader"),
    ("relay::wishes", "folkmoot_engine::scheduler::operator"),
    ("relay::worker", "folkmoot_engine::scheduler"),
];

/// The same for the other crates, with both paths in full.
const MOVED_ELSEWHERE: &[(&str, &str)] = &[
    ("folkmoot_chain::nodes", "folkmoot_chain::rpc::failover"),
    (
        "folkmoot_chain::wake",
        "folkmoot_chain::blocks::subscription",
    ),
    (
        "folkmoot_chain::writer::delivery",
        "folkmoot_chain::writer::broadcast_retry",
    ),
    ("folkmoot_hub::clerk", "folkmoot_hub::disputes"),
    ("folkmoot_hub::clerk", "folkmoot_hub::reconciler"),
    (
        "folkmoot_hub::federation::importing",
        "folkmoot_hub::federation::client",
    ),
    ("folkmoot_hub::keys", "folkmoot_hub::identity::member_keys"),
    (
        "folkmoot_journal::follower::balancing",
        "folkmoot_journal::follower::reconcile",
    ),
    (
        "folkmoot_journal::follower::blocks",
        "folkmoot_journal::follower::rollback",
    ),
    ("folkmoot_journal::reading", "folkmoot_journal::reader"),
    (
        "folkmoot_pages::attachments",
        "folkmoot_pages::app::attachments",
    ),
    (
        "folkmoot_pages::forms::updates",
        "folkmoot_pages::rules::updates",
    ),
    (
        "folkmoot_pages::views::proposal::record",
        "folkmoot_pages::proposals::record",
    ),
    ("folkmoot_pages::talk::store", "folkmoot_pages::database"),
    (
        "folkmoot_pages::invitations::mail",
        "folkmoot_mail::invitations",
    ),
    ("folkmoot_pages::mail::outbox", "folkmoot_mail::outbox"),
    ("folkmoot_pages::told::mail", "folkmoot_mail::outbox"),
    (
        "folkmoot_pages::notifications::smtp",
        "folkmoot_mail::outbox",
    ),
    ("folkmoot_services::error", "folkmoot_services::base::error"),
    (
        "folkmoot_services::file_store::migration",
        "folkmoot_services::base::file_store::migration",
    ),
    (
        "folkmoot_services::discussion::anchors",
        "folkmoot_services::base::posts::anchors",
    ),
    (
        "folkmoot_services::register::cache",
        "folkmoot_services::base::register::cache",
    ),
    (
        "folkmoot_services::ventures::pairing::site",
        "folkmoot_services::governance::ventures::pairing::site",
    ),
    (
        "folkmoot_services::preflight::simulation",
        "folkmoot_services::signing::preflight::simulation",
    ),
    (
        "folkmoot_services::remote::exchange",
        "folkmoot_services::sites::remote::exchange",
    ),
    (
        "folkmoot_services::trust::records_in",
        "folkmoot_services::sites::trust::records_in",
    ),
    (
        "folkmoot_services::trust::records_out",
        "folkmoot_services::sites::trust::records_out",
    ),
];

/// Repeats each directive of a filter for the moved modules that it used to cover.
pub fn with_moved_modules(filter: &str) -> String {
    let mut directives: Vec<_> = filter.split(',').map(split_target).collect();
    // Of two directives with the same target the later one wins. So the copies go from general to specific, and the filter
    // as written comes last.
    directives.sort_by_key(|(target, _)| target.len());
    let mut extended = Vec::new();
    for (target, rest) in directives {
        for path in new_paths(target) {
            extended.push(format!("{path}{rest}"));
        }
    }
    extended.push(filter.to_owned());
    extended.join(",")
}

/// Splits a directive after its target, which a span or a level may follow.
fn split_target(directive: &str) -> (&str, &str) {
    directive.split_at(directive.find(['[', '=']).unwrap_or(directive.len()))
}

/// A target matches every module whose path starts with it.
fn new_paths(target: &str) -> Vec<&'static str> {
    if DAEMON.starts_with(target) && !ENGINE.starts_with(target) {
        return vec![ENGINE];
    }
    let Some(module) = target.strip_prefix("folkmoot_daemon::") else {
        let covered = MOVED_ELSEWHERE
            .iter()
            .filter(|(old, new)| old.starts_with(target) && !new.starts_with(target));
        return covered.map(|(_, new)| *new).collect();
    };
    let covered = MOVED.iter().filter(|(old, _)| old.starts_with(module));
    covered.map(|(_, new)| *new).collect()
}
