//! The parent's handle to a relayer process. `relayer.rs` is the child's side.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

use tokio::sync::{oneshot, watch};

use crate::relayer::{Answer, Order, Start};

/// A relayer process. Dropping it sends `SIGKILL`.
pub struct Process {
    child: Child,
    orders: Mutex<ChildStdin>,
    number: AtomicU64,
    said: Arc<Said>,
}

/// The state that is built from the process's standard output.
struct Said {
    /// The callers that are waiting for a command to finish, by command number.
    waiting: Mutex<BTreeMap<u64, oneshot::Sender<bool>>>,
    state: watch::Sender<State>,
}

#[derive(Clone, Debug)]
enum State {
    Starting,
    /// Running, with its API at this URL.
    Started(String),
    /// Exited, with the error message that it reported, if any.
    Gone(Option<String>),
}

impl Process {
    /// Starts a relayer. Its log goes to `log`, or else to the parent's standard error.
    pub fn start(program: &Path, config: &Path, start: &Start, log: Option<File>) -> Self {
        let mut child = Command::new(program)
            .arg("relayer")
            .arg(config)
            .arg(serde_json::to_string(start).unwrap())
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(log.map_or_else(Stdio::inherit, Stdio::from))
            .spawn()
            .unwrap();
        let said = Arc::new(Said {
            waiting: Mutex::default(),
            state: watch::Sender::new(State::Starting),
        });
        let (orders, answers) = (child.stdin.take().unwrap(), child.stdout.take().unwrap());
        let listener = Arc::clone(&said);
        std::thread::spawn(move || listener.listen(answers));
        Self {
            child,
            orders: Mutex::new(orders),
            number: AtomicU64::new(0),
            said,
        }
    }

    /// Sends a command without waiting for it.
    pub fn tell(&self, order: &Order) {
        let line = serde_json::to_string(order).unwrap();
        // The write fails if the process has exited.
        let _ = writeln!(self.orders.lock().unwrap(), "{line}");
    }

    /// Sends a command and waits for its reply. Never returns if the process exits first.
    async fn has_done(&self, order: impl FnOnce(u64) -> Order) -> bool {
        let number = self.number.fetch_add(1, Ordering::SeqCst);
        let (done, obeyed) = oneshot::channel();
        self.said.waiting.lock().unwrap().insert(number, done);
        self.tell(&order(number));
        match obeyed.await {
            Ok(reply) => reply,
            Err(_) => std::future::pending().await,
        }
    }

    /// Whether the relayer's database lists the job with this key as having missed its deadline.
    pub async fn has_missed(&self, key: &str) -> bool {
        self.has_done(|number| Order::HasMissed(number, key.to_owned()))
            .await
    }

    /// Waits until the relayer has no jobs due.
    pub async fn settle(&self) {
        self.has_done(Order::Settle).await;
    }

    /// Waits until the relayer's runnable tasks have had a chance to run.
    pub async fn take_turn(&self) {
        self.has_done(Order::TakeTurn).await;
    }

    /// Waits for the relayer to start, and returns the URL of its API.
    pub async fn api(&self) -> String {
        let mut state = self.said.state.subscribe();
        let started = state.wait_for(|state| matches!(state, State::Started(_)));
        match &*started.await.unwrap() {
            State::Started(api) => api.clone(),
            _ => unreachable!("it was waited for"),
        }
    }

    /// Waits for the process to exit, and returns its error message. A process that was killed has none.
    pub async fn gone(&self) -> Option<String> {
        let mut state = self.said.state.subscribe();
        let gone = state.wait_for(|state| matches!(state, State::Gone(_)));
        match &*gone.await.unwrap() {
            State::Gone(words) => words.clone(),
            _ => unreachable!("it was waited for"),
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

impl Said {
    fn reply(&self, number: u64, reply: bool) {
        let waiting = self.waiting.lock().unwrap().remove(&number);
        // The caller may have stopped waiting.
        let _ = waiting.map(|waiting| waiting.send(reply));
    }

    fn listen(&self, answers: ChildStdout) {
        let mut last_words = None;
        for line in BufReader::new(answers).lines().map_while(Result::ok) {
            match serde_json::from_str(&line) {
                Ok(Answer::Started(api)) => drop(self.state.send_replace(State::Started(api))),
                Ok(Answer::Done(number)) => self.reply(number, true),
                Ok(Answer::Missed(number, is_missed)) => self.reply(number, is_missed),
                Ok(Answer::Ended(words)) => last_words = Some(words),
                Err(_) => last_words = Some(line),
            }
        }
        self.state.send_replace(State::Gone(last_words));
    }
}
