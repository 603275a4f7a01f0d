//! A site in a temporary folder, its host's commands, and members who vote through its REST API.

use std::io::{BufRead, BufReader};
use std::path::PathBuf;
use std::process::{Command, Stdio};

use folkmoot_chain::keystore::EthereumSigner;
use harness::http;
use harness::server::{Addresses, SERVE, Server};
use harness::wait::{self, eventually};
use serde_json::{Value, json};
use tempfile::TempDir;
use test_support::program;

use super::computer::Computer;
use crate::cli::harness::{CommandOutput, binary};

/// A member with an Ethereum wallet.
pub struct Voter(EthereumSigner);

impl Voter {
    pub fn new(number: usize) -> Self {
        Self(EthereumSigner::from_hex(&format!("{number:064x}").into()).unwrap())
    }

    pub fn address(&self) -> String {
        self.0.address()
    }

    /// Returns the signature in hexadecimal.
    pub fn sign_text(&self, text: &str) -> String {
        let signed = folkmoot_wallets::sign_eip191(&self.0, text).unwrap();
        hex::encode(signed.signature.as_slice())
    }

    /// Signs the response of `ballot-form`.
    pub fn ballot(&self, form: &Value, choice: &str) -> Value {
        let digest = form["digest"].as_str().unwrap().trim_start_matches("0x");
        let digest = hex::decode(digest).unwrap().try_into().unwrap();
        let signature = self.0.sign_digest(&digest).unwrap();
        json!({
            "wallet": self.address(), "signature": format!("0x{}", hex::encode(signature)),
            "choice": choice, "revision": form["revision"], "expires": form["expires"],
        })
    }
}

pub struct Site {
    /// Comes first, so that it stops before its folder is deleted.
    server: Option<Server>,
    pub folder: TempDir,
    /// The program that serves the site and runs its commands.
    pub binary: PathBuf,
    /// From the latest start, as is `started`.
    pub addresses: Addresses,
    pub started: Value,
    pub environment: Vec<(&'static str, &'static str)>,
    http: reqwest::Client,
}

impl Site {
    pub fn start() -> Self {
        Self::start_with(&[])
    }

    pub fn start_with(environment: &[(&'static str, &'static str)]) -> Self {
        let mut site = Self::unstarted(environment);
        site.restart();
        site
    }

    pub fn start_binary(binary: PathBuf) -> Self {
        let mut site = Self::unstarted(&[]);
        site.binary = binary;
        site.restart();
        site
    }

    /// Starts the site in this process, by the computer's clocks.
    pub fn start_on(computer: &Computer) -> Self {
        let mut site = Self::unstarted(&[]);
        site.restart_on(computer);
        site
    }

    pub fn restart_on(&mut self, computer: &Computer) {
        self.kill();
        self.attach(computer.serve(&self.home()));
    }

    fn attach(&mut self, server: Server) {
        self.addresses = server.addresses.clone();
        self.started = server.started.clone();
        self.server = Some(server);
    }

    pub fn unstarted(environment: &[(&'static str, &'static str)]) -> Self {
        Self {
            server: None,
            folder: TempDir::new().unwrap(),
            binary: binary(),
            addresses: Addresses::default(),
            started: Value::Null,
            environment: environment.to_vec(),
            http: http::client(),
        }
    }

    pub fn home(&self) -> PathBuf {
        self.folder.path().join("home")
    }

    /// The program with `--home` after its other arguments.
    fn command(&self, arguments: &[&str]) -> Command {
        let mut command = program::command(&self.binary, self.folder.path());
        command.args(arguments).arg("--home").arg(self.home());
        // The site must not find the `timedatectl` of the computer that runs the tests.
        command.env("PATH", self.folder.path().join("bin"));
        command
    }

    /// Gives the site's computer a `timedatectl` that reports a synchronised clock.
    #[cfg(unix)]
    pub fn synchronise_clock(&self) {
        use std::os::unix::fs::PermissionsExt;

        let script =
            "#!/bin/sh\n[ \"$*\" = 'show --property=NTPSynchronized --value' ] && echo yes\n";
        let folder = self.folder.path().join("bin");
        std::fs::create_dir(&folder).unwrap();
        let file = folder.join("timedatectl");
        std::fs::write(&file, script).unwrap();
        std::fs::set_permissions(file, std::fs::Permissions::from_mode(0o700)).unwrap();
    }

    pub fn restart(&mut self) {
        self.restart_with(&[]);
    }

    pub fn restart_with(&mut self, flags: &[&str]) {
        let mut command = self.command(&SERVE);
        command.args(flags).envs(self.environment.clone());
        let log = self.folder.path().join("log");
        self.attach(Server::start_with(command, &self.home(), &log));
    }

    /// Sends SIGTERM, and waits until the site has stopped.
    pub fn stop(&mut self) {
        self.server.take().unwrap().stop();
    }

