//! The Money page's download of the ballots behind each payment.

use harness::venture::{Venture, at};

#[tokio::test]
async fn a_member_gets_her_own_clubs_ballots_and_only_the_vote_of_a_private_partner() {
    let (site, mut hikers, mut swimmers) = Venture::funded().await;
    site.approve_barbecue(&mut hikers, &mut swimmers).await;
    let download = at(&site.venture, "treasury?table=payment-votes&format=csv");
    let sam = &mut swimmers[0];
    sam.open(&at(&site.venture, "treasury"))
        .await
        .shows(200, "Votes behind each payment");
    sam.open(&download)
        .await
        .shows(200, r#"Lakeside”",500.00,"USD",50000"#)
        .shows(200, r#""Summer Committee > Swimmers""#)
        .shows(200, r#""Sam""#)
        .shows(200, &format!(r#""Hikers","{}","yes""#, site.hikers))
        .shows(200, "available to you")
        .lacks("Hana");
    hikers[0]
        .open(&download)
        .await
        .shows(200, r#""Hana""#)
        .lacks(r#""Sam""#);
    let mut stranger = site.signed_in("Zed").await;
    stranger
        .open(&download)
        .await
        .shows(403, "For members only");
}
