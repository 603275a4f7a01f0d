//! The playground of a demo site, where anybody can get a seat and advance the chain's clock.

use axum::http::StatusCode;
use folkmoot_api::wallet::Wallet;
use tokio::sync::oneshot;

use crate::intake::Refusal;
use crate::respond::{Answer, Reply};
use crate::signing;
use crate::site::Wish;
use crate::ui::{Form, Page};
use crate::visit::Visit;

/// The longest member name, in bytes. A group's name is derived from it.
const MAX_NAME: usize = 60;
/// The number of blocks that a house's review lasts.
const MAX_BLOCKS: u64 = 1_000;

pub(crate) async fn show(visit: &Visit) -> Reply {
    let asking = visit
        .site
        .playground
        .get()
        .ok_or_else(|| Refusal::missing("no-such-path"))?;
    let mut page = Page::named(visit, "playground");
    let mut wish = None;
    page.say("playground");
    page.heading("try-a-vote");
    match &visit.wallet {
        None => signing::ask_for_wallet(&mut page),
        Some(wallet) => {
            let mut form = Form::new(visit, "seat");
            let name = form.line("name", MAX_NAME);
            wish = form
                .taken(name)
                .map(|name| Wish::Seat(name, wallet.clone()));
            page.form(form);
        }
    }
    if let Some(Wallet::Cosmos(address)) = &visit.wallet {
        let form = Form::new(visit, "faucet");
        wish = wish.or(form.taken(Some(Wish::Coins(address.clone()))));
        page.form(form);
    }
    page.heading("let-time-pass");
    let mut form = Form::new(visit, "forward");
    form.preset("days", 7);
    let days = form.days("days");
    wish = wish.or(form.taken(days).map(Wish::Forward));
    page.form(form);
    let mut form = Form::new(visit, "mine");
    form.preset("blocks", MAX_BLOCKS);
    let blocks = form.number("blocks", 1..=MAX_BLOCKS);
    wish = wish.or(form.taken(blocks).map(Wish::Mine));
    page.form(form);
    if let Some(wish) = wish {
        let (granting, granted) = oneshot::channel();
        // If the receiver is gone, the reply channel is dropped too, and the next line reports that.
        drop(asking.send((wish, granting)).await);
        let granted = granted.await.unwrap_or_else(|gone| Err(gone.to_string()));
        page.attempt(
            granted
                .map(|()| Answer::at("/"))
                .map_err(|reason| Refusal::new(StatusCode::CONFLICT, "refused").because(reason)),
        );
    }
    page.done()
}
