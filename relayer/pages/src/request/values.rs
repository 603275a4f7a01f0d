//! The values of queries and submitted forms.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// The name-value pairs of a query string, a form or a cookie header.
pub(crate) type Values = BTreeMap<String, String>;

pub(crate) fn value<'a>(values: &'a Values, name: &str) -> &'a str {
    values.get(name).map_or("", String::as_str)
}

/// A submitted form, saved so that it can be edited or sent again.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Submission {
    pub(crate) action: String,
    pub(crate) values: Values,
}
