//! The pages for notification settings, and for confirming or cancelling a mail subscription.

use askama::Template;
use axum::extract::{Path, State};
use axum::http::StatusCode;
use folkmoot_mail::{confirmation, public_address};
use folkmoot_services::subscriptions::listed::Addressee;
use folkmoot_services::subscriptions::mail::{self, Subscription};
use folkmoot_services::subscriptions::{self, devices, links, offers};
use folkmoot_words::say;

use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::require_sign_in;
use crate::site::Pages;
use crate::ui::{Control, Facts, Form, FormScreen, Page, Text};

#[derive(Template)]
#[template(path = "screens/notifications.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// A feed of public news. It needs no sign-in.
    public_feed: Option<Text>,
    settings: Option<Settings<'a>>,
}

/// The subscriptions that a signed-in member can set up.
struct Settings<'a> {
    /// The groups that the member's mail or calendar doesn't cover yet, each with a button to add it.
    later_groups: Vec<(Text, Form<'a>)>,
    /// `None` if the site sends no mail.
    mail: Option<MailForms<'a>>,
    /// The member's private calendar and feed, once they have created the links.
    private_links: Facts,
    /// Whether the member has links that can't be shown again.
    has_earlier_links: bool,
    new_links: Form<'a>,
}

struct MailForms<'a> {
    /// Says where mail goes now, with the button to stop it.
    current: Option<(String, Form<'a>)>,
    /// Names the groups that send no mail, with the button to decline them.
    offer: Option<(String, Form<'a>)>,
    is_confirmed: bool,
    is_host: bool,
    subscribe: Form<'a>,
}

impl RequestContext {
    /// Returns an absolute URL with the visitor's language and time zone in its query, for programs that send no
    /// cookies.
    pub(crate) fn feed_url(&self, path: &str) -> String {
        let own = [
            ("language", self.words.language.code()),
            ("zone", self.words.zone.iana_name().unwrap_or("UTC")),
        ];
        format!("{}{}", self.site.settings.origin, paths::with(path, &own))
    }
}

pub(crate) async fn settings(req: &RequestContext) -> Reply {
    // A further group's secretary hears of a rejected address.
    if !req.form_value("form").starts_with("tell-too") {
        req.services().mail_hints.only_caller();
    }
    let mut page = Page::named(req, "notifications");
    let feed = |wallet| Text::uri(&req.feed_url(&format!("/members/{wallet}/feed.atom")));
    let mut settings = None;
    if require_sign_in(&mut page).await.is_some() {
        crate::ui::warn_if_local(&mut page);
        let later_groups = later_groups(&mut page).await?;
        let (private_links, has_earlier_links, new_links) = private_links(&mut page).await?;
        let mail = if req.site.outbox.is_enabled() {
            Some(by_mail(&mut page).await?)
        } else {
            None
        };
        settings = Some(Settings {
            later_groups,
            mail,
            private_links,
            has_earlier_links,
            new_links,
        });
    }
    let public_feed = req.wallet.as_ref().map(feed);
    page.screen(&Screen {
        req,
        public_feed,
        settings,
    });
    page.finish()
}

async fn later_groups<'a>(page: &mut Page<'a>) -> Result<Vec<(Text, Form<'a>)>, Refusal> {
    let req = page.req;
    if !offers::omitted_groups(req.services()).await?.is_empty() {
        devices::take_over(req.services()).await?;
    }
    if let Some(address) = req.form_value("form").strip_prefix("tell-too") {
        subscriptions::cover(req.services(), req.group_at(address)?).await?;
        page.attempt(Ok(Answer::redirect(req.local_url())));
    }
    let groups = subscriptions::uncovered(req.services()).await?;
    let rows = groups.into_iter().map(|group| {
        let address = group.address();
        (
            req.group_link(address),
            Form::about(req, "tell-too", address),
        )
    });
    Ok(rows.collect())
}

async fn private_links<'a>(page: &mut Page<'a>) -> Result<(Facts, bool, Form<'a>), Refusal> {
    let req = page.req;
    let form = Form::new(req, "calendar");
    let mut urls = Vec::new();
    if form.is_sent() {
        let tokens = links::renew(req.services()).await?;
        let url = |token, file| Text::uri(&req.feed_url(&format!("/members/{token}/{file}")));
        urls.push(("calendar", url(tokens.calendar, "calendar.ics")));
        urls.push(("private-feed", url(tokens.feed, "feed.atom")));
        page.success(req.t("calendar-copy-now"));
    }
    let has_links = urls.is_empty() && links::exist(req.services()).await?;
    Ok((req.facts(urls), has_links, form))
}

