//! Sends a member's request to the ballot box, or prints it for signing elsewhere.

use clap::Args;
use folkmoot_api::ballot_box::Request;
use folkmoot_api::msg::{ExecuteMsg, ProposalId, SeatId, SeatView};
use folkmoot_chain::Client;
use serde::Serialize;

use crate::args::{ActingArgs, ProposalArgs};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::{BALLOT_IS_WAITING, Transaction};
use crate::output::{Report, print_stderr, sanitize};
use crate::{CliError, Output, display};

/// Who signs a request.
#[derive(Args, Debug)]
pub struct SenderArgs {
    /// Print the request for this member to paste into the site, instead of sending it. Needs no key
    #[arg(long, value_name = "SEAT", conflicts_with = "dry_run")]
    print_request: Option<SeatId>,
    #[command(flatten)]
    pub sign: ActingArgs,
}

/// The way in which a request leaves this program.
pub enum Sender {
    Signing(Session),
    Printing(Client, SeatId),
}

/// What a member should keep or know about a request.
#[derive(Default, Serialize)]
pub struct Details {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tracking_code: Option<String>,
    /// Identifies the tellers' key, or the sum that a teller counted.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub fingerprint: String,
    #[serde(skip)]
    pub lines: Vec<String>,
}

#[derive(Serialize)]
struct Requested<'a> {
    group: &'a str,
    proposal: ProposalId,
    seat: SeatId,
    #[serde(flatten)]
    details: Details,
    #[serde(flatten)]
    transaction: Transaction,
    #[serde(skip)]
    heading: String,
}

impl Sender {
    pub async fn open(args: &SenderArgs) -> Result<Self, CliError> {
        Ok(match args.print_request {
            Some(seat) => Self::Printing(Client::connect(&args.sign.sign.chain.node).await?, seat),
            None => Self::Signing(Session::acting(&args.sign).await?),
        })
    }

    pub fn reader<'a>(&'a self, group: &'a str) -> Reader<'a> {
        match self {
            Self::Signing(session) => Reader::new(&session.client, group),
            Self::Printing(client, _) => Reader::new(client, group),
        }
    }

    pub fn is_dry_run(&self) -> bool {
        matches!(self, Self::Signing(session) if session.dry_run)
    }

    /// Returns the member who signs, now or on the site.
    pub async fn seat(&self, group: &str) -> Result<SeatView, CliError> {
        let reader = self.reader(group);
        match self {
            Self::Signing(session) => reader.require_seat(&session.address).await,
            Self::Printing(_, seat) => reader.seat(*seat).await,
        }
    }

    /// Sends a request and reports the result. A printed request has stdout to itself, so that it can be piped.
    pub async fn send(
        &self,
        group: &str,
        proposal: ProposalId,
        request: Request,
        details: Details,
        output: &mut Output,
    ) -> Result<(), CliError> {
        let Self::Signing(session) = self else {
            print_stderr(&sanitize(&details.lines.join("\n")));
            print_stderr("Nothing was sent. Paste this request into the site, and sign it there:");
            return output.object(&request);
        };
        let (seat, view) = (
            self.seat(group).await?,
            self.reader(group).proposal(proposal).await?,
        );
        let did = if session.dry_run {
            format!("would {}", request.words())
        } else {
            past_tense(&request)
        };
        let sent = session
            .act(group, ExecuteMsg::BallotBox { proposal, request })
            .await?;
        output.print(&Requested {
            heading: format!(
                "{}: {} {did}.",
                display::proposal_title(&view),
                display::line(&seat.name)
            ),
            group,
            proposal,
            seat: seat.seat,
            details,
            transaction: Transaction::from(&sent),
        })
    }
}

/// Signs and sends a request that needs no preparation.
pub async fn send_request(
    sign: &ActingArgs,
    on: &ProposalArgs,
    request: Request,
    output: &mut Output,
) -> Result<(), CliError> {
    let sender = Sender::Signing(Session::acting(sign).await?);
    sender
        .send(&on.group, on.proposal, request, Details::default(), output)
        .await
}

fn past_tense(request: &Request) -> String {
    match request {
        Request::Nominate(seat) => {
            format!("nominated member {seat}, who can accept with `folkmoot election stand`")
        }
        Request::Stand(_) => "is standing for election".to_owned(),
        Request::Decline => "is not standing".to_owned(),
        Request::DemandSecrecy => "demanded a secret ballot".to_owned(),
        Request::Vote { .. } => "cast a public ballot".to_owned(),
        Request::SecretVote { .. } => "cast a secret ballot".to_owned(),
        Request::KeyStep { step, .. } => {
            format!("took step {step} of 3 in setting up the tellers' key")
        }
        Request::Share(_) => "did their part of the count".to_owned(),
    }
}

impl Report for Requested<'_> {
    fn words(&self) -> String {
        let mut lines = Vec::new();
        // Any other request fails if the relayer doesn't submit it in time.
        if self.transaction.is_waiting() {
            lines.push(BALLOT_IS_WAITING.to_owned());
        }
        lines.push(self.heading.clone());
        lines.extend_from_slice(&self.details.lines);
        lines.push(self.transaction.words());
        lines.join("\n")
    }
}
