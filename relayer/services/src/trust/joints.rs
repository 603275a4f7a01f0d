//! Tracks the rules, partners and funds of a joint group on another site, and of each federation above it.

use cosmwasm_std::Uint128;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::{Group, Model};
use folkmoot_protocol::links::LinkStatus;
use folkmoot_protocol::links::proxy::limits::MAX_PAGE;
use serde::{Deserialize, Serialize};

use super::env::Env;
use super::funds::{Approval, Funds};
use super::items::Above;
use super::roster::Established;
use super::store::{Kind, Store};
use crate::error::Error;

/// The most groups that are followed on one link.
const MAX_JOINTS: usize = 100;

#[derive(Default, Serialize, Deserialize)]
pub(super) struct Joints {
    /// The number of this site's statements that the funds have taken in.
    statements_read: u64,
    pub all: Vec<Joint>,
    /// The number of [`Relayed`] items, and their size in bytes.
    pub relayed: (u64, usize),
}

#[derive(Default, Serialize, Deserialize)]
pub(super) struct Joint {
    /// Empty for the link's own joint group. A federation has the path of an entry in its books.
    pub path: Vec<String>,
    /// The address of the copy in which the treasurer first entered money. Its approvals are for that copy only.
    pub copy: Option<String>,
    /// `None` before its first roster.
    pub established: Option<Established>,
    pub funds: Funds,
}

/// An approval as it is stored.
#[derive(Serialize, Deserialize)]
pub(super) struct Approved {
    /// The address of the paying group's copy.
    pub payer: String,
    pub path: Vec<String>,
    pub approval: Approval,
    /// For a handover, the federations' money that goes with it.
    pub held: Uint128,
}

/// An item that this site passes on to the partners of its own joint group.
#[derive(Serialize, Deserialize)]
pub(super) struct Relayed {
    /// When it arrived, in Unix seconds.
    pub at: u64,
    pub above: Above,
}

/// Returns the copies of the link's joint group and of each federation on a path.
fn copies<'m>(chain: &'m Model, proxy: &str, path: &[String]) -> Option<Vec<&'m Group>> {
    let mut all = vec![chain.group(proxy)?];
    for address in path {
        let here = all.last()?.remote()?.addresses.get(address)?;
        all.push(chain.group(here)?);
    }
    Some(all)
}

/// Returns the copy at the end of a path, if this site's pages say that its group holds that copy's money.
pub(super) fn held_copy<'m>(
    chain: &'m Model,
    link: &LinkStatus,
    path: &[String],
) -> Option<&'m Group> {
    let own = link.own();
    let copies = copies(chain, &own.proxy, path)?;
    let mut holder = own.group.as_str();
    for copy in &copies {
        if copy.joint_books()?.account_holder != holder {
            return None;
        }
        holder = copy.address();
    }
    copies.last().copied()
}

impl Joints {
    pub async fn load(store: Store<'_>) -> Result<Self, Error> {
        Ok(store.last(Kind::Joints, "").await?.unwrap_or_default())
    }

    pub fn established(&self, path: &[String]) -> Option<&Established> {
        let joint = self.all.iter().find(|joint| joint.path == path)?;
        joint.established.as_ref()
    }

    /// Returns what is established about a copy, on each path that leads to it.
    pub fn established_for(&self, chain: &Model, proxy: &str, copy: &Group) -> Vec<&Established> {
        let leads_there = |joint: &&Joint| {
            let found = copies(chain, proxy, &joint.path).and_then(|mut all| all.pop());
            found.is_some_and(|found| found.address() == copy.address())
        };
        let joints = self.all.iter().filter(leads_there);
        joints
            .filter_map(|joint| joint.established.as_ref())
            .collect()
    }

    /// Adds the group if it is new. Returns `None` if there are too many.
    pub fn at(&mut self, path: &[String]) -> Option<&mut Joint> {
        if self.all.len() < MAX_JOINTS && self.all.iter().all(|joint| joint.path != path) {
            self.all.push(Joint {
                path: path.to_vec(),
                ..Joint::default()
            });
        }
        self.all.iter_mut().find(|joint| joint.path == path)
    }

    /// Takes in the treasurer's new entries. Returns whether the result is worth storing.
    ///
    /// Call this before the copies change. An entry is money in this group's bank account only if the treasurer made it
    /// as the account holder, and the other site could name this group as the holder afterwards.
    pub async fn read_entries(&mut self, env: Env<'_>, link: &LinkStatus) -> Result<bool, Error> {
        let proxy = &link.own().proxy;
        if env
            .chain
            .group(proxy)
            .and_then(Group::joint_books)
            .is_none()
        {
            return Ok(false);
        }
        let store = Store { db: env.db, proxy };
        let start = self.statements_read;
        let mut has_entries = false;
        loop {
            let page = env.statements(proxy, self.statements_read).await?;
            if page.is_empty() {
                return Ok(has_entries || self.statements_read - start >= u64::from(MAX_PAGE));
            }
            for sent in page {
                self.statements_read = sent.number;
                let Ok(Some(ExecuteMsg::PartnerEntry { path, step, entry })) = sent.message()
                else {
                    continue;
                };
                let was_approved: Option<bool> = store.last(Kind::Return, &entry.reference).await?;
                let Some(joint) = self.at(&path) else {
                    continue;
                };
                let held = held_copy(env.chain, link, &path).map(Group::address);
                if joint.copy.is_none() {
                    joint.copy = held.map(str::to_owned);
                }
                joint.funds.is_holder = held.is_some() && held == joint.copy.as_deref();
                if entry.reversal || was_approved != Some(false) {
                    joint.funds.note(step, entry);
                }
                has_entries = true;
            }
        }
    }
}
