//! Syncs the write-ahead log on a thread of its own, so that the chain can execute the next
//! transactions while the disk works.

use std::fs::File;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{self, Receiver, Sender};
use std::sync::{Arc, OnceLock};
use std::thread::{self, JoinHandle};
use std::{io, iter};

use super::outbox::Outbox;
use crate::chain::persistence::database::FileError;

/// Sends each outbox once everything that was committed before it is on disk.
pub(crate) struct Syncer {
    queue: Sender<Batch>,
    progress: Arc<Progress>,
    thread: JoinHandle<()>,
}

struct Batch {
    outbox: Outbox,
    has_writes: bool,
}

#[derive(Default)]
struct Progress {
    unsent: AtomicUsize,
    /// After a failed sync the system may have dropped the data, so a later success proves nothing.
    failure: OnceLock<io::Error>,
}

impl Syncer {
    pub fn spawn(log: File) -> io::Result<Self> {
        let (queue, batches) = mpsc::channel();
        let progress = Arc::new(Progress::default());
        let shared = Arc::clone(&progress);
        let thread = thread::Builder::new()
            .name("folkmoot-sync".to_owned())
            .spawn(move || run(&log, &batches, &shared))?;
        Ok(Self {
            queue,
            progress,
            thread,
        })
    }

    /// An outbox without writes also waits for earlier ones, because its replies may show them.
    pub fn send(&self, outbox: Outbox, has_writes: bool) {
        if !has_writes && self.progress.unsent.load(Ordering::Acquire) == 0 {
            self.progress.deliver(outbox);
            return;
        }
        self.progress.unsent.fetch_add(1, Ordering::AcqRel);
        // If the thread has panicked, the dropped replies tell their clients.
        drop(self.queue.send(Batch { outbox, has_writes }));
    }

    /// Fails if a sync has ever failed.
    pub fn check(&self) -> Result<(), FileError> {
        self.progress.check()
    }

    /// Waits until every outbox is sent.
    pub fn finish(self) {
        drop(self.queue);
        drop(self.thread.join());
    }
}

impl Progress {
    fn check(&self) -> Result<(), FileError> {
        let Some(error) = self.failure.get() else {
            return Ok(());
        };
        let detail = format!("a disk sync failed: {error}. Check the disk, then restart");
        Err(io::Error::new(error.kind(), detail).into())
    }

    fn deliver(&self, mut outbox: Outbox) {
        match self.check() {
            Ok(()) => outbox.release(),
            Err(error) => outbox.fail(&error),
        }
    }
}

fn run(log: &File, batches: &Receiver<Batch>, progress: &Progress) {
    while let Ok(first) = batches.recv() {
        // Collected before the sync starts, because it covers no later commit.
        let ready: Vec<Batch> = iter::once(first).chain(batches.try_iter()).collect();
        if ready.iter().any(|batch| batch.has_writes)
            && let Err(error) = log.sync_data()
        {
            tracing::error!(%error, "the chain can't sync its file; requests fail until a restart");
            progress.failure.get_or_init(|| error);
        }
        for batch in ready {
            progress.deliver(batch.outbox);
            progress.unsent.fetch_sub(1, Ordering::AcqRel);
        }
    }
}

#[cfg(test)]
mod tests {
    use tokio::sync::{broadcast, oneshot};

    use super::*;
    use crate::rpc::RpcError;

    fn send(syncer: &Syncer, has_writes: bool) -> oneshot::Receiver<Result<(), RpcError>> {
        let (reply, answer) = oneshot::channel();
        let mut outbox = Outbox::new(broadcast::channel(1).0, Default::default());
        outbox.hold(reply, Ok(()));
        syncer.send(outbox, has_writes);
        answer
    }

    #[test]
    fn finishing_sends_every_reply() {
        let syncer = Syncer::spawn(tempfile::tempfile().unwrap()).unwrap();
        let answers = [true, false, true].map(|has_writes| send(&syncer, has_writes));
        syncer.finish();
        for mut answer in answers {
            assert!(answer.try_recv().unwrap().is_ok());
        }
    }

    #[test]
    #[cfg(unix)]
    fn nothing_is_acknowledged_or_shown_after_a_failed_sync() {
        // A pipe can't be synced.
        let (_reader, writer) = io::pipe().unwrap();
        let syncer = Syncer::spawn(std::os::fd::OwnedFd::from(writer).into()).unwrap();
        let (write, read) = (send(&syncer, true), send(&syncer, false));
        for answer in [write, read] {
            let error = answer.blocking_recv().unwrap().unwrap_err();
            assert!(error.data.contains("a disk sync failed"), "{error}");
        }
        assert!(send(&syncer, false).blocking_recv().unwrap().is_err());
        assert!(syncer.check().is_err());
    }
}
