//! The page on which a co-op's next delegate creates her passkey, gets its short code, and takes over.

use askama::Template;
use folkmoot_words::say;

use super::{lost, progress, short_code};
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::NewPasskey;
use crate::ui::{Form, Icon, Page, Text};

pub(crate) const PATH: &str = "/recover?as=delegate";

#[derive(Template)]
#[template(path = "screens/successor.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// Creates the passkey. `None` once the visitor is signed in.
    sign_in: Option<NewPasskey<'a>>,
    /// The federations in which the visitor has taken over.
    taken_over: Vec<Text>,
    /// The handovers that officers have begun, each with the form that completes it once it can.
    pending: Vec<(String, Option<Form<'a>>)>,
    short_code: Option<String>,
    ask: Form<'a>,
}

pub(super) async fn show(req: &RequestContext) -> Reply {
    let (mut page, ask) = (
        Page::named(req, "successor"),
        Form::new(req, "ask-guardians"),
    );
    let wallet = req.wallet.as_ref().filter(|_| req.signed_in().is_some());
    let (mut pending, mut shown) = (Vec::new(), None);
    if let Some(wallet) = wallet {
        if ask.is_sent() {
            let published = short_code::publish(req, wallet).await;
            page.attempt(published.map(|()| Answer::redirect(PATH)));
        }
        let found = lost::recoveries_for(req, wallet.key());
        pending = lost::under_way(&mut page, wallet, &found).await;
        let early = progress::before_start(req, wallet.key());
        pending.extend(early.into_iter().map(|status| (status, None)));
        shown = short_code::find(req, &short_code(wallet)).await?;
    }
    page.screen(&Screen {
        req,
        sign_in: wallet
            .is_none()
            .then(|| NewPasskey::new(req, "create-new-passkey", PATH, None)),
        taken_over: taken_over(req),
        pending,
        short_code: shown.as_ref().map(short_code),
        ask,
    });
    page.finish()
}

fn taken_over(req: &RequestContext) -> Vec<Text> {
    let mut all = Vec::new();
    for group in req.model.groups.values() {
        if let Some(own) = req.seat_in(group)
            && group
                .seat_handovers()
                .iter()
                .any(|one| one.seat == own.seat)
        {
            let (coop, name) = (
                req.member_name(group, own.seat),
                req.words.foreign(group.name()),
            );
            let label = say!(req.words, "successor-done", coop = coop, group = name);
            all.push(Text::link(
                label,
                paths::below(group.address(), "federation"),
            ));
        }
    }
    all
}
