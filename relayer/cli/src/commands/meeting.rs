//! `folkmoot meeting`.

pub(super) mod signed;

use clap::{Args, Subcommand};
use folkmoot_protocol::minutes::signed_text;
use folkmoot_protocol::site_api::Done;
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_services::meetings::routes::{
    AttendanceChange, CALL, DRAW_UP_MINUTES, LIST, MeetingDetails, MeetingNotice, MeetingSummary,
    MinutesSignatureState, MinutesSignatures, MinutesSigner, MinutesSignerId, NOTICE, NewAgenda,
    NewAgendaItem, NewMeeting, NewMinutes, SEND_NOTICE, SET_AGENDA, SHOW, SIGN_MINUTES,
    TAKE_ATTENDANCE,
};
use folkmoot_services::paging::PageQuery;
use folkmoot_words::Words;
use serde::Serialize;

use self::signed::{AmendArgs, CancelArgs, MoveArgs, RulesArgs, parse_time};
use super::propose;
use crate::chain::session::Session;
use crate::output::Report;
use crate::signing::web_app::{OnSite, WebApp};
use crate::{CliError, Output, display};

/// Call and hold a group's meetings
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
    Call(CallArgs),
    /// Move a meeting to another time or place, with a new notice
    #[command(
        after_help = "Example:\n  folkmoot meeting move wasm1… 12 --at 2027-03-13T19:30+01:00"
    )]
    Move(MoveArgs),
    /// Cancel a meeting, and withdraw its motions
    #[command(after_help = "Example:\n  folkmoot meeting cancel wasm1… 12 --reason Snow")]
    Cancel(CancelArgs),
    /// Replace a meeting's agenda. Motions stay on it
    #[command(
        after_help = "Example:\n  folkmoot meeting agenda wasm1… 12 \"Treasurer's report\" 7 \"Any other business\""
    )]
    Agenda {
        #[command(flatten)]
        site: OnSite,
        /// The meeting's number
        meeting: i64,
        /// Each item in order: a proposal's number, or a title
        #[arg(required = true)]
        items: Vec<String>,
    },
    /// Print a meeting's notice
    #[command(after_help = "Example:\n  folkmoot meeting notice wasm1… 12")]
    Notice {
        #[command(flatten)]
        site: OnSite,
        /// The meeting's number
        meeting: i64,
        /// Also mail it to the members again
        #[arg(long)]
        send: bool,
    },
    /// Suggest an amendment to a motion, which its meeting decides on
    #[command(
        after_help = "Example:\n  folkmoot meeting amend wasm1… 7 --title \"Buy a smaller tent\" --amount 400 EUR"
    )]
    Amend(AmendArgs),
    /// Propose that voting on motions closes with their meeting
    #[command(after_help = "Example:\n  folkmoot meeting rules wasm1… --notice 14d")]
    Rules(RulesArgs),
    /// Record who is at a meeting
    #[command(after_help = "Example:\n  folkmoot meeting attendance wasm1… 12 1 2 5")]
    Attendance {
        #[command(flatten)]
        site: OnSite,
        /// The meeting's number
        meeting: i64,
        /// The members who are present
        #[arg(value_name = "SEAT")]
        present: Vec<SeatId>,
        /// A member who was marked as present by mistake; repeat for each
        #[arg(long, value_name = "SEAT")]
        absent: Vec<SeatId>,
    },
    /// Draw up or correct a meeting's minutes
    #[command(
        after_help = "Example:\n  folkmoot meeting minutes wasm1… 12 --chair 1 --secretary 2"
    )]
    Minutes(MinutesArgs),
    /// Sign a meeting's minutes as its chair or secretary. Read them first with `show`
    #[command(after_help = "Example:\n  folkmoot meeting sign wasm1… 12")]
    Sign {
        #[command(flatten)]
        site: OnSite,
        /// The meeting's number
        meeting: i64,
    },
}

