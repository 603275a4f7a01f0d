//! A group's past payments: the searchable ledger, its export and the chart of the balance.

use std::collections::HashMap;

use askama::Template;
use cosmwasm_std::Coin;
use folkmoot_journal::{Group, Movement};
use folkmoot_services::ledger_cache::BalanceHistory;
use folkmoot_services::payment_votes::PaymentVotes;
use folkmoot_words::say;

use crate::books::{self, Line};
use crate::paths;
use crate::query::Query;
use crate::request::RequestContext;
use crate::ui::{Avatar, EmptyState, Icon, Page, Pager, StepChart, Text};

#[derive(Template)]
#[template(path = "screens/money_ledger.html")]
pub(super) struct Ledger<'a> {
    req: &'a RequestContext,
    /// Explains how to send coins. `None` for a group that keeps books.
    how_to_give: Option<String>,
    warnings: Vec<String>,
    is_searchable: bool,
    entries: Vec<Entry>,
    pager: Pager,
    empty: EmptyState,
}

impl askama::filters::HtmlSafe for Ledger<'_> {}

struct Entry {
    avatar: Avatar,
    /// The payer or payee.
    name: String,
    reason: Text,
    day: String,
    is_incoming: bool,
    amount: String,
    /// The balance afterwards, if it is known.
    balance: Option<String>,
    /// The other side's address, the block and the transaction.
    proof: String,
}

impl<'a> Ledger<'a> {
    pub(crate) fn new(page: &mut Page<'a>, group: &'a Group) -> Self {
        let req = page.req;
        let words = &page.req.words;
        let history = &group.history;
        page.has_verify_fold = true;
        export(page, group);
        export_votes(page, group);
        let sought = Query::new(req.query_param("search"));
        // A search may read the whole history, so names are looked up once, and amounts are formatted only for digits.
        let mut parties = HashMap::new();
        let has_digit = req.query_param("search").contains(char::is_numeric);
        let has = |text: &str| sought.matches(&[text]);
        let mut matches = |line: &Line<'_>| {
            let movement = line.movement.as_ref();
            let is_party = || has(&party(req, group, &movement.other).1) || has(&movement.other);
            let proposal = movement.proposal.and_then(|id| group.proposal(id));
            [&line.party, &line.description]
                .into_iter()
                .flatten()
                .any(|text| has(text))
                || *parties
                    .entry(movement.other.clone())
                    .or_insert_with(is_party)
                || proposal.map_or_else(
                    || has(&cause(req, movement).text),
                    |proposal| has(&proposal.view.title),
                )
                || has_digit
                    && (has(&words.coin(&movement.coin)) || has(&words.money(&movement.coin)))
        };
        let found = books::latest_lines(req.services(), group)
            .filter(|line| sought.is_empty() || matches(line));
        let (shown, pager) = page.paginate_lazily("movements", found);
        let warnings = [
            (history.missing_to).map(|height| say!(words, "history-missing", height = height)),
            history
                .has_unexplained()
                .then(|| req.t("history-unexplained")),
        ];
        let is_searchable = !history.movements.is_empty();
        Self {
            req,
            how_to_give: (req.books_denom(group).is_none())
                .then(|| say!(words, "how-to-give", address = group.address())),
            warnings: warnings.into_iter().flatten().collect(),
            is_searchable,
            entries: shown
                .iter()
                .map(|line| Entry::new(req, group, line))
                .collect(),
            pager,
            empty: EmptyState {
                icon: Icon::Money,
                text: req.t(if is_searchable {
                    "share-no-match"
                } else {
                    "money-no-payments"
                }),
                action: None,
            },
        }
    }
}

impl Entry {
    fn new(req: &RequestContext, group: &Group, line: &Line<'_>) -> Self {
        let words = &req.words;
        let movement = line.movement.as_ref();
        let (avatar, name) = match &line.party {
            Some(name) => match req.chain.group(&movement.other) {
                Some(other) => (Avatar::group(other.name()), name.clone()),
                None => (Avatar::person(name), name.clone()),
            },
            None => party(req, group, &movement.other),
        };
        let reason = match movement.proposal.and_then(|id| group.proposal(id)) {
            Some(proposal) if line.path.is_none() => Text::link(
                req.proposal_title(group, proposal),
                paths::proposal(group.address(), proposal.view.proposal),
            ),
            _ => description(req, line),
        };
        let sign = if movement.is_incoming { '+' } else { '−' };
        let balance =
            (movement.balance).map(|amount| words.money(&Coin::new(amount, &movement.coin.denom)));
        let proof = [
            Some(words.foreign(&movement.other)).filter(|address| !address.is_empty()),
            Some(say!(words, "block", height = movement.height)),
            movement.tx.as_ref().map(ToString::to_string),
        ];
        Self {
            avatar,
            name,
            reason,
            day: words.day(movement.at, req.now()),
            is_incoming: movement.is_incoming,
            amount: format!("{sign}{}", words.money(&movement.coin)),
            balance: balance.map(|amount| say!(words, "money-balance-after", amount = amount)),
            proof: proof.into_iter().flatten().collect::<Vec<_>>().join(" · "),
        }
    }
}

