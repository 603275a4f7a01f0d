//! Lists the partner's counted votes, key changes and farewells, which other partners and auditors check.

use cosmwasm_std::{HexBinary, Order, StdResult, Storage};
use cw_storage_plus::Bound;

use crate::limits::MAX_PAGE;
use crate::msg::Evidence;
use crate::state::{Context, EVIDENCE, RECEIVED, SENT};

/// Adds the statement that is being handled. `question` is the number of the statement that a vote answers.
pub(crate) fn keep(cx: &mut Context, hash: &HexBinary, question: Option<u64>) -> StdResult<()> {
    // The statement's result takes this number, so no index is used twice.
    let index = cx.state.position.sent.number.saturating_add(1);
    EVIDENCE.save(cx.deps.storage, index, &(question, hash.clone()))
}

pub(crate) fn page(
    storage: &dyn Storage,
    start_after: Option<u64>,
    limit: Option<u32>,
) -> StdResult<Vec<Evidence>> {
    let limit = limit.unwrap_or(MAX_PAGE).min(MAX_PAGE) as usize;
    let start = start_after.map(Bound::exclusive);
    let mut page = Vec::new();
    for entry in EVIDENCE
        .range(storage, start, None, Order::Ascending)
        .take(limit)
    {
        let (index, (question, hash)) = entry?;
        let question = question.map(|number| SENT.load(storage, number));
        // Only a statement that was over quota has no signatures, and such a statement has no effect.
        if let Some(signed) = RECEIVED.load(storage, &hash)?.signed {
            page.push(Evidence {
                index,
                question: question.transpose()?.map(|sent| sent.statement),
                signed,
            });
        }
    }
    Ok(page)
}
