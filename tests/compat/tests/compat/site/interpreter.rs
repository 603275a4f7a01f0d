//! A site ran its contracts natively, and a replay runs their wasm. A group stores the text of some errors, so both must
//! word an error alike.

use cosmwasm_std::testing::{mock_dependencies, mock_env};
use folkmoot_api::error::with_sentence;
use folkmoot_embedded::{earlier_releases, group_code};
use folkmoot_localnet::NativeCode;

#[test]
fn the_chain_s_own_errors_have_the_same_text_in_wasm_and_in_native_code() {
    let deps = mock_dependencies();
    for query in [
        r#"{"admission":{"group":"nowhere"}}"#,
        r#"{"seat":{"seat":"x"}}"#,
        "{",
    ] {
        let error = |code: &NativeCode| {
            let answer = (code.contract)().query(deps.as_ref(), mock_env(), query.into());
            // Today's contract wraps the chain's text in a code, which earlier ones didn't.
            let error = with_sentence(&answer.unwrap_err().to_string());
            // The chain drops this prefix.
            error
                .strip_prefix("kind: Other, error: ")
                .unwrap_or(&error)
                .to_owned()
        };
        for release in earlier_releases() {
            assert_eq!(error(&release[0]), error(&group_code()), "{query}");
        }
    }
}
