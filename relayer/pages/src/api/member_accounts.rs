//! Members' accounts, and their corrections.

use folkmoot_services::books::accounts::{
    self, AccountAmount, Corrected, CorrectionAnswer, DuesAccount, MemberAccount, MemberPayment,
    NewCorrection, StakesSwitch, WaitingCorrection, routes,
};
use folkmoot_services::books::funding;
use folkmoot_services::paging::{PageQuery, PageRequest, Paged};
use folkmoot_services::preflight::routes::PreparedAct;

use super::operation::{Operation, operation};
use super::prepare::prepare_with_records;
use crate::error::Refusal;
use crate::request::RequestContext;

type Page<T> = Result<Paged<T>, Refusal>;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::ACCOUNTS, list),
        operation!(routes::ACCOUNT, show),
        operation!(routes::CORRECTIONS, waiting),
        operation!(routes::CORRECT, correct),
        operation!(routes::ANSWER, answer),
        operation!(routes::PAYMENTS, payments),
        operation!(routes::TO_REVIEW, to_review),
        operation!(routes::REPAY, repay),
        operation!(routes::SWITCH_STAKES, switch_stakes),
    ]
}

async fn list(req: &RequestContext, query: PageQuery) -> Page<DuesAccount> {
    Ok(accounts::accounts_page(req.services(), req.group()?, &query).await?)
}

async fn show(req: &RequestContext, (): ()) -> Result<MemberAccount, Refusal> {
    // No account has the number 0.
    let number = req.segment("id").parse().unwrap_or_default();
    Ok(accounts::account(req.services(), req.segment("group"), number).await?)
}

async fn waiting(req: &RequestContext, query: PageQuery) -> Page<WaitingCorrection> {
    let mut all = accounts::waiting_corrections(req.services(), req.group()?).await?;
    let page = PageRequest::<u32>::new(&query)?;
    all.retain(|correction| Some(correction.id) > page.after);
    Ok(page.take(all, |correction| correction.id))
}

async fn correct(req: &RequestContext, new: NewCorrection) -> Result<Corrected, Refusal> {
    Ok(accounts::correct(req.services(), req.group()?, new).await?)
}

async fn answer(req: &RequestContext, answer: CorrectionAnswer) -> Result<Corrected, Refusal> {
    Ok(accounts::answer_correction(req.services(), req.group()?, answer).await?)
}

async fn payments(req: &RequestContext, query: PageQuery) -> Page<MemberPayment> {
    Ok(accounts::payments_page(req.services(), req.group()?, false, &query).await?)
}

async fn to_review(req: &RequestContext, query: PageQuery) -> Page<MemberPayment> {
    Ok(accounts::payments_page(req.services(), req.group()?, true, &query).await?)
}

async fn repay(req: &RequestContext, part: AccountAmount) -> Result<PreparedAct, Refusal> {
    let order = accounts::propose_repayment(req.services(), req.group()?, part).await?;
    prepare_with_records(req, &order.group, order.message).await
}

async fn switch_stakes(
    req: &RequestContext,
    switch: StakesSwitch,
) -> Result<StakesSwitch, Refusal> {
    let group = req.group()?;
    funding::switch_stakes(req.services(), group, switch.is_on).await?;
    let is_on = funding::offers_stakes(req.services(), group).await?;
    Ok(StakesSwitch { is_on })
}
