//! The pages on the member's present device: her list of devices, and the link for a new one.

use askama::Template;
use folkmoot_services::devices::{self, Progress};

use super::additions::{self, RunCard};
use super::link::{self, DeviceLink};
use super::removal::{self, OwnKey};
use super::series::Series;
use crate::error::Refusal;
use crate::recovery::short_code::{normalised, short_code};
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Control, Figure, Form, Icon, Page};
use crate::{paths, signing};

#[derive(Template)]
#[template(path = "screens/devices.html")]
struct ListScreen<'a> {
    req: &'a RequestContext,
    runs: Vec<RunCard<'a>>,
    keys: Vec<OwnKey<'a>>,
    add: Form<'a>,
}

#[derive(Template)]
#[template(path = "screens/add_device.html")]
struct LinkScreen<'a> {
    req: &'a RequestContext,
    url: String,
    qr_code: Option<Figure>,
    /// A used link would push the field for the code, and its error, off a phone's screen.
    is_used: bool,
    code: Series<'a>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "devices");
    if has_removed_itself(req) {
        page.success(req.t("device-removed-itself"));
        return page.finish();
    }
    let signed_in = signing::require_sign_in(&mut page).await;
    let Some(wallet) = signed_in.and(req.wallet.as_ref()) else {
        return page.finish();
    };
    if !req.query_param("remove").is_empty() {
        return removal::show(page, wallet).await;
    }
    if !req.query_param("link").is_empty() {
        let secret = link::secret(req, req.query_param("link"));
        match DeviceLink::find(req, &secret).await? {
            Some(link) if link.is_approved && req.posted.is_empty() => {}
            Some(link) => return show_link(page, &secret, &link).await,
            None => page.refusal(&Refusal::missing("device-link-ended")),
        }
    }
    let mut add = Form::new(req, "add-device");
    add.post_to(paths::DEVICES.to_owned());
    if add.is_sent() && !req.seats().is_empty() {
        let name = DeviceLink::create(req, wallet.key()).await?;
        return Ok(Answer::redirect(paths::with(
            paths::DEVICES,
            &[("link", &name)],
        )));
    }
    let mut runs = Vec::new();
    let added = req.query_param(additions::ADDED);
    let mut is_finished = true;
    for run in additions::unfinished(req).await? {
        is_finished &= run.key != added;
        run.handle(&mut page).await?;
        runs.push(run.card(req).await?);
    }
    let keys = removal::own_keys(req).await?;
    if is_finished && keys.iter().any(|key| key.wallet.key() == added) {
        page.success(req.t("device-all-done"));
    }
    page.screen(&ListScreen {
        req,
        runs,
        keys,
        add,
    });
    page.finish()
}

/// Such a device has no session any more, and asking it to sign in would lead nowhere.
fn has_removed_itself(req: &RequestContext) -> bool {
    let key = req.query_param("remove");
    let mut seats = req.chain.seats_of(key);
    let own = req.read_wallet(req.cookie("wallet"));
    own.is_ok_and(|own| own.key() == key) && seats.all(|(_, seat)| seat.left_at.is_some())
}

async fn show_link(mut page: Page<'_>, secret: &str, link: &DeviceLink) -> Reply {
    let req = page.req;
    let mut form = Form::new(req, "approve-device");
    let key = form.field(
        "short-code",
        Control::Line(Vec::new()),
        |typed| match &link.claim {
            None => Err(req.t("fault-device-not-opened")),
            Some(claim) if normalised(typed) == normalised(&short_code(&claim.key)) => {
                Ok(claim.key.key())
            }
            Some(_) => Err(req.t("fault-device-code")),
        },
    );
    form.describe_as("device-code");
    page.check(&form);
    if let Some(key) = form.submitted(key) {
        if !link.is_approved {
            for (group, _) in req.seats() {
                devices::begin(req.services(), group, key).await?;
            }
            DeviceLink::advance(req, secret, |link| link.is_approved = true).await?;
        }
        let runs = additions::unfinished(req).await?;
        match runs.iter().find(|run| run.key == key) {
            Some(run) => run.sign(&mut page, Progress::ToApprove).await?,
            None => return Ok(Answer::redirect(paths::DEVICES)),
        }
    }
    crate::ui::warn_if_local(&mut page);
    let url = format!("{}/device/{secret}", req.site.settings.origin);
    page.screen(&LinkScreen {
        req,
        qr_code: Figure::qr_code(req.t("device-scan"), &url),
        url,
        is_used: link.claim.is_some(),
        code: Series {
            form,
            signatures: req.seats().len(),
        },
    });
    page.finish()
}
