//! Checking a site's challenge before signing it.

use folkmoot::internal::check_challenge;
use folkmoot_api::wallet::Wallet;
use folkmoot_wallets::SignIn;

#[test]
fn only_a_sign_in_message_for_the_named_site_is_signed() {
    let wallet = Wallet::Cosmos("wasm1ann".to_owned());
    let origin = "https://vote.example.org";
    let text = SignIn {
        wallet: &wallet,
        origin,
        chain_id: "coop",
        nonce: "1",
        issued: 0,
        expires: 60,
    }
    .to_string();
    assert!(check_challenge(&text, Some(origin)).is_ok());
    assert!(check_challenge(&text, Some("https://other.example.org")).is_err());
    let local = text.replace(origin, "http://localhost:8080");
    assert!(check_challenge(&local, Some("http://127.0.0.1:8080")).is_ok());
    assert!(check_challenge(&local, Some("http://127.0.0.1:8081")).is_err());
    assert!(check_challenge(&format!("Folkmoot order\n{text}"), None).is_err());
}
