//! `kill -9` at random moments while members vote. `FOLKMOOT_KILLS` and `FOLKMOOT_SEED` scale it up.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::Value;
use test_support::dice::Dice;

use super::site::{Site, Voter};

const VOTERS: usize = 100;
/// Members vote this many times at most between two kills.
const BALLOTS_PER_ROUND: usize = 4;
/// Long enough for a ballot to be received, submitted and counted.
const MAX_UPTIME_MS: u64 = 400;

fn setting(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |text| text.parse().unwrap())
}

/// One proposal after another, on each of which every member votes once.
struct Election {
    group: String,
    voters: Vec<Voter>,
    /// The receipts that the site gave, in order.
    receipts: Vec<String>,
    /// A ballot that may or may not have arrived. Its member sends it again.
    unanswered: Option<Value>,
    /// Receipts that already named a block before a kill.
    proven: BTreeMap<String, Value>,
}

impl Election {
    fn new(site: &Site, proposals: usize) -> Self {
        let voters: Vec<Voter> = (1..=VOTERS).map(Voter::new).collect();
        let ann = site.new_key(&["ann", "--ethereum"]);
        let mut members = format!("Ann={}\n", ann["address"].as_str().unwrap());
        for (number, voter) in voters.iter().enumerate() {
            members += &format!("Member {number}={}\n", voter.address());
        }
        std::fs::write(site.folder.path().join("members"), members).unwrap();
        let create = [
            "group",
            "create",
            "--public",
            "--name",
            "Club",
            "--whole-period",
        ];
        let founded = site.json(&[&create[..], &["--members-file", "members"]].concat());
        let group = founded["address"].as_str().unwrap().to_owned();
        for _ in 0..proposals {
            site.json(&["propose", &group, "--title", "A van", "--key", "ann"]);
        }
        Self {
            group,
            voters,
            receipts: Vec::new(),
            unanswered: None,
            proven: BTreeMap::new(),
        }
    }

    /// Returns `None` once the site is gone.
    fn vote(&mut self, site: &Site) -> Option<()> {
        let cast = self.receipts.len();
        let proposal = (cast / VOTERS + 1) as u64;
        if self.unanswered.is_none() {
            self.unanswered = site.sign(&self.group, proposal, &self.voters[cast % VOTERS]);
        }
        let receipt = site.send(&self.group, proposal, self.unanswered.as_ref()?)?;
        self.unanswered = None;
        self.receipts.push(receipt);
        Some(())
    }

    fn collect_proofs(&mut self, site: &Site) -> Option<()> {
        for id in self.receipts.iter().rev().take(BALLOTS_PER_ROUND) {
            let receipt = site.receipt(id)?;
            if receipt.get("proof").is_some() {
                self.proven.entry(id.clone()).or_insert(receipt);
            }
        }
        Some(())
    }
}

#[test]
fn nothing_acknowledged_is_lost_or_doubled() {
    let (kills, seed) = (setting("FOLKMOOT_KILLS", 8), setting("FOLKMOOT_SEED", 1));
    println!("FOLKMOOT_KILLS={kills} FOLKMOOT_SEED={seed}");
    let dice = Dice::new(seed);
    let mut site = Site::start();
    let most = (usize::try_from(kills).unwrap() + 1) * BALLOTS_PER_ROUND;
    let mut election = Election::new(&site, most.div_ceil(VOTERS));
    for _ in 0..kills {
        let process = site.take_process();
        let uptime = Duration::from_millis(dice.roll() % MAX_UPTIME_MS);
        let killer = std::thread::spawn(move || {
            std::thread::sleep(uptime);
            drop(process);
        });
        for _ in 0..BALLOTS_PER_ROUND {
            if election
                .vote(&site)
                .and_then(|()| election.collect_proofs(&site))
                .is_none()
            {
                break;
            }
            std::thread::sleep(uptime / BALLOTS_PER_ROUND as u32);
        }
        killer.join().unwrap();
        site.restart();
    }
    election.vote(&site).unwrap();
    for id in &election.receipts {
        site.counted(id);
    }

    let mut counted = 0;
    for proposal in 1..=election.receipts.len().div_ceil(VOTERS) {
        let show = ["group", "show", &election.group, "--proposal"];
        let shown = site.json(&[&show[..], &[&proposal.to_string()]].concat());
        let yes = shown["proposal"]["tally"]["seats"]["yes"].as_str().unwrap();
        counted += yes.parse::<usize>().unwrap();
    }
    assert_eq!(counted, election.receipts.len());

    let mut verify = vec!["verify", "--chain", "chain.gz"];
    for (id, receipt) in &election.proven {
        std::fs::write(site.folder.path().join(id), receipt.to_string()).unwrap();
        verify.push(id);
    }
    site.download("/chain/export", "chain.gz");
    site.text(&verify);
    let proven = election.proven.len();
    println!("{counted} ballots acknowledged and counted once; {proven} earlier proofs still hold");
}
