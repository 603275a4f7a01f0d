//! What waits for a member.

use std::collections::BTreeSet;

use folkmoot_api::msg::{Approval, Origin, PendingChange, SeatView};
use folkmoot_rules::{ReviewMode, SeatId, Status};

use crate::model::{Group, Model};
use crate::recoveries::{self, RecoveryNeed};
use crate::state::{Notice, Proposal};

/// Something that a seat can still do something about.
#[derive(Debug, Clone, Copy)]
pub struct Need<'a> {
    /// Where.
    pub group: &'a Group,
    /// The reader's seat. For a recovery, it is the seat that is being recovered.
    pub seat: SeatId,
    /// What.
    pub matter: Matter<'a>,
    /// Until when, unix seconds.
    pub until: u64,
}

impl Need<'_> {
    /// The same as `until`, but `None` for a matter that waits indefinitely, and for one that is already due.
    pub fn deadline(&self, now: u64) -> Option<u64> {
        let is_frozen =
            matches!(self.matter, Matter::Recovery(RecoveryNeed::Own(one)) if one.is_contested());
        (self.until > now && !is_frozen).then_some(self.until)
    }

    /// What it is about, as members wrote it.
    pub fn subject(&self) -> String {
        let seat = self.group.state.seats.get(self.seat);
        let name = seat.map_or("", |seat| seat.name.as_str());
        match self.matter {
            Matter::Vote(one) | Matter::Amend(one) | Matter::Objection(one) => {
                format!("#{} {}", one.view.proposal, one.view.title)
            }
            Matter::Notice(one) => one.view.title.clone(),
            Matter::Nomination(role) => role.to_owned(),
            Matter::Offer(key) | Matter::PayOut(key) => key.to_owned(),
            Matter::Recovery(RecoveryNeed::Own(one)) => one.wallet.key().to_owned(),
            Matter::Approval(one) => one.wallet.key().to_owned(),
            Matter::Recovery(RecoveryNeed::Approve(one)) => {
                format!("{name} ({})", one.wallet.key())
            }
            Matter::Wallet | Matter::RecoveryPlan | Matter::Recovery(_) => name.to_owned(),
        }
    }
}

