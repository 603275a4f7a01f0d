//! The door through which a command line comes: names become addresses and numbers, and an address of another chain is
//! turned away. So no command knows of names: what an argument takes is said by the name of its value in the help.

use std::collections::BTreeMap;
use std::ffi::{OsStr, OsString};
use std::path::Path;

use clap::builder::ValueParser;
use clap::parser::ValueSource;
use clap::{Arg, ArgMatches, Command};
use folkmoot_daemon::config::Home;

use super::book::{BETWEEN, Book, is_name};
use super::lookup::Lookup;
use crate::code::CodeArgs;
use crate::{CliError, output, parse};

/// What an argument's value begins with.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    Group,
    /// A group that is written into a charter or an action, which may be signed by a later command.
    Partner,
    Payee,
    Seat,
    Claimant,
    Wallet,
    /// Wallets or a group, in the ways of [`parse::holder`], which only addresses stand in.
    Holder,
}

/// By the name of a value: its kind, and the sign at which the name ends.
const FORMS: [(&str, Kind, Option<char>); 15] = [
    ("GROUP", Kind::Group, None),
    ("PARENT", Kind::Group, None),
    ("HOUSE", Kind::Group, None),
    ("CANDIDATE", Kind::Group, None),
    ("ABOVE", Kind::Group, None),
    ("GROUP:AMOUNT", Kind::Partner, Some(':')),
    ("GROUP:PROPOSAL", Kind::Partner, Some(':')),
    ("GROUP@DURATION", Kind::Partner, Some('@')),
    ("ADDRESS", Kind::Payee, None),
    ("ADDRESS:AMOUNT", Kind::Payee, Some(':')),
    ("SEAT", Kind::Seat, None),
    ("CLAIMANT", Kind::Claimant, None),
    ("WALLET", Kind::Wallet, None),
    ("HOLDER", Kind::Holder, None),
    ("NAME=WALLET", Kind::Holder, None),
];

/// The arguments that say whose seats are meant; the first that is there does.
const SEATS_OF: [&str; 3] = ["upstream", "house", "group"];

fn form(arg: &Arg) -> Option<(Kind, Option<char>)> {
    let name = arg.get_value_names()?.first()?;
    let found = FORMS.iter().find(|(known, ..)| name == known);
    found.map(|(_, kind, end)| (*kind, *end))
}

/// The same commands, taking any text where a name may stand.
pub fn lenient(command: Command) -> Command {
    let any_text = |arg: Arg| match form(&arg) {
        Some(_) => arg.value_parser(ValueParser::string()),
        None => arg,
    };
    command.mut_args(any_text).mut_subcommands(lenient)
}

/// A command line as [`lenient`] commands have read it.
#[derive(Debug)]
pub struct Typed<'a> {
    /// The program, its command, and so on inwards.
    levels: Vec<(&'a Command, &'a ArgMatches)>,
}

impl<'a> Typed<'a> {
    /// What was read for a program.
    pub fn new(program: &'a Command, matches: &'a ArgMatches) -> Self {
        let inner = |(command, matches): &(&'a Command, &'a ArgMatches)| {
            let (name, matches) = matches.subcommand()?;
            Some((command.find_subcommand(name)?, matches))
        };
        Self {
            levels: std::iter::successors(Some((program, matches)), inner).collect(),
        }
    }

    /// Whether any argument that was typed may hold a name or an address.
    pub fn may_name(&self) -> bool {
        self.levels.iter().any(|(command, matches)| {
            let mut arguments = command.get_arguments();
            arguments.any(|arg| form(arg).is_some() && !given(arg, matches).is_empty())
        })
    }

    /// The command line with addresses and numbers for its names.
    ///
    /// # Errors
    /// A name stands for nothing, or for several things; an address is another chain's.
    pub async fn without_names(&self) -> Result<Vec<OsString>, CliError> {
        let mut lookup = self.lookup()?;
        let named = SEATS_OF.iter().find_map(|id| {
            let is_group = form(self.arg(id)?.0) == Some((Kind::Group, None));
            self.text(id).filter(|_| is_group)
        });
        lookup.group = match named {
            Some(name) if is_name(name) => Some(lookup.group(name, lookup.signs).await?),
            address => address.and_then(|address| parse::address(address).ok()),
        };
        let mut line = Vec::new();
        for (command, matches) in &self.levels {
            line.push(command.get_name().into());
            let mut places = Vec::new();
            for arg in command.get_arguments() {
                for value in given(arg, matches) {
                    let value = match form(arg).zip(value.to_str()) {
                        Some(((Kind::Group, None), text)) if Some(text) == named => {
                            let address = lookup.group.as_deref().unwrap_or(text);
                            self.checked(address, &lookup)?.into()
                        }
                        Some((form, text)) => self.plain(text, form, &mut lookup).await?.into(),
                        None => value.to_owned(),
                    };
                    match arg.get_long() {
                        Some(long) => line.push(option(long, arg, &value)),
                        None => places.push(value),
                    }
                }
            }
            line.extend(places.first().map(|_| OsString::from("--")));
            line.extend(places);
        }
        lookup.remarks.iter().for_each(|one| output::remark(one));
        let book = lookup.book.entries().map(|(name, address)| (address, name));
        super::OWN.get_or_init(|| book.chain(lookup.payees).collect());
        Ok(line)
    }

