//! The page that a member's link opens on her new device.

use askama::Template;
use folkmoot_api::wallet::Wallet;
use folkmoot_services::devices::Progress;

use super::additions::{self, RunCard};
use super::link::{Claim, DeviceLink};
use crate::error::Refusal;
use crate::paths;
use crate::recovery::short_code;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::challenge::{self, Signer};
use crate::signing::{NewPasskey, passkeys, start_session};
use crate::ui::{Live, Page};

const POLL_SECONDS: u32 = 2;

#[derive(Template)]
#[template(path = "screens/new_device.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// Set until a key has been proved.
    choice: Option<NewPasskey<'a>>,
    status: Option<Live>,
}

#[derive(Template)]
#[template(path = "components/new_device_status.html")]
struct Status<'a> {
    req: &'a RequestContext,
    /// Set until the member has typed it.
    code: Option<String>,
    run: Option<RunCard<'a>>,
    is_too_late: bool,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "new-device");
    let found = DeviceLink::find(req, req.segment("secret")).await?;
    let is_usable = |link: &DeviceLink| {
        link.claim
            .as_ref()
            .is_none_or(|claim| claim.browser == req.browser_id())
    };
    let Some(link) = found.filter(is_usable) else {
        return show_ended(page).await;
    };
    let mut screen = Screen {
        req,
        choice: None,
        status: None,
    };
    if let Some(claim) = &link.claim {
        screen.status = Some(status(&mut page, &link, &claim.key).await?);
    } else {
        let mut candidates = Vec::new();
        match req.form_value("form") {
            "challenge" => return challenge::issue(req).await,
            "connect" => match challenge::verify(req).await {
                Ok(Signer::Known(key)) => page.attempt(claim(req, &link, key).await),
                Ok(Signer::OneOf(keys)) => {
                    page.warning(req.t("sign-in-confirm"));
                    candidates = keys;
                }
                Err(refusal) => page.refusal(&refusal),
            },
            _ => {}
        }
        screen.choice = Some(NewPasskey::for_new_device(
            req,
            link.owners_passkey,
            &candidates,
        ));
    }
    page.screen(&screen);
    page.finish()
}

/// A page that is still waiting ignores an error, so its poll gets a status instead.
async fn show_ended(mut page: Page<'_>) -> Reply {
    let req = page.req;
    if req.query_param("shown").is_empty() {
        page.refusal(&Refusal::missing("device-link-ended"));
        additions::remind(&mut page).await;
        return page.finish();
    }
    let runs = match req.signed_in() {
        Some(_) => additions::unfinished(req).await?,
        None => Vec::new(),
    };
    let status = Status {
        req,
        code: None,
        run: None,
        is_too_late: runs.is_empty(),
    };
    let screen = Screen {
        req,
        choice: None,
        status: Some(page.live_region(None, &status)),
    };
    page.screen(&screen);
    page.finish()
}

async fn claim(req: &RequestContext, link: &DeviceLink, key: Wallet) -> Reply {
    let is_owners_browser = req.signed_in() == Some(link.owner.as_str());
    if key.key() == link.owner {
        return if is_owners_browser {
            Err(Refusal::conflict("device-same-key"))
        } else {
            // The passkey is synced, so signing in is enough.
            Ok(Answer::Redirect(
                "/".to_owned(),
                start_session(req, &key).await?,
            ))
        };
    }
    let claim = Claim {
        key: key.clone(),
        browser: req.browser_id(),
    };
    DeviceLink::advance(req, req.segment("secret"), |link| {
        link.claim.get_or_insert(claim);
    })
    .await?;
    // The owner's session must go on, because only it can type the code.
    let cookies = if is_owners_browser {
        passkeys::remember_new(req, &key)
    } else {
        start_session(req, &key).await?
    };
    Ok(Answer::Redirect(req.uri.path().to_owned(), cookies))
}

async fn status(page: &mut Page<'_>, link: &DeviceLink, key: &Wallet) -> Result<Live, Refusal> {
    let req = page.req;
    let mut status = Status {
        req,
        code: (!link.is_approved).then(|| short_code(key)),
        run: None,
        is_too_late: false,
    };
    let mut is_waiting = !link.is_approved;
    if link.is_approved {
        let runs = additions::unfinished(req).await?;
        if let Some(run) = runs
            .iter()
            .find(|run| run.key == key.key() && run.approved_by == link.owner)
        {
            is_waiting = run.count(Progress::ToApprove) > 0;
            status.run = Some(run.card(req).await?);
        }
    }
    Ok(page.live_region(is_waiting.then_some(POLL_SECONDS), &status))
}
