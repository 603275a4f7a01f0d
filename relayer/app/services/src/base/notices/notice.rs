//! One thing that a member should know or do, and the ways to word it.

use folkmoot_journal::Group;
use folkmoot_rules::{ProposalId, Seconds};
use folkmoot_words::say;

use crate::base::context::Context;

/// How long news that needs no answer is listed.
pub(crate) const RECENT: Seconds = Seconds::days(14);

/// Its texts are plain text in the reader's language.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Notice {
    pub kind: Kind,
    /// Stays the same for as long as the notice exists. It is stored once the notice is mailed, so a release that
    /// changes a key mails the notice again.
    pub key: String,
    /// The address of the reader's own group, even for a notice of a joint group. Shared resources belong to none.
    pub group: Option<String>,
    /// When it arose, in Unix seconds, if that is known.
    pub since: Option<u64>,
    /// The deadline, or the start of a booking or a meeting, in Unix seconds.
    pub until: Option<u64>,
    /// One line for mail and feeds. It never quotes a comment.
    pub headline: String,
    pub title: String,
    /// Short facts that the home page shows under the title.
    pub details: Vec<String>,
    /// The page on which the reader can deal with it.
    pub path: String,
    /// The label of a button that leads to that page.
    pub action: Option<String>,
    pub picture: Option<Picture>,
    pub badge: Option<Badge>,
    /// Set if its mail has a post's whole text.
    pub full_text: Option<FullText>,
    pub mail: InMail,
}

/// When and how a notice is mailed. The builders fill this in, so most notices needn't change it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InMail {
    pub delivery: Delivery,
    /// For a mail of its own. A locked phone shows it, so it must not have an amount or reveal a debt.
    pub subject: String,
    /// Replaces a headline that may have an amount, for a subscriber who hasn't chosen details.
    pub brief: Option<String>,
    /// More lines for a subscriber who has chosen details, such as the payee.
    pub facts: Vec<String>,
    /// A group's address, and the proposal that the notice names. Its effects precede those lines.
    pub proposal: Option<(String, ProposalId)>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Delivery {
    /// At once, even to a subscriber who has chosen only the daily to-do list.
    Always,
    AtOnce,
    InSummary,
    /// At most in the daily to-do list.
    Never,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Vote,
    /// Anything else that needs an answer.
    Task,
    /// A reply, a mention, or a comment on the reader's proposal.
    Comment,
    /// One of the reader's own bookings, which needs nothing from them.
    Booking,
    /// A meeting that hasn't begun.
    Meeting,
    /// Something that happened lately and needs no answer, such as a joint result.
    Update,
    /// A proposal has opened or ended. Only mail and feeds have it, because the home page lists the proposal itself.
    News,
    /// A vote or the reader's term ends soon. Only mail and feeds have it.
    Reminder,
    /// A meeting was cancelled. It is only mailed, and only to the members who were mailed about the meeting.
    Cancellation,
}

impl Kind {
    const fn usual_delivery(self) -> Delivery {
        match self {
            // A meeting's notice can be a legal requirement.
            Self::Meeting | Self::Cancellation => Delivery::Always,
            Self::Task | Self::Reminder => Delivery::AtOnce,
            Self::Comment | Self::Update | Self::News => Delivery::InSummary,
            // The news of a vote's opening is mailed instead, and a reminder follows before it closes.
            Self::Vote | Self::Booking => Delivery::Never,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Picture {
    /// The logo of the group with this address.
    Logo(String),
    /// The initials of the person with this name.
    Person(String),
    /// The initials of the group with this name.
    Group(String),
}

/// The label of a booking's status.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Badge {
    Confirmed(String),
    Pending(String),
}

/// Names a post whose whole text is mailed. The text is read only when the mail is sent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FullText {
    Announcement {
        group: String,
        id: i64,
    },
    Meeting {
        group: String,
        id: i64,
        /// The start of the keys of all notices about this meeting.
        key_prefix: String,
    },
}

impl Notice {
    /// Builds a notice that belongs to no group, and whose headline is its title.
    pub fn new(kind: Kind, key: String, title: String, path: String) -> Self {
        Self {
            kind,
            key,
            group: None,
            since: None,
            until: None,
            mail: InMail {
                delivery: kind.usual_delivery(),
                subject: title.clone(),
                brief: None,
                facts: Vec::new(),
                proposal: None,
            },
            headline: title.clone(),
            title,
            details: Vec::new(),
            path,
            action: None,
            picture: None,
            badge: None,
            full_text: None,
        }
    }

