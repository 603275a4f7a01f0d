//! A federation's second month: its operator changes it by editing the file, while the relayer keeps running.

use std::cell::{Cell, OnceCell};
use std::fs;
use std::thread::sleep;
use std::time::Duration;

use folkmoot_api::msg::{Cast, Origin, ProposalView};
use folkmoot_chain::{Client, Node};
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::{Outcome, Status};
use serde_json::{Value, json};
use tokio::runtime::Runtime;

use super::{address_of, advised_command, deploy, edit_file, manifest, steps_of_kind, write_file};
use crate::cli::harness::{CommandOutput, Daemon, Net, assert_has, on_both_chains, program};

on_both_chains! {
    the_operator_changes_a_federation_by_editing_its_file => second_month, 2;
}

/// Each group's name, and the key of the member who acts for it. Nobody has coins.
const MEMBERS: [(&str, &str); 12] = [
    ("Harbour", "harbour"),
    ("Millbrook", "millbrook"),
    ("Eastside", "eastside"),
    ("Quarry Lane", "quarry"),
    ("Three Oaks", "oaks"),
    ("Saltmarsh", "saltmarsh"),
    ("Northern Growers", "northern"),
    ("Uplands Dairy", "uplands"),
    ("Grants Team", "grants"),
    ("Funders Circle", "funders"),
    ("Tideway Federation", "harbour"),
    ("National Alliance", "northern"),
];
/// The funded account with which Eastside's own relayer signs.
const OWN_RELAYER: usize = 1;
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// A bound on every wait, so that a stuck federation fails the test.
const MAX_POLLS: usize = 3_000;

struct Tideway {
    net: Net,
    runtime: Runtime,
    client: Client,
    /// The embedded chain can skip days, but wasmd has to live through each voting period.
    can_skip_time: bool,
    relayer_url: String,
    /// The accounts of the key that has been replaced.
    old_accounts: OnceCell<Vec<String>>,
    operator_commands: Cell<usize>,
}

/// The step that an unfinished proposal is waiting for.
enum Wait {
    Relayer,
    Until(u64),
}

fn second_month(net: Net) {
    let (tideway, relayer) = Tideway::first_month(net);
    let net = &tideway.net;
    let [federation, quarry, eastside] =
        ["Tideway Federation", "Quarry Lane", "Eastside"].map(|name| address_of(net, name));
    let stake = json!({ "stake": { "group": federation, "amount": [{ "denom": "ustake", "amount": "700" }] } });
    tideway.member(
        "quarry",
        &[
            "propose",
            &quarry,
            "--title",
            "Stake",
            "--action",
            &stake.to_string(),
        ],
    );
    tideway.vote_until_all_is_decided();
    assert_eq!(
        (
            net.funds(&quarry),
            net.funds(&address_of(net, "Grants Team"))
        ),
        ("0".into(), "3000".into())
    );
    tideway.old_accounts.set(tideway.all_accounts()).unwrap();

    let saltmarsh = "[[groups]]\nname = \"Saltmarsh\"\nseats = [@saltmarsh]\n\
        charter = { upstream_period = <2>, relay_buffer = <2> }\n\n[[groups]]";
    edit_file(net, "[[groups]]", &tideway.fill_in(saltmarsh));
    let seats = "weight = 2 },\n  { group = \"Saltmarsh\", lead_time = <2>, weight = 1 },";
    edit_file(net, "weight = 1 },", &tideway.fill_in(seats));
    edit_file(
        net,
        "\"fixed\", rule = \"60%\"",
        "\"fixed\", rule = \"two-thirds\"",
    );
    edit_file(net, "home =", "key = \"relayer-2\"\nhome =");
    let own_relayer = format!(
        "name = \"Eastside\"\nrelayer_signs = false\ngroup_accounts = [\"{}\"]",
        net.address(OWN_RELAYER)
    );
    edit_file(net, "name = \"Eastside\"", &own_relayer);
    for file in fs::read_dir(net.folder.path().join("relayer/keys")).unwrap() {
        fs::remove_file(file.unwrap().path()).unwrap();
    }
    // The dry run is the first command of the second month.
    tideway.operator_commands.set(1);
    let listed = net.text(0, &["deploy", "federation.toml", "--dry-run"]);
    assert_has(
        &listed,
        &[
            "Saltmarsh becomes a member. Tideway Federation must decide.",
            "Saltmarsh joins. Saltmarsh must decide.",
            "Three Oaks: 1 → 2 votes. Tideway Federation must decide.",
            "it uses the key relayer-2",
        ],
    );
    tideway.deploy_until_done();

    let leaver = tideway.fill_in("  { group = \"Quarry Lane\", lead_time = <2>, weight = 2 },\n");
    edit_file(net, &leaver, "");
    tideway.deploy_until_done();
    wait_until("the stake is paid", || net.funds(&quarry) == "700");
    assert!(
        tideway.operator_commands.get() <= 12,
        "{:?}",
        tideway.operator_commands
    );

    let reader = GroupReader::new(&tideway.client, &federation);
    let seats = tideway.runtime.block_on(reader.seats()).unwrap();
    let members = seats.iter().filter(|seat| seat.left_at.is_none());
    let weights: Vec<_> = members
        .map(|seat| (seat.name.as_str(), seat.weight))
        .collect();
    assert_eq!(
        weights,
        [
            ("Harbour", 4),
            ("Millbrook", 3),
            ("Eastside", 2),
            ("Three Oaks", 2),
            ("Saltmarsh", 1)
        ]
    );
    assert!(!tideway.has_old_account(&tideway.all_accounts()));
    assert_eq!(tideway.accounts_of(&eastside), [net.address(OWN_RELAYER)]);
    tideway.assert_groups_signed_their_last_votes(&federation);
    assert_eq!(
        net.text(0, &["deploy", "federation.toml", "--dry-run"]),
        "Nothing needs to change.\n"
    );
    relayer.stop();
}

