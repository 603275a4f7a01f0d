//! The view models of the sign screen and the receipt screen, which signed messages and transactions share.

use askama::Template;

use super::crossing::Crossing;
use super::own_vote::OwnVote;
use crate::describe::effects::Effects;
use crate::describe::preview::Preview;
use crate::request::RequestContext;
use crate::ui::{
    Alert, Avatar, Buttons, Facts, Figure, Form, Icon, Link, Live, Page, Text, WalletButtons,
};

/// Shows what a member is about to sign, with the buttons that sign it.
#[derive(Template)]
#[template(path = "screens/sign.html")]
pub(crate) struct SignScreen<'v> {
    pub(crate) req: &'v RequestContext,
    pub(crate) summary: Summary<'v>,
    /// Says how many signatures are still needed, for a seat that takes several.
    pub(crate) missing: Option<String>,
    /// `None` once the request has all its signatures, and only has to be sent again.
    pub(crate) buttons: Option<WalletButtons>,
    /// The form that the buttons fill in, or the one that sends the signatures again.
    pub(crate) form: Option<Form<'v>>,
    /// Links that open this page in a wallet app.
    pub(crate) apps: Buttons,
    pub(crate) manual: Option<Manual<'v>>,
    /// Reopens the form that led here.
    pub(crate) change: Option<Form<'v>>,
}

/// The ways to sign without the buttons. They show hashes and addresses, so they are folded away.
pub(crate) struct Manual<'v> {
    /// Starts a sign-in again with another wallet.
    pub(crate) restart: Option<Link>,
    /// This page's address for another device, and its QR code.
    pub(crate) elsewhere: Option<(Text, Option<Figure>)>,
    pub(crate) instructions: String,
    /// The exact text to sign.
    pub(crate) text: String,
    pub(crate) form: Form<'v>,
}

/// The effect of a signature, in a member's words.
#[derive(Default)]
pub(crate) struct Summary<'v> {
    pub(crate) heading: String,
    pub(crate) group: Option<(Avatar, String)>,
    /// The proposal's title, or the action's name.
    pub(crate) subject: Option<String>,
    /// The chosen answer of a vote.
    pub(crate) choice: Option<String>,
    /// Help for this kind of action.
    pub(crate) about: Option<String>,
    pub(crate) facts: Facts,
    pub(crate) effects: Option<Effects<'v>>,
    pub(crate) preview: Option<Preview<'v>>,
    pub(crate) own_vote: Option<OwnVote<'v>>,
    /// What would go wrong if the proposal passed today.
    pub(crate) warnings: Vec<String>,
    /// Small print under the buttons.
    pub(crate) note: String,
}

/// How far a signed message has come.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum State {
    Received,
    Counted,
    Refused,
}

/// The content of a receipt, all of which changes with its state.
#[derive(Template)]
#[template(path = "screens/receipt.html")]
pub(crate) struct ReceiptScreen<'v> {
    pub(crate) req: &'v RequestContext,
    pub(crate) state: State,
    pub(crate) is_vote: bool,
    /// Replaces the usual heading for the state.
    pub(crate) heading: Option<String>,
    /// One sentence on what was signed.
    pub(crate) summary: Option<String>,
    /// The reason for a refusal.
    pub(crate) problem: Option<Alert>,
    /// Leads back to the form after a refusal.
    pub(crate) change: Option<Form<'v>>,
    /// The first is the primary button.
    pub(crate) links: Vec<Link>,
    /// The URL of the signed receipt, if the site issues them.
    pub(crate) download: Option<String>,
    /// Names the block that has the message.
    pub(crate) recorded: Option<String>,
    pub(crate) facts: Facts,
}

#[derive(Template)]
#[template(source = "{{ self.0 }}", ext = "html")]
struct LiveScreen(Live);

impl Summary<'_> {
    pub(crate) fn in_group(req: &RequestContext, address: &str, heading: &str) -> Self {
        let group = req.model.group(address);
        Self {
            heading: req.t(heading),
            group: group.map(|group| (req.group_avatar(group), req.words.foreign(group.name()))),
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

    pub(crate) fn show_on(&self, page: &mut Page<'_>) {
        self.show(page, self.state == State::Received);
    }

    /// Like [`Self::show_on`], for a proposal that this site has passed on to another.
    pub(crate) fn show_crossing(mut self, page: &mut Page<'_>, crossing: Crossing) {
        let is_pending = matches!(crossing, Crossing::OnItsWay(_));
        match crossing {
            Crossing::OnItsWay(sentence) => self.summary = Some(sentence),
            Crossing::Opened(link) => self.links.insert(0, link),
            Crossing::Refused(sentence, link) => {
                self.summary = Some(sentence);
                self.links.insert(0, link);
            }
        }
        self.show(page, is_pending);
    }

    fn show(&self, page: &mut Page<'_>, is_pending: bool) {
        let every = is_pending.then_some(Self::POLL_SECONDS);
        let live = page.live_region(every, self);
        page.screen(&LiveScreen(live.with_state(self.state.as_str())));
    }

    fn heading(&self) -> String {
        let topic = if self.is_vote { "voted" } else { "acted" };
        let usual = || self.req.words.term(topic, self.state.as_str());
        self.heading.clone().unwrap_or_else(usual)
    }
}
