//! Keeps a federation's evidence for the partners of this site's joint group. An account holder on 0.1.1 needs it.

use folkmoot_protocol::links::LinkStatus;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::base::error::Error;
use crate::links::trust::env::Env;
use crate::links::trust::items::{Above, Item};
use crate::links::trust::store::{Changes, Kind, Store};

/// The most that is kept for each link.
const MAX_BYTES: usize = 50_000_000;

#[derive(Serialize, Deserialize)]
pub(super) struct Relayed {
    /// When it arrived, in Unix seconds.
    pub at: u64,
    pub above: Above,
}

#[derive(Default, Serialize, Deserialize)]
struct Totals {
    /// The number of items, and their size in bytes.
    relayed: (u64, usize),
}

/// Does nothing unless the link's own group is a joint group.
pub(super) async fn keep(
    env: Env<'_>,
    link: &LinkStatus,
    items: Vec<Item>,
    changes: &mut Changes,
) -> Result<(), Error> {
    let group = env.chain.group(&link.own().group);
    if group.is_none_or(|group| group.state.seats.of_groups().next().is_none()) {
        return Ok(());
    }
    let store = Store {
        db: env.db,
        proxy: &link.own().proxy,
    };
    let mut totals: Totals = store
        .last(Kind::RelayedTotals, "")
        .await?
        .unwrap_or_default();
    let at = env.chain.now.at;
    for item in items {
        let above = Above::of(item);
        let (count, bytes) = totals.relayed;
        let bytes = bytes + json!(above).to_string().len();
        if bytes <= MAX_BYTES && !matches!(above.item, Item::VoteRecord(_)) {
            totals.relayed = (count + 1, bytes);
            changes.put_at(Kind::Relayed, "", count + 1, &Relayed { at, above })?;
        }
    }
    changes.put(Kind::RelayedTotals, "", &totals)
}
