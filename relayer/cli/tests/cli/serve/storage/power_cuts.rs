//! Cuts the power between any two syncs of a vote, and restarts the site from what was on its disk.
//!
//! One site runs once, while its syncs and responses are recorded. A power cut at any point of that recording leaves
//! each file as it was at its last sync. The responses before that point are the promises that the site must keep.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use folkmoot_chain::Node;
use folkmoot_group::msg::{ProposalId, ProposalView, QueryMsg};
use folkmoot_private_files as private_files;
use harness::browser::Visitor;
use harness::http::block_on;
use harness::keys::key_of;
use harness::mailbox::Mailbox;
use harness::wait::eventually;
use serde_json::{Value, json};

use super::club::{ENVIRONMENT, Sessions, node, wait_for_journal};
use super::recorder::{CHAIN, Event, RELAYER, Recorder, WEB_APP};
use crate::cli::serve::site::Site;
use crate::cli::serve::text;

/// The last vote decides the proposal.
const VOTERS: [(&str, Route); 3] = [
    ("Hedy", Route::Rest),
    ("Hana", Route::Pages),
    ("Hugo", Route::Script),
];
const RECEIPT_ID_LENGTH: usize = 64;

static RECORDING: LazyLock<Recording> = LazyLock::new(Recording::make);

/// The content of a home folder, by relative path.
type Disk = BTreeMap<PathBuf, Vec<u8>>;

/// How a member votes. In the web app, she also gives a reason.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Route {
    Rest,
    Pages,
    Script,
}

struct Recording {
    club: Sessions,
    /// The files after a clean stop, before the first event.
    disk: Disk,
    events: Vec<Event>,
    votes: Vec<Vote>,
}

struct Vote {
    voter: &'static str,
    route: Route,
    /// The receipt once it had its proof.
    receipt: Value,
    /// The number of events before the voter opened the form, and after she had the proof.
    began: usize,
    ended: usize,
}

/// A broken promise.
#[derive(Debug, PartialEq, Eq)]
enum Loss {
    Ballot,
    /// The receipt names no block.
    Proof,
    /// A receipt that the voter has seen names a block that no longer exists.
    Block,
    Reason,
}

fn reason_of(voter: &str) -> String {
    format!("{voter} likes the route")
}

fn read_folder(home: &Path, folder: &Path, disk: &mut Disk) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            read_folder(home, &path, disk);
        } else {
            let name = path.strip_prefix(home).unwrap().to_owned();
            disk.insert(name, fs::read(&path).unwrap());
        }
    }
}

/// Waits until a ballot has its result. Returns `None` if the site doesn't know the receipt.
fn settled_receipt(member: &Visitor, id: &str) -> Option<Value> {
    eventually("the ballot has a result", || {
        match block_on(member.api_get(&format!("/api/v1/receipts/{id}"))) {
            (404, _) => Some(None),
            (200, receipt) if receipt["state"] != "received" => Some(Some(receipt)),
            _ => None,
        }
    })
}

/// The REST API issues the receipt before the ballot is counted, and so makes the earliest promise.
fn vote_through_rest(club: &Sessions, member: &Visitor) -> String {
    let proposal = format!("/api/v1{}", club.proposal_page(1));
    let mut ballot = json!({"wallet": key_of(member.name()), "choice": "no"});
    let (status, form) = block_on(member.api_post(&format!("{proposal}/ballot-form"), &ballot));
    assert_eq!(status, 200, "{form}");
    ballot["signature"] = member.sign_as(member.name(), &text(&form["text"]));
    ballot["revision"] = form["revision"].clone();
    ballot["expires"] = form["expires"].clone();
    let (status, answer) = block_on(member.api_post(&format!("{proposal}/ballots"), &ballot));
    assert_eq!(status, 202, "{answer}");
    text(&answer["receipt"])
}

