//! Directors who belong to the group that a payment goes to.

use super::{BOARD_DECIDES, LUIS, MAYA, MEMBERS_DECIDE, Shop, TOM};

const PAY_GROUP: &str = "payments/new?payee=group";

#[tokio::test]
async fn a_member_of_the_receiving_group_counts_as_a_payee() {
    let mut shop = Shop::open().await;
    let (bakery, _) = shop.site.add_club("Bakery", ["Maya", "Luis", "Bo"]).await;
    let (mill, _) = shop.site.add_club("Mill", ["Maya", "Milo", "Mia"]).await;
    let request = |group| [("title", "Flour"), ("amount", "50"), ("group", group)];
    shop.review(TOM, PAY_GROUP, &request(bakery.as_str()))
        .await
        .shows(200, MEMBERS_DECIDE)
        .shows(
            200,
            "without members of the group that would receive the money",
        )
        .lacks("Maya");

    shop.review(MAYA, PAY_GROUP, &request(mill.as_str()))
        .await
        .shows(200, BOARD_DECIDES)
        .lacks("Also vote Yes");
    shop.sign(MAYA).await;
    for (director, is_asked) in [(MAYA, false), (LUIS, true)] {
        let (_, tasks) = shop.members[director].api_get("/api/v1/inbox").await;
        assert_eq!(tasks.to_string().contains("Flour"), is_asked, "{tasks}");
    }
}
