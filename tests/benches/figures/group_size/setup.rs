//! Sets up a site with one members-only group, whose history grows with its size.

use std::fs;
use std::path::Path;
use std::time::Instant;

use folkmoot_group::action::Action;
use folkmoot_group::invitation::BatchSpec;
use folkmoot_group::limits::MAX_INVITATIONS;
use folkmoot_group::msg::{ExecuteMsg, ProposalId};
use harness::browser::{Browser, between};
use harness::club::{HIKERS, NewClub};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::bulk::Bulk;
pub use super::default_site::set_dues;
use super::site::Site;
use super::{data, default_site, member};
use crate::common::{Failure, say};

/// The member who invites. She is also the treasurer and the secretary.
pub const INVITER: usize = 1;
/// Invited people are numbered from here, so that their keys are no member's.
pub const FIRST_INVITEE: usize = 1_000_000;
/// The number of invited people who join during the setup.
pub const JOINED: usize = 3;
/// The number of ballots on each past proposal.
const PAST_BALLOTS: usize = 20;
/// The number of approved payments that are left for the treasurer.
const UNPAID: usize = 3;
const PROPOSALS_AT_ONCE: usize = 10;
const COMMENTS: usize = 20;
/// Describes the group, and marks the folder as complete.
const DESCRIPTION: &str = "group.json";

#[derive(Serialize, Deserialize)]
pub struct Group {
    pub address: String,
    pub members: usize,
    /// An open proposal, on which a fifth of the members have voted. The second half of them haven't.
    pub open: u64,
    /// An executed payment.
    pub past: u64,
    pub meeting: String,
    /// Unused invitations, as paths with their secrets.
    pub links: Vec<String>,
}

impl Group {
    pub fn at(&self, page: &str) -> String {
        format!("/groups/{}/{page}", self.address)
    }
}

/// Sets up a site in `home`, unless an earlier run has. The site is left stopped.
pub async fn prepare(binary: &Path, home: &Path, members: usize) -> Result<Group, Failure> {
    if let Ok(description) = fs::read(home.join(DESCRIPTION)) {
        return Ok(serde_json::from_slice(&description)?);
    }
    if home.exists() {
        return Err(format!(
            "{} is left from a setup that failed: delete it",
            home.display()
        )
        .into());
    }
    let site = Site::start(binary, home).await?;
    let started = Instant::now();
    let group = populate(&site, members).await?;
    site.catch_up().await?;
    site.stop();
    fs::write(home.join(DESCRIPTION), serde_json::to_vec(&group)?)?;
    say(&format!(
        "set up {members} members in {:.0?}",
        started.elapsed()
    ));
    Ok(group)
}

async fn populate(site: &Site, members: usize) -> Result<Group, Failure> {
    let mut bulk = Bulk::found(site, &template(site).await, members).await?;
    bulk.add_entries(100 + members / 10).await?;
    bulk.add_delegations().await?;
    let mut past = ProposalId(0);
    for some in (0..100 + members / 100)
        .collect::<Vec<_>>()
        .chunks(PROPOSALS_AT_ONCE)
    {
        let payments = some.iter().map(|nth| Ok(vec![bulk.payment(*nth)?]));
        let payments = payments.collect::<Result<_, Failure>>()?;
        past = bulk.propose(payments, PAST_BALLOTS).await?;
    }
    let open = bulk.propose(vec![Vec::new()], members / 5).await?;
    let mut group = Group {
        address: bulk.group.clone(),
        members,
        open: open.0,
        past: past.0,
        meeting: String::new(),
        links: Vec::new(),
    };
    site.catch_up().await?;
    let mut inviter = member::signed_in(site, INVITER).await;
    group.links = invite(site, &mut bulk, &inviter, &group).await?;
    for (nth, link) in group.links.drain(..JOINED).enumerate() {
        member::join(&mut member::visitor(site, FIRST_INVITEE + nth).await, &link).await?;
    }
    mark_paid(&inviter, &group.address).await?;
    group.meeting = discuss(site, &mut inviter, &group).await?;
    default_site::complete(site, &mut bulk, &[open]).await?;
    default_site::await_first_round(site, members).await?;
    Ok(group)
}

