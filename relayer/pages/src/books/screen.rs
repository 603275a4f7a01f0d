//! The bookkeeping screen: the outstanding work, income, and the bank's statement.

use askama::Template;
use axum::http::StatusCode;
use folkmoot_journal::Group;
use folkmoot_services::books::{self, HeldBalance, Reconciliation, Status, UNREADABLE_STATEMENT};
use folkmoot_words::say;

use super::work::Work;
use super::{actions, export, forms};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, Page, Pager, Text};

#[derive(Template)]
#[template(path = "screens/books.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    lead: Option<String>,
    /// The other pages of the books.
    links: Vec<Text>,
    /// The label and the amount of each figure.
    tiles: Vec<(String, String)>,
    /// The path of the group's overview.
    base: String,
    former: Vec<(String, String)>,
    work: Work<'a>,
    /// False for a joint group, whose money is on its account holder's statement.
    has_account: bool,
    /// A sentence for each joint group whose money is in this account.
    held: Vec<String>,
    bank: Option<Bank>,
    unreadable: Option<String>,
    /// `None` unless the visitor keeps the books.
    forms: Option<Forms<'a>>,
}

/// The outcome of the comparison with the bank's statement. The treasurer works through its rows on their own page.
struct Bank {
    agrees: bool,
    may_read: bool,
    summary: String,
    /// How many rows need the treasurer.
    open_rows: Option<String>,
    absent: (Vec<String>, Pager),
}

impl Bank {
    fn new(page: &Page<'_>, report: Reconciliation) -> Self {
        let count = report.missing.len() + report.unexplained.len() + report.questions.len();
        Self {
            agrees: report.agrees,
            may_read: report.may_read,
            summary: report.summary,
            open_rows: (count > 0).then(|| say!(page.req.words, "bank-open-rows", count = count)),
            absent: page.paginate("absent", report.absent),
        }
    }
}

struct Forms<'a> {
    income: Form<'a>,
    import: Form<'a>,
    charge: Form<'a>,
    reverse: Option<Form<'a>>,
    reverse_pager: Pager,
    is_reversing: bool,
    figures_checked: Form<'a>,
}

impl<'a> Forms<'a> {
    /// `file_error` says what is wrong with the statement that was just posted.
    fn new(
        page: &mut Page<'a>,
        group: &Group,
        lacks_opening: bool,
        file_error: Option<String>,
    ) -> Self {
        let req = page.req;
        let was_refused =
            page.status == StatusCode::CONFLICT && Form::new(req, forms::RECORD_INCOME).is_sent();
        let (income, _) = forms::income(req, group, lacks_opening, was_refused);
        let (charge, _) = forms::charge(req, group);
        let (mut import, _) = forms::statement(req);
        if let Some(error) = file_error {
            import.add_error("file", error);
        }
        let items = books::reversible(req.services(), group);
        let (items, reverse_pager) = page.paginate_lazily("reversible", items);
        let reverse = forms::reversal(req, group, items).map(|(form, _)| form);
        for form in [&income, &charge, &import].into_iter().chain(&reverse) {
            page.check(form);
        }
        Self {
            income,
            import,
            charge,
            is_reversing: reverse.as_ref().is_some_and(Form::is_sent)
                || !req.query_param("reversible").is_empty(),
            reverse,
            reverse_pager,
            figures_checked: Form::new(req, forms::FIGURES_CHECKED),
        }
    }

    fn is_entry_in_use(&self) -> bool {
        self.income.is_in_use() || self.charge.is_in_use() || self.is_reversing
    }
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    match req.query_param("table") {
        "books" => return export::ledger(req, group).await,
        "bank" => return Box::pin(export::bank_account(req, group)).await,
        _ => {}
    }
    let mut page = Page::named(req, "books");
    let status = books::status(req.services(), group).await?;
    let mut file_error = None;
    match actions::handle(req, group, &status).await {
        Ok(Some(answer)) => return Ok(answer),
        Ok(None) => {}
        Err(refusal) if refusal.has_code(UNREADABLE_STATEMENT) => {
            file_error = Some(String::from(refusal.detail))
        }
        Err(refusal) => page.refusal(&refusal),
    }
    let has_account =
        status.joint.is_none() && group.budget().is_none() && group.remote().is_none();
    if !group.history.movements.is_empty() {
        page.offer_export("books");
        if has_account && status.may_record {
            page.offer_export("bank");
        }
    }
    let links = links(req, group, has_account).await?;
    let tiles = Box::pin(tiles(req, group)).await?;
    let lacks_opening = books::opening_entry::is_missing(req.services(), group).await?;
    let screen = Screen {
        req,
        work: Work::new(&mut page, group, &status),
        lead: lead(req, group, &status),
        base: paths::group(group.address()),
        former: super::former::links(req, group),
        has_account,
        links,
        tiles,
        held: held(req, &status.held),
        forms: status
            .may_record
            .then(|| Forms::new(&mut page, group, lacks_opening, file_error)),
        unreadable: status.unreadable.clone(),
        bank: status
            .bank
            .filter(|_| has_account)
            .map(|report| Bank::new(&page, report)),
    };
    page.screen(&screen);
    page.finish()
}

async fn links(
    req: &RequestContext,
    group: &Group,
    has_account: bool,
) -> Result<Vec<Text>, Refusal> {
    let has_dues = has_account && books::has_dues(req.services(), group).await?;
    let pages = [
        ("money-ledger", "treasury#movements", true),
        ("page-dues", "dues", has_dues),
        ("page-report", "report", true),
        ("page-transfers", "payments/transfers", true),
        ("page-bank-account", "bank-account", has_account),
    ];
    let offered = pages.into_iter().filter(|(.., is_offered)| *is_offered);
    let links = offered.map(|(key, page, _)| req.link(key, paths::below(group.address(), page)));
    Ok(links.collect())
}

async fn tiles(req: &RequestContext, group: &Group) -> Result<Vec<(String, String)>, Refusal> {
    let cx = req.services();
    let available = books::available(cx, group, &req.usual_denom(group))
        .await?
        .amount;
    let mut tiles = vec![(req.t("money-available"), req.words.money(&available))];
    if let Some(unpaid) = books::unpaid(cx, group).await? {
        tiles.push((req.t("report-unpaid"), req.words.money(&unpaid)));
    }
    Ok(tiles)
}

/// Says whose bank account holds the money, if it is another group's.
fn lead(req: &RequestContext, group: &Group, status: &Status) -> Option<String> {
    let (key, holder) = match &status.joint {
        Some(joint) => ("books-lead-joint", joint.account_holder.name.as_str()),
        None => {
            let parent = req.chain.group(&group.budget()?.parent)?;
            ("books-lead-committee", parent.name())
        }
    };
    Some(say!(req.words, key, group = req.words.quoted(holder)))
}

pub(super) fn held(req: &RequestContext, balances: &[HeldBalance]) -> Vec<String> {
    let words = &req.words;
    let sentences = balances.iter().map(|held| {
        let budget = req
            .chain
            .group(&held.venture.address)
            .and_then(Group::budget);
        say!(
            words,
            budget.map_or("books-held", |_| "books-held-budget"),
            amount = words.money(&held.money.coin()),
            venture = words.quoted(&held.venture.name)
        )
    });
    sentences.collect()
}
