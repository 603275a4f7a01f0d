//! The form with which any member asks for a payment from the books, and the download of its receipt.

use cosmwasm_std::Coin;
use folkmoot_api::limits::{MAX_NAME, MAX_TITLE};
use folkmoot_journal::Group;
use folkmoot_services::books::{
    self, MAX_RECEIPT, MAX_TEXT, NewReceipt, Payee, PaymentRequest, bank_details,
};
use folkmoot_services::membership::Membership;
use folkmoot_services::permissions::Operation;
use folkmoot_words::say;

use super::fund::{paying_round, round_note};
use super::orders::sign;
use crate::discussion::threads;
use crate::meetings::motions::add_meeting_field;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Buttons, Form, FormScreen, Layout, Notice, Page, Text};
use crate::{discussion, paths};

#[derive(Clone, Copy, PartialEq, Eq)]
enum PayeeKind {
    Me,
    Member,
    Supplier,
    Group,
}

impl PayeeKind {
    const ALL: [Self; 4] = [Self::Me, Self::Member, Self::Supplier, Self::Group];

    /// Returns the value of the query parameter `payee`.
    const fn as_str(self) -> &'static str {
        match self {
            Self::Me => "me",
            Self::Member => "member",
            Self::Supplier => "supplier",
            Self::Group => "group",
        }
    }
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let denom = books::require_running(req.services(), group)?;
    let own = req.proposer_in(group)?;
    let mut page = Page::new(req, req.t("money-request"));
    if books::awaits_holder(group) {
        page.warning(req.t("parts-awaits-holder"));
    }
    let is_chosen = |kind: &PayeeKind| kind.as_str() == req.query_param("payee");
    let chosen = PayeeKind::ALL.into_iter().find(is_chosen);
    let kind = chosen.unwrap_or(if own.is_direct() {
        PayeeKind::Me
    } else {
        PayeeKind::Supplier
    });
    let mut form = Form::new(req, "review").prefilled();
    if !own.is_direct() && group.remote().is_none() {
        form.button("draft");
    }
    threads::fill_in(&mut form, group).await?;
    let request = read(&mut form, &own, &denom, kind);
    add_meeting_field(&mut form, group).await;
    if let Some(request) = form.submitted(request) {
        threads::note_proposal(req, group, &request.description, None).await?;
        let reply = submit(req, group, &denom, request).await;
        page.attempt_form(&mut form, reply);
    }
    if books::allowances(req.services(), group).is_empty() {
        crate::signing::warn_unless_proposer(&mut page, group);
    }
    let is_elsewhere = !own.is_direct() && bank_details::is_paid_elsewhere(req.services(), group);
    if kind == PayeeKind::Me
        && req
            .services()
            .may(own.home, Operation::ManageOwnBankDetails)
        && bank_details::own(req.services(), own.home)
            .await?
            .current
            .is_none()
    {
        ask_for_bank_details(&mut page, own.home, is_elsewhere);
    }
    let mut screen = FormScreen::new(form)
        .intro([req.t(about(group, &own, kind, is_elsewhere))])
        .intro(round_note(req, group))
        .intro(req.proposing_note(group));
    for tab in PayeeKind::ALL {
        let href = page.url_with(&[("payee", tab.as_str())]);
        let link = Text::link(req.words.term("payee", tab.as_str()), href);
        screen.tabs.push((link, tab == kind));
    }
    screen.show_on(&mut page);
    page.finish()
}

fn ask_for_bank_details(page: &mut Page<'_>, home: &Group, is_elsewhere: bool) {
    let req = page.req;
    let link = req.link(
        "add-bank-details",
        paths::below(home.address(), "bank-details"),
    );
    let key = if is_elsewhere {
        "bank-details-needed-now"
    } else {
        "bank-details-missing"
    };
    page.notice(Notice::Warning(req.t(key), Buttons::new([link])));
}

