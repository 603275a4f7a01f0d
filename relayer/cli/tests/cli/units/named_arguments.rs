//! The arguments that accept a name.

use clap::builder::ValueParser;
use clap::{Arg, Command, CommandFactory};
use folkmoot::Cli;
use folkmoot::internal::value_kind;

/// Whether an argument's own parser accepts a value.
fn takes(arg: &Arg, value: &str) -> bool {
    let alone = Arg::new("alone").value_parser(arg.get_value_parser().clone());
    let read = Command::new("try").arg(alone);
    read.try_get_matches_from(["try", value]).is_ok()
}

fn find_unresolved(command: &Command, found: &mut Vec<String>) {
    let group = "wasm14hj2tavq8fpesdwxxcu44rty3hh90vhujrvcmstl4zr3txmfvw9s0phg4d";
    let seat = ValueParser::from(clap::value_parser!(folkmoot_rules::SeatId));
    for arg in command
        .get_arguments()
        .filter(|arg| value_kind(arg).is_none())
    {
        let is_address = ["", ":3", ":3ustake", "@3d"]
            .iter()
            .any(|end| takes(arg, &format!("{group}{end}")) && !takes(arg, &format!("x{end}")));
        if is_address || arg.get_value_parser().type_id() == seat.type_id() {
            found.push(format!("{} {}", command.get_name(), arg.get_id()));
        }
    }
    command
        .get_subcommands()
        .for_each(|sub| find_unresolved(sub, found));
}

#[test]
fn every_address_or_seat_argument_accepts_a_name() {
    let mut found = Vec::new();
    find_unresolved(&Cli::command(), &mut found);
    // A link is named by its proxy, which is not a group.
    assert_eq!(found, ["new-epoch link", "add address"]);
}