#[track_caller]
fn wait_until(what: &str, mut has_happened: impl FnMut() -> bool) {
    for _ in 0..MAX_POLLS {
        if has_happened() {
            return;
        }
        sleep(POLL_INTERVAL);
    }
    panic!("gave up waiting until {what}");
}

impl Tideway {
    fn first_month(net: Net) -> (Self, Daemon) {
        let runtime = Runtime::new().unwrap();
        let client = runtime
            .block_on(Client::connect(net.started["rpc"].as_str().unwrap()))
            .unwrap();
        let mut tideway = Self {
            can_skip_time: runtime.block_on(client.status()).unwrap().is_embedded,
            net,
            runtime,
            client,
            relayer_url: String::new(),
            old_accounts: OnceCell::new(),
            operator_commands: Cell::new(0),
        };
        for (_, key) in &MEMBERS[..10] {
            tideway
                .try_member(key, &["keys", "new", key, "--work-factor", "10"])
                .text();
        }
        write_file(&tideway.net, &tideway.fill_in(include_str!("tideway.toml")));
        deploy(&tideway.net, &[]);

        let folder = tideway.net.folder.path();
        let mut relay = program(folder);
        relay
            .args(["relay", "--home", "relayer", "--json"])
            .env("FOLKMOOT_LOG", "warn")
            .env("FOLKMOOT_POLL_INTERVAL_MS", "200")
            .env("FOLKMOOT_LISTEN", "127.0.0.1:0")
            .env("FOLKMOOT_ADMIN_LISTEN", "127.0.0.1:0");
        let (relayer, started) = Daemon::start(relay);
        let url = started["api"].as_str().unwrap().to_owned();
        let path = folder.join("relayer/relay.toml");
        let settings = fs::read_to_string(&path).unwrap();
        fs::write(path, format!("public_url = \"{url}\"\n{settings}")).unwrap();
        tideway.relayer_url = url;
        tideway.deploy_until_done();
        (tideway, relayer)
    }

