//! The `folkmoot meeting` commands that end in a signature: moving, cancelling, amending, and the rules for meetings.

use std::time::Duration;

use clap::Args;
use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::meetings::{MeetingRules, MeetingSpec};
use folkmoot_api::msg::{ExecuteMsg, ProposalId, ProposalSpec};
use folkmoot_rules::Seconds;
use folkmoot_services::meetings::routes::{
    CANCEL, CHANGE, MeetingCancellation, MeetingChange, MeetingDetails, NewAmendment, SHOW,
    WORD_AMENDMENT,
};
use folkmoot_words::Words;

use crate::args::ActingArgs;
use crate::chain::session::Session;
use crate::commands::books::amounts::read_amount;
use crate::commands::books::prepared::{self, unexpected};
use crate::signing::web_app::WebApp;
use crate::{CliError, Output, parse};

#[derive(Args, Debug)]
pub struct Acting {
    /// The group, by its address or name
    #[arg(value_parser = parse::address)]
    pub group: String,
    #[command(flatten, next_help_heading = None)]
    pub sign: Box<ActingArgs>,
}

#[derive(Args, Debug)]
pub struct MoveArgs {
    #[command(flatten)]
    acting: Acting,
    /// The meeting's number
    meeting: i64,
    /// The new start, such as 2027-03-06T19:30+01:00. A meeting with motions can only move later
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    at: Option<u64>,
    /// The new place
    #[arg(long)]
    place: Option<String>,
    /// The new https:// address of an online meeting
    #[arg(long, value_name = "URL")]
    link: Option<String>,
}

#[derive(Args, Debug)]
pub struct CancelArgs {
    #[command(flatten)]
    acting: Acting,
    /// The meeting's number
    meeting: i64,
    /// Why, for the notice to members
    #[arg(long)]
    reason: Option<String>,
}

#[derive(Args, Debug)]
pub struct AmendArgs {
    #[command(flatten)]
    acting: Acting,
    /// The motion's proposal number
    motion: ProposalId,
    /// The motion's new title
    #[arg(long, value_parser = parse::title)]
    title: Option<String>,
    /// The motion's new text
    #[arg(long)]
    text: Option<String>,
    /// A lower amount for the motion's first payment from the books, such as 400 EUR
    #[arg(long, num_args = 2, value_names = ["AMOUNT", "CURRENCY"])]
    amount: Vec<String>,
    /// Leave out this action or rule change, counted from 1; repeat for each
    #[arg(long, value_name = "PART")]
    leave_out: Vec<usize>,
    /// Why members should adopt the amendment
    #[arg(long)]
    reason: Option<String>,
}

#[derive(Args, Debug)]
pub struct RulesArgs {
    #[command(flatten)]
    pub acting: Acting,
    /// The least notice of a motion whose vote closes with its meeting
    #[arg(long, value_name = "DURATION", default_value = "14d", value_parser = parse::duration)]
    notice: Duration,
    /// The least time for which such a meeting takes votes
    #[arg(long, value_name = "DURATION", default_value = "1h", value_parser = parse::duration)]
    voting: Duration,
    /// Propose that voting always stays open for the usual time after a meeting
    #[arg(long)]
    off: bool,
}

impl RulesArgs {
    pub fn title_and_action(&self) -> (String, Action) {
        let rules = MeetingRules::new(
            Seconds(self.notice.as_secs()),
            Seconds(self.voting.as_secs()),
        );
        let (title, rules) = if self.off {
            ("Keep voting open after meetings", None)
        } else {
            ("Let voting close with the meeting", Some(rules))
        };
        (title.to_owned(), Action::SetMeetingRules(rules))
    }
}

pub fn parse_time(text: &str) -> Result<u64, String> {
    let at = Words::default().read_date(text);
    at.ok_or_else(|| "expected a time such as 2027-03-06T19:30+01:00".to_owned())
}

