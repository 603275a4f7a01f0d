//! Lets a site refuse a message that would put a private group's text on the chain. Only the site knows a group's level.

use std::sync::{Arc, OnceLock};

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_protocol::intake::Problem;
use futures::future::BoxFuture;

use super::Intake;

/// Takes the address of a group, and a message for it.
type Check =
    Box<dyn Fn(String, ExecuteMsg) -> BoxFuture<'static, Result<(), Problem>> + Send + Sync>;

/// Clones share their state.
#[derive(Clone, Default)]
pub(super) struct TextCheck(Arc<OnceLock<Check>>);

impl Intake {
    /// Has `check` approve each message that may have a text. Only the first call has an effect.
    pub fn check_texts_with(&self, check: Check) {
        self.text_check.0.get_or_init(|| check);
    }

    /// Fails if a message for `group` has a text that a group keeps off the chain.
    pub async fn check_texts(&self, group: &str, act: ExecuteMsg) -> Result<(), Problem> {
        match self.text_check.0.get() {
            Some(check) => check(group.to_owned(), act).await,
            None => Ok(()),
        }
    }
}
