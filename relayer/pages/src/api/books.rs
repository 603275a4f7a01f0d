//! The books of a group or a joint venture.

use folkmoot_protocol::site_api::Done;
use folkmoot_services::books::bank_ledger::{self, BankLedgerRow};
use folkmoot_services::books::former::{self, FormerLine};
use folkmoot_services::books::funding::{self, FundingSummary, OwnMoney};
use folkmoot_services::books::joint_steps::{self, VentureBalances};
use folkmoot_services::books::opening_entry::{self, OpeningEntry};
use folkmoot_services::books::routes::{
    self, BankDetailsForm, BankDetailsSignature, BooksItemId, BooksProposal, BooksStep,
    EntryToDiscard, FileContent, MissingSignatures, NewBankDetails, OwnBankDetails, PaymentMade,
    StakeStepToPrepare,
};
use folkmoot_services::books::{
    self, Correction, DraftEntry, DuesAccount, LedgerRow, NewCharge, NewDues, NewIncome,
    ObligationSide, ObligationView, Order, OwnDues, PaymentRequest, ReportQuery, ReversibleIncome,
    RowSelection, RowUpdate, StatementView, Status, TransferUpdate, YearReport, bank_details,
};
use folkmoot_services::paging::{PageQuery, Paged};
use folkmoot_services::preflight::Mode;
use folkmoot_services::preflight::routes::PreparedAct;
use folkmoot_services::secret::random_token;

use super::operation::{Operation, operation};
use super::prepare::{mode, prepare_in, prepare_with_records};
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::signing;

type Prepared = Result<PreparedAct, Refusal>;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::STATUS, status),
        operation!(routes::LEDGER, ledger),
        operation!(bank_ledger::LIST, bank_rows),
        operation!(former::LEDGER, former_ledger),
        operation!(joint_steps::routes::VIEW, venture_balances),
        operation!(joint_steps::routes::CORRECT, correct_books),
        operation!(joint_steps::routes::CONFIRM_DEBT, confirm_debt),
        operation!(routes::RECORD_INCOME, record_income),
        operation!(routes::REVERSIBLE, reversible),
        operation!(routes::REVERSE, reverse),
        operation!(routes::CONFIRM, confirm),
        operation!(routes::DISCARD, discard),
        operation!(routes::RECORD_DEBT, record_debt),
        operation!(routes::ACCEPT_HANDOVER, accept_handover),
        operation!(routes::REQUEST_PAYMENT, request_payment),
        operation!(routes::RECEIPT, receipt),
        operation!(routes::MARK_PAID, mark_paid),
        operation!(routes::OBLIGATIONS, obligations),
        operation!(routes::OBLIGATION, obligation),
        operation!(routes::UPDATE_TRANSFERS, update_transfers),
        operation!(routes::WRITE_OFF, write_off),
        operation!(routes::PAY_CLAIM, pay_claim),
        operation!(routes::ENTER_DIFFERENCE, enter_difference),
        operation!(routes::IMPORT_STATEMENT, import_statement),
        operation!(routes::STATEMENT, statement),
        operation!(routes::CORRECT_READING, correct_reading),
        operation!(routes::UPDATE_ROW, update_row),
        operation!(routes::RECORD_ROWS, record_rows),
        operation!(routes::RECORD_CHARGE, record_charge),
        operation!(routes::CANCEL_OWN, cancel_own),
        operation!(routes::PROPOSE_CANCELLATION, propose_cancellation),
        operation!(routes::RETURN_PAYMENT, return_payment),
        operation!(routes::OWN_DUES, own_dues),
        operation!(routes::SET_DUES, set_dues),
        operation!(routes::ARREARS, arrears),
        operation!(routes::REPORT, report),
        operation!(routes::SET_FINANCIAL_YEAR, set_financial_year),
        operation!(routes::MARK_OPENING_ENTRY, mark_opening_entry),
        operation!(routes::PROPOSE, propose),
        operation!(routes::FUNDING, funding_summary),
        operation!(routes::OWN_MONEY, own_money),
        operation!(routes::STAKE_STEP, stake_step),
        operation!(routes::BANK_DETAILS, own_bank_details),
        operation!(routes::BANK_DETAILS_FORM, bank_details_form),
        operation!(routes::SIGN_BANK_DETAILS, sign_bank_details),
        operation!(routes::KEEP_BANK_DETAILS, keep_bank_details),
    ]
}

async fn prepare(req: &RequestContext, order: Order, mode: Mode) -> Prepared {
    prepare_in(req, &order.group, order.message, mode).await
}

async fn status(req: &RequestContext, (): ()) -> Result<Status, Refusal> {
    Ok(books::status(req.services(), req.group()?).await?)
}

async fn ledger(req: &RequestContext, query: PageQuery) -> Result<Paged<LedgerRow>, Refusal> {
    Ok(books::ledger_page(req.services(), req.group()?, &query).await?)
}

async fn bank_rows(
    req: &RequestContext,
    query: PageQuery,
) -> Result<Paged<BankLedgerRow>, Refusal> {
    Ok(bank_ledger::page(req.services(), req.group()?, &query).await?)
}

