//! The page of a group's bank account, on which members enter it, sign it and object to it.

use askama::Template;
use folkmoot_api::msg::WalletSignature;
use folkmoot_journal::Group;
use folkmoot_services::books::bank_account::{self, AccountStep, BankAccount};
use folkmoot_services::books::require_statement;
use folkmoot_words::say;

use super::orders;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page, Text};
use crate::{paths, signing};

/// Each step's form. The account's ID follows the name in the form's ID.
const FORMS: [(AccountStep, &str); 5] = [
    (AccountStep::Sign, "sign-account"),
    (AccountStep::Propose, "propose-account"),
    (AccountStep::Apply, "apply-account"),
    (AccountStep::Object, "object-to-account"),
    (AccountStep::Withdraw, "withdraw-account"),
];

#[derive(Template)]
#[template(path = "screens/bank_account.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    cards: Vec<Card<'a>>,
    /// Says how a change is protected.
    rule: String,
    form: Option<Form<'a>>,
}

struct Card<'a> {
    heading: String,
    details: Text,
    sentences: String,
    warning: Option<String>,
    proposal: Option<Text>,
    forms: Vec<Form<'a>>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let accounts = bank_account::show(req.services(), group).await?;
    let mut page = Page::named(req, "bank-account");
    for (step, name) in FORMS {
        if let Some(id) = req.form_value("form").strip_prefix(name) {
            page.attempt(take_step(req, group, step, id).await);
        }
    }
    let mut form = Form::new(req, "enter-account");
    let details = form.bank_details("bank-details");
    let may_request = page
        .permitted(&form, require_statement(req.services(), group))
        .is_some();
    if may_request {
        page.check(&form);
        if let Some(details) = form.submitted(details) {
            page.attempt(enter(req, group, &details).await);
        }
    }
    let mut cards = Vec::new();
    if let Some(account) = &accounts.current {
        let mut current = card(req, group, "group-account-current", account);
        current.warning = (!accounts.is_confirmed).then(|| req.t("group-account-dues-only"));
        cards.push(current);
    }
    if let Some(account) = &accounts.change {
        cards.push(card(req, group, "group-account-next", account));
    }
    let rule = say!(
        req.words,
        "group-account-rule",
        time = req.words.time(accounts.notice)
    );
    page.screen(&Screen {
        req,
        cards,
        rule,
        form: may_request.then_some(form),
    });
    page.finish()
}

fn card<'a>(
    req: &'a RequestContext,
    group: &Group,
    heading: &str,
    account: &BankAccount,
) -> Card<'a> {
    let offered = FORMS
        .into_iter()
        .filter(|(step, _)| account.steps.contains(step));
    Card {
        heading: req.t(heading),
        details: Text::quote(&account.details),
        sentences: account.sentences.join(" "),
        warning: None,
        proposal: account
            .proposal
            .map(|id| req.link("to-the-proposal", paths::proposal(group.address(), id))),
        forms: offered
            .map(|(_, name)| Form::about(req, name, &account.id))
            .collect(),
    }
}

/// Goes on to the signing page, unless the caller's signature would add nothing.
async fn enter(req: &RequestContext, group: &Group, details: &str) -> Reply {
    let id = bank_account::request(req.services(), group, details).await?;
    if bank_account::to_sign(req.services(), group, &id)
        .await
        .is_err()
    {
        return Ok(Answer::redirect(req.uri.path()));
    }
    take_step(req, group, AccountStep::Sign, &id).await
}

async fn take_step(req: &RequestContext, group: &Group, step: AccountStep, id: &str) -> Reply {
    let cx = req.services();
    match step {
        AccountStep::Sign => {
            let form = signing::bank_details::prepare_for_group(req, group, id).await?;
            return Ok(Answer::redirect(format!("/sign/{}", form.request)));
        }
        AccountStep::Propose => {
            let order = bank_account::put_to_vote(cx, group, id).await;
            return orders::sign(req, order, "page-propose", Vec::new()).await;
        }
        AccountStep::Apply => bank_account::apply_decision(cx, group, id).await?,
        AccountStep::Object => bank_account::object(cx, group, id).await?,
        AccountStep::Withdraw => bank_account::withdraw(cx, group, id).await?,
    }
    Ok(Answer::redirect(req.uri.path()))
}

/// Stores the signed text and its verified signatures, and returns to the page.
pub(crate) async fn save(
    req: &RequestContext,
    group: &str,
    id: &str,
    text: &str,
    signatures: &[WalletSignature],
) -> Reply {
    bank_account::sign(req.services(), req.group_at(group)?, id, text, signatures).await?;
    Ok(Answer::redirect(paths::below(group, "bank-account")))
}
