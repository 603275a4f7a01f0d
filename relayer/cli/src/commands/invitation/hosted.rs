//! `folkmoot invitation upload` and `send`. The group's site keeps the list, so the links work in a browser.

use std::path::Path;

use clap::Args;
use cosmwasm_std::HexBinary;
use folkmoot_api::invitation::BatchSpec;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_protocol::site::{DraftInvitations, InvitationLink, StoredList, Unclaimed};
use folkmoot_words::csv;
use serde::Serialize;

use super::create::{Created, ask_for_approval};
use super::issue::print_links;
use super::people::read_people;
use crate::args::ActingArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::output::Report;
use crate::signing::web_app::{SignInArgs, WebApp, read_json};
use crate::{CliError, Output, display, input, parse};

pub const NAMES_ARE_PUBLIC: &str =
    "This group is public, so each name goes on the chain permanently when that person joins.";

/// As the inviter, have the site email a link to each person in a batch who needs one
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot invitation send wasm1… 1 --relayer https://vote.example.org"
)]
pub struct SendArgs {
    /// The group, by its address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The batch's number, as `invitation show` prints it
    batch: u32,
    /// Only this name or email address. The person's old link stops working
    #[arg(long)]
    person: Option<String>,
    /// Print the links as CSV instead of emailing them
    #[arg(long)]
    print: bool,
    /// Stop the person's link from working, without sending another
    #[arg(long, requires = "person", conflicts_with = "print")]
    revoke: bool,
    #[command(flatten)]
    sign: ActingArgs,
}

#[derive(Serialize)]
struct Issued {
    count: usize,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    links: Vec<InvitationLink>,
    #[serde(flatten)]
    transaction: Option<Transaction>,
    #[serde(skip)]
    verb: &'static str,
}

pub fn page(group: &str) -> String {
    format!("/groups/{group}/invitations?format=json")
}

pub async fn upload(group: &str, file: &Path, sign: &ActingArgs) -> Result<Created, CliError> {
    let (people, session) = (read_people(file)?, Session::acting(sign).await?);
    let reader = Reader::new(&session.client, group);
    let own = reader.require_seat(&session.address).await?;
    let mut spec = BatchSpec {
        count: people.len().try_into().unwrap_or(u32::MAX),
        inviter: own.seat,
        voting: people.iter().any(|one| one.standing.is_core()),
        list: HexBinary::from([0_u8; 32]),
    };
    if !session.dry_run {
        let rows = people
            .into_iter()
            .map(|one| [one.name, one.email, one.standing.as_str().to_owned()]);
        let list = csv(["name", "email", "standing"], rows);
        let fields = [
            ("form", "invite"),
            ("members", list.trim_start_matches('\u{feff}')),
        ];
        let page = page(group);
        let stored: StoredList = WebApp::with(&SignInArgs::from(sign), async |app| {
            read_json(app.post(&page, &fields, None).await?).await
        })
        .await?;
        if !stored.hides_names {
            input::warn(file, NAMES_ARE_PUBLIC);
        }
        // The site can narrow the batch, but never widen it.
        if stored.spec.count < spec.count {
            let skipped = spec.count - stored.spec.count;
            input::warn(
                file,
                &format!("Rows left out because the person is already invited: {skipped}."),
            );
            spec.count = stored.spec.count;
        }
        spec.voting &= stored.spec.voting;
        spec.list = stored.spec.list;
    }
    let next = format!("folkmoot invitation send {group} BATCH");
    ask_for_approval(&session, group, spec, None, next).await
}

pub async fn send(args: &SendArgs, output: &mut Output) -> Result<(), CliError> {
    let report = issue(args).await?;
    print_links(&report, &report.links, output)
}

/// Has the site email a new group's founding members, and returns their number.
pub async fn mail_first_batch(group: &str, sign: ActingArgs) -> Result<usize, CliError> {
    let args = SendArgs {
        group: group.to_owned(),
        batch: 1,
        person: None,
        print: false,
        revoke: false,
        sign,
    };
    Ok(issue(&args).await?.count)
}

async fn issue(args: &SendArgs) -> Result<Issued, CliError> {
    let session = Session::acting(&args.sign).await?;
    let (button, verb) = match (args.revoke, args.print) {
        (true, _) => ("revoke", "revoked"),
        (_, true) => ("print", "issued"),
        _ => ("mail", "queued for emailing"),
    };
    let (count, draft) = WebApp::with(&SignInArgs::from(&args.sign), async |app| {
        prepare(app, args, button).await
    })
    .await?;
    let mut report = Issued {
        count,
        links: Vec::new(),
        transaction: None,
        verb,
    };
    if let Some(DraftInvitations {
        revision,
        root,
        links,
    }) = draft
    {
        let message = ExecuteMsg::IssueInvitations {
            batch: args.batch,
            revision,
            root,
        };
        report.transaction = Some(Transaction::from(&session.act(&args.group, message).await?));
        report.links = links;
    }
    Ok(report)
}

/// Returns the number of people chosen, and the root to sign. There is no root in a dry run, or if nobody needs a link.
async fn prepare(
    app: &WebApp,
    args: &SendArgs,
    button: &str,
) -> Result<(usize, Option<DraftInvitations>), CliError> {
    let page = format!(
        "/groups/{}/invitations/{}?format=json",
        args.group, args.batch
    );
    let Unclaimed {
        can_mail,
        mut invitees,
    } = read_json(app.get(&page).await?).await?;
    if button == "mail" && !can_mail {
        return Err(CliError::refused(
            "this site sends no mail: add --print, and send the links yourself",
        ));
    }
    let (mut place, mut email) = (String::new(), String::new());
    if let Some(person) = &args.person {
        let sought = person.to_lowercase();
        invitees
            .retain(|one| one.name.to_lowercase() == sought || one.email.to_lowercase() == sought);
        let [one] = invitees.as_slice() else {
            return Err(CliError::refused(format!(
                "{person:?} matches {} people who haven't joined, but must match one",
                invitees.len()
            )));
        };
        (place, email) = (one.place.to_string(), one.email.clone());
    } else {
        invitees.retain(|one| one.needs_link && (args.print || !one.email.is_empty()));
    }
    if invitees.is_empty() || args.sign.sign.dry_run {
        return Ok((invitees.len(), None));
    }
    let fields = [
        ("form", "issue"),
        ("button", button),
        ("place", place.as_str()),
        ("email", email.as_str()),
    ];
    let draft = read_json(app.post(&page, &fields, None).await?).await?;
    Ok((invitees.len(), Some(draft)))
}

impl Report for Issued {
    fn words(&self) -> String {
        let (count, verb) = (display::count(self.count as u64, "invitation"), self.verb);
        match &self.transaction {
            Some(sent) => format!("{count} {verb}.\n{}", sent.words()),
            None if self.count == 0 => format!("No invitation needs to be {verb}."),
            None => format!("{count} would be {verb}."),
        }
    }
}

/// Has the link's site submit a claim, for a key that can't pay for a transaction.
pub async fn claim(page: &str, signature: &HexBinary, sign: &ActingArgs) -> Result<(), CliError> {
    let token = page.rsplit('/').next().unwrap_or_default();
    let path = format!("/join/{token}");
    let signature = signature.to_hex();
    let fields = [("form", "claim"), ("signature", signature.as_str())];
    WebApp::with(&SignInArgs::from(sign), async |app| {
        app.submit(&path, &fields, None).await.map(drop)
    })
    .await
}
