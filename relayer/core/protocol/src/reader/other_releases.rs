//! Queries that detect or tolerate a contract from an older or newer release.

use folkmoot_api::msg::{GroupView, ProposalId, QueryMsg};
use folkmoot_chain::{ChainError, from_value_lenient};
use serde_json::Value;

use super::GroupReader;
use super::version::{Listed, Mismatch};

impl GroupReader<'_> {
    /// Queries the group. Fails if its contract is too old: such a group answers this query, but its proposals can't be
    /// read.
    pub async fn group(&self) -> Result<GroupView, ChainError> {
        let answer: Value = self.query(QueryMsg::Group {}).await?;
        let reason = match (Mismatch::of(&answer), from_value_lenient(answer)) {
            (Some(older @ Mismatch::Older { .. }), _) => format!("{older}: {}", older.remedy()),
            (_, Ok(view)) => return Ok(view),
            (Some(newer), Err(error)) => format!("{error}; {newer}: {}", newer.remedy()),
            (None, Err(error)) => error.to_string(),
        };
        let what = format!("the query `group` of {}", self.address);
        Err(ChainError::Decode { what, reason })
    }

    /// Compares the contract's version with those that this release can read. Returns `None` too if the group doesn't answer.
    pub async fn mismatch(&self) -> Option<Mismatch> {
        let answer: Value = self.query(QueryMsg::Group {}).await.ok()?;
        Mismatch::of(&answer)
    }

    /// Adds the cause and the remedy to the error for an unreadable answer, if the contract's version explains it.
    pub async fn explain(&self, error: ChainError) -> ChainError {
        let ChainError::Decode { what, mut reason } = error else {
            return error;
        };
        if let Some(mismatch) = self.mismatch().await {
            reason = format!("{reason}; {mismatch}: {}", mismatch.remedy());
        }
        ChainError::Decode { what, reason }
    }

    /// Queries all proposals after `after`. A proposal of a kind that this release doesn't know is listed by number
    /// only.
    pub async fn proposals(&self, after: ProposalId) -> Result<Vec<Listed>, ChainError> {
        let number = |value: &Value| value.get("proposal").and_then(Value::as_u64);
        let query = |last: Option<&Value>, limit| QueryMsg::Proposals {
            // If the last entry has no number, ask for an empty page to end the list.
            start_after: Some(
                last.map_or(after, |value| ProposalId(number(value).unwrap_or(u64::MAX))),
            ),
            limit: Some(limit),
            newest_first: false,
        };
        let found = self.list(query).await?;
        let listed = found.into_iter().map(|value| {
            let proposal = number(&value);
            match (from_value_lenient(value), proposal) {
                (Ok(view), _) => Ok(Listed::Known(Box::new(view))),
                (Err(_), Some(proposal)) => Ok(Listed::Newer(ProposalId(proposal))),
                (Err(error), None) => Err(ChainError::Decode {
                    what: format!("the proposals of {}", self.address),
                    reason: error.to_string(),
                }),
            }
        });
        listed.collect()
    }
}