async fn former_ledger(
    req: &RequestContext,
    query: PageQuery,
) -> Result<Paged<FormerLine>, Refusal> {
    let venture = req.segment("id");
    Ok(former::ledger_page(
        req.services(),
        req.group()?,
        venture,
        &query,
    )?)
}

async fn venture_balances(req: &RequestContext, (): ()) -> Result<VentureBalances, Refusal> {
    Ok(joint_steps::view(req.services(), req.group()?, req.segment("id")).await?)
}

async fn correct_books(req: &RequestContext, _: Done) -> Prepared {
    let draft = joint_steps::correct_books(req.services(), req.group()?, &random_token()).await?;
    prepare_entry(req, draft).await
}

async fn confirm_debt(req: &RequestContext, partner: BooksItemId) -> Result<Done, Refusal> {
    joint_steps::confirm_debt(req.services(), req.group()?, req.segment("id"), &partner.id).await?;
    Ok(Done {})
}

async fn record_income(req: &RequestContext, income: NewIncome) -> Prepared {
    let draft = books::record_income(req.services(), req.group()?, income, &random_token()).await?;
    prepare_entry(req, draft).await
}

async fn reversible(
    req: &RequestContext,
    query: PageQuery,
) -> Result<Paged<ReversibleIncome>, Refusal> {
    Ok(books::reversible_page(
        req.services(),
        req.group()?,
        &query,
    )?)
}

async fn reverse(req: &RequestContext, item: BooksItemId) -> Prepared {
    let draft =
        books::reverse_income(req.services(), req.group()?, &item.id, &random_token()).await?;
    prepare_entry(req, draft).await
}

async fn confirm(req: &RequestContext, step: BooksStep) -> Prepared {
    let order = books::confirm_entry(req.services(), req.group()?, &step.id).await?;
    prepare(req, order, mode(step.dry_run)).await
}

async fn discard(req: &RequestContext, step: EntryToDiscard) -> Prepared {
    let order = books::discard_with_reason(
        req.services(),
        req.group()?,
        &step.id,
        &step.reason,
        mode(step.dry_run),
    )
    .await?;
    prepare(req, order, mode(step.dry_run)).await
}

async fn record_debt(req: &RequestContext, step: BooksStep) -> Prepared {
    let order = if step.dry_run {
        books::preview_debt(req.services(), req.group()?, &step.id).await?
    } else {
        books::record_debt(req.services(), req.group()?, &step.id).await?
    };
    prepare(req, order, mode(step.dry_run)).await
}

async fn accept_handover(req: &RequestContext, step: BooksStep) -> Prepared {
    let order = books::accept_handover(req.services(), req.group()?, &step.id).await?;
    prepare(req, order, mode(step.dry_run)).await
}

async fn request_payment(req: &RequestContext, request: PaymentRequest) -> Prepared {
    let repeat = books::receipt_warning(req.services(), req.group()?, &request);
    let order = books::request_payment(req.services(), req.group()?, request).await?;
    let mut prepared = prepare_with_records(req, &order.group, order.message).await?;
    prepared.warnings.extend(repeat);
    Ok(prepared)
}

async fn receipt(req: &RequestContext, (): ()) -> Result<FileContent, Refusal> {
    let bytes = books::receipt(req.services(), req.segment("group"), req.segment("id")).await?;
    Ok(FileContent {
        content: bytes.into(),
    })
}

async fn mark_paid(req: &RequestContext, payment: PaymentMade) -> Result<Done, Refusal> {
    books::mark_paid(
        req.services(),
        req.group()?,
        &payment.id,
        &payment.reference,
    )
    .await?;
    Ok(Done {})
}

async fn obligations(
    req: &RequestContext,
    query: PageQuery,
) -> Result<Paged<ObligationView>, Refusal> {
    Ok(books::obligations_page(req.services(), req.group()?, &query).await?)
}

async fn obligation(req: &RequestContext, (): ()) -> Result<ObligationView, Refusal> {
    Ok(books::obligation_view(req.services(), req.group()?, req.segment("id")).await?)
}

async fn update_transfers(
    req: &RequestContext,
    update: TransferUpdate,
) -> Result<ObligationView, Refusal> {
    books::update_transfers(req.services(), req.group()?, &update).await?;
    Ok(books::obligation_view(req.services(), req.group()?, &update.id).await?)
}

async fn write_off(req: &RequestContext, side: ObligationSide) -> Prepared {
    let order = books::propose_write_off(req.services(), req.group()?, &side).await?;
    prepare_with_records(req, &order.group, order.message).await
}

async fn pay_claim(req: &RequestContext, side: ObligationSide) -> Prepared {
    let order = books::propose_paying_claim(req.services(), req.group()?, &side).await?;
    prepare_with_records(req, &order.group, order.message).await
}

async fn enter_difference(req: &RequestContext, side: ObligationSide) -> Prepared {
    let draft =
        books::enter_difference(req.services(), req.group()?, &side, &random_token()).await?;
    prepare_entry(req, draft).await
}

async fn import_statement(req: &RequestContext, file: FileContent) -> Result<Done, Refusal> {
    books::import_statement(req.services(), req.group()?, &file.content).await?;
    Ok(Done {})
}

