//! Where a member is repaid. A change is signed, and waits for the group's key notice, so that a thief with a signed-in
//! phone can't redirect a payment.

use folkmoot_api::msg::{SeatView, WalletSignature};
use folkmoot_journal::Group;
use folkmoot_protocol::site::BankDetails;
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use serde_json::json;

use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Buttons, Form, FormScreen, Notice, Page};
use crate::{paths, signing};

/// The longest bank details, in bytes.
pub(super) const MAX_DETAILS: usize = 500;

/// Returns the details that a current key of the seat has signed. A recovery therefore clears what a thief has set.
pub(super) async fn load(
    req: &RequestContext,
    group: &Group,
    seat: &SeatView,
) -> Result<BankDetails, Refusal> {
    let rows = sqlx::query_as(
        "SELECT holds_from, details, wallet FROM bank_details WHERE grp = $1 AND seat = $2 ORDER BY holds_from",
    );
    let rows = rows.bind(group.address()).bind(i64::from(seat.seat.0));
    let rows: Vec<(i64, String, String)> = rows.fetch_all(req.site.db.readers()).await?;
    let mut saved = BankDetails::default();
    for (from, details, _) in rows
        .into_iter()
        .filter(|(.., key)| seat.holder.keys().contains(&key.as_str()))
    {
        match from.cast_unsigned() {
            from if from <= req.now() => saved.current = Some(details),
            from => (saved.changes_at, saved.announced) = (Some(from), details),
        }
    }
    Ok(saved)
}

/// Stores signed details. A member's first details hold at once, and later ones replace any that are only announced.
pub(crate) async fn save(
    req: &RequestContext,
    group: &str,
    seat: SeatId,
    details: &str,
    (text, signatures): (&str, &[WalletSignature]),
) -> Reply {
    let group = req.chain.group(group).ok_or_else(Refusal::members_only)?;
    let signer = signatures.first().map_or("", |one| one.wallet.key());
    let member = group
        .state
        .seats
        .of(signer)
        .filter(|member| member.seat == seat);
    let member = member.ok_or_else(Refusal::members_only)?;
    if group.is_frozen(seat, req.now()) {
        return Err(Refusal::conflict("frozen"));
    }
    cancel(req, group, seat).await?;
    let from = match load(req, group, member).await?.current {
        Some(_) => group
            .state
            .about
            .charter
            .charter
            .key_notice
            .after(req.now()),
        None => req.now(),
    };
    let insert = sqlx::query(
        "INSERT INTO bank_details (grp, seat, holds_from, details, wallet, proof) VALUES ($1, $2, $3, $4, $5, $6) \
         ON CONFLICT (grp, seat, holds_from) DO UPDATE SET details = $4, wallet = $5, proof = $6",
    );
    let insert = insert
        .bind(group.address())
        .bind(i64::from(seat.0))
        .bind(from.cast_signed())
        .bind(details);
    let insert = insert
        .bind(signer)
        .bind(json!({ "text": text, "signatures": signatures }).to_string());
    insert.execute(req.site.db.writer()).await?;
    Ok(Answer::redirect(paths::below(
        group.address(),
        "bank-details?saved=yes",
    )))
}

async fn cancel(req: &RequestContext, group: &Group, seat: SeatId) -> Result<(), Refusal> {
    let delete =
        sqlx::query("DELETE FROM bank_details WHERE grp = $1 AND seat = $2 AND holds_from > $3");
    let delete = delete
        .bind(group.address())
        .bind(i64::from(seat.0))
        .bind(req.now().cast_signed());
    delete.execute(req.site.db.writer()).await?;
    Ok(())
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, words) = (req.group()?, &req.words);
    let (own, mut page) = (req.member_of(group)?, Page::named(req, "bank-details"));
    let keep = Form::new(req, "keep-bank-details");
    if keep.is_sent() {
        cancel(req, group, own.seat).await?;
        return Ok(Answer::redirect(req.uri.path()));
    }
    let (saved, mut form) = (load(req, group, own).await?, Form::new(req, "review"));
    if req.wants_json() {
        return Ok(Answer::json(saved));
    }
    form.preset("bank-details", saved.current.as_deref().unwrap_or_default());
    let details = form.lines("bank-details", MAX_DETAILS);
    if let Some((details, wallet)) = form.submitted(details).zip(req.wallet.as_ref()) {
        page.attempt(signing::bank_details(req, group, wallet, details).await);
    }
    if let Some(at) = saved.changes_at {
        let (details, at) = (
            words.quoted(&saved.announced.replace('\n', ", ")),
            words.moment(at, req.now()),
        );
        let text = say!(words, "bank-details-announced", details = details, at = at);
        page.notice(Notice::Prompt(text, Buttons::default(), Some(keep)));
    } else if !req.query_param("saved").is_empty() {
        page.success(req.t("bank-details-saved"));
    }
    let notice = words.time(group.state.about.charter.charter.key_notice);
    let intro = [
        req.t("bank-details-private"),
        say!(words, "bank-details-notice", time = notice),
    ];
    FormScreen::new(form).intro(intro).show_on(&mut page);
    page.finish()
}
