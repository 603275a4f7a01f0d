//! A group's copy of the books of a venture that it has left.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::books::former;
use folkmoot_words::say;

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

pub(crate) fn show(req: &RequestContext) -> Reply {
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
        let (incoming, outgoing) = match line.is_incoming {
            true => (amount, Text::default()),
            false => (Text::default(), amount),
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
    let periods = former::periods(req.services(), group, venture)?;
    let accounts = super::parts::table(&mut page, &periods, &req.usual_denom(group));
    page.screen(&Screen {
        title,
        about,
        ledger,
        accounts,
    });
    page.finish()
}

/// Returns the address of each venture that a group has left, and the label of the link to its books.
pub(super) fn links(req: &RequestContext, group: &Group) -> Vec<(String, String)> {
    let ventures = former::ventures(req.services(), group).into_iter();
    let links = ventures.map(|venture| {
        let name = req.words.quoted(venture.name());
        let label = say!(req.words, "former-books-title", venture = name);
        (venture.address().to_owned(), label)
    });
    links.collect()
}
