//! A group with those that it has to do with: what names, originals and notices are read from.

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_chain::Client;
use folkmoot_group::action::Action;
use folkmoot_group::limits::MAX_DEPTH;
use folkmoot_journal::{Group, Model, Notice};
use folkmoot_rules::ProposalId;
use folkmoot_words::{Change, Words};

use crate::output::{bad, good, indent};
use crate::{CliError, words};

/// Some groups as their contracts have them now.
#[derive(Debug)]
pub struct Surroundings(pub Arc<Model>);

impl Surroundings {
    /// A group and its neighbours; with a proposal, all that it mirrors and the vetoes of it.
    pub async fn read(
        client: &Client,
        address: &str,
        proposal: Option<ProposalId>,
    ) -> Result<Self, CliError> {
        let mut model = Model::default();
        let own = model
            .read(client, address, proposal.into_iter().collect())
            .await?;
        let mut last = (Arc::clone(&own), proposal);
        for _ in 0..=MAX_DEPTH {
            let Some((above, id)) = last.1.and_then(|id| last.0.proposal(id)?.mirrors()) else {
                break;
            };
            let Ok(above) = model.read(client, above, [id].into()).await else {
                break;
            };
            last = (above, Some(id));
        }
        let about = &own.state.about;
        let linked = about
            .houses
            .iter()
            .chain(&about.reviewed)
            .map(|link| &link.group)
            .chain(about.uplinks.iter().map(|link| &link.group))
            .chain([&about.group.founder]);
        for other in linked {
            // one that can't be read stays without a name
            if model.group(other).is_none()
                && let Ok(house) = model.read(client, other, BTreeSet::new()).await
                && let Some(veto) = proposal.and_then(|id| house.notice(address, id)?.view.veto)
            {
                model.read(client, other, [veto].into()).await?;
            }
        }
        Ok(Self(Arc::new(model)))
    }

    /// Words with the names of a group and its neighbours. No command fails for want of them.
    pub async fn names(client: &Client, group: &str) -> Words {
        let around = Self::read(client, group, None).await;
        around.map_or_else(|_| words::here().clone(), |around| around.words(group))
    }

    /// Words with the names of a group.
    pub fn words(&self, group: &str) -> Words {
        Words {
            names: Some(self.0.clone()),
            ..words::here().within(group)
        }
    }

    /// An action of a group; of a new charter only what changes.
    pub fn action(&self, group: &str, action: &Action) -> String {
        let words = self.words(group);
        let Action::AmendCharter { version, charter } = action else {
            return words::action_in(&words, action);
        };
        let Some(before) = self
            .0
            .group(group)
            .and_then(|group| group.state.about.charter_of(*version))
        else {
            return words::action_in(&words, action);
        };
        let changes =
            words
                .charter_changes(before, charter)
                .into_iter()
                .map(|change| match change {
                    Change::Within(title) => title,
                    Change::Removed(line) => indent(&bad(&format!("- {line}"))),
                    Change::Added(line) => indent(&good(&format!("+ {line}"))),
                });
        let changes = changes
            .reduce(|all, next| format!("{all}\n{next}"))
            .unwrap_or_else(|| "no sentence changes".to_owned());
        format!(
            "replace version {version} of the charter, with these changes:\n{}",
            indent(&changes)
        )
    }

    /// A house's notice with its concerns and its veto.
    pub fn notice(&self, house: &Group, notice: &Notice) -> String {
        let (words, view, now) = (self.words(house.address()), &notice.view, self.0.now);
        let mut lines = vec![format!(
            "#{} {} of group {}",
            view.proposal,
            words::line(&view.title),
            words.address(&view.group)
        )];
        if notice.is_open() {
            lines.push(format!(
                "  under review until {}",
                words::until(view.ends.at, now.at)
            ));
            let blocks = view.ends.height.0.saturating_sub(now.height.0);
            lines.extend(
                (blocks > 0)
                    .then(|| format!("  and for at least {}", words::count(blocks, "more block"))),
            );
        }
        for concern in &notice.concerns {
            let withdrawn = if concern.withdrawn { ", withdrawn" } else { "" };
            lines.push(indent(&format!(
                "concern of seat {}{withdrawn}: {}",
                words.seat(concern.seat),
                words.aside(&concern.text)
            )));
            lines.extend(
                concern
                    .answer
                    .iter()
                    .map(|answer| indent(&indent(&format!("answer: {}", words.aside(answer))))),
            );
        }
        for veto in house.vetoes(&view.group, view.proposal) {
            if let [Action::Veto { ground, .. }] = veto.content.actions[..] {
                lines.push(format!(
                    "  veto by the house's proposal #{}, {}: {}",
                    veto.view.proposal,
                    veto.view.status,
                    words.term("ground", ground.as_str())
                ));
            }
        }
        lines.join("\n")
    }
}
