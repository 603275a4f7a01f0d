//! Finding a client's address behind proxies.

use axum::http::{HeaderMap, HeaderValue};
use folkmoot_server::internal::client;
use folkmoot_server::{Limits, ProxyHeader};

fn asks(from: &str, header: ProxyHeader, lines: &[(&'static str, &str)]) -> Option<String> {
    let limits = Limits {
        proxies: ["127.0.0.1/32", "10.0.0.0/8"]
            .map(|net| net.parse().unwrap())
            .to_vec(),
        proxy_header: header,
        ..Limits::default()
    };
    let mut headers = HeaderMap::new();
    for (name, value) in lines {
        headers.append(*name, HeaderValue::from_str(value).unwrap());
    }
    let client = client(from.parse().unwrap(), &headers, &limits);
    client.map(|address| address.to_string())
}

#[test]
fn the_client_address_is_the_one_that_the_last_proxy_saw() {
    let x = |from, line| {
        asks(
            from,
            ProxyHeader::XForwardedFor,
            &[("x-forwarded-for", line)],
        )
    };
    let some = |address: &str| Some(address.to_owned());
    assert_eq!(x("127.0.0.1", "1.1.1.1, 2.2.2.2"), some("2.2.2.2"));
    assert_eq!(x("::ffff:127.0.0.1", "2.2.2.2:4711"), some("2.2.2.2"));
    assert_eq!(
        x("127.0.0.1", "1.1.1.1, 2.2.2.2, 10.9.8.7"),
        some("2.2.2.2")
    );
    assert_eq!(x("127.0.0.1", "1.1.1.1, unknown"), None);
    assert_eq!(x("127.0.0.1", ""), None);
    assert_eq!(x("3.3.3.3", "1.1.1.1"), some("3.3.3.3"), "it is no proxy");
    let lines = [
        ("x-forwarded-for", "1.1.1.1"),
        ("x-forwarded-for", "2.2.2.2"),
    ];
    assert_eq!(
        asks("127.0.0.1", ProxyHeader::XForwardedFor, &lines),
        some("2.2.2.2")
    );
    // A header that the proxy doesn't set came from the client.
    let made_up = [("forwarded", "for=1.1.1.1")];
    assert_eq!(
        asks("127.0.0.1", ProxyHeader::XForwardedFor, &made_up),
        None
    );
}

#[test]
fn the_forwarded_header_is_parsed_and_an_ipv6_prefix_is_one_client() {
    let forwarded = |line| asks("127.0.0.1", ProxyHeader::Forwarded, &[("forwarded", line)]);
    let some = |address: &str| Some(address.to_owned());
    assert_eq!(
        forwarded("for=1.1.1.1, proto=https;For=2.2.2.2"),
        some("2.2.2.2")
    );
    let long = "for=\"[2001:db8:1:2:3:4:5:6]:4711\";by=1.1.1.1";
    assert_eq!(forwarded(long), some("2001:db8:1:2::"));
    assert_eq!(forwarded("for=_hidden"), None);
}
