//! Sends all of the site's mail over one connection, one message at a time.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use folkmoot_chain::clock::Clock;
use folkmoot_services::mail::Pause;
use tokio::sync::{oneshot, watch};
use tracing::{info, warn};

use crate::config::Mail;
use crate::letter::Letter;
use crate::replies::{Problem, SendError, Step};
use crate::schedule::{DAY, Failure, Priority, Schedule};
use crate::smtp::Client;

/// A waiting sender looks at the clock at least this often, in seconds, in case the clock was changed.
const LONGEST_SLEEP: u64 = 60;
/// How long a [requested](Outbox::send_or_queue) message is kept, in seconds.
const LONGEST_QUEUED: u64 = 2 * DAY;

pub struct Outbox {
    /// The site's public address.
    pub origin: String,
    clock: Arc<dyn Clock>,
    mail: Mutex<Option<Mail>>,
    schedule: Mutex<Schedule>,
    /// This lock is fair, so senders take turns.
    client: tokio::sync::Mutex<Option<Client>>,
    /// The number of messages that senders hold in memory.
    backlog: AtomicUsize,
    /// Changes when a wait may have ended early. It holds whether the server is stopping.
    wake: watch::Sender<bool>,
}

/// The outcome of sending a message during a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Handover {
    Sent,
    /// It leaves once a limit has passed, unless the site restarts first.
    Queued(Pause),
}

/// A sender's messages in memory. They count as waiting until this is dropped.
pub struct Backlog<'a> {
    outbox: &'a Outbox,
    count: usize,
    wake: watch::Receiver<bool>,
}

impl Outbox {
    pub fn new(mail: Option<Mail>, origin: &str, clock: Arc<dyn Clock>) -> Self {
        Self {
            origin: origin.to_owned(),
            clock,
            mail: Mutex::new(mail),
            schedule: Mutex::default(),
            client: tokio::sync::Mutex::default(),
            backlog: AtomicUsize::new(0),
            wake: watch::Sender::new(false),
        }
    }

    pub fn mail(&self) -> Option<Mail> {
        let mail = self.mail.lock().unwrap_or_else(PoisonError::into_inner);
        mail.clone()
    }

    /// Whether the site has a mail server.
    pub fn is_enabled(&self) -> bool {
        self.mail().is_some()
    }

    /// Uses other settings from the next message on, and ends every wait.
    pub fn configure(&self, mail: Option<Mail>) {
        *self.mail.lock().unwrap_or_else(PoisonError::into_inner) = mail;
        self.schedule().reset();
        self.wake_senders();
    }

    /// Ends the wait after a fault.
    pub fn retry_now(&self) {
        self.schedule().retry_now();
        self.wake_senders();
    }

    /// Discards the messages that are queued in memory.
    pub fn stop(&self) {
        self.wake.send_replace(true);
    }

    /// Says whether [`Self::send`] would try a message now, which saves composing one in vain.
    pub fn admit(&self, to: &str, priority: Priority) -> Result<(), Failure> {
        let mail = self.mail().ok_or(Failure::Rejected)?;
        self.schedule()
            .admit(&mail.server, to, priority, self.now())
    }

    /// Returns why a notice couldn't leave now.
    pub fn pause(&self) -> Option<Pause> {
        let mail = self.mail()?;
        self.schedule()
            .pause(&mail.server, Priority::Notice, self.now())
    }

    /// Makes at most one attempt, and doesn't wait for a pause to end.
    pub async fn send(&self, letter: &Letter, priority: Priority) -> Result<(), Failure> {
        let sent = self.attempt(letter, priority).await;
        sent.map_err(|(failure, _)| failure)
    }

    /// Sends the host's test message. An error comes with the server's whole reply.
    pub async fn send_test(&self, letter: &Letter) -> Result<(), (Failure, String)> {
        let sent = self.attempt(letter, Priority::Requested).await;
        sent.map_err(|(failure, reply)| {
            let reply = reply.unwrap_or_else(|| self.schedule().detail.clone());
            (failure, reply)
        })
    }

    /// An error has the server's reply, if the server was asked.
    async fn attempt(
        &self,
        letter: &Letter,
        priority: Priority,
    ) -> Result<(), (Failure, Option<String>)> {
        let mut client = self.client.lock().await;
        let admitted = self.admit(&letter.to, priority);
        admitted.map_err(|failure| (failure, None))?;
        let mail = self.mail().ok_or((Failure::Rejected, None))?;
        let (to, message) = letter.encode(&mail.from).ok_or((Failure::Rejected, None))?;
        let send = move |client: &mut Client| client.send(&to, &message);
        let Err(error) = self.run(&mut client, &mail, send).await else {
            let had_outage = self.schedule().outage.is_some();
            self.schedule().record_sent(&letter.to, self.now());
            if had_outage {
                self.wake_senders();
            }
            return Ok(());
        };
        log(&error);
        if self.mail().as_ref() != Some(&mail) {
            // The error is about settings that have just been replaced.
            return Err((Failure::Deferred { until: self.now() }, Some(error.reply)));
        }
        let failure = self
            .schedule()
            .record_error(&letter.to, priority, &error, self.now());
        Err((failure, Some(error.reply)))
    }

