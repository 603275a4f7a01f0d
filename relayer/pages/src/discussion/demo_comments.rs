//! Comments by the members of a demo site, who have no browser to write them in.

use std::sync::Arc;

use folkmoot_api::wallet::Wallet;
use folkmoot_rules::ProposalId;

use super::anchors;
use super::store::{Kind, Post};
use crate::error::Refusal;
use crate::site::Pages;

impl Pages {
    /// Adds a comment to a proposal's discussion, as if `author` had posted it at the Unix time `at`.
    ///
    /// # Errors
    /// The playground isn't open, the author isn't a member of the group, or the database fails.
    pub async fn add_demo_comment(
        &self,
        group: &str,
        proposal: ProposalId,
        author: &Wallet,
        at: u64,
        text: &str,
    ) -> Result<(), Refusal> {
        if self.0.playground.get().is_none() {
            return Err(Refusal::forbidden("refused").because("this site is not a demo"));
        }
        let model = Arc::clone(&self.0.model.borrow());
        let group = model.group(group);
        let group = group.ok_or_else(|| Refusal::missing("group-not-followed"))?;
        let seat = group.state.seats.of(author.key());
        let seat = seat.ok_or_else(|| Refusal::forbidden("not-a-member"))?.seat;
        let thread = anchors::thread_of(proposal);
        let post = Post {
            id: 0,
            group: group.address().to_owned(),
            seat: seat.0,
            wallet: author.key().to_owned(),
            at,
            text: text.to_owned(),
            details: String::new(),
            kind: Kind::Remark,
            seat_since: anchors::seat_since(group, seat),
            opening: anchors::opening(group, &thread),
            thread,
        };
        self.0.db.add(&post).await.map(drop)
    }
}
