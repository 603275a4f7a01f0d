//! The addresses that a site has had. A passkey works at only one host name.

pub use folkmoot_outbound::is_loopback;
use url::Url;

/// Each address is an origin, such as `https://vote.example.coop`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Addresses {
    pub current: String,
    /// The addresses at which a member can still approve a new passkey, oldest first.
    pub former: Vec<String>,
    /// The addresses that the host has ended. They only redirect.
    pub ended: Vec<String>,
}

impl Addresses {
    /// Whether members can still move their passkeys.
    pub const fn is_moving(&self) -> bool {
        !self.former.is_empty()
    }

    /// Returns the same page at the current address, if `link` leads to a group or a shared resource at an earlier one.
    /// Other paths stay, because the earlier name may now serve another website.
    pub fn update_link(&self, link: &str) -> Option<String> {
        let path = link.strip_prefix(self.earlier(link)?)?;
        let is_own = path.starts_with("/groups/") || path.starts_with("/commons/");
        is_own.then(|| format!("{}{path}", self.current))
    }

    /// Returns the former or ended address that has the host name of `url`.
    pub fn earlier(&self, url: &str) -> Option<&str> {
        let mut all = self.former.iter().chain(&self.ended);
        let found = all.find(|earlier| has_same_host(earlier, url))?;
        // The settings may have been edited by hand.
        (!has_same_host(found, &self.current)).then_some(found.as_str())
    }
}

/// Whether a passkey for one URL works at the other. The scheme and the port don't matter.
pub fn has_same_host(one: &str, other: &str) -> bool {
    match (Url::parse(one), Url::parse(other)) {
        (Ok(one), Ok(other)) => one.host() == other.host(),
        _ => false,
    }
}
