//! A cooperative whose members' requests to the node are recorded.

#![expect(
    clippy::print_stdout,
    reason = "a failed test shows the commands that led to it"
)]

use std::sync::{Arc, Mutex};

use serde_json::{Value, json};
use tempfile::TempDir;
use tokio::runtime::Runtime;

use crate::cli::harness::{CommandOutput, Net, assert_has};
use crate::cli::relay::{prepared_with, run};

/// The accounts of six members, who are a majority. Each has the same number as the member's seat.
pub const VOTERS: [usize; 6] = [1, 3, 4, 5, 6, 8];
pub const TELLERS: [usize; 3] = [1, 3, 4];

/// Passes requests on to a server that the test has started, and keeps their bodies.
pub struct Tap {
    pub url: String,
    seen: Arc<Mutex<String>>,
    _runtime: Runtime,
}

impl Tap {
    pub fn to(server: &Value) -> Self {
        let server = server.as_str().unwrap().trim_end_matches('/').to_owned();
        let (runtime, seen) = (Runtime::new().unwrap(), Arc::<Mutex<String>>::default());
        let listener = runtime
            .block_on(tokio::net::TcpListener::bind("127.0.0.1:0"))
            .unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let (log, http) = (Arc::clone(&seen), harness::http::client());
        let forward = move |method: axum::http::Method, uri: axum::http::Uri, body: String| async move {
            log.lock().unwrap().push_str(&body);
            let request = http
                .request(method, format!("{server}{uri}"))
                .header("content-type", "application/json");
            let answer = request.body(body).send().await.unwrap();
            (answer.status(), answer.text().await.unwrap())
        };
        runtime.spawn(axum::serve(listener, axum::Router::new().fallback(forward)).into_future());
        Self {
            url,
            seen,
            _runtime: runtime,
        }
    }

    pub fn take(&self) -> String {
        std::mem::take(&mut self.seen.lock().unwrap())
    }
}

/// Nine members, of whom Bob has an Ethereum key. In a command line, `G` stands for the group.
pub struct Coop {
    pub net: Net,
    pub group: String,
    node: Tap,
}

impl Coop {
    pub fn new() -> Self {
        let net = Net::start_with(TempDir::new().unwrap(), &["--accounts", "11"]);
        // Account 7 is the relayer's.
        let members = [3, 4, 5, 6, 10, 8, 9]
            .into_iter()
            .zip(["Cy", "Di", "Eve", "Flo", "Gus", "Hal", "Ida"]);
        let members: Vec<_> = members
            .map(|(account, name)| format!("--member={name}={}", net.address(account)))
            .collect();
        let mut options = vec!["--preset=consumer-cooperative", "--period=7d"];
        options.extend(members.iter().map(String::as_str));
        Self {
            group: prepared_with(&net, &options),
            node: Tap::to(&net.started["rpc"]),
            net,
        }
    }

    /// Adopts bylaws as proposal 1 and appoints tellers as proposal 2, who set up their key.
    pub fn with_tellers(bylaws: &Value) -> Self {
        let coop = Self::new();
        coop.adopt(bylaws);
        coop.says(1, "teller appoint G Sam Cy Di", &["any 2"]);
        coop.pass(2);
        for teller in TELLERS {
            coop.write(
                &format!("code{teller}"),
                &coop.run(teller, "teller new-code").text(),
            );
        }
        assert_has(
            &coop.inbox(3),
            &["#2 Appoint tellers", "folkmoot teller step"],
        );
        coop.withholds(1, "teller step G --code-file code1", "check the warnings");
        for step in 1..=3 {
            coop.says(1, "teller show G", &[&format!("step {step} of 3")]);
            for teller in TELLERS {
                coop.says(
                    teller,
                    &format!("teller step G --yes --code-file code{teller}"),
                    &[&format!("took step {step}")],
                );
            }
        }
        coop.says(1, "teller show G", &["Their key is ready", "fingerprint"]);
        coop
    }