async fn statement(req: &RequestContext, (): ()) -> Result<StatementView, Refusal> {
    Ok(books::statement_view(req.services(), req.group()?).await?)
}

async fn correct_reading(
    req: &RequestContext,
    correction: Correction,
) -> Result<StatementView, Refusal> {
    books::correct_reading(req.services(), req.group()?, &correction).await?;
    statement(req, ()).await
}

async fn update_row(req: &RequestContext, update: RowUpdate) -> Result<StatementView, Refusal> {
    books::update_row(req.services(), req.group()?, &update).await?;
    statement(req, ()).await
}

async fn prepare_entry(req: &RequestContext, draft: DraftEntry) -> Prepared {
    let mut prepared = prepare_with_records(req, &draft.order.group, draft.order.message).await?;
    prepared.warnings.extend(draft.warning);
    Ok(prepared)
}

async fn record_rows(req: &RequestContext, selection: RowSelection) -> Prepared {
    let draft =
        books::record_rows(req.services(), req.group()?, &selection, &random_token()).await?;
    prepare_entry(req, draft).await
}

async fn record_charge(req: &RequestContext, charge: NewCharge) -> Prepared {
    let draft = books::record_charge(req.services(), req.group()?, charge, &random_token()).await?;
    prepare_entry(req, draft).await
}

async fn cancel_own(req: &RequestContext, payment: BooksItemId) -> Result<Done, Refusal> {
    books::cancel_own(req.services(), req.group()?, &payment.id).await?;
    Ok(Done {})
}

async fn propose_cancellation(req: &RequestContext, step: BooksStep) -> Prepared {
    let order = books::propose_cancellation(req.services(), req.group()?, &step.id).await?;
    prepare(req, order, mode(step.dry_run)).await
}

async fn return_payment(req: &RequestContext, payment: BooksItemId) -> Prepared {
    let draft =
        books::return_payment(req.services(), req.group()?, &payment.id, &random_token()).await?;
    prepare_entry(req, draft).await
}

async fn own_dues(req: &RequestContext, (): ()) -> Result<OwnDues, Refusal> {
    Ok(books::own_dues(req.services(), req.group()?).await?)
}

async fn set_dues(req: &RequestContext, dues: NewDues) -> Result<OwnDues, Refusal> {
    books::set_dues(req.services(), req.group()?, dues).await?;
    own_dues(req, ()).await
}

async fn arrears(req: &RequestContext, query: PageQuery) -> Result<Paged<DuesAccount>, Refusal> {
    Ok(books::arrears_page(req.services(), req.group()?, &query).await?)
}

async fn report(req: &RequestContext, query: ReportQuery) -> Result<YearReport, Refusal> {
    Ok(books::year_report(req.services(), req.group()?, &query).await?)
}

async fn mark_opening_entry(
    req: &RequestContext,
    chosen: OpeningEntry,
) -> Result<YearReport, Refusal> {
    opening_entry::mark(req.services(), req.group()?, &chosen).await?;
    report(req, ReportQuery::default()).await
}

async fn set_financial_year(
    req: &RequestContext,
    year: books::FinancialYear,
) -> Result<YearReport, Refusal> {
    books::set_financial_year(req.services(), req.group()?, &year).await?;
    report(req, ReportQuery::default()).await
}

async fn propose(req: &RequestContext, input: BooksProposal) -> Prepared {
    let group = req.group()?;
    let spec = books::decision(req.services(), group, input.decision).await?;
    let order = books::propose(req.services(), group, spec)?;
    prepare(req, order, mode(input.dry_run)).await
}

async fn funding_summary(req: &RequestContext, (): ()) -> Result<FundingSummary, Refusal> {
    Ok(funding::summary(req.services(), req.group()?)?)
}

async fn own_money(req: &RequestContext, (): ()) -> Result<OwnMoney, Refusal> {
    Ok(funding::own_money(req.services(), req.segment("group")).await?)
}

async fn stake_step(req: &RequestContext, input: StakeStepToPrepare) -> Prepared {
    let order = funding::take_step(req.services(), req.group()?, &input.step)?;
    prepare(req, order, mode(input.dry_run)).await
}

async fn own_bank_details(req: &RequestContext, (): ()) -> Result<OwnBankDetails, Refusal> {
    Ok(bank_details::own(req.services(), req.group()?)
        .await?
        .into())
}

async fn bank_details_form(
    req: &RequestContext,
    new: NewBankDetails,
) -> Result<BankDetailsForm, Refusal> {
    signing::bank_details::prepare(req, req.group()?, new.details).await
}

async fn sign_bank_details(
    req: &RequestContext,
    signed: BankDetailsSignature,
) -> Result<MissingSignatures, Refusal> {
    let missing = signing::bank_details::add_signature(req, req.group()?, signed).await?;
    Ok(MissingSignatures { missing })
}

async fn keep_bank_details(req: &RequestContext, _: Done) -> Result<Done, Refusal> {
    bank_details::cancel_change(req.services(), req.group()?).await?;
    Ok(Done {})
}
