//! Collects the parts of a partner's record, and compares it with the vote that was counted.

use folkmoot_protocol::links::LinkStatus;
use folkmoot_protocol::links::proxy::msg::Evidence;

use super::record::{self, Support};
use crate::base::error::Error;
use crate::links::trust::env::Env;
use crate::links::trust::index::{Checked, Finding};
use crate::links::trust::items::RecordPart;
use crate::links::trust::signed::vote_of;
use crate::links::trust::store::{Changes, Kind, Store};

/// Ignores a record that belongs to no counted vote. The first complete record stands.
pub(super) async fn accept(
    env: Env<'_>,
    store: Store<'_>,
    link: &LinkStatus,
    piece: RecordPart,
) -> Result<(), Error> {
    let now = env.chain.now.at;
    let name = piece.question.to_hex();
    let checked: Option<Checked> = store.last(Kind::Finding, &name).await?;
    let Some(mut checked) = checked.filter(|checked| checked.finding == Finding::NoRecord) else {
        return Ok(());
    };
    let mut changes = Changes::default();
    if piece.part == 0 {
        changes.clear(Kind::RecordPart, &name);
    }
    changes.put_at(Kind::RecordPart, &name, piece.part, &piece.text)?;
    store.save(changes, now).await?;
    if piece.part + 1 < piece.parts {
        return Ok(());
    }
    let votes: Vec<Evidence> = store.all(Kind::Vote, &checked.proposal.to_string()).await?;
    let vote = votes
        .iter()
        .filter_map(vote_of)
        .rfind(|vote| vote.question == piece.question);
    let Some(vote) = vote else {
        return Ok(());
    };
    let text = store.all::<String>(Kind::RecordPart, &name).await?.concat();
    let group = link.partner().group.clone();
    let result = tokio::task::spawn_blocking(move || record::check(&text, &group, &vote)).await;
    checked.finding = match result.map_err(|error| Error::try_later().because(error))? {
        Ok(Support::Ballots) => Finding::Recounted,
        Ok(Support::TotalsOnly) => Finding::TotalsOnly,
        Err(reason) => {
            let (proxy, proposal) = (store.proxy, checked.proposal);
            tracing::warn!(proxy, %proposal, reason, "a partner's vote doesn't match its record");
            Finding::Mismatch(reason)
        }
    };
    let mut changes = Changes::default();
    changes.put_at(Kind::Finding, &name, 1, &checked)?;
    store.save(changes, now).await
}
