//! `folkmoot group list`.

use clap::Args;
use folkmoot_api::msg::GroupView;
use folkmoot_chain::Client;
use serde::Serialize;

use crate::args::ChainArgs;
use crate::chain::code::{CodeArgs, code_to_search};
use crate::chain::reader::groups_of_code;
use crate::output::{Report, bold, warn};
use crate::{CliError, Output, display};

/// List the groups on a chain, that is, every contract that runs the group contract's code
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot group list --node http://127.0.0.1:26657")]
pub struct ListArgs {
    #[command(flatten)]
    code: CodeArgs,
    #[command(flatten)]
    chain: ChainArgs,
}

#[derive(Debug, Serialize)]
struct GroupList {
    code_id: u64,
    groups: Vec<GroupView>,
}

pub async fn run(args: ListArgs, output: &mut Output) -> Result<(), CliError> {
    let client = Client::connect(&args.chain.node).await?;
    let code = code_to_search(&client, &args.code).await?;
    let groups = groups_of_code(&client, code.id).await?;
    output.print(&GroupList {
        code_id: code.id,
        groups,
    })
}

impl Report for GroupList {
    fn words(&self) -> String {
        if self.groups.is_empty() {
            return "There are no groups yet. Create one with `folkmoot group create`.".to_owned();
        }
        let lines: Vec<String> = self.groups.iter().map(line).collect();
        lines.join("\n")
    }
}

fn line(group: &GroupView) -> String {
    let mut text = format!(
        "{}  {}  {}, {}",
        group.address,
        bold(&display::line(&group.name)),
        display::count(group.core_seats, "voting member"),
        display::count(group.proposals, "proposal")
    );
    if group.founded_at.is_none() {
        text.push_str(&format!("  {}", warn("setup incomplete")));
    }
    text
}
