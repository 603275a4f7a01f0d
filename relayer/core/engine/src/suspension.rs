//! Refuses new messages for the groups that a site's host has suspended. Messages that have a receipt are still submitted.

use std::sync::{Arc, OnceLock};

use folkmoot_detail::detail;
use folkmoot_protocol::intake::Problem;

type Check = Box<dyn Fn(&str) -> bool + Send + Sync>;

/// Clones share their state.
#[derive(Clone, Default)]
pub(crate) struct Suspensions(Arc<OnceLock<Check>>);

impl Suspensions {
    pub(crate) fn set(&self, is_suspended: Check) {
        self.0.get_or_init(|| is_suspended);
    }

    pub(crate) fn includes(&self, group: &str) -> bool {
        self.0.get().is_some_and(|is_suspended| is_suspended(group))
    }

    pub(crate) fn check(&self, group: &str) -> Result<(), Problem> {
        if !self.includes(group) {
            return Ok(());
        }
        let kind = "/problems/group-suspended".to_owned();
        let problem = Problem::from_parts(kind, 403, detail!("group-suspended"));
        Err(problem
            .titled("The group is suspended")
            .with("group", group))
    }
}
