//! `folkmoot site mail`. It works on `site.toml`, so only the host can use it.

use std::num::NonZeroU32;
use std::path::PathBuf;

use clap::{Args, Subcommand};
use folkmoot_site::mail::{self, Mail, MailError, MailSecurity, MailServer, MailSettings};
use folkmoot_site::{Settings, SiteHome};
use folkmoot_words::Words;
use serde::Serialize;

use crate::args::HomeArgs;
use crate::commands::doctor::server;
use crate::input::read_secret;
use crate::output::Report;
use crate::site_discovery::existing;
use crate::{CliError, Output};

/// Show, change and test the site's mail settings
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot site mail test ann@example.org")]
pub struct MailArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Show the settings without the password, and why mail is waiting
    #[command(after_help = "Example:\n  folkmoot site mail show")]
    Show(HomeArgs),
    Set(SetArgs),
    /// Send a test message
    #[command(after_help = "Example:\n  folkmoot site mail test ann@example.org")]
    Test {
        /// The recipient
        email: String,
        #[command(flatten)]
        home: HomeArgs,
    },
    /// Stop sending mail, and delete the settings
    #[command(after_help = "Example:\n  folkmoot site mail off")]
    Off(HomeArgs),
}

/// Try new settings, and replace the saved ones if they work. A running site uses them within a second
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot site mail set --server mail.example.org --user club --from club@example.org"
)]
struct SetArgs {
    /// The mail server's name
    #[arg(long, value_name = "NAME")]
    server: String,
    /// The port [default: 587, 465 with `--security tls`, or 25 without encryption]
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u16).range(1..))]
    port: Option<u16>,
    /// tls, starttls, or none to send even the password unencrypted [default: tls on port 465, none on loopback, and
    /// otherwise starttls]
    #[arg(long, value_name = "KIND", value_parser = security)]
    security: Option<MailSecurity>,
    /// The user name. The password is asked for, or read from standard input
    #[arg(long, value_name = "NAME")]
    user: Option<String>,
    /// Read the password from the first line of this file
    #[arg(long, value_name = "FILE", requires = "user")]
    password_file: Option<PathBuf>,
    /// The sender, such as 'Folkmoot <club@example.org>'
    #[arg(long, value_name = "EMAIL")]
    from: String,
    /// The most messages to send in any minute [default: 600]
    #[arg(long, value_name = "NUMBER")]
    per_minute: Option<NonZeroU32>,
    /// The most messages to send in any 24 hours
    #[arg(long, value_name = "NUMBER")]
    per_day: Option<NonZeroU32>,
    #[command(flatten)]
    home: HomeArgs,
}

fn security(text: &str) -> Result<MailSecurity, String> {
    let mut choices = MailSecurity::CHOICES.into_iter();
    let found = choices.find(|choice| choice.as_str() == text);
    found.ok_or_else(|| "expected tls, starttls or none".to_owned())
}

pub async fn run(args: MailArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Show(home) => output.print(&show(&existing(&home)?).await?),
        Command::Set(args) => output.print(&set(&args).await?),
        Command::Test { email, home } => {
            let home = existing(&home)?;
            let settings = Settings::read(&home)?;
            let mail = mail::effective(&settings, &home)?.ok_or_else(|| {
                CliError::refused(
                    "this site has no mail server: see `folkmoot site mail set --help`",
                )
            })?;
            if let Some(sent) = mail::test_through_site(&home, &email).await {
                sent.map_err(CliError::refused)?;
            } else {
                let origin = settings.public_url.unwrap_or_default();
                let to = email.clone();
                contact_server(move || mail.send_test(&Words::default(), &origin, &to)).await?;
            }
            output.print(&Tested {
                accepted_for: email,
            })
        }
        Command::Off(home) => {
            let home = existing(&home)?;
            mail::save(&home, None)?;
            output.print(&Shown::of(None))
        }
    }
}

async fn contact_server(
    exchange: impl FnOnce() -> Result<(), String> + Send + 'static,
) -> Result<(), CliError> {
    let ended = tokio::task::spawn_blocking(exchange).await;
    let result = ended.map_err(|error| CliError::other("the attempt was interrupted", error))?;
    result.map_err(CliError::refused)
}

