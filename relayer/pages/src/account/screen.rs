//! The account screen: a member's groups, signed-in devices, keys and settings.

use askama::Template;
use folkmoot_api::wallet::Holder;
use folkmoot_runtime::UserAgent;
use folkmoot_runtime::sessions::{CARD_LIFETIME, SESSION_LIFETIME, Session};
use folkmoot_services::hosting::has_spare_key;
use folkmoot_services::secret::id_of;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::recovery::moving;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Avatar, Icon, Page};
use crate::{paths, signing};

const PATH: &str = "/account";
/// The value of the form field `device` that stands for every device but this one.
const OTHERS: &str = "others";

#[derive(Template)]
#[template(path = "screens/account.html")]
struct AccountScreen<'v> {
    req: &'v RequestContext,
    /// The member's name in their first group.
    member: Option<(Avatar, String)>,
    groups: Vec<Membership>,
    /// This device first. Empty if the visitor has only named a wallet.
    devices: Vec<SignedInDevice>,
    lifetime: String,
    key: &'v str,
}

struct Membership {
    avatar: Avatar,
    group: String,
    address: String,
    seat_path: String,
    /// The member's name in this group, and when they joined.
    details: String,
    /// The number of the seat's keys.
    keys: usize,
    /// Whether the seat has enough keys to lose one.
    has_backup: bool,
}

struct SignedInDevice {
    id: String,
    name: String,
    since: Option<String>,
    is_current: bool,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let Some(wallet) = &req.wallet else {
        return Ok(Answer::redirect(paths::wallet(PATH)));
    };
    if matches!(req.form_value("form"), "forget" | "sign-out-device") {
        req.services().mail_hints.only_caller();
    }
    if req.form_value("form") == "forget" {
        return signing::sign_out(req).await;
    }
    let mut page = Page::named(req, "account");
    crate::devices::remind(&mut page).await;
    signing::warn_if_unsynced(&mut page, signing::BackupButton::Hidden).await;
    let signed_in = signing::require_sign_in(&mut page).await;
    let devices = match signed_in {
        Some(wallet) => devices(req, wallet).await?,
        None => Vec::new(),
    };
    if signed_in.is_some() && req.form_value("form") == "sign-out-device" {
        let chosen = req.form_value("device");
        for device in devices.iter().filter(|device| !device.is_current) {
            if chosen == OTHERS || chosen == device.id {
                req.site.tokens.remove(&device.id).await?;
            }
        }
        return Ok(Answer::redirect(PATH));
    }
    if signed_in.is_some() && req.form_value("form") == "group-moving" {
        moving::choose(req).await?;
        return Ok(Answer::redirect(PATH));
    }
    if moving::is_chosen(req).await? {
        page.success(req.t("moving-chosen"));
    }
    let (words, seats) = (&req.words, req.seats());
    let lifetime = if req.has_card_session() {
        say!(words, "devices-about", time = words.time(CARD_LIFETIME))
    } else {
        say!(
            words,
            "devices-about-renewed",
            time = words.time(SESSION_LIFETIME)
        )
    };
    let screen = AccountScreen {
        req,
        member: (seats.first()).map(|(_, seat)| {
            (
                Avatar::person(&seat.name).large(),
                words.foreign(&seat.name),
            )
        }),
        groups: memberships(req, wallet.key()).await?,
        devices,
        lifetime,
        key: wallet.key(),
    };
    page.screen(&screen);
    page.finish()
}

async fn memberships(req: &RequestContext, own_key: &str) -> Result<Vec<Membership>, Refusal> {
    let words = &req.words;
    let mut all = Vec::new();
    for (group, seat) in req.seats() {
        let (name, day) = (words.foreign(&seat.name), words.day(seat.since, req.now()));
        let keys = seat.holder.keys().len();
        let has_backup = match &seat.holder {
            Holder::Keys {
                wallets,
                signatures,
            } if keys > usize::from(*signatures) => {
                has_spare_key(req.services(), wallets, own_key).await?
            }
            _ => false,
        };
        all.push(Membership {
            avatar: req.group_avatar(group),
            group: words.foreign(group.name()),
            address: group.address().to_owned(),
            seat_path: paths::seat(group.address(), seat.seat),
            details: say!(words, "account-member-since", name = name, day = day),
            keys,
            has_backup,
        });
    }
    Ok(all)
}

/// Lists only this wallet's devices, and not those of its seats' other wallets: a founder can put anyone's wallet in a
/// seat without asking them.
async fn devices(req: &RequestContext, wallet: &str) -> Result<Vec<SignedInDevice>, Refusal> {
    let (words, now, current) = (&req.words, req.clock(), id_of(req.cookie("session")));
    let sessions = req.site.sessions_of(wallet).await?;
    let devices = sessions.into_iter().map(|(id, session)| {
        let (agent, signed_in_at) = match session {
            Session::Device(device) => (device.agent, Some(device.signed_in_at)),
            _ => (UserAgent::default(), None),
        };
        SignedInDevice {
            is_current: id == current,
            id,
            name: agent.name(words),
            since: signed_in_at.map(|at| say!(words, "device-since", at = words.moment(at, now))),
        }
    });
    let mut devices: Vec<_> = devices.collect();
    devices.sort_by_key(|device| !device.is_current);
    Ok(devices)
}

impl Membership {
    fn key_count(&self, req: &RequestContext) -> String {
        say!(req.words, "account-keys", count = self.keys)
    }
}
