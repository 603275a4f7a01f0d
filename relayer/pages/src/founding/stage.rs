//! The wizard's three steps, and which of them a request leads to.

use super::officer_rows;
use crate::request::RequestContext;
use crate::rules::editor;
use crate::ui::{Form, LIST_ANSWER};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Stage {
    Group,
    People,
    /// Also has the summary.
    Money,
}

#[derive(Clone, Copy)]
pub(super) struct Mode {
    /// Whether the group is created later, together with a joint venture or a partnership.
    pub(super) is_partner: bool,
}

impl Mode {
    /// Whether the group starts with officers and drafts of its books.
    pub(super) const fn is_complete(self) -> bool {
        !self.is_partner
    }

    pub(super) const fn form_id(self) -> &'static str {
        if self.is_partner {
            "add-partner"
        } else {
            "plan"
        }
    }
}

impl Stage {
    pub(super) const ALL: [Self; 3] = [Self::Group, Self::People, Self::Money];

    pub(super) const fn as_str(self) -> &'static str {
        match self {
            Self::Group => "group",
            Self::People => "people",
            Self::Money => "money",
        }
    }

    pub(super) const fn number(self) -> usize {
        self as usize + 1
    }

    #[rustfmt::skip]
    pub(super) const fn fields(self) -> &'static [&'static str] {
        match self {
            Self::Group => &[
                "name", "purpose", "preset", "currency", "rotation", "joint-rule", "election-ballots", "heir", "rule",
                "quorum", "period", "budget",
            ],
            Self::People => &[
                "own-name", "own-email", "members", "privacy", "list-dates", "share-value", "period-value",
                "first-officers", "reviewed", "list-kind",
            ],
            Self::Money => &["bank-details", "balance", "dues", "dues-every", "dues-from", "first-rules"],
        }
    }

    /// Returns the step whose form was posted.
    pub(super) fn sent(req: &RequestContext) -> Self {
        let mut all = Self::ALL.into_iter();
        let named = all.find(|stage| stage.as_str() == req.form_value("stage"));
        named.unwrap_or(Self::Group)
    }

    /// Returns the step to show, and whether it is shown because it has errors.
    pub(super) fn next(form: &Form<'_>, needs_review: bool) -> (Self, bool) {
        let req = form.req;
        let sent = Self::sent(req);
        let wanted = match (req.form_value("button"), sent) {
            ("back", Self::Money) => return (Self::People, false),
            ("back", _) => return (Self::Group, false),
            _ if !form.is_sent() => return (Self::Group, false),
            ("more-officers" | "rules-done", same) => same,
            (_, Self::Group) => Self::People,
            (_, Self::People) if needs_review => Self::People,
            _ => Self::Money,
        };
        let mut answered = Self::ALL.into_iter().filter(|stage| *stage <= sent);
        let faulty = answered.find(|stage| {
            stage
                .fields()
                .iter()
                .any(|name| !form.error_of(name).is_empty())
        });
        faulty.map_or((wanted, false), |stage| (stage, true))
    }

    /// Whether this step's form has to carry an answer as a hidden field.
    pub(super) fn carries(self, name: &str, shows_officers: bool) -> bool {
        let mut others = Self::ALL.into_iter().filter(|other| *other != self);
        name == editor::FIELD
            || name.starts_with(LIST_ANSWER) && self != Self::People
            || name.starts_with(officer_rows::PREFIX) && !shows_officers
            || others.any(|other| other.fields().contains(&name))
    }
}
