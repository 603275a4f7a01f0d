//! The money screen: a group's balance, the payments that are waiting, its budgets and its ledger.

use askama::Template;
use cosmwasm_std::Coin;
use folkmoot_api::books::{currency, is_booked};
use folkmoot_api::msg::{Claimant, TreasurySum};
use folkmoot_journal::Group;
use folkmoot_services::books::funding::{offers_stakes, take_back_limit};
use folkmoot_services::books::{joint_summary, opening, partners_denom, unpaid, waiting};
use folkmoot_services::permissions::Operation;
use folkmoot_services::remote::is_overseen_copy;

use super::budgets::{self, Budget};
use super::ledger::{self, Ledger};
use super::{joint_money, team_money, treasury};
use crate::books::accounts::card::AccountCard;
use crate::books::funding::Funding;
use crate::describe::cards;
use crate::describe::spending::spending;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Avatar, Link, Page, Pager, Progress, ProposalCard, StepChart, Text, Timeline};

/// The most denominations that get a card and a chart. Any others are listed by their balance.
const MAX_CARDS: usize = 3;
/// The most upcoming payments that are shown. The export has them all.
const MAX_UPCOMING: usize = 10;

#[derive(Template)]
#[template(path = "screens/money.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    request: Option<Link>,
    add: Link,
    /// Set for a member who can put their own money into the books.
    pay_in: Option<Link>,
    accounts: Vec<AccountCard<'a>>,
    funding: Option<Funding<'a>>,
    /// Set for a joint group that could keep books.
    start_books: Option<String>,
    other_actions: Vec<Text>,
    /// The group's usual currency comes first.
    balances: Vec<Balance>,
    other_balances: Vec<String>,
    /// The approved transfers that have yet to be made, if there are any.
    unpaid: Option<String>,
    missing_balance: Option<Text>,
    pending: Vec<ProposalCard>,
    pending_pager: Pager,
    budgets: Vec<Budget>,
    upcoming: Timeline,
    holdings: [Holdings; 2],
    ledger: Ledger<'a>,
}

struct Balance {
    total: String,
    /// The labels and amounts of the parts that aren't zero. Empty if all of it can be spent.
    parts: Vec<(String, String)>,
    chart: Option<StepChart>,
}

/// Money that the group holds for its members, or owes.
struct Holdings {
    id: &'static str,
    rows: Vec<(Avatar, String, String)>,
    pager: Pager,
    actions: Vec<Text>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, mut page) = (req.group()?, Page::named(req, "treasury"));
    if is_overseen_copy(&req.chain, group) {
        return team_money::show(page, group);
    }
    page.warn_if_frozen(group);
    Box::pin(treasury::export(&mut page, group)).await?;
    if let Some(joint) = joint_summary(req.services(), group)
        .await?
        .filter(|_| req.query_param("view") != "coins")
    {
        return joint_money::show(page, joint, pending(req, group)).await;
    }
    let funding = Funding::new(&mut page, group).await;
    let accounts = AccountCard::own(req, group).await?;
    let missing_balance = Box::pin(missing_balance(req, group)).await?;
    let cx = req.services();
    let has_stakes = take_back_limit(cx, group).is_ok() && offers_stakes(cx, group).await?;
    let has_dues = folkmoot_services::books::has_dues(cx, group).await?;
    let sums = shown_sums(req, group);
    let balances = Box::pin(balances(req, group, &sums)).await?;
    let unpaid = Box::pin(unpaid(cx, group)).await?;
    let unpaid = unpaid.filter(|coin| !coin.amount.is_zero());
    let others = sums.iter().skip(MAX_CARDS);
    let (pending, pending_pager) = page.paginate("pending", pending(req, group));
    let (request, add_label, add) = match req.books_denom(group) {
        Some(_) => ("payments/new", "page-books", "books"),
        None => ("propose/spend", "money-add", "do/contribute"),
    };
    let screen = Screen {
        req,
        request: (!req.only_reads(group))
            .then(|| req.nav_link("money-request", paths::below(group.address(), request))),
        add: req.nav_link(add_label, paths::below(group.address(), add)),
        pay_in: has_stakes.then(|| {
            req.nav_link(
                "page-funding-pay-in",
                paths::below(group.address(), "funding/pay-in"),
            )
        }),
        accounts,
        funding,
        start_books: partners_denom(req.services(), group)
            .is_ok()
            .then(|| paths::below(group.address(), "books/start")),
        other_actions: other_actions(req, group, has_stakes, has_dues),
        balances,
        unpaid: unpaid.map(|coin| req.words.money(&coin)),
        other_balances: others.map(|sum| req.words.money(&sum.balance)).collect(),
        missing_balance,
        pending,
        pending_pager,
        budgets: budgets::current(&mut page, group),
        upcoming: upcoming(req, group),
        holdings: [claims(&page, group), stakes(&page, group)],
        ledger: Ledger::new(&mut page, group),
    };
    page.screen(&screen);
    page.finish()
}

