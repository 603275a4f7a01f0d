//! Checks the decisions of a joint group on another site, and approves the money that they pay.

use folkmoot_api::action::Action;
use folkmoot_api::books::is_booked;
use folkmoot_api::msg::{ExecuteMsg, Origin, Verdict};
use folkmoot_protocol::links::LinkStatus;
use folkmoot_protocol::links::proxy::limits::RESTORE_OFFSET;
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::{ProposalId, Status};
use serde::{Deserialize, Serialize};

use super::env::{Env, unavailable};
use super::funds::{Approval, Cause, Funds};
use super::items::{Decision, Item, Roster};
use super::recount::{self, OwnVote};
use super::roster::Established;
use super::store::{Changes, Kind, Store};
use crate::error::Error;

/// A decision is looked for under its numbers since this many of the partner's restores.
const RESTORES_SEARCHED: usize = 8;

#[derive(Serialize, Deserialize)]
struct Joint {
    established: Established,
    funds: Funds,
    /// The number of this site's statements that `funds` has taken in.
    statements_read: u64,
}

/// A decision that the joint group's site reports as executed, and that this site couldn't confirm.
#[derive(Serialize, Deserialize)]
pub(super) struct Unconfirmed {
    pub proposal: ProposalId,
    /// In English, for the host.
    pub reason: String,
}

struct Checker<'a> {
    env: Env<'a>,
    link: &'a LinkStatus,
    store: Store<'a>,
    joint: Joint,
    changes: &'a mut Changes,
}

/// Ignores everything before the first roster.
pub(super) async fn accept(
    env: Env<'_>,
    link: &LinkStatus,
    items: Vec<Item>,
    changes: &mut Changes,
) -> Result<(), Error> {
    let store = Store {
        db: env.db,
        proxy: &link.own().proxy,
    };
    let stored = store.last(Kind::Joint, "").await?;
    let joint = stored.or_else(|| match items.first()? {
        Item::JointRoster(roster) => Some(Joint::first(link, roster)),
        _ => None,
    });
    let Some(joint) = joint else {
        return Ok(());
    };
    let mut checker = Checker {
        env,
        link,
        store,
        joint,
        changes,
    };
    checker.read_own_entries().await?;
    for item in items {
        checker.handle(item).await?;
    }
    checker.changes.put(Kind::Joint, "", &checker.joint)
}

impl Joint {
    fn first(link: &LinkStatus, roster: &Roster) -> Self {
        let own = &link.partner().proxy;
        let mut funds = Funds::default();
        funds.update(own, roster);
        Self {
            established: Established::first(own, roster),
            funds,
            statements_read: 0,
        }
    }
}

