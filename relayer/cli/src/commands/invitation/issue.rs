//! `folkmoot invitation issue`, `resend` and `revoke`, each of which replaces a batch's root.

use std::collections::BTreeSet;
use std::path::PathBuf;

use clap::Args;
use folkmoot_api::invitation::Invitation;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_protocol::site::InvitationLink;
use folkmoot_wallets::InvitationKey;
use folkmoot_words::{csv, spreadsheet_time};
use reqwest::Url;
use serde::Serialize;

use super::list::{InvitationList, Revision};
use super::published::{public_folder, publish};
use super::status::{BatchState, Status};
use crate::args::ActingArgs;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::output::{Report, print_stderr, sanitize};
use crate::{CliError, Output, display};

#[derive(Args, Debug)]
pub struct ListArgs {
    /// The folder that `invitation create` or `group create --invite` made
    folder: PathBuf,
    #[command(flatten)]
    sign: Box<ActingArgs>,
}

#[derive(Args, Debug)]
pub struct Selection {
    /// Names, email addresses, or numbers from `invitation status`
    #[arg(value_name = "PERSON", required_unless_present = "all")]
    people: Vec<String>,
    /// Everybody who hasn't joined, and whose invitation isn't revoked
    #[arg(long, conflicts_with = "people")]
    all: bool,
}

pub enum Change {
    Issue { site: Option<String> },
    Resend(Selection),
    Revoke(Selection),
}

#[derive(Serialize)]
struct Changed {
    batch: u32,
    count: usize,
    public_folder: PathBuf,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    links: Vec<InvitationLink>,
    #[serde(flatten)]
    transaction: Option<Transaction>,
    #[serde(skip)]
    verb: &'static str,
}

pub fn parse_site(text: &str) -> Result<String, &'static str> {
    let url = Url::parse(text)
        .ok()
        .filter(|url| matches!(url.scheme(), "http" | "https") && !text.contains(['?', '#']));
    let url =
        url.ok_or("write an address such as https://example.org/invitations, without ? or #")?;
    Ok(url.as_str().trim_end_matches('/').to_owned())
}

pub async fn run(args: ListArgs, change: Change, output: &mut Output) -> Result<(), CliError> {
    let mut list = InvitationList::open(&args.folder)?;
    if let Change::Issue { site: Some(site) } = &change {
        list.site.clone_from(site);
    }
    let session = Session::acting(&args.sign).await?;
    let revokes_all = matches!(change, Change::Revoke(Selection { all: true, .. }));
    let mut state = BatchState::read(&session.client, &list, revokes_all).await?;
    let places = change.places(&list, &state)?;
    let (verb, links) = match change {
        Change::Revoke(_) => {
            state
                .revision
                .issued
                .retain(|place, _| !places.contains(place));
            state.revision.revoked.extend(&places);
            ("revoked", Vec::new())
        }
        _ => ("issued", make_links(&list, &mut state, &places)),
    };
    let transaction = if places.is_empty() {
        None
    } else {
        Some(send_root(&session, &mut list, &state).await?)
    };
    let mut report = Changed {
        batch: state.batch.batch,
        count: places.len(),
        public_folder: public_folder(&list),
        links: Vec::new(),
        transaction,
        verb,
    };
    if session.dry_run {
        return output.print(&report);
    }
    report.links = links;
    // The links exist nowhere else, so print them even if the files can't be written.
    let published = publish(
        &list,
        &state.revision,
        session.client.chain_id(),
        report.batch,
    );
    print_links(&report, &report.links, output)?;
    published.and_then(|()| list.save())
}

impl Change {
    fn places(&self, list: &InvitationList, state: &BatchState) -> Result<BTreeSet<u32>, CliError> {
        let all_with = |is_chosen: fn(Status) -> bool| {
            let places = list.places().map(|(place, _)| place);
            Ok(places
                .filter(|place| is_chosen(state.status(*place)))
                .collect())
        };
        let (Self::Resend(selection) | Self::Revoke(selection)) = self else {
            return all_with(|status| matches!(status, Status::NotIssued | Status::Expired));
        };
        if selection.all {
            return all_with(|status| !matches!(status, Status::Joined { .. } | Status::Revoked));
        }
        let named = selection.people.iter().map(|person| {
            let place = list.place_of(person)?;
            match state.status(place) {
                Status::Joined { seat } => Err(CliError::refused(format!(
                    "{person:?} has already joined as member {seat}: to undo that, use `folkmoot propose --remove {seat}`"
                ))),
                _ => Ok(place),
            }
        });
        named.collect()
    }
}

/// Gives each place a new key, which replaces any that it had.
fn make_links(
    list: &InvitationList,
    state: &mut BatchState,
    places: &BTreeSet<u32>,
) -> Vec<InvitationLink> {
    crate::local_links::print_warning(&list.site);
    let seed = rand::random();
    let expires = InvitationKey::LIFETIME
        .after(state.now)
        .min(state.batch.until);
    let mut links = Vec::new();
    for (index, invitee) in list.rows().filter(|(place, _)| places.contains(place)) {
        let (key, person) = (InvitationKey::derive(&seed, index), invitee.person.clone());
        let invitation = Invitation {
            index,
            expires,
            standing: person.standing,
            key: key.public_key().into(),
            name: invitee.private_name(),
        };
        state.revision.issued.insert(index, invitation);
        state.revision.revoked.remove(&index);
        links.push(InvitationLink {
            name: person.name,
            email: person.email,
            link: key.link(&list.site, &invitee.token),
            expires,
        });
    }
    links
}

async fn send_root(
    session: &Session,
    list: &mut InvitationList,
    state: &BatchState,
) -> Result<Transaction, CliError> {
    let (batch, revision) = (state.batch.batch, state.batch.revision);
    if !session.dry_run {
        list.revisions.retain(|one| one.number >= revision);
        list.revisions.push(Revision {
            number: revision.saturating_add(1),
            ..state.revision.clone()
        });
        list.save()?;
    }
    let root = state.revision.tree().root();
    let message = ExecuteMsg::IssueInvitations {
        batch,
        revision,
        root,
    };
    Ok(Transaction::from(&session.act(&list.group, message).await?))
}

/// If there are links, stdout gets only their CSV, so that it can be piped to a mail program.
pub fn print_links(
    report: &impl Report,
    links: &[InvitationLink],
    output: &mut Output,
) -> Result<(), CliError> {
    if output.is_json() || links.is_empty() {
        return output.print(report);
    }
    print_stderr(&sanitize(&report.words()));
    print_stderr(
        "Send each person their own link. The links aren't saved, and anybody who has one can join with it.",
    );
    let row = |one: &InvitationLink| {
        [
            display::line(&one.name),
            display::line(&one.email),
            display::line(&one.link),
            spreadsheet_time(one.expires),
        ]
    };
    let rows = links.iter().map(row);
    output.line(csv(["name", "email", "link", "expires_utc"], rows).trim_end())
}

impl Report for Changed {
    fn words(&self) -> String {
        let (count, verb) = (display::count(self.count as u64, "invitation"), self.verb);
        match &self.transaction {
            None => format!("No invitation needs to be {verb}."),
            Some(sent) if sent.is_dry_run() => {
                format!("{count} would be {verb}.\n{}", sent.words())
            }
            Some(sent) => format!(
                "{count} {verb}.\n{}\nUpload or share {} now. Every unused link needs its latest files.",
                sent.words(),
                self.public_folder.display()
            ),
        }
    }
}
