//! Lists that are longer than one page.

use super::Club;

#[tokio::test]
async fn the_ledger_stops_after_a_page_but_its_export_is_whole() {
    let club = Club::open().await;
    for _ in 0..55 {
        club.world.contribute(&club.group, 1).await;
    }
    club.settles().await;
    let mut eve = club.member("Eve").await;
    eve.open(&club.at("treasury"))
        .await
        .shows(200, "movements=50")
        .lacks("of 56");
    eve.open(&club.at("treasury?movements=50"))
        .await
        .shows(200, "51 to 56 of 56");
    eve.open(&club.at("treasury?movements=999"))
        .await
        .shows(200, "56 to 56 of 56");
    eve.open(&club.at("treasury?table=movements&format=csv"))
        .await
        .shows(200, ",10000,10000");
}

#[tokio::test]
async fn the_export_link_of_a_search_has_the_rows_that_the_page_shows() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    let search = club.at("proposals?search=t%C3%A9nt");
    eve.open(&search).await.shows(200, "Tent");
    eve.open(&format!("{search}&table=proposals&format=csv"))
        .await
        .shows(200, "Tent");
}
