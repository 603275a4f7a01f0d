//! Decides which new transactions the site's chain takes, whichever route they arrive by.

use folkmoot_detail::detail;
use folkmoot_localnet::{TxContent, TxPart};
use folkmoot_runtime::TextCheck;

pub(crate) struct SubmissionFilter {
    /// Everybody who ever was an operator of the chain.
    pub operators: Vec<String>,
    pub relayer: String,
    pub is_suspended: Box<dyn Fn(&str) -> bool + Send + Sync>,
    pub texts: TextCheck,
}

impl SubmissionFilter {
    pub async fn refusal(&self, part: TxPart) -> Option<String> {
        // The intake has checked the relayer's messages, and a receipt promises that they are submitted.
        if part.sender == self.relayer {
            return None;
        }
        let recipient = &part.recipient;
        let checked = match &part.content {
            TxContent::Call(_)
                if (self.is_suspended)(recipient) && !self.operators.contains(&part.sender) =>
            {
                return Some(detail!("group-suspended").into());
            }
            TxContent::Call(json) => self.texts.call(recipient, json).await,
            TxContent::Creation(json) => self.texts.creation(recipient, json).await,
            TxContent::Memo => self.texts.memo(recipient).await,
        };
        let problem = checked.err()?;
        Some(if problem.detail.is_empty() {
            "the site can't check this transaction now: try again in a minute".to_owned()
        } else {
            problem.detail.into()
        })
    }
}
