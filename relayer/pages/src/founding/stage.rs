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
    /// Whether a program has posted the fields of an earlier release, which had no `stage`. It gets the plain preset.
    pub(super) is_released: bool,
}

impl Mode {
    /// Whether the group starts with officers and drafts of its books.
    pub(super) const fn is_complete(self) -> bool {
        !self.is_partner && !self.is_released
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

    /// Returns the step whose form was posted. A request without one answers every step at once.
    pub(super) fn sent(req: &RequestContext) -> Option<Self> {
        let named = Self::ALL
            .into_iter()
            .find(|stage| stage.as_str() == req.form_value("stage"));
        named.or(match req.form_value("step").parse::<usize>() {
            Ok(0 | 1) => Some(Self::Group),
            Ok(2) => Some(Self::People),
            Ok(_) => Some(Self::Money),
            Err(_) => None,
        })
    }

    /// Returns the step to show, and whether it is shown because it has errors.
    pub(super) fn next(form: &Form<'_>, needs_review: bool) -> (Self, bool) {
        let req = form.req;
        let sent = Self::sent(req);
        let wanted = match (req.form_value("button"), sent) {
            ("back", Some(Self::Money)) => return (Self::People, false),
            ("back", _) => return (Self::Group, false),
            // The first step of earlier releases had only the name.
            _ if !form.is_sent() || req.form_value("step") == "0" => return (Self::Group, false),
            ("more-officers" | "rules-done", Some(same)) => same,
            (_, Some(Self::Group)) => Self::People,
            (_, Some(Self::People)) if needs_review => Self::People,
            _ => Self::Money,
        };
        let mut answered = Self::ALL
            .into_iter()
            .filter(|stage| sent.is_none_or(|sent| *stage <= sent));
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
