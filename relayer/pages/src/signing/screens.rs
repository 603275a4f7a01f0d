//! The view models of the sign screen and the receipt screen, which signed messages and transactions share.

use askama::Template;

use crate::request::RequestContext;
use crate::ui::{Avatar, Blocks, Form, Icon, Link, Live, Page};

/// Shows what a member is about to sign, with the buttons that sign it.
#[derive(Template)]
#[template(path = "screens/sign.html")]
pub(super) struct SignScreen<'v> {
    pub(super) req: &'v RequestContext,
    pub(super) summary: Summary<'v>,
    pub(super) buttons: Blocks<'v>,
    /// The exact text, and everything else that has a hash or an address in it.
    pub(super) other_ways: Blocks<'v>,
    /// Whether the form among the other ways has an error to show.
    pub(super) is_unfolded: bool,
    /// Reopens the form that led here.
    pub(super) change: Option<Form<'v>>,
}

/// What a signature would do, in a member's words.
#[derive(Default)]
pub(super) struct Summary<'v> {
    pub(super) heading: String,
    pub(super) group: Option<(Avatar, String)>,
    /// The proposal's title, or the action's name.
    pub(super) subject: Option<String>,
    /// The chosen answer of a vote.
    pub(super) choice: Option<String>,
    pub(super) details: Blocks<'v>,
    /// Small print under the buttons.
    pub(super) note: String,
}

/// How far a signed message has come.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    Received,
    Counted,
    Refused,
}

/// The content of a receipt, all of which changes with its state.
#[derive(Template)]
#[template(path = "screens/receipt.html")]
pub(super) struct ReceiptScreen<'v> {
    pub(super) req: &'v RequestContext,
    pub(super) state: State,
    pub(super) is_vote: bool,
    /// One sentence on what was signed.
    pub(super) summary: Option<String>,
    /// The reason for a refusal, and the way back to the form.
    pub(super) problem: Blocks<'v>,
    /// The first is the primary button.
    pub(super) links: Vec<Link>,
    /// The URL of the signed receipt, if the site issues them.
    pub(super) download: Option<String>,
    pub(super) verify: Blocks<'v>,
}

#[derive(Template)]
#[template(source = "{{ self.0 }}", ext = "html")]
struct LiveScreen(Live);

impl Summary<'_> {
    pub(super) fn in_group(req: &RequestContext, address: &str, heading: &str) -> Self {
        let name = req.model.group(address).map(|group| group.name());
        Self {
            heading: req.t(heading),
            group: name.map(|name| (Avatar::group(name), req.words.foreign(name))),
            ..Self::default()
        }
    }
}

impl State {
    /// The value of `data-state`, which scripts read.
    fn as_str(self) -> &'static str {
        match self {
            Self::Received => "received",
            Self::Counted => "counted",
            Self::Refused => "refused",
        }
    }

    fn icon(self) -> Icon {
        match self {
            Self::Received => Icon::Clock,
            Self::Counted => Icon::Check,
            Self::Refused => Icon::Alert,
        }
    }
}

impl ReceiptScreen<'_> {
    /// The polling interval while the message is pending.
    const POLL_SECONDS: u32 = 2;

    pub(super) fn show_on(&self, page: &mut Page<'_>) {
        let every = (self.state == State::Received).then_some(Self::POLL_SECONDS);
        let live = page.live_region(every, self);
        page.screen(&LiveScreen(live.with_state(self.state.as_str())));
    }

    fn heading(&self) -> String {
        let topic = if self.is_vote { "voted" } else { "acted" };
        self.req.words.term(topic, self.state.as_str())
    }
}
