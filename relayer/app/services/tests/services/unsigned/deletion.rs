//! Deleting unsigned data never loses a text that may have been signed.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::{Choice, ProposalId};
use folkmoot_services::deletion::delete_post;
use folkmoot_services::discussion::topics::{self, Draft};
use folkmoot_services::invitations::forget_unclaimed;
use folkmoot_services::personal_data;
use folkmoot_services::register::unsigned::{MAX_FILE_BYTES, Prepared};
use folkmoot_services::register::{PrivateText, TextKind};
use harness::builders::spend;
use harness::world::DAY;

use super::{Drafter, delete_expired, proposal};

#[tokio::test]
async fn discarding_and_erasing_keep_the_texts_of_a_submitted_order() {
    let club = Drafter::new().await;
    let submitted = club.sealed("Ann", proposal("A tent", vec![])).await;
    club.sealed("Ann", proposal("Abandoned", vec![])).await;
    let vote = ExecuteMsg::Vote {
        proposal: ProposalId(1),
        choice: Choice::No,
        reason: Some("Too dear".to_owned()),
    };
    club.sealed("Ann", vote).await;
    let ann = club.visit("Ann").await;
    let cx = ann.context();
    let texts = Prepared::of(cx, &submitted).await.unwrap();
    texts.keep(cx.db).await.unwrap();

    personal_data::discard_unsigned(cx, &club.address)
        .await
        .unwrap();
    assert_eq!(club.hidden().await, ["A tent", "Too dear"]);
    personal_data::erase(cx, &club.address, None, None)
        .await
        .unwrap();
    assert_eq!(club.hidden().await, ["A tent"]);
    club.send("Ann", &submitted).await;
    assert_eq!(club.title(1).await, "A tent");
}

/// Shares a draft of Ann's whose payment has a receipt, and returns its ID and the message that proposes it.
async fn share_payment(club: &Drafter, receipt: &str) -> (i64, ExecuteMsg) {
    let file = PrivateText::new(TextKind::File, receipt.to_owned());
    let payment = serde_json::json!({ "payee": "Mills", "receipt": file.reference() });
    let record = PrivateText::record(&payment);
    let pay = spend(&record.reference().address("wasm").unwrap(), 1);
    let ann = club.visit("Ann").await;
    let cx = ann.context();
    cx.keep_private(&club.address, &[file, record])
        .await
        .unwrap();
    let act = proposal("Flour", vec![pay]);
    let ExecuteMsg::Propose { proposal: spec } = act.clone() else {
        unreachable!()
    };
    let group = cx.group(&club.address).unwrap();
    let id = topics::share_draft(cx, group, Draft { spec, form: () }).await;
    (id.unwrap(), act)
}

#[tokio::test]
async fn a_drafts_receipt_counts_towards_the_quota_and_is_hidden_with_the_draft_unless_it_is_signed()
 {
    let club = Drafter::new().await;
    let (signed, act) = share_payment(&club, "signed").await;
    club.send("Ann", &act).await;
    let (late, late_act) = share_payment(&club, "tardy").await;
    share_payment(&club, "erased").await;
    assert_eq!(club.hidden().await, [""; 0]);

    let ann = club.visit("Ann").await;
    let cx = ann.context();
    let most = usize::try_from(MAX_FILE_BYTES).unwrap() - 200;
    let file = [PrivateText::new(TextKind::File, "x".repeat(most))];
    let refused = cx.keep_private(&club.address, &file).await.unwrap_err();
    assert!(refused.detail.contains("20000411 bytes"), "{refused}");

    let hidden_receipts = async || {
        let mut hidden = club.hidden().await;
        hidden.retain(|body| !body.contains("payee"));
        hidden
    };
    delete_post(cx, signed).await.unwrap();
    delete_post(cx, late).await.unwrap();
    assert_eq!(hidden_receipts().await, ["tardy"]);
    club.send("Bea", &late_act).await;
    assert_eq!(club.hidden().await, [""; 0]);

    let ann = club.visit("Ann").await;
    personal_data::erase(ann.context(), &club.address, None, None)
        .await
        .unwrap();
    assert_eq!(hidden_receipts().await, ["erased"]);
    club.world.advance(402 * DAY).await;
    delete_expired(&club.visit("Cy").await).await;
    assert_eq!(club.hidden().await, [""; 0]);
}

#[tokio::test]
async fn an_earlier_releases_unproposed_list_is_kept_for_180_days() {
    let club = Drafter::new().await;
    let visit = club.site.visit(None).await;
    let db = visit.context().db;
    let keep_until = (visit.context().now() + 180 * DAY).cast_signed();
    for sql in [
        "INSERT INTO invitees (grp, list, place, token, name, standing, email, keep_until) \
         VALUES ($1, 'old', 0, 'token', 'Hal', 'core', 'hal@example.org', $2)",
        "INSERT INTO invitation_lists (grp, list, sign_by) VALUES ($1, 'old', $2 - 178 * 86400)",
    ] {
        let insert = sqlx::query(sql).bind(&club.address).bind(keep_until);
        insert.execute(db.writer()).await.unwrap();
    }
    for (days, expected) in [(179, 1), (2, 0)] {
        club.world.advance(days * DAY).await;
        let visit = club.site.visit(None).await;
        let cx = visit.context();
        forget_unclaimed(db, cx.registers, cx.chain).await.unwrap();
        let count = sqlx::query_scalar("SELECT count(*) FROM invitees");
        let count: i64 = count.fetch_one(db.readers()).await.unwrap();
        assert_eq!(count, expected);
    }
}
