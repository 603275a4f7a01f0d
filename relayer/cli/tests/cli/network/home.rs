//! A site that `folkmoot serve` runs, and the commands of its operator and of Joe, who has a Cosmos account.

use std::path::PathBuf;
use std::process::Command;

use folkmoot_wasmd::MNEMONIC;
use harness::server::{SERVE, Server};
use serde_json::Value;
use tempfile::TempDir;

use crate::cli::harness::{CommandOutput, program};

pub const PUBLIC_URL: &str = "http://vote.example";
/// The first account of [`MNEMONIC`].
pub const JOE: &str = "wasm1r5v5srda7xfth3hn2s26txvrcrntldju3hkw75";

pub struct Home(TempDir);

impl Home {
    pub fn new() -> Self {
        Self(TempDir::new().unwrap())
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    pub fn read(&self, name: &str) -> String {
        std::fs::read_to_string(self.path(name)).unwrap()
    }

    pub fn write(&self, name: &str, text: &str) {
        std::fs::write(self.path(name), text).unwrap();
    }

    pub fn command(&self, arguments: &[&str]) -> Command {
        let mut command = program(self.0.path());
        command
            .args(arguments)
            .env("FOLKMOOT_LOG", "warn")
            .env("FOLKMOOT_LISTEN", "127.0.0.1:0")
            .env("FOLKMOOT_ADMIN_LISTEN", "127.0.0.1:0");
        command
    }

    pub fn serve(&self) -> Server {
        let mut command = self.command(&SERVE);
        command.args(["--public-url", PUBLIC_URL]);
        Server::start_with(command, self.0.path(), &self.path("log"))
    }

    pub fn run(&self, arguments: &[&str]) -> CommandOutput {
        CommandOutput::of(&self.command(arguments).output().unwrap())
    }

    #[track_caller]
    pub fn operator(&self, arguments: &[&str]) -> Value {
        self.run(&[arguments, &["--json"]].concat()).json()
    }

    #[track_caller]
    pub fn joe(&self, arguments: &[&str]) -> Value {
        let mut command = self.command(&[arguments, &["--json"]].concat());
        command.env("FOLKMOOT_MNEMONIC", MNEMONIC);
        CommandOutput::of(&command.output().unwrap()).json()
    }

    /// Founds a public group and returns its address. Members are NAME=HOLDER.
    pub fn create_group(&self, name: &str, preset: &str, members: &[String]) -> String {
        let mut arguments = vec![
            "group", "create", "--public", "--name", name, "--preset", preset,
        ];
        arguments.extend(members.iter().flat_map(|member| ["--member", member]));
        let created = self.operator(&arguments);
        created["address"].as_str().unwrap().to_owned()
    }

    pub fn balance(&self, group: &str) -> String {
        let treasury = self.operator(&["treasury", "show", group]);
        let amount = treasury["sums"][0]["balance"]["amount"].as_str();
        amount.unwrap().to_owned()
    }

    /// Runs `site genesis` on `validators.toml` and `template.json` in the home folder.
    pub fn export(&self, file: &str, more: &[&str]) -> CommandOutput {
        let inputs = "--validators validators.toml --template template.json";
        let mut command = self.command(&["site", "genesis", file]);
        CommandOutput::of(&command.args(inputs.split(' ')).args(more).output().unwrap())
    }
}

/// One table of a validators file.
pub fn validator(name: &str, account: &str, key: &str, rpc: &str) -> String {
    format!(
        "[[validators]]\nname = {name:?}\naccount = {account:?}\nkey = {key:?}\nrpc = {rpc:?}\n"
    )
}
