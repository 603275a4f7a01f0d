//! `folkmoot meeting`.

use clap::{Args, Subcommand};
use folkmoot_services::meetings::routes::{
    CALL, LIST, MeetingDetails, MeetingSummary, MinutesSignatureState, MinutesSigner, NewMeeting,
    SHOW,
};
use folkmoot_services::paging::PageQuery;
use folkmoot_words::Words;
use serde::Serialize;

use crate::output::Report;
use crate::signing::web_app::{OnSite, WebApp};
use crate::{CliError, Output, display};

/// List, read or call a group's meetings
#[derive(Args, Debug)]
#[command(
    after_help = "These commands sign in to the group's site with your key. All partners' members share a joint group's meetings.\n\nExample:\n  folkmoot meeting list wasm1…"
)]
pub struct MeetingArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// List a group's meetings, latest first
    #[command(after_help = "Example:\n  folkmoot meeting list wasm1…")]
    List {
        #[command(flatten)]
        site: OnSite,
    },
    /// Print a meeting with its agenda and minutes
    #[command(after_help = "Example:\n  folkmoot meeting show wasm1… 12")]
    Show {
        #[command(flatten)]
        site: OnSite,
        /// The meeting's number
        meeting: i64,
    },
    /// Call a meeting, which members then see on their home pages
    #[command(
        after_help = "Example:\n  folkmoot meeting call wasm1… \"General assembly\" --at 2027-03-06T19:30+01:00"
    )]
    Call {
        #[command(flatten)]
        site: OnSite,
        /// The meeting's title
        title: String,
        /// When it begins, such as 2027-03-06T19:30+01:00. A time without an offset is in UTC
        #[arg(long, value_name = "TIME", value_parser = parse_time)]
        at: u64,
        /// The https:// address of an online meeting
        #[arg(long, value_name = "URL")]
        link: Option<String>,
        /// Invite the members of the group's oversight groups too
        #[arg(long)]
        with_oversight: bool,
    },
}

#[derive(Serialize)]
struct Meetings {
    meetings: Vec<MeetingSummary>,
}

fn parse_time(text: &str) -> Result<u64, String> {
    let at = Words::default().read_date(text);
    at.ok_or_else(|| "expected a time such as 2027-03-06T19:30+01:00".to_owned())
}

pub async fn run(args: MeetingArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::List { site } => {
            let work = async |app: &WebApp| all_meetings(app, &site.group).await;
            site.report(output, work).await
        }
        Command::Show { site, meeting } => {
            let number = meeting.to_string();
            let work = async |app: &WebApp| app.call(&SHOW, &[&site.group, &number], &()).await;
            site.report(output, work).await
        }
        Command::Call {
            site,
            title,
            at,
            link,
            with_oversight,
        } => {
            let meeting = NewMeeting {
                title,
                at,
                link,
                with_oversight,
            };
            let work = async |app: &WebApp| app.call(&CALL, &[&site.group], &meeting).await;
            site.report(output, work).await
        }
    }
}

async fn all_meetings(app: &WebApp, group: &str) -> Result<Meetings, CliError> {
    let mut meetings = Vec::new();
    let mut query = PageQuery::default();
    loop {
        let page = app.call(&LIST, &[group], &query).await?;
        meetings.extend(page.items);
        query.cursor = page.next;
        if query.cursor.is_none() {
            meetings.sort_by_key(|meeting| std::cmp::Reverse(meeting.at));
            return Ok(Meetings { meetings });
        }
    }
}

impl Report for Meetings {
    fn words(&self) -> String {
        match self.meetings.is_empty() {
            true => "No meetings yet.".to_owned(),
            false => Vec::from_iter(self.meetings.iter().map(heading)).join("\n"),
        }
    }
}

impl Report for MeetingDetails {
    fn words(&self) -> String {
        let mut lines = vec![heading(&self.meeting)];
        lines.extend(self.meeting.link.as_deref().map(display::line));
        lines.push(String::new());
        lines.push(match self.agenda.is_empty() {
            true => "No proposals are on the agenda.".to_owned(),
            false => "Agenda:".to_owned(),
        });
        for item in &self.agenda {
            lines.push(format!(
                "  #{} {}",
                item.proposal,
                display::line(&item.title)
            ));
        }
        if let Some(minutes) = &self.minutes {
            lines.push(format!("\n{}\n", display::text(minutes.text.trim_end())));
            lines.push(signer("Chair", &minutes.chair));
            lines.push(signer("Secretary", &minutes.secretary));
        }
        lines.join("\n")
    }
}

fn heading(meeting: &MeetingSummary) -> String {
    let when = Words::default().instant(meeting.at);
    let organiser = person(&meeting.organiser, meeting.organiser_group.as_deref());
    display::line(&format!(
        "#{} {}, {when}, called by {organiser}",
        meeting.id, meeting.title
    ))
}

fn signer(office: &str, signer: &MinutesSigner) -> String {
    let state = match signer.signature {
        MinutesSignatureState::Missing => "not signed yet",
        MinutesSignatureState::Signed => "signed",
        MinutesSignatureState::Imported => "signature imported, not verified",
    };
    let name = person(&signer.name, signer.group.as_deref());
    display::line(&format!("{office}: {name}, {state}"))
}

fn person(name: &str, group: Option<&str>) -> String {
    match group {
        Some(group) => format!("{name} ({group})"),
        None => name.to_owned(),
    }
}
