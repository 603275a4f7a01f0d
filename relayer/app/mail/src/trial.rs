//! Tries settings over a connection of their own, before they are saved or from a command.

use folkmoot_services::mail::Cause;
use folkmoot_words::{Words, say};

use crate::config::Mail;
use crate::letter::Letter;
use crate::replies::{Problem, SendError};
use crate::smtp::Client;

impl Mail {
    /// Logs in and names the sender, without sending anything. Blocks until the server has answered.
    ///
    /// # Errors
    /// A sentence that describes the problem.
    pub fn try_out(&self, words: &Words, origin: &str) -> Result<(), String> {
        self.trial(origin).map_err(|error| explain(words, &error))
    }

    /// Sends a test message. Blocks until the server has answered.
    ///
    /// # Errors
    /// A sentence that describes the problem.
    pub fn send_test(&self, words: &Words, origin: &str, to: &str) -> Result<(), String> {
        let encoded = Letter::test(words, origin, to).encode(&self.from);
        let (to, message) = encoded.ok_or_else(|| say!(words, "fault-mail"))?;
        let mut client = Client::new(self.clone(), origin);
        let sent = client.send(&to, &message);
        client.close();
        sent.map_err(|error| explain(words, &error))
    }

    fn trial(&self, origin: &str) -> Result<(), SendError> {
        let mut client = Client::new(self.clone(), origin);
        let checked = client.check_with_recipient();
        client.close();
        match checked.as_ref().map_err(|error| error.problem) {
            // The settings are right, and the outbox will wait.
            Err(Problem::Server(Cause::RateLimit | Cause::DailyQuota)) => Ok(()),
            _ => checked,
        }
    }
}

/// Like [`Mail::try_out`], but the error also has its cause.
pub fn diagnose(mail: &Mail, words: &Words, origin: &str) -> Result<(), (Option<Cause>, String)> {
    mail.trial(origin)
        .map_err(|error| (cause_of(&error), explain(words, &error)))
}

const fn cause_of(error: &SendError) -> Option<Cause> {
    match error.problem {
        Problem::Server(cause) => Some(cause),
        Problem::Deferred | Problem::NeedsUtf8 | Problem::Rejected => None,
    }
}

fn explain(words: &Words, error: &SendError) -> String {
    with_detail(words, cause_of(error), &error.reply)
}

/// Without a cause, the server refused just one message.
pub fn with_detail(words: &Words, cause: Option<Cause>, detail: &str) -> String {
    let sentence = match cause {
        Some(cause) => cause.sentence(words),
        None => say!(words, "outbox-message-refused"),
    };
    let detail = say!(words, "outbox-detail", detail = words.foreign(detail));
    format!("{sentence} {detail}")
}
