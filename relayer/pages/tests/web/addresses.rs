//! Links that contain the site's own address.

use folkmoot_services::addresses::Addresses;
use serde_json::json;

use super::DAY;
use super::coop::Coop;
use super::host::become_host;
use super::meetings::call;

#[tokio::test]
async fn pages_that_mail_or_print_a_link_to_localhost_warn() {
    const WARNING: &str = "open only on the computer";
    let (mut coop, [mut ada, ..]) = Coop::with_members("members").await;
    let at = coop.club.world.now().await + 30 * DAY;
    let meeting = call(&mut coop.eve, &coop.group, at).await;
    for page in [
        "/notifications".to_owned(),
        coop.at("backup"),
        coop.at("invitations"),
        coop.at(&format!("meetings/{meeting}/notice")),
    ] {
        coop.eve.open(&page).await.shows(200, WARNING);
    }
    let mut host = become_host(&coop.club, "Hal").await;
    host.open("/host/mail").await.shows(200, WARNING);

    let switch = coop.api("join-requests/switch-link");
    for is_on in [true, false] {
        let (_, link) = coop.eve.api_post(&switch, &json!({ "is_on": is_on })).await;
        assert_eq!(link.to_string().contains(WARNING), is_on, "{link}");
    }

    ada.cookies.clear();
    ada.open("/recover").await.shows(200, "card-warning");
}

#[test]
fn a_stored_link_to_one_of_the_sites_pages_follows_its_address() {
    let addresses = Addresses {
        current: "https://new.example".to_owned(),
        former: Vec::new(),
        ended: vec!["https://old.example".to_owned()],
    };
    let updated = addresses.update_link("https://old.example/groups/club#documents");
    assert_eq!(
        updated.unwrap(),
        "https://new.example/groups/club#documents"
    );
    for other in [
        "https://old.example/rules.pdf",
        "https://old.example:8443/groups/club",
        "https://old.example.org/groups/club",
    ] {
        assert_eq!(addresses.update_link(other), None);
    }
}
