//! Reading a relayer's error responses.

use folkmoot::internal::{RelayerApi, is_refusal, problem};
use folkmoot_protocol::intake::Submitted;
use reqwest::StatusCode;

#[test]
fn a_server_error_is_not_a_refusal() {
    let api = RelayerApi::at("http://127.0.0.1:1").unwrap();
    let error = |status| api.read::<Submitted>(status, "no").unwrap_err();
    assert!(is_refusal(&error(StatusCode::CONFLICT)));
    assert!(!is_refusal(&error(StatusCode::BAD_GATEWAY)));
}

#[test]
fn a_relayer_that_cannot_pay_has_refused_and_is_not_called_unavailable() {
    let api = RelayerApi::at("http://127.0.0.1:1").unwrap();
    let body = r#"{"type":"/problems/cannot-pay","detail":"the budget is spent"}"#;
    let answer = api.read::<Submitted>(StatusCode::SERVICE_UNAVAILABLE, body);
    let error = answer.unwrap_err();
    assert!(is_refusal(&error));
    assert_eq!(
        error.to_string(),
        "relayer http://127.0.0.1:1 can't pay for it: the budget is spent"
    );
}

#[test]
fn a_problem_response_keeps_its_message() {
    let document = r#"{"type":"about:blank","title":"Bad ballot","detail":"it has expired"}"#;
    assert_eq!(problem(document), "it has expired");
    assert_eq!(problem(r#"{"title":"Bad ballot"}"#), "Bad ballot");
    assert_eq!(problem("<html>"), "<html>");
}
