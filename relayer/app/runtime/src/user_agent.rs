//! Recognises browsers and operating systems, so that members can tell their devices apart.

use folkmoot_words::{Words, say};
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
pub struct UserAgent {
    pub browser: Option<String>,
    pub system: Option<String>,
}

impl UserAgent {
    pub fn name(&self, words: &Words) -> String {
        match (self.browser.as_deref(), self.system.as_deref()) {
            (Some(browser), Some(system)) => {
                say!(words, "device-name", browser = browser, system = system)
            }
            (Some(only), None) | (None, Some(only)) => only.to_owned(),
            (None, None) => say!(words, "device-unknown"),
        }
    }

    pub fn parse(header: &str) -> Self {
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
