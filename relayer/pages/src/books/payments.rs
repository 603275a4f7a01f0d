//! The approved payments that the treasurer makes at the bank, and then marks as paid.

use std::collections::HashMap;

use folkmoot_api::books::is_booked;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_api::msg::SeatView;
use folkmoot_journal::{Group, Movement};
use folkmoot_words::say;
use sqlx::FromRow;

use super::bank_details;
use super::lines::{ENTRY, Line, Source};
use super::records::Party;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page, Text};

#[derive(FromRow)]
pub(super) struct Made {
    payment: String,
    /// The bank's reference for the transfer.
    pub(super) reference: String,
    #[sqlx(try_from = "i64")]
    pub(super) at: u64,
}

/// An approved payment that hasn't been made yet.
pub(super) struct Due<'a> {
    pub(super) key: String,
    pub(super) heading: String,
    /// What it is for, and its receipt.
    pub(super) links: Vec<Text>,
    /// Shown to the treasurer only.
    pub(super) bank_details: Option<String>,
    pub(super) warning: Option<String>,
    pub(super) form: Option<Form<'a>>,
}

/// Identifies a payment. One request could be approved twice, so its record alone isn't enough.
pub(super) fn key(payment: &Movement, repeat: usize) -> String {
    let proposal = payment.proposal.map_or(0, |id| id.0);
    let (payee, amount) = (&payment.other, payment.coin.amount);
    let first = format!("{payee}-{}-{proposal}-{amount}", payment.height);
    match repeat {
        0 => first,
        _ => format!("{first}-{repeat}"),
    }
}

pub(super) fn is_payment(movement: &Movement) -> bool {
    !movement.is_incoming && is_booked(&movement.coin) && movement.cause != ENTRY
}

pub(super) fn is_due(movement: &Movement, repeat: usize, made: &HashMap<String, Made>) -> bool {
    is_payment(movement) && !made.contains_key(&key(movement, repeat))
}

/// Returns the payments that have been made, by [`key`].
pub(super) async fn made(
    req: &RequestContext,
    group: &Group,
) -> Result<HashMap<String, Made>, Refusal> {
    let all = sqlx::query_as("SELECT payment, reference, at FROM payments_made WHERE grp = $1");
    let all: Vec<Made> = all
        .bind(group.address())
        .fetch_all(req.site.db.readers())
        .await?;
    Ok(all
        .into_iter()
        .map(|one| (one.payment.clone(), one))
        .collect())
}

/// Describes a payment that is due, and handles its form if the visitor keeps the books.
pub(super) async fn due<'a>(
    page: &mut Page<'a>,
    group: &Group,
    own: &SeatView,
    line: &Line<'_>,
) -> Result<Due<'a>, Refusal> {
    let (req, words, movement) = (page.req, &page.req.words, line.movement.as_ref());
    let payee = line
        .party
        .clone()
        .unwrap_or_else(|| words.foreign(&movement.other));
    let href = movement
        .proposal
        .map(|id| paths::proposal(group.address(), id));
    let purpose = Text::link(
        words.foreign(line.description.as_deref().unwrap_or_default()),
        href.unwrap_or_default(),
    );
    let mut due = Due {
        key: key(movement, line.repeat),
        heading: say!(
            words,
            "pay-member",
            coins = words.money(&movement.coin),
            name = payee
        ),
        links: vec![purpose],
        bank_details: None,
        warning: None,
        form: None,
    };
    let is_keeper = super::is_keeper(req, group, own);
    if let Source::Payment(payment) = &line.source {
        due.links.extend(payment.receipt_link(req, group));
        let member = match payment.payee {
            Party::Member(seat) => group.state.seats.get(seat),
            Party::Named(_) => None,
        };
        let mut details = Some(payment.bank_details.clone()).filter(|text| !text.is_empty());
        if let Some(member) = member {
            let saved = bank_details::load(req, group, member).await?;
            let changing = saved.changes_at.map(|at| {
                say!(
                    words,
                    "bank-details-changing",
                    at = words.moment(at, req.now())
                )
            });
            let frozen = group
                .is_frozen(member.seat, req.now())
                .then(|| req.t("payee-is-frozen"));
            (details, due.warning) = (saved.current, frozen.or(changing));
        }
        due.bank_details = is_keeper.then(|| {
            details
                .filter(|text| !text.is_empty())
                .unwrap_or_else(|| req.t("no-bank-details"))
        });
    }
    if is_keeper {
        let mut form = Form::about(req, "mark-paid", &due.key);
        let reference = form.line("bank-reference", MAX_NAME);
        if let Some(reference) = form.submitted(reference) {
            page.attempt(mark_paid(req, group, own, &due.key, &reference).await);
        }
        page.check(&form);
        due.form = Some(form);
    }
    Ok(due)
}

async fn mark_paid(
    req: &RequestContext,
    group: &Group,
    own: &SeatView,
    key: &str,
    reference: &str,
) -> Reply {
    let insert = sqlx::query(
        "INSERT INTO payments_made (grp, payment, reference, seat, at) VALUES ($1, $2, $3, $4, $5) ON CONFLICT DO NOTHING",
    );
    let insert = insert.bind(group.address()).bind(key).bind(reference);
    let insert = insert
        .bind(i64::from(own.seat.0))
        .bind(req.now().cast_signed());
    insert.execute(req.site.db.writer()).await?;
    Ok(Answer::redirect(format!("{}?paid=yes", req.uri.path())))
}
