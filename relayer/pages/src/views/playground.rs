//! The playground of a demo site, where anybody can get a seat and advance the chain's clock.

use folkmoot_api::wallet::Wallet;

use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::site::PlaygroundCommand;
use crate::ui::{Form, Page};
use crate::{demo, signing};

/// The longest member name, in bytes. A group's name is derived from it.
const MAX_NAME: usize = 60;
/// The number of blocks that a house's review lasts.
const MAX_BLOCKS: u64 = 1_000;

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let sender = req
        .site
        .playground
        .get()
        .ok_or_else(|| Refusal::missing("no-such-path"))?;
    let mut page = Page::named(req, "playground");
    let mut command = None;
    page.say("playground");
    page.heading("try-a-vote");
    match &req.wallet {
        None => signing::ask_for_wallet(&mut page),
        Some(wallet) => {
            let mut form = Form::new(req, "seat");
            let name = form.line("name", MAX_NAME);
            command = form
                .submitted(name)
                .map(|name| PlaygroundCommand::Seat(name, wallet.clone()));
            page.form(form);
        }
    }
    if let Some(Wallet::Cosmos(address)) = &req.wallet {
        let form = Form::new(req, "faucet");
        command = command.or(form.submitted(Some(PlaygroundCommand::Coins(address.clone()))));
        page.form(form);
    }
    page.heading("let-time-pass");
    let mut form = Form::new(req, "forward");
    form.preset("days", 7);
    let days = form.days("days");
    command = command.or(form.submitted(days).map(PlaygroundCommand::Forward));
    page.form(form);
    let mut form = Form::new(req, "mine");
    form.preset("blocks", MAX_BLOCKS);
    let blocks = form.number("blocks", 1..=MAX_BLOCKS);
    command = command.or(form.submitted(blocks).map(PlaygroundCommand::Mine));
    page.form(form);
    if let Some(command) = command {
        let outcome = demo::ask(sender, |reply_to| (command, reply_to)).await;
        page.attempt(outcome.map(|()| Answer::redirect("/")));
    }
    page.finish()
}
