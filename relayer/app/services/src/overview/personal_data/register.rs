//! The member register: each current and former member, with their email address.

use folkmoot_api::msg::Standing;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::permissions::Operation;
use crate::base::register::members::{Entry, MemberList};

/// The columns of the downloaded table.
pub const COLUMNS: [&str; 6] = ["number", "name", "email", "standing", "joined", "left"];

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct RegisterEntry {
    /// The member's seat, or a number above 4,000,000,000 until they sign in.
    pub number: u32,
    pub name: String,
    /// Empty if the list has none, and once it has been erased.
    pub email: String,
    pub standing: Standing,
    /// In Unix seconds.
    pub joined_at: u64,
    /// When the member joined the organisation, if that was recorded, such as `2019-05-01`. It gives no right to vote.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub member_since: Option<String>,
    /// In Unix seconds.
    pub left_at: Option<u64>,
}

pub async fn all(cx: Context<'_>, group: &Group) -> Result<Vec<RegisterEntry>, Error> {
    cx.require(group, Operation::DownloadRegister)?;
    let list = MemberList::load(cx.db, cx.registers, cx.chain, group).await?;
    Ok(entries(&list, 0).collect())
}

pub async fn page(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<RegisterEntry>, Error> {
    cx.require(group, Operation::DownloadRegister)?;
    let request = PageRequest::<u32>::new(query)?;
    let first = request.after.map_or(0, |last| last.saturating_add(1));
    let list = MemberList::load(cx.db, cx.registers, cx.chain, group).await?;
    Ok(request.take(entries(&list, first), |entry| entry.number))
}

fn entries(list: &MemberList<'_>, first: u32) -> impl Iterator<Item = RegisterEntry> {
    let members = list
        .starting_at(SeatId(first))
        .filter(Entry::has_been_member);
    members.map(|entry| RegisterEntry {
        number: entry.account.0,
        name: entry.name.to_owned(),
        email: entry.email.to_owned(),
        standing: entry.standing,
        joined_at: entry.since,
        member_since: entry.member_since.map(str::to_owned),
        left_at: entry.left_at,
    })
}
