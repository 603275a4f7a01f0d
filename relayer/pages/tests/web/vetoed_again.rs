//! Funders learn of a team's payment and veto it, and the team asks for it again.

use harness::venture::{Venture, at};

use super::DAY;
use super::remote_steps::save_page;

#[tokio::test]
async fn the_proposer_is_warned_and_only_a_yes_approves_the_repeat() {
    let (site, mut team, mut overseers) = Venture::overseen().await;
    site.pay_supplier(&site.hikers, &mut team, "A hot tub", "400")
        .await;
    let tub = site.view(&site.hikers).await.proposals;
    let notice = format!("{}-{tub}", site.hikers);
    let veto = [
        ("title", "No tub"),
        ("notice", &notice),
        ("ground", "misaligned_with_purpose"),
    ];
    site.submit(&mut overseers[0], &site.swimmers, "veto", &veto)
        .await;
    site.decide(&site.swimmers, &mut overseers, "yes").await;

    let again = [
        ("title", "A pond"),
        ("amount", "390"),
        ("supplier", "Lakeside"),
    ];
    team[0]
        .open(&at(&site.hikers, "payments/new?payee=supplier"))
        .await
        .prepare("review", &again)
        .await
        .shows(200, "only if the oversight group votes Yes")
        .shows(200, &format!("repeats proposal {tub}, which was vetoed"));
    save_page(&team[0], "vetoed-again-signing");
    let ignored = site
        .pay_supplier(&site.hikers, &mut team, "A water feature", "400")
        .await;
    site.pay_supplier(&site.hikers, &mut team, "A rain barrel", "380")
        .await;
    save_page(team[0].open(&ignored).await, "vetoed-again-waiting");
    site.decide(&site.swimmers, &mut overseers, "yes").await;
    site.wait(30 * DAY).await;
    team[0]
        .open(&at(&site.hikers, "books"))
        .await
        .shows(200, "Pay $380")
        .lacks("Pay $400");
}

#[tokio::test]
async fn the_funders_first_page_and_feed_show_a_payment_under_review() {
    let (site, mut team, mut overseers) = Venture::overseen().await;
    site.pay_supplier(&site.hikers, &mut team, "A hot tub", "400")
        .await;
    let funder = &mut overseers[0];
    funder
        .open(&format!("/groups/{}", site.swimmers))
        .await
        .shows(200, "A hot tub")
        .shows(200, "$400")
        .shows(200, "Review ends")
        .lacks("No proposals are open");
    save_page(funder, "funders-first-page");
    funder
        .open(&at(&site.swimmers, "feed.atom"))
        .await
        .shows(200, "Hikers will pay $400 for “A hot tub” on");
}
