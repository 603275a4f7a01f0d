//! What the commands say about a group that this release can't read.

use faults::{Fault, Proxy, Rule};
use folkmoot_group::contract::CONTRACT_VERSION;

use super::harness::{CommandOutput, Net, assert_has};
use super::operator::{command, prepared, run};

/// A group with one proposal and a relayer's configuration, behind a node that changes the group's answers.
struct Setup {
    net: Net,
    group: String,
    proxy: Proxy,
}

impl Setup {
    async fn new() -> Self {
        let net = Net::start();
        let group = prepared(&net);
        net.json(1, &["propose", &group, "--title", "BBQ"]);
        run(&net, &["relay", "init"]).text();
        let proxy = Proxy::before(net.started["rpc"].as_str().unwrap());
        let proxy = proxy.await.unwrap();
        Self { net, group, proxy }
    }

    fn as_version(&self, version: &str, renamed: &[(&str, &str)]) {
        let named = |version| format!("folkmoot-group {version}");
        let fields = renamed.iter().map(|&(from, to)| (from.into(), to.into()));
        let pairs = fields.chain([(named(CONTRACT_VERSION), named(version))]);
        self.proxy.clear();
        self.proxy
            .set(Rule::of(Fault::Reworded(pairs.collect())).about(&self.group));
    }

    fn run(&self, arguments: &[&str]) -> CommandOutput {
        let mut command = command(&self.net, arguments);
        command.env("FOLKMOOT_NODE", self.proxy.url());
        command.env("FOLKMOOT_NODES", format!("[{:?}]", self.proxy.url()));
        CommandOutput::of(&command.output().unwrap())
    }

    #[track_caller]
    fn assert_reported(&self, cause: &str, remedy: &str) {
        let checked = self.run(&["relay", "check"]);
        assert_eq!(checked.code, 1, "{checked:?}");
        assert_has(
            &checked.stdout,
            &[&format!("broken  group: {}", self.group), cause, remedy],
        );
        let planned = self.run(&["relay", "plan"]);
        assert_has(
            &planned.text(),
            &[&format!("can't be read {}", self.group), cause, remedy],
        );
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
async fn relay_check_fails_and_names_the_group_and_the_remedy() {
    let setup = Setup::new().await;
    assert_has(
        &setup.run(&["relay", "check"]).text(),
        &["ok      group: Swim Buddies"],
    );

    setup.as_version(
        "0.2.0",
        &[("max_lead_time", "longest_lead"), ("rounds", "course")],
    );
    setup.assert_reported("is older than this release", "folkmoot group upgrade");
    let shown = setup.run(&["group", "show", &setup.group, "--proposals"]);
    assert_has(&shown.error(), &["is older than this release"]);

    setup.as_version("99.0.0", &[("core_seats", "renamed")]);
    setup.assert_reported("(99.0.0) is newer than this release", "update folkmoot");

    setup.proxy.clear();
    setup.proxy.set(Fault::Unheard { proposal: 1 });
    setup.assert_reported(
        "are newer than this relayer, and are skipped: 1",
        "update folkmoot",
    );
}
