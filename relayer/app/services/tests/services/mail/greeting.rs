//! The name in the SMTP greeting.

use folkmoot_mail::Mail;

#[test]
fn the_greeting_names_the_site_or_else_the_senders_domain() {
    for (path, origin, name) in [
        ("", "https://vote.example.org:8443", "vote.example.org"),
        ("", "http://localhost:8080", "xn--bckerei-5wa.example"),
        ("", "http://192.0.2.1", "xn--bckerei-5wa.example"),
        ("/own.example", "https://vote.example.org", "own.example"),
    ] {
        let server = format!("smtp://mail.example.org{path}");
        let mail = Mail::new(&server, "Club <club@bäckerei.example>").unwrap();
        assert_eq!(mail.greeting_name(origin), name);
    }
}
