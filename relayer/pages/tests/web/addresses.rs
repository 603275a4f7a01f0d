//! Links that contain the site's own address.

use folkmoot_services::addresses::Addresses;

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