/// Creates a small group in the wizard, so that the measured group can copy the rules that a founder gets.
pub async fn template(site: &Site) -> String {
    let answers = [
        ("preset", "consumer-cooperative"),
        ("budget", "100"),
        ("currency", "EUR"),
    ];
    let club = NewClub::new("Template", &HIKERS).with(&answers);
    club.create(&mut member::signed_in(site, 0).await).await
}

/// Invites half as many people as there are members, and returns their links.
async fn invite(
    site: &Site,
    bulk: &mut Bulk,
    inviter: &Browser,
    group: &Group,
) -> Result<Vec<String>, Failure> {
    let count = (group.members / 2).min(MAX_INVITATIONS as usize);
    let people: Vec<_> = (0..count)
        .map(|nth| {
            let email = format!("person{nth}@example.org");
            json!({ "name": data::name(FIRST_INVITEE + nth), "email": email, "standing": "core" })
        })
        .collect();
    let route = |path: &str| format!("/api/v1{}", group.at(path));
    let request = json!({ "people": people });
    let (_, mut list) = inviter.api_post(&route("invitation-lists"), &request).await;
    approve(site, bulk, serde_json::from_value(list["spec"].take())?).await?;
    let request = json!({ "action": "print" });
    let (_, mut draft) = inviter
        .api_post(&route("invitations/1/links"), &request)
        .await;
    let issue: ExecuteMsg = serde_json::from_value(draft["prepared"]["act"].take())?;
    bulk.send(&[issue]).await?;
    site.catch_up().await?;
    let links = draft["links"].as_array().into_iter().flatten();
    let paths = links.filter_map(|invitation| {
        let link = invitation["link"].as_str()?;
        Some(link[link.find("/join/")?..].to_owned())
    });
    Ok(paths.collect())
}

pub async fn approve(site: &Site, bulk: &mut Bulk, batch: BatchSpec) -> Result<(), Failure> {
    let proposal = bulk
        .propose(vec![vec![Action::Invite(batch)]], PAST_BALLOTS)
        .await?;
    bulk.wait_until_executed(proposal).await?;
    site.catch_up().await
}

/// Marks the approved payments as paid, except the newest few.
pub async fn mark_paid(treasurer: &Browser, group: &str) -> Result<(), Failure> {
    let books = format!("/api/v1/groups/{group}/books");
    let (_, status) = treasurer.api_get(&books).await;
    let payments = status["to_pay"]
        .as_array()
        .ok_or_else(|| status.to_string())?;
    for (nth, payment) in payments.iter().rev().enumerate().skip(UNPAID) {
        let made = json!({"id": payment["id"], "reference": format!("TX-{nth}")});
        let (status, answer) = treasurer
            .api_post(&format!("{books}/mark-paid"), &made)
            .await;
        if status != 200 {
            return Err(answer.to_string().into());
        }
    }
    Ok(())
}

/// Adds comments on the open proposal, and a meeting. Returns the meeting's path.
async fn discuss(site: &Site, organiser: &mut Browser, group: &Group) -> Result<String, Failure> {
    let comments = format!(
        "/api/v1{}",
        group.at(&format!("proposals/{}/comments", group.open))
    );
    let mut authors = Vec::new();
    for nth in 1..=4 {
        authors.push(member::signed_in(site, group.members / nth).await);
    }
    for (nth, author) in authors.iter().cycle().take(COMMENTS).enumerate() {
        let (status, answer) = author
            .api_post(&comments, &json!({"text": data::sentence(nth)}))
            .await;
        if status != 200 {
            return Err(answer.to_string().into());
        }
    }
    // A meeting must be in the coming year.
    let tomorrow = std::process::Command::new("date")
        .args(["-u", "-d", "tomorrow", "+%FT19:30"])
        .output()?;
    let when = String::from_utf8(tomorrow.stdout)?;
    let fields = [("title", "General assembly"), ("when", when.trim())];
    organiser
        .open(&group.at("talk"))
        .await
        .send_at("meetings", "meeting", &fields)
        .await;
    let id = between(
        &organiser.shows(200, "General assembly").html,
        "/meetings/",
        "\"",
    );
    Ok(group.at(&format!("meetings/{id}")))
}
