//! A group's bank account.

use folkmoot_services::books::bank_account::{self, BankAccounts, routes};
use folkmoot_services::books::routes::{
    BankDetailsForm, BankDetailsSignature, BooksItemId, BooksStep, MissingSignatures,
    NewBankDetails,
};
use folkmoot_services::preflight::routes::PreparedAct;

use super::operation::{Operation, operation};
use super::prepare::{mode, prepare_in};
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::signing;

type Accounts = Result<BankAccounts, Refusal>;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::SHOW, show),
        operation!(routes::REQUEST, request),
        operation!(routes::FORM, form),
        operation!(routes::SIGN, sign),
        operation!(routes::OBJECT, object),
        operation!(routes::WITHDRAW, withdraw),
        operation!(routes::PROPOSE, propose),
        operation!(routes::APPLY, apply),
    ]
}

async fn show(req: &RequestContext, (): ()) -> Accounts {
    Ok(bank_account::show(req.services(), req.group()?).await?)
}

async fn request(req: &RequestContext, new: NewBankDetails) -> Accounts {
    bank_account::request(req.services(), req.group()?, &new.details).await?;
    show(req, ()).await
}

async fn form(req: &RequestContext, account: BooksItemId) -> Result<BankDetailsForm, Refusal> {
    signing::bank_details::prepare_for_group(req, req.group()?, &account.id).await
}

async fn sign(
    req: &RequestContext,
    signed: BankDetailsSignature,
) -> Result<MissingSignatures, Refusal> {
    let missing = signing::bank_details::add_signature(req, req.group()?, signed).await?;
    Ok(MissingSignatures { missing })
}

async fn object(req: &RequestContext, account: BooksItemId) -> Accounts {
    bank_account::object(req.services(), req.group()?, &account.id).await?;
    show(req, ()).await
}

async fn withdraw(req: &RequestContext, account: BooksItemId) -> Accounts {
    bank_account::withdraw(req.services(), req.group()?, &account.id).await?;
    show(req, ()).await
}

async fn propose(req: &RequestContext, step: BooksStep) -> Result<PreparedAct, Refusal> {
    let order = bank_account::put_to_vote(req.services(), req.group()?, &step.id).await?;
    prepare_in(req, &order.group, order.message, mode(step.dry_run)).await
}

async fn apply(req: &RequestContext, account: BooksItemId) -> Accounts {
    bank_account::apply_decision(req.services(), req.group()?, &account.id).await?;
    show(req, ()).await
}