    /// Replaces the placeholders that `tideway.toml` describes.
    fn fill_in(&self, text: &str) -> String {
        let unit = if self.can_skip_time { 86_400 } else { 30 };
        let mut text = text.replace(
            "<Funders Circle@3>",
            &format!("\"Funders Circle@{}s\"", 3 * unit),
        );
        for count in 1..=6 {
            text = text.replace(&format!("<{count}>"), &format!("\"{}s\"", count * unit));
        }
        let listed = self
            .try_member("harbour", &["keys", "list", "--json"])
            .json();
        for key in listed["keys"].as_array().unwrap() {
            let seat = format!("{{ name = {}, wallet = {} }}", key["name"], key["address"]);
            text = text.replace(&format!("@{}", key["name"].as_str().unwrap()), &seat);
        }
        text
    }

    fn try_member(&self, key: &str, arguments: &[&str]) -> CommandOutput {
        let mut command = program(self.net.folder.path());
        command
            .env("FOLKMOOT_KEYSTORE", "members")
            .env("FOLKMOOT_PASSPHRASE", "correct horse")
            .env("FOLKMOOT_KEY", key)
            .env("FOLKMOOT_NODE", self.net.started["rpc"].as_str().unwrap());
        if !self.relayer_url.is_empty() {
            command.env("FOLKMOOT_RELAYER", &self.relayer_url);
        }
        CommandOutput::of(&command.args(arguments).output().unwrap())
    }

    /// Repeats a command a few times, because the relayer may not have read its new settings yet.
    fn member(&self, key: &str, arguments: &[&str]) {
        const ATTEMPTS: usize = 50;
        for _ in 1..ATTEMPTS {
            if self.try_member(key, arguments).code == 0 {
                return;
            }
            sleep(POLL_INTERVAL);
        }
        self.try_member(key, arguments).text();
    }

    /// The operator runs `deploy`, and the members run the commands that it prints and vote.
    fn deploy_until_done(&self) {
        const MAX_RUNS: usize = 5;
        let mut steps = Vec::new();
        for _ in 0..MAX_RUNS {
            self.operator_commands.set(self.operator_commands.get() + 1);
            steps = deploy(&self.net, &[]);
            if steps.last().unwrap()["complete"] == true {
                return;
            }
            for decision in steps_of_kind(&steps, "decision") {
                let command = advised_command(decision).filter(|_| decision["proposal"].is_null());
                let Some(command) = command else {
                    continue;
                };
                assert!(
                    command.iter().all(|word| !word.contains('{')),
                    "{command:?}"
                );
                self.member(
                    key_of(&decision["group"]),
                    &command.iter().map(String::as_str).collect::<Vec<_>>(),
                );
                self.take_turn();
            }
            self.vote_until_all_is_decided();
        }
        panic!("{steps:#?}");
    }

    fn vote_until_all_is_decided(&self) {
        // One look at all groups isn't atomic, so only two in a row show that the relayer has nothing left to do.
        let mut was_idle = false;
        wait_until("every proposal has ended", || {
            let waits = self.take_turn();
            let is_idle = waits.iter().all(|wait| matches!(wait, Wait::Until(_)));
            let is_settled = was_idle && is_idle;
            was_idle = is_idle && !is_settled;
            let ends = waits.iter().filter_map(|wait| match wait {
                Wait::Until(time) => Some(*time),
                Wait::Relayer => None,
            });
            if let Some(end) = ends.min().filter(|_| is_settled && self.can_skip_time) {
                let skipped = format!("{}s", end.saturating_sub(self.now()) + 1);
                self.net.text(0, &["localnet", "time", "forward", &skipped]);
            }
            is_settled && waits.is_empty()
        });
    }

    /// Has the members vote Yes wherever they can, and returns what the unfinished proposals are waiting for.
    fn take_turn(&self) -> Vec<Wait> {
        let mut waits = Vec::new();
        for group in manifest(&self.net)["groups"].as_array().unwrap() {
            let address = group["address"].as_str().unwrap();
            let reader = GroupReader::new(&self.client, address);
            for view in self
                .runtime
                .block_on(reader.proposals_newest_first())
                .unwrap()
            {
                if !self.matters(&view) {
                    continue;
                }
                let number = view.proposal.to_string();
                let has_people = view.group_electorate.seats == 0;
                if view.status == Status::Open && has_people && view.tally.seats.present() == 0 {
                    self.try_member(key_of(&group["name"]), &["vote", address, &number, "yes"]);
                }
                if view.origin.is_mirror()
                    && self
                        .accounts_of(address)
                        .contains(&self.net.address(OWN_RELAYER))
                {
                    self.net
                        .run(OWN_RELAYER, &["execute", address, &number, "--roll-up"]);
                }
                waits.push(self.wait_of(address, &view));
            }
        }
        waits
    }

