//! The parts of the rules that have a form, and their names in links and buttons.

use std::fmt;

use folkmoot_services::rules::RuleId;

use crate::request::RequestContext;

/// The query parameter or button that opens a part. Any other value shows the editor's table.
pub(super) const OPEN: &str = "edit-rules";

#[derive(Clone)]
pub(super) enum Part {
    Rule(RuleId),
    Role(String),
    NewRule,
    NewPower,
    NewRole,
    Meetings,
    Elections,
}

impl Part {
    /// Returns the part that has an address of its own under `propose/`, if the request is for one.
    pub(super) fn at_address(req: &RequestContext) -> Option<Self> {
        Some(match (req.segment("kind"), req.query_param("role")) {
            ("role", "") => Self::NewRole,
            ("role", name) => Self::Role(name.to_owned()),
            ("bylaws", _) => Self::Elections,
            ("meeting-rules", _) => Self::Meetings,
            _ => return None,
        })
    }

    pub(super) fn parse(text: &str) -> Option<Self> {
        let (kind, name) = text.split_once(':').unwrap_or((text, ""));
        Some(match kind {
            "procedure" => Self::Rule(RuleId::Procedure(name.to_owned())),
            "special" => Self::Rule(RuleId::SpecialRule(name.to_owned())),
            "joint" => Self::Rule(RuleId::JointVote),
            "role" => Self::Role(name.to_owned()),
            "new-rule" => Self::NewRule,
            "new-power" => Self::NewPower,
            "new-role" => Self::NewRole,
            "meetings" => Self::Meetings,
            "elections" => Self::Elections,
            _ => return None,
        })
    }
}

impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Rule(RuleId::Procedure(name)) => write!(f, "procedure:{name}"),
            Self::Rule(RuleId::SpecialRule(name)) => write!(f, "special:{name}"),
            Self::Rule(RuleId::JointVote) => f.write_str("joint"),
            Self::Role(name) => write!(f, "role:{name}"),
            Self::NewRule => f.write_str("new-rule"),
            Self::NewPower => f.write_str("new-power"),
            Self::NewRole => f.write_str("new-role"),
            Self::Meetings => f.write_str("meetings"),
            Self::Elections => f.write_str("elections"),
        }
    }
}