    /// Sends a message that somebody is waiting for. If a limit is in the way, it is sent later.
    pub async fn send_or_queue(self: &Arc<Self>, letter: Letter) -> Result<Handover, Failure> {
        match self.send(&letter, Priority::Requested).await {
            Err(Failure::Paused(pause)) if !pause.cause.is_fault() => {
                tokio::spawn(Arc::clone(self).send_eventually(letter));
                Ok(Handover::Queued(pause))
            }
            sent => sent.map(|()| Handover::Sent),
        }
    }

    async fn send_eventually(self: Arc<Self>, letter: Letter) {
        let mut backlog = self.backlog(1);
        let deadline = self.now() + LONGEST_QUEUED;
        while self.now() < deadline && !self.is_stopping() {
            match self.send(&letter, Priority::Notice).await {
                Err(Failure::Paused(Pause { until, .. }) | Failure::Deferred { until }) => {
                    backlog.wait_until(until).await;
                }
                Ok(()) | Err(Failure::Rejected | Failure::NeedsUtf8) => return,
            }
        }
    }

    /// Tries the settings if they are new or have been failing, so that the health check is right without any mail to
    /// send. Also closes a connection that is no longer used.
    pub async fn check(&self) {
        let mut client = self.client.lock().await;
        let Some(mail) = self.mail() else {
            *client = None;
            return;
        };
        let needs_check = self.schedule().needs_check(self.now());
        let check = move |client: &mut Client| {
            client.close_if_unused();
            if needs_check { client.check() } else { Ok(()) }
        };
        let checked = self.run(&mut client, &mail, check).await;
        if !needs_check || self.mail().as_ref() != Some(&mail) {
            return;
        }
        let mut schedule = self.schedule();
        match checked {
            Ok(()) => schedule.record_working(),
            Err(error) => {
                log(&error);
                if let Problem::Server(cause) = error.problem {
                    schedule.begin_pause(cause, self.now());
                    schedule.detail = error.detail;
                }
            }
        }
    }

    /// Records how many notices a round had to leave because of a pause. Invitations wait until a round leaves none.
    pub(crate) fn finish_round(&self, held_notices: usize) {
        let were_held = self.schedule().held_notices > 0;
        self.schedule().finish_round(held_notices, self.now());
        if were_held {
            self.wake_senders();
        }
    }

    pub fn backlog(&self, count: usize) -> Backlog<'_> {
        self.backlog.fetch_add(count, Ordering::Relaxed);
        Backlog {
            outbox: self,
            count,
            wake: self.wake.subscribe(),
        }
    }

    /// Counts the messages in memory, and the notices that a pause holds up.
    pub(crate) fn waiting(&self) -> usize {
        self.backlog.load(Ordering::Relaxed) + self.schedule().held_notices
    }

    pub fn now(&self) -> u64 {
        self.clock.now()
    }

    pub(crate) fn schedule(&self) -> MutexGuard<'_, Schedule> {
        self.schedule.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) async fn stopped(&self) {
        let mut wake = self.wake.subscribe();
        drop(wake.wait_for(|is_stopping| *is_stopping).await);
    }

    fn is_stopping(&self) -> bool {
        *self.wake.borrow()
    }

    fn wake_senders(&self) {
        self.wake.send_modify(|_| ());
    }

    /// Runs a blocking exchange with the server.
    async fn run(
        &self,
        slot: &mut Option<Client>,
        mail: &Mail,
        exchange: impl FnOnce(&mut Client) -> Result<(), SendError> + Send + 'static,
    ) -> Result<(), SendError> {
        let kept = slot.take().filter(|client| client.mail == *mail);
        let mut client = kept.unwrap_or_else(|| Client::new(mail.clone(), &self.origin));
        let (finished, running) = oneshot::channel();
        // A stopping site would wait for a thread of the runtime, and a slow server can take minutes.
        std::thread::spawn(move || {
            let result = exchange(&mut client);
            drop(finished.send((client, result)));
        });
        let interrupted = |_| SendError::local(Step::Content, Problem::Deferred, "interrupted");
        let (client, result) = running.await.map_err(interrupted)?;
        *slot = Some(client);
        result
    }
}

fn log(error: &SendError) {
    let reason = error.detail.as_str();
    match error.problem {
        Problem::Server(cause) if !cause.is_fault() => info!(reason, ?cause, "email is waiting"),
        failure => warn!(reason, ?failure, "can't send an email"),
    }
}

impl Backlog<'_> {
    pub(crate) fn remove_one(&mut self) {
        self.count -= 1;
        self.outbox.backlog.fetch_sub(1, Ordering::Relaxed);
    }

    /// Sleeps until a time in Unix seconds. It may return sooner, so the caller must ask the outbox again.
    pub async fn wait_until(&mut self, until: u64) {
        let seconds = until.saturating_sub(self.outbox.now()).min(LONGEST_SLEEP);
        tokio::select! {
            () = self.outbox.clock.sleep(Duration::from_secs(seconds)) => {}
            _ = self.wake.changed() => {}
        }
    }
}

impl Drop for Backlog<'_> {
    fn drop(&mut self) {
        self.outbox.backlog.fetch_sub(self.count, Ordering::Relaxed);
    }
}
