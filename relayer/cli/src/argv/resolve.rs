//! Replaces the names on a command line with addresses and seat numbers, and rejects addresses of other chains.
//!
//! This happens before the arguments are parsed, so commands never see names. An argument's value name in the help,
//! such as `GROUP`, determines how it is resolved.

use std::collections::BTreeMap;
use std::ffi::{OsStr, OsString};
use std::path::Path;

use clap::builder::ValueParser;
use clap::parser::ValueSource;
use clap::{Arg, ArgMatches, Command};
use folkmoot_daemon::config::Home;

use crate::args::HomeArgs;
use crate::chain::code::CodeArgs;
use crate::chain::nodes;
use crate::commands::relay::ConfigArgs;
use crate::names::address_book::{AddressBook, SEPARATORS, is_name, set_local_names};
use crate::names::lookup::Lookup;
use crate::{CliError, output, parse, private_texts};

/// What the name at the start of an argument's value refers to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Group,
    /// A group that goes into a charter or an action. A later command may sign that, so on-chain names are never
    /// accepted.
    ReferencedGroup,
    Payee,
    Seat,
    Claimant,
    Wallet,
    /// A value in the syntax of [`parse::holder`], which accepts only addresses.
    Holder,
}

/// For each value name, the kind of name that it accepts and the character that ends the name.
const VALUE_KINDS: [(&str, Kind, Option<char>); 15] = [
    ("GROUP", Kind::Group, None),
    ("PARENT", Kind::Group, None),
    ("HOUSE", Kind::Group, None),
    ("CANDIDATE", Kind::Group, None),
    ("ABOVE", Kind::Group, None),
    ("GROUP:AMOUNT", Kind::ReferencedGroup, Some(':')),
    ("GROUP:PROPOSAL", Kind::ReferencedGroup, Some(':')),
    ("GROUP@DURATION", Kind::ReferencedGroup, Some('@')),
    ("ADDRESS", Kind::Payee, None),
    ("ADDRESS:AMOUNT", Kind::Payee, Some(':')),
    ("SEAT", Kind::Seat, None),
    ("CLAIMANT", Kind::Claimant, None),
    ("WALLET", Kind::Wallet, None),
    ("HOLDER", Kind::Holder, None),
    ("NAME=WALLET", Kind::Holder, None),
];

/// The arguments that select the group in which seats are looked up. The first one present wins.
const SEAT_CONTEXT_ARGS: [&str; 3] = ["upstream", "house", "group"];

pub fn value_kind(arg: &Arg) -> Option<(Kind, Option<char>)> {
    let name = arg.get_value_names()?.first()?;
    let found = VALUE_KINDS.iter().find(|(known, ..)| name == known);
    found.map(|(_, kind, end)| (*kind, *end))
}

/// Makes every argument that may hold a name accept any text.
pub fn lenient(command: Command) -> Command {
    let any_text = |arg: Arg| match value_kind(&arg) {
        Some(_) => arg.value_parser(ValueParser::string()),
        None => arg,
    };
    command.mut_args(any_text).mut_subcommands(lenient)
}

/// A command line that was parsed with [`lenient`], and may still contain names.
#[derive(Debug)]
pub struct CommandLine<'a> {
    /// The program and each nested subcommand, outermost first.
    levels: Vec<(&'a Command, &'a ArgMatches)>,
}

impl<'a> CommandLine<'a> {
    /// Pairs each level of subcommands with its matches.
    pub fn new(program: &'a Command, matches: &'a ArgMatches) -> Self {
        let inner = |(command, matches): &(&'a Command, &'a ArgMatches)| {
            let (name, matches) = matches.subcommand()?;
            Some((command.find_subcommand(name)?, matches))
        };
        Self {
            levels: std::iter::successors(Some((program, matches)), inner).collect(),
        }
    }