    /// A group's vote on another group's proposal matters only while that proposal waits for it.
    fn matters(&self, view: &ProposalView) -> bool {
        let (Origin::Mirror {
            group, proposal, ..
        }
        | Origin::Review {
            group, proposal, ..
        }) = &view.origin
        else {
            return !view.status.is_final();
        };
        let reader = GroupReader::new(&self.client, group);
        let is_waiting = || {
            let status = self
                .runtime
                .block_on(reader.proposal(*proposal))
                .unwrap()
                .status;
            matches!(status, Status::Open | Status::Referred { .. })
        };
        view.roll_up.is_none() && is_waiting()
    }

    fn wait_of(&self, group: &str, view: &ProposalView) -> Wait {
        let lacks_votes = view.tally.seats.present() < u128::from(view.electorate.seats);
        // While a group's rules name another account, the relayer gives that account the first chance to sign.
        if let Origin::Mirror { deadline, .. } = view.origin
            && !lacks_votes
            && self.has_old_account(&self.accounts_of(group))
            && self.now() < view.deadline.midpoint(deadline)
        {
            return Wait::Until(view.deadline.midpoint(deadline));
        }
        let ends_early = view.early_finish && view.outcome != Outcome::Undecided;
        let has_people = view.group_electorate.seats == 0;
        let is_asked = !has_people && view.asked.seats == view.group_electorate.seats;
        match view.status {
            Status::Open if (is_asked || !lacks_votes) && !ends_early => Wait::Until(view.deadline),
            Status::Delayed { until } => Wait::Until(until),
            Status::ExecutionFailed => panic!("{view:#?}"),
            _ => Wait::Relayer,
        }
    }

    fn now(&self) -> u64 {
        self.runtime.block_on(self.client.status()).unwrap().time
    }

    fn has_old_account(&self, accounts: &[String]) -> bool {
        let mut old = self.old_accounts.get().into_iter().flatten();
        old.any(|account| accounts.contains(account))
    }

    fn all_accounts(&self) -> Vec<String> {
        let manifest = manifest(&self.net);
        let groups = manifest["groups"].as_array().unwrap().iter();
        let accounts =
            groups.flat_map(|group| self.accounts_of(group["address"].as_str().unwrap()));
        accounts.collect()
    }

    fn accounts_of(&self, group: &str) -> Vec<String> {
        let reader = GroupReader::new(&self.client, group);
        self.runtime
            .block_on(reader.charter())
            .unwrap()
            .charter
            .group_accounts
    }

    /// Eastside's own relayer and the federation's new key have signed the votes on the federation's last proposal.
    fn assert_groups_signed_their_last_votes(&self, federation: &str) {
        let reader = GroupReader::new(&self.client, federation);
        let proposals = self
            .runtime
            .block_on(reader.proposals_newest_first())
            .unwrap();
        let ballots = self
            .runtime
            .block_on(reader.ballots(proposals[0].proposal))
            .unwrap();
        let is_signed = |seat: u32| {
            let mut own = ballots.iter().filter(|ballot| ballot.seat == seat);
            own.any(|ballot| {
                matches!(
                    ballot.cast,
                    Cast::Upstream {
                        by_group_account: true,
                        ..
                    }
                )
            })
        };
        // Harbour, Millbrook and Eastside.
        assert!([1, 2, 3].into_iter().all(is_signed), "{ballots:#?}");
    }
}

fn key_of(group: &Value) -> &'static str {
    let mut members = MEMBERS.iter();
    members.find(|(name, _)| group == name).unwrap().1
}
