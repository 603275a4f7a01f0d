//! Decides from a mail server's reply whether all mail must wait, one recipient's must, or a message is refused permanently.

use folkmoot_services::mail::Cause;
use lettre::transport::smtp::Error as SmtpError;

/// Enhanced status codes (RFC 3463 and RFC 7505) for a recipient who doesn't exist, has moved or is disabled.
const BAD_RECIPIENT_CODES: [&str; 6] = ["5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1"];
/// How servers word the same, if they send no such code.
const BAD_RECIPIENT_WORDS: [&str; 5] = [
    "no such user",
    "no such mailbox",
    "unknown user",
    "unknown recipient",
    "user unknown",
];
/// Exim and Postfix report a bad sender, or a refusal to relay, only in their reply to the recipient.
const BAD_SENDER_WORDS: [&str; 6] = [
    "sender",
    "verification failed",
    "relay not",
    "relay access",
    "relaying",
    "to relay",
];
/// How providers word a limit on the sender, where the code doesn't tell.
const LIMIT_WORDS: [&str; 6] = [
    "throttl",
    "rate limit",
    "ratelimit",
    "sending rate",
    "too many",
    "too much",
];

/// The most characters of a reply that are kept for the host and the log.
const MAX_DETAIL: usize = 300;

/// The steps of sending, in order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Step {
    Connect,
    Encrypt,
    Login,
    Sender,
    Recipient,
    Content,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Problem {
    /// Any other message would fail too.
    Server(Cause),
    /// This recipient's mail may be accepted later.
    Deferred,
    /// The recipient has non-ASCII characters before the `@`, and the server lacks SMTPUTF8 (RFC 6531).
    NeedsUtf8,
    /// This recipient's mail will never be accepted.
    Rejected,
}

#[derive(Debug, Clone)]
pub(crate) struct SendError {
    pub(crate) step: Step,
    pub(crate) problem: Problem,
    pub(crate) code: Option<u16>,
    /// Whether the reply permanently refuses the sender, or refuses to relay. That may still apply to only one recipient.
    pub(crate) blames_sender: bool,
    /// For the host and the log. It never has a member's address.
    pub(crate) detail: String,
    /// The whole reply. It may have the recipient's address, so only the sender of a test message sees it.
    pub(crate) reply: String,
}

impl SendError {
    /// An error that didn't come from the server.
    pub(crate) fn local(step: Step, problem: Problem, detail: &str) -> Self {
        Self {
            step,
            problem,
            code: None,
            blames_sender: false,
            detail: detail.to_owned(),
            reply: detail.to_owned(),
        }
    }

    /// Whether the server has refused one recipient's mail for a reason that won't pass by itself.
    pub(crate) fn is_permanent(&self) -> bool {
        self.code.is_some_and(|code| code >= 500)
    }

    /// Whether the server took the message's content, and then refused it permanently or never answered.
    pub(crate) fn is_about_content(&self) -> bool {
        let is_final = self.code.is_none() || self.is_permanent();
        self.step == Step::Content && is_final && !self.blames_sender
    }

    /// For `map_err`.
    pub(crate) fn at(step: Step) -> impl Fn(SmtpError) -> Self {
        move |error| {
            let whole = error.to_string();
            let text = whole.split_once(": ").map_or(&*whole, |(_, text)| text);
            let Some(code) = error.status().map(u16::from) else {
                return Self::local(step, without_reply(step, &error, text), text);
            };
            let reply = Reply::new(code, text);
            let whole_reply = format!("{code} {}", text.trim_end().trim_end_matches('.'));
            Self {
                step,
                problem: reply.problem(step),
                code: Some(code),
                blames_sender: reply.blames_sender(),
                detail: if step < Step::Recipient {
                    whole_reply.clone()
                } else {
                    without_addresses(&whole_reply)
                },
                reply: whole_reply,
            }
        }
    }
}

fn without_addresses(reply: &str) -> String {
    let words = reply
        .split_whitespace()
        .map(|word| if word.contains('@') { "…" } else { word });
    let text = words.collect::<Vec<_>>().join(" ");
    text.chars().take(MAX_DETAIL).collect()
}

