//! Lets a command send its test message through the running site, so that the site's health check shows the outcome.
//!
//! The command and the site exchange files in the home folder, which only the host can write. The process that deletes
//! the request sends the message, so it is sent only once.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_mail::public_address;
use folkmoot_runtime::Site;
use folkmoot_words::Words;
use serde::{Deserialize, Serialize};
use tracing::warn;

use crate::home::write_private;
use crate::{SiteError, SiteHome};

const REQUEST_FILE: &str = "test-mail.json";
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// Polls after which the command withdraws its request. A site of an earlier release never takes it.
const POLLS_UNTIL_TAKEN: u32 = 200;
/// Polls after which the command gives up on the answer. A mail server may take minutes.
const POLLS_UNTIL_ANSWERED: u32 = 6_000;

#[derive(Serialize, Deserialize)]
pub(crate) struct Request {
    id: u64,
    to: String,
}

#[derive(Serialize, Deserialize)]
enum Answer {
    Sent,
    Refused(String),
    NotTried,
}

impl Request {
    /// Reads and deletes a command's request, if there is one.
    pub(crate) fn take(home: &SiteHome) -> Option<Self> {
        let path = home.path(REQUEST_FILE);
        let json = std::fs::read(&path).ok()?;
        std::fs::remove_file(&path).ok()?;
        serde_json::from_slice(&json).ok()
    }

    pub(crate) async fn answer(self, home: SiteHome, site: Option<Arc<Site>>) {
        let answer = match site {
            Some(site) if site.outbox.is_enabled() && public_address(&self.to).is_some() => {
                let sent = site.send_test_mail(&Words::default(), &self.to).await;
                sent.map_or_else(Answer::Refused, |()| Answer::Sent)
            }
            _ => Answer::NotTried,
        };
        if let Err(error) = write_json(&home, &self.answer_file(), &answer) {
            warn!(%error, "can't report the outcome of a test message");
        }
    }

    fn answer_file(&self) -> String {
        format!("test-mail-{}.json", self.id)
    }

    fn take_answer(&self, home: &SiteHome) -> Option<Answer> {
        let path = home.path(&self.answer_file());
        let json = std::fs::read(&path).ok()?;
        // A file that stays behind does no harm.
        drop(std::fs::remove_file(&path));
        serde_json::from_slice(&json).ok()
    }
}

fn write_json(home: &SiteHome, name: &str, value: &impl Serialize) -> Result<(), SiteError> {
    let path = home.path(name);
    let json = serde_json::to_vec(value).map_err(SiteError::file(&path))?;
    write_private(&path, &json)
}

/// Has the running site send a test message. An error is a sentence for the host.
///
/// Returns `None` if no site has tried to send it. The caller may then send the message itself.
pub async fn test_through_site(home: &SiteHome, to: &str) -> Option<Result<(), String>> {
    home.running()?;
    let request = Request {
        id: rand::random(),
        to: to.to_owned(),
    };
    write_json(home, REQUEST_FILE, &request).ok()?;
    for poll in 1..=POLLS_UNTIL_ANSWERED {
        tokio::time::sleep(POLL_INTERVAL).await;
        let has_stopped = home.running().is_none();
        match request.take_answer(home) {
            Some(Answer::Sent) => return Some(Ok(())),
            Some(Answer::Refused(problem)) => return Some(Err(problem)),
            Some(Answer::NotTried) => return None,
            None => {}
        }
        let withdraws = has_stopped || poll == POLLS_UNTIL_TAKEN;
        if withdraws && std::fs::remove_file(home.path(REQUEST_FILE)).is_ok() {
            return None;
        }
        if has_stopped {
            break;
        }
    }
    let problem =
        "the site hasn't reported whether the message was sent: read its log, and try again";
    Some(Err(problem.to_owned()))
}
