//! Recognising the URLs of this machine.

use folkmoot_hub::is_loopback;

#[test]
fn this_machine_is_recognised_in_any_spelling() {
    let hosts = [
        "localhost.",
        "127.1",
        "0.0.0.0",
        "[::]",
        "[::ffff:127.0.0.1]",
    ];
    for host in hosts {
        assert!(is_loopback(&format!("https://{host}:8443")), "{host}");
    }
    assert!(!is_loopback("https://localhost.example.org"));
}