/// Returns the receipt's ID.
fn cast(club: &Sessions, member: &mut Visitor, route: Route) -> String {
    let page = club.proposal_page(1);
    let reason = reason_of(member.name());
    let fields = [("choice", "yes"), ("reason", reason.as_str())];
    match route {
        Route::Rest => return vote_through_rest(club, member),
        Route::Pages => member.open(&page).send(&page, "vote1", &fields).sign(),
        Route::Script => member.vote(&page, "vote1", &fields),
    };
    let mut parts = member.path.split(['/', '?', '=', '&']);
    let id = parts.find(|part| part.len() == RECEIPT_ID_LENGTH && hex::decode(part).is_ok());
    id.unwrap().to_owned()
}

impl Recording {
    fn make() -> Self {
        let mailbox = Mailbox::open();
        let (mut site, club) = Sessions::found(&mailbox, 1);
        let mut disk = Disk::new();
        read_folder(&site.home(), &site.home(), &mut disk);
        let recorder = Recorder::start(&mut site);
        wait_for_journal(&site);
        let mut votes = Vec::new();
        for (voter, route) in VOTERS {
            let mut member = club.member(&site, voter);
            let began = recorder.position();
            let id = cast(&club, &mut member, route);
            let receipt = settled_receipt(&member, &id).unwrap();
            assert!(receipt["proof"].is_object(), "{receipt}");
            wait_for_journal(&site);
            votes.push(Vote {
                voter,
                route,
                receipt,
                began,
                ended: recorder.position(),
            });
        }
        site.kill();
        Self {
            club,
            disk,
            events: recorder.events_since(0),
            votes,
        }
    }

    /// Returns the positions of the syncs of a file during a vote.
    fn syncs_of(&self, name: &str, vote: &Vote) -> Vec<usize> {
        let is_sync = |position: &usize| matches!(&self.events[*position], Event::Sync { file, .. } if file == name);
        (vote.began..vote.ended).filter(is_sync).collect()
    }

    /// Returns the last moment of each state of the disk since the first vote, which has the most promises for that
    /// state.
    fn cuts(&self) -> Vec<usize> {
        let mut synced = BTreeMap::new();
        let mut cuts = Vec::new();
        for (position, event) in self.events.iter().enumerate() {
            if let Event::Sync { file, content } = event
                && synced.insert(file, content) != Some(content)
                && position >= self.votes[0].began
            {
                cuts.push(position);
            }
        }
        cuts.push(self.events.len());
        cuts
    }

    /// Whether a response before the cut had this text.
    fn has_shown(&self, cut: usize, shown: &Value) -> bool {
        let shown = text(shown);
        let has_text =
            |event: &Event| matches!(event, Event::Response(body) if body.contains(&shown));
        self.events[..cut].iter().any(has_text)
    }

    /// Starts a site from what was on disk before the event at `cut`, as if the `dropped` syncs had done nothing.
    fn restart(&self, cut: usize, dropped: &[usize]) -> Site {
        let mut disk = self.disk.clone();
        for (position, event) in self.events[..cut].iter().enumerate() {
            if let Event::Sync { file, content } = event
                && !dropped.contains(&position)
            {
                disk.insert(file.into(), content.clone());
            }
        }
        let mut site = Site::unstarted(&ENVIRONMENT);
        for (name, content) in disk {
            let path = site.home().join(name);
            private_files::create_folder(path.parent().unwrap()).unwrap();
            private_files::create_if_missing(&path).unwrap();
            fs::write(path, content).unwrap();
        }
        site.restart();
        site.wait_until_ready();
        site
    }

    /// Returns whether the vote was counted. That is optional only if the site hadn't acknowledged it.
    fn check_vote(&self, site: &Site, cut: usize, vote: &Vote) -> Result<bool, Loss> {
        let mut member = self.club.member(site, vote.voter);
        let id = &vote.receipt["receipt"];
        let Some(receipt) = settled_receipt(&member, &text(id)) else {
            return if self.has_shown(cut, id) {
                Err(Loss::Ballot)
            } else {
                Ok(false)
            };
        };
        assert_eq!(receipt["state"], "carried", "{receipt}");
        let height = receipt["height"].as_u64().ok_or(Loss::Proof)?;
        let hash = receipt["proof"]["block_hash"].as_str().ok_or(Loss::Proof)?;
        let block = block_on(node(site).block(height)).unwrap().unwrap();
        assert_eq!(block.hash, hash);
        let earlier_hash = &vote.receipt["proof"]["block_hash"];
        if self.has_shown(cut, earlier_hash) && earlier_hash != hash {
            return Err(Loss::Block);
        }
        member.waits_for(&self.club.proposal_page(1), "You voted");
        if vote.route != Route::Rest && !member.html.contains(&reason_of(vote.voter)) {
            return Err(Loss::Reason);
        }
        Ok(true)
    }

