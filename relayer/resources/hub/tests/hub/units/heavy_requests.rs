//! The requests that the gateway limits.

use axum::http::Method;
use folkmoot_gateway::internal::is_heavy;

#[test]
fn head_is_limited_like_get() {
    for method in [Method::GET, Method::HEAD] {
        assert!(is_heavy(&method, "/api/v1/resources"), "{method}");
        assert!(!is_heavy(&method, "/api/v1/events/stream"), "{method}");
    }
    assert!(!is_heavy(&Method::POST, "/api/v1/resources"));
}
