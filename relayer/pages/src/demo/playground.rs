//! The playground of a demo site, where anybody can get a seat and advance the chain's clock.

use askama::Template;
use folkmoot_api::wallet::Wallet;
use folkmoot_runtime::demo::PlaygroundCommand;

use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page};
use crate::{demo, signing};

/// The longest member name, in bytes. A group's name is derived from it.
const MAX_NAME: usize = 60;
/// The number of blocks that a house's review lasts.
const MAX_BLOCKS: u64 = 1_000;

#[derive(Template)]
#[template(path = "screens/playground.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// Empty until the visitor has a wallet.
    joining: Vec<Form<'a>>,
    time: Vec<Form<'a>>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let sender = &super::demo(req)?.commands;
    let mut page = Page::named(req, "playground");
    let (mut command, mut joining, mut time) = (None, Vec::new(), Vec::new());
    match &req.wallet {
        None => signing::ask_for_wallet(&mut page),
        Some(wallet) => {
            let mut form = Form::new(req, "seat");
            let name = form.line("name", MAX_NAME);
            command = form
                .submitted(name)
                .map(|name| PlaygroundCommand::Seat(name, wallet.clone()));
            joining.push(form);
        }
    }
    if let Some(Wallet::Cosmos(address)) = &req.wallet {
        let form = Form::new(req, "faucet");
        command = command.or(form.submitted(Some(PlaygroundCommand::Coins(address.clone()))));
        joining.push(form);
    }
    let mut form = Form::new(req, "forward");
    form.preset("days", 7);
    let days = form.days("days");
    command = command.or(form.submitted(days).map(PlaygroundCommand::Forward));
    time.push(form);
    let mut form = Form::new(req, "mine");
    form.preset("blocks", MAX_BLOCKS);
    let blocks = form.number("blocks", 1..=MAX_BLOCKS);
    command = command.or(form.submitted(blocks).map(PlaygroundCommand::Mine));
    time.push(form);
    if let Some(command) = command {
        let outcome = demo::ask(sender, |reply_to| (command, reply_to)).await;
        page.attempt(outcome.map(|()| Answer::redirect("/")));
    }
    joining
        .iter()
        .chain(&time)
        .for_each(|form| page.check(form));
    page.screen(&Screen { req, joining, time });
    page.finish()
}