async fn show(home: &SiteHome) -> Result<Shown, CliError> {
    let mail = mail::effective(&Settings::read(home)?, home)?;
    let mut shown = Shown::of(mail.as_ref());
    if let Some(running) = home.running().filter(|_| mail.is_some()) {
        let reports = server::reports(&running.admin).await.unwrap_or_default();
        let found = reports.into_iter().find(|report| report.name == "mail");
        if let Some(report) = found {
            shown.state = Some(report.found);
            shown.advice = report.remedy;
        }
    }
    Ok(shown)
}

async fn set(args: &SetArgs) -> Result<Shown, CliError> {
    let home = existing(&args.home)?;
    let not_a_name = || {
        // The value isn't repeated, because it may be a URL with a password.
        CliError::refused("--server must be a name such as mail.example.org, not a URL")
    };
    let mut server =
        MailServer::at(&args.server, args.port, args.security).ok_or_else(not_a_name)?;
    server.per_minute = args.per_minute;
    server.per_day = args.per_day;
    if let Some(user) = &args.user {
        server.login = Some((user.clone(), password(args)?));
    }
    let new = MailSettings {
        server: server.to_url(),
        from: args.from.clone(),
    };
    let mail = Mail::new(&new.server, &new.from).map_err(|error| match error {
        MailError::Server => not_a_name(),
        MailError::Sender => {
            CliError::refused(format!("--from is {:?}, expected {error}", args.from))
        }
    })?;
    let shown = Shown::of(Some(&mail));
    let origin = Settings::read(&home)?.public_url.unwrap_or_default();
    contact_server(move || {
        let tried = mail.try_out(&Words::default(), &origin);
        tried.map_err(|problem| format!("{problem} Nothing was saved."))
    })
    .await?;
    // A running site may have changed its other settings meanwhile.
    mail::save(&home, Some(new))?;
    Ok(Shown {
        state: Some("The mail server accepted these settings, and they are saved.".to_owned()),
        advice: Some(
            "Some servers refuse only a real message, so now run `folkmoot site mail test EMAIL`."
                .to_owned(),
        ),
        ..shown
    })
}

fn password(args: &SetArgs) -> Result<String, CliError> {
    let text = read_secret(args.password_file.as_deref(), "Mail password: ");
    let text = text.map_err(|error| CliError::other("can't read the password", error))?;
    match text.lines().next() {
        None | Some("") => Err(CliError::refused("the password is empty")),
        Some(password) => Ok(password.to_owned()),
    }
}

#[derive(Serialize)]
struct Shown {
    /// Null if the site sends no mail.
    mail: Option<Fields>,
    state: Option<String>,
    #[serde(skip)]
    advice: Option<String>,
}

#[derive(Serialize)]
struct Fields {
    server: String,
    port: u16,
    security: &'static str,
    user: Option<String>,
    from: String,
    per_minute: Option<NonZeroU32>,
    per_day: Option<NonZeroU32>,
}

impl Shown {
    fn of(mail: Option<&Mail>) -> Self {
        let fields = mail.map(|mail| {
            let server = mail.server();
            let security = match server.security {
                _ if server.needs_starttls() => MailSecurity::StartTls,
                MailSecurity::Unspecified => MailSecurity::Disabled,
                other => other,
            };
            Fields {
                server: server.name(),
                port: server.port,
                security: security.as_str(),
                user: server.user().map(str::to_owned),
                from: mail.sender(),
                per_minute: server.per_minute,
                per_day: server.per_day,
            }
        });
        Self {
            mail: fields,
            state: None,
            advice: None,
        }
    }
}

impl Report for Shown {
    fn words(&self) -> String {
        let Some(mail) = &self.mail else {
            return "This site sends no mail.".to_owned();
        };
        let lines = [
            Some(format!("Server      {}:{}", mail.server, mail.port)),
            Some(format!("Encryption  {}", mail.security)),
            mail.user.as_ref().map(|user| format!("User        {user}")),
            Some(format!("From        {}", mail.from)),
            mail.per_minute.map(|limit| format!("Per minute  {limit}")),
            mail.per_day.map(|limit| format!("Per day     {limit}")),
            self.state.clone(),
            self.advice.clone(),
        ];
        lines.into_iter().flatten().collect::<Vec<_>>().join("\n")
    }
}

#[derive(Serialize)]
struct Tested {
    accepted_for: String,
}

impl Report for Tested {
    fn words(&self) -> String {
        let address = &self.accepted_for;
        format!("The mail server accepted a test message for {address}. Check that it arrives.")
    }
}
