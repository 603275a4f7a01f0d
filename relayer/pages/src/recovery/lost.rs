//! The page for a member who has lost their device. It asks for no name, so it reveals nobody's membership.

use askama::Template;
use folkmoot_api::msg::{ExecuteMsg, Initiator, Recovery};
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::{code, progress, reminder, short_code, successor};
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::{self, NewPasskey};
use crate::ui::{Form, Icon, Page};

pub(crate) const PATH: &str = crate::paths::RECOVER;
/// The name of the order with which a successor completes the handover that officers began.
pub(crate) const TAKE_OVER: &str = "submit-take-over";

#[derive(Template)]
#[template(path = "screens/recover.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// Creates the new passkey. `None` once the visitor is signed in.
    sign_in: Option<NewPasskey<'a>>,
    /// The recoveries that are under way for this passkey, each with the form that completes it once it can.
    recoveries: Vec<(String, Option<Form<'a>>)>,
    /// False while a recovery is running its course. A contested one can still be backed by guardians or the code.
    offers_ways: bool,
    /// The code for the guardians, once the visitor has asked for it.
    short_code: Option<String>,
    ask: Form<'a>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    if req.query_param("as") == "delegate" {
        return Box::pin(successor::show(req)).await;
    }
    let (mut page, ask) = (Page::named(req, "recover"), Form::new(req, "ask-guardians"));
    let wallet = req.wallet.as_ref().filter(|_| req.signed_in().is_some());
    let found = wallet.map_or_else(Vec::new, |wallet| recoveries_for(req, wallet.key()));
    let (mut recoveries, mut shown) = (Vec::new(), None);
    if let Some(wallet) = wallet {
        match req.form_value("form") {
            "find-code" => return code::prepare(req, wallet).await,
            "use-code" => page.attempt(code::submit(req).await),
            _ if ask.is_sent() => page.attempt(
                short_code::publish(req, wallet)
                    .await
                    .map(|()| Answer::redirect(PATH)),
            ),
            _ => {}
        }
        recoveries = under_way(&mut page, wallet, &found).await;
        let early = progress::before_start(req, wallet.key());
        recoveries.extend(early.into_iter().map(|status| (status, None)));
        recoveries.extend(progress::how_to_call_off(req, wallet.key()).map(|help| (help, None)));
        shown = short_code::find(req, &short_code(wallet)).await?;
    }
    page.screen(&Screen {
        req,
        sign_in: wallet
            .is_none()
            .then(|| NewPasskey::new(req, "create-new-passkey", PATH, None)),
        offers_ways: found.is_empty() || found.iter().any(|(.., one)| one.is_contested()),
        recoveries,
        short_code: shown.as_ref().map(short_code),
        ask,
    });
    page.finish()
}

/// Returns the recoveries, in every group, that would give this key a seat.
pub(super) fn recoveries_for<'a>(
    req: &'a RequestContext,
    key: &str,
) -> Vec<(&'a Group, SeatId, &'a Recovery)> {
    let mut all = Vec::new();
    for group in req.chain.groups.values() {
        let own = group.recoveries_for(key).into_iter();
        all.extend(own.map(|(seat, recovery)| (group.as_ref(), seat, recovery)));
    }
    all
}

pub(super) async fn under_way<'a>(
    page: &mut Page<'a>,
    wallet: &Wallet,
    found: &[(&Group, SeatId, &Recovery)],
) -> Vec<(String, Option<Form<'a>>)> {
    let (req, mut all) = (page.req, Vec::new());
    for &(group, seat, recovery) in found {
        let mut form = Form::about(
            req,
            "complete-recovery",
            format!("{}{seat}", group.address()),
        );
        let name = if recovery.initiator == Initiator::Officers {
            TAKE_OVER
        } else {
            "submit-complete-recovery"
        };
        form.relabel(req.t(name));
        let form = (recovery.from <= req.now() && !recovery.is_contested()).then_some(form);
        if form.as_ref().is_some_and(Form::is_sent) {
            let act = ExecuteMsg::CompleteRecovery { seat };
            page.attempt(match reminder::set(req, group).await {
                Ok(()) => {
                    signing::order(req, group, wallet, act, name.to_owned(), Vec::new()).await
                }
                Err(refusal) => Err(refusal),
            });
        }
        all.push((progress::for_new_key(req, group, recovery), form));
    }
    all
}

/// Whether a recovery is under way, or has been asked for, that would give the visitor's key a seat.
pub(crate) fn is_under_way(req: &RequestContext) -> bool {
    req.signed_in().is_some_and(|key| {
        !recoveries_for(req, key).is_empty() || !progress::before_start(req, key).is_empty()
    })
}