    /// A chain's refusal of an address that passed the door, as one out of a file does, in the door's words.
    pub fn explained(&self, error: CliError) -> CliError {
        let mut text = error.chain();
        let Some(prefix) = self.text("prefix") else {
            return error;
        };
        if !text.to_lowercase().contains("bech32 prefix") {
            return error;
        }
        // a chain does not always say which address it means
        for (command, matches) in &self.levels {
            let values = command.get_arguments().flat_map(|arg| given(arg, matches));
            text.extend(values.map(|value| format!(" {}", value.display())));
        }
        let mut words = text.split(|sign: char| !sign.is_ascii_alphanumeric());
        match words.find_map(|word| parse::of_this_chain(word, prefix).err()) {
            Some(foreign) => foreign.into(),
            None => CliError::refused(format!(
                "an address is another chain's: look in your files for one that does not begin with {prefix}1; if this \
                 chain's addresses begin otherwise, set FOLKMOOT_PREFIX"
            )),
        }
    }

    async fn plain(
        &self,
        text: &str,
        (kind, end): (Kind, Option<char>),
        lookup: &mut Lookup,
    ) -> Result<String, CliError> {
        let (name, rest) = match end.map(|end| text.find(end)) {
            Some(Some(at)) => text.split_at(at),
            // its own parser says what is missing
            Some(None) => ("", text),
            None => (text, ""),
        };
        let found = match kind {
            _ if !is_name(name) => name.to_owned(),
            Kind::Holder => name.to_owned(),
            Kind::Group => lookup.group(name, lookup.signs).await?,
            Kind::Partner => lookup.group(name, true).await?,
            Kind::Payee => lookup.payee(name).await?,
            Kind::Seat => lookup.seat(name).await?.to_string(),
            Kind::Claimant => lookup.claimant(name).await?,
            Kind::Wallet => lookup.in_book(name)?,
        };
        self.checked(&(found + rest), lookup)
    }

    /// Whoever only looks at a group has not had to say the prefix of its chain.
    fn checked(&self, text: &str, lookup: &Lookup) -> Result<String, CliError> {
        if let Some(prefix) = self.text("prefix").filter(|_| lookup.signs) {
            let mut parts = text.split(BETWEEN).map(str::trim);
            parts.try_for_each(|part| parse::of_this_chain(part, prefix))?;
        }
        Ok(text.to_owned())
    }

    fn lookup(&self) -> Result<Lookup, CliError> {
        // not every command has these as options, and each has the environment
        let setting = |id: &str| {
            let variable = || std::env::var_os(format!("FOLKMOOT_{}", id.to_uppercase()));
            self.raw(id).map(OsStr::to_owned).or_else(variable)
        };
        let home = Home::find(setting("home").as_deref().map(Path::new));
        Ok(Lookup {
            book: home.map_or_else(|_| Ok(Book::default()), |home| Book::read(&home))?,
            node: self.text("node").map(str::to_owned),
            code: CodeArgs {
                code: setting("code").and_then(|id| id.to_str()?.parse().ok()),
                wasm: setting("wasm").map(Into::into),
            },
            signs: self.arg("key").is_some(),
            group: None,
            remarks: Vec::new(),
            payees: BTreeMap::new(),
        })
    }

    /// An argument of the innermost command that has it.
    fn arg(&self, id: &str) -> Option<(&'a Arg, &'a ArgMatches)> {
        self.levels.iter().rev().find_map(|(command, matches)| {
            let arg = command.get_arguments().find(|arg| arg.get_id() == id)?;
            Some((arg, *matches))
        })
    }

    /// Its value, wherever that comes from.
    fn raw(&self, id: &str) -> Option<&'a OsStr> {
        self.arg(id)?.1.get_raw(id)?.next()
    }

    fn text(&self, id: &str) -> Option<&'a str> {
        self.raw(id)?.to_str()
    }
}

/// An argument's values, if they were typed.
fn given<'a>(arg: &Arg, matches: &'a ArgMatches) -> Vec<&'a OsStr> {
    let id = arg.get_id().as_str();
    match matches.value_source(id) {
        Some(ValueSource::CommandLine) => matches.get_raw(id).into_iter().flatten().collect(),
        _ => Vec::new(),
    }
}

fn option(long: &str, arg: &Arg, value: &OsStr) -> OsString {
    let mut option = OsString::from(format!("--{long}"));
    if arg.get_action().takes_values() {
        option.push("=");
        option.push(value);
    }
    option
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;

    use super::*;

    /// Whether an argument's own parser takes a value.
    fn takes(arg: &Arg, value: &str) -> bool {
        let alone = Arg::new("alone").value_parser(arg.get_value_parser().clone());
        let read = Command::new("try").arg(alone);
        read.try_get_matches_from(["try", value]).is_ok()
    }

    fn nameless(command: &Command, found: &mut Vec<String>) {
        let group = "wasm14hj2tavq8fpesdwxxcu44rty3hh90vhujrvcmstl4zr3txmfvw9s0phg4d";
        let seat = ValueParser::from(clap::value_parser!(folkmoot_rules::SeatId));
        for arg in command.get_arguments().filter(|arg| form(arg).is_none()) {
            let is_address = ["", ":3", ":3ustake", "@3d"]
                .iter()
                .any(|end| takes(arg, &format!("{group}{end}")) && !takes(arg, &format!("x{end}")));
            if is_address || arg.get_value_parser().type_id() == seat.type_id() {
                found.push(format!("{} {}", command.get_name(), arg.get_id()));
            }
        }
        command
            .get_subcommands()
            .for_each(|sub| nameless(sub, found));
    }

    #[test]
    fn wherever_an_address_or_a_seat_is_taken_a_name_is() {
        let mut found = Vec::new();
        nameless(&crate::Cli::command(), &mut found);
        assert_eq!(found, ["add address"]);
    }
}
