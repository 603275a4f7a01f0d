//! What can be wrong with a site's files, and the remedy for each.

use std::fmt;

use folkmoot_services::health::Check;
use folkmoot_words::{Words, say};
use serde::{Deserialize, Serialize};

/// Something that a site stores, in order of importance.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Item {
    /// Blocks and contract state.
    Chain,
    /// The web app's private data.
    Pages,
    /// Shared resources.
    Commons,
    /// The file `site.toml`.
    Settings,
    /// The site's own two keys.
    Keys,
    /// Receipts, waiting ballots and jobs.
    Relayer,
    /// The groups' events, which are all on the chain too.
    Journal,
}

impl Item {
    /// Every item, in order of importance.
    pub const ALL: [Self; 7] = [
        Self::Chain,
        Self::Pages,
        Self::Commons,
        Self::Settings,
        Self::Keys,
        Self::Relayer,
        Self::Journal,
    ];

    /// Returns the argument of `folkmoot site rebuild`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Chain => "chain",
            Self::Pages => "pages",
            Self::Commons => "commons",
            Self::Settings => "settings",
            Self::Keys => "keys",
            Self::Relayer => "relayer",
            Self::Journal => "journal",
        }
    }

    /// Whether only a backup can bring its data back.
    pub(crate) const fn is_irreplaceable(self) -> bool {
        matches!(self, Self::Chain | Self::Pages | Self::Commons)
    }
}

/// What is wrong with an item.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Fault {
    /// It is gone or empty.
    Missing,
    /// Holds the database's own description of the damage.
    Damaged(String),
    /// It is another site's, or was made again from nothing.
    Foreign,
    /// It lacks data that the site has stored.
    Older,
    /// It was in PostgreSQL, but no setting names that database.
    NoPostgres,
    /// It can't be examined now, for example on a full disk. It may be intact.
    Unreadable(String),
}

/// A fault, and where it is.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Problem {
    /// Decides the remedy.
    pub item: Item,
    /// A path, or the name of tables in PostgreSQL.
    pub place: String,
    /// What was found there.
    pub fault: Fault,
    pub(super) is_in_postgres: bool,
}

impl Problem {
    /// Whether the site must not start. It rebuilds a missing journal by itself.
    pub fn prevents_start(&self) -> bool {
        !matches!(
            (self.item, &self.fault),
            (_, Fault::Unreadable(_)) | (Item::Journal, Fault::Missing)
        )
    }

    /// Names the file, and says what is wrong with it.
    pub fn found(&self, words: &Words) -> String {
        let place = &self.place;
        match &self.fault {
            Fault::Missing => say!(words, "stored-missing", place = place),
            Fault::Damaged(detail) => say!(words, "stored-damaged", place = place, detail = detail),
            Fault::Foreign => say!(words, "stored-foreign", place = place),
            Fault::Older => say!(words, "stored-older", place = place),
            Fault::NoPostgres => say!(words, "stored-no-postgres", place = place),
            Fault::Unreadable(detail) => {
                say!(words, "stored-unreadable", place = place, detail = detail)
            }
        }
    }

    /// Says whether to restore or to rebuild.
    pub fn remedy(&self, words: &Words) -> String {
        let usual = words.term("stored-remedy", self.item.name());
        match self.fault {
            Fault::Unreadable(_) => say!(words, "stored-remedy-unreadable"),
            Fault::NoPostgres => say!(words, "stored-remedy-postgres"),
            Fault::Missing | Fault::Foreign | Fault::Older if self.is_in_postgres => {
                format!("{} {usual}", say!(words, "stored-remedy-postgres"))
            }
            _ => usual,
        }
    }

    /// Returns the problem as the result of the health check `databases`.
    pub fn check(&self) -> Check {
        let (for_found, for_remedy) = (self.clone(), self.clone());
        let found = move |words: &Words| for_found.found(words);
        let remedy = move |words: &Words| for_remedy.remedy(words);
        if self.prevents_start() {
            Check::failing("databases", found, remedy)
        } else {
            Check::warning("databases", found, remedy)
        }
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let words = Words::default();
        write!(f, "{} {}", self.found(&words), self.remedy(&words))
    }
}