fn upcoming(req: &RequestContext, group: &Group) -> Timeline {
    let payments = treasury::upcoming(req, group).into_iter();
    let steps = payments.take(MAX_UPCOMING).map(|(at, what, coin)| {
        let detail = [req.words.day(at, req.now()), req.words.money(&coin)];
        (Progress::Later, what.text, detail.join(" · "))
    });
    Timeline(steps.collect())
}

async fn balances(
    req: &RequestContext,
    group: &Group,
    sums: &[TreasurySum],
) -> Result<Vec<Balance>, Refusal> {
    let mut balances = Vec::new();
    for sum in sums.iter().take(MAX_CARDS) {
        let free = treasury::available(req, group, sum).await?;
        balances.push(Balance::new(req, group, sum, &free));
    }
    Ok(balances)
}

/// Returns at least one balance. Those with money come first, and the group's own currency leads among them.
fn shown_sums(req: &RequestContext, group: &Group) -> Vec<TreasurySum> {
    let (mut sums, own) = (treasury::sums(group), &req.usual_denom(group));
    sums.retain(|sum| sum.balance.denom == *own || !sum.balance.amount.is_zero());
    sums.sort_by_key(|sum| (sum.balance.amount.is_zero(), sum.balance.denom != *own));
    if sums.is_empty() {
        sums.push(folkmoot_journal::Treasury::transferred(Coin::new(
            0_u128, own,
        )));
    }
    sums
}

async fn missing_balance(req: &RequestContext, group: &Group) -> Result<Option<Text>, Refusal> {
    let missing = opening::missing_balance(req.services(), group).await?;
    Ok(missing.map(|(sentence, path)| match path {
        Some(path) => Text::link(sentence, path),
        None => Text::from(sentence),
    }))
}

impl Balance {
    fn new(req: &RequestContext, group: &Group, sum: &TreasurySum, free: &Coin) -> Self {
        let (words, denom) = (&req.words, &sum.balance.denom);
        let promised = waiting(group, denom);
        let stakes = if is_booked(&sum.balance) {
            "members-money"
        } else {
            "free-stakes"
        };
        let committed = [
            ("promised", &promised),
            ("pools", &sum.pools),
            (stakes, &sum.free_stakes),
            ("claims", &sum.claims),
            ("deposits", &sum.deposits),
        ];
        let mut parts: Vec<_> = (committed.into_iter())
            .filter(|(_, part)| !part.amount.is_zero())
            .map(|(name, part)| (words.term("col", name), words.money(part)))
            .collect();
        if !parts.is_empty() {
            parts.insert(0, (req.t("money-available"), words.money(free)));
        }
        Self {
            total: words.money(&sum.balance),
            parts,
            chart: ledger::chart(req, group, denom),
        }
    }
}

fn other_actions(
    req: &RequestContext,
    group: &Group,
    has_stakes: bool,
    has_dues: bool,
) -> Vec<Text> {
    let stakes = &group.state.treasury.stakes;
    let page = |name| {
        Text::link(
            req.words.term("page", name),
            paths::below(group.address(), name),
        )
    };
    if req.only_reads(group) {
        return Vec::new();
    }
    if !req.uses_coins(group) || req.books_denom(group).is_some() && stakes.is_empty() {
        let cx = req.services();
        let may_record = has_stakes && cx.may(group, Operation::KeepBooks);
        let href = paths::below(group.address(), "funding/record");
        let record = may_record.then(|| req.link("page-funding-record", href));
        let report = cx.may(group, Operation::ReadBooks) && req.books_denom(group).is_some();
        let has_account = report && group.budget().is_none() && group.remote().is_none();
        // A co-op's member is repaid through the details in their own group.
        let is_through_partner = req.seat_in(group).is_none() && req.belongs_to(group);
        return (!is_through_partner)
            .then(|| page("bank-details"))
            .into_iter()
            .chain(has_dues.then(|| page("dues")))
            .chain(has_account.then(|| page("bank-account")))
            .chain((has_account && (has_dues || has_stakes)).then(|| {
                req.link(
                    "page-capital",
                    paths::below(group.address(), "dues/capital"),
                )
            }))
            .chain(report.then(|| page("report")))
            .chain(record)
            .collect();
    }
    let has_stake = (req.seat_in(group)).is_some_and(|own| stakes.contains_key(&own.seat));
    let own = ["pledge", "take-stake"].into_iter().filter(|_| has_stake);
    let direct = ["stake"].into_iter().chain(own);
    [req.propose_link(group, "spend-several", &[])]
        .into_iter()
        .chain(req.offer(group, "give", &[]))
        .chain(req.offer(group, "cycle", &[]))
        .chain(direct.map(|kind| req.action_link(group, kind, &[])))
        .chain([page("dues")])
        .filter(|link| !link.text.is_empty())
        .collect()
}

