//! An SMTP server on loopback that records the mail it receives, and refuses what a test asks it to.

use std::io::{BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, mpsc};

/// Stands for the end of a message, where a [policy](Mailbox::apply) otherwise gets a command.
pub const END_OF_MESSAGE: &str = ".";
/// The replies with which two providers report a spent daily quota.
pub const GMAIL_QUOTA: &str = "550 5.4.5 Daily user sending limit exceeded.";
pub const MICROSOFT_QUOTA: &str =
    "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException";

type Policy = Box<dyn FnMut(&str) -> Option<&'static str> + Send>;

pub struct Mailbox {
    pub url: String,
    pub is_down: Arc<AtomicBool>,
    /// While this is set, the server doesn't acknowledge a mail. Once it is cleared, the server drops the connection.
    pub hangs: Arc<AtomicBool>,
    /// While this is set, the server doesn't acknowledge a mail. Once it is cleared, the server accepts the mail.
    pub is_slow: Arc<AtomicBool>,
    mails: mpsc::Receiver<String>,
    commands: mpsc::Receiver<String>,
    server: Arc<Server>,
}

struct Server {
    is_down: Arc<AtomicBool>,
    hangs: Arc<AtomicBool>,
    is_slow: Arc<AtomicBool>,
    mails: mpsc::Sender<String>,
    commands: mpsc::Sender<String>,
    policy: Mutex<Policy>,
    /// A connection ends when this changes.
    restarts: AtomicUsize,
}

impl Mailbox {
    pub fn open() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let (mail_sender, mails) = mpsc::channel();
        let (command_sender, commands) = mpsc::channel();
        let server = Arc::new(Server {
            is_down: Arc::default(),
            hangs: Arc::default(),
            is_slow: Arc::default(),
            mails: mail_sender,
            commands: command_sender,
            policy: Mutex::new(Box::new(|_| None)),
            restarts: AtomicUsize::new(0),
        });
        let mailbox = Self {
            url: format!("smtp://club:secret@{}", listener.local_addr().unwrap()),
            is_down: Arc::clone(&server.is_down),
            hangs: Arc::clone(&server.hangs),
            is_slow: Arc::clone(&server.is_slow),
            mails,
            commands,
            server: Arc::clone(&server),
        };
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let server = Arc::clone(&server);
                std::thread::spawn(move || server.serve(&stream));
            }
        });
        mailbox
    }

    pub fn port(&self) -> &str {
        self.url.rsplit(':').next().unwrap()
    }

    /// Ends open connections, and from now on lets `policy` refuse each command with a reply.
    pub fn apply(&self, policy: impl FnMut(&str) -> Option<&'static str> + Send + 'static) {
        *self.server.policy.lock().unwrap() = Box::new(policy);
        self.server.restarts.fetch_add(1, Ordering::SeqCst);
    }

    /// Refuses the commands that start with `command`.
    pub fn refuse(&self, command: &'static str, reply: &'static str) {
        self.apply(move |line| line.starts_with(command).then_some(reply));
    }

    pub fn refuse_nothing(&self) {
        self.apply(|_| None);
    }

    /// The commands of one kind since the last call. Those of other kinds are discarded.
    pub fn new_commands(&self, kind: &str) -> Vec<String> {
        let all = self.commands.try_iter();
        all.filter(|line| line.starts_with(kind)).collect()
    }

    /// Returns the mail received since the last call.
    pub fn new_mail(&self) -> Vec<String> {
        self.mails.try_iter().collect()
    }
}

impl Server {
    fn serve(&self, mut stream: &TcpStream) {
        let restarts = self.restarts.load(Ordering::SeqCst);
        let is_gone = || {
            self.is_down.load(Ordering::SeqCst) || self.restarts.load(Ordering::SeqCst) != restarts
        };
        if is_gone() {
            return;
        }
        let mut lines = BufReader::new(stream).lines().map_while(Result::ok);
        let mut say = |reply: &str| drop(stream.write_all(format!("{reply}\r\n").as_bytes()));
        say("220 here");
        while let Some(line) = lines.next().filter(|_| !is_gone()) {
            drop(self.commands.send(line.clone()));
            let reply = match self.refusal(&line) {
                Some(refusal) => refusal,
                None if line.starts_with("EHLO") => "250-here\r\n250 AUTH PLAIN",
                None if line.starts_with("AUTH") => "235 welcome",
                None if line == "DATA" => {
                    say("354 go on");
                    let mail = lines.by_ref().take_while(|line| line != END_OF_MESSAGE);
                    match self.receive(&mail.collect::<Vec<_>>().join("\n")) {
                        Some(reply) => reply,
                        None => return,
                    }
                }
                None => "250 done",
            };
            say(reply);
            if reply.starts_with("421") {
                return;
            }
        }
    }

    fn refusal(&self, line: &str) -> Option<&'static str> {
        (self.policy.lock().unwrap())(line)
    }

    /// Returns the reply to a message, or `None` to drop the connection.
    fn receive(&self, mail: &str) -> Option<&'static str> {
        if let Some(refusal) = self.refusal(END_OF_MESSAGE) {
            return Some(refusal);
        }
        let is_cut = self.hangs.load(Ordering::SeqCst);
        drop(self.mails.send(mail.replace("=\n", "")));
        while (is_cut && self.hangs.load(Ordering::SeqCst)) || self.is_slow.load(Ordering::SeqCst) {
            std::thread::sleep(std::time::Duration::from_millis(5));
        }
        (!is_cut).then_some("250 done")
    }
}
