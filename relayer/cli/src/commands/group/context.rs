//! Loads a group together with related groups, to show names, the originals of mirrors, and review notices.

use std::collections::BTreeSet;

use folkmoot_api::action::Action;
use folkmoot_api::limits::MAX_DEPTH;
use folkmoot_journal::{Group, Model, Notice};
use folkmoot_rules::ProposalId;
use folkmoot_words::Words;

use crate::chain::open_payments;
use crate::chain::reader::Reader;
use crate::names::NameCache;
use crate::output::indent;
use crate::{CliError, display};

/// The current state of a group and its related groups.
#[derive(Debug)]
pub struct GroupContext {
    /// The groups that were read in full.
    pub model: Model,
    /// The names of those groups, and of the groups that they mention.
    pub called: NameCache,
    /// The lines about the open payments of a joint group that the proposal may yet join.
    open_payments: Vec<String>,
}

impl GroupContext {
    /// Reads a group. Given a proposal, it also reads the proposals that it mirrors and the oversight groups' notices
    /// of it.
    pub async fn read(reader: &Reader<'_>, proposal: Option<ProposalId>) -> Result<Self, CliError> {
        let (client, address) = (reader.client(), reader.address());
        let mut model = Model::default();
        let own = model
            .read(client, address, proposal.into_iter().collect())
            .await?;
        let mut last = (own.clone(), proposal);
        for _ in 0..=MAX_DEPTH {
            let Some((above, id)) = last.1.and_then(|id| last.0.proposal(id)?.mirrors()) else {
                break;
            };
            let Ok(above) = model.read(client, above, [id].into()).await else {
                break;
            };
            last = (above, Some(id));
        }
        for link in &own.state.about.houses {
            // If an oversight group can't be read, its notice is left out.
            if let Some(id) = proposal
                && model.group(&link.group).is_none()
                && let Ok(house) = model.read(client, &link.group, BTreeSet::new()).await
                && let Some(veto) = house.notice(address, id).and_then(|one| one.view.veto)
            {
                model.read(client, &link.group, [veto].into()).await?;
            }
        }
        let mut called = NameCache::default();
        model
            .groups
            .values()
            .for_each(|group| called.add_group(group));
        let (about, notices) = (&*own.state.about, &*own.state.notices);
        match proposal.and_then(|id| own.proposal(id)) {
            Some(one) => called.read_groups(reader, &one.view.origin).await,
            None => called.read_groups(reader, &(about, notices)).await,
        }
        let mut open_payments = Vec::new();
        if let Some(original) = last.1.and_then(|id| last.0.proposal(id)) {
            let home = reader.of(last.0.address());
            called.read_actions(&home, &original.content.actions).await;
            if !original.view.status.is_final() {
                open_payments = open_payments::warnings(&home, &original.content.actions).await;
            }
        }
        Ok(Self {
            model,
            called,
            open_payments,
        })
    }

    /// Returns a formatter that knows a group's names.
    pub fn words(&self, group: &str) -> Words {
        self.called.words(group)
    }

    /// Says where the money goes of each seat that these actions would remove or hand to another person, and which
    /// payments are open in a group that they would join.
    pub fn money_warnings(&self, group: &str, actions: &[Action]) -> Vec<String> {
        let Some(read) = self.model.group(group) else {
            return Vec::new();
        };
        let words = self.words(group);
        actions
            .iter()
            .filter_map(|action| read.state.seats.departure(action))
            .map(|one| {
                let warning = words.departure(one.seat, &one.coins, one.address.as_deref());
                format!("Warning: {warning}")
            })
            .chain(self.open_payments.iter().cloned())
            .collect()
    }

    /// Describes an oversight group's notice, with its concerns and vetoes.
    pub fn notice(&self, house: &Group, notice: &Notice) -> String {
        let (words, view, now) = (self.words(house.address()), &notice.view, self.model.now);
        let mut lines = vec![format!(
            "#{} {} of group {}",
            view.proposal,
            display::line(&view.title),
            words.address(&view.group)
        )];
        if notice.is_open() {
            lines.push(format!(
                "  under review until {}",
                display::until(view.ends.at, now.at)
            ));
            let blocks = view.ends.height.0.saturating_sub(now.height.0);
            lines.extend((blocks > 0).then(|| {
                format!(
                    "  and for at least {}",
                    display::count(blocks, "more block")
                )
            }));
        }
        for concern in &notice.concerns {
            let withdrawn = if concern.withdrawn { ", withdrawn" } else { "" };
            lines.push(indent(&format!(
                "concern from member {}{withdrawn}: {}",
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
                    "  veto by the oversight group's proposal #{}, {}: {}",
                    veto.view.proposal,
                    veto.view.status,
                    words.term("ground", ground.as_str())
                ));
            }
        }
        lines.join("\n")
    }
}