    /// Builds a task. `title` says what the reader should do, and is also the subject of its mail.
    pub fn task(cx: Context<'_>, group: &Group, key: String, title: String, path: String) -> Self {
        let name = cx.words.foreign(group.name());
        let headline = format!("{name}: {title}");
        Self {
            group: Some(group.address().to_owned()),
            title,
            details: vec![name],
            action: Some(say!(cx.words, "inbox-review")),
            picture: Some(Picture::Logo(group.address().to_owned())),
            ..Self::new(Kind::Task, key, headline, path)
        }
    }

    /// Builds a notice that needs no answer. `title` says what happened at the Unix time `at`.
    pub fn update(
        cx: Context<'_>,
        group: &Group,
        key: String,
        title: String,
        path: String,
        at: u64,
    ) -> Self {
        let mut notice = Self::task(cx, group, key, title, path);
        notice.set_kind(Kind::Update);
        notice.since = Some(at);
        notice.details.push(cx.words.day(at, cx.now()));
        notice.action = None;
        notice
    }

    /// Builds a task whose title is the message `need-<what>`. `about` names its subject, such as an amount, and `id`
    /// tells it from others that have the same `what` and `path`. If the title reveals a debt, add a neutral message
    /// `subject-<what>`.
    pub fn need(
        cx: Context<'_>,
        group: &Group,
        what: &str,
        id: &str,
        about: String,
        path: String,
    ) -> Self {
        let mut notice = Self::need_by(cx, group, what, &about, path, None);
        notice.key = format!("{}/{id}", notice.key);
        let name = cx.words.foreign(group.name());
        notice.mail.brief = Some(format!("{name}: {}", notice.title));
        notice.details.push(about);
        notice
    }

    /// Like [`Self::need`], but the deadline identifies the task, and only the headline has `about`.
    pub(crate) fn need_by(
        cx: Context<'_>,
        group: &Group,
        what: &str,
        about: &str,
        path: String,
        deadline: Option<u64>,
    ) -> Self {
        let words = cx.words;
        let key = format!("todo/{what}{path}/{}", deadline.unwrap_or(0));
        let title = words.term("need", what);
        let headline = say!(
            words,
            deadline.map_or("digest-line-open", |_| "digest-line"),
            group = words.foreign(group.name()),
            what = title.as_str(),
            about = about,
            at = deadline.map(|at| words.full_moment(at)).unwrap_or_default()
        );
        let notice = Self {
            headline,
            until: deadline,
            ..Self::task(cx, group, key, title, path)
        };
        if words.knows(&format!("subject-{what}")) {
            notice.urgent(words.term("subject", what))
        } else {
            notice
        }
    }

    /// Also gives the notice the usual delivery of that kind.
    pub(crate) const fn set_kind(&mut self, kind: Kind) {
        self.kind = kind;
        self.mail.delivery = kind.usual_delivery();
    }

    /// Mails a group's notice at once. `subject` follows the group's name.
    #[must_use]
    pub fn urgent(mut self, subject: String) -> Self {
        self.mail.delivery = Delivery::AtOnce;
        self.mail.subject = format!("{}: {subject}", self.group_name());
        self
    }

    /// Marks an update whose title may have an amount or a payee.
    #[must_use]
    pub(crate) fn about_money(mut self, cx: Context<'_>) -> Self {
        if self.kind == Kind::Update {
            self.mail.brief = Some(say!(cx.words, "mail-money-news", group = self.group_name()));
        }
        self
    }

    /// The builders put it first among the details.
    fn group_name(&self) -> &str {
        self.details.first().map_or("", String::as_str)
    }
}
