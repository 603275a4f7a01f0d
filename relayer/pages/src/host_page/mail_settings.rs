//! The form for mail settings, which set-up and the host's page share. The caller checks who may see it.

use std::num::NonZeroU32;

use askama::Template;
use folkmoot_mail::{Mail, MailError, MailSecurity, MailServer, health, public_address, trial};
use folkmoot_runtime::MailSettings;
use folkmoot_services::health::{Level, Report};
use folkmoot_services::mail::Cause;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::ui::{Control, Form, Page};

/// The longest setting, in bytes.
const MAX_SETTING: usize = 500;
const MAX_LIMIT: u64 = 1_000_000;

/// The state of mail, its settings and a test message.
#[derive(Template)]
#[template(path = "components/mail_settings.html")]
pub(crate) struct Section<'a> {
    report: Report,
    needs_attention: bool,
    form: Form<'a>,
    /// `None` without a mail server.
    test: Option<Form<'a>>,
}

impl askama::filters::HtmlSafe for Section<'_> {}

/// Handles both forms. Saved settings apply at once.
pub(crate) async fn section<'a>(page: &mut Page<'a>) -> Section<'a> {
    let req = page.req;
    let outbox = &req.site.outbox;
    let mut form = Form::new(req, "mail-settings");
    let settings = read_fields(&mut form, Place::HostPage).await;
    if form.submitted(Some(())).is_some() {
        match save(&form, settings) {
            Ok(()) if outbox.is_enabled() => page.success(req.t("mail-settings-saved")),
            Ok(()) => page.success(req.t("outbox-off")),
            Err(refusal) => page.refusal(&refusal),
        }
    }
    page.check(&form);
    let test = if outbox.is_enabled() {
        Some(test_form(page).await)
    } else {
        None
    };
    let check = health::check(outbox);
    Section {
        report: check.report(&req.words),
        needs_attention: check.level != Level::Ok,
        form,
        test,
    }
}

fn save(form: &Form<'_>, settings: Option<MailSettings>) -> Result<(), Refusal> {
    let site = &form.req.site;
    let host = site.host.as_ref();
    let host = host.ok_or_else(|| Refusal::missing("no-such-path"))?;
    let mail = settings.as_ref();
    let mail = mail.and_then(|mail| Mail::new(&mail.server, &mail.from).ok());
    let saved = host.save_mail(settings);
    saved.map_err(|reason| Refusal::conflict("refused").because(reason))?;
    site.outbox.configure(mail);
    Ok(())
}

async fn test_form<'a>(page: &mut Page<'a>) -> Form<'a> {
    let req = page.req;
    let words = &req.words;
    let mut form = Form::new(req, "test-mail");
    let to = form.field("mail", Control::Line(Vec::new()), |text| {
        let typed = public_address(text).map(|_| text.to_owned());
        typed.ok_or_else(|| say!(words, "fault-mail"))
    });
    if let Some(to) = form.submitted(to) {
        match req.site.send_test_mail(words, &to).await {
            Ok(()) => page.success(say!(words, "mail-test-sent", address = to)),
            Err(problem) => form.add_error("mail", problem),
        }
    }
    page.check(&form);
    form
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    /// Shows nothing that is saved, because a setup link can be passed on.
    Setup,
    /// Also asks for limits.
    HostPage,
}

/// Adds the fields to a form. Returns the settings once the form is sent and the mail server has accepted them. Otherwise
/// the fields are empty, or have errors.
pub(crate) async fn read(form: &mut Form<'_>) -> Option<MailSettings> {
    read_fields(form, Place::Setup).await
}

