//! How downloads, reports and notices describe a venture's money.

use folkmoot_services::books::{self, Decision, ReportQuery};

use super::clubs::{Participant, finish, founders, pass, spend};
use crate::ventures::funded_venture;

/// Sums the club's own bank transactions, and those that it holds for others.
async fn own_and_held(club: Participant<'_>) -> [i64; 2] {
    let visit = club.site.visit(club.members[0]).await;
    let (cx, group) = visit.in_group(club.address);
    let mut sums = [0, 0];
    for row in Box::pin(books::bank_ledger::rows(cx, group)).await.unwrap() {
        assert!(!row.description.is_empty(), "{row:?}");
        let amount: i64 = row.money.amount.to_string().parse().unwrap();
        let is_held = row.books.address != club.address;
        sums[usize::from(is_held)] += if row.is_incoming { amount } else { -amount };
    }
    sums
}

#[tokio::test]
async fn the_holders_bank_transactions_hold_nothing_after_closing() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    assert_eq!(own_and_held(hikers).await, [60_000, 60_000]);
    spend(&both, 45_000).await;
    hikers.propose(&venture.venture, Decision::Close {}).await;
    pass(&both).await;
    finish(&both).await;
    assert_eq!(own_and_held(hikers).await, [70_000, 0]);
    assert_eq!(own_and_held(swimmers).await, [85_000, 0]);
}

#[tokio::test]
async fn shares_and_refunds_are_neither_income_nor_spending() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    spend(&both, 45_000).await;
    hikers.record(3_000, None).await;
    finish(&both).await;
    swimmers.leave().await;
    let visit = venture.club.visit("Hana").await;
    let (cx, joint) = visit.in_group(&venture.venture);
    let query = ReportQuery::default();
    let report = Box::pin(books::year_report(cx, joint, &query))
        .await
        .unwrap();
    assert_eq!([report.income, report.spending], [3_000, 45_000]);
    assert_eq!(report.members_money, 54_000);
    assert_eq!(report.closing_balance, 12_000);
}

#[tokio::test]
async fn an_entry_for_a_share_says_whose_it_is_to_check_and_who_discarded_it() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    let third = hikers.found_paddlers().await;
    let paddlers = hikers.paddlers(&third);
    paddlers.join(&both).await;
    paddlers.mark_share().await;
    for (club, is_uninvolved) in [(hikers, false), (swimmers, true), (paddlers, false)] {
        let entry = club.books(&venture.venture).await.to_confirm.remove(0);
        let text = entry.details.concat();
        assert_eq!(text.contains("Discard it only if"), is_uninvolved, "{text}");
    }

    hikers.discard(&venture.venture).await;
    let visit = venture.club.visit("Pia").await;
    let (cx, club) = visit.in_group(&third);
    let notice = books::updates(cx, club).await.unwrap().remove(0);
    super::assert_says(&notice.title, "discarded your group's entry");
}

#[tokio::test]
async fn the_report_values_a_share_at_the_end_of_its_year() {
    let venture = funded_venture().await;
    let both = founders(&venture);
    spend(&both, 30_000).await;
    finish(&both).await;
    venture.club.wait_until("2027-02-01T12:00Z").await;
    spend(&both, 15_000).await;
    finish(&both).await;

    let visit = venture.club.visit("Hugo").await;
    let (cx, holder) = visit.in_group(&venture.hikers);
    for (year, bank, share, held) in [
        (2026, 90_000, 20_000, 30_000),
        (2027, 75_000, 10_000, 15_000),
    ] {
        let query = ReportQuery {
            year: Some(year),
            first_month: None,
        };
        let position = Box::pin(books::year_report(cx, holder, &query))
            .await
            .unwrap()
            .position
            .unwrap();
        let amounts: Vec<_> = position
            .has
            .iter()
            .chain(&position.owes)
            .map(|row| row.amount)
            .collect();
        assert_eq!(amounts, [bank, share, held], "{position:?}");
        assert_eq!(position.net, 60_000 + share);
    }
}

#[tokio::test]
async fn a_row_with_a_shares_reference_is_not_offered_as_income() {
    let venture = funded_venture().await;
    let both @ [hikers, _] = founders(&venture);
    let third = hikers.found_paddlers().await;
    let paddlers = hikers.paddlers(&third);
    paddlers.join(&both).await;
    let share = paddlers.books(&venture.venture).await.debts.remove(0);
    let details = share.bank_details.unwrap();
    let reference = details.lines().last().unwrap();

    let visit = venture.club.visit("Hana").await;
    let (cx, holder) = visit.in_group(&venture.hikers);
    let today = books::date_of(cx, cx.now());
    let file = format!("Date,Description,Money in,Money out\n{today},{reference},150.00,");
    books::import_statement(cx, holder, file.as_bytes())
        .await
        .unwrap();
    let row = Box::pin(books::statement_view(cx, holder))
        .await
        .unwrap()
        .rows
        .remove(0);
    assert_eq!((row.obligation, row.venture), (Some(share.id), None));
    let error = Box::pin(books::record_rows(
        cx,
        holder,
        &books::RowSelection::default(),
        "key",
    ))
    .await
    .unwrap_err();
    assert_eq!(error.code, "no-rows-chosen");
}

#[tokio::test]
async fn a_label_has_one_figure_while_a_leavers_refund_is_unpaid() {
    let venture = funded_venture().await;
    let [hikers, swimmers] = founders(&venture);
    swimmers.leave().await;
    let refund = hikers.books(hikers.address).await.to_pay.remove(0);
    assert_eq!(
        refund.description,
        "Refund after leaving “Summer Committee”"
    );
    let site = &venture.club.site;
    site.request_payment("Hana", hikers.address, 15_500).await;
    pass(&[hikers]).await;

    let visit = site.visit("Hana").await;
    let (cx, club) = visit.in_group(hikers.address);
    let report = Box::pin(books::year_report(cx, club, &ReportQuery::default())).await;
    let report = report.unwrap();
    let (bank, owes) = (report.bank.unwrap(), report.position.unwrap().owes);
    assert_eq!(
        [bank.unpaid, bank.held, bank.in_transit],
        [15_500, 60_000, 0]
    );
    let rows = owes.iter().map(|row| (row.label.as_str(), row.amount));
    assert_eq!(
        rows.collect::<Vec<_>>(),
        [
            ("Approved but not yet paid", bank.unpaid),
            ("Held for joint groups and committees", bank.held)
        ]
    );
    for (address, amount) in [(hikers.address, "15500"), (hikers.venture, "20000")] {
        let (cx, group) = visit.in_group(address);
        let unpaid = Box::pin(books::unpaid(cx, group)).await.unwrap().unwrap();
        assert_eq!(unpaid.amount.to_string(), amount);
    }
}
