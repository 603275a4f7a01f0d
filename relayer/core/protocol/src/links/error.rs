//! Why a request about a link failed.

use thiserror::Error;

use crate::intake::Problem;

#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum LinkError {
    #[error("this site's host has switched off links with other sites")]
    SwitchedOff,
    #[error("this site's host has blocked {site}")]
    Blocked { site: String },
    /// The address is malformed, or this site may not connect to it.
    #[error("{site} can't be used as a site's address: {reason}")]
    Address { site: String, reason: String },
    #[error("{site} can't be reached: {reason}")]
    Unreachable { site: String, reason: String },
    /// The problem is the other site's own text. Match on its code, and don't show it to members.
    #[error("{site} refused the request with status {status}")]
    Refused {
        site: String,
        status: u16,
        problem: Option<Box<Problem>>,
    },
    #[error("this site has no link {link}")]
    Unknown { link: String },
    #[error("this site has no key for any account in the rules of group {group}")]
    NoAccount { group: String },
    #[error("the terms are invalid: {reason}")]
    Terms { reason: String },
    /// This site's own chain, database or budget failed.
    #[error("{}", .0.detail.as_str())]
    Local(Box<Problem>),
}

impl From<Problem> for LinkError {
    fn from(problem: Problem) -> Self {
        Self::Local(Box::new(problem))
    }
}
