//! Streams events from the log or the journal.

use std::sync::Arc;

use folkmoot_commons::wire::{EventQuery, GovernanceEvent};
use folkmoot_commons::{Caller, Refusal};
use futures::Stream;

use super::Hub;
use crate::event_store::{Entry, PAGE_SIZE};

impl Hub {
    /// Streams events in pages. If `follows` is set, it then waits for new ones.
    ///
    /// The token is checked again for each page, so the stream ends when it expires. If the query selects governance
    /// events, each entry's body is a [`GovernanceEvent`].
    pub fn stream(
        self: Arc<Self>,
        token: String,
        query: EventQuery,
        follows: bool,
    ) -> impl Stream<Item = Result<Vec<Entry>, Refusal>> {
        futures::stream::try_unfold(
            (self, token, query),
            move |(hub, token, mut query)| async move {
                loop {
                    let caller = hub.authenticate(&token).await?;
                    let (page, has_more) = hub.next_page(&caller, &mut query).await?;
                    if !page.is_empty() {
                        return Ok(Some((page, (hub, token, query))));
                    }
                    if !(has_more || follows && hub.wait_for_more(&query).await) {
                        return Ok(None);
                    }
                }
            },
        )
    }

    /// Reads a page of a stream, and moves `query.after` past it. Also returns whether more remains to be searched.
    async fn next_page(
        &self,
        caller: &Caller,
        query: &mut EventQuery,
    ) -> Result<(Vec<Entry>, bool), Refusal> {
        let (end, (page, next)) = if GovernanceEvent::is_selected_by(query.event_type.as_deref()) {
            (
                self.journal_position(),
                self.governance.log.entries(caller, query).await?,
            )
        } else {
            let (end, page) = (
                self.position(),
                self.queries.entries(caller, query, PAGE_SIZE).await?,
            );
            let next = page.last().map(|last| last.position);
            (end, (page, next))
        };
        let last = page.last().map(|last| last.position);
        query.after = next.or(query.after.max(last).max(Some(end)));
        Ok((page, next.is_some()))
    }

    /// Waits for an event after `query.after`. Returns false if the server has stopped.
    async fn wait_for_more(&self, query: &EventQuery) -> bool {
        let after = query.after.unwrap_or(0);
        if GovernanceEvent::is_selected_by(query.event_type.as_deref()) {
            let mut models = self.chain.subscribe();
            models
                .wait_for(|model| model.position > after)
                .await
                .is_ok()
        } else {
            let mut tips = self.store.subscribe();
            tips.wait_for(|tip| tip.position > after).await.is_ok()
        }
    }
}
