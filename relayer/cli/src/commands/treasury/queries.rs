//! The read-only subcommands `stakes`, `cycles`, `sums`, `gifts` and `claims` of `folkmoot treasury`.

use clap::{Args, Subcommand};
use folkmoot_api::msg::{
    ClaimView, Claimant, CycleView, PayOutView, QueryMsg, SeatId, StakeView, TreasurySum,
};
use folkmoot_chain::Client;
use folkmoot_words::Words;
use serde::Serialize;

use crate::args::ChainArgs;
use crate::chain::reader::Reader;
use crate::names::NameCache;
use crate::output::{Report, bold, indent};
use crate::{CliError, Output, display, parse};

#[derive(Subcommand, Debug)]
pub enum Command {
    /// Show a member's stakes and payout address
    #[command(after_help = "Example:\n  folkmoot treasury stakes wasm1… 4")]
    Stakes {
        /// The group's address or name
        #[arg(value_parser = parse::address)]
        group: String,
        /// The member's number or name [default: every member with a stake]
        seat: Option<SeatId>,
        #[command(flatten)]
        chain: ChainArgs,
    },
    /// List the funding cycles
    #[command(after_help = "Example:\n  folkmoot treasury cycles wasm1… ustake")]
    Cycles {
        /// The group's address or name
        #[arg(value_parser = parse::address)]
        group: String,
        /// Only cycles in this denomination [default: all]
        #[arg(value_parser = parse::denom)]
        denom: Option<String>,
        #[command(flatten)]
        chain: ChainArgs,
    },
    /// List the totals for each denomination that the group itself uses
    #[command(
        after_help = "Example:\n  folkmoot treasury sums wasm1…\n  folkmoot treasury sums wasm1… --after ustake"
    )]
    Sums(Page),
    /// List the totals for denominations that only outsiders have donated, starting with the chain's own
    #[command(
        after_help = "Example:\n  folkmoot treasury gifts wasm1…\n  folkmoot treasury gifts wasm1… --after ugift"
    )]
    Gifts(Page),
    /// List the money that the group owes and hasn't paid yet
    #[command(after_help = "Example:\n  folkmoot treasury claims wasm1…")]
    Claims {
        /// The group's address or name
        #[arg(value_parser = parse::address)]
        group: String,
        #[command(flatten)]
        chain: ChainArgs,
    },
}

/// A page of sums.
#[derive(Args, Debug)]
pub struct Page {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// Start the list after this denomination
    #[arg(long, value_name = "DENOM")]
    after: Option<String>,
    #[command(flatten)]
    chain: ChainArgs,
}

#[derive(Debug, Serialize)]
struct Sums {
    group: String,
    name: String,
    sums: Vec<TreasurySum>,
    /// Whether there may be another page.
    more: bool,
}

#[derive(Serialize)]
struct Stakes {
    group: String,
    name: String,
    seat: SeatId,
    stakes: Vec<StakeView>,
    pay_out: PayOutView,
    #[serde(skip)]
    is_frozen: bool,
    #[serde(skip)]
    named: Words,
}

#[derive(Serialize)]
struct AllStakes {
    seats: Vec<Stakes>,
}

#[derive(Debug, Serialize)]
struct Cycles {
    group: String,
    name: String,
    cycles: Vec<CycleView>,
}

#[derive(Serialize)]
struct Claims {
    group: String,
    name: String,
    claims: Vec<ClaimView>,
    #[serde(skip)]
    named: Words,
}

pub async fn run(command: Command, output: &mut Output) -> Result<(), CliError> {
    match command {
        Command::Stakes { group, seat, chain } => {
            let client = Client::connect(&chain.node).await?;
            let reader = Reader::new(&client, &group);
            stakes(&NameCache::seats_of(&reader).await, &reader, seat, output).await
        }
        Command::Cycles {
            group,
            denom,
            chain,
        } => {
            let client = Client::connect(&chain.node).await?;
            let reader = Reader::new(&client, &group);
            output.print(&Cycles {
                name: reader.group().await?.name,
                cycles: cycles(&reader, denom).await?,
                group: group.clone(),
            })
        }
        Command::Sums(page) => show(page, false, output).await,
        Command::Gifts(page) => show(page, true, output).await,
        Command::Claims { group, chain } => {
            let client = Client::connect(&chain.node).await?;
            let reader = Reader::new(&client, &group);
            output.print(&Claims {
                name: reader.group().await?.name,
                claims: reader.claims().await?,
                named: NameCache::seats_of(&reader).await,
                group: group.clone(),
            })
        }
    }
}

async fn stakes(
    named: &Words,
    reader: &Reader<'_>,
    seat: Option<SeatId>,
    output: &mut Output,
) -> Result<(), CliError> {
    let name = reader.group().await?.name;
    let of = async |seat, stakes| {
        Ok::<_, CliError>(Stakes {
            named: named.clone(),
            group: reader.address().to_owned(),
            name: name.clone(),
            seat,
            stakes,
            pay_out: reader.pay_out(seat).await?,
            is_frozen: reader.is_frozen(seat).await?,
        })
    };
    if let Some(seat) = seat {
        return output.print(&of(seat, reader.stakes(seat).await?).await?);
    }
    let mut seats = Vec::new();
    let all: Vec<SeatId> = reader.seats().await?.iter().map(|view| view.seat).collect();
    let queries = all.iter().map(|&seat| QueryMsg::Stakes { seat });
    let stakes: Vec<Vec<StakeView>> = reader.query_all(queries.collect()).await?;
    for (seat, stakes) in all.into_iter().zip(stakes) {
        if !stakes.is_empty() {
            seats.push(of(seat, stakes).await?);
        }
    }
    output.print(&AllStakes { seats })
}

