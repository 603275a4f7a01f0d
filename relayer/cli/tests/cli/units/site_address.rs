//! Reading a site's public address.

use folkmoot_site::public_url;

#[test]
fn addresses_are_written_as_browsers_write_them() {
    for (typed, origin) in [
        (" Vote.Example.coop ", "https://vote.example.coop"),
        (
            "https://vote.example.coop:443/",
            "https://vote.example.coop",
        ),
        ("http://localhost:8080", "http://localhost:8080"),
        ("bäckerei.example", "https://xn--bckerei-5wa.example"),
    ] {
        assert_eq!(public_url(typed).unwrap(), origin);
    }
    for typed in [
        "",
        "a.example/vote",
        "ftp://a.example",
        "https://me@a.example",
        "a b",
    ] {
        assert!(public_url(typed).is_err(), "{typed}");
    }
}
