//! `folkmoot role`.

use clap::{Args, Subcommand};
use folkmoot_api::action::Action;
use folkmoot_api::charter::Filling;
use folkmoot_api::msg::{ExecuteMsg, NominationView, RoleView, SeatId};
use folkmoot_api::special_rules::SpecialRules;
use folkmoot_chain::Client;
use folkmoot_words::Words;
use serde::Serialize;

use crate::args::{ActingArgs, ChainArgs};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::commands::propose;
use crate::names::NameCache;
use crate::output::{Report, bold, indent};
use crate::{CliError, Output, display, parse};

/// Look at a group's roles, take one, or propose who has one
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot role list wasm1…")]
pub struct RoleArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// List a group's roles, with their holders, end dates and nominees
    #[command(after_help = "Example:\n  folkmoot role list wasm1… --json")]
    List {
        /// The group's address or name
        #[arg(value_parser = parse::address)]
        group: String,
        #[command(flatten)]
        chain: ChainArgs,
    },
    /// Nominate a member for a role that is filled by acclamation (if nobody objects)
    #[command(after_help = "Example:\n  folkmoot role nominate wasm1… speaker 2")]
    Nominate(SeatArgs),
    /// Object to a nomination, which cancels it
    #[command(after_help = "Example:\n  folkmoot role object wasm1… speaker 2 --reason 'too soon'")]
    Object {
        #[command(flatten)]
        about: SeatArgs,
        /// The reason for your objection, which is public
        #[arg(long)]
        reason: String,
    },
    /// Propose appointing a member to a role
    #[command(after_help = "Example:\n  folkmoot role appoint wasm1… bursar 2")]
    Appoint {
        #[command(flatten)]
        about: SeatArgs,
        /// Appoint the member as an apprentice, who learns the role but has none of its powers
        #[arg(long)]
        apprentice: bool,
    },
    /// Propose releasing a member from a role or an apprenticeship
    #[command(after_help = "Example:\n  folkmoot role release wasm1… bursar 2")]
    Release(SeatArgs),
    /// Confirm a nomination that nobody objected to. Anyone can do this
    #[command(after_help = "Example:\n  folkmoot role acclaim wasm1… speaker 2")]
    Acclaim(SeatArgs),
    /// Give a vacant place in a rotating role to the next member in turn. Anyone can do this
    #[command(after_help = "Example:\n  folkmoot role rotate wasm1… host")]
    Rotate(NamedRoleArgs),
    /// Resign from a role, decline a nomination or pass your turn
    #[command(after_help = "Example:\n  folkmoot role resign wasm1… host")]
    Resign(NamedRoleArgs),
    /// Spend from your role's allowance, without a vote
    #[command(
        after_help = "Example:\n  folkmoot role spend wasm1… cook --pay wasm1…:40ustake --reason soup"
    )]
    Spend {
        #[command(flatten)]
        about: NamedRoleArgs,
        /// The payee and the amount, such as wasm1…:40ustake
        #[arg(long, value_name = "ADDRESS:AMOUNT")]
        pay: String,
        /// What the payment is for
        #[arg(long)]
        reason: String,
    },
}

#[derive(Args, Debug)]
struct NamedRoleArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The role's name
    role: String,
    #[command(flatten)]
    sign: Box<ActingArgs>,
}

#[derive(Args, Debug)]
struct SeatArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The role's name
    role: String,
    /// The member's number or name
    seat: SeatId,
    #[command(flatten)]
    sign: Box<ActingArgs>,
}

#[derive(Serialize)]
struct RoleList {
    group: String,
    group_name: String,
    roles: Vec<RoleView>,
    #[serde(skip_serializing_if = "SpecialRules::is_empty")]
    special_rules: SpecialRules,
    #[serde(skip)]
    now: u64,
    #[serde(skip)]
    named: Words,
}

#[derive(Serialize)]
struct RoleReport {
    group: String,
    /// The role after the command or, in a dry run, as it is now.
    role: Option<RoleView>,
    #[serde(flatten)]
    transaction: Transaction,
    #[serde(skip)]
    now: u64,
    #[serde(skip)]
    named: Words,
}

pub async fn run(args: RoleArgs, output: &mut Output) -> Result<(), CliError> {
    let (group, name, sign, message) = match args.command {
        Command::List { group, chain } => return list(group, &chain, output).await,
        Command::Appoint { about, apprentice } => {
            let SeatArgs { role, seat, .. } = &about;
            let title = if apprentice {
                format!("Seat {seat} learns to be {role}")
            } else {
                format!("Seat {seat} becomes {role}")
            };
            let appoint = Action::Appoint {
                seat: *seat,
                role: Some(role.clone()),
                apprentice,
            };
            return propose_change(&about, title, appoint, output).await;
        }
        Command::Release(about) => {
            let SeatArgs { role, seat, .. } = &about;
            let title = format!("Seat {seat} is no longer {role}");
            let release = Action::Release {
                seat: *seat,
                role: Some(role.clone()),
            };
            return propose_change(&about, title, release, output).await;
        }
        Command::Nominate(SeatArgs {
            group,
            role,
            seat,
            sign,
        }) => {
            let message = ExecuteMsg::Nominate {
                role: role.clone(),
                seat,
            };
            (group, role, sign, message)
        }
        Command::Object { about, reason } => {
            let message = ExecuteMsg::ObjectNomination {
                role: about.role.clone(),
                seat: about.seat,
                reason,
            };
            (about.group, about.role, about.sign, message)
        }
        Command::Acclaim(SeatArgs {
            group,
            role,
            seat,
            sign,
        }) => {
            let message = ExecuteMsg::Acclaim {
                role: role.clone(),
                seat,
            };
            (group, role, sign, message)
        }
        Command::Rotate(NamedRoleArgs { group, role, sign }) => {
            let message = ExecuteMsg::Rotate { role: role.clone() };
            (group, role, sign, message)
        }
        Command::Resign(NamedRoleArgs { group, role, sign }) => {
            let message = ExecuteMsg::Resign {
                role: Some(role.clone()),
            };
            (group, role, sign, message)
        }
        Command::Spend { about, pay, reason } => {
            let message = spend(about.role.clone(), &pay, reason)?;
            (about.group, about.role, about.sign, message)
        }
    };
    let session = Session::acting(&sign).await?;
    let sent = session.act(&group, message).await?;
    let reader = Reader::new(&session.client, &group);
    let roles = reader.roles().await?;
    output.print(&RoleReport {
        named: NameCache::seats_of(&reader).await,
        role: roles.into_iter().find(|one| one.role.name == name),
        transaction: Transaction::from(&sent),
        now: reader.now().await?,
        group: group.clone(),
    })
}