    /// Returns the error with which the site refuses to start. Panics if it starts.
    #[track_caller]
    pub fn refusal(&self, case: &str) -> String {
        let mut command = self.command(&["serve", "--listen", "127.0.0.1:0"]);
        command.envs(self.environment.clone());
        let piped = command.stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut process = piped.spawn().unwrap();
        let first_line = BufReader::new(process.stdout.take().unwrap())
            .lines()
            .next();
        if first_line.is_some() {
            process.kill().unwrap();
        }
        let output = CommandOutput::of(&process.wait_with_output().unwrap());
        assert!(first_line.is_none(), "{case}: the site started");
        output.stderr
    }

    /// Sends SIGKILL.
    pub fn kill(&mut self) {
        self.server = None;
    }

    /// The process, for another thread to kill.
    pub fn take_process(&mut self) -> Option<Server> {
        self.server.take()
    }

    pub fn log(&self) -> String {
        std::fs::read_to_string(self.folder.path().join("log")).unwrap_or_default()
    }

    pub fn run(&self, arguments: &[&str]) -> CommandOutput {
        CommandOutput::of(&self.command(arguments).output().unwrap())
    }

    pub fn text(&self, arguments: &[&str]) -> String {
        self.run(arguments).text()
    }

    pub fn json(&self, arguments: &[&str]) -> Value {
        self.run(&[arguments, &["--json"]].concat()).json()
    }

    /// Runs `keys new` with the lowest cost of scrypt, which every command that uses the key pays again.
    pub fn new_key(&self, arguments: &[&str]) -> Value {
        self.json(&[&["keys", "new", "--work-factor=10"], arguments].concat())
    }

    pub fn funds(&self, group: &str) -> String {
        let treasury = self.json(&["treasury", "show", group]);
        let balance = treasury["sums"][0]["balance"]["amount"].as_str();
        balance.unwrap_or("nothing").to_owned()
    }

    /// Sends a GET, or a POST if there is a body. Returns `None` if the site does not answer.
    pub fn request(&self, path: &str, body: Option<&Value>) -> Option<(u16, Vec<u8>)> {
        let base = &self.addresses.api;
        let request = match body {
            Some(body) => self.http.post(format!("{base}{path}")).json(body),
            None => self.http.get(format!("{base}{path}")),
        };
        http::block_on(async {
            let answer = request.send().await.ok()?;
            Some((answer.status().as_u16(), answer.bytes().await.ok()?.into()))
        })
    }

    pub fn get(&self, path: &str) -> (u16, String) {
        let (status, body) = self.request(path, None).unwrap();
        (status, String::from_utf8(body).unwrap())
    }

    /// Gets a path at the address for health checks and metrics.
    pub fn admin(&self, path: &str) -> (u16, String) {
        http::get(&format!("{}{path}", self.addresses.admin))
    }

    pub fn wait_until_ready(&self) {
        wait::until_ready(&self.addresses.admin);
    }

    pub fn download(&self, path: &str, name: &str) {
        let (_, body) = self.request(path, None).unwrap();
        std::fs::write(self.folder.path().join(name), body).unwrap();
    }

    /// Posts, and waits while the site says that it is starting.
    fn post(&self, path: &str, body: &Value) -> Option<Value> {
        let (status, answer) = eventually("the site takes it", || {
            let answer = self.request(path, Some(body));
            (!matches!(answer, Some((503, _)))).then_some(answer)
        })?;
        let answer: Value = serde_json::from_slice(&answer).unwrap();
        assert!(status < 300, "{path}: {answer}\n{}", self.log());
        Some(answer)
    }

    /// Signs a ballot that votes yes.
    pub fn sign(&self, group: &str, proposal: u64, voter: &Voter) -> Option<Value> {
        let path = format!("/api/v1/groups/{group}/proposals/{proposal}/ballot-form");
        let form = self.post(&path, &json!({"wallet": voter.address(), "choice": "yes"}))?;
        Some(voter.ballot(&form, "yes"))
    }

    /// Sends a signed ballot and returns its receipt's id.
    pub fn send(&self, group: &str, proposal: u64, ballot: &Value) -> Option<String> {
        let path = format!("/api/v1/groups/{group}/proposals/{proposal}/ballots");
        Some(self.post(&path, ballot)?["receipt"].as_str()?.to_owned())
    }

    pub fn vote(&self, group: &str, proposal: u64, voter: &Voter) -> Option<String> {
        self.send(group, proposal, &self.sign(group, proposal, voter)?)
    }

    pub fn receipt(&self, id: &str) -> Option<Value> {
        let (status, body) = self.request(&format!("/api/v1/receipts/{id}"), None)?;
        let receipt: Value = serde_json::from_slice(&body).unwrap();
        assert!(status == 200 && receipt["state"] != "refused", "{receipt}");
        Some(receipt)
    }

    /// Waits until a ballot is counted, and returns its receipt.
    pub fn counted(&self, id: &str) -> Value {
        eventually("the ballot is counted", || {
            self.receipt(id)
                .filter(|receipt| receipt["state"] == "carried")
        })
    }
}