    /// Whether any given argument may hold a name or an address.
    pub fn may_contain_names(&self) -> bool {
        self.levels.iter().any(|(command, matches)| {
            let mut arguments = command.get_arguments();
            arguments.any(|arg| value_kind(arg).is_some() && !given_values(arg, matches).is_empty())
        })
    }

    /// Rebuilds the command line with addresses and numbers in place of names.
    ///
    /// # Errors
    /// Fails if a name is unknown or ambiguous, or an address belongs to another chain.
    pub async fn resolve_names(&self) -> Result<Vec<OsString>, CliError> {
        let mut lookup = self.lookup()?;
        if lookup.node.is_none() && self.text("group").is_some_and(is_name) {
            lookup.node = self.relayers_node().await;
        }
        let named = SEAT_CONTEXT_ARGS.iter().find_map(|id| {
            let is_group = value_kind(self.arg(id)?.0) == Some((Kind::Group, None));
            self.text(id).filter(|_| is_group)
        });
        lookup.group = match named {
            Some(name) if is_name(name) => Some(lookup.group(name, lookup.signs).await?),
            address => address.and_then(|address| parse::address(address).ok()),
        };
        if let Some(group) = &lookup.group {
            private_texts::look_in(group);
        }
        let mut line = Vec::new();
        for (depth, (command, matches)) in self.levels.iter().enumerate() {
            line.push(command.get_name().into());
            let mut positionals = Vec::new();
            let arguments = command.get_arguments();
            for arg in arguments.filter(|arg| !self.is_repeated_below(depth, arg)) {
                for value in given_values(arg, matches) {
                    let value = match value_kind(arg).zip(value.to_str()) {
                        Some(((Kind::Group, None), text)) if Some(text) == named => {
                            let address = lookup.group.as_deref().unwrap_or(text);
                            self.check_prefixes(address, &lookup)?.into()
                        }
                        Some((value_kind, text)) => self
                            .resolve_value(text, value_kind, &mut lookup)
                            .await?
                            .into(),
                        None => value.to_owned(),
                    };
                    match arg.get_long() {
                        Some(long) => line.push(option(long, arg, &value)),
                        None => positionals.push(value),
                    }
                }
            }
            line.extend(positionals.first().map(|_| OsString::from("--")));
            line.extend(positionals);
        }
        lookup
            .notes
            .iter()
            .for_each(|one| output::print_stderr(one));
        let book = lookup.book.entries().map(|(name, address)| (address, name));
        set_local_names(book.chain(lookup.payees));
        Ok(line)
    }

    /// Whether a subcommand has the same option with the same values. clap copies a global option to every level, but a
    /// command may refuse to have it in front of its subcommand.
    fn is_repeated_below(&self, depth: usize, arg: &Arg) -> bool {
        let mut levels = self.levels.iter().skip(depth);
        let own = levels.next().map(|(_, matches)| given_values(arg, matches));
        levels.any(|(command, matches)| {
            let mut arguments = command.get_arguments();
            arguments.any(|inner| inner.get_id() == arg.get_id())
                && own == Some(given_values(arg, matches))
        })
    }

    /// Returns a node from the configuration, for a command that takes `--config` instead of `--node`.
    async fn relayers_node(&self) -> Option<String> {
        self.arg("config")?;
        let args = ConfigArgs {
            config: self.setting("config").map(Into::into),
            home: HomeArgs::at(self.setting("home").map(Into::into)),
        };
        nodes::choose(&args.read().ok()?).await
    }

    /// Rewrites the chain's error for a wrong address prefix. Addresses in files, for example, aren't checked in
    /// advance.
    pub fn explain(&self, error: CliError) -> CliError {
        let mut text = error.chain();
        let Some(prefix) = self.text("prefix") else {
            return error;
        };
        if !text.to_lowercase().contains("bech32 prefix") {
            return error;
        }
        // The chain's error doesn't always name the address, so search the arguments too.
        for (command, matches) in &self.levels {
            let values = command
                .get_arguments()
                .flat_map(|arg| given_values(arg, matches));
            text.extend(values.map(|value| format!(" {}", value.display())));
        }
        let mut words = text.split(|character: char| !character.is_ascii_alphanumeric());
        match words.find_map(|word| parse::check_prefix(word, prefix).err()) {
            Some(foreign) => foreign.into(),
            None => CliError::refused(format!(
                "an address belongs to another chain: check your files for one that does not begin with {prefix}1. If \
                 this chain uses a different prefix, set FOLKMOOT_PREFIX"
            )),
        }
    }

