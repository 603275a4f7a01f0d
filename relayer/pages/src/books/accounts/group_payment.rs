//! Leads from a member group's dues to the payment in that group's own books.

use folkmoot_journal::Group;
use folkmoot_services::books::accounts::MemberAccount;
use folkmoot_services::books::bank_account::pay_to;
use folkmoot_services::groups::state;
use folkmoot_services::membership::group_in_seat;
use folkmoot_words::say;

use crate::describe::status;
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Link, Text};

pub(super) struct GroupPayment {
    /// The request for a payment, with the amount, the bank account and the reference.
    pub(super) form: Link,
    /// The group's last request. The dues stay open until the payee has recorded it, so somebody could pay twice.
    pub(super) earlier: Option<Text>,
}

impl GroupPayment {
    /// Returns `None` unless one of the visitor's groups owes dues, and keeps books in their currency.
    pub(super) async fn of(
        req: &RequestContext,
        payee: &Group,
        view: &MemberAccount,
    ) -> Result<Option<Self>, Refusal> {
        let words = &req.words;
        let denom = folkmoot_api::books::denom(&view.currency);
        let seat = payee
            .state
            .seats
            .get(view.account)
            .filter(|_| view.owed > 0);
        let payer = seat.and_then(|seat| group_in_seat(&req.model, seat));
        let can_pay = |payer: &&Group| {
            req.belongs_to(payer) && req.books_denom(payer).as_ref() == Some(&denom)
        };
        let Some(payer) = payer.filter(can_pay) else {
            return Ok(None);
        };
        let bank = pay_to(req.services(), payee).await?;
        let title = format!("{} {}", req.t("page-dues"), view.reference);
        let amount = words.amount(view.owed.unsigned_abs(), &denom);
        let mut fields = vec![
            ("payee", "supplier"),
            ("title", title.as_str()),
            ("amount", amount.as_str()),
            ("supplier", payee.name()),
        ];
        fields.extend(
            bank.is_known
                .then_some(("supplier-bank", bank.text.as_str())),
        );
        let earlier = payer
            .proposals()
            .rev()
            .find(|proposal| proposal.view.title.contains(&view.reference));
        state::load_in(req.services(), payer, earlier.as_slice()).await?;
        Ok(Some(Self {
            form: Link {
                label: say!(words, "federation-pay", group = words.foreign(payer.name())),
                href: paths::with(&paths::below(payer.address(), "payments/new"), &fields),
            },
            earlier: earlier.map(|proposal| {
                let label = say!(
                    words,
                    "federation-last-payment",
                    day = words.full_date(proposal.view.opened_at)
                );
                let link = Text::link(
                    label,
                    paths::proposal(payer.address(), proposal.view.proposal),
                );
                link.noted(status::cell(req, payer, proposal).text)
            }),
        }))
    }
}
