//! The trait that every job implements.

use async_trait::async_trait;
use folkmoot_plan::Key;

use super::error::JobError;
use crate::context::Context;

/// A job's success, whether this relayer or someone else did the work.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Done {
    /// A height at which the chain shows the job as done.
    pub height: u64,
}

/// A job that the scheduler can run.
#[async_trait]
pub(crate) trait Perform: Send + Sync {
    /// Does the work, unless the contract shows that it is already done.
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError>;
}

/// [`Perform`] with a plain `async fn`, which is much quicker to compile than a body under `#[async_trait]`.
pub(super) trait Runnable: Send + Sync {
    fn run(
        &self,
        context: &Context,
        key: &Key,
    ) -> impl Future<Output = Result<Done, JobError>> + Send;
}

pub(super) fn boxed(job: impl Runnable + 'static) -> Box<dyn Perform> {
    Box::new(Performer(job))
}

struct Performer<J>(J);

#[async_trait]
impl<J: Runnable> Perform for Performer<J> {
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError> {
        self.0.run(context, key).await
    }
}