#[derive(Args, Debug)]
struct CallArgs {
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
    /// Where it is held
    #[arg(long)]
    place: Option<String>,
    /// How many minutes it lasts [default: 120]
    #[arg(long)]
    minutes: Option<u32>,
    /// How many minutes after the start voting opens [default: 0]
    #[arg(long, value_name = "MINUTES")]
    voting_after: Option<u32>,
    /// An item of the agenda without a vote; repeat for each
    #[arg(long, value_name = "TITLE")]
    topic: Vec<String>,
    /// Record a past meeting, so that it can have minutes. It decides nothing
    #[arg(long)]
    already_held: bool,
}

#[derive(Args, Debug)]
struct MinutesArgs {
    #[command(flatten)]
    site: OnSite,
    /// The meeting's number
    meeting: i64,
    /// The member number of the meeting's chair
    #[arg(long, value_name = "SEAT")]
    chair: SeatId,
    /// The member number of the meeting's secretary
    #[arg(long, value_name = "SEAT")]
    secretary: SeatId,
    /// Notes to put after the agenda's items
    #[arg(long)]
    notes: Option<String>,
}

#[derive(Serialize)]
struct Meetings {
    meetings: Vec<MeetingSummary>,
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
        Command::Call(args) => call(args, output).await,
        Command::Move(args) => {
            let changed = Box::pin(signed::postpone(args, output)).await?;
            changed.map_or(Ok(()), |meeting| output.print(&meeting))
        }
        Command::Cancel(args) => {
            let cancelled = Box::pin(signed::cancel(args, output)).await?;
            cancelled.map_or(Ok(()), |meeting| output.print(&meeting))
        }
        Command::Agenda {
            site,
            meeting,
            items,
        } => {
            let work = async |app: &WebApp| set_agenda(app, &site.group, meeting, &items).await;
            site.report(output, work).await
        }
        Command::Notice {
            site,
            meeting,
            send,
        } => {
            let number = meeting.to_string();
            let work = async |app: &WebApp| {
                if send {
                    app.call(&SEND_NOTICE, &[&site.group, &number], &Done {})
                        .await
                } else {
                    app.call(&NOTICE, &[&site.group, &number], &()).await
                }
            };
            site.report(output, work).await
        }
        Command::Amend(args) => {
            let (session, group, spec) = Box::pin(signed::amendment(args)).await?;
            output.print(&Box::pin(propose::open(&session, &group, spec)).await?)
        }
        Command::Rules(args) => {
            let session = Session::acting(&args.acting.sign).await?;
            let (title, action) = args.title_and_action();
            let opening = propose::open_with_action(&session, &args.acting.group, title, action);
            output.print(&Box::pin(opening).await?)
        }
        Command::Attendance {
            site,
            meeting,
            present,
            absent,
        } => {
            let (number, change) = (
                meeting.to_string(),
                AttendanceChange {
                    present,
                    absent,
                    ..AttendanceChange::default()
                },
            );
            let work = async |app: &WebApp| {
                app.call(&TAKE_ATTENDANCE, &[&site.group, &number], &change)
                    .await
            };
            site.report(output, work).await
        }
        Command::Minutes(args) => draw_up_minutes(args, output).await,
        Command::Sign { mut site, meeting } => {
            site.sign_in.require_key();
            let work = async |app: &WebApp| sign(app, &site.group, meeting).await;
            site.report(output, work).await
        }
    }
}

async fn call(args: CallArgs, output: &mut Output) -> Result<(), CliError> {
    let site = args.site;
    let meeting = NewMeeting {
        title: args.title,
        at: args.at,
        link: args.link,
        with_oversight: args.with_oversight,
        place: args.place,
        minutes: args.minutes,
        voting_after_minutes: args.voting_after,
        topics: args.topic,
        already_held: args.already_held,
        ..NewMeeting::default()
    };
    let work = async |app: &WebApp| app.call(&CALL, &[&site.group], &meeting).await;
    site.report(output, work).await
}

