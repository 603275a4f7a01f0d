//! Compares stored rows with rows read from the chain, and reports the differences.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde_json::Value;

use crate::store::Row;
use crate::store::rows::{EMPTY_CHUNK, STAMP};

/// The most characters of a value that a difference quotes.
const MAX_VALUE_CHARS: usize = 200;
/// The most differences reported for one group. A row that lacks its first seat differs in every later seat.
const MAX_DIFFERENCES: usize = 100;

/// The result of checking the journal against the chain.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CheckReport {
    /// The number of events, all of which passed the hash check.
    pub events: u64,
    /// The hash of the last event, in hex.
    pub hash: String,
    /// The number of groups that have read models.
    pub groups: usize,
    /// Groups that were not fully checked because they or some of their proposals can't be read, with the reason.
    pub unread: BTreeMap<String, String>,
    /// Groups whose movements were not checked, because blocks up to this height are missing.
    pub incomplete: BTreeMap<String, u64>,
    /// The stored values that didn't match the chain.
    pub differences: Vec<Difference>,
}

/// A stored value that differs from the chain.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Difference {
    /// The address of the group.
    pub group: String,
    /// The row and the path within it, such as `proposals/7/view/title`.
    pub path: String,
    /// The stored value, as JSON.
    pub kept: String,
    /// The value on chain.
    pub found: String,
}

pub(crate) fn differences(group: &str, kept: &[Row], found: &[Row]) -> Vec<Difference> {
    fn by_part(rows: &[Row]) -> BTreeMap<&str, &str> {
        rows.iter()
            .filter(|row| row.part != STAMP && row.body != EMPTY_CHUNK)
            .map(|row| (row.part.as_str(), row.body.as_str()))
            .collect()
    }
    let (kept, found) = (by_part(kept), by_part(found));
    let value = |body: Option<&&str>| {
        body.map_or(Value::Null, |body| {
            serde_json::from_slice(body.as_bytes()).unwrap_or_else(|_| (*body).into())
        })
    };
    let quote = |value: &Value| value.to_string().chars().take(MAX_VALUE_CHARS).collect();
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
                        kept: quote(kept),
                        found: quote(found),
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
