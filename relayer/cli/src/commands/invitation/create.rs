//! `folkmoot invitation create`: asks the group to approve a list of people.

use std::path::{Path, PathBuf};

use folkmoot_api::action::Action;
use folkmoot_api::charter::Filling;
use folkmoot_api::invitation::{BatchSpec, MEMBERSHIP_ROLE};
use folkmoot_api::msg::{ExecuteMsg, Origin, SeatId};
use folkmoot_services::invitations::routes::ReviewedPerson;
use folkmoot_words::say;
use serde::Serialize;

use super::list::InvitationList;
use super::status::read_batches;
use crate::args::ActingArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::commands::propose::{Opened, open_with_action};
use crate::output::Report;
use crate::{CliError, display};

#[derive(Serialize)]
pub struct Created {
    /// `None` if the site keeps the list.
    #[serde(skip_serializing_if = "Option::is_none")]
    folder: Option<PathBuf>,
    count: u32,
    /// Every row of an uploaded list, unless all were plainly new.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub review: Vec<ReviewedPerson>,
    #[serde(flatten)]
    approval: Approval,
    #[serde(skip)]
    next_command: Option<String>,
}

#[derive(Serialize)]
#[serde(untagged)]
enum Approval {
    Officer(Box<Transaction>),
    Proposal(Box<Opened>),
}

pub async fn create(group: &str, file: &Path, sign: &ActingArgs) -> Result<Created, CliError> {
    let list = InvitationList::from_spreadsheet(file, group)?;
    let session = Session::acting(sign).await?;
    let reader = Reader::new(&session.client, group);
    let inviter = reader.require_seat(&session.address).await?.seat;
    check_new(&reader, &list, inviter).await?;
    if !session.dry_run {
        list.save()?;
    }
    let (spec, next) = (list.spec(inviter), list.issue_command());
    ask_for_approval(&session, group, spec, Some(list.folder), next).await
}

/// Approves a batch as a membership officer, or else proposes it.
pub async fn ask_for_approval(
    session: &Session,
    group: &str,
    spec: BatchSpec,
    folder: Option<PathBuf>,
    next_command: String,
) -> Result<Created, CliError> {
    let (reader, count) = (Reader::new(&session.client, group), spec.count);
    let approval = if is_officer(&reader, spec.inviter).await? {
        let sent = session.act(group, ExecuteMsg::Invite(spec)).await?;
        Approval::Officer(Box::new(Transaction::from(&sent)))
    } else {
        // Only the site knows which of these people are listed members.
        let title = say!(display::locale(), "invite-title-people", count = count);
        let opened = open_with_action(session, group, title, Action::Invite(spec)).await?;
        Approval::Proposal(Box::new(opened))
    };
    Ok(Created {
        next_command: (!session.dry_run).then_some(next_command),
        folder,
        count,
        review: Vec::new(),
        approval,
    })
}

/// Fails if an earlier attempt has reached the chain.
async fn check_new(
    reader: &Reader<'_>,
    list: &InvitationList,
    inviter: SeatId,
) -> Result<(), CliError> {
    if let Some(batch) = list.batch_in(read_batches(reader).await?) {
        return Err(CliError::refused(format!(
            "this list is already approved as batch {}: run `{}`",
            batch.batch,
            list.issue_command()
        )));
    }
    let action = Action::Invite(list.spec(inviter));
    for view in reader.proposals(false).await? {
        let id = view.proposal;
        if matches!(view.origin, Origin::Own { .. })
            && reader.content(id).await?.actions.contains(&action)
        {
            return Err(CliError::refused(format!(
                "this list is already in proposal {id}"
            )));
        }
    }
    Ok(())
}

async fn is_officer(reader: &Reader<'_>, seat: SeatId) -> Result<bool, CliError> {
    Ok(reader.roles().await?.iter().any(|view| {
        view.role.name == MEMBERSHIP_ROLE
            && view.role.filling == Filling::Decision
            && view.holders.iter().any(|holder| holder.seat == seat)
    }))
}

impl Report for Created {
    fn words(&self) -> String {
        let (result, when) = match &self.approval {
            Approval::Proposal(opened) => (opened.words(), "Once the proposal is executed"),
            Approval::Officer(sent) => {
                let verb = sent.tense("would approve", "approved");
                let count = display::count(self.count, "invitation");
                (
                    format!(
                        "You {verb} {count} as membership officer.\n{}",
                        sent.words()
                    ),
                    "Next",
                )
            }
        };
        match &self.next_command {
            Some(command) => format!("{result}\n{when}, make the links: {command}"),
            None => result,
        }
    }
}
