//! The components that screens are made of. Each has a template in `templates/components/`, and a debug build shows them
//! all at `/components`.

use std::fmt;

use askama::Template;
use askama::filters::HtmlSafe;

/// The number of avatar colours in the stylesheet.
const COLOURS: usize = 6;

/// A decorative icon, which screen readers skip.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Icon {
    Alert,
    Bell,
    Calendar,
    Check,
    Clock,
    Comment,
    Device,
    Document,
    Eye,
    Help,
    Home,
    Inbox,
    Joint,
    Key,
    Language,
    Lock,
    Members,
    Money,
    Package,
    Person,
    Play,
    Plus,
    Rules,
    Search,
    Vote,
}

#[derive(Template)]
#[template(path = "components/icon.html")]
struct Drawing(Icon);

impl fmt::Display for Icon {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Drawing(*self).fmt(f)
    }
}

/// A link's label and target.
#[derive(Debug, Clone)]
pub(crate) struct Link {
    pub(crate) label: String,
    pub(crate) href: String,
}

/// A logo, or else initials on a colour that follows from the name. Screen readers skip it, so show the name next to it.
#[derive(Debug, Clone, Template)]
#[template(path = "components/avatar.html")]
pub struct Avatar {
    pub initials: String,
    colour: usize,
    is_group: bool,
    is_large: bool,
    logo: Option<i64>,
}

impl Avatar {
    pub fn person(name: &str) -> Self {
        let words = name.split_whitespace();
        let initials = words.filter_map(|word| word.chars().find(|one| one.is_alphanumeric()));
        Self {
            initials: initials.take(2).flat_map(char::to_uppercase).collect(),
            colour: name.bytes().map(usize::from).sum::<usize>() % COLOURS,
            is_group: false,
            is_large: false,
            logo: None,
        }
    }

    pub(crate) fn group(name: &str) -> Self {
        Self {
            is_group: true,
            ..Self::person(name)
        }
    }

    pub(super) fn with_logo(self, logo: Option<i64>) -> Self {
        Self { logo, ..self }
    }

    pub(crate) fn large(self) -> Self {
        Self {
            is_large: true,
            ..self
        }
    }
}

/// The colour of a [`Chip`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tone {
    Neutral,
    Good,
    Warn,
    Bad,
    Info,
}

impl Tone {
    pub(super) fn class(self) -> &'static str {
        match self {
            Self::Neutral => "pill",
            Self::Good => "pill good",
            Self::Warn => "pill warn",
            Self::Bad => "pill bad",
            Self::Info => "pill info",
        }
    }
}

/// A short status label. Its first letter is shown as a capital.
#[derive(Debug, Clone, Template)]
#[template(path = "components/chip.html")]
pub(crate) struct Chip {
    text: String,
    tone: Tone,
    icon: Option<Icon>,
}

impl Chip {
    pub(crate) fn new(text: String, tone: Tone) -> Self {
        Self {
            text,
            tone,
            icon: None,
        }
    }

    pub(crate) const fn tone(&self) -> Tone {
        self.tone
    }

    pub(crate) fn with_icon(self, icon: Icon) -> Self {
        Self {
            icon: Some(icon),
            ..self
        }
    }
}

