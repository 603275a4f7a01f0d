//! `folkmoot invitation upload` and `send`. The group's site keeps the list, so the links work in a browser.

use std::path::Path;

use clap::Args;
use cosmwasm_std::HexBinary;
use folkmoot_api::invitation::BatchSpec;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_protocol::site::{DraftInvitations, InvitationLink, StoredList};
use folkmoot_protocol::site_api::paging::MAX_PAGE_SIZE;
use folkmoot_services::invitations::routes::{
    self, InvitedPerson, LinkAction, LinkRequest, LinkSignature, PeopleQuery, PeopleToInvite,
    PersonToInvite, PreparedList,
};
use serde::Serialize;

use super::create::{Created, ask_for_approval};
use super::issue::print_links;
use super::people::{Row, read_rows, warn_of_paper};
use super::review;
use crate::args::ActingArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::output::{Report, print_stderr, warn};
use crate::signing::web_app::{SignInArgs, WebApp};
use crate::{CliError, Output, display, input, parse};

pub const NAMES_ARE_PUBLIC: &str =
    "This group is public, so each name goes on the chain permanently when that person joins.";

const HANDS_OVER_REGISTER: &str =
    "The group has no secretary, so this also makes you the keeper of its member register.";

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

/// Warns if the approval hands over the register. The command builds its own message, so the site's is dropped.
pub fn stored(list: PreparedList) -> StoredList {
    if list.hands_over_register {
        print_stderr(&format!("{}{HANDS_OVER_REGISTER}", warn("warning: ")));
    }
    StoredList {
        spec: list.spec,
        hides_names: list.hides_names,
    }
}

async fn store(app: &WebApp, group: &str, list: &PeopleToInvite) -> Result<StoredList, CliError> {
    app.call(&routes::PROPOSE_LIST, &[group], list)
        .await
        .map(stored)
}

fn list_of(rows: &[Row]) -> PeopleToInvite {
    let people = rows.iter().map(|Row { person, .. }| PersonToInvite {
        name: person.name.clone(),
        email: Some(person.email.clone()).filter(|email| !email.is_empty()),
        standing: person.standing,
    });
    PeopleToInvite {
        kind: None,
        people: people.collect(),
    }
}

/// `include` has the rows of people to invite although they look repeated or lapsed.
pub async fn upload(
    group: &str,
    file: &Path,
    include: &[usize],
    statuses: &[String],
    sign: &ActingArgs,
) -> Result<Created, CliError> {
    let (mut rows, on_paper) = read_rows(file, statuses)?;
    let session = Session::acting(sign).await?;
    let reader = Reader::new(&session.client, group);
    let own = reader.require_seat(&session.address).await?;
    let mut reviewed = Vec::new();
    let work = async |app: &WebApp| {
        let found = review::fetch(app, group, &rows).await?;
        review::apply(file, &found, include, &mut rows)?;
        reviewed = found.people;
        if session.dry_run {
            Ok(None)
        } else {
            store(app, group, &list_of(&rows)).await.map(Some)
        }
    };
    // A dry run needs no site.
    let stored = if session.dry_run && sign.relayer.is_none() {
        None
    } else {
        Box::pin(WebApp::with(&SignInArgs::from(sign), work)).await?
    };
    warn_of_paper(file, on_paper, &rows);
    let mut spec = BatchSpec {
        count: rows.len().try_into().unwrap_or(u32::MAX),
        inviter: own.seat,
        voting: rows.iter().any(|row| row.person.standing.is_core()),
        list: HexBinary::from([0_u8; 32]),
    };
    if let Some(stored) = stored {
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
    let mut created = ask_for_approval(&session, group, spec, None, next).await?;
    if reviewed
        .iter()
        .any(|person| person.finding != routes::Finding::New)
    {
        created.review = reviewed;
    }
    Ok(created)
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
    let (action, verb) = match (args.revoke, args.print) {
        (true, _) => (LinkAction::Revoke, "revoked"),
        (_, true) => (LinkAction::Print, "issued"),
        _ => (LinkAction::Mail, "queued for emailing"),
    };
    let (count, draft) = WebApp::with(&SignInArgs::from(&args.sign), async |app| {
        prepare(app, args, action).await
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
    action: LinkAction,
) -> Result<(usize, Option<DraftInvitations>), CliError> {
    let batch = args.batch.to_string();
    let path = [args.group.as_str(), &batch];
    let dry_run = args.sign.sign.dry_run;
    let person = args.person.as_deref();
    let details = app.call(&routes::BATCH, &path, &()).await?;
    if details.may_send && action == LinkAction::Mail && !details.can_mail {
        return Err(CliError::refused(
            "this site sends no mail: add --print, and send the links yourself",
        ));
    }
    let place = match person.filter(|_| details.may_send) {
        Some(person) => Some(find(app, &path, person).await?),
        None => None,
    };
    let request = LinkRequest {
        action,
        place,
        email: None,
        dry_run,
    };
    let answer = app.call(&routes::ISSUE, &path, &request).await?;
    for warning in answer
        .prepared
        .iter()
        .flat_map(|prepared| &prepared.warnings)
    {
        print_stderr(&format!("{}{}", warn("warning: "), display::line(warning)));
    }
    let draft = match answer.prepared.map(|prepared| prepared.act) {
        None => None,
        Some(ExecuteMsg::IssueInvitations { revision, root, .. }) => Some(DraftInvitations {
            revision,
            root,
            links: answer.links.into_iter().map(Into::into).collect(),
        }),
        Some(_) => {
            return Err(CliError::refused(
                "the site asked you to sign something other than new links",
            ));
        }
    };
    Ok((answer.count, draft))
}

/// Returns the place of the one person with a name or an email address, among those who haven't joined.
async fn find(app: &WebApp, path: &[&str], person: &str) -> Result<u32, CliError> {
    let mut query = PeopleQuery {
        search: Some(person.to_owned()),
        cursor: None,
        limit: Some(MAX_PAGE_SIZE),
    };
    let mut found: Vec<InvitedPerson> = Vec::new();
    loop {
        let page = app.call(&routes::PEOPLE, path, &query).await?;
        found.extend(page.items);
        query.cursor = page.next;
        if query.cursor.is_none() {
            break;
        }
    }
    let sought = person.to_lowercase();
    let is_sought = |text: &str| text.to_lowercase() == sought;
    found.retain(|invited| {
        invited.seat.is_none()
            && (is_sought(&invited.name) || invited.email.as_deref().is_some_and(is_sought))
    });
    match found.as_slice() {
        [invited] => Ok(invited.place),
        _ => Err(CliError::refused(format!(
            "{person:?} matches {} people who haven't joined, but must match one",
            found.len()
        ))),
    }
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
    let input = LinkSignature {
        signature: signature.clone(),
    };
    WebApp::with(&SignInArgs::from(sign), async |app| {
        app.call(&routes::CLAIM, &[token], &input).await.map(drop)
    })
    .await
}
