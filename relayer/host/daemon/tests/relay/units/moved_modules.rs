//! Log filters that name a module's earlier path.

use folkmoot_daemon::internal::with_moved_modules;

#[test]
fn a_directive_covers_the_modules_that_moved() {
    for (filter, added) in [
        ("warn,folkmoot_daemon=debug", "folkmoot_engine=debug,"),
        ("folkmoot_daemon", "folkmoot_engine,"),
        ("folkmoot_daemon[duty]=info", "folkmoot_engine[duty]=info,"),
        ("folkmoot_daemon::peers=off", "folkmoot_engine::peers=off,"),
        ("folkmoot_pages::told=off", "folkmoot_mail::outbox=off,"),
        ("warn,folkmoot=info,folkmoot_hub=debug", ""),
        ("", ""),
    ] {
        assert_eq!(with_moved_modules(filter), format!("{added}{filter}"));
    }
}

#[test]
fn the_more_specific_directive_still_wins() {
    let filter = "folkmoot_daemon::relay::sight=off,folkmoot_daemon::relay=debug";
    let parsed = folkmoot_daemon::log::filter(filter).unwrap().to_string();
    let has = |directive: &str| parsed.split(',').any(|one| one == directive);
    assert!(has("folkmoot_engine::scheduler=debug"), "{parsed}");
    assert!(has("folkmoot_engine::follower=off"), "{parsed}");
    assert!(!has("folkmoot_engine::follower=debug"), "{parsed}");
    assert!(!parsed.contains("folkmoot_engine::jobs"), "{parsed}");
}