/// A bar of coloured parts with an optional pass mark. Screen readers skip it, so give the figures in words too.
#[derive(Debug, Clone, Template)]
#[template(path = "components/bar.html")]
pub struct Bar {
    /// The CSS class, start and width of each part, in percent.
    pub parts: Vec<(&'static str, f64, f64)>,
    pub mark: Option<f64>,
}

impl Bar {
    /// Takes each part's CSS class (`yes`, `no` or `abstain`) and its size out of `whole`.
    pub fn new(parts: &[(&'static str, u128)], whole: u128) -> Self {
        let mut end = 0.0;
        let parts = parts.iter().filter(|(_, size)| *size > 0);
        let parts = parts.map(|(class, size)| {
            let (start, width) = (end, percent(*size, whole).min(100.0 - end));
            end += width;
            (*class, start, width)
        });
        Self {
            parts: parts.collect(),
            mark: None,
        }
    }

    pub fn with_mark(self, part: u128, whole: u128) -> Self {
        Self {
            mark: Some(percent(part, whole)),
            ..self
        }
    }
}

fn percent(part: u128, whole: u128) -> f64 {
    (100.0 * part as f64 / whole.max(1) as f64).min(100.0)
}

/// One row in a list of proposals or other things to do.
#[derive(Debug, Clone, Template)]
#[template(path = "components/proposal_card.html")]
pub(crate) struct ProposalCard {
    pub(crate) avatar: Option<Avatar>,
    pub(crate) title: Link,
    /// Short facts, shown on one line under the title.
    pub(crate) details: Vec<String>,
    pub(crate) bar: Option<Bar>,
    pub(crate) chip: Option<Chip>,
    /// The label of a button that leads where the title does.
    pub(crate) action: Option<String>,
}

impl ProposalCard {
    pub(crate) fn new(title: Link) -> Self {
        Self {
            avatar: None,
            title,
            details: Vec::new(),
            bar: None,
            chip: None,
            action: None,
        }
    }
}

/// How far a [`Timeline`] has come at one of its steps.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Progress {
    Done,
    Now,
    Later,
    /// The step that ended the process early.
    Stopped,
    /// A step that can no longer happen.
    Never,
}

impl Progress {
    pub(crate) const fn class(self) -> &'static str {
        match self {
            Self::Done => "done",
            Self::Now => "now",
            Self::Later => "later",
            Self::Stopped => "stopped",
            Self::Never => "never",
        }
    }
}

/// A vertical list of steps, each with its progress, label and detail.
#[derive(Debug, Clone, Default, Template)]
#[template(path = "components/timeline.html")]
pub(crate) struct Timeline(pub(crate) Vec<(Progress, String, String)>);

/// Stands in for an empty list, and offers a next step.
#[derive(Debug, Clone, Template)]
#[template(path = "components/empty_state.html")]
pub(crate) struct EmptyState {
    pub(crate) icon: Icon,
    pub(crate) text: String,
    pub(crate) action: Option<Link>,
}

/// The element in which `assets/wallets.js` renders a button for each wallet.
#[derive(Template)]
#[template(path = "components/wallet_buttons.html")]
pub(crate) struct WalletButtons {
    pub(crate) note: Option<String>,
    /// The script's configuration, as JSON.
    pub(crate) setup: String,
}

/// A choice of one member, as radio buttons with avatars. `assets/picker.js` adds a search box to a long list.
#[derive(Template)]
#[template(path = "components/person_picker.html")]
pub(crate) struct PersonPicker<'a> {
    /// The name of the form field.
    pub(crate) name: &'a str,
    /// Each member's form value and name.
    pub(crate) people: &'a [(String, String)],
    pub(crate) chosen: &'a str,
    pub(crate) search_label: String,
}

/// The matches of a search among a large group's members, which follow the search box.
#[derive(Template)]
#[template(path = "components/member_search.html")]
pub(crate) struct MemberSearch {
    /// The content of the search box.
    pub(super) text: String,
    pub(super) status: String,
    pub(super) options: Vec<MemberOption>,
    /// The label of the button that searches without a script. Only a choice of several members has one, because
    /// sending any other form searches too.
    pub(super) button: Option<String>,
}

pub(super) struct MemberOption {
    /// The name under which the option is posted.
    pub(super) field: String,
    pub(super) value: String,
    pub(super) label: String,
    pub(super) is_checked: bool,
}

impl MemberSearch {
    /// Lists the names of the chosen members, if there are any.
    pub(super) fn chosen(&self) -> Option<String> {
        let chosen = self.options.iter().filter(|option| option.is_checked);
        let names: Vec<_> = chosen.map(|option| option.label.as_str()).collect();
        (!names.is_empty()).then(|| names.join(", "))
    }
}

impl HtmlSafe for MemberSearch {}
impl HtmlSafe for WalletButtons {}
impl HtmlSafe for PersonPicker<'_> {}
impl HtmlSafe for Icon {}
impl HtmlSafe for Avatar {}
impl HtmlSafe for Chip {}
impl HtmlSafe for Bar {}
impl HtmlSafe for ProposalCard {}
impl HtmlSafe for Timeline {}
impl HtmlSafe for EmptyState {}
