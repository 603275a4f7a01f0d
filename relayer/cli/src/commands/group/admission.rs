//! `folkmoot group admission`.

use clap::Args;
use folkmoot_api::error::with_sentence;
use folkmoot_api::msg::{AdmissionView, Condition, ConditionView};
use folkmoot_chain::Client;
use serde::Serialize;

use crate::args::ChainArgs;
use crate::chain::reader::Reader;
use crate::names::NameCache;
use crate::output::{Report, bold, good, indent, warn};
use crate::{CliError, Output, display, parse};

/// Check whether a group meets another group's conditions for joining
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot group admission wasm1… wasm1…")]
pub struct AdmissionArgs {
    /// The group that sets the conditions
    #[arg(value_parser = parse::address)]
    group: String,
    /// The group that wants to join
    #[arg(value_parser = parse::address)]
    candidate: String,
    #[command(flatten)]
    chain: ChainArgs,
}

#[derive(Debug, Serialize)]
struct AdmissionReport {
    by: String,
    #[serde(flatten)]
    admission: AdmissionView,
    #[serde(skip)]
    candidate: String,
}

pub async fn run(args: AdmissionArgs, output: &mut Output) -> Result<(), CliError> {
    let client = Client::connect(&args.chain.node).await?;
    let reader = Reader::new(&client, &args.group);
    let named = NameCache::groups_in(&reader, &args.candidate).await;
    let by = reader.group().await?.name;
    let mut admission = reader.admission(args.candidate.clone()).await?;
    for condition in &mut admission.conditions {
        condition.found = condition.found.as_deref().map(with_sentence);
    }
    output.print(&AdmissionReport {
        candidate: named.address(&args.candidate),
        by,
        admission,
    })
}

impl Report for AdmissionReport {
    fn words(&self) -> String {
        let (by, admission) = (display::line(&self.by), display::sanitized(&self.admission));
        let head = if admission.met {
            format!("{} meets the conditions of {by}", self.candidate)
        } else {
            format!(
                "{} does not meet all the conditions of {by}",
                self.candidate
            )
        };
        let mut lines = vec![bold(&head)];
        lines.extend(
            admission
                .conditions
                .iter()
                .map(|one| indent(&condition(one))),
        );
        if !admission.note.is_empty() {
            lines.push(indent(&format!("To check manually: {}", admission.note)));
        }
        lines.push("This check is only advice: the members decide.".to_owned());
        lines.join("\n")
    }
}

fn condition(view: &ConditionView) -> String {
    let asked = match &view.condition {
        Condition::TrustedCode {} => "it runs trusted code that nobody else can change".to_owned(),
        Condition::Document { kind, sha256 } => {
            format!(
                "it has adopted {} with the sha-256 {sha256}",
                display::locale().document(kind)
            )
        }
        Condition::LeadTime { max } => format!("it decides its vote within {max}"),
    };
    match (view.met, &view.found) {
        (true, _) => format!("{} {asked}", good("yes:")),
        (false, Some(found)) => format!("{} {asked}; found: {found}", warn("no:")),
        (false, None) => format!("{} {asked}", warn("no:")),
    }
}
