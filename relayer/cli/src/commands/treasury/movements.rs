//! `folkmoot treasury movements`.

use std::collections::BTreeSet;
use std::sync::Arc;

use clap::Args;
use folkmoot_chain::Client;
use folkmoot_journal::{Follower, Group, Model, Movement, SqlStore};
use folkmoot_services::payment_votes::PaymentVotes;
use folkmoot_words::{Words, spreadsheet_time};
use serde::Serialize;
use tempfile::TempDir;

use crate::args::ChainArgs;
use crate::chain::reader::{Reader, is_hidden};
use crate::names::NameCache;
use crate::output::{Report, warn};
use crate::private_texts::{csv, look_in};
use crate::{CliError, Output, display, parse};

/// The number of concurrent requests to the node.
const CONCURRENT_REQUESTS: usize = 4;
const COLUMNS: [&str; 12] = [
    "when",
    "who",
    "why",
    "in",
    "out",
    "balance",
    "denomination",
    "transaction",
    "when_utc",
    "in_minor_units",
    "out_minor_units",
    "balance_minor_units",
];

/// List every movement of money, with its date, payee, proposal and resulting balance
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot treasury movements wasm1… --csv > movements.csv\n  folkmoot treasury movements wasm1… --csv --votes > votes.csv"
)]
pub struct MovementsArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// Print CSV, for a spreadsheet
    #[arg(long)]
    csv: bool,
    /// With --csv, print a row for each ballot behind each payment, in every group that took part
    #[arg(long, requires = "csv")]
    votes: bool,
    #[command(flatten)]
    chain: ChainArgs,
}

#[derive(Serialize)]
struct Movements<'a> {
    movements: &'a [Movement],
    /// The height up to which the node has no blocks.
    missing_to: Option<u64>,
    #[serde(skip)]
    rows: Vec<[String; COLUMNS.len()]>,
}

/// A journal in a temporary folder, for one group and any others that its history leads to.
struct Journal {
    follower: Follower,
    client: Client,
    address: String,
    followed: BTreeSet<String>,
    _folder: TempDir,
}

impl Journal {
    async fn open(chain: &ChainArgs, group: &str) -> Result<Self, CliError> {
        let client = Client::connect(&chain.node).await?;
        let address = Reader::new(&client, group).group().await?.address;
        let folder = tempfile::tempdir()
            .map_err(|error| CliError::other("can't create a temporary folder", error))?;
        let store = Arc::new(SqlStore::open(&folder.path().join("journal")).await?);
        Ok(Self {
            follower: Follower::open(store, client.clone(), CONCURRENT_REQUESTS).await?,
            client,
            followed: BTreeSet::from([address.clone()]),
            address,
            _folder: folder,
        })
    }

    /// Reads the followed groups. Returns them all, and the first one.
    async fn read(&mut self) -> Result<(Model, Arc<Group>), CliError> {
        self.follower.catch_up(&self.followed).await?;
        let model = self.follower.model();
        let group = model.groups.get(&self.address).cloned();
        let group =
            group.ok_or_else(|| CliError::Failed(model.unread.values().cloned().collect()))?;
        Ok((model, group))
    }

    /// Returns a formatter that knows the names of the group's payers and payees.
    async fn words(&self, group: &Group) -> Words {
        let mut called = NameCache::default();
        called.add_group(group);
        let reader = Reader::new(&self.client, &self.address);
        called.read_groups(&reader, &*group.history.movements).await;
        called.words(&self.address)
    }
}

/// Reads a group's history from the node. Also returns a formatter that knows the names of its payers and payees.
pub async fn read_history(chain: &ChainArgs, group: &str) -> Result<(Arc<Group>, Words), CliError> {
    let mut journal = Journal::open(chain, group).await?;
    let (_, group) = journal.read().await?;
    let words = journal.words(&group).await;
    Ok((group, words))
}

fn payments(group: &Group) -> impl Iterator<Item = &Movement> {
    group
        .history
        .movements
        .iter()
        .filter(|one| !one.is_incoming)
}

