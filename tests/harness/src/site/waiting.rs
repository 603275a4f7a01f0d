//! Lets time pass, and has a site catch up although its timers are stopped.

use std::time::Duration;

use tokio::sync::Notify;

use super::{DefaultSite, unix_time};

impl DefaultSite {
    pub async fn settles(&self) {
        self.relay.settle().await.unwrap();
        self.relay.refresh_pages().await.unwrap();
    }

    /// Lets time pass, and has the engine do everything that is then due.
    pub async fn wait(&self, seconds: u64) {
        self.world.advance(seconds).await;
        self.relay.settle().await.unwrap();
    }

    /// Like [`Self::wait`], up to a time such as `2026-03-01T00:00Z`.
    pub async fn wait_until(&self, time: &str) {
        let seconds = unix_time(time).checked_sub(self.world.now().await);
        self.wait(seconds.expect("that time has passed")).await;
    }

    /// Advances the relayer's clock once it is idle. A read in flight would time out, and its retry would never be due.
    pub async fn waits(&self, duration: Duration) {
        self.relay.settle().await.unwrap();
        self.world.clock.advance(duration);
    }

    /// Keeps the pages up to date while `work` runs. The relayer's clock is stopped, so its journal wouldn't follow by itself.
    pub async fn while_polling<T>(&self, work: impl Future<Output = T>) -> T {
        let done = Notify::new();
        let working = async {
            let result = work.await;
            done.notify_one();
            result
        };
        let (result, ()) = tokio::join!(working, Box::pin(self.follow_chain(&done)));
        self.settles().await;
        result
    }

    /// Updates the pages whenever the engine has read a block or found a group, until `done` is notified.
    async fn follow_chain(&self, done: &Notify) {
        let status = self.relay.chain_status();
        let position = || (status.moment().next_height, status.groups());
        let mut shown = None;
        loop {
            let updated = status.updated();
            if shown != Some(position()) {
                self.relay.settle().await.unwrap();
                shown = Some(position());
                self.relay.refresh_pages().await.unwrap();
            }
            tokio::select! {
                biased;
                () = done.notified() => return,
                () = updated => {}
            }
        }
    }
}
