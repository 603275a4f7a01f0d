//! Lists the proposals, votes and entries in the blocks that a restore would lose.

use std::collections::BTreeMap;

use cosmwasm_std::Event;
use folkmoot_chain::Client;
use folkmoot_protocol::reader::GroupReader;
use folkmoot_protocol::reference::Reference;
use folkmoot_rules::ProposalId;
use folkmoot_site::SiteHome;
use serde::Serialize;

use crate::display::{count as counted, line};

#[derive(Default, Serialize)]
pub struct GroupLosses {
    address: String,
    /// Known only while the site is running.
    name: Option<String>,
    proposals: BTreeMap<u64, ProposalLosses>,
    /// The amount of each entry in the books that was recorded.
    recorded_entries: Vec<String>,
    confirmed_entries: Vec<String>,
    members_joined: u64,
    members_left: u64,
}

#[derive(Default, Serialize)]
struct ProposalLosses {
    /// Known only while the site is running, and only if it is public.
    title: Option<String>,
    is_proposed: bool,
    votes: u64,
    is_executed: bool,
}

fn attribute<'a>(event: &'a Event, key: &str) -> Option<&'a str> {
    let found = event.attributes.iter().find(|one| one.key == key);
    found.map(|one| one.value.as_str())
}

pub fn count(events: impl Iterator<Item = Event>) -> Vec<GroupLosses> {
    let mut groups = BTreeMap::<String, GroupLosses>::new();
    for event in events {
        // The ballot box emits a secret ballot's event on behalf of a group.
        let key = match event.ty.as_str() {
            "wasm-secret_ballot" => "group",
            _ => "_contract_address",
        };
        if let Some(address) = attribute(&event, key) {
            let group = groups.entry(address.to_owned()).or_default();
            address.clone_into(&mut group.address);
            group.add(&event);
        }
    }
    let groups = groups.into_values();
    groups.filter(|group| !group.items().is_empty()).collect()
}

/// Adds the names and titles that the running site's chain has in public.
pub async fn add_names(home: &SiteHome, groups: &mut [GroupLosses]) {
    let Some(running) = home.running() else {
        return;
    };
    let Ok(client) = Client::connect(&running.node).await else {
        return;
    };
    for group in groups {
        let reader = GroupReader::new(&client, &group.address);
        group.name = reader.group().await.ok().map(|view| view.name);
        for (number, proposal) in &mut group.proposals {
            let view = reader.proposal(ProposalId(*number)).await.ok();
            let title = view.map(|view| view.title);
            proposal.title = title.filter(|title| Reference::parse(title).is_none());
        }
    }
}

impl GroupLosses {
    fn add(&mut self, event: &Event) {
        let number = |key: &str| attribute(event, key).and_then(|text| text.parse::<u64>().ok());
        let amount = || attribute(event, "amount").unwrap_or_default().to_owned();
        match (event.ty.trim_start_matches("wasm-"), number("proposal")) {
            ("proposal_opened", Some(id)) => self.proposal(id).is_proposed = true,
            ("ballot_cast" | "secret_ballot", Some(id)) => self.proposal(id).votes += 1,
            ("proposal_executed", Some(id)) => self.proposal(id).is_executed = true,
            ("entry_recorded", _) => self.recorded_entries.push(amount()),
            ("entry_confirmed", _) => self.confirmed_entries.push(amount()),
            ("seat_admitted", _) => self.members_joined += 1,
            ("seat_left", _) => self.members_left += 1,
            _ => {}
        }
    }

    fn proposal(&mut self, number: u64) -> &mut ProposalLosses {
        self.proposals.entry(number).or_default()
    }

    fn items(&self) -> Vec<String> {
        let proposals = self.proposals.iter();
        let mut items: Vec<_> = proposals.map(|(number, lost)| lost.line(*number)).collect();
        for (step, amounts) in [
            ("recorded", &self.recorded_entries),
            ("confirmed", &self.confirmed_entries),
        ] {
            let entries = amounts.iter();
            items.extend(entries.map(|amount| format!("An entry of {}: {step}", money(amount))));
        }
        for (step, members) in [("joined", self.members_joined), ("left", self.members_left)] {
            items.extend((members > 0).then(|| format!("{} {step}", counted(members, "member"))));
        }
        items
    }

    pub fn lines(&self) -> Vec<String> {
        let name = self.name.as_ref().unwrap_or(&self.address);
        let mut lines = vec![format!("  In {}:", line(name))];
        lines.extend(self.items().iter().map(|item| format!("    {item}")));
        lines
    }
}

fn money(amount: &str) -> String {
    match amount.parse() {
        Ok(coin) => crate::display::coins(&[coin]),
        Err(_) => line(amount),
    }
}

impl ProposalLosses {
    fn line(&self, number: u64) -> String {
        let title = self.title.as_ref().map(|title| format!(" {}", line(title)));
        let steps = [
            self.is_proposed.then(|| "proposed".to_owned()),
            (self.votes > 0).then(|| counted(self.votes, "vote")),
            self.is_executed.then(|| "carried out".to_owned()),
        ];
        let steps = steps.into_iter().flatten().collect::<Vec<_>>().join(", ");
        format!("#{number}{}: {steps}", title.unwrap_or_default())
    }
}
