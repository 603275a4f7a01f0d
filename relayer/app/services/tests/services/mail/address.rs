//! The addresses that mail may be sent to.

use folkmoot_mail::public_address;

#[test]
fn no_mail_goes_into_a_private_network() {
    assert!(public_address("ann+coop@mail.example.org").is_some());
    assert!(public_address("ann@пример.рф").is_some());
    let private = [
        "a@localhost",
        "a@printer.LOCAL",
        "a@db.internal",
        "a@db.ｉｎｔｅｒｎａｌ",
        "a@router.home.arpa",
        "a@10.0.0.1",
        "a@[192.168.1.1]",
        "a@[IPv6:::1]",
        "a%db.internal@example.org",
        "a@example.org\r\nBcc: b@example.org",
        "a@db.internal.",
    ];
    for address in private {
        assert_eq!(public_address(address), None, "{address}");
    }
}
