//! The supported languages and their Fluent catalogs.

use std::sync::LazyLock;

use fluent_bundle::FluentResource;
use fluent_bundle::concurrent::FluentBundle;

macro_rules! catalog {
    ($code:literal) => {
        concat!(
            include_str!(concat!("../locales/", $code, "/basics.ftl")),
            include_str!(concat!("../locales/", $code, "/charter.ftl")),
            include_str!(concat!("../locales/", $code, "/rules.ftl")),
            include_str!(concat!("../locales/", $code, "/cli.ftl")),
            include_str!(concat!("../locales/", $code, "/pages.ftl")),
            include_str!(concat!("../locales/", $code, "/decisions.ftl")),
            include_str!(concat!("../locales/", $code, "/account.ftl")),
            include_str!(concat!("../locales/", $code, "/welcome.ftl")),
            include_str!(concat!("../locales/", $code, "/founding.ftl")),
            include_str!(concat!("../locales/", $code, "/members.ftl")),
            include_str!(concat!("../locales/", $code, "/people.ftl")),
            include_str!(concat!("../locales/", $code, "/board.ftl")),
            include_str!(concat!("../locales/", $code, "/books.ftl")),
            include_str!(concat!("../locales/", $code, "/transfers.ftl")),
            include_str!(concat!("../locales/", $code, "/partners.ftl")),
            include_str!(concat!("../locales/", $code, "/parts.ftl")),
            include_str!(concat!("../locales/", $code, "/names.ftl")),
            include_str!(concat!("../locales/", $code, "/second-member.ftl")),
            include_str!(concat!("../locales/", $code, "/dues.ftl")),
            include_str!(concat!("../locales/", $code, "/federation.ftl")),
            include_str!(concat!("../locales/", $code, "/bylaws.ftl")),
            include_str!(concat!("../locales/", $code, "/elections.ftl")),
            include_str!(concat!("../locales/", $code, "/meetings.ftl")),
            include_str!(concat!("../locales/", $code, "/room.ftl")),
            include_str!(concat!("../locales/", $code, "/letters.ftl")),
            include_str!(concat!("../locales/", $code, "/mail.ftl")),
            include_str!(concat!("../locales/", $code, "/share.ftl")),
            include_str!(concat!("../locales/", $code, "/sites.ftl")),
            include_str!(concat!("../locales/", $code, "/storage.ftl")),
            include_str!(concat!("../locales/", $code, "/reports.ftl")),
            include_str!(concat!("../locales/", $code, "/devices.ftl")),
            include_str!(concat!("../locales/", $code, "/formats.ftl")),
            include_str!(concat!("../locales/", $code, "/forming.ftl")),
            include_str!(concat!("../locales/", $code, "/forms.ftl")),
            include_str!(concat!("../locales/", $code, "/health.ftl")),
            include_str!(concat!("../locales/", $code, "/navigation.ftl")),
            include_str!(concat!("../locales/", $code, "/host.ftl")),
            include_str!(concat!("../locales/", $code, "/input.ftl")),
            include_str!(concat!("../locales/", $code, "/reading.ftl")),
            include_str!(concat!("../locales/", $code, "/commons.ftl")),
            include_str!(concat!("../locales/", $code, "/reasons.ftl")),
            include_str!(concat!("../locales/", $code, "/commons-reasons.ftl")),
        )
    };
}

/// Plain English for the contracts' errors. Other languages need no such file.
pub(crate) const CONTRACT_ERRORS: &str = include_str!("../locales/en/contract-errors.ftl");

/// A language that has a complete catalog.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Language {
    /// `en`
    English,
    /// `es`
    Spanish,
}

impl Language {
    /// Every supported language.
    pub const ALL: [Self; 2] = [Self::English, Self::Spanish];

    /// Returns the ISO 639-1 code.
    pub const fn code(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::Spanish => "es",
        }
    }

    /// Returns the first supported language in a list such as `de, es-MX;q=0.8`.
    pub fn among(tags: &str) -> Option<Self> {
        let mut codes = tags
            .split(',')
            .filter_map(|tag| tag.trim().split(['-', '_', ';']).next());
        codes.find_map(|code| {
            Self::ALL
                .into_iter()
                .find(|one| one.code().eq_ignore_ascii_case(code))
        })
    }

    pub(crate) const fn source(self) -> &'static str {
        match self {
            Self::English => catalog!("en"),
            Self::Spanish => catalog!("es"),
        }
    }

    pub(crate) fn bundle(self) -> &'static FluentBundle<FluentResource> {
        static ENGLISH: LazyLock<FluentBundle<FluentResource>> =
            LazyLock::new(|| Language::English.load());
        static SPANISH: LazyLock<FluentBundle<FluentResource>> =
            LazyLock::new(|| Language::Spanish.load());
        match self {
            Self::English => &ENGLISH,
            Self::Spanish => &SPANISH,
        }
    }

    /// Ignores syntax errors, because a test checks that the catalogs have none.
    fn load(self) -> FluentBundle<FluentResource> {
        let mut source = self.source().to_owned();
        if self == Self::English {
            source.push_str(CONTRACT_ERRORS);
        }
        let resource = FluentResource::try_new(source).unwrap_or_else(|(readable, _)| readable);
        let mut bundle = FluentBundle::new_concurrent(self.code().parse().into_iter().collect());
        // Only members' text is isolated, and only where it contains right-to-left characters.
        bundle.set_use_isolating(false);
        bundle.add_resource_overriding(resource);
        bundle
    }
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use super::*;

    /// Returns each message's key with the arguments that it takes.
    fn messages(language: Language) -> BTreeMap<&'static str, BTreeSet<&'static str>> {
        let (mut all, mut key) = (BTreeMap::new(), "");
        for line in language
            .source()
            .lines()
            .filter(|line| !line.is_empty() && !line.starts_with('#'))
        {
            if !line.starts_with(' ') {
                key = line.split_once(" =").unwrap().0;
                assert!(
                    all.insert(key, BTreeSet::new()).is_none(),
                    "{key} is there twice"
                );
            }
            let arguments = line
                .split('$')
                .skip(1)
                .filter_map(|rest| rest.split(' ').next());
            all.get_mut(key).unwrap().extend(arguments);
        }
        all
    }

    #[test]
    fn all_catalogs_have_the_same_keys_and_arguments() {
        let english = messages(Language::English);
        for language in Language::ALL {
            let faults = FluentResource::try_new(language.source().to_owned()).err();
            assert_eq!(faults.map(|(_, faults)| faults), None);
            let own = messages(language);
            for key in own.keys().chain(english.keys()) {
                assert_eq!(own.get(key), english.get(key), "{key} in {language:?}");
            }
        }
    }

    #[test]
    fn a_browser_gets_its_first_supported_language() {
        assert_eq!(
            Language::among("de-CH, ES-mx;q=0.8,en;q=0.5"),
            Some(Language::Spanish)
        );
        assert_eq!(Language::among("est,*"), None);
    }
}
