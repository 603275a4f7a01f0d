//! `folkmoot inbox`.

use clap::Args;
use folkmoot_api::limits::MAX_DEPTH;
use folkmoot_api::msg::Origin;
use folkmoot_chain::Client;
use folkmoot_journal::{InboxItem, Model, Topic};
use folkmoot_rules::Status;
use serde::Serialize;

use crate::args::ChainArgs;
use crate::chain::code::{CodeArgs, code_to_search};
use crate::chain::reader::{Reader, query_each};
use crate::commands::group::ViewerArgs;
use crate::output::{Report, bold};
use crate::{CliError, Output, display, private_texts};

/// List what needs your attention in all your groups, earliest deadline first
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot inbox --as 0x…")]
pub struct InboxArgs {
    #[command(flatten)]
    viewer: ViewerArgs,
    #[command(flatten)]
    code: CodeArgs,
    #[command(flatten)]
    chain: ChainArgs,
}

#[derive(Serialize)]
struct Inbox {
    now: u64,
    groups: Vec<String>,
    needs: Vec<Item>,
}

#[derive(Serialize)]
struct Item {
    what: &'static str,
    about: String,
    group: String,
    group_name: String,
    until: u64,
    #[serde(skip)]
    has_deadline: bool,
    /// The command that shows the item, or does a teller's task.
    command: String,
    /// The command that cancels the pending change.
    #[serde(skip)]
    remedy: Option<String>,
}

pub async fn run(args: InboxArgs, output: &mut Output) -> Result<(), CliError> {
    let wallet = args.viewer.wallet(&args.chain.prefix)?;
    let wallet = wallet
        .ok_or_else(|| {
            CliError::refused("choose whose inbox to show with --as KEY or --as WALLET")
        })?
        .to_lowercase();
    let client = Client::connect(&args.chain.node).await?;
    let mut model = Model::default();
    let code = code_to_search(&client, &args.code).await?;
    let groups = client.contracts_by_code(code.id).await?;
    let seats = query_each(&client, &groups, async |client, group| {
        Reader::new(client, group).seat_of(&wallet).await
    })
    .await?;
    for (group, seat) in groups.into_iter().zip(seats) {
        let reader = Reader::new(&client, &group);
        if seat.is_some() {
            private_texts::look_in(&group);
            let open = reader
                .proposals(false)
                .await?
                .into_iter()
                .map(|view| view.proposal);
            // A step of the key ceremony is shown with the title of the proposal that appointed the tellers.
            let bylaws = reader.bylaws().await.unwrap_or_default();
            let appointment = bylaws.tellers.map(|_| bylaws.appointed_by);
            model
                .read(&client, &group, open.chain(appointment).collect())
                .await?;
        }
    }
    let mut needs = Vec::new();
    for need in model.inbox(&wallet) {
        let is_needless = match need.proposal() {
            Some(vote) => joint_has_ended(&client, vote.view.origin.clone()).await,
            None => false,
        };
        if !is_needless {
            needs.push(item(&need, model.now.at));
        }
    }
    output.print(&Inbox {
        now: model.now.at,
        groups: model.groups.keys().cloned().collect(),
        needs,
    })
}

/// Whether a vote is on a joint proposal that has ended, at any level. The model can't tell, because it only has the
/// member's own groups. A joint proposal that can't be read counts as open.
async fn joint_has_ended(client: &Client, mut origin: Origin) -> bool {
    for _ in 0..MAX_DEPTH {
        let Origin::Mirror {
            group, proposal, ..
        } = origin
        else {
            break;
        };
        let Ok(joint) = Reader::new(client, &group).proposal(proposal).await else {
            break;
        };
        if !matches!(joint.status, Status::Open | Status::Resolving { .. }) {
            return true;
        }
        origin = joint.origin;
    }
    false
}

fn item(need: &InboxItem<'_>, now: u64) -> Item {
    let group = need.group.address();
    let command = match (need.proposal(), need.topic) {
        (_, Topic::KeyStep(_)) => format!("teller step {group}"),
        (_, Topic::Count(one)) => format!("teller count {group} {}", one.view.proposal),
        (Some(one), _)
            if one
                .formalities()
                .is_some_and(|found| found.election.is_some()) =>
        {
            format!("election show {group} {}", one.view.proposal)
        }
        (Some(one), _) => format!("group show {group} --proposal {}", one.view.proposal),
        (_, Topic::Notice(one)) => format!(
            "group show {} --proposal {}",
            one.view.group, one.view.proposal
        ),
        (_, Topic::Nomination(_)) => format!("role list {group}"),
        (_, Topic::WalletRemoval(_)) => format!("group show {group} --seats"),
        _ => format!("recovery show {group} {}", need.seat),
    };
    let remedy = match need.topic {
        Topic::WalletRemoval(wallet) => Some(format!("folkmoot seat keep-wallet {group} {wallet}")),
        _ => None,
    };
    Item {
        what: need.topic.as_str(),
        about: need.subject(),
        group: group.to_owned(),
        group_name: need.group.name().to_owned(),
        until: need.until,
        has_deadline: need.deadline(now).is_some(),
        command: format!("folkmoot {command}"),
        remedy,
    }
}

impl Report for Inbox {
    fn words(&self) -> String {
        if self.needs.is_empty() {
            return format!(
                "Nothing needs your attention in your {}.",
                display::count(self.groups.len() as u64, "group")
            );
        }
        let items = self.needs.iter().map(|one| {
            let head = format!(
                "{}: {}",
                display::locale().term("need", one.what),
                display::line(&one.about)
            );
            let until = if one.has_deadline {
                format!(", until {}", display::until(one.until, self.now))
            } else {
                String::new()
            };
            let remedy = match &one.remedy {
                Some(command) => format!("\n  If you didn't ask for this, cancel it: {command}"),
                None => String::new(),
            };
            format!(
                "{}\n  in {}{until}\n  {}{remedy}",
                bold(&head),
                display::line(&one.group_name),
                one.command
            )
        });
        items.collect::<Vec<_>>().join("\n")
    }
}
