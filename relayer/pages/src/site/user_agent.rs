//! Recognises browsers and operating systems, so that members can tell their devices apart.

use serde::{Deserialize, Serialize};

/// A marker in the header, and the name that it stands for. The order matters, because browsers name their ancestors too.
const BROWSERS: [(&str, &str); 10] = [
    ("Edg/", "Edge"),
    ("EdgA/", "Edge"),
    ("EdgiOS/", "Edge"),
    ("OPR/", "Opera"),
    ("SamsungBrowser/", "Samsung Internet"),
    ("Firefox/", "Firefox"),
    ("FxiOS/", "Firefox"),
    ("CriOS/", "Chrome"),
    ("Chrome/", "Chrome"),
    ("Safari/", "Safari"),
];
const SYSTEMS: [(&str, &str); 7] = [
    ("iPhone", "iPhone"),
    ("iPad", "iPad"),
    ("Android", "Android"),
    ("CrOS", "ChromeOS"),
    ("Windows", "Windows"),
    ("Macintosh", "Mac"),
    ("Linux", "Linux"),
];

/// The only parts of a `User-Agent` header that are stored.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct UserAgent {
    pub(crate) browser: Option<String>,
    pub(crate) system: Option<String>,
}

impl UserAgent {
    pub(crate) fn parse(header: &str) -> Self {
        let find = |known: &[(&str, &str)]| {
            let found = known.iter().find(|(marker, _)| header.contains(marker));
            found.map(|(_, name)| (*name).to_owned())
        };
        Self {
            browser: find(&BROWSERS),
            system: find(&SYSTEMS),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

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
}
