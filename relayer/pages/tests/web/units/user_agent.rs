//! Recognising a browser and its system.

use folkmoot_runtime::UserAgent;

#[test]
fn a_browser_is_not_mistaken_for_its_ancestors() {
    for (header, browser, system) in [
        (
            "Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) AppleWebKit/605.1.15 Version/17.5 Mobile/15E148 Safari/604.1",
            Some("Safari"),
            Some("iPhone"),
        ),
        (
            "Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 Chrome/126.0.0.0 Mobile Safari/537.36",
            Some("Chrome"),
            Some("Android"),
        ),
        (
            "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 Chrome/126.0.0.0 Safari/537.36 Edg/126.0.0.0",
            Some("Edge"),
            Some("Windows"),
        ),
        ("curl/8.5.0", None, None),
    ] {
        let agent = UserAgent::parse(header);
        assert_eq!(agent.browser.as_deref(), browser);
        assert_eq!(agent.system.as_deref(), system);
    }
}
