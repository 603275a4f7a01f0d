//! What a teller's device remembers, so that a host can't change its story unnoticed.

use cosmwasm_std::HexBinary;
use folkmoot_api::limits::MIN_SECRET_BALLOTS;
use folkmoot_api::msg::WalletSignature;
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::ceremony::CeremonyRecord;
use crate::error::{BoothError, Result};
use crate::member::{self, Member};
use crate::record::Record;
use crate::warning::{Warning, add_seat};

/// The ceremonies, sums and members' keys that a teller has accepted, in any number of groups.
///
/// It holds no secrets or names, but the host must not be able to change it.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[derive(Default)]
pub struct Memory {
    fingerprints: Vec<Pinned>,
    groups: Vec<KnownGroup>,
}

#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
struct Pinned {
    ceremony: HexBinary,
    /// The vote whose sum was opened, or `None` for the ceremony itself. The question's ID wouldn't do, because a host
    /// can hand out several questions for one proposal.
    proposal: Option<ProposalId>,
    fingerprint: String,
}

#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
struct KnownGroup {
    group: String,
    /// In seat order.
    members: Vec<Member>,
}

impl Memory {
    /// Refuses a ceremony whose commitments have changed. A fingerprint that is new to this device must be compared.
    pub(crate) fn pin_ceremony(&mut self, ceremony: &CeremonyRecord) -> Result<Option<Warning>> {
        let Some(now) = ceremony.fingerprint() else {
            return Ok(None);
        };
        match self.pin(ceremony, None, &now) {
            None => Ok(Some(Warning::CompareFingerprint { fingerprint: now })),
            Some(before) if before == now => Ok(None),
            Some(before) => Err(BoothError::CeremonyChanged { before, now }),
        }
    }

    /// Refuses a second sum for one vote, because the difference between two sums can be a single ballot.
    pub(crate) fn pin_sum(
        &mut self,
        ceremony: &CeremonyRecord,
        proposal: ProposalId,
        now: &str,
    ) -> Result<()> {
        match self.pin(ceremony, Some(proposal), now) {
            Some(before) if before != now => Err(BoothError::OtherSum {
                before,
                now: now.into(),
            }),
            _ => Ok(()),
        }
    }

    /// Returns the stored fingerprint, or stores this one if there is none.
    fn pin(
        &mut self,
        ceremony: &CeremonyRecord,
        proposal: Option<ProposalId>,
        fingerprint: &str,
    ) -> Option<String> {
        let ceremony = HexBinary::from(ceremony.id());
        let is_same = |pinned: &&Pinned| pinned.ceremony == ceremony && pinned.proposal == proposal;
        if let Some(pinned) = self.fingerprints.iter().find(is_same) {
            return Some(pinned.fingerprint.clone());
        }
        self.fingerprints.push(Pinned {
            ceremony,
            proposal,
            fingerprint: fingerprint.into(),
        });
        None
    }

    /// Trusts the first list of a group's members, and ignores later ones.
    pub(crate) fn add_group(&mut self, group: &str, members: &[Member]) -> Option<Warning> {
        if self.groups.iter().any(|known| known.group == group) {
            return None;
        }
        let mut known = KnownGroup {
            group: group.into(),
            members: Vec::new(),
        };
        for member in members {
            known.set(member);
        }
        let members = u32::try_from(known.members.len()).unwrap_or(u32::MAX);
        self.groups.push(known);
        Some(Warning::FirstUse { members })
    }

    /// Compares the ballots' signers with the keys seen before. A key is never learnt without a warning.
    pub(crate) fn review_signers(&mut self, record: &Record) -> Vec<Warning> {
        let mut warnings = Vec::from_iter(self.add_group(&record.group, &record.electorate));
        if let Some(known) = self
            .groups
            .iter_mut()
            .find(|known| known.group == record.group)
        {
            known.review(record, &mut warnings);
        }
        warnings
    }
}

impl KnownGroup {
    fn review(&mut self, record: &Record, warnings: &mut Vec<Warning>) {
        let (mut known, mut changed, mut new) = (Vec::new(), Vec::new(), Vec::new());
        for (seat, signatures) in signers(record) {
            let seats = match member::find(&self.members, seat) {
                Some(member) if member.authorises(signatures) => &mut known,
                Some(_) => &mut changed,
                None => &mut new,
            };
            add_seat(seats, seat);
        }
        for member in changed
            .iter()
            .chain(&new)
            .filter_map(|seat| member::find(&record.electorate, *seat))
        {
            self.set(member);
        }
        if !new.is_empty() {
            warnings.push(Warning::NewVoters { seats: new });
        }
        if !changed.is_empty() {
            warnings.push(Warning::ChangedWallets { seats: changed });
        }
        // Delegations are unsigned, so a delegate counts once however many ballots they cast.
        if let Ok(known @ ..MIN_SECRET_BALLOTS) = u32::try_from(known.len()) {
            warnings.push(Warning::FewKnownVoters { known });
        }
    }

    fn set(&mut self, member: &Member) {
        let member = Member {
            name: String::new(),
            ..member.clone()
        };
        match self
            .members
            .binary_search_by_key(&member.seat, |known| known.seat)
        {
            Ok(index) => self.members[index] = member,
            Err(index) => self.members.insert(index, member),
        }
    }
}

fn signers(record: &Record) -> impl Iterator<Item = (SeatId, &[WalletSignature])> {
    let ballots = record.ballots.iter();
    ballots.filter_map(|ballot| {
        Some((
            ballot.cast_by,
            ballot.evidence.as_ref()?.signatures.as_slice(),
        ))
    })
}
