//! What a treasurer sees after a restore has lost the marks of payments.

use folkmoot_database::Database;
use folkmoot_services::{database, restores};
use harness::venture::books::{PAY, PAY_SHARE, follow, pay};
use harness::venture::{Venture, at};

use super::DAY;

const WARNING: &str = "This transfer may already have been made";

/// Records a restore at the present moment, which ends every session.
async fn restore(site: &Venture) {
    let source = site.club.config.pages_database().unwrap();
    let db = Database::open(source, &database::schema()).await.unwrap();
    let now = site.club.world.now().await;
    restores::record(&db, now - DAY..now, true).await.unwrap();
    site.wait(60).await;
}

#[tokio::test]
async fn each_payment_from_before_a_restore_has_a_warning() {
    let (site, mut hikers, mut swimmers) = Box::pin(Venture::funded()).await;
    site.approve_barbecue(&mut hikers, &mut swimmers).await;
    let request = [("title", "Maps"), ("amount", "42.80")];
    let form = at(&site.hikers, "payments/new");
    site.act(&mut hikers[1], &form, "review", &request).await;
    site.pass_in(&site.hikers, &mut hikers).await;
    follow(&mut hikers[0], PAY).await.lacks(WARNING);

    restore(&site).await;
    let mut hikers = [
        site.signed_in("Hana").await,
        site.signed_in("Hugo").await,
        site.signed_in("Hedy").await,
    ];
    let page = follow(&mut hikers[0], PAY).await.shows(200, "Pay $500");
    assert_eq!(page.html.matches(WARNING).count(), 2, "{}", page.html);
    let status = format!("/api/v1{}", at(&site.hikers, "books"));
    let (_, status) = hikers[0].api_get(&status).await;
    let warning = status["to_pay"][0]["warning"].as_str().unwrap();
    assert!(warning.contains(WARNING), "{status}");
    pay(&mut hikers[0], "Pay $42.80").await;
    pay(&mut hikers[0], "Pay $500").await;

    site.act(&mut hikers[1], &form, "review", &request).await;
    site.pass_in(&site.hikers, &mut hikers).await;
    follow(&mut hikers[0], PAY).await.lacks(WARNING);
}

#[tokio::test]
async fn a_share_from_before_a_restore_has_a_warning() {
    let (site, _, _) = Box::pin(Venture::running()).await;
    restore(&site).await;
    let mut sam = site.signed_in("Sam").await;
    follow(&mut sam, PAY_SHARE).await.shows(200, WARNING);
}