async fn print_votes(args: &MovementsArgs, output: &mut Output) -> Result<(), CliError> {
    let mut journal = Journal::open(&args.chain, &args.group).await?;
    // Each round finds the groups of the next level.
    let (model, group) = loop {
        let (model, group) = journal.read().await?;
        let known = journal.followed.len();
        let missing = payments(&group).flat_map(|payment| {
            PaymentVotes::missing_groups(&model, display::locale(), &group, payment)
        });
        for address in missing.collect::<BTreeSet<String>>() {
            if !is_hidden(&journal.client, &address).await {
                journal.followed.insert(address);
            }
        }
        if journal.followed.len() == known {
            break (model, group);
        }
    };
    model.groups.keys().for_each(|address| look_in(address));
    let words = journal.words(&group).await;
    let rows = payments(&group).flat_map(|payment| {
        PaymentVotes::rows(
            &model,
            &words,
            &group,
            payment,
            &words.address(&payment.other),
        )
    });
    output.line(csv(PaymentVotes::COLUMNS, rows).trim_end())?;
    let gaps = model
        .groups
        .values()
        .filter_map(|group| group.history.missing_to);
    gaps.max()
        .map_or(Ok(()), |height| Err(CliError::Failed(missing(height))))
}

pub async fn run(args: MovementsArgs, output: &mut Output) -> Result<(), CliError> {
    if args.votes {
        return Box::pin(print_votes(&args, output)).await;
    }
    let (group, words) = read_history(&args.chain, &args.group).await?;
    let units = |amount: Option<cosmwasm_std::Uint256>| {
        amount.map(|amount| amount.to_string()).unwrap_or_default()
    };
    let rows = group.history.movements.iter().map(|one| {
        let amount = |amount: Option<_>| {
            amount
                .map(|amount: cosmwasm_std::Uint256| words.amount(amount, &one.coin.denom))
                .unwrap_or_default()
        };
        let proposal = one.proposal.and_then(|id| group.proposal(id));
        [
            words.instant(one.at),
            words.address(&one.other),
            proposal.map_or_else(
                || {
                    if args.csv {
                        // Spreadsheets may filter on these values.
                        display::line(&one.cause.replace('_', " "))
                    } else {
                        display::term("cause", &one.cause)
                    }
                },
                |proposal| display::proposal_title(&proposal.view),
            ),
            amount(one.is_incoming.then_some(one.coin.amount)),
            amount((!one.is_incoming).then_some(one.coin.amount)),
            amount(one.balance),
            words.denomination(&one.coin.denom),
            one.tx.map(String::from).unwrap_or_default(),
            spreadsheet_time(one.at),
            units(one.is_incoming.then_some(one.coin.amount)),
            units((!one.is_incoming).then_some(one.coin.amount)),
            units(one.balance),
        ]
    });
    match (args.csv, group.history.missing_to) {
        (false, missing_to) => output.print(&Movements {
            movements: &group.history.movements,
            missing_to,
            rows: rows.collect(),
        }),
        (true, missing_to) => {
            output.line(csv(COLUMNS, rows).trim_end())?;
            missing_to.map_or(Ok(()), |height| Err(CliError::Failed(missing(height))))
        }
    }
}

/// Returns the warning that blocks up to `height` couldn't be read.
pub fn missing(height: u64) -> String {
    folkmoot_words::say!(display::locale(), "history-missing", height = height)
}

impl Report for Movements<'_> {
    fn words(&self) -> String {
        let rows = self
            .rows
            .iter()
            .map(|[when, who, why, came, went, balance, denom, ..]| {
                let moved = if came.is_empty() {
                    format!("-{went} {denom} to")
                } else {
                    format!("+{came} {denom} from")
                };
                let who = if who.is_empty() {
                    "somebody unknown"
                } else {
                    who
                };
                format!(
                    "{when}  {moved} {who}\n  {why}; balance {}",
                    if balance.is_empty() {
                        "unknown"
                    } else {
                        balance
                    }
                )
            });
        let lines: Vec<String> = self
            .missing_to
            .map(|height| warn(&missing(height)))
            .into_iter()
            .chain(rows)
            .collect();
        if lines.is_empty() {
            "No money has been received or paid.".to_owned()
        } else {
            lines.join("\n")
        }
    }
}
