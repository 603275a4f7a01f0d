use folkmoot_services::last_refresh::LastRefresh;

#[test]
fn one_caller_refreshes_a_cache_in_each_period() {
    let last_refresh = LastRefresh::default();
    assert!(last_refresh.claim(1_000, 30));
    assert!(!last_refresh.claim(1_000, 30));
    assert!(!last_refresh.claim(1_029, 30));
    assert!(last_refresh.claim(1_030, 30));
}

#[test]
fn a_cache_is_refreshed_after_the_clock_is_set_back() {
    let last_refresh = LastRefresh::default();
    assert!(last_refresh.claim(1_000, 30));
    assert!(!last_refresh.claim(971, 30));
    assert!(last_refresh.claim(970, 30));
}
