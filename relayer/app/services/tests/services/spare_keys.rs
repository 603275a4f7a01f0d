//! Which passkeys are a backup after the site's address has changed.

use folkmoot_api::wallet::Wallet;
use folkmoot_services::Context;
use folkmoot_services::addresses::Addresses;
use folkmoot_services::hosting::{has_spare_key, record_visit};
use folkmoot_services::register::Registers;
use folkmoot_services::restrictions::Restrictions;
use harness::club::HIKERS;
use harness::site::DefaultSite;

#[tokio::test]
async fn after_a_move_has_ended_an_older_passkey_counts_only_once_it_has_signed_in() {
    let (site, _) = DefaultSite::with_club().await;
    let older = site.visit(HIKERS[0]).await;
    let newer = site.visit(HIKERS[1]).await;
    let addresses = Addresses {
        current: "https://new.example".to_owned(),
        former: Vec::new(),
        ended: vec!["https://old.example".to_owned()],
    };
    let registers = &Registers::new(Restrictions::default(), Some(addresses));
    let [older, cx] = [&older, &newer].map(|visit| Context {
        registers,
        ..visit.context()
    });
    let own = cx.wallet().unwrap();
    let keys = [older.wallet().unwrap(), own];
    let wallets = keys.map(|key| Wallet::Passkey(key.to_owned()));

    assert!(!has_spare_key(cx, &wallets, own).await.unwrap());
    record_visit(older).await.unwrap();
    assert!(has_spare_key(cx, &wallets, own).await.unwrap());
}
