//! One message, before it has a sender.

use std::sync::Arc;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use folkmoot_services::discussion::files::Download;
use folkmoot_services::discussion::logos;
use folkmoot_services::secret::random_token;
use folkmoot_words::{Words, say};
use lettre::message::header::{ContentTransferEncoding, ContentType, HeaderName, HeaderValue};
use lettre::message::{Attachment, Body, Mailbox, MultiPart, SinglePart};
use lettre::{Address, Message};

use crate::address::public_address;

/// A plain-text message to one recipient.
pub struct Letter {
    pub(crate) to: String,
    /// The start of the Message-ID.
    pub(crate) id: String,
    subject: String,
    body: String,
    unsubscribe_url: Option<String>,
    reply_to: Option<String>,
    enclosure: Option<Enclosure>,
}

/// The one attachment of a message. All of its recipients share a file's content.
#[derive(Clone)]
pub(crate) enum Enclosure {
    /// An event in iCalendar format.
    Calendar(String),
    File(Arc<Download>),
}

impl Enclosure {
    fn encode(&self) -> Option<SinglePart> {
        match self {
            Self::Calendar(event) => {
                let kind =
                    ContentType::parse("text/calendar; charset=utf-8; method=PUBLISH").ok()?;
                Some(Attachment::new("meeting.ics".to_owned()).body(event.clone(), kind))
            }
            Self::File(file) => {
                let kind = ContentType::parse(media_type(&file.content)).ok()?;
                // Any other encoding could change a text file's line endings.
                let encoding = ContentTransferEncoding::Base64;
                let content = Body::new_with_encoding(file.content.clone(), encoding).ok()?;
                Some(Attachment::new(file.name.clone()).body(content, kind))
            }
        }
    }
}

fn media_type(content: &[u8]) -> &'static str {
    if content.starts_with(b"%PDF-") {
        "application/pdf"
    } else {
        logos::media_type(content).unwrap_or("application/octet-stream")
    }
}

impl Letter {
    pub fn new(to: &str, subject: String, body: String) -> Self {
        Self {
            to: to.to_owned(),
            id: random_token(),
            subject,
            body,
            unsubscribe_url: None,
            reply_to: None,
            enclosure: None,
        }
    }

    /// The message with which a host checks the settings.
    pub fn test(words: &Words, origin: &str, to: &str) -> Self {
        let body = format!("{}\n{origin}\n", say!(words, "mail-test-body"));
        Self::new(to, say!(words, "mail-test-subject"), body)
    }

    /// Every attempt at one message should have the same ID, so that mail clients can detect duplicates.
    pub fn with_id(mut self, id: &str) -> Self {
        id.clone_into(&mut self.id);
        self
    }

    /// Adds the headers for unsubscribing in one click (RFC 8058).
    pub(crate) fn with_unsubscribe_url(mut self, url: String) -> Self {
        self.unsubscribe_url = Some(url);
        self
    }

    /// Like [`Self::with_unsubscribe_url`], and ends the text with `label` and a link to the page that stops the mail.
    pub(crate) fn with_link_to_stop(mut self, label: &str, url: String) -> Self {
        self.body = format!("{}\n\n{label}\n{url}/stop\n", self.body);
        self.with_unsubscribe_url(url)
    }

    pub(crate) fn with_reply_to(mut self, address: Option<String>) -> Self {
        self.reply_to = address;
        self
    }

    pub(crate) fn with_enclosure(mut self, enclosure: Option<Enclosure>) -> Self {
        self.enclosure = enclosure;
        self
    }

    /// Returns the recipient and the message, or `None` if the site may not send to that address.
    pub(crate) fn encode(&self, from: &Mailbox) -> Option<(Address, Vec<u8>)> {
        let to = public_address(&self.to)?;
        let header = |name, value| HeaderValue::new(HeaderName::new_from_ascii_str(name), value);
        let mut message = Message::builder()
            .raw_header(subject_header(&self.subject))
            // Holds back automatic replies (RFC 3834).
            .raw_header(header("Auto-Submitted", "auto-generated".to_owned()));
        if let Some(address) = self.reply_to.as_deref().and_then(public_address) {
            message = message.reply_to(address.into());
        }
        if let Some(url) = &self.unsubscribe_url {
            let one_click = "List-Unsubscribe=One-Click".to_owned();
            message = message
                .raw_header(header("List-Unsubscribe", format!("<{url}>")))
                .raw_header(header("List-Unsubscribe-Post", one_click));
        }
        let message = message
            .message_id(Some(format!("<{}@{}>", self.id, from.email.domain())))
            .from(from.clone())
            .to(to.clone().into());
        let text = SinglePart::plain(self.body.clone());
        let message = match &self.enclosure {
            Some(enclosure) => {
                let file = enclosure.encode()?;
                message.multipart(MultiPart::mixed().singlepart(text).singlepart(file))
            }
            None => message.singlepart(text),
        };
        Some((to, message.ok()?.formatted()))
    }
}

/// The library leaves ASCII as it is, but a mail program would decode a title such as `=?utf-8?q?Hi?=`.
pub fn subject_header(subject: &str) -> HeaderValue {
    /// Keeps a line within the 76 characters of RFC 2047.
    const CHARACTERS_A_LINE: usize = 9;
    let name = HeaderName::new_from_ascii_str("Subject");
    if !subject.contains("=?") {
        return HeaderValue::new(name, subject.to_owned());
    }
    let characters: Vec<_> = subject.chars().collect();
    let lines = characters.chunks(CHARACTERS_A_LINE).map(|part| {
        format!(
            "=?utf-8?b?{}?=",
            BASE64_STANDARD.encode(String::from_iter(part))
        )
    });
    HeaderValue::dangerous_new_pre_encoded(
        name,
        subject.to_owned(),
        lines.collect::<Vec<_>>().join("\r\n "),
    )
}
