//! The pages for notification settings, and for confirming or cancelling a mail subscription.

use askama::Template;
use axum::extract::{Path, State};
use axum::http::StatusCode;
use folkmoot_words::say;

use super::mail::Subscription;
use super::smtp::public_address;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::require_sign_in;
use crate::site::Pages;
use crate::token::random_token;
use crate::ui::{Control, Facts, Form, FormScreen, Page, Text};

#[derive(Template)]
#[template(path = "screens/notifications.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// A feed of public news. It needs no sign-in.
    public_feed: Option<Text>,
    settings: Option<Settings<'a>>,
}

/// What a signed-in member can set up.
struct Settings<'a> {
    /// The groups that the member's mail or calendar doesn't cover yet, each with a button to add it.
    later_groups: Vec<(Text, Form<'a>)>,
    /// `None` if the site sends no mail.
    mail: Option<MailForms<'a>>,
    /// The member's private calendar and feed, once they have created the links.
    private_links: Facts,
    new_links: Form<'a>,
}

struct MailForms<'a> {
    /// Says where mail goes now, with the button to stop it.
    current: Option<(String, Form<'a>)>,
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
    let mut page = Page::named(req, "notifications");
    let feed = |wallet| Text::uri(&req.feed_url(&format!("/members/{wallet}/feed.atom")));
    let mut settings = None;
    if let Some(wallet) = require_sign_in(&mut page).await {
        if super::seats(&req.model, wallet).next().is_none() {
            return Err(Refusal::forbidden("not-a-member"));
        }
        let later_groups = later_groups(&mut page, wallet).await?;
        let (private_links, new_links) = private_links(&mut page, wallet).await?;
        let mail = match req.site.settings.mail {
            Some(_) => Some(by_mail(&mut page, wallet).await?),
            None => None,
        };
        settings = Some(Settings {
            later_groups,
            mail,
            private_links,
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

async fn later_groups<'a>(
    page: &mut Page<'a>,
    wallet: &str,
) -> Result<Vec<(Text, Form<'a>)>, Refusal> {
    let (req, db) = (page.req, page.req.site.db.writer());
    let kept = sqlx::query_scalar(
        "SELECT groups FROM subscriptions WHERE wallet = $1 UNION SELECT groups FROM calendars WHERE wallet = $1",
    );
    let kept: Vec<String> = kept.bind(wallet).fetch_all(db).await?;
    let mut later = Vec::new();
    for (group, _) in super::seats(&req.model, wallet).collect::<Vec<_>>() {
        if kept.iter().all(|groups| super::is_among(groups, group)) {
            continue;
        }
        let form = Form::about(req, "tell-too", group.address());
        if form.is_sent() {
            for add in [
                "UPDATE subscriptions SET groups = groups || ' ' || $1 WHERE wallet = $2",
                "UPDATE calendars SET groups = groups || ' ' || $1 WHERE wallet = $2",
            ] {
                sqlx::query(add)
                    .bind(group.address())
                    .bind(wallet)
                    .execute(db)
                    .await?;
            }
            page.attempt(Ok(Answer::redirect(req.local_url())));
        }
        later.push((req.group_link(group.address()), form));
    }
    Ok(later)
}

async fn private_links<'a>(
    page: &mut Page<'a>,
    wallet: &str,
) -> Result<(Facts, Form<'a>), Refusal> {
    let (req, db, form) = (
        page.req,
        page.req.site.db.writer(),
        Form::new(page.req, "calendar"),
    );
    if form.is_sent() {
        sqlx::query(
            "INSERT INTO calendars (token, wallet, groups, feed_token) VALUES ($1, $2, $3, $4) \
             ON CONFLICT (wallet) DO UPDATE SET token = $1, groups = $3, feed_token = $4",
        )
        .bind(random_token())
        .bind(wallet)
        .bind(super::groups_of(&req.model, wallet))
        .bind(random_token())
        .execute(db)
        .await?;
        page.attempt(Ok(Answer::redirect(req.local_url())));
    }
    let tokens: Option<(String, Option<String>)> =
        sqlx::query_as("SELECT token, feed_token FROM calendars WHERE wallet = $1")
            .bind(wallet)
            .fetch_optional(db)
            .await?;
    let url = |token, file| Text::uri(&req.feed_url(&format!("/members/{token}/{file}")));
    let links = tokens.into_iter().flat_map(|(calendar, feed)| {
        let feed = feed.map(|token| url(token, "feed.atom"));
        [
            ("calendar", url(calendar, "calendar.ics")),
            ("private-feed", feed.unwrap_or_default()),
        ]
    });
    let links = req.facts(links);
    Ok((links, form))
}

async fn by_mail<'a>(page: &mut Page<'a>, wallet: &str) -> Result<MailForms<'a>, Refusal> {
    let (req, words, db) = (page.req, &page.req.words, page.req.site.db.writer());
    let kept: Option<Subscription> =
        sqlx::query_as("SELECT * FROM subscriptions WHERE wallet = $1")
            .bind(wallet)
            .fetch_optional(db)
            .await?;
    let (mut current, mut form) = (None, Form::new(req, "subscribe"));
    if let Some(kept) = kept {
        form.preset("mail", &kept.address);
        form.preset("often", if kept.is_digest { "digest" } else { "each" });
        let status = say!(
            words,
            if kept.since.is_some() {
                "mail-goes-to"
            } else {
                "mail-unconfirmed"
            },
            address = kept.address
        );
        // Never reveal the token here: the member could use it to confirm somebody else's address.
        let form = Form::new(req, "stop-mail");
        if form.is_sent() {
            page.attempt(
                req.site
                    .unsubscribe(&kept.token)
                    .await
                    .map(|()| Answer::redirect(req.local_url())),
            );
        }
        current = Some((status, form));
    }
    form.preset("often", "each");
    let address = form.field("mail", Control::Line(Vec::new()), |text| {
        let typed = public_address(text).map(|_| text.to_owned());
        typed.ok_or_else(|| say!(words, "fault-mail"))
    });
    let often = form.term("often", &["each", "digest"], |word| word);
    if let Some((address, often)) = form.submitted(address.zip(often)) {
        let subscription = Subscription {
            token: random_token(),
            wallet: wallet.to_owned(),
            address,
            language: words.language.code().to_owned(),
            zone: words.zone.iana_name().unwrap_or("UTC").to_owned(),
            is_digest: often == "digest",
            since: None,
            groups: super::groups_of(&req.model, wallet),
        };
        page.attempt(
            req.site
                .subscribe(&subscription)
                .await
                .map(|()| Answer::redirect(req.local_url())),
        );
    }
    page.check(&form);
    Ok(MailForms {
        current,
        subscribe: form,
    })
}

