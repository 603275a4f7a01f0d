//! What a link keeps in memory. All of it can be learned again from the chain, the database and the partner.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_protocol::links::{Backlog, Checkpoint, LinkFault, Position, Stage, SyncMessage};
use folkmoot_rules::ProposalId;
use folkmoot_store::LinkRecord;

use super::allowance::DailyAllowance;
use crate::status::Rollback;

/// The partner's 200 requests and its 200 answers, with room for reading them again after a restore. The proxy refuses
/// excess requests, but each refusal costs a fee.
const STATEMENTS_A_DAY: u64 = 720;
/// Everything that a link can store fits, because all of it comes again after a restore or an upgrade.
const ATTACHMENT_BYTES_A_DAY: u64 = 1_200_000_000;
/// The seconds for which a statement that couldn't be read is reported.
const UNKNOWN_STATEMENT_SHOWN: u64 = 28 * 86_400;
/// A change in the number of members is a new profile, and each counts towards the partner's quota of 200 requests.
const PROFILES_A_DAY: u64 = 60;
/// The seconds for which a waiting request shows that the partner reaches this site.
const POLL_LASTS: u64 = 120;
/// The seconds after which a link that the groups never agreed on is given up.
const AGREEMENT_WAIT: u64 = 60 * 86_400;

pub(super) struct State {
    pub record: LinkRecord,
    pub stage: Stage,
    pub position: Position,
    pub partner_accounts: Vec<String>,
    /// Whether the proxy may have changed since those three were read.
    pub is_stale: bool,
    /// The sets of accounts that the partner has lately replaced. `None` until they have been read.
    pub retired_accounts: Option<Vec<Vec<String>>>,
    /// The height of the link's own latest transaction, after which they were read.
    pub written_at: u64,
    /// The number and time of the oldest statement that the partner lacks.
    pub oldest_waiting: Option<(u64, u64)>,
    /// The partner's latest message, without its statements, probes and attachments.
    pub partner: Option<SyncMessage>,
    pub reply: Reply,
    pub skew: Option<i64>,
    /// The sequence of this site's latest request.
    pub sequence: u64,
    /// Whether this site's latest request succeeded.
    pub reaches_partner: bool,
    /// When the partner last sent a request to be held, while this site couldn't reach it.
    pub polled_at: Option<u64>,
    /// Whether the latest page of attachments left the cursor where it was.
    pub has_unstored_page: bool,
    pub backlog: Backlog,
    pub faults: Faults,
    pub statements: DailyAllowance,
    pub attachment_bytes: DailyAllowance,
}

/// What this site has to say about the partner's statements.
#[derive(Clone, Default)]
pub(super) struct Reply {
    pub held: Option<Checkpoint>,
    pub missing: Option<Checkpoint>,
    pub refusal: Option<String>,
}

#[derive(Default)]
pub(super) struct Faults {
    pub has_two_histories: bool,
    /// The accounts that must sign a waiting statement, if this site has too few of their keys.
    pub missing_keys: Option<Vec<String>>,
    pub upkeep: Option<String>,
    pub delivery: Option<String>,
    pub sending_attachments: Option<String>,
    pub storing_attachments: Option<String>,
    pub call: Option<LinkFault>,
}

impl State {
    pub(super) fn new(record: LinkRecord) -> Self {
        Self {
            record,
            stage: Stage::Created,
            position: Position::default(),
            partner_accounts: Vec::new(),
            is_stale: true,
            retired_accounts: None,
            written_at: 0,
            oldest_waiting: None,
            partner: None,
            reply: Reply::default(),
            skew: None,
            sequence: 0,
            reaches_partner: false,
            polled_at: None,
            has_unstored_page: false,
            backlog: Backlog::default(),
            faults: Faults::default(),
            statements: DailyAllowance::new(STATEMENTS_A_DAY),
            attachment_bytes: DailyAllowance::new(ATTACHMENT_BYTES_A_DAY),
        }
    }

    pub(super) const fn waiting(&self) -> u64 {
        (self.position.sent.number).saturating_sub(self.record.delivered)
    }

    /// False for a link that has ended or was given up. It still carries what is left, but is checked less often.
    pub(super) const fn is_active(&self, now: u64) -> bool {
        match self.stage {
            Stage::Linked => true,
            Stage::Ended => false,
            Stage::Created | Stage::Offered => {
                now < self.record.served_since.saturating_add(AGREEMENT_WAIT)
            }
        }
    }

    /// Whether the link is new and the partner has never been heard from, so that its end may not exist yet.
    pub(super) const fn is_pairing(&self, now: u64) -> bool {
        let is_new = matches!(self.stage, Stage::Created | Stage::Offered) && self.is_active(now);
        is_new && self.record.last_heard.is_none()
    }

    pub(super) fn unknown_statement_at(&self, now: u64) -> Option<u64> {
        let latest = self.record.unknown_statement_at;
        latest.filter(|at| now < at.saturating_add(UNKNOWN_STATEMENT_SHOWN))
    }

    pub(super) fn partner_backlog(&self) -> Backlog {
        let latest = self.partner.as_ref();
        latest.map(|message| message.backlog).unwrap_or_default()
    }

    /// Returns the fault that the host should look at first.
    pub(super) fn fault(&self, now: u64) -> Option<LinkFault> {
        // Nobody can do anything about a pairing that was given up.
        if self.stage == Stage::Created && !self.is_active(now) {
            return None;
        }
        let faults = &self.faults;
        if faults.has_two_histories {
            return Some(LinkFault::OwnConflict);
        }
        if self.position.halted {
            return Some(LinkFault::PartnerConflict);
        }
        if let Some(accounts) = faults.missing_keys.clone() {
            return Some(LinkFault::NoKey { accounts });
        }
        let local = [
            &faults.upkeep,
            &faults.delivery,
            &faults.sending_attachments,
            &faults.storing_attachments,
        ];
        if let Some(reason) = local.into_iter().find_map(Clone::clone) {
            return Some(LinkFault::Local { reason });
        }
        let is_polled = self
            .polled_at
            .is_some_and(|at| now < at.saturating_add(POLL_LASTS));
        if faults.call.is_some() && !is_polled {
            return faults.call.clone();
        }
        let reason = self.partner.as_ref()?.refusal.clone()?;
        (self.waiting() > 0).then_some(LinkFault::Refused { reason })
    }
}

/// What the upkeep has done already. It is forgotten when the chain is rolled back.
pub(super) struct UpkeepMemory {
    pub rollback: Option<Rollback>,
    /// The height at which the upkeep last found everything done.
    pub done_at: u64,
    /// This site's statements up to this number have been signed, and searched for notices.
    pub read_through: u64,
    /// The decisions that may still wait for the oversight group, each with the time of its first notice.
    pub notices: BTreeMap<ProposalId, u64>,
    /// The reviews that were cleared, or the rejected proposals that were examined.
    pub reported: BTreeSet<ProposalId>,
    pub profiles: DailyAllowance,
    /// Whether the statements that an earlier release refused as unknown have been tried again.
    pub has_reread: bool,
}

impl UpkeepMemory {
    pub(super) const fn new(rollback: Option<Rollback>) -> Self {
        Self {
            rollback,
            done_at: 0,
            read_through: 0,
            notices: BTreeMap::new(),
            reported: BTreeSet::new(),
            has_reread: false,
            profiles: DailyAllowance::new(PROFILES_A_DAY),
        }
    }
}
