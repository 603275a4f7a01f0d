//! A group's copy of the books of a venture that it has left.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::books::{balances, former};
use folkmoot_words::say;

use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Page, Table, Text};

const COLUMNS: [&str; 6] = [
    "when",
    "who",
    "former-purpose",
    "former-in",
    "former-out",
    "denomination",
];

#[derive(Template)]
#[template(path = "screens/former_books.html")]
struct Screen {
    title: String,
    about: String,
    ledger: Table,
    accounts: Table,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let words = &req.words;
    let venture = req.segment("id");
    let lines = former::ledger(req.services(), group, venture)?;
    let name = req.chain.group(venture).map_or("", Group::name);
    let title = say!(words, "former-books-title", venture = words.quoted(name));
    let mut page = Page::new(req, title.clone());
    let ledger = page.table("former-books", COLUMNS, lines, |line| {
        let coin = line.money.coin();
        let amount = req.amount(&coin);
        let (incoming, outgoing) = if line.is_incoming {
            (amount, Text::default())
        } else {
            (Text::default(), amount)
        };
        [
            req.instant(line.at),
            line.party.into(),
            line.description.into(),
            incoming,
            outgoing,
            words.denomination(&coin.denom).into(),
        ]
    });
    let about = say!(
        words,
        "former-books-about",
        group = words.quoted(group.name())
    );
    let periods = former::periods(req.services(), group, venture).await?;
    let accounts = super::parts::table(&mut page, &periods, &req.usual_denom(group));
    page.screen(&Screen {
        title,
        about,
        ledger,
        accounts,
    });
    page.finish()
}

/// Returns the path and the label of each link to the books and balances of a venture that a group has left.
pub(super) fn links(req: &RequestContext, group: &Group) -> Vec<(String, String)> {
    let mut all = Vec::new();
    for venture in former::ventures(req.services(), group) {
        let label = |message: &str| {
            say!(
                req.words,
                message,
                venture = req.words.quoted(venture.name())
            )
        };
        let books = paths::below(
            group.address(),
            &format!("books/former/{}", venture.address()),
        );
        all.push((books, label("former-books-title")));
        if balances::has_balances(venture) {
            all.push((
                balances::path(group, venture.address()),
                label("balance-title"),
            ));
        }
    }
    all
}