/// Lists the proposals that would pay something and haven't ended, newest first.
fn pending(req: &RequestContext, group: &Group) -> Vec<ProposalCard> {
    let words = &req.words;
    let cards = group.unfinished().filter_map(|one| {
        let sums = spending(&one.content.actions).into_iter();
        let mut details: Vec<_> =
            (sums.map(|((denom, _), amount)| words.money(&Coin::new(amount, denom)))).collect();
        if details.is_empty() {
            return None;
        }
        details.extend(
            crate::describe::status::deadline(one).map(|until| words.time_left(until, req.now())),
        );
        Some(cards::with_details(req, group, one, details))
    });
    let mut cards: Vec<_> = cards.collect();
    cards.reverse();
    cards
}

fn stakes(page: &Page<'_>, group: &Group) -> Holdings {
    let (req, words) = (page.req, &page.req.words);
    let has_coins = req.uses_coins(group);
    // Money in the books has its own section.
    let stakes = (group.state.treasury.stakes.iter())
        .take_while(|_| has_coins)
        .flat_map(|(seat, stakes)| stakes.iter().map(move |stake| (*seat, stake)))
        .filter(|(_, stake)| currency(&stake.denom).is_none());
    let has_ended = (stakes
        .clone()
        .filter_map(|(_, stake)| stake.committed.as_ref()))
    .any(|part| part.ends_at <= req.now());
    let (shown, pager) = page.paginate("stakes", stakes.collect());
    let rows = shown.into_iter().filter_map(|(seat, stake)| {
        let share = stake.committed.as_ref().map(|part| part.share);
        let parts = [
            ("free", stake.free),
            ("pledged", stake.pledged),
            ("share", share.unwrap_or_default()),
        ];
        let parts =
            (parts.into_iter().filter(|(_, amount)| !amount.is_zero())).map(|(name, amount)| {
                let amount = words.money(&Coin::new(amount, &stake.denom));
                format!("{}: {amount}", words.term("col", name))
            });
        let (parts, (avatar, name)) = (parts.collect::<Vec<_>>(), req.person(group, seat));
        (!parts.is_empty()).then(|| (avatar, name.label, parts.join(" · ")))
    });
    Holdings {
        id: "stakes",
        rows: rows.collect(),
        pager,
        actions: has_ended
            .then(|| req.action_link(group, "settle", &[]))
            .into_iter()
            .collect(),
    }
}

fn claims(page: &Page<'_>, group: &Group) -> Holdings {
    let (req, claims) = (page.req, &group.state.treasury.claims);
    // The site itself passes a claim in the books on to the treasurer.
    let can_pay = (claims.iter())
        .any(|claim| !is_booked(&claim.amount) && treasury::is_payable(req, group, claim));
    let lacks_address = claims.iter().any(|claim| claim.pay_to.is_none());
    let actions = [("pay-claim", can_pay), ("pay-out", lacks_address)].into_iter();
    let actions = actions.filter(|(_, applies)| *applies);
    let (shown, pager) = page.paginate("claims", claims.iter().collect());
    let rows = shown.into_iter().map(|claim| {
        let (avatar, name) = match &claim.claimant {
            Claimant::Address(address) => ledger::party(req, group, address),
            Claimant::Seat(seat) => {
                let (avatar, link) = req.person(group, *seat);
                (avatar, link.label)
            }
        };
        (avatar, name, req.words.money(&claim.amount))
    });
    Holdings {
        id: "claims",
        rows: rows.collect(),
        pager,
        actions: actions
            .map(|(kind, _)| req.action_link(group, kind, &[]))
            .collect(),
    }
}