async fn read_fields(form: &mut Form<'_>, place: Place) -> Option<MailSettings> {
    let req = form.req;
    let saved = req.site.outbox.mail().filter(|_| place == Place::HostPage);
    if let Some(saved) = &saved {
        preset(form, saved);
    }
    let saved = saved.as_ref().map(Mail::server);
    let server = form.optional(|form| server(form, saved));
    let from = form.optional(|form| form.line("mail-from", MAX_SETTING));
    let typed_limits = (place == Place::HostPage).then(|| {
        let per_minute = limit(form, "mail-per-minute");
        (per_minute, limit(form, "mail-per-day"))
    });
    let mut server = form.submitted(server)?;
    if let Some((per_minute, per_day)) = typed_limits {
        server.per_minute = per_minute.or(server.per_minute);
        server.per_day = per_day.or(server.per_day);
    }
    let settings = MailSettings {
        server: server.to_url(),
        from: from.unwrap_or_default(),
    };
    let (field, error) = match Mail::new(&settings.server, &settings.from) {
        Err(MailError::Server) => ("mail-server", req.t("fault-mail-server")),
        Err(MailError::Sender) => ("mail-from", req.t("fault-mail-from")),
        Ok(mail) => {
            let origin = req.site.outbox.origin.clone();
            let words = req.words.clone();
            match tokio::task::spawn_blocking(move || trial::diagnose(&mail, &words, &origin)).await
            {
                Ok(Ok(())) => return Some(settings),
                Ok(Err((cause, error))) => (field_of(cause), error),
                Err(_) => ("mail-server", Cause::Unreachable.sentence(&req.words)),
            }
        }
    };
    form.add_error(field, error);
    None
}

const fn field_of(cause: Option<Cause>) -> &'static str {
    match cause {
        Some(Cause::Password) => "mail-password",
        Some(Cause::Sender) => "mail-from",
        Some(Cause::NoEncryption) => "mail-security",
        _ => "mail-server",
    }
}

fn preset(form: &mut Form<'_>, saved: &Mail) {
    let server = saved.server();
    form.preset("mail-server", server.name());
    form.preset("mail-port", server.port);
    if MailSecurity::CHOICES.contains(&server.security) {
        form.preset("mail-security", server.security.as_str());
    }
    form.preset("mail-user", server.user().unwrap_or_default());
    form.preset("mail-from", saved.sender());
    for (name, limit) in [
        ("mail-per-minute", server.per_minute),
        ("mail-per-day", server.per_day),
    ] {
        if let Some(limit) = limit {
            form.preset(name, limit);
        }
    }
}

/// The first field also takes a whole URL, as `mail_server` does.
fn is_url(form: &Form<'_>) -> bool {
    form.raw("mail-server").contains("://")
}

/// Adds the fields of the server and its login.
fn server(form: &mut Form<'_>, saved: Option<&MailServer>) -> Option<MailServer> {
    let req = form.req;
    let name = form.line("mail-server", MAX_SETTING);
    let port = form.number("mail-port", 1..=u64::from(u16::MAX));
    let port = port.and_then(|port| u16::try_from(port).ok());
    let security = form.term(
        "mail-security",
        &MailSecurity::CHOICES,
        MailSecurity::as_str,
    );
    let user = form.line("mail-user", MAX_SETTING);
    let password = form.password("mail-password");
    let Some(name) = name else {
        if user.is_some() || !form.raw("mail-from").is_empty() {
            form.add_error("mail-server", req.t("fault-mail-server"));
        }
        return None;
    };
    let parsed = if is_url(form) {
        MailServer::from_url(&name)
    } else {
        MailServer::at(&name, port, security)
    };
    let Some(mut server) = parsed else {
        form.add_error("mail-server", req.t("fault-mail-server"));
        return None;
    };
    if is_url(form) {
        return Some(server);
    }
    if let Some(saved) = saved.filter(|saved| saved.host == server.host) {
        server.greeting.clone_from(&saved.greeting);
    }
    let kept = saved.zip(user.as_deref());
    let kept = kept.and_then(|(saved, user)| saved.password_for(&server.host, user));
    match (user, password.or(kept.map(str::to_owned))) {
        (Some(user), Some(password)) => server.login = Some((user, password)),
        (Some(_), None) => form.add_error("mail-password", req.t("fault-mail-password")),
        (None, Some(_)) => form.add_error("mail-user", req.t("fault-mail-user")),
        (None, None) => {}
    }
    Some(server)
}

fn limit(form: &mut Form<'_>, name: &'static str) -> Option<NonZeroU32> {
    let typed = form.optional(|form| form.number(name, 1..=MAX_LIMIT))?;
    NonZeroU32::new(u32::try_from(typed).ok()?)
}