    async fn resolve_value(
        &self,
        text: &str,
        (kind, end): (Kind, Option<char>),
        lookup: &mut Lookup,
    ) -> Result<String, CliError> {
        let (name, rest) = match end.map(|end| text.find(end)) {
            Some(Some(at)) => text.split_at(at),
            // The separator is missing, which the argument's own parser will report.
            Some(None) => ("", text),
            None => (text, ""),
        };
        let found = match kind {
            _ if !is_name(name) => name.to_owned(),
            Kind::Holder => name.to_owned(),
            Kind::Group => lookup.group(name, lookup.signs).await?,
            Kind::ReferencedGroup => lookup.group(name, true).await?,
            Kind::Payee => lookup.payee(name).await?,
            Kind::Seat => lookup.seat(name).await?.to_string(),
            Kind::Claimant => lookup.claimant(name).await?,
            Kind::Wallet => lookup.in_book(name)?,
        };
        self.check_prefixes(&(found + rest), lookup)
    }

    /// Checks address prefixes, but only for commands that sign. Read-only commands work without the right prefix being
    /// set.
    fn check_prefixes(&self, text: &str, lookup: &Lookup) -> Result<String, CliError> {
        if let Some(prefix) = self.text("prefix").filter(|_| lookup.signs) {
            let mut parts = text.split(SEPARATORS).map(str::trim);
            parts.try_for_each(|part| parse::check_prefix(part, prefix))?;
        }
        Ok(text.to_owned())
    }

    /// Returns an option's value. Not every command has every option, so it falls back on the environment.
    pub fn setting(&self, id: &str) -> Option<OsString> {
        let variable = || std::env::var_os(format!("FOLKMOOT_{}", id.to_uppercase()));
        self.raw(id).map(OsStr::to_owned).or_else(variable)
    }

    pub fn has_option(&self, id: &str) -> bool {
        self.arg(id).is_some()
    }

    pub fn is_set(&self, flag: &str) -> bool {
        self.text(flag) == Some("true")
    }

    fn lookup(&self) -> Result<Lookup, CliError> {
        let setting = |id: &str| self.setting(id);
        let home = Home::find(setting("home").as_deref().map(Path::new));
        Ok(Lookup {
            book: home.map_or_else(
                |_| Ok(AddressBook::default()),
                |home| AddressBook::read(&home),
            )?,
            node: self.text("node").map(str::to_owned),
            code: CodeArgs {
                code: setting("code").and_then(|id| id.to_str()?.parse().ok()),
                wasm: setting("wasm").map(Into::into),
            },
            signs: self.arg("key").is_some(),
            group: None,
            notes: Vec::new(),
            payees: BTreeMap::new(),
        })
    }

    /// Finds an argument in the innermost command that has it.
    fn arg(&self, id: &str) -> Option<(&'a Arg, &'a ArgMatches)> {
        self.levels.iter().rev().find_map(|(command, matches)| {
            let arg = command.get_arguments().find(|arg| arg.get_id() == id)?;
            Some((arg, *matches))
        })
    }

    /// Returns an argument's value from the command line, the environment or its default.
    fn raw(&self, id: &str) -> Option<&'a OsStr> {
        self.arg(id)?.1.get_raw(id)?.next()
    }

    fn text(&self, id: &str) -> Option<&'a str> {
        self.raw(id)?.to_str()
    }
}

/// Returns an argument's values only if they were given on the command line.
fn given_values<'a>(arg: &Arg, matches: &'a ArgMatches) -> Vec<&'a OsStr> {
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