impl Checker<'_> {
    async fn read_own_entries(&mut self) -> Result<(), Error> {
        loop {
            let after = self.joint.statements_read;
            let page = self.env.statements(self.store.proxy, after).await?;
            if page.is_empty() {
                return self.release();
            }
            for sent in page {
                self.joint.statements_read = sent.number;
                if let Ok(Some(ExecuteMsg::PartnerEntry { path, step, entry })) = sent.message()
                    && path.is_empty()
                {
                    self.joint.funds.note(step, entry);
                }
            }
        }
    }

    /// Whether this site's group has decided to leave. An ended link doesn't prove that: the other host can end it.
    async fn has_decided_to_leave(&self) -> Result<bool, Error> {
        let own = self.link.own();
        let leave = Action::Leave {
            group: own.proxy.clone(),
        };
        let Some(group) = self.env.chain.group(&own.group) else {
            return Ok(false);
        };
        let proposals: Vec<ProposalId> = group
            .proposals()
            .filter(|proposal| proposal.content.actions.contains(&leave))
            .map(|proposal| proposal.view.proposal)
            .collect();
        let reader = GroupReader::new(self.env.client, &own.group);
        for proposal in proposals {
            let view = reader.proposal(proposal).await.map_err(unavailable)?;
            if view.status == Status::Executed {
                return Ok(true);
            }
        }
        Ok(false)
    }

    async fn handle(&mut self, item: Item) -> Result<(), Error> {
        if matches!(item, Item::JointRefund(_) | Item::JointHandover(_))
            && self.has_decided_to_leave().await?
        {
            self.joint.established.has_own_left = true;
        }
        let Joint {
            established, funds, ..
        } = &mut self.joint;
        let approval = match item {
            Item::JointRoster(roster) => {
                established.update(&roster, self.env.chain.now.at);
                funds.update(&established.own, &roster);
                None
            }
            Item::JointDecision(decision) => return self.decide(&decision).await,
            Item::JointRefund(refund) => funds.refund(established, &refund),
            Item::JointHandover(handover) => funds.hand_over(established, &handover),
            Item::VoteRecord(_) => None,
        };
        approval.map_or(Ok(()), |approval| self.approve(&approval))
    }

    async fn decide(&mut self, decision: &Decision) -> Result<(), Error> {
        let now = self.env.chain.now.at;
        let proposal = decision.proposal;
        let own = self.own_votes(proposal).await?;
        let id = match recount::confirm(&self.joint.established, decision, &own, now) {
            Ok(confirmed) => confirmed.id,
            Err(reason) => {
                let proxy = self.store.proxy;
                tracing::warn!(proxy, %proposal, reason, "a joint decision can't be confirmed");
                let unconfirmed = Unconfirmed { proposal, reason };
                return self
                    .changes
                    .put(Kind::Unconfirmed, &proposal.to_string(), &unconfirmed);
            }
        };
        let stored: Option<bool> = self.store.last(Kind::Decision, &id).await?;
        if stored.is_some() || self.changes.has(Kind::Decision, &id) {
            return Ok(());
        }
        self.changes.put(Kind::Decision, &id, &true)?;
        let mut payments = 0;
        for action in &decision.content.actions {
            self.joint.established.apply(action, now);
            let (Action::Spend { to: payee, .. }
            | Action::Contribute { group: payee, .. }
            | Action::PayShare { group: payee, .. }) = action
            else {
                continue;
            };
            for coin in action.coins().iter().filter(|coin| is_booked(coin)) {
                payments += 1;
                self.joint.funds.request(Approval {
                    id: format!("{id}-{payments}"),
                    cause: Cause::Decision(proposal),
                    payee: payee.clone(),
                    amount: coin.amount.try_into().unwrap_or_default(),
                    denom: coin.denom.clone(),
                });
            }
        }
        self.release()
    }

    async fn own_votes(&self, proposal: ProposalId) -> Result<Vec<OwnVote>, Error> {
        let own = self.link.own();
        let reader = GroupReader::new(self.env.client, &own.group);
        let restores = (0..=u64::from(self.link.position.partner_restores)).rev();
        let mut votes = Vec::new();
        for restore in restores.take(RESTORES_SEARCHED) {
            let number = ProposalId(proposal.0.saturating_add(restore * RESTORE_OFFSET));
            let mirror = reader.mirror_of(&own.proxy, number).await;
            if let Some(mirror) = mirror.map_err(unavailable)?
                && let Origin::Mirror {
                    deadline, fallback, ..
                } = mirror.origin
            {
                let counted = mirror
                    .roll_up
                    .filter(|vote| vote.verdict == Verdict::Counted);
                votes.push(OwnVote {
                    content_hash: mirror.content_hash,
                    deadline,
                    is_fallback: fallback,
                    opened_at: mirror.opened_at,
                    ballot: counted.map(|vote| vote.ballot),
                });
            }
        }
        Ok(votes)
    }

    fn release(&mut self) -> Result<(), Error> {
        let released = self.joint.funds.release();
        released
            .iter()
            .try_for_each(|payment| self.approve(payment))
    }

    fn approve(&mut self, approval: &Approval) -> Result<(), Error> {
        self.changes.put(Kind::Approval, &approval.id, approval)
    }
}