fn without_reply(step: Step, error: &SmtpError, text: &str) -> Problem {
    // A failed handshake is reported as a network error.
    let is_tls = error.is_tls() || text.contains("certificate");
    match step {
        // This message may have made the server hang up. If the server is down, the next connection shows it.
        Step::Recipient | Step::Content => Problem::Deferred,
        Step::Login if error.is_client() => Problem::Server(Cause::Password),
        _ if is_tls || step == Step::Encrypt => Problem::Server(Cause::NoEncryption),
        _ => Problem::Server(Cause::Unreachable),
    }
}

struct Reply {
    code: u16,
    /// The enhanced status code, such as `5.4.5`, or nothing.
    status: String,
    /// In lower case, and without addresses, which can contain any word.
    text: String,
}

impl Reply {
    fn new(code: u16, text: &str) -> Self {
        let first = text.split_whitespace().next().unwrap_or_default();
        let is_status = first.split('.').all(|part| part.parse::<u16>().is_ok());
        let words = text.split_whitespace().filter(|word| !word.contains('@'));
        Self {
            code,
            status: if is_status { first } else { "" }.to_owned(),
            text: words.collect::<Vec<_>>().join(" ").to_lowercase(),
        }
    }

    fn problem(&self, step: Step) -> Problem {
        if let Some(cause) = self.cause(step) {
            return Problem::Server(cause);
        }
        // The host may be able to fix any other refusal, so the mail waits.
        if step == Step::Recipient && self.blames_recipient() {
            Problem::Rejected
        } else {
            Problem::Deferred
        }
    }

    fn blames_recipient(&self) -> bool {
        let has_code = BAD_RECIPIENT_CODES.contains(&self.status.as_str());
        let has_words = self.status.is_empty() && self.has_any(&BAD_RECIPIENT_WORDS);
        self.code >= 500 && (has_code || has_words) && !self.blames_sender()
    }

    fn blames_sender(&self) -> bool {
        self.code >= 500 && self.has_any(&BAD_SENDER_WORDS)
    }

    fn has_any(&self, words: &[&str]) -> bool {
        words.iter().any(|word| self.text.contains(word))
    }

    /// Returns `None` if the reply concerns only one message.
    fn cause(&self, step: Step) -> Option<Cause> {
        let is_temporary = self.code < 500;
        if self.is_daily_quota() {
            return Some(Cause::DailyQuota);
        }
        match step {
            // This code also closes the connection.
            _ if self.code == 421 => Some(Cause::Busy),
            Step::Connect | Step::Login if is_temporary => Some(Cause::Busy),
            Step::Connect => Some(Cause::Unreachable),
            Step::Encrypt => Some(Cause::NoEncryption),
            _ if self.code >= 530 && self.text.contains("starttls") => Some(Cause::NoEncryption),
            Step::Login => Some(Cause::Password),
            _ if (530..=538).contains(&self.code) => Some(Cause::Password),
            Step::Sender if is_temporary || self.is_rate_limit() => Some(Cause::RateLimit),
            Step::Sender => Some(Cause::Sender),
            Step::Recipient | Step::Content => self.is_rate_limit().then_some(Cause::RateLimit),
        }
    }

    /// Gmail answers `550 5.4.5`, Microsoft 365 `554 5.2.0`, and Amazon SES `454` with "Daily message quota exceeded".
    fn is_daily_quota(&self) -> bool {
        let has = |word: &str| self.text.contains(word);
        // Microsoft gives the same code to a bad recipient, and to a sender that the account may not use.
        let is_microsoft = self.code == 554
            && self.status == "5.2.0"
            && (has("quota") || !(has("recipient") || has("sendasdenied")));
        let is_worded = has("daily") && (has("quota") || has("limit")) && !self.is_about_mailbox();
        self.status == "5.4.5" || is_microsoft || is_worded
    }

    fn is_rate_limit(&self) -> bool {
        // Postfix also answers 454 when it won't relay to a recipient.
        let has_code = matches!(self.code, 432 | 454) && !self.text.contains("relay");
        let has_words = self.has_any(&LIMIT_WORDS);
        (has_code || has_words) && !self.is_about_mailbox()
    }

    /// Whether the status is in the class for the recipient's address, or for their mailbox.
    fn is_about_mailbox(&self) -> bool {
        matches!(self.status.split('.').nth(1), Some("1" | "2"))
    }
}
