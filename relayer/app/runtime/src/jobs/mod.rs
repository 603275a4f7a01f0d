//! Starts a site's background jobs.

mod attachments;
mod clean_up;
mod hosted_groups;
mod new_groups;
mod pairings;
mod suspension;

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_engine::TaskGroup;

use crate::backups;
use crate::site::Site;

const MAIL_INTERVAL: Duration = Duration::from_secs(60);

impl Site {
    /// Adds every job to `tasks`. They run until the engine stops.
    pub fn spawn_jobs(self: &Arc<Self>, tasks: &mut TaskGroup) {
        if self.settings.code_id.is_some() {
            self.spawn(tasks, "hosting", hosted_groups::watch);
            self.spawn(tasks, "subgroups", hosted_groups::watch_subgroups);
        }
        if self.backups.is_some() {
            self.spawn(tasks, "backups", backups::keep);
        }
        tasks.spawn("commons", Arc::clone(self).run_commons());
        self.spawn(tasks, "journal", index);
        self.spawn(tasks, "suspensions", suspension::watch);
        self.spawn(tasks, "levels", new_groups::watch);
        self.spawn(tasks, "pairings", pairings::run);
        self.spawn(tasks, "attachments", attachments::watch);
        self.spawn(tasks, "mail", mail);
        let (stop, outbox) = (self.engine.stop_token(), Arc::clone(&self.outbox));
        tasks.spawn("outbox", async move {
            stop.cancelled().await;
            outbox.stop();
            Ok::<_, Infallible>(())
        });
    }

    /// A job must not return, because that would stop the relayer.
    fn spawn<F: Future<Output = ()> + Send + 'static>(
        self: &Arc<Self>,
        tasks: &mut TaskGroup,
        name: &'static str,
        job: fn(Arc<Self>) -> F,
    ) {
        let (stop, job) = (self.engine.stop_token(), Box::pin(job(Arc::clone(self))));
        tasks.spawn(name, async move {
            stop.run_until_cancelled(job).await;
            Ok::<_, Infallible>(())
        });
    }
}

async fn index(site: Arc<Site>) {
    site.indexer.run().await;
}

/// Sends the mail that is due, and deletes what has expired. Of several processes, only the leader does.
async fn mail(site: Arc<Site>) {
    loop {
        site.outbox.check().await;
        site.clock.sleep(MAIL_INTERVAL).await;
        if site.engine.is_leader() {
            site.send_mail().await;
            site.clean_up().await;
        } else {
            site.leave_mail_to_leader().await;
        }
    }
}
