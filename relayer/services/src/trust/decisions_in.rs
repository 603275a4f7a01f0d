//! Checks the decisions of a joint group on another site and of the federations above it, and approves the money that
//! they pay.

use cosmwasm_std::Uint128;
use folkmoot_api::action::Action;
use folkmoot_api::books::is_booked;
use folkmoot_api::msg::{Origin, Verdict};
use folkmoot_protocol::links::LinkStatus;
use folkmoot_protocol::links::proxy::limits::RESTORE_OFFSET;
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::{ProposalId, Status};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::env::{Env, unavailable};
use super::funds::{Approval, Cause};
use super::items::{Above, Decision, Item, Level, Roster, Transfer};
use super::joints::{Approved, Joint, Joints, Relayed, held_copy};
use super::recount::{self, OwnVote};
use super::roster::Established;
use super::store::{Changes, Kind, Store};
use crate::error::Error;
use crate::secret::id_of;
use crate::ventures::agreed::Agreed;

/// A decision is looked for under its numbers since this many of the partner's restores.
const RESTORES_SEARCHED: usize = 8;
/// The most that is kept for passing on, for each link.
const MAX_RELAYED_BYTES: usize = 50_000_000;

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
    joints: Joints,
    changes: &'a mut Changes,
}

/// Ignores everything about a group before its first roster.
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
    let mut joints = Joints::load(store).await?;
    joints.read_entries(env, link).await?;
    let mut checker = Checker {
        env,
        link,
        store,
        joints,
        changes,
    };
    checker.release()?;
    for item in items {
        checker.handle(Above::of(item)).await?;
    }
    checker.changes.put(Kind::Joints, "", &checker.joints)
}

