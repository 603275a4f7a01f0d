//! The supported languages and their Fluent catalogs.

use std::sync::LazyLock;

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};
use folkmoot_rules::ProposalId;

use crate::Words;

macro_rules! catalog {
    ($code:literal) => {
        concat!(
            include_str!(concat!("../locales/", $code, "/basics.ftl")),
            include_str!(concat!("../locales/", $code, "/charter.ftl")),
            include_str!(concat!("../locales/", $code, "/pages.ftl")),
            include_str!(concat!("../locales/", $code, "/forms.ftl")),
            include_str!(concat!("../locales/", $code, "/input.ftl")),
            include_str!(concat!("../locales/", $code, "/commons.ftl")),
            include_str!(concat!("../locales/", $code, "/reasons.ftl")),
            include_str!(concat!("../locales/", $code, "/commons-reasons.ftl")),
        )
    };
}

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

    fn bundle(self) -> &'static FluentBundle<FluentResource> {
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
        let resource = FluentResource::try_new(self.source().to_owned())
            .unwrap_or_else(|(readable, _)| readable);
        let mut bundle = FluentBundle::new_concurrent(self.code().parse().into_iter().collect());
        // Only members' text is isolated, and only where it contains right-to-left characters.
        bundle.set_use_isolating(false);
        bundle.add_resource_overriding(resource);
        bundle
    }
}

/// A value that can be interpolated into a message. Numbers also select the plural form.
pub trait Argument: Sync {
    /// Converts the value for Fluent.
    fn value(&self) -> FluentValue<'_>;
}

impl<T: Argument + ?Sized> Argument for &T {
    fn value(&self) -> FluentValue<'_> {
        T::value(self)
    }
}

impl Argument for str {
    fn value(&self) -> FluentValue<'_> {
        self.into()
    }
}

impl Argument for String {
    fn value(&self) -> FluentValue<'_> {
        self.as_str().into()
    }
}

impl Argument for ProposalId {
    fn value(&self) -> FluentValue<'_> {
        self.0.value()
    }
}

macro_rules! numbers {
    ($($number:ty),*) => {
        $(impl Argument for $number {
            fn value(&self) -> FluentValue<'_> {
                // Fluent's numbers are floats, so a large one is passed as a string to avoid rounding.
                i32::try_from(*self).map_or_else(|_| self.to_string().into(), Into::into)
            }
        })*
    };
}

numbers!(u32, u64, u128, usize);

impl Words {
    /// Whether the catalog has a message with this key.
    pub fn knows(&self, key: &str) -> bool {
        self.language.bundle().has_message(key)
    }

    /// Formats a message. Prefer the [`say!`](crate::say) macro. An unknown key is returned unchanged, or panics in a
    /// debug build.
    pub fn message(
        &self,
        key: &impl AsRef<str>,
        arguments: &[(&'static str, &dyn Argument)],
    ) -> String {
        let (key, bundle) = (key.as_ref(), self.language.bundle());
        let arguments: FluentArgs<'_> = arguments
            .iter()
            .map(|(name, argument)| (*name, argument.value()))
            .collect();
        let mut faults = Vec::new();
        let pattern = bundle.get_message(key).and_then(|message| message.value());
        let said = pattern.map(|pattern| {
            bundle
                .format_pattern(pattern, Some(&arguments), &mut faults)
                .into_owned()
        });
        debug_assert!(
            said.is_some() && faults.is_empty(),
            "message {key}: {faults:?}"
        );
        said.unwrap_or_else(|| key.to_owned())
    }

    /// Returns the message `{topic}-{word}` for one of the contract's terms, such as `status-no_quorum`.
    pub fn term(&self, topic: &str, word: &str) -> String {
        self.message(&format!("{topic}-{word}"), &[])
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
    fn a_browser_gets_the_first_language_that_there_is() {
        assert_eq!(
            Language::among("de-CH, ES-mx;q=0.8,en;q=0.5"),
            Some(Language::Spanish)
        );
        assert_eq!(Language::among("est,*"), None);
    }
}
