//! Recounts the record that a group's vote on another site travels with.

use std::path::Path;

use folkmoot_protocol::links::proxy::statement::hash;
use folkmoot_services::trust::record::{Support, VoteRecord, describe};
use serde_json::Value;

use super::repeated_fields;
use crate::display;

const LIMIT: &str = "No account signs this record, so this shows only that it is consistent, not that members cast these \
                     ballots or that the vote was counted. For proof, check the vote that the joint proposal's page offers \
                     on the other site.";

/// Returns the vote that a record gives, or what is wrong with the record. Returns `None` for any other file.
pub fn check(path: &Path, signed_by: Option<&str>) -> Option<Result<String, String>> {
    let text = folkmoot_input::read_file(path).ok()?;
    let file: Value = serde_json::from_slice(text.as_bytes()).ok()?;
    file.get("mirror").and(file.get("tally"))?;
    Some(match signed_by {
        Some(_) => Err("no account signs a vote's record: leave out --signed-by".to_owned()),
        None => recount(&text),
    })
}

fn recount(text: &str) -> Result<String, String> {
    repeated_fields::check(text)?;
    let record = VoteRecord::parse(text)?;
    let ballot = record.ballot()?;
    let support = match record.check_ballots(None)? {
        Support::Ballots => "Its ballots add up to its totals, which give",
        Support::TotalsOnly => "It has no ballots to recount. Its totals give",
    };
    let result = match record.veto {
        Some(_) => "a veto".to_owned(),
        None => format!("the vote {}", describe(&ballot)),
    };
    Ok(format!(
        "The record of a group's proposal {}, with the hash {}.\n{}\n{support} {result}.\n{LIMIT}",
        record.mirror,
        hash(text).to_hex(),
        display::tally(&record.rule, &record.electorate, &record.tally),
    ))
}
