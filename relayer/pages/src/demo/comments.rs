//! Comments by the members of a demo site, who have no browser to write them in.

use std::sync::Arc;

use folkmoot_api::wallet::Wallet;
use folkmoot_rules::ProposalId;
use folkmoot_services::discussion::comments;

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
        comments::add_for_demo(&self.0.db, &model, group, proposal, author.key(), at, text).await?;
        Ok(())
    }
}