/// Asks the site for the times of a meeting, as its motions name them.
pub async fn for_motions(
    sign: &ActingArgs,
    group: &str,
    meeting: i64,
) -> Result<MeetingSpec, CliError> {
    let number = meeting.to_string();
    let work = async |app: &WebApp| app.call(&SHOW, &[group, &number], &()).await;
    let details = WebApp::with(&sign.into(), work).await?;
    details.for_motions.ok_or_else(|| {
        CliError::refused(format!(
            "meeting {meeting} takes no motions: it must be within 120 days, not have started voting, and have no member groups as voters"
        ))
    })
}

/// The site applies a change at once unless it needs a signature, so it can't be tried first.
async fn open_session(acting: &Acting) -> Result<Session, CliError> {
    let session = Session::acting(&acting.sign).await?;
    if session.dry_run {
        return Err(CliError::refused(
            "--dry-run can't try a change to a meeting",
        ));
    }
    Ok(session)
}

/// Returns the meeting, unless a signature completed the change and its outcome has been printed.
pub async fn postpone(
    args: MoveArgs,
    output: &mut Output,
) -> Result<Option<MeetingDetails>, CliError> {
    let session = open_session(&args.acting).await?;
    let (group, number) = (args.acting.group.as_str(), args.meeting.to_string());
    let change = MeetingChange {
        at: args.at,
        place: args.place,
        link: args.link,
        ..MeetingChange::default()
    };
    let work = async |app: &WebApp| app.call(&CHANGE, &[group, &number], &change).await;
    let mut details = WebApp::with(&(&*args.acting.sign).into(), work).await?;
    let Some(act) = details.act_to_sign.take() else {
        return Ok(Some(details));
    };
    let length = details.meeting.ends_at.saturating_sub(details.meeting.at);
    let is_asked = |opens_at: &u64| {
        args.at
            .is_some_and(|at| (at..at + length).contains(opens_at))
    };
    if !matches!(&act, ExecuteMsg::PostponeMotions { opens_at, .. } if is_asked(opens_at)) {
        return Err(unexpected());
    }
    let mut outcome = prepared::send(&session, group, act).await?;
    outcome.heading = Some("The meeting and its votes are postponed.".to_owned());
    output.print(&outcome).map(|()| None)
}

/// Like [`postpone`].
pub async fn cancel(
    args: CancelArgs,
    output: &mut Output,
) -> Result<Option<MeetingDetails>, CliError> {
    let session = open_session(&args.acting).await?;
    let (group, number) = (args.acting.group.as_str(), args.meeting.to_string());
    let cancellation = MeetingCancellation {
        reason: args.reason,
    };
    let work = async |app: &WebApp| app.call(&CANCEL, &[group, &number], &cancellation).await;
    let mut details = WebApp::with(&(&*args.acting.sign).into(), work).await?;
    let Some(act) = details.act_to_sign.take() else {
        return Ok(Some(details));
    };
    if !matches!(act, ExecuteMsg::CancelMotions { .. }) {
        return Err(unexpected());
    }
    let mut outcome = prepared::send(&session, group, act).await?;
    outcome.heading = Some("The meeting is cancelled, and its motions are withdrawn.".to_owned());
    output.print(&outcome).map(|()| None)
}

/// Has the site word an amendment. Returns the session, the group and the proposal to open there.
pub async fn amendment(args: AmendArgs) -> Result<(Session, String, ProposalSpec), CliError> {
    let session = Session::acting(&args.acting.sign).await?;
    let amount: Option<Coin> = match args.amount.as_slice() {
        [amount, currency] => Some(read_amount(amount, currency)?),
        _ => None,
    };
    let new = NewAmendment {
        title: args.title,
        text: args.text,
        amount,
        leave_out: args.leave_out,
        reason: args.reason,
    };
    let (group, number) = (args.acting.group, args.motion.to_string());
    let work = async |app: &WebApp| app.call(&WORD_AMENDMENT, &[&group, &number], &new).await;
    let spec = WebApp::with(&(&*args.acting.sign).into(), work).await?;
    // The contract limits the rest to what the motion itself does.
    match spec.actions.as_slice() {
        [Action::AmendMotion { motion, .. }] if *motion == args.motion => {
            Ok((session, group, spec))
        }
        _ => Err(unexpected()),
    }
}