    /// Checks that the chain and the journal have exactly this many ballots.
    fn check_count(&self, site: &Site, counted: usize) {
        let proposal = ProposalId(1);
        let query = QueryMsg::ProposalView { proposal };
        let view: ProposalView = block_on(node(site).smart(&self.club.group, &query)).unwrap();
        assert_eq!(view.tally.seats.cast(), counted as u128);

        wait_for_journal(site);
        let events = site.text(&["journal", "events", "--limit", "1000", "--json"]);
        assert_eq!(events.matches("\"ballot_cast\"").count(), counted);
        site.text(&["journal", "check"]);
    }

    /// Cuts the power after a vote, on a disk that has ignored these syncs of it.
    fn loss_without(&self, dropped: &[usize], vote: &Vote) -> Result<bool, Loss> {
        assert!(!dropped.is_empty(), "the vote has no such sync");
        // A site refuses to start if its databases are older than this record of them.
        let inspections = self.syncs_of("last-seen.json", vote);
        let site = self.restart(vote.ended, &[dropped, &inspections].concat());
        self.check_vote(&site, vote.ended, vote)
    }
}

#[test]
fn every_acknowledged_vote_survives_a_power_cut_at_any_point() {
    let recording = &*RECORDING;
    let end = recording.events.len();
    for vote in &recording.votes {
        let proof = &vote.receipt["proof"]["block_hash"];
        assert!(recording.has_shown(end, proof), "no response was recorded");
    }
    for cut in recording.cuts() {
        println!("cutting the power before event {cut} of {end}");
        let site = recording.restart(cut, &[]);
        let mut counted = 0;
        for vote in &recording.votes {
            counted += usize::from(recording.check_vote(&site, cut, vote).unwrap());
        }
        recording.check_count(&site, counted);
    }
}

#[test]
fn without_the_relayers_syncs_a_power_cut_loses_the_ballot() {
    let vote = &RECORDING.votes[0];
    let syncs = RECORDING.syncs_of(RELAYER, vote);
    assert_eq!(RECORDING.loss_without(&syncs, vote), Err(Loss::Ballot));
}

#[test]
fn without_the_sync_of_the_transactions_record_a_power_cut_loses_the_proof() {
    let vote = &RECORDING.votes[0];
    let id = &vote.receipt["receipt"];
    // Only the syncs after the one that stores the ballot are dropped.
    let has_ballot = |position: &usize| match &RECORDING.events[*position] {
        Event::Sync { content, .. } => String::from_utf8_lossy(content).contains(&text(id)),
        _ => false,
    };
    let mut syncs = RECORDING.syncs_of(RELAYER, vote);
    syncs.retain(has_ballot);
    assert_eq!(RECORDING.loss_without(&syncs[1..], vote), Err(Loss::Proof));
}

#[test]
fn without_the_chains_syncs_a_power_cut_replaces_the_block_of_a_receipt() {
    let vote = &RECORDING.votes[0];
    let syncs = RECORDING.syncs_of(CHAIN, vote);
    assert_eq!(RECORDING.loss_without(&syncs, vote), Err(Loss::Block));
}

#[test]
fn without_the_web_apps_syncs_a_power_cut_loses_the_reason() {
    let vote = &RECORDING.votes[1];
    let syncs = RECORDING.syncs_of(WEB_APP, vote);
    assert_eq!(RECORDING.loss_without(&syncs, vote), Err(Loss::Reason));
}
