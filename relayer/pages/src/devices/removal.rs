//! Lists the keys in a member's seats, and removes one from all of them.

use askama::Template;
use folkmoot_api::msg::{ExecuteMsg, SeatView};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_journal::Group;
use folkmoot_runtime::sessions::Session;
use folkmoot_services::devices;
use folkmoot_words::say;

use super::series::{Series, sign_next};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page, key_name};

/// A key that holds, or has been offered, some of the visitor's seats.
pub(super) struct OwnKey<'a> {
    pub(super) wallet: &'a Wallet,
    pub(super) name: String,
    pub(super) is_current: bool,
    seats: Vec<(&'a Group, &'a SeatView)>,
}

#[derive(Template)]
#[template(path = "screens/remove_device.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    name: &'a str,
    /// Each group's name, and when the key stops working there.
    groups: Vec<(String, String)>,
    remove: Series<'a>,
}

pub(super) async fn own_keys(req: &RequestContext) -> Result<Vec<OwnKey<'_>>, Refusal> {
    let own = req.services().wallet()?;
    let mut keys: Vec<OwnKey<'_>> = Vec::new();
    for (group, seat) in req.seats() {
        let Holder::Keys { wallets, .. } = &seat.holder else {
            continue;
        };
        for wallet in wallets.iter().chain(&seat.offered) {
            if let Some(known) = keys.iter_mut().find(|known| known.wallet == wallet) {
                known.seats.push((group, seat));
                continue;
            }
            let name = name(req, group, wallet.key(), own).await?;
            keys.push(OwnKey {
                wallet,
                name,
                is_current: wallet.key() == own,
                seats: vec![(group, seat)],
            });
        }
    }
    keys.sort_by_key(|key| !key.is_current);
    Ok(keys)
}

/// Names a key's browser only if it is the member's own, because a founder can put anybody's key in a seat.
async fn name(
    req: &RequestContext,
    group: &Group,
    key: &str,
    own: &str,
) -> Result<String, Refusal> {
    let ending = key_name(req, key);
    let paired = devices::paired_keys(&req.site.db, group, own).await?;
    if key != own && paired.iter().all(|other| other != key) {
        return Ok(ending);
    }
    let sessions = req.site.sessions_of(key).await?;
    Ok(match sessions.first() {
        Some((_, Session::Device(device))) => {
            format!("{} · {ending}", device.agent.name(&req.words))
        }
        _ => ending,
    })
}

impl OwnKey<'_> {
    fn removed_from(&self, seat: &SeatView) -> Option<u64> {
        let removal = seat
            .dropping
            .iter()
            .find(|removal| removal.wallet == *self.wallet);
        removal.map(|removal| removal.from)
    }

    /// Returns the message that says why the key must stay in a seat for now.
    fn obstacle(
        &self,
        req: &RequestContext,
        group: &Group,
        seat: &SeatView,
    ) -> Option<&'static str> {
        let staying = seat.holder.keys().len().saturating_sub(seat.dropping.len());
        let is_needed = matches!(seat.holder, Holder::Keys { signatures, .. } if staying <= usize::from(signatures));
        if self.removed_from(seat).is_some() {
            Some("device-being-removed")
        } else if req
            .site
            .registers
            .restrictions
            .is_suspended(group.address())
        {
            Some("device-suspended")
        } else if group.is_frozen(seat.seat, req.now()) {
            Some("device-frozen")
        } else if is_needed && !seat.offered.contains(self.wallet) {
            Some("device-only-key")
        } else {
            None
        }
    }

    pub(super) fn is_removable(&self, req: &RequestContext) -> bool {
        self.seats
            .iter()
            .any(|(group, seat)| self.obstacle(req, group, seat).is_none())
    }

    /// Names each group, with any change that is under way there.
    pub(super) fn groups(&self, req: &RequestContext) -> Vec<String> {
        let lines = self.seats.iter().map(|(group, seat)| {
            let group = req.words.foreign(group.name());
            match self.removed_from(seat) {
                Some(at) => say!(
                    req.words,
                    "device-until",
                    group = group,
                    at = req.words.full_moment(at)
                ),
                None if seat.offered.contains(self.wallet) => {
                    format!("{group}: {}", req.t("device-to-confirm"))
                }
                None => group,
            }
        });
        lines.collect()
    }
}

pub(super) async fn show(mut page: Page<'_>, signer: &Wallet) -> Reply {
    let req = page.req;
    let keys = own_keys(req).await?;
    let chosen = keys
        .iter()
        .find(|key| key.wallet.key() == req.query_param("remove"));
    let Some(key) = chosen.filter(|key| key.is_removable(req)) else {
        return Ok(Answer::redirect(paths::DEVICES));
    };
    let mut groups = Vec::new();
    let mut orders = Vec::new();
    for &(group, seat) in &key.seats {
        let obstacle = key.obstacle(req, group, seat);
        let notice = group.state.about.charter.charter.key_notice;
        let effect = match obstacle {
            Some(reason) => req.t(reason),
            None if key.is_current || seat.offered.contains(key.wallet) => {
                req.t("device-stops-now")
            }
            None => say!(
                req.words,
                "device-stops-after",
                time = req.words.time(notice)
            ),
        };
        groups.push((req.words.foreign(group.name()), effect));
        if obstacle.is_none() {
            orders.push((
                group,
                ExecuteMsg::DropWallet {
                    wallet: key.wallet.clone(),
                },
            ));
        }
    }
    let remove = Series {
        form: Form::new(req, "remove-device"),
        signatures: orders.len(),
    };
    if remove.form.submitted(Some(())).is_some() {
        devices::cancel(req.services(), key.wallet.key()).await?;
        sign_next(&mut page, signer, "act-drop-wallet", orders).await;
    }
    if req.site.registers.restrictions.names_host(key.wallet.key()) {
        page.warning(req.t("device-is-host"));
    }
    page.screen(&Screen {
        req,
        name: &key.name,
        groups,
        remove,
    });
    page.finish()
}