async fn by_mail<'a>(page: &mut Page<'a>) -> Result<MailForms<'a>, Refusal> {
    let req = page.req;
    let words = &req.words;
    let mut form = Form::new(req, "subscribe");
    let mut current = None;
    let stored = devices::current(req.services()).await?;
    let is_confirmed = stored.as_ref().is_some_and(|stored| stored.since.is_some());
    if is_confirmed {
        form.relabel(req.t("mail-save"));
    }
    if let Some(stored) = &stored {
        form.preset("mail", &stored.address);
        form.preset("often", if stored.is_digest { "digest" } else { "each" });
        let key = match stored.since {
            Some(_) => "mail-goes-to",
            None => "mail-unconfirmed",
        };
        let mut status = say!(words, key, address = stored.address);
        // Saving the form cancels the change, or replaces it.
        if let Some(address) = stored.new_address.as_deref().filter(|_| !form.is_sent()) {
            status = format!(
                "{status} {}",
                say!(words, "mail-changing", address = address)
            );
        }
        if let Some(pause) = req.site.outbox.pause() {
            let cause = pause.cause.sentence(words);
            status = format!("{status} {} {cause}", say!(words, "outbox-delayed"));
        }
        // Never reveal the token here: the member could use it to confirm somebody else's address.
        let stop = Form::new(req, "stop-mail");
        if stop.is_sent() {
            let stopped = mail::unsubscribe(&req.site.db, &stored.token).await;
            page.redirect_after(stopped.map(|()| req.local_url()));
        }
        current = Some((status, stop));
    }
    form.preset("often", "each");
    let address = form.field("mail", Control::Line(Vec::new()), |text| {
        let typed = public_address(text).map(|_| text.to_owned());
        typed.ok_or_else(|| say!(words, "fault-mail"))
    });
    let often = form.term("often", &["each", "digest"], |word| word);
    let has_details = details_field(
        &mut form,
        stored.as_ref().is_none_or(|stored| stored.has_details),
    );
    if let Some((address, often)) = form.submitted(address.zip(often)) {
        let mut subscription =
            Subscription::of_caller(req.services(), &address, often == "digest")?;
        subscription.has_details = has_details;
        if let Some(stored) = stored {
            subscription.wallet = stored.wallet;
        }
        if subscription.update_choices(&req.site.db).await? {
            page.success(req.t("mail-saved"));
        } else {
            let sent = confirmation::subscribe(&*req.site, &subscription).await;
            page.redirect_after(sent.map(|()| req.local_url()));
        }
    }
    page.check(&form);
    Ok(MailForms {
        current,
        offer: offer(page).await?,
        is_confirmed,
        is_host: req.services().is_host().await?,
        subscribe: form,
    })
}

/// Returns whether mail may name amounts and payees.
fn details_field(form: &mut Form<'_>, current: bool) -> bool {
    let word = |is_on: bool| if is_on { "on" } else { "off" };
    form.preset("mail-details", word(current));
    form.term("mail-details", &[true, false], word)
        .unwrap_or(current)
}

async fn offer<'a>(page: &mut Page<'a>) -> Result<Option<(String, Form<'a>)>, Refusal> {
    let req = page.req;
    let words = &req.words;
    let form = Form::new(req, "decline-mail");
    if form.is_sent() {
        offers::decline(req.services()).await?;
        page.attempt(Ok(Answer::redirect(req.local_url())));
    }
    let groups = offers::omitted_groups(req.services()).await?;
    let names = words.list(groups.iter().map(|group| words.foreign(group.name())));
    Ok((!groups.is_empty()).then(|| (say!(words, "mail-offered", groups = names), form)))
}

/// Confirms a subscription. This takes a button press, because mail scanners follow links.
pub(crate) async fn confirm(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "notifications");
    let form = Form::new(req, "confirm-mail");
    if !form.is_sent() {
        FormScreen::new(form).show_on(&mut page);
        return page.finish();
    }
    req.services().mail_hints.only_caller();
    mail::confirm(req.services(), req.segment("token")).await?;
    page.success(req.t("mail-confirmed"));
    page.finish()
}

pub(crate) async fn stop(req: &RequestContext) -> Reply {
    if Addressee::is_named_by(req.segment("token")) {
        return super::listed::show(req).await;
    }
    let mut page = Page::named(req, "notifications");
    let form = Form::new(req, "stop-mail");
    if form.is_sent() {
        req.services().mail_hints.only_caller();
        mail::unsubscribe(&req.site.db, req.segment("token")).await?;
        page.success(req.t("mail-stopped"));
    } else {
        FormScreen::new(form).show_on(&mut page);
    }
    page.finish()
}

/// Handles a one-click unsubscribe (RFC 8058), which a mail client posts without cookies.
pub(crate) async fn stop_at_one_click(
    State(Pages { site, .. }): State<Pages>,
    Path(token): Path<String>,
) -> StatusCode {
    let stopped = if Addressee::is_named_by(&token) {
        super::listed::stop(&site, &token).await
    } else {
        mail::unsubscribe(&site.db, &token).await
    };
    match stopped {
        Ok(()) => StatusCode::OK,
        Err(error) => Refusal::from(error).status,
    }
}
