//! The dues of a group with books: what the visitor owes, who is behind, and the treasurer's form that sets them.

use askama::Template;
use cosmwasm_std::{Coin, Uint256};
use folkmoot_journal::Group;
use folkmoot_services::books::{
    self, DuesAccounts, DuesRate, DuesTerms, Frequency, NewDues, OwnDues,
};
use folkmoot_services::permissions::Operation;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Bar, Control, Form, Page, Table, Text};

#[derive(Template)]
#[template(path = "screens/standing_dues.html")]
pub(crate) struct StandingDues<'a> {
    req: &'a RequestContext,
    terms: Option<DuesTerms>,
    own: Option<Own>,
    /// Leads to the group's bank account.
    account: Text,
    arrears: Option<Arrears>,
    form: Option<Form<'a>>,
}

impl askama::filters::HtmlSafe for StandingDues<'_> {}

struct Own {
    is_behind: bool,
    headline: String,
    details: Vec<String>,
    reference: String,
}

struct Arrears {
    summary: String,
    bar: Bar,
    members: Table,
}

impl<'a> StandingDues<'a> {
    pub(crate) async fn new(
        page: &mut Page<'a>,
        group: &Group,
        denom: &str,
    ) -> Result<Self, Refusal> {
        let req = page.req;
        let cx = req.services();
        let dues = books::own_dues(cx, group).await?;
        let (form, new) = form(req, denom, dues.terms.as_ref());
        let may_set = page
            .permitted(&form, books::require_statement(cx, group))
            .is_some();
        if may_set {
            page.check(&form);
            if let Some(new) = new {
                let next = format!("{}?saved=yes", req.uri.path());
                page.redirect_after(books::set_dues(cx, group, new).await.map(|()| next));
            }
        }
        if !req.query_param("saved").is_empty() {
            page.success(req.t("dues-saved"));
        }
        let accounts = match cx.may(group, Operation::ReadArrears) {
            true => DuesAccounts::of_all(cx, group).await?,
            false => None,
        };
        Ok(Self {
            req,
            account: req.link(
                "page-bank-account",
                paths::below(group.address(), "bank-account"),
            ),
            own: own(req, &dues, denom),
            arrears: accounts.map(|accounts| arrears(page, group, &accounts, denom)),
            terms: dues.terms,
            form: may_set.then_some(form),
        })
    }
}

fn own(req: &RequestContext, dues: &OwnDues, denom: &str) -> Option<Own> {
    let (account, words) = (dues.own.as_ref()?, &req.words);
    let money = |amount: Uint256| words.money(&Coin::new(amount, denom));
    let next_day = dues.terms.as_ref()?.next_day.as_deref();
    let details = [
        Some(say!(
            words,
            "dues-so-far",
            paid = money(account.paid),
            due = money(account.due)
        )),
        next_day.map(|day| say!(words, "dues-next", day = req.full_day(day))),
    ];
    let is_behind = !account.owed.is_zero();
    Some(Own {
        is_behind,
        headline: match is_behind {
            true => say!(words, "dues-you-owe", amount = money(account.owed)),
            false => req.t("dues-up-to-date"),
        },
        details: details.into_iter().flatten().collect(),
        reference: account.reference.clone(),
    })
}

fn arrears(
    page: &mut Page<'_>,
    group: &Group,
    accounts: &DuesAccounts<'_>,
    denom: &str,
) -> Arrears {
    let req = page.req;
    let (mut all, mut total, mut behind) = (0_usize, Uint256::zero(), Vec::new());
    for member in accounts.members() {
        let owed = accounts.owed_by(member);
        all += 1;
        total = total.saturating_add(owed);
        behind.extend((!owed.is_zero()).then_some(member));
    }
    let settled = all - behind.len();
    let amount = |units: Uint256| req.amount(&Coin::new(units, denom));
    let columns = ["member", "dues-paid", "dues-short", "dues-reference"];
    let members = page.table("arrears", columns, behind, |member| {
        let account = accounts.account(member);
        [
            req.member_cell(group, member.seat),
            amount(account.paid),
            amount(account.owed),
            Text::of(account.reference),
        ]
    });
    let total = req.words.money(&Coin::new(total, denom));
    Arrears {
        summary: say!(
            req.words,
            "dues-arrears",
            paid = settled,
            all = all,
            total = total
        ),
        bar: Bar::new(&[("yes", settled as u128)], all as u128),
        members,
    }
}

fn form<'a>(
    req: &'a RequestContext,
    denom: &str,
    terms: Option<&DuesTerms>,
) -> (Form<'a>, Option<NewDues>) {
    let words = &req.words;
    let mut form = Form::new(req, "set-dues");
    let rate = terms.and_then(|terms| terms.rates.last());
    if let Some((terms, rate)) = terms.zip(rate) {
        form.preset("dues-amount", words.amount(rate.amount, denom));
        form.preset("dues-bank", &terms.bank_details);
        form.preset(
            "dues-from",
            terms.next_day.as_ref().unwrap_or(&rate.first_day),
        );
    }
    form.preset(
        "dues-every",
        rate.map_or(Frequency::Year, |rate| rate.every).as_str(),
    );
    form.preset(
        "dues-from",
        books::date_of(req.services(), req.now()).first_of_month(),
    );
    let amount = form.field("dues-amount", Control::Number, |text| {
        let units = words.parse_coin(text, denom)?.amount.to_string();
        units
            .parse::<u64>()
            .map_err(|_| req.t("fault-amount-large"))
    });
    form.in_unit(words.denomination(denom));
    let every = form.term("dues-every", &Frequency::ALL, Frequency::as_str);
    let first_day = form.field("dues-from", Control::Date, |text| Ok(text.to_owned()));
    let bank_details = form.optional(|form| form.bank_details("dues-bank"));
    let is_preset = rate.is_some_and(|rate| rate.voters_only);
    let option = (
        (),
        "voters".to_owned(),
        req.t("dues-voters-only"),
        is_preset,
    );
    let voters_only = !form.checkboxes("dues-who", [option]).is_empty();
    let new = form.submitted(amount.zip(every).zip(first_day));
    let new = new.map(|((amount, every), first_day)| NewDues {
        rate: DuesRate {
            amount,
            every,
            first_day,
            voters_only,
        },
        bank_details: bank_details.unwrap_or_default(),
    });
    (form, new)
}
