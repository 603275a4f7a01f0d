//! Parsing a message broker's URL.

use folkmoot_gateway::topics::Address;
use secrecy::ExposeSecret;

#[test]
fn a_url_has_servers_a_login_and_a_mechanism() {
    let address: Address = "kafka+tls://icn:p%40ss:@a:9093,b:9093?sasl=plain"
        .parse()
        .unwrap();
    let shown = format!("{address:?}");
    assert!(!shown.contains("p@ss"));
    let (user, password) = address.login.unwrap();
    assert_eq!((&*user, password.expose_secret()), ("icn", "p@ss:"));
    assert!(
        shown.contains(r#"servers: ["a:9093", "b:9093"]"#),
        "{shown}"
    );
    assert!(shown.contains("kind: Kafka(Plain)"), "{shown}");
    let is_safe = |url: &str| {
        let address: Address = url.parse().unwrap();
        format!("{address:?}").contains("uses_tls: true")
    };
    assert_eq!(
        ["nats://a", "tls://a", "kafka://a", "kafka+tls://a"].map(is_safe),
        [false, true, false, true]
    );
}

#[test]
fn an_invalid_url_is_rejected_with_a_reason() {
    for (url, expected) in [
        ("amqp://a:1", "to start with"),
        ("a:1", "to start with"),
        ("kafka://", "HOST:PORT"),
        ("kafka://a:1,", "HOST:PORT"),
        ("nats://secret@a:1", "USER:PASSWORD"),
        ("nats://a:1?sasl=plain", "no options"),
        ("kafka://icn:secret@a:1?sasl=plain", "kafka+tls://"),
        ("kafka+tls://a:1?sasl=gssapi", "sasl=scram-sha-512"),
    ] {
        let said = url.parse::<Address>().unwrap_err();
        assert!(said.contains(expected), "{url}: {said}");
    }
}
