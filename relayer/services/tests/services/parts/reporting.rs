//! How downloads, reports and notices describe a venture's money.

use folkmoot_services::books::{self, Decision};

use super::clubs::{Club, finish, founders, pass, spend};
use crate::ventures::Venture;

/// Sums the club's own bank transactions, and those that it holds for others.
async fn own_and_held(club: Club<'_>) -> [i64; 2] {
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
    let venture = Box::pin(Venture::funded()).await;
    let both @ [hikers, swimmers] = founders(&venture);
    assert_eq!(own_and_held(hikers).await, [60_000, 60_000]);
    spend(&both, 45_000).await;
    hikers.propose(&venture.address, Decision::Close {}).await;
    pass(&both).await;
    finish(&both).await;
    assert_eq!(own_and_held(hikers).await, [70_000, 0]);
    assert_eq!(own_and_held(swimmers).await, [85_000, 0]);
}

#[tokio::test]
async fn shares_and_refunds_are_neither_income_nor_spending() {
    let venture = Box::pin(Venture::funded()).await;
    let both @ [hikers, swimmers] = founders(&venture);
    spend(&both, 45_000).await;
    hikers.record(3_000, None).await;
    finish(&both).await;
    swimmers.leave().await;
    let visit = venture.site.visit("Hana").await;
    let (cx, joint) = visit.in_group(&venture.address);
    let query = books::ReportQuery::default();
    let report = Box::pin(books::year_report(cx, joint, &query))
        .await
        .unwrap();
    assert_eq!([report.income, report.spending], [3_000, 45_000]);
    assert_eq!(report.members_money, 54_000);
    assert_eq!(report.closing_balance, 12_000);
}

#[tokio::test]
async fn an_entry_for_a_share_says_whose_it_is_to_check_and_who_discarded_it() {
    let venture = Box::pin(Venture::funded()).await;
    let both @ [hikers, swimmers] = founders(&venture);
    let third = hikers.found_paddlers().await;
    let paddlers = hikers.paddlers(&third);
    paddlers.join(&both).await;
    paddlers.mark_share().await;
    for (club, is_uninvolved) in [(hikers, false), (swimmers, true), (paddlers, false)] {
        let entry = club.books(&venture.address).await.to_confirm.remove(0);
        let text = entry.details.concat();
        assert_eq!(text.contains("Discard it only if"), is_uninvolved, "{text}");
    }

    hikers.discard(&venture.address).await;
    let visit = venture.site.visit("Pia").await;
    let (cx, club) = visit.in_group(&third);
    let notice = books::updates(cx, club).await.unwrap().remove(0);
    super::assert_says(&notice.title, "discarded your group's entry");
}
