//! A group's level of privacy.

/// Who can read a group's pages, and what stays off the chain.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Privacy {
    /// Only members can read the pages. Names, titles, texts and reasons stay off the chain.
    Members,
    /// Anybody can read the pages, but only members see names.
    Names,
    /// Anybody can read the pages, and names are on the chain.
    #[default]
    Public,
}

impl Privacy {
    pub const ALL: [Self; 3] = [Self::Members, Self::Names, Self::Public];

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Members => "members",
            Self::Names => "names",
            Self::Public => "public",
        }
    }

    /// The one rule for who may read a group, on its pages and on the chain. A reader has history with a group that they
    /// may read now, or that one of their groups has left.
    pub(super) fn admits(self, is_suspended: bool, is_current: bool, has_history: bool) -> bool {
        (self != Self::Members || is_current) && (!is_suspended || has_history)
    }

    pub fn hides_names(self) -> bool {
        self != Self::Public
    }
}

/// An unknown value counts as the most private.
impl From<String> for Privacy {
    fn from(name: String) -> Self {
        let mut all = Self::ALL.into_iter();
        all.find(|one| one.as_str() == name)
            .unwrap_or(Self::Members)
    }
}