async fn cycles(reader: &Reader<'_>, denom: Option<String>) -> Result<Vec<CycleView>, CliError> {
    if let Some(denom) = denom {
        return reader.cycles(&denom).await;
    }
    let (mut cycles, mut after) = (Vec::new(), None);
    loop {
        let (sums, more) = reader.sums(false, after).await?;
        for sum in &sums {
            cycles.extend(reader.cycles(&sum.balance.denom).await?);
        }
        after = sums.last().map(|sum| sum.balance.denom.clone());
        if !more || after.is_none() {
            return Ok(cycles);
        }
    }
}

async fn show(page: Page, gifts: bool, output: &mut Output) -> Result<(), CliError> {
    let client = Client::connect(&page.chain.node).await?;
    let reader = Reader::new(&client, &page.group);
    let (sums, more) = reader.sums(gifts, page.after).await?;
    output.print(&Sums {
        name: reader.group().await?.name,
        group: page.group.clone(),
        sums,
        more,
    })
}

fn listed(head: &str, lines: &[String], none: &str) -> String {
    let lines = match lines {
        [] => none.to_owned(),
        lines => lines.join("\n"),
    };
    format!("{}\n{}", bold(head), indent(&lines))
}

impl Report for Sums {
    fn words(&self) -> String {
        let mut lines = display::sums(&self.sums);
        if let (true, Some(last)) = (self.more, self.sums.last()) {
            let last = display::line(&last.balance.denom);
            lines.push(format!("more with --after {last}"));
        }
        listed(
            &format!("Treasury of {}", display::line(&self.name)),
            &lines,
            "nothing",
        )
    }
}

impl Report for AllStakes {
    fn words(&self) -> String {
        if self.seats.is_empty() {
            return "No member has a stake.".to_owned();
        }
        let seats: Vec<String> = self.seats.iter().map(Report::words).collect();
        seats.join("\n")
    }
}

impl Report for Stakes {
    fn words(&self) -> String {
        let mut lines: Vec<String> = self.stakes.iter().map(stake).collect();
        if lines.is_empty() {
            lines.push("no stake".to_owned());
        }
        if self.is_frozen {
            lines.push("frozen while the membership is being recovered".to_owned());
        }
        lines.push(match &self.pay_out.address {
            Some(address) => format!("paid to {address}"),
            None => "can't be paid until the member sets a payout address".to_owned(),
        });
        if let (Some(next), Some(from)) = (&self.pay_out.next, self.pay_out.from) {
            lines.push(format!("paid to {next} from {} on", display::instant(from)));
        }
        listed(
            &format!(
                "Member {} of {}",
                self.named.seat(self.seat),
                display::line(&self.name)
            ),
            &lines,
            "",
        )
    }
}

fn stake(stake: &StakeView) -> String {
    let denom = display::locale().denomination(&stake.denom);
    let amount = |amount| display::locale().amount(amount, &stake.denom);
    let mut line = format!(
        "{} {denom} free, {} of them pledged for the next cycle",
        amount(stake.free),
        amount(stake.pledged)
    );
    if let Some(part) = &stake.committed {
        line.push_str(&format!(
            "; {} {denom} in cycle {} until {}, whose share is now {}",
            amount(part.pledge),
            part.cycle,
            display::instant(part.ends_at),
            amount(part.share)
        ));
    }
    line
}

impl Report for Cycles {
    fn words(&self) -> String {
        let line = |cycle: &CycleView| {
            let ends = if cycle.ended { "ended" } else { "runs until" };
            format!(
                "{} {ends} {}: {} of {} are left",
                cycle.cycle,
                display::instant(cycle.ends_at),
                display::locale().amount(cycle.pool.amount, &cycle.pool.denom),
                display::locale().coin(&cycle.pledges)
            )
        };
        let lines: Vec<String> = self.cycles.iter().map(line).collect();
        listed(
            &format!("Cycles of {}", display::line(&self.name)),
            &lines,
            "none yet",
        )
    }
}

impl Report for Claims {
    fn words(&self) -> String {
        let line = |claim: &ClaimView| {
            let to = match &claim.pay_to {
                Some(address) => format!("not yet paid to {address}"),
                None => "waiting for the member to set a payout address".to_owned(),
            };
            let amount = display::coins(std::slice::from_ref(&claim.amount));
            let who = display::claimant(&self.named, &claim.claimant);
            match &claim.claimant {
                Claimant::Seat(_) => format!("{who}: {amount}, {to}"),
                Claimant::Address(_) => format!("{who}: {amount}"),
            }
        };
        let lines: Vec<String> = self.claims.iter().map(line).collect();
        listed(
            &format!("What {} owes", display::line(&self.name)),
            &lines,
            "nothing",
        )
    }
}
