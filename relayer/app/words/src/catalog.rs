//! The supported languages and their Fluent catalogs.

use std::collections::HashMap;
use std::sync::{LazyLock, OnceLock};

use fluent_bundle::FluentResource;
use fluent_bundle::concurrent::FluentBundle;

macro_rules! files {
    ($code:literal, $details:expr) => {
        &[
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
            include_str!(concat!("../locales/", $code, "/plain-errors.ftl")),
            $details,
        ]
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

    const fn files(self) -> &'static [&'static str] {
        match self {
            Self::English => files!("en", folkmoot_detail::ENGLISH),
            Self::Spanish => files!("es", include_str!("../locales/es/details.ftl")),
        }
    }

    /// Returns the lines of the files that every language has.
    pub(crate) fn lines(self) -> impl Iterator<Item = &'static str> {
        self.files().iter().flat_map(|file| file.lines())
    }

    pub(crate) fn catalog(self) -> &'static Catalog {
        static ENGLISH: LazyLock<Catalog> = LazyLock::new(|| Catalog::new(Language::English));
        static SPANISH: LazyLock<Catalog> = LazyLock::new(|| Catalog::new(Language::Spanish));
        match self {
            Self::English => &ENGLISH,
            Self::Spanish => &SPANISH,
        }
    }
}

type Bundle = FluentBundle<FluentResource>;

/// A language's messages. Each file is parsed when it is first needed, because most commands print only a few
/// messages. A message can therefore refer only to messages in its own file.
pub(crate) struct Catalog {
    language: Language,
    /// Each message's index in `files`.
    file_by_key: HashMap<&'static str, usize>,
    files: Vec<(&'static str, OnceLock<Bundle>)>,
}

impl Catalog {
    fn new(language: Language) -> Self {
        let mut sources = language.files().to_vec();
        if language == Language::English {
            sources.push(CONTRACT_ERRORS);
        }
        let mut file_by_key = HashMap::new();
        let mut files = Vec::new();
        for (index, source) in sources.into_iter().enumerate() {
            for key in source.lines().filter_map(key_defined_by) {
                file_by_key.insert(key, index);
            }
            files.push((source, OnceLock::new()));
        }
        Self {
            language,
            file_by_key,
            files,
        }
    }

    pub(crate) fn has_message(&self, key: &str) -> bool {
        self.file_by_key.contains_key(key)
    }

    /// Returns the parsed file that defines a message.
    pub(crate) fn bundle_with(&self, key: &str) -> Option<&Bundle> {
        let (source, bundle) = &self.files[*self.file_by_key.get(key)?];
        Some(bundle.get_or_init(|| self.parse(source)))
    }

    /// Ignores syntax errors, because a test checks that the catalogs have none.
    fn parse(&self, source: &str) -> Bundle {
        let resource =
            FluentResource::try_new(source.to_owned()).unwrap_or_else(|(readable, _)| readable);
        let locales = self.language.code().parse().into_iter().collect();
        let mut bundle = FluentBundle::new_concurrent(locales);
        // Only members' text is isolated, and only where it contains right-to-left characters.
        bundle.set_use_isolating(false);
        bundle.add_resource_overriding(resource);
        bundle
    }
}

/// Returns the key if this line starts a message. Other lines are empty, indented or comments.
fn key_defined_by(line: &str) -> Option<&str> {
    if !line.as_bytes().first()?.is_ascii_alphabetic() {
        return None;
    }
    line.split_once(' ').map(|(key, _)| key)
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use super::*;

    /// Returns each message's key with the arguments that it takes.
    fn messages(language: Language) -> BTreeMap<&'static str, BTreeSet<&'static str>> {
        let (mut all, mut key) = (BTreeMap::new(), "");
        for line in language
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
            for (source, _) in &language.catalog().files {
                let faults = FluentResource::try_new((*source).to_owned()).err();
                assert_eq!(faults.map(|(_, faults)| faults), None);
            }
            let own = messages(language);
            for key in own.keys().chain(english.keys()) {
                assert_eq!(own.get(key), english.get(key), "{key} in {language:?}");
            }
        }
    }

    #[test]
    fn every_message_is_found_and_refers_only_to_its_own_file() {
        for language in Language::ALL {
            let catalog = language.catalog();
            for key in messages(language).keys() {
                let bundle = catalog.bundle_with(key).expect(key);
                assert!(bundle.has_message(key), "{key} in {language:?}");
            }
            for (source, _) in &catalog.files {
                let keys: BTreeSet<_> = source.lines().filter_map(key_defined_by).collect();
                let lines = source.lines().filter(|line| !line.starts_with('#'));
                for placeable in lines.flat_map(|line| line.split('{').skip(1)) {
                    let name = placeable.trim_start().split([' ', '}']).next().unwrap();
                    let is_reference = name.starts_with(|first: char| first.is_lowercase());
                    assert!(
                        !is_reference || keys.contains(name),
                        "{name} is used outside its file in {language:?}"
                    );
                }
            }
        }
    }

    #[test]
    fn only_the_file_of_a_requested_message_is_parsed() {
        let catalog = Catalog::new(Language::English);
        assert!(catalog.bundle_with("nothing").is_some());
        assert!(catalog.bundle_with("no-such-message").is_none());
        let parsed = catalog.files.iter().filter_map(|(_, bundle)| bundle.get());
        assert_eq!(parsed.count(), 1);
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
