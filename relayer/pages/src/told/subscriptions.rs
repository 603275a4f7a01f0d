//! The pages for notification settings, and for confirming or cancelling a mail subscription.

use axum::extract::{Path, State};
use axum::http::StatusCode;
use folkmoot_words::say;

use super::mail::Subscription;
use super::smtp::public_address;
use crate::intake::Refusal;
use crate::locker::token;
use crate::paths;
use crate::respond::{Answer, Reply};
use crate::signing::require_sign_in;
use crate::site::Pages;
use crate::ui::{Control, Form, Page, Text};
use crate::visit::Visit;

impl Visit {
    /// Returns an absolute URL with the visitor's language and time zone in its query, for programs that send no
    /// cookies.
    pub(crate) fn for_programs(&self, path: &str) -> String {
        let own = [
            ("language", self.words.language.code()),
            ("zone", self.words.zone.iana_name().unwrap_or("UTC")),
        ];
        format!("{}{}", self.site.settings.origin, paths::with(path, &own))
    }
}

pub(crate) async fn settings(visit: &Visit) -> Reply {
    let mut page = Page::named(visit, "notifications");
    if let Some(wallet) = &visit.wallet {
        page.facts([(
            "feed",
            Text::uri(&visit.for_programs(&format!("/members/{wallet}/feed.atom"))),
        )]);
    }
    let Some(wallet) = require_sign_in(&mut page) else {
        return page.done();
    };
    if super::seats(&visit.model, wallet).next().is_none() {
        return Err(Refusal::forbidden("not-a-member"));
    }
    later_groups(&mut page, wallet).await?;
    calendar(&mut page, wallet).await?;
    page.heading("by-mail");
    match visit.site.settings.mail {
        Some(_) => by_mail(&mut page, wallet).await?,
        None => page.say("no-mail"),
    }
    page.done()
}

/// Lists the groups that the member's mail or calendar doesn't cover yet, each with a button to add it.
async fn later_groups(page: &mut Page<'_>, wallet: &str) -> Result<(), Refusal> {
    let (visit, db) = (page.visit, &page.visit.site.talk.0);
    let kept = sqlx::query_scalar(
        "SELECT groups FROM subscriptions WHERE wallet = ?1 UNION SELECT groups FROM calendars WHERE wallet = ?1",
    );
    let kept: Vec<String> = kept.bind(wallet).fetch_all(db).await?;
    page.say("told-of-groups");
    for (group, _) in super::seats(&visit.model, wallet).collect::<Vec<_>>() {
        if kept.iter().all(|groups| super::is_among(groups, group)) {
            continue;
        }
        let form = Form::about(visit, "tell-too", group.address());
        if form.is_sent() {
            for add in [
                "UPDATE subscriptions SET groups = groups || ' ' || ? WHERE wallet = ?",
                "UPDATE calendars SET groups = groups || ' ' || ? WHERE wallet = ?",
            ] {
                sqlx::query(add)
                    .bind(group.address())
                    .bind(wallet)
                    .execute(db)
                    .await?;
            }
            page.attempt(Ok(Answer::at(visit.here())));
        }
        page.text(visit.group_link(group.address()));
        page.form(form);
    }
    Ok(())
}

async fn calendar(page: &mut Page<'_>, wallet: &str) -> Result<(), Refusal> {
    let (visit, db, form) = (
        page.visit,
        &page.visit.site.talk.0,
        Form::new(page.visit, "calendar"),
    );
    if form.is_sent() {
        sqlx::query("REPLACE INTO calendars (token, wallet, groups) VALUES (?, ?, ?)")
            .bind(token())
            .bind(wallet)
            .bind(super::groups_of(&visit.model, wallet))
            .execute(db)
            .await?;
        page.attempt(Ok(Answer::at(visit.here())));
    }
    let token: Option<String> = sqlx::query_scalar("SELECT token FROM calendars WHERE wallet = ?")
        .bind(wallet)
        .fetch_optional(db)
        .await?;
    page.heading("col-calendar");
    page.say("calendar-is-private");
    page.list(
        token
            .map(|token| Text::uri(&visit.for_programs(&format!("/members/{token}/calendar.ics")))),
    );
    page.form(form);
    Ok(())
}

async fn by_mail(page: &mut Page<'_>, wallet: &str) -> Result<(), Refusal> {
    let (visit, words, db) = (page.visit, &page.visit.words, &page.visit.site.talk.0);
    let kept: Option<Subscription> = sqlx::query_as("SELECT * FROM subscriptions WHERE wallet = ?")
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
        let form = Form::new(visit, "stop-mail");
        if form.is_sent() {
            page.attempt(
                visit
                    .site
                    .unsubscribe(&kept.token)
                    .await
                    .map(|()| Answer::at(visit.here())),
            );
        }
        page.form(form);
    }
    let mut form = Form::new(visit, "subscribe");
    form.preset("often", "each");
    let address = form.field("mail", Control::Line(Vec::new()), |text| {
        let typed = public_address(text).map(|_| text.to_owned());
        typed.ok_or_else(|| say!(words, "fault-mail"))
    });
    let often = form.term("often", &["each", "digest"], |word| word);
    if let Some((address, often)) = form.taken(address.zip(often)) {
        let subscription = Subscription {
            token: token(),
            wallet: wallet.to_owned(),
            address,
            language: words.language.code().to_owned(),
            zone: words.zone.iana_name().unwrap_or("UTC").to_owned(),
            is_digest: often == "digest",
            since: None,
            groups: super::groups_of(&visit.model, wallet),
        };
        page.attempt(
            visit
                .site
                .subscribe(&subscription)
                .await
                .map(|()| Answer::at(visit.here())),
        );
    }
    page.form(form);
    Ok(())
}

/// Confirms a subscription. This takes a button press, because mail scanners follow links.
pub(crate) async fn confirm(visit: &Visit) -> Reply {
    let (mut page, form) = (
        Page::named(visit, "notifications"),
        Form::new(visit, "confirm-mail"),
    );
    if !form.is_sent() {
        page.form(form);
        return page.done();
    }
    if visit.now() == 0 {
        return Err(Refusal::new(StatusCode::SERVICE_UNAVAILABLE, "try-later"));
    }
    let confirm =
        sqlx::query("UPDATE subscriptions SET since = coalesce(since, ?) WHERE token = ?")
            .bind(visit.now().cast_signed());
    if confirm
        .bind(visit.segment("token"))
        .execute(&visit.site.talk.0)
        .await?
        .rows_affected()
        == 0
    {
        return Err(Refusal::missing("no-such-path"));
    }
    page.text(visit.say("mail-confirmed").styled("success"));
    page.done()
}

pub(crate) async fn stop(visit: &Visit) -> Reply {
    let (mut page, form) = (
        Page::named(visit, "notifications"),
        Form::new(visit, "stop-mail"),
    );
    if form.is_sent() {
        visit.site.unsubscribe(visit.segment("token")).await?;
        page.text(visit.say("mail-stopped").styled("success"));
    } else {
        page.form(form);
    }
    page.done()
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
