//! What the model knows about groups on other sites. Everything here is internal.

use std::collections::BTreeMap;
use std::sync::Arc;

use cosmwasm_std::HexBinary;
use folkmoot_api::msg::{ContentView, ExecuteMsg, LinkSide};
use folkmoot_api::silence::Silence;
use folkmoot_protocol::links::proxy::limits::RESTORE_OFFSET;
use folkmoot_protocol::links::proxy::msg::{Position, Stage};
use folkmoot_protocol::links::proxy::statement::Answer;
use folkmoot_protocol::links::proxy::terms::{Party, Terms, opposite};
use folkmoot_rules::ProposalId;

/// The state of a contract that represents a group on another site towards one group on this chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Proxy {
    pub link_id: HexBinary,
    pub terms: Terms,
    /// The local group's side.
    pub side: LinkSide,
    pub stage: Stage,
    pub position: Position,
    /// The partner's latest reported name.
    pub name: String,
    /// The local group's messages to the partner, oldest first.
    pub requests: Vec<Arc<ProxyRequest>>,
}

impl Proxy {
    /// Returns the proxy's address, by which this chain knows the partner.
    pub fn address(&self) -> &str {
        &self.own().proxy
    }

    pub const fn own(&self) -> &Party {
        self.terms.party(self.side)
    }

    pub const fn partner(&self) -> &Party {
        self.terms.party(opposite(self.side))
    }
}

/// A message from the local group that its proxy has stored as a statement.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProxyRequest {
    /// The statement's number.
    pub number: u64,
    /// When it was stored, in Unix seconds.
    pub at: u64,
    pub message: ExecuteMsg,
    /// `None` until the partner has answered.
    pub answer: Option<Answer>,
}

/// Marks a group as a read-only copy of one on another site, which is that site's word.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Remote {
    /// The proxy through whose link the copy came. It is the copy's own address if the group is the link's partner.
    pub proxy: String,
    /// The local group of that link.
    pub local_group: String,
    /// The URL of the group's own site.
    pub site: String,
    /// The group's address on its own chain.
    pub home_address: String,
    /// The address by which the link's other site knows the group.
    pub partner_address: String,
    /// Whether the group's site has sent anything yet. Until then the copy has only a name.
    pub is_described: bool,
    /// The privacy setting under which this site shows the copy.
    pub privacy: String,
    /// The currency of its books, or empty.
    pub currency: String,
    /// A joint group's partners that have been silent for long enough to tell members.
    pub silent: Vec<Silence>,
    /// When a partner's latest proposal to pay in opened, if its members turned that down.
    pub refused_share_at: Option<u64>,
    /// Whether the group's site, and every site on the way, runs the minimum release for partners or a later one.
    pub has_minimum_release: bool,
    /// A joint group's roles that have a holder. The holders' names stay on its site.
    pub filled_roles: Vec<String>,
    /// This site's address for each group address on the group's own chain.
    pub addresses: BTreeMap<String, String>,
    /// The content that each hash covers, by that hash in hexadecimal. It has the addresses of the group's own chain.
    pub signed: BTreeMap<String, Arc<ContentView>>,
    /// The claims between a joint group's partners, as its site has worked them out.
    pub claims: Vec<super::joint_books::LateClaim>,
    /// The partners' balances, which replace `claims` unless release 0.1.2 or earlier sent the copy.
    pub balances: Option<serde_json::Value>,
}

/// Returns a proposal's number in its own group. A proxy adds an offset for each of its partner's restores.
pub const fn home_number(proposal: ProposalId) -> ProposalId {
    ProposalId(proposal.0 % RESTORE_OFFSET)
}