/// An item that stays on the agenda keeps its notes.
async fn set_agenda(
    app: &WebApp,
    group: &str,
    meeting: i64,
    items: &[String],
) -> Result<MeetingDetails, CliError> {
    let number = meeting.to_string();
    let before = app.call(&SHOW, &[group, &number], &()).await?.agenda;
    let item = |typed: &String| {
        let proposal = typed.parse::<ProposalId>().ok();
        let old = (before.iter())
            .find(|old| old.proposal == proposal && (proposal.is_some() || old.title == *typed));
        NewAgendaItem {
            proposal,
            title: proposal.is_none().then(|| typed.clone()),
            notes: old.and_then(|old| old.notes.clone()),
        }
    };
    let agenda = NewAgenda {
        proposals: Vec::new(),
        items: Some(items.iter().map(item).collect()),
    };
    app.call(&SET_AGENDA, &[group, &number], &agenda).await
}

async fn draw_up_minutes(args: MinutesArgs, output: &mut Output) -> Result<(), CliError> {
    let (site, number) = (args.site, args.meeting.to_string());
    let minutes = NewMinutes {
        chair: MinutesSignerId {
            seat: args.chair,
            home: None,
        },
        secretary: MinutesSignerId {
            seat: args.secretary,
            home: None,
        },
        notes: args.notes,
        revision: None,
    };
    let work = async |app: &WebApp| {
        app.call(&DRAW_UP_MINUTES, &[&site.group, &number], &minutes)
            .await
    };
    site.report(output, work).await
}

/// Builds the text to sign here, so that a site can't obtain a signature of anything but these minutes.
async fn sign(app: &WebApp, group: &str, meeting: i64) -> Result<MeetingDetails, CliError> {
    let number = meeting.to_string();
    let minutes = app.call(&SHOW, &[group, &number], &()).await?.minutes;
    let message = minutes.and_then(|minutes| {
        let signers = [("chair", &minutes.chair), ("secretary", &minutes.secretary)];
        let mut texts = signers.into_iter().map(|(office, signer)| {
            signed_text(
                signer.id.home.as_deref().unwrap_or(group),
                signer.id.seat,
                office,
                &minutes.text,
            )
        });
        texts.find(|text| Some(text) == minutes.message_to_sign.as_ref())
    });
    let message = message.ok_or_else(|| {
        CliError::refused(format!(
            "meeting {meeting} has no minutes that are waiting for your signature"
        ))
    })?;
    let signatures = MinutesSignatures {
        signatures: vec![app.sign(&message).await?.into()],
    };
    app.call(&SIGN_MINUTES, &[group, &number], &signatures)
        .await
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
        if self.meetings.is_empty() {
            "No meetings yet.".to_owned()
        } else {
            self.meetings
                .iter()
                .map(heading)
                .collect::<Vec<_>>()
                .join("\n")
        }
    }
}

impl Report for MeetingDetails {
    fn words(&self) -> String {
        let mut lines = vec![heading(&self.meeting)];
        lines.extend(self.meeting.place.as_deref().map(display::line));
        lines.extend(self.meeting.link.as_deref().map(display::line));
        lines.push(String::new());
        lines.push(if self.agenda.is_empty() {
            "Nothing is on the agenda.".to_owned()
        } else {
            "Agenda:".to_owned()
        });
        for item in &self.agenda {
            let number = item.proposal.map(|proposal| format!("#{proposal} "));
            lines.push(format!(
                "  {}{}",
                number.unwrap_or_default(),
                display::line(&item.title)
            ));
        }
        if !self.present.is_empty() {
            let names: Vec<_> = self
                .present
                .iter()
                .map(|person| display::line(&person.name))
                .collect();
            lines.push(format!("Present: {}", names.join(", ")));
        }
        if let Some(minutes) = &self.minutes {
            lines.push(format!("\n{}\n", display::text(minutes.text.trim_end())));
            lines.push(signer("Chair", &minutes.chair));
            lines.push(signer("Secretary", &minutes.secretary));
        }
        lines.join("\n")
    }
}

impl Report for MeetingNotice {
    fn words(&self) -> String {
        display::text(self.text.trim_end())
    }
}

fn heading(meeting: &MeetingSummary) -> String {
    let when = Words::default().instant(meeting.at);
    let organiser = person(&meeting.organiser, meeting.organiser_group.as_deref());
    let state = if meeting.is_cancelled {
        ", cancelled"
    } else {
        ""
    };
    display::line(&format!(
        "#{} {}, {when}, called by {organiser}{state}",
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
