//! Private clubs whose members use only the command line. Their keys have no coins, and they can't read the host's files.

use std::path::PathBuf;
use std::process::Command;

use harness::wait::eventually;
use serde_json::Value;
use tempfile::TempDir;
use test_support::program;

use crate::cli::harness::{CommandOutput, binary};

pub fn text(value: &Value) -> String {
    value
        .as_str()
        .unwrap_or_else(|| panic!("not text: {value}"))
        .to_owned()
}

/// The members' home folder, and the addresses that they connect to.
pub struct Terminal {
    pub folder: TempDir,
    pub binary: PathBuf,
    node: String,
    site: String,
}

impl Terminal {
    pub fn new(node: String, site: String) -> Self {
        Self {
            folder: TempDir::new().unwrap(),
            binary: binary(),
            node,
            site,
        }
    }

    /// Runs a command line with a member's key.
    pub fn run(&self, member: &str, line: &str) -> CommandOutput {
        CommandOutput::of(&self.command(member, line).output().unwrap())
    }

    #[expect(clippy::print_stdout, reason = "a failed story shows its commands")]
    pub fn command(&self, member: &str, line: &str) -> Command {
        println!("{member}$ folkmoot {line}");
        let mut command = program::command(&self.binary, self.folder.path());
        command
            .env("FOLKMOOT_NODE", &self.node)
            .env("FOLKMOOT_RELAYER", &self.site)
            .env("FOLKMOOT_PASSPHRASE", "correct horse")
            .env("FOLKMOOT_KEY", member)
            .args(shlex::split(line).unwrap());
        command
    }

    pub fn json(&self, member: &str, line: &str) -> Value {
        self.run(member, &format!("{line} --json")).json()
    }
}

pub struct TerminalClub<'t> {
    terminal: &'t Terminal,
    pub address: String,
    /// The names of the members' keys. The first is the founder's.
    members: &'t [&'t str],
}

impl<'t> TerminalClub<'t> {
    /// Creates a club from a spreadsheet, and has everybody join. Every second member has an Ethereum key.
    pub fn found(terminal: &'t Terminal, link: &str, name: &str, members: &'t [&'t str]) -> Self {
        Self::found_with(terminal, &format!("--link {link}"), name, members)
    }

    /// Like [`Self::found`]. `options` for `group create` must include the founder's link.
    pub fn found_with(
        terminal: &'t Terminal,
        options: &str,
        name: &str,
        members: &'t [&'t str],
    ) -> Self {
        let mut rows = vec!["Name,Email".to_owned()];
        for (member, kind) in members.iter().zip(["", "--ethereum"].into_iter().cycle()) {
            terminal.json(
                member,
                &format!("keys new {member} --work-factor 10 {kind}"),
            );
            rows.push(format!("{member} Quillfeather,{member}@example.org"));
        }
        std::fs::write(terminal.folder.path().join("club.csv"), rows.join("\n")).unwrap();
        let founder = members[0];
        let create = format!(
            "group create --name '{name}' --members-file club.csv --me {founder}@example.org --currency USD \
             --upstream-rule majority {options}"
        );
        let address = text(&terminal.json(founder, &create)["address"]);
        let issued = terminal.json(founder, &format!("invitation send {address} 1 --print"));
        for member in &members[1..] {
            let mut links = issued["links"].as_array().unwrap().iter();
            let own = links.find(|link| link["email"] == format!("{member}@example.org"));
            let link = text(&own.unwrap()["link"]);
            terminal.json(member, &format!("invitation claim '{link}'"));
        }
        Self::existing(terminal, &address, members)
    }

    pub fn existing(terminal: &'t Terminal, address: &str, members: &'t [&'t str]) -> Self {
        Self {
            terminal,
            address: address.to_owned(),
            members,
        }
    }

    /// Runs a command as the founder. `CLUB` stands for the club's address.
    pub fn json(&self, line: &str) -> Value {
        self.json_as(0, line)
    }

    pub fn text(&self, line: &str) -> String {
        let line = line.replace("CLUB", &self.address);
        self.terminal.run(self.members[0], &line).text()
    }

    pub fn json_as(&self, member: usize, line: &str) -> Value {
        self.terminal
            .json(self.members[member], &line.replace("CLUB", &self.address))
    }

    /// Repeats a command until `find` finds what the relayer is expected to bring about.
    pub fn wait_for(&self, line: &str, find: impl Fn(&Value) -> Option<&Value>) -> Value {
        eventually(line, || find(&self.json(line)).cloned())
    }

    /// Waits until a proposal has been executed, and returns its report.
    pub fn executed(&self, group: &str, proposal: &Value) -> Value {
        self.wait_for(
            &format!("group show {group} --proposal {proposal}"),
            |shown| (shown["proposal"]["status"] == "executed").then_some(shown),
        )
    }

    /// Votes on the club's open proposal, and returns its number. The minority votes first, because a vote ends as soon as
    /// its result is certain.
    pub fn vote(&self, yes: usize, no: usize) -> Value {
        let open = self.wait_for("group show CLUB --proposals", |shown| {
            shown["proposals"]
                .as_array()?
                .iter()
                .find(|proposal| proposal["status"] == "open")
        });
        let number = &open["proposal"];
        for member in (0..yes + no).rev() {
            let choice = if member < yes { "yes" } else { "no" };
            self.json_as(member, &format!("vote CLUB {number} {choice}"));
        }
        number.clone()
    }

    /// Votes Yes with the smallest majority.
    pub fn agree(&self) -> Value {
        self.vote(self.members.len() / 2 + 1, 0)
    }

    /// Passes the club's open proposal, and waits for the relayer to execute it.
    pub fn decide(&self) {
        self.executed(&self.address, &self.agree());
    }

    /// Returns the balance in a group's books, in cents.
    pub fn balance(&self, group: &str) -> String {
        text(&self.json(&format!("books status {group}"))["balance"])
    }

    /// Returns the item with this amount in one of the lists of `books status`.
    pub fn item(&self, group: &str, list: &str, cents: &str) -> Value {
        self.wait_for(&format!("books status {group}"), |status| {
            status[list]
                .as_array()?
                .iter()
                .find(|item| item["amount"] == cents)
        })
    }

    /// Has the club's second member confirm an entry.
    pub fn confirm(&self, group: &str, cents: &str) {
        let id = text(&self.item(group, "to_confirm", cents)["id"]);
        self.json_as(1, &format!("books confirm {group} '{id}'"));
    }
}