/// Returns the key of the sentence that says who pays, and from which account.
fn about(group: &Group, own: &Membership<'_>, kind: PayeeKind, is_elsewhere: bool) -> &'static str {
    match kind {
        _ if group.budget().is_some() => "request-about-committee",
        _ if own.is_direct() => "request-about",
        PayeeKind::Me if is_elsewhere => "request-about-repay-elsewhere",
        PayeeKind::Member if is_elsewhere => "request-about-member-elsewhere",
        PayeeKind::Me | PayeeKind::Member => "request-about-joint-member",
        PayeeKind::Supplier | PayeeKind::Group => "request-about-joint",
    }
}

fn read(
    form: &mut Form<'_>,
    own: &Membership<'_>,
    denom: &str,
    kind: PayeeKind,
) -> Option<PaymentRequest> {
    let description = form.line("title", MAX_TITLE);
    form.describe_as("payment-for");
    let amount = form.booked_amount(denom);
    let payee = match kind {
        PayeeKind::Me => Some(Payee::Me),
        PayeeKind::Member => form.seat(own.home, |_| true).map(Payee::Member),
        PayeeKind::Supplier => read_supplier(form),
        PayeeKind::Group => form.other_group(own.group()).map(Payee::Group),
    };
    let receipt = match kind {
        PayeeKind::Group => None,
        _ => read_receipt(form),
    };
    let text = form.optional(|form| form.lines("text", MAX_TEXT));
    let role = read_allowance(form, own.group());
    let from_round = paying_round(form, own.group()).is_some() && role.is_none();
    Some(PaymentRequest {
        from_round,
        payee: payee?,
        amount: amount?,
        description: description?,
        text,
        receipt,
        role,
    })
}

fn read_supplier(form: &mut Form<'_>) -> Option<Payee> {
    let name = form.line("supplier", MAX_NAME);
    let details = form.optional(|form| form.bank_details("supplier-bank"));
    Some(Payee::Supplier {
        name: name?,
        bank_details: details.unwrap_or_default(),
    })
}

fn read_receipt(form: &mut Form<'_>) -> Option<NewReceipt> {
    let req = form.req;
    let name = form.optional(|form| form.file(MAX_TITLE));
    form.describe_as("receipt");
    form.lay_out(Layout::Photo(MAX_RECEIPT as u64));
    let name = name?;
    let content = req.file.to_vec().into();
    Some(NewReceipt { name, content })
}

/// Reads the role whose allowance pays, if the member holds one that could.
fn read_allowance(form: &mut Form<'_>, group: &Group) -> Option<String> {
    let words = &form.req.words;
    let allowances = books::allowances(form.req.services(), group);
    allowances.first()?;
    let options = allowances.into_iter().map(|(role, left)| {
        let label = say!(
            words,
            "from-allowance",
            role = words.quoted_name(role),
            left = words.money(left)
        );
        (role.to_owned(), role.to_owned(), label)
    });
    form.optional(|form| form.choice("pay-from", options))
}

async fn submit(
    req: &RequestContext,
    group: &Group,
    denom: &str,
    request: PaymentRequest,
) -> Reply {
    let cx = req.services();
    if req.form_value("button") == "draft" {
        let spec = books::payment_proposal(cx, group, request).await?;
        return discussion::share_draft(req, group, spec).await;
    }
    if request.role.is_none() {
        let order = books::request_payment(cx, group, request).await?;
        return sign(req, Ok(order), "page-propose", Vec::new()).await;
    }
    let payee = match &request.payee {
        Payee::Me => req.member_name(group, req.member_of(group)?.seat),
        Payee::Member(seat) => req.member_name(group, *seat),
        Payee::Supplier { name, .. } => req.words.quoted(name),
        Payee::Group(address) => req.group_link(address).text,
    };
    let mut summary = vec![
        ("payment-for", req.words.foreign(&request.description)),
        ("amount", req.words.money(&Coin::new(request.amount, denom))),
        ("to", payee),
    ];
    let repeat = books::receipt_warning(cx, group, &request);
    summary.extend(repeat.map(|warning| ("repeated-receipt", warning)));
    let order = books::request_payment(cx, group, request).await;
    sign(req, order, "act-spend-allowance", summary).await
}

pub(crate) async fn receipt(req: &RequestContext) -> Reply {
    let content = books::receipt(req.services(), req.segment("group"), req.segment("id")).await?;
    Ok(Answer::Download(
        req.query_param("name").to_owned(),
        content,
    ))
}
