//! Supervises a group of named tasks: when one ends, all stop.

use std::fmt::Display;
use std::future::Future;
use std::time::Duration;

use folkmoot_store::STATEMENT_LOG;
use futures::future::BoxFuture;
use tokio::task::{Id, JoinSet};
use tokio_util::sync::CancellationToken;
use tracing::{Instrument, Span, debug, debug_span, error, warn};

/// How long tasks may take to stop. Docker kills a program ten seconds after asking it to stop.
const STOP_TIMEOUT: Duration = Duration::from_secs(8);

/// Returns a span that names a task in the log of SQL statements. It is disabled without that log.
pub(crate) fn statement_span(name: &'static str) -> Span {
    debug_span!(target: STATEMENT_LOG, "task", task = name)
}

/// Tasks that run and stop together. Dropping the group aborts them.
pub struct TaskGroup {
    set: JoinSet<Result<(), String>>,
    names: Vec<(Id, &'static str)>,
    stop: CancellationToken,
}

impl TaskGroup {
    /// Creates an empty group. Its tasks must end when `stop` is cancelled.
    pub fn new(stop: CancellationToken) -> Self {
        Self {
            set: JoinSet::new(),
            names: Vec::new(),
            stop,
        }
    }

    /// Starts a task. Its name appears in the log and in errors.
    pub fn spawn<E: Display>(
        &mut self,
        name: &'static str,
        task: impl Future<Output = Result<(), E>> + Send + 'static,
    ) {
        // A task can take 50 kB, and an unoptimised build copies it to the stack for each wrapper.
        let task = Box::pin(task);
        let task = async move { task.await.map_err(|error| error.to_string()) };
        self.spawn_boxed(name, Box::pin(task));
    }

    fn spawn_boxed(&mut self, name: &'static str, task: BoxFuture<'static, Result<(), String>>) {
        let id = self.set.spawn(task.instrument(statement_span(name))).id();
        self.names.push((id, name));
    }

    /// Waits for all tasks to end. The first to end stops the others, and its error, if any, is returned.
    ///
    /// A task that is still running eight seconds after the request to stop is aborted.
    pub async fn run(mut self) -> Result<(), String> {
        let mut first = Ok(());
        let stop = self.stop.clone();
        let mut overdue = Box::pin(async {
            stop.cancelled().await;
            tokio::time::sleep(STOP_TIMEOUT).await;
        });
        loop {
            let ended = tokio::select! {
                ended = self.set.join_next_with_id() => ended,
                () = &mut overdue => {
                    warn!(tasks = self.set.len(), "aborting the tasks that haven't stopped in time");
                    self.set.shutdown().await;
                    None
                }
            };
            let Some(ended) = ended else { break };
            let was_asked = self.stop.is_cancelled();
            self.stop.cancel();
            let (id, result) = match ended {
                Ok((id, result)) => (id, result),
                Err(failed) => (failed.id(), Err(failed.to_string())),
            };
            let name = self.name(id);
            match result {
                Ok(()) => debug!(task = name, "ended"),
                Err(reason) => {
                    error!(task = name, %reason, "ended with an error");
                    if first.is_ok() && !was_asked {
                        first = Err(format!("task {name} ended: {reason}"));
                    }
                }
            }
        }
        first
    }

    fn name(&self, id: Id) -> &'static str {
        let found = self.names.iter().find(|(known, _)| *known == id);
        found.map_or("unknown", |(_, name)| name)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_failing_task_stops_all_tasks_and_its_error_is_reported() {
        let stop = CancellationToken::new();
        let mut tasks = TaskGroup::new(stop.clone());
        let waits = stop.clone();
        tasks.spawn("patient", async move {
            waits.cancelled().await;
            Ok::<(), String>(())
        });
        tasks.spawn("hasty", async { Err::<(), _>("no table") });
        let ended = tasks.run().await;
        assert_eq!(ended, Err("task hasty ended: no table".to_owned()));
        assert!(stop.is_cancelled());
    }

    #[tokio::test(start_paused = true)]
    async fn a_task_that_ignores_the_request_to_stop_is_aborted() {
        let stop = CancellationToken::new();
        let mut tasks = TaskGroup::new(stop.clone());
        tasks.spawn::<String>("stuck", std::future::pending());
        stop.cancel();
        let ended = tokio::time::timeout(Duration::from_secs(10), tasks.run()).await;
        assert_eq!(ended, Ok(Ok(())));
    }

    #[tokio::test]
    async fn a_panic_is_an_error_of_that_task() {
        let mut tasks = TaskGroup::new(CancellationToken::new());
        tasks.spawn::<String>("broken", async { panic!("on purpose") });
        let error = tasks.run().await.unwrap_err();
        assert!(error.starts_with("task broken ended"), "{error}");
    }
}
