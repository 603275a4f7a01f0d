//! The host's page: health, backups, groups and founders.

use askama::Template;
use folkmoot_services::Error;
use folkmoot_services::health::{Check, Level};
use folkmoot_services::hosting::Admin;
use folkmoot_services::subscriptions::mail;
use folkmoot_words::say;

use super::access::admit;
use super::address::{self, AddressMove};
use super::backups::{self, Backups};
use super::founders::{self, Founders};
use super::groups::GroupRow;
use super::offsite::{self, OffsiteCopies};
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Chip, Form, Page, Tone, warn_if_local};

#[derive(Template)]
#[template(path = "screens/host.html")]
struct Screen<'v> {
    req: &'v RequestContext,
    summary: String,
    /// The page on which the host can have warnings mailed to her, unless they already are.
    mail_setup: Option<&'static str>,
    checks: Vec<CheckRow>,
    /// Set while the site is paused, because it doubts its clock.
    confirm_clock: Option<Form<'v>>,
    address: Option<AddressMove<'v>>,
    groups: Vec<GroupRow>,
    offsite: Option<OffsiteCopies<'v>>,
    backups: Option<Backups<'v>>,
    founders: Founders<'v>,
}

struct CheckRow {
    title: String,
    found: String,
    remedy: Option<String>,
    level: Chip,
    /// The page with the settings that the check is about.
    settings: Option<&'static str>,
    /// Whether the check needs the section about off-site copies.
    needs_offsite: bool,
}

impl CheckRow {
    fn new(req: &RequestContext, check: &Check) -> Self {
        let report = check.report(&req.words);
        Self {
            title: check.title(&req.words),
            found: report.found,
            remedy: report.remedy,
            settings: (check.name == folkmoot_mail::health::NAME).then_some(super::mail::PATH),
            needs_offsite: check.name == folkmoot_runtime::backups::CHECK
                && check.level != Level::Ok,
            level: match check.level {
                Level::Ok => Chip::new(req.t("host-level-ok"), Tone::Good),
                Level::Warning => Chip::new(req.t("host-level-warning"), Tone::Warn),
                Level::Failing => Chip::new(req.t("host-level-failing"), Tone::Bad),
            },
        }
    }
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    // A command opens this page after a change, so that the change applies by the time the command ends.
    req.site.refresh_restrictions().await;
    req.site.check_storage().await;
    let mut page = Page::named(req, "host");
    if !admit(&mut page).await? {
        return page.finish();
    }
    let admin = Admin::signed_in(req.services()).await?;
    let founders = founders::section(&mut page, admin).await?;
    let confirm_clock = clock_form(&mut page);
    let backups = backups::section(&mut page).await;
    let offsite = offsite::section(&mut page).await?;
    warn_if_local(&mut page);
    let address = address::section(req, admin).await?;
    let groups = admin.groups().await?;
    let mail_setup = mail_setup(req).await?;
    let checks = req.site.checks.list();
    let problems = checks.iter().filter(|one| one.level != Level::Ok).count();
    page.screen(&Screen {
        req,
        summary: match problems {
            0 if mail_setup.is_some() => {
                format!("{} {}", req.t("host-all-well"), req.t("host-unreachable"))
            }
            0 => req.t("host-all-well"),
            count => say!(req.words, "host-problems", count = count),
        },
        checks: checks.iter().map(|one| CheckRow::new(req, one)).collect(),
        groups: groups.iter().map(|one| GroupRow::new(req, one)).collect(),
        mail_setup,
        confirm_clock,
        address,
        offsite,
        backups,
        founders,
    });
    page.finish()
}

async fn mail_setup(req: &RequestContext) -> Result<Option<&'static str>, Error> {
    if !req.site.outbox.is_enabled() {
        return Ok(Some(super::mail::PATH));
    }
    let subscription = mail::of_wallet(&req.site.db, req.services().wallet()?).await?;
    let is_confirmed = subscription.is_some_and(|own| own.since.is_some());
    Ok((!is_confirmed).then_some("/notifications"))
}

fn clock_form<'v>(page: &mut Page<'v>) -> Option<Form<'v>> {
    let req = page.req;
    let host = req
        .site
        .host
        .as_ref()
        .filter(|host| host.is_clock_paused())?;
    let form = Form::new(req, "confirm-clock");
    if form.is_sent() {
        host.confirm_clock();
        page.attempt(Ok(Answer::redirect(paths::HOST)));
    }
    Some(form)
}