/// Opens a proposal to appoint or release a member.
async fn propose_change(
    about: &SeatArgs,
    title: String,
    action: Action,
    output: &mut Output,
) -> Result<(), CliError> {
    let session = Session::acting(&about.sign).await?;
    let opened = propose::open_with_action(&session, &about.group, title, action).await?;
    output.print(&opened)
}

pub fn spend(role: String, pay: &str, reason: String) -> Result<ExecuteMsg, CliError> {
    let (to, amount) = parse::payment(pay)?;
    let [amount] = amount.as_slice() else {
        return Err(CliError::refused(
            "an allowance has only one denomination: give a single amount",
        ));
    };
    Ok(ExecuteMsg::SpendAllowance {
        role,
        to,
        amount: amount.clone(),
        reason,
    })
}

async fn list(group: String, chain: &ChainArgs, output: &mut Output) -> Result<(), CliError> {
    let client = Client::connect(&chain.node).await?;
    let reader = Reader::new(&client, &group);
    let listed = RoleList {
        named: NameCache::seats_of(&reader).await,
        group_name: reader.group().await?.name,
        roles: reader.roles().await?,
        special_rules: reader.special_rules().await?,
        now: reader.now().await?,
        group: group.clone(),
    };
    output.print(&listed)
}

/// Describes a role with its holders, vacancies, nominations and allowance.
pub fn describe(named: &Words, view: &RoleView, now: u64) -> String {
    let view = &display::sanitized(view);
    let mut lines = vec![bold(&view.role.name)];
    if !view.role.duties.is_empty() {
        lines.push(format!("  {}", view.role.duties));
    }
    for holder in &view.holders {
        let until = holder.until.map_or_else(
            || "with no end date".to_owned(),
            |end| format!("until {}", display::until(end, now)),
        );
        lines.push(format!(
            "  held by member {} {until}",
            named.seat(holder.seat)
        ));
    }
    if view.vacancies > 0 {
        let by = match view.role.filling {
            Filling::Decision => "a decision",
            Filling::Acclamation { .. } => "acclamation",
            Filling::Rotation => "rotation",
        };
        let places = display::count(view.vacancies, "vacant place");
        lines.push(format!("  {places}, filled by {by}"));
    }
    lines.extend(
        view.next
            .map(|seat| format!("  next in turn: member {}", named.seat(seat))),
    );
    let learning = view.apprentices.iter();
    lines.extend(learning.map(|seat| format!("  apprentice: member {}", named.seat(*seat))));
    lines.extend(
        view.nominations
            .iter()
            .map(|one| describe_nomination(named, one, now)),
    );
    if let Some(allowance) = &view.allowance {
        let left = display::coins(std::slice::from_ref(&allowance.left));
        let until = allowance
            .until
            .map(|end| format!(" until {}", display::until(end, now)))
            .unwrap_or_default();
        lines.push(format!("  may spend {left} without a vote{until}"));
    }
    lines.join("\n")
}

fn describe_nomination(named: &Words, one: &NominationView, now: u64) -> String {
    let NominationView {
        seat,
        by,
        until,
        objection,
        ..
    } = one;
    let stands = match objection {
        Some(objection) => format!(
            "member {} objected: {}",
            named.seat(objection.seat),
            objection.reason
        ),
        None if now < *until => format!("objections until {}", display::until(*until, now)),
        None => "nobody objected: confirm it with `folkmoot role acclaim`".to_owned(),
    };
    let [seat, by] = [seat, by].map(|seat| named.seat(*seat));
    format!("  member {seat} is nominated by member {by}; {stands}")
}

impl Report for RoleList {
    fn words(&self) -> String {
        let mut lines = vec![bold(&format!(
            "Roles of {}",
            display::line(&self.group_name)
        ))];
        if self.roles.is_empty() {
            lines.push("  There are none.".to_owned());
        }
        for view in &self.roles {
            lines.push(indent(&describe(&self.named, view, self.now)));
            for rule in &self.special_rules.rules {
                if rule.office.as_ref() == Some(&view.role.name) {
                    let powers = display::section(&self.named.special_rule(rule));
                    lines.push(indent(&indent(&powers)));
                }
            }
        }
        lines.join("\n")
    }
}

impl Report for RoleReport {
    fn words(&self) -> String {
        let role = self
            .role
            .as_ref()
            .map(|role| describe(&self.named, role, self.now));
        let mut lines: Vec<String> = role.into_iter().collect();
        lines.push(self.transaction.words());
        lines.join("\n")
    }
}
