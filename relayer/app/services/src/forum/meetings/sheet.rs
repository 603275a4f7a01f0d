//! The record that is kept while a meeting runs. It is one post that changes in place, so frequent saves don't count against a
//! member's daily limit of posts.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use super::room::types::{Invitee, Proxy, RoomResult, Speaker};

/// Its JSON form is stored, and is part of a group's archive. Items are named by their keys, and members by their numbers.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Sheet {
    /// These replace the notes that are stored with the agenda.
    pub notes: BTreeMap<String, String>,
    /// The notes that belong to no item. They replace those of the latest minutes.
    pub closing_notes: Option<String>,
    pub results: BTreeMap<String, RoomResult>,
    pub candidates: BTreeMap<String, Vec<SeatId>>,
    /// The holders whose places are up, for each election in which an editor has chosen them.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub outgoing: BTreeMap<String, Vec<SeatId>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub invitees: Vec<Invitee>,
    pub present: BTreeSet<SeatId>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub speakers: Vec<Speaker>,
    /// Overrides the members' own word that they are present.
    pub absent: BTreeSet<SeatId>,
    pub proxies: Vec<Proxy>,
    /// The delegations on the site when attendance was taken. The chain forgets a delegation once it ends.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub delegations: Vec<Proxy>,
    pub adjourned: BTreeSet<String>,
    /// The results of which nobody is reminded any more.
    pub set_aside: BTreeSet<String>,
}