    pub fn adopt(&self, bylaws: &Value) {
        self.write("bylaws.json", &json!({ "bylaws": bylaws }).to_string());
        self.says(
            1,
            "bylaws propose G --file bylaws.json",
            &["The ballot box is wasm1"],
        );
        self.pass(1);
    }

    pub fn pass(&self, proposal: u64) {
        for voter in TELLERS {
            self.run(voter, &format!("vote G {proposal} yes")).text();
        }
        self.wait("15d");
        self.run(1, &format!("execute G {proposal}")).text();
    }

    pub fn wait(&self, time: &str) {
        self.net.json(0, &["localnet", "time", "forward", time]);
    }

    fn words<'a>(&'a self, line: &'a str) -> Vec<&'a str> {
        line.split(' ')
            .map(|word| if word == "G" { &self.group } else { word })
            .collect()
    }

    /// Each member has their own home folder.
    pub fn command(&self, account: usize, line: &str) -> std::process::Command {
        let mut command = self.net.command(account);
        let home = self.net.folder.path().join(format!("home{account}"));
        command
            .env("FOLKMOOT_NODE", &self.node.url)
            .env("FOLKMOOT_HOME", home)
            .env("FOLKMOOT_KEYSTORE", self.net.folder.path().join("keys"))
            .args(self.words(line));
        command
    }

    pub fn run(&self, account: usize, line: &str) -> CommandOutput {
        let output = CommandOutput::of(&self.command(account, line).output().unwrap());
        println!("$ {line}\n{}{}", output.stderr, output.stdout);
        output
    }

    /// Like [`Self::run`], and answers the command's question.
    pub fn types(&self, account: usize, line: &str, answer: &str) -> CommandOutput {
        self.write("answer", answer);
        let answer = std::fs::File::open(self.net.folder.path().join("answer")).unwrap();
        CommandOutput::of(&self.command(account, line).stdin(answer).output().unwrap())
    }

    pub fn as_bob(&self, line: &str) -> CommandOutput {
        run(&self.net, &self.words(&format!("{line} --key bob")))
    }

    pub fn inbox(&self, account: usize) -> String {
        self.run(
            account,
            &format!("inbox --as {}", self.net.address(account)),
        )
        .text()
    }

    /// Shows a proposal as Sam sees it.
    pub fn show(&self, proposal: u64) -> String {
        self.run(
            1,
            &format!(
                "group show G --proposal {proposal} --as {}",
                self.net.address(1)
            ),
        )
        .text()
    }

    #[track_caller]
    pub fn says(&self, account: usize, line: &str, parts: &[&str]) {
        assert_has(&self.run(account, line).text(), parts);
    }

    /// Whether the node was sent a transaction, or asked to simulate one, since the last call.
    pub fn saw_transaction(&self) -> bool {
        let seen = self.node.take();
        seen.contains("Simulate") || seen.contains("broadcast_tx")
    }

    /// Asserts that a command prints `part`, and shows the node no transaction.
    #[track_caller]
    pub fn withholds(&self, account: usize, line: &str, part: &str) {
        self.node.take();
        let output = self.run(account, line);
        assert_has(&(output.stdout + &output.stderr), &[part]);
        assert!(!self.saw_transaction(), "{line}");
    }

    /// Writes `open.json` as another tool might, with a ballot in which Bob abstains.
    pub fn write_open_ballot(&self, proposal: u64) {
        let ballot = json!({ "proposal": proposal, "content_hash": "00".repeat(32), "choice": "abstain", "revision": 1, "expires": 1 });
        let file = json!({ "chain": self.net.started["chain_id"], "group": self.group, "group_name": "Swim Buddies", "ballot": ballot });
        self.write("open.json", &file.to_string());
        self.as_bob("sign add open.json").text();
    }

    pub fn write(&self, file: &str, text: &str) {
        std::fs::write(self.net.folder.path().join(file), text).unwrap();
    }

    pub fn read(&self, file: &str) -> String {
        std::fs::read_to_string(self.net.folder.path().join(file)).unwrap()
    }
}
