//! `folkmoot seat list`.

use clap::Args;
use folkmoot_api::charter::Basis;
use folkmoot_api::msg::{PayOutView, QueryMsg, SeatView};
use folkmoot_chain::Client;
use serde::Serialize;

use crate::args::ChainArgs;
use crate::chain::reader::{Reader, is_hidden};
use crate::commands::group::members_csv;
use crate::output::{Report, bold, indent};
use crate::{CliError, Output, display, parse};

/// List the members with their wallets and payout addresses
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot seat list wasm1… --csv > members.csv")]
pub struct ListArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// Print CSV, for a spreadsheet or for --members-file
    #[arg(long)]
    csv: bool,
    #[command(flatten)]
    chain: ChainArgs,
}

#[derive(Debug, Serialize)]
struct SeatList {
    group: String,
    group_name: String,
    seats: Vec<Member>,
}

#[derive(Debug, Serialize)]
struct Member {
    #[serde(flatten)]
    seat: SeatView,
    pay_out: PayOutView,
}

pub async fn run(args: ListArgs, output: &mut Output) -> Result<(), CliError> {
    let client = Client::connect(&args.chain.node).await?;
    let reader = Reader::new(&client, &args.group);
    let mut current = reader.seats().await?;
    current.retain(|seat| seat.left_at.is_none());
    // A members-only group shows a former member nothing but her own ended seat.
    if current.is_empty() && is_hidden(&client, &args.group).await {
        let group = format!("group {}", args.group);
        return Err(CliError::Private { group });
    }
    let queries = current
        .iter()
        .map(|view| QueryMsg::PayOut { seat: view.seat });
    let pay_outs: Vec<PayOutView> = reader.query_all(queries.collect()).await?;
    let members = current.into_iter().zip(pay_outs);
    let seats: Vec<Member> = members
        .map(|(seat, pay_out)| Member { seat, pay_out })
        .collect();
    if args.csv {
        let basis = reader.charter().await?.charter.weighting.basis;
        let rows = seats.iter();
        let rows = rows.map(|one| (&one.seat, one.pay_out.address.as_deref()));
        return output.line(members_csv(rows, basis == Basis::Fixed).trim_end());
    }
    output.print(&SeatList {
        group_name: reader.group().await?.name,
        group: args.group,
        seats,
    })
}

impl Report for SeatList {
    fn words(&self) -> String {
        let mut lines = vec![bold(&format!(
            "Members of {}",
            display::line(&self.group_name)
        ))];
        lines.extend(self.seats.iter().map(|Member { seat, pay_out }| {
            let paid = match pay_out.address.as_deref() {
                None => "; has no payout address".to_owned(),
                Some(address) if seat.holder.keys() == [address] => String::new(),
                Some(address) => format!("; paid to {address}"),
            };
            indent(&format!("{}{paid}", display::seat(seat)))
        }));
        lines.join("\n")
    }
}
