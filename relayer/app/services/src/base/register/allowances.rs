//! Publishes the reasons for payments from allowances. The model doesn't have those, so they are read from a node.
//!
//! This matters only for a payment that was signed outside the web app, or before texts were hidden.

use std::collections::{BTreeSet, HashMap};

use folkmoot_api::msg::{AllowanceSpendView, QueryMsg};
use folkmoot_chain::Client;
use folkmoot_journal::{Group, Model};
use folkmoot_protocol::reference::Reference;

use super::cache::Registers;
use super::hidden::{self, Change};
use super::privacy::Privacy;
use crate::base::database::Database;
use crate::base::error::Error;

const PAGE_SIZE: u32 = 100;

/// The number of payments without a proposal, and the register's generation when each group was last read.
#[derive(Default)]
pub struct AllowanceReasons(tokio::sync::Mutex<HashMap<String, (usize, i64)>>);

impl AllowanceReasons {
    /// Queries only the groups that have new payments. A group whose query fails is tried again at the next call.
    pub async fn publish(
        &self,
        db: &Database,
        registers: &Registers,
        chain: &Model,
        node: &Client,
    ) -> Result<(), Error> {
        let mut done = self.0.lock().await;
        for (address, group) in &chain.groups {
            let profile = registers.profile(address);
            let movements = group.history.movements.iter();
            let count = movements
                .filter(|movement| !movement.is_incoming && movement.proposal.is_none())
                .count();
            let progress = (count, profile.generation());
            if profile.privacy != Privacy::Members
                || count == 0
                || done.get(address) == Some(&progress)
            {
                continue;
            }
            if let Some(reasons) = reasons(node, group).await {
                let mut rows =
                    hidden::find(db, &reasons.keys().copied().collect::<Vec<_>>()).await?;
                rows.retain(|row| {
                    let author = row.author();
                    let payer =
                        Reference::from_hex(&row.hash).and_then(|reason| reasons.get(&reason));
                    row.group == *address && (!author.is_known() || payer == Some(&author.seat))
                });
                hidden::change(db, &rows, Change::Publish).await?;
                done.insert(address.clone(), progress);
            }
        }
        Ok(())
    }
}

/// Returns each private reason with the seat that first gave it.
async fn reasons(node: &Client, group: &Group) -> Option<HashMap<Reference, u32>> {
    let about = &group.state.about;
    let charters = about.earlier_charters.iter().chain([&about.charter]);
    let roles = charters.flat_map(|version| &version.charter.roles);
    let roles: BTreeSet<&String> = roles
        .filter(|role| role.allowance.is_some())
        .map(|role| &role.name)
        .collect();
    let mut reasons = HashMap::new();
    for role in roles {
        let mut start_after = None;
        loop {
            let query = QueryMsg::AllowanceSpends {
                role: role.clone(),
                start_after,
                limit: Some(PAGE_SIZE),
            };
            let page: Vec<AllowanceSpendView> = node.smart(group.address(), &query).await.ok()?;
            for payment in &page {
                if let Some(reason) = Reference::parse(&payment.reason) {
                    reasons.entry(reason).or_insert(payment.seat.0);
                }
            }
            if page.len() < PAGE_SIZE as usize {
                break;
            }
            start_after = page.last().map(|payment| payment.number);
        }
    }
    Some(reasons)
}
