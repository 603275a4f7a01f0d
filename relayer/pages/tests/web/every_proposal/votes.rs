//! Has every member vote yes, and lets time pass until every proposal has ended.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use folkmoot_group::msg::{Origin, ProposalView};
use folkmoot_rules::Status;
use harness::keys::{key_of, sign_text};
use harness::venture::Venture;
use serde_json::{Value, json};

use crate::DAY;

/// Enough for a notice period, votes on three levels, a review and a delay.
const MAX_STEPS: u32 = 24;

#[derive(Default)]
pub(super) struct Voters {
    /// The members who vote in each group. A group of groups has none.
    members: BTreeMap<String, Vec<&'static str>>,
    /// The number of each group's last proposal that has been dealt with.
    handled: BTreeMap<String, u64>,
}

fn is_own(view: &ProposalView) -> bool {
    matches!(view.origin, Origin::Own { .. })
}

fn has_ended(view: &ProposalView) -> bool {
    view.status.is_final() || view.status == Status::ExecutionFailed
}

/// Returns when a proposal's notice period ends, in Unix seconds, or 0 if it has none.
async fn opens_at(site: &Venture, group: &str, view: &ProposalView) -> u64 {
    let query = json!({ "formalities": { "proposal": view.proposal } });
    let formalities: Value = site.club.world.client.smart(group, &query).await.unwrap();
    formalities["opens_at"].as_u64().unwrap_or_default()
}

impl Voters {
    pub(super) async fn add(&mut self, site: &Venture, group: &str, members: &[&'static str]) {
        self.members.insert(group.to_owned(), members.to_vec());
        self.handled
            .insert(group.to_owned(), site.view(group).await.proposals);
    }

    pub(super) fn of(&self, group: &str) -> Vec<&'static str> {
        self.members[group].clone()
    }

    pub(super) fn group_of(&self, member: &'static str) -> String {
        let mut groups = self.members.iter();
        let found = groups.find(|(_, members)| members.contains(&member));
        found.unwrap().0.clone()
    }

    /// Returns the new proposals, except for groups' votes on others' proposals.
    pub(super) async fn pass_all(&mut self, site: &Venture) -> Vec<ProposalView> {
        let mut voted = BTreeSet::new();
        let mut proposals = Vec::new();
        for _ in 0..MAX_STEPS {
            // The relayer collects ballots for a while before it sends them.
            site.club.waits(Duration::from_secs(60)).await;
            site.club.relay.settle().await.unwrap();
            proposals = self.new_proposals(site).await;
            if (proposals.iter()).all(|(_, view)| !is_own(view) || has_ended(view)) {
                break;
            }
            let now = site.club.world.now().await;
            let mut next = u64::MAX;
            for (group, view) in &proposals {
                let key = (group.clone(), view.proposal);
                let needs_votes = view.status == Status::Open
                    && !self.members[group].is_empty()
                    && !voted.contains(&key);
                next = next.min(match view.status {
                    _ if needs_votes => {
                        let opens_at = opens_at(site, group, view).await;
                        if opens_at <= now {
                            self.vote(site, group, view).await;
                            voted.insert(key);
                        }
                        opens_at
                    }
                    _ if has_ended(view) || !is_own(view) => u64::MAX,
                    Status::Open => view.deadline,
                    Status::Delayed { until } | Status::Referred { until } => until,
                    _ => now + DAY,
                });
            }
            site.club
                .world
                .advance(next.saturating_sub(now).max(1))
                .await;
        }
        for (group, view) in &proposals {
            self.handled.insert(group.clone(), view.proposal.0);
        }
        site.wait(1).await;
        let views = proposals.into_iter().map(|(_, view)| view);
        views.filter(is_own).collect()
    }

    async fn new_proposals(&self, site: &Venture) -> Vec<(String, ProposalView)> {
        let mut all = Vec::new();
        for (group, handled) in &self.handled {
            let query = json!({ "proposals": { "start_after": handled } });
            let client = &site.club.world.client;
            let views: Vec<ProposalView> = client.smart(group, &query).await.unwrap();
            all.extend(views.into_iter().map(|view| (group.clone(), view)));
        }
        all
    }

    /// A refused ballot is no fault in itself, because the vote may have ended early.
    async fn vote(&self, site: &Venture, group: &str, view: &ProposalView) {
        let world = &site.club.world;
        for name in &self.members[group] {
            let wallet = key_of(name);
            let wanted = json!({ "wallet": wallet, "choice": "yes" });
            let (_, form) = world
                .ballot_form(&site.club.relay, group, view.proposal, &wanted)
                .await;
            let Some(text) = form["text"].as_str() else {
                continue;
            };
            let body = json!({
                "choice": "yes",
                "revision": form["revision"],
                "expires": form["expires"],
                "wallet": wallet,
                "signature": sign_text(name, text, &site.url()),
            });
            world
                .submit(&site.club.relay, group, view.proposal, &body)
                .await;
        }
    }
}