/// Names the owner of an address, as far as the group or the site knows it.
pub(crate) fn party(req: &RequestContext, group: &Group, address: &str) -> (Avatar, String) {
    let link = req.address_link(group, address);
    let is_group = req.model.group(address).is_some();
    if let Some(seat) = group.state.seats.last_of(address).filter(|_| !is_group) {
        let (avatar, link) = req.person(group, seat.seat);
        return (avatar, link.label);
    }
    // A link to a known owner has the address as its note.
    let name = match (address, link.note.as_str()) {
        ("", _) => req.t("money-unknown"),
        (_, "") => req.t("money-outside"),
        _ => link.text,
    };
    (Avatar::group(&name), name)
}

fn description(req: &RequestContext, line: &Line<'_>) -> Text {
    let written = line.description.as_ref().map(|text| {
        Text::link(
            req.words.foreign(text),
            line.path.clone().unwrap_or_default(),
        )
    });
    written.unwrap_or_else(|| cause(req, &line.movement))
}

fn cause(req: &RequestContext, movement: &Movement) -> Text {
    let is_known = req.words.knows(&format!("cause-{}", movement.cause));
    let cause = if is_known {
        &movement.cause
    } else {
        "transfer"
    };
    req.words.term("cause", cause).into()
}

fn export(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    let columns = ["when", "who", "why", "in", "out", "balance", "denomination"];
    let lines = books::latest_lines(req.services(), group);
    page.export("movements", columns, lines, |line| {
        let movement = line.movement.as_ref();
        let proposal = movement.proposal.and_then(|id| group.proposal(id));
        let amount = |is_it: bool| {
            if is_it {
                req.amount(&movement.coin)
            } else {
                Text::default()
            }
        };
        let balance =
            (movement.balance).map(|amount| req.amount(&Coin::new(amount, &movement.coin.denom)));
        [
            req.instant(movement.at),
            (line.party.clone())
                .map_or_else(|| req.address_link(group, &movement.other), Text::from),
            proposal.filter(|_| line.path.is_none()).map_or_else(
                || description(req, &line),
                |proposal| req.proposal_link(group, proposal),
            ),
            amount(movement.is_incoming),
            amount(!movement.is_incoming),
            balance.unwrap_or_default(),
            req.words.denomination(&movement.coin.denom).into(),
        ]
    });
}

/// Offers the ballots behind each payment. They are collected only for the download, because there can be very many.
fn export_votes(page: &mut Page<'_>, group: &Group) {
    const TABLE: &str = "payment-votes";
    let req = page.req;
    if req.query_param("table") != TABLE {
        let mut movements = group.history.movements.iter().rev();
        if movements.any(|movement| !movement.is_incoming) {
            page.offer_export(TABLE);
        }
        return;
    }
    let payments = books::latest_lines(req.services(), group);
    let payments = payments.filter(|line| !line.movement.is_incoming);
    let words = req.words.within(group.address());
    let rows = payments.flat_map(|line| {
        let payee = line
            .party
            .unwrap_or_else(|| words.address(&line.movement.other));
        PaymentVotes::rows(&req.model, &words, group, &line.movement, &payee)
    });
    page.export(TABLE, PaymentVotes::COLUMNS, rows, |row| {
        row.map(Text::from)
    });
}

/// Charts the balance over time. Returns `None` if the history has gaps, or the balance has never changed.
pub(super) fn chart(req: &RequestContext, group: &Group, denom: &str) -> Option<StepChart> {
    let words = &req.words;
    let history = &group.history;
    let now = req.now();
    let balances = req.services().ledgers().balances.get(group, balances);
    let BalanceHistory { levels, highest } = balances.get(denom)?;
    if history.missing_to.is_some() || levels.len() < 2 {
        return None;
    }
    let since = levels.first()?.0;
    let highest = *highest;
    let money = |amount| words.money(&Coin::new(amount, denom));
    let is_one_day = words.day(since, now) == words.day(now, now);
    let time = |at| {
        if is_one_day {
            words.moment(at, now)
        } else {
            words.day(at, now)
        }
    };
    let description = say!(
        words,
        "balance-chart",
        since = time(since),
        highest = money(highest)
    );
    StepChart::new(description, levels, highest, now, money, time)
}

fn balances(movements: &[Movement]) -> HashMap<String, BalanceHistory> {
    let mut all = HashMap::<String, BalanceHistory>::new();
    for movement in movements {
        if let Some(balance) = movement.balance {
            let history = all.entry(movement.coin.denom.clone()).or_default();
            history.levels.push((movement.at, balance));
            history.highest = history.highest.max(balance);
        }
    }
    all
}
