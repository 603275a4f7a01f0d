//! The forms for a contribution and a stake.
//!
//! Only a Cosmos account holds coins. A member who signs in with anything else names the account that pays, and that
//! account gets no say in the group.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use serde_json::json;

use crate::request::{Reply, RequestContext};
use crate::signing;
use crate::ui::{Form, FormScreen, Page, Text};

pub(crate) async fn show(req: &RequestContext, group: &Group, kind: &str) -> Reply {
    let name = req.words.term("act", kind);
    let (mut page, mut form) = (Page::new(req, name.clone()), Form::new(req, "review"));
    let own_account = match &req.wallet {
        Some(Wallet::Cosmos(address)) => Some(address.clone()),
        _ => None,
    };
    let (has_account, mut facts) = (own_account.is_some(), vec![("what", Text::from(name))]);
    let (message, intro) = match (kind, req.seat_in(group)) {
        ("contribute", _) if has_account => (ExecuteMsg::Contribute {}, Vec::new()),
        ("contribute", _) => (ExecuteMsg::Contribute {}, vec![req.say("pay-in-dues")]),
        _ if has_account => (ExecuteMsg::Stake {}, vec![req.say("about-stake")]),
        (_, Some(own)) => {
            facts.push(("member", req.member_name(group, own.seat).into()));
            let payout = req.action_link(group, "pay-out", &[]);
            let intro = vec![req.say("about-stake"), req.say("pay-in-payout"), payout];
            (ExecuteMsg::StakeFor { seat: own.seat }, intro)
        }
        (_, None) => {
            signing::ask_for_wallet(&mut page);
            return page.finish();
        }
    };
    let payer = own_account.or_else(|| form.address("paying-account", std::iter::empty()));
    let coin = form.coin(group);
    if let Some((payer, coin)) = form.submitted(payer.zip(coin)) {
        facts.push(("amount", req.words.money(&coin).into()));
        facts.extend((!has_account).then(|| ("payer", Text::code(&payer))));
        page.attempt(signing::transaction_from(req, &payer, group, &message, &[coin], facts).await);
    }
    let mut screen = FormScreen::new(form).intro(intro);
    if !has_account {
        let setup = json!({ "wallets": [], "say": { "none": req.t("problem-needs-cosmos") } });
        screen.wallets = Some(signing::wallet_buttons(req, "pay", "review", setup));
    }
    screen.show_on(&mut page);
    page.finish()
}