/// What a need is.
#[derive(Debug, Clone, Copy)]
pub enum Matter<'a> {
    /// It has not voted, nor a delegate for it.
    Vote(&'a Proposal),
    /// Its own proposal is blocked.
    Amend(&'a Proposal),
    /// Its objection is being resolved.
    Objection(&'a Proposal),
    /// Its group may stop another's decision.
    Notice(&'a Notice),
    /// Somebody gets this role unless it objects.
    Nomination(&'a str),
    /// One of its wallets is being dropped.
    Wallet,
    /// The wallet with this key can join the seat.
    Offer(&'a str),
    /// The seat will be paid to this address.
    PayOut(&'a str),
    /// The seat's guardians or recovery code will change.
    RecoveryPlan,
    /// Another wallet may replace all of the seat's wallets.
    Recovery(RecoveryNeed<'a>),
    /// Another member has approved a new wallet for the seat. Enough approvals start a recovery.
    Approval(&'a Approval),
}

impl Matter<'_> {
    /// Its kind in a word.
    pub const fn as_str(&self) -> &'static str {
        match self {
            Self::Vote(_) => "vote",
            Self::Amend(_) => "amend",
            Self::Objection(_) => "objection",
            Self::Notice(_) => "notice",
            Self::Nomination(_) => "nomination",
            Self::Wallet => "wallet",
            Self::Offer(_) => "offer",
            Self::PayOut(_) => "pay-out",
            Self::RecoveryPlan => "recovery-plan",
            Self::Recovery(one) => one.as_str(),
            Self::Approval(_) => "recovery-approval",
        }
    }
}

impl Model {
    /// The seats that a wallet holds or held.
    pub fn seats_of<'a>(&'a self, wallet: &str) -> impl Iterator<Item = (&'a Group, &'a SeatView)> {
        self.groups
            .values()
            .filter_map(move |group| Some((group.as_ref(), group.state.seats.last_of(wallet)?)))
    }

    /// What waits for a wallet in all its groups, nearest deadline first.
    pub fn needs(&self, wallet: &str) -> Vec<Need<'_>> {
        let mut all = Vec::new();
        for (group, seat) in self
            .seats_of(wallet)
            .filter(|(_, seat)| seat.left_at.is_none())
        {
            all.extend(
                matters(group, seat, self.now.at).map(|(matter, until)| Need {
                    group,
                    seat: seat.seat,
                    matter,
                    until,
                }),
            );
        }
        for group in self.groups.values() {
            all.extend(recoveries::tasks(group, wallet, self.now.at));
        }
        all.sort_by_key(|need| need.until);
        all
    }
}

fn matters<'a>(
    group: &'a Group,
    own: &'a SeatView,
    now: u64,
) -> impl Iterator<Item = (Matter<'a>, u64)> {
    let seat = own.seat;
    let proposals = group
        .proposals()
        .filter_map(move |one| match one.view.status {
            _ if one.waits_for(seat) => Some((Matter::Vote(one), one.view.deadline)),
            Status::Resolving { until } if one.view.origin == (Origin::Own { seat }) => {
                Some((Matter::Amend(one), until))
            }
            Status::Resolving { until } if one.has_objection_of(seat) => {
                Some((Matter::Objection(one), until))
            }
            _ => None,
        });
    let notices = group
        .state
        .notices
        .iter()
        .filter(|one| one.is_open() && one.view.mode == ReviewMode::Optimistic);
    let nominations = group.state.about.roles.iter().flat_map(move |role| {
        let open = role
            .nominations
            .iter()
            .filter(move |one| one.until > now && one.objection.is_none() && one.by != seat);
        open.map(|one| (Matter::Nomination(&role.role.name), one.until))
    });
    let of_the_core = notices
        .map(|one| (Matter::Notice(one), one.view.ends.at))
        .chain(nominations);
    proposals
        .chain(of_the_core.filter(|_| own.standing.is_core()))
        .chain(own.dropping.iter().map(|one| (Matter::Wallet, one.from)))
        .chain(key_matters(group, own, now))
}

/// Pending changes to a seat's keys and money. A matter without a deadline, or past it, is due now.
fn key_matters<'a>(group: &'a Group, own: &'a SeatView, now: u64) -> Vec<(Matter<'a>, u64)> {
    let keys = group.state.seats.keys(own.seat);
    let mut all = Vec::new();
    for change in keys.iter().flat_map(|keys| &keys.pending) {
        let matter = match change {
            PendingChange::Offer { wallet, .. } => Matter::Offer(wallet.key()),
            PendingChange::PayOut { address, .. } => Matter::PayOut(address),
            PendingChange::Plan { .. } => Matter::RecoveryPlan,
        };
        all.push((matter, change.until()));
    }
    // Offers from before contract 0.4.0 don't expire, and are only in the seat's own view.
    for key in own.offered.iter().map(|wallet| wallet.key()) {
        let is_listed = |(matter, _): &(Matter<'_>, u64)| matches!(matter, Matter::Offer(listed) if *listed == key);
        if !all.iter().any(is_listed) {
            all.push((Matter::Offer(key), now));
        }
    }
    let mut approved = BTreeSet::new();
    let approvals = (keys.into_iter().flat_map(|keys| &keys.approvals))
        .filter(|one| one.until > now && approved.insert(one.wallet.key()));
    all.extend(approvals.map(|one| (Matter::Approval(one), one.until)));
    let recovery = keys.and_then(|keys| keys.recovery.as_ref());
    all.extend(recovery.map(|one| (Matter::Recovery(RecoveryNeed::Own(one)), one.from.max(now))));
    all
}