impl Checker<'_> {
    async fn handle(&mut self, above: Above) -> Result<(), Error> {
        let path = above.path();
        match &above.item {
            Item::JointRoster(roster) => self.read_roster(&path, roster).await?,
            Item::JointDecision(decision) => self.decide(&above.levels, &path, decision).await?,
            Item::JointRefund(refund) => self.settle(&path, Cause::Refund, refund).await?,
            Item::JointHandover(all) => self.settle(&path, Cause::Handover, all).await?,
            Item::VoteRecord(_) | Item::JointAbove(_) => return Ok(()),
        }
        self.keep_for_partners(above)
    }

    /// This site's group may be a joint group whose account holder is on yet another site.
    fn keep_for_partners(&mut self, above: Above) -> Result<(), Error> {
        let group = self.env.chain.group(&self.link.own().group);
        let is_joint = group.is_some_and(|group| group.state.seats.of_groups().next().is_some());
        let (count, bytes) = self.joints.relayed;
        let bytes = bytes + json!(above).to_string().len();
        if !is_joint || bytes > MAX_RELAYED_BYTES {
            return Ok(());
        }
        self.joints.relayed = (count + 1, bytes);
        let at = self.env.chain.now.at;
        self.changes
            .put_at(Kind::Relayed, "", count + 1, &Relayed { at, above })
    }

    async fn read_roster(&mut self, path: &[String], roster: &Roster) -> Result<(), Error> {
        let first = match self.joints.established(path) {
            Some(_) => None,
            None => self.first(path, roster).await?,
        };
        let Some(joint) = self.joints.at(path) else {
            return Ok(());
        };
        joint.established = joint.established.take().or(first);
        if let Some(established) = &mut joint.established {
            established.update(roster, self.env.chain.now.at);
        }
        Ok(())
    }

    async fn first(&self, path: &[String], roster: &Roster) -> Result<Option<Established>, Error> {
        if !path.is_empty() {
            let own = roster.receiver.as_ref();
            return Ok(own.map(|own| Established::first(own, roster)));
        }
        let own = &self.link.partner().proxy;
        let agreed = Agreed::of(self.env.db, &self.link.own().group, self.store.proxy).await?;
        Ok(Some(match agreed {
            Some(agreed) => Established::founded(own, &agreed, roster),
            None => Established::first(own, roster),
        }))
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

    async fn settle(
        &mut self,
        path: &[String],
        cause: Cause,
        transfer: &Transfer,
    ) -> Result<(), Error> {
        let has_left = path.is_empty() && self.has_decided_to_leave().await?;
        let Some(Joint {
            established: Some(established),
            funds,
            copy: Some(copy),
            ..
        }) = self.joints.at(path)
        else {
            return Ok(());
        };
        established.has_own_left |= has_left;
        funds.update(established);
        let approval = match cause {
            Cause::Handover => funds.hand_over(established, transfer),
            _ => funds.refund(established, transfer),
        };
        let Some(approval) = approval else {
            return Ok(());
        };
        let payer = copy.clone();
        let mut held = Uint128::zero();
        for higher in &mut self.joints.all {
            if cause == Cause::Handover
                && higher.path.len() > path.len()
                && higher.path.starts_with(path)
            {
                held = held.saturating_add(std::mem::take(&mut higher.funds.balance));
            }
        }
        let path = path.to_vec();
        approve(
            self.changes,
            &Approved {
                payer,
                path,
                approval,
                held,
            },
        )
    }

    async fn decide(
        &mut self,
        levels: &[Level],
        path: &[String],
        decision: &Decision,
    ) -> Result<(), Error> {
        let proposal = decision.proposal;
        let content_hash = decision.content_hash().unwrap_or_default().to_hex();
        let id = id_of(&format!("{} {proposal} {content_hash}", path.join(" ")));
        if self.joints.established(path).is_none() || self.is_used(&id).await? {
            return Ok(());
        }
        // One question to this site's group approves one decision, however often it is amended or asked again.
        let asked = match levels.first() {
            Some(level) => level.mirror.as_ref().map(|mirror| mirror.proposal),
            None => Some(proposal),
        };
        let mut keys = Vec::new();
        let mut own = Vec::new();
        if let Some(asked) = asked {
            keys.push(format!("{asked} {content_hash}"));
            keys.push(format!(
                "{asked} after {}",
                self.link.position.partner_restores
            ));
            own = self.own_votes(asked).await?;
        }
        let mut result = self.confirm(levels, path, decision, own);
        for key in &keys {
            if self.is_used(key).await? {
                result = Err("its votes have already approved another decision".to_owned());
            }
        }
        if let Err(reason) = result {
            let proxy = self.store.proxy;
            tracing::warn!(proxy, %proposal, reason, "a joint decision can't be confirmed");
            let name = id_of(&format!("{} {proposal}", path.join(" ")));
            return self
                .changes
                .put(Kind::Unconfirmed, &name, &Unconfirmed { proposal, reason });
        }
        for key in keys.iter().chain([&id]) {
            self.changes.put(Kind::Decision, key, &true)?;
        }
        self.apply(path, &id, decision);
        self.release()
    }

    async fn is_used(&self, key: &str) -> Result<bool, Error> {
        let stored: Option<bool> = self.store.last(Kind::Decision, key).await?;
        Ok(stored.is_some() || self.changes.has(Kind::Decision, key))
    }

    /// Counts each level from the bottom up. A level's result takes the place of this site's vote in the next.
    fn confirm(
        &self,
        levels: &[Level],
        path: &[String],
        decision: &Decision,
        mut own: Vec<OwnVote>,
    ) -> Result<(), String> {
        let now = self.env.chain.now.at;
        let known = |path: &[String]| {
            let known = self.joints.established(path);
            known.ok_or("a group below it has sent no roster")
        };
        for (place, level) in levels.iter().enumerate() {
            let below = known(&path[..place])?;
            let depth = u8::try_from(levels.len() - place + 1).unwrap_or(u8::MAX);
            let mirror = level.mirror.as_ref();
            let vote = mirror
                .and_then(|mirror| recount::roll_up(below, (mirror, depth), decision, &own, now));
            own = Vec::from_iter(vote);
        }
        recount::confirm(known(path)?, decision, &own, now)
    }

    fn apply(&mut self, path: &[String], id: &str, decision: &Decision) {
        let now = self.env.chain.now.at;
        let is_holder = held_copy(self.env.chain, self.link, path).is_some();
        for (place, action) in decision.content.actions.iter().enumerate() {
            if let Action::Leave { group } = action
                && let Some(higher) = self
                    .joints
                    .at(&[path, std::slice::from_ref(group)].concat())
                && let Some(established) = &mut higher.established
            {
                established.has_own_left = true;
            }
            let Some(Joint {
                established: Some(established),
                funds,
                ..
            }) = self.joints.at(path)
            else {
                return;
            };
            established.apply(action, now);
            let (Action::Spend { to: payee, .. }
            | Action::Contribute { group: payee, .. }
            | Action::PayShare { group: payee, .. }) = action
            else {
                continue;
            };
            funds.is_holder = is_holder;
            for (number, coin) in action.coins().iter().enumerate() {
                if is_booked(coin) {
                    funds.request(Approval {
                        id: format!("{id}-{place}-{number}"),
                        cause: Cause::Decision(decision.proposal),
                        payee: payee.clone(),
                        amount: coin.amount.try_into().unwrap_or_default(),
                        denom: coin.denom.clone(),
                    });
                }
            }
        }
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
                    deadline,
                    depth,
                    fallback,
                    ..
                } = mirror.origin
            {
                // The verdict is the other site's word, so a vote that was cast in time counts despite it.
                let cast = mirror.roll_up;
                let cast =
                    cast.filter(|vote| vote.verdict == Verdict::Counted || vote.at < deadline);
                votes.push(OwnVote {
                    content_hash: mirror.content_hash,
                    deadline: Some(deadline),
                    is_fallback: fallback,
                    depth,
                    opened_at: mirror.opened_at,
                    members: mirror.electorate.seats.into(),
                    ballot: cast.map(|vote| vote.ballot),
                });
            }
        }
        Ok(votes)
    }

    /// Approves the waiting payments that each group's funds now cover.
    fn release(&mut self) -> Result<(), Error> {
        for joint in &mut self.joints.all {
            let Some(payer) = &joint.copy else {
                continue;
            };
            for approval in joint.funds.release() {
                let approved = Approved {
                    payer: payer.clone(),
                    path: joint.path.clone(),
                    approval,
                    held: Uint128::zero(),
                };
                approve(self.changes, &approved)?;
            }
        }
        Ok(())
    }
}

fn approve(changes: &mut Changes, approved: &Approved) -> Result<(), Error> {
    let name = format!("{}-{}", approved.payer, approved.approval.id);
    changes.put(Kind::Approval, &name, approved)
}
