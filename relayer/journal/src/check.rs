//! What differs between two sets of rows.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde_json::Value;

use crate::rows::STAMP;
use crate::store::Row;

/// Characters of a value that are told.
const MAX_TOLD: usize = 200;
/// Differences of one group that are told: a row that lacks its first seat differs in all others.
const MAX_DIFFERENCES: usize = 100;

/// What a check found.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Checked {
    /// How many events there are; each follows from the one before it.
    pub events: u64,
    /// The last one's hash.
    pub hash: String,
    /// How many groups have read models.
    pub groups: usize,
    /// Groups of which all or some proposals can't be read, and so were not checked, with the reason.
    pub unread: BTreeMap<String, String>,
    /// Groups whose movements were not checked, because blocks up to this height are missing.
    pub incomplete: BTreeMap<String, u64>,
    /// What was not as the chain says.
    pub differences: Vec<Difference>,
}

/// Something that is kept otherwise than the chain has it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Difference {
    /// Whose it is.
    pub group: String,
    /// The row and the place in it, such as `proposals/7/view/title`.
    pub path: String,
    /// What was kept, as JSON.
    pub kept: String,
    /// What the chain has.
    pub found: String,
}

pub(crate) fn differences(group: &str, kept: &[Row], found: &[Row]) -> Vec<Difference> {
    fn by_part(rows: &[Row]) -> BTreeMap<&str, &str> {
        rows.iter()
            .filter(|row| row.part != STAMP)
            .map(|row| (row.part.as_str(), row.body.as_str()))
            .collect()
    }
    let (kept, found) = (by_part(kept), by_part(found));
    let value = |body: Option<&&str>| {
        body.map_or(Value::Null, |body| {
            serde_json::from_str(body).unwrap_or_else(|_| (*body).into())
        })
    };
    let told = |value: &Value| value.to_string().chars().take(MAX_TOLD).collect();
    let mut all = Vec::new();
    for part in kept.keys().chain(found.keys()).collect::<BTreeSet<_>>() {
        if kept.get(part) != found.get(part) {
            walk(
                part,
                &value(kept.get(part)),
                &value(found.get(part)),
                &mut |path, kept, found| {
                    all.push(Difference {
                        group: group.to_owned(),
                        path: path.to_owned(),
                        kept: told(kept),
                        found: told(found),
                    });
                },
            );
        }
    }
    all.truncate(MAX_DIFFERENCES);
    all
}

fn walk(path: &str, kept: &Value, found: &Value, differs: &mut impl FnMut(&str, &Value, &Value)) {
    match (kept, found) {
        _ if kept == found => {}
        (Value::Object(one), Value::Object(other)) => {
            for key in one.keys().chain(other.keys()).collect::<BTreeSet<_>>() {
                walk(&format!("{path}/{key}"), &kept[key], &found[key], differs);
            }
        }
        (Value::Array(one), Value::Array(other)) => {
            for place in 0..one.len().max(other.len()) {
                walk(
                    &format!("{path}/{place}"),
                    &kept[place],
                    &found[place],
                    differs,
                );
            }
        }
        _ => differs(path, kept, found),
    }
}
