//! A federation that oversees a team, while one of its co-ops votes in its own group.

use harness::venture::at;

use super::valley::Valley;
use crate::between;
use crate::remote_steps::save_page;

#[tokio::test]
async fn everybody_who_votes_on_a_veto_reads_the_decision() {
    let (site, mut valley, mut hikers, mut team) = Valley::founded().await;
    hikers[0].open(&valley.at("federation/pass-vote")).await;
    hikers[0]
        .send("pass-vote", &[("coop-group", &site.hikers)])
        .await;
    let passing = hikers[0].path.clone();
    Box::pin(site.agree(&mut hikers[0], &passing)).await;
    Box::pin(site.agree(&mut hikers[1], &passing)).await;
    Box::pin(site.decide(&site.hikers, &mut hikers, "yes")).await;
    hikers[1]
        .open(&at(&site.swimmers, "books"))
        .await
        .shows(403, "");

    let dana = &mut valley.delegates[0];
    let terms = [
        ("side", "overseer"),
        ("other", "Swimmers"),
        ("funders", "on"),
    ];
    let plan = Box::pin(site.plan_oversight(dana, &valley.address, &terms)).await;
    let promised = between(
        &team[0].open(&plan.links[0]).await.html,
        "votes for waits ",
        ".",
    )
    .to_owned();
    Box::pin(site.agree(&mut team[0], &plan.links[0])).await;
    team[0]
        .shows(200, &format!("votes for waits {promised}."))
        .shows(200, "admits no funders");
    Box::pin(site.agree(dana, &plan.page)).await;
    Box::pin(site.decide(&valley.address, &mut valley.delegates[..2], "yes")).await;
    Box::pin(site.decide(&site.hikers, &mut hikers, "yes")).await;
    Box::pin(site.agree(&mut team[0], &plan.page)).await;
    Box::pin(site.decide_on_rules(&site.swimmers, &mut team, "yes")).await;

    let decision = Box::pin(site.pay_supplier(&site.swimmers, &mut team, "A hot tub", "80")).await;
    let notice = format!(
        "{}-{}",
        site.swimmers,
        site.view(&site.swimmers).await.proposals
    );
    let veto = [
        ("title", "No"),
        ("notice", &notice),
        ("ground", "misaligned_with_purpose"),
    ];
    Box::pin(site.submit(&mut valley.delegates[0], &valley.address, "veto", &veto)).await;
    site.wait(1).await;
    let number = site.view(&site.hikers).await.proposals;
    for page in [decision, at(&site.hikers, &format!("proposals/{number}"))] {
        hikers[1]
            .open(&page)
            .await
            .shows(200, "Pay $80 to “Timber Yard”");
    }
    save_page(&hikers[1], "coops-vote-on-veto");
    team[0]
        .open(&at(&site.hikers, "books"))
        .await
        .shows(403, "");
}
