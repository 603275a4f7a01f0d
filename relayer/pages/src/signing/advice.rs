//! Help for members whose wallet is in an app, or whose passkey has no backup.

use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_services::hosting::has_spare_key;
use folkmoot_words::say;

use super::session::UNSYNCED;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Buttons, Notice, Page, Text};

/// Links that open `path` in a wallet app, because a phone's own browser has no wallets. `wallets` are those that may
/// sign, or empty if any wallet will do.
pub(crate) fn wallet_apps(req: &RequestContext, wallets: &[Wallet], path: &str) -> Buttons {
    let (origin, words) = (&req.site.settings.origin, &req.words);
    // MetaMask's links always use HTTPS.
    let Some(host) = origin.strip_prefix("https://") else {
        return Buttons::default();
    };
    // Without the app, the link opens its maker's server, which must not learn a setup link.
    if path.contains("%2Fsetup%2F") {
        return Buttons::default();
    }
    let takes = |is_kind: fn(&Wallet) -> bool| wallets.is_empty() || wallets.iter().any(is_kind);
    let link = |name: &str, href| Text::link(say!(words, "open-in-app", name = name), href);
    let mut links = Vec::new();
    if takes(|wallet| matches!(wallet, Wallet::Ethereum(_))) {
        let href = format!("https://link.metamask.io/dapp/{host}{path}");
        links.push(link("MetaMask", href));
    }
    if takes(|wallet| matches!(wallet, Wallet::Cosmos(_))) {
        let url = format!("{origin}{path}");
        let href = paths::with("https://deeplink.keplr.app/web-browser", &[("url", &url)]);
        links.push(link("Keplr", href));
    }
    Buttons::new(links)
}

/// Whether a warning links to the form for adding a passkey.
#[derive(Clone, Copy)]
pub(crate) enum BackupButton {
    Shown,
    Hidden,
}

/// Whether the visitor signed in with a passkey that her other devices also get.
pub(crate) fn has_synced_passkey(req: &RequestContext) -> bool {
    let is_passkey = matches!(req.wallet, Some(Wallet::Passkey(_))) && !req.has_card_session();
    is_passkey && req.cookie(UNSYNCED).is_empty()
}

/// Warns of a passkey without a backup, until each of its seats has a spare wallet.
pub(crate) async fn warn_if_unsynced(page: &mut Page<'_>, button: BackupButton) {
    let req = page.req;
    let is_unsynced = !req.cookie(UNSYNCED).is_empty();
    let Some(wallet) = req.wallet.as_ref().filter(|_| is_unsynced) else {
        return;
    };
    let mut seats: Vec<_> = req.model.seats_of(wallet.key()).collect();
    seats.retain(|(_, seat)| seat.left_at.is_none());
    if seats.is_empty() {
        return page.warning(say!(req.words, "unsynced-before-joining"));
    }
    let mut lacks_spare = false;
    for (_, seat) in seats {
        let Holder::Keys { wallets, .. } = &seat.holder else {
            continue;
        };
        let has_spare = Box::pin(has_spare_key(req.services(), wallets, wallet.key())).await;
        // If the database fails, a needless warning is safer than none.
        lacks_spare |= !has_spare.unwrap_or(false);
    }
    if lacks_spare {
        let buttons = match button {
            BackupButton::Shown => Buttons::new([req.link("submit-add-device", paths::DEVICES)]),
            BackupButton::Hidden => Buttons::default(),
        };
        page.notice(Notice::Warning(req.t("unsynced"), buttons));
    }
}
