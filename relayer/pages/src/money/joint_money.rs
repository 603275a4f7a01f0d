//! The money screen of a joint group with books: its totals, the outstanding work, and each partner's share.

use askama::Template;
use cosmwasm_std::{Coin, Uint128, Uint256};
use folkmoot_api::joint_books::VentureStage;
use folkmoot_journal::Group;
use folkmoot_services::books::{self, JointSummary};
use folkmoot_words::say;

use super::ledger::Ledger;
use crate::books::{Work, parts};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Avatar, Bar, Buttons, Page, Pager, ProposalCard, Table};

#[derive(Template)]
#[template(path = "screens/joint_money.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// The path of the group's pages.
    base: String,
    /// Whether the visitor belongs to a partner of a running group.
    may_act: bool,
    is_running: bool,
    /// False while payments wait for a former account holder's settlement.
    takes_payments: bool,
    /// Closed books still take income and late costs.
    may_record: bool,
    /// The label, amount and note of each total.
    tiles: Vec<(String, String, String)>,
    /// `None` for an outsider.
    work: Option<Work<'a>>,
    pending: Vec<ProposalCard>,
    pending_pager: Pager,
    ledger: Ledger<'a>,
    bar: Bar,
    partners: Vec<Partner>,
    accounts: Option<Table>,
    /// The path of the partners' balances, if the visitor may read them.
    balances: Option<String>,
    options: Buttons,
    /// The balances of any coins that the group holds besides.
    coins: Vec<String>,
}

struct Partner {
    avatar: Avatar,
    name: String,
    paid_in: String,
    refund: String,
}

/// `pending` has the proposals that would pay something.
pub(super) async fn show(
    mut page: Page<'_>,
    joint: JointSummary,
    pending: Vec<ProposalCard>,
) -> Reply {
    let req = page.req;
    let group = req.group()?;
    let denom = req.usual_denom(group);
    let own = req.membership_in(group).ok();
    let is_running = matches!(joint.stage, VentureStage::Running {});
    match joint.stage {
        VentureStage::Running {} => {}
        VentureStage::Forming { .. } => page.warning(req.t("books-forming")),
        VentureStage::CalledOff {} => page.warning(req.t("books-called-off")),
        _ => page.warning(req.t("books-closed")),
    }
    crate::describe::other_sites::add_notices(&mut page, group);
    let status = match books::status(req.services(), group).await {
        Err(error) if error == folkmoot_services::Error::members_only() => None,
        status => Some(status?),
    };
    if let Some(status) = &status {
        match crate::books::actions::handle(req, group, status).await {
            Ok(Some(answer)) => return Ok(answer),
            Ok(None) => {}
            Err(refusal) => page.refusal(&refusal),
        }
    }
    let available = Box::pin(books::available(req.services(), group, &denom)).await?;
    if status.is_some() {
        warn_of_bounce(&mut page, &available.bounced);
    }
    let tiles = Box::pin(tiles(req, group, &joint, &available.amount)).await?;
    let work = status
        .as_ref()
        .map(|status| Work::new(&mut page, group, status));
    let partner = own
        .as_ref()
        .filter(|own| !own.is_direct())
        .map(|own| own.partner());
    let balances = super::treasury::sums(group)
        .into_iter()
        .map(|sum| sum.balance);
    let coins = balances.filter(|coin| coin.denom != denom && !coin.amount.is_zero());
    let (pending, pending_pager) = page.paginate("pending", pending);
    let screen = Screen {
        req,
        base: paths::group(group.address()),
        may_act: is_running && own.is_some(),
        is_running,
        takes_payments: !books::awaits_holder(group),
        may_record: status.as_ref().is_some_and(|status| status.may_record),
        tiles,
        work,
        pending,
        pending_pager,
        ledger: Ledger::new(&mut page, group),
        bar: bar(&joint),
        partners: partners(req, &joint, &denom),
        accounts: (!joint.periods.is_empty())
            .then(|| parts::table(&mut page, &joint.periods, &denom)),
        balances: balances_path(group).filter(|_| status.is_some()),
        options: options(req, group, partner),
        coins: coins.map(|coin| req.words.money(&coin)).collect(),
    };
    page.screen(&screen);
    page.finish()
}