/// Confirms a subscription. This takes a button press, because mail scanners follow links.
pub(crate) async fn confirm(req: &RequestContext) -> Reply {
    let (mut page, form) = (
        Page::named(req, "notifications"),
        Form::new(req, "confirm-mail"),
    );
    if !form.is_sent() {
        FormScreen::new(form).show_on(&mut page);
        return page.finish();
    }
    if req.now() == 0 {
        return Err(Refusal::new(StatusCode::SERVICE_UNAVAILABLE, "try-later"));
    }
    let confirm =
        sqlx::query("UPDATE subscriptions SET since = coalesce(since, $1) WHERE token = $2")
            .bind(req.now().cast_signed());
    if confirm
        .bind(req.segment("token"))
        .execute(req.site.db.writer())
        .await?
        .rows_affected()
        == 0
    {
        return Err(Refusal::missing("no-such-path"));
    }
    page.success(req.t("mail-confirmed"));
    page.finish()
}

pub(crate) async fn stop(req: &RequestContext) -> Reply {
    let (mut page, form) = (
        Page::named(req, "notifications"),
        Form::new(req, "stop-mail"),
    );
    if form.is_sent() {
        req.site.unsubscribe(req.segment("token")).await?;
        page.success(req.t("mail-stopped"));
    } else {
        FormScreen::new(form).show_on(&mut page);
    }
    page.finish()
}

/// Handles a one-click unsubscribe (RFC 8058), which a mail client posts without cookies.
pub(crate) async fn stop_at_one_click(
    State(Pages(site)): State<Pages>,
    Path(token): Path<String>,
) -> StatusCode {
    site.unsubscribe(&token)
        .await
        .map_or_else(|refusal| refusal.status, |()| StatusCode::OK)
}
