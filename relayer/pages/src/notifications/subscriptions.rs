//! The pages for notification settings, and for confirming or cancelling a mail subscription.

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
use crate::ui::{Control, Form, Page, Text};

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
    if let Some(wallet) = &req.wallet {
        page.facts([(
            "feed",
            Text::uri(&req.feed_url(&format!("/members/{wallet}/feed.atom"))),
        )]);
    }
    let Some(wallet) = require_sign_in(&mut page).await else {
        return page.finish();
    };
    if super::seats(&req.model, wallet).next().is_none() {
        return Err(Refusal::forbidden("not-a-member"));
    }
    later_groups(&mut page, wallet).await?;
    calendar(&mut page, wallet).await?;
    page.heading("by-mail");
    match req.site.settings.mail {
        Some(_) => by_mail(&mut page, wallet).await?,
        None => page.say("no-mail"),
    }
    page.finish()
}

/// Lists the groups that the member's mail or calendar doesn't cover yet, each with a button to add it.
async fn later_groups(page: &mut Page<'_>, wallet: &str) -> Result<(), Refusal> {
    let (req, db) = (page.req, page.req.site.db.writer());
    let kept = sqlx::query_scalar(
        "SELECT groups FROM subscriptions WHERE wallet = $1 UNION SELECT groups FROM calendars WHERE wallet = $1",
    );
    let kept: Vec<String> = kept.bind(wallet).fetch_all(db).await?;
    page.say("told-of-groups");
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
        page.text(req.group_link(group.address()));
        page.form(form);
    }
    Ok(())
}

async fn calendar(page: &mut Page<'_>, wallet: &str) -> Result<(), Refusal> {
    let (req, db, form) = (
        page.req,
        page.req.site.db.writer(),
        Form::new(page.req, "calendar"),
    );
    if form.is_sent() {
        sqlx::query(
            "INSERT INTO calendars (token, wallet, groups) VALUES ($1, $2, $3) \
             ON CONFLICT (wallet) DO UPDATE SET token = $1, groups = $3",
        )
        .bind(random_token())
        .bind(wallet)
        .bind(super::groups_of(&req.model, wallet))
        .execute(db)
        .await?;
        page.attempt(Ok(Answer::redirect(req.local_url())));
    }
    let token: Option<String> = sqlx::query_scalar("SELECT token FROM calendars WHERE wallet = $1")
        .bind(wallet)
        .fetch_optional(db)
        .await?;
    page.heading("col-calendar");
    page.say("calendar-is-private");
    page.list(
        token.map(|token| Text::uri(&req.feed_url(&format!("/members/{token}/calendar.ics")))),
    );
    page.form(form);
    Ok(())
}

async fn by_mail(page: &mut Page<'_>, wallet: &str) -> Result<(), Refusal> {
    let (req, words, db) = (page.req, &page.req.words, page.req.site.db.writer());
    let kept: Option<Subscription> =
        sqlx::query_as("SELECT * FROM subscriptions WHERE wallet = $1")
            .bind(wallet)
            .fetch_optional(db)
            .await?;
    if let Some(kept) = kept {
        page.text(say!(
            words,
            if kept.since.is_some() {
                "mail-goes-to"
            } else {
                "mail-unconfirmed"
            },
            address = kept.address
        ));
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
        page.form(form);
    }
    let mut form = Form::new(req, "subscribe");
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
    page.form(form);
    Ok(())
}

/// Confirms a subscription. This takes a button press, because mail scanners follow links.
pub(crate) async fn confirm(req: &RequestContext) -> Reply {
    let (mut page, form) = (
        Page::named(req, "notifications"),
        Form::new(req, "confirm-mail"),
    );
    if !form.is_sent() {
        page.form(form);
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
    page.text(req.say("mail-confirmed").styled("success"));
    page.finish()
}

pub(crate) async fn stop(req: &RequestContext) -> Reply {
    let (mut page, form) = (
        Page::named(req, "notifications"),
        Form::new(req, "stop-mail"),
    );
    if form.is_sent() {
        req.site.unsubscribe(req.segment("token")).await?;
        page.text(req.say("mail-stopped").styled("success"));
    } else {
        page.form(form);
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