fn balances_path(joint: &Group) -> Option<String> {
    books::balances::has_balances(joint).then(|| books::balances::path(joint, joint.address()))
}

/// `partner` is the group through which the visitor takes part.
fn options(req: &RequestContext, joint: &Group, partner: Option<&Group>) -> Buttons {
    let leave = partner.map(|partner| {
        let form = paths::below(partner.address(), "books/leave");
        req.link(
            "page-books-leave",
            paths::with(&form, &[("venture", joint.address())]),
        )
    });
    let close = req.link(
        "page-books-close",
        paths::below(joint.address(), "books/close"),
    );
    let has_choice = books::partners(req.services(), joint).len() > 1;
    let holder = has_choice.then(|| {
        req.link(
            "page-books-holder",
            paths::below(joint.address(), "books/holder"),
        )
    });
    let ask = req.link("page-books-ask", paths::below(joint.address(), "books/ask"));
    Buttons::new(
        [Some(ask), holder, leave, Some(close)]
            .into_iter()
            .flatten(),
    )
}

fn warn_of_bounce(page: &mut Page<'_>, bounced: &Coin) {
    let words = &page.req.words;
    if !bounced.amount.is_zero() {
        let amount = words.money(bounced);
        page.warning(say!(words, "transfer-bounce-waits", amount = amount));
    }
}

/// The total has only the listed partners' shares, so its label says when others have left.
fn paid_in_label(joint: &JointSummary) -> &'static str {
    let is_listed = |address: &str| {
        joint
            .partners
            .iter()
            .any(|partner| partner.group.address == address)
    };
    let mut accounts = joint.periods.iter().flat_map(|period| &period.accounts);
    if accounts.all(|account| is_listed(&account.group.address)) {
        "books-paid-in"
    } else {
        "parts-paid-in-by-remaining"
    }
}

async fn tiles(
    req: &RequestContext,
    group: &Group,
    joint: &JointSummary,
    available: &Coin,
) -> Result<Vec<(String, String, String)>, Refusal> {
    let words = &req.words;
    let denom = req.usual_denom(group);
    let unpaid = books::unpaid(req.services(), group).await?;
    let holder = words.foreign(&joint.account_holder.name);
    let mut tiles = vec![(
        req.t("money-available"),
        words.money(available),
        say!(words, "books-in-account", group = holder),
    )];
    let waiting = Some(books::waiting(group, &denom));
    for (key, coin) in [("col-promised", waiting), ("report-unpaid", unpaid)] {
        if let Some(coin) = coin.filter(|coin| !coin.amount.is_zero()) {
            tiles.push((req.t(key), words.money(&coin), String::new()));
        }
    }
    let shares = joint.partners.iter().map(|partner| partner.paid_in);
    let count = shares.clone().filter(|amount| !amount.is_zero()).count();
    let all = joint.partners.len();
    tiles.push((
        req.t(paid_in_label(joint)),
        words.money(&Coin::new(shares.sum::<Uint256>(), denom)),
        say!(words, "books-paid-in-by", count = count, all = all),
    ));
    Ok(tiles)
}

fn bar(joint: &JointSummary) -> Bar {
    let amounts = joint.partners.iter().map(|partner| {
        Uint128::try_from(partner.paid_in)
            .unwrap_or_default()
            .u128()
    });
    let colours = ["yes", "abstain"].into_iter().cycle();
    let parts: Vec<_> = colours.zip(amounts.clone()).collect();
    Bar::new(&parts, amounts.fold(0, u128::saturating_add))
}

fn partners(req: &RequestContext, joint: &JointSummary, denom: &str) -> Vec<Partner> {
    let words = &req.words;
    let money = |amount: Uint256| words.money(&Coin::new(amount, denom));
    let rows = joint.partners.iter().map(|partner| Partner {
        avatar: Avatar::group(&partner.group.name),
        name: words.foreign(&partner.group.name),
        paid_in: say!(
            words,
            if partner.unpaid.is_zero() {
                "books-put-in"
            } else {
                "parts-put-in-and-owes"
            },
            amount = money(partner.paid_in),
            unpaid = money(partner.unpaid)
        ),
        refund: money(partner.refund),
    });
    rows.collect()
}
