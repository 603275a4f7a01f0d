//! What a member does in the web app, from opening the form to seeing the result.

use std::time::Duration;

use folkmoot_wallets::InvitationKey;
use harness::browser::{Browser, between};
use serde_json::Value;

use super::data;
use super::site::Site;
use crate::common::Failure;

/// A receipt is polled rarely, so that polling adds little to the cost.
const POLL: Duration = Duration::from_secs(1);
const MAX_RELOADS: usize = 30;

/// Returns a browser that hasn't signed in.
pub async fn visitor(site: &Site, member: usize) -> Browser {
    let mut browser = Browser::at(site.origin(), data::key_name(member).leak()).await;
    site.public_url().clone_into(&mut browser.site_url);
    browser
}

pub async fn signed_in(site: &Site, member: usize) -> Browser {
    let mut browser = visitor(site, member).await;
    browser.sign_in("/my-data").await.shows(200, "");
    browser
}

/// Opens a page, sends one of its forms, signs, and waits until the chain has the result.
pub async fn act(browser: &mut Browser, page: &str, form: &str, fields: &[(&str, &str)]) {
    browser.open(page).await.send(form, fields).await;
    sign(browser).await;
}

pub async fn sign(browser: &mut Browser) {
    browser.shows(200, "<pre lang=\"en\">").sign().await;
    while browser.html.contains("data-state=\"received\"") {
        tokio::time::sleep(POLL).await;
        let receipt = browser.path.clone();
        browser.open(&receipt).await;
    }
    browser.shows(200, "data-state=\"counted\"");
}

/// Records income, which a second member then confirms.
pub async fn record_income(
    recorder: &mut Browser,
    confirmer: &mut Browser,
    books: &str,
    nth: usize,
) {
    let description = data::title(nth);
    let fields = [
        ("amount", "12.50"),
        ("income-for", description.as_str()),
        ("payer", "3"),
        ("date", "2026-01-05"),
    ];
    act(recorder, books, "record-income", &fields).await;
    let entry = between(
        &confirmer.open(books).await.html,
        "id=\"form-confirm-entry",
        "\"",
    );
    let form = format!("confirm-entry{entry}");
    confirmer.send(&form, &[]).await;
    sign(confirmer).await;
}

/// Opens an invitation's link, signs in, and sends what the page's script would.
pub async fn join(browser: &mut Browser, link: &str) -> Result<(), Failure> {
    let (path, key) = InvitationKey::from_link(link).ok_or("not an invitation's link")?;
    browser.open(path).await.shows(200, "data-setup");
    browser.sign_in("/my-data").await.open(path).await;
    let setup = between(&browser.html, "data-setup=\"", "\"");
    let setup: Value = serde_json::from_str(&setup.replace("&#34;", "\""))?;
    let text = setup["text"].as_str().ok_or("no claim to sign")?;
    let signature = cosmwasm_std::to_hex(key.sign(text));
    browser.send("claim", &[("signature", &signature)]).await;
    // On an overloaded machine, the page may not know the new member yet.
    for _ in 0..MAX_RELOADS {
        if browser.status == 200 {
            break;
        }
        tokio::time::sleep(POLL).await;
        let welcome = browser.path.clone();
        browser.open(&welcome).await;
    }
    browser.shows(200, "You have joined");
    Ok(())
}
