//! Titles for proposals about shared resources. The stored titles are in English, and most end in a reference.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{ContentView, NoticeView, ProposalSpec, Text, TextView};
use folkmoot_commons::Kind;
use folkmoot_hub::Hub;
use folkmoot_journal::{Group, Model, Proposal};
use folkmoot_services::meetings::title_with_amount;
use folkmoot_words::{Words, say};

use crate::describe::titles;
use crate::request::RequestContext;

impl RequestContext {
    /// Returns the title to show for any proposal. Exports keep the stored title.
    pub(crate) fn proposal_title(&self, group: &Group, proposal: &Proposal) -> String {
        let hub = (self.site.commons()).filter(|_| self.query_param("table").is_empty());
        (self.words).foreign(&title_of(hub, &self.model, &self.words, group, proposal))
    }

    /// Returns the title of the proposal that an oversight group was notified of.
    pub(crate) fn notice_title(&self, notice: &NoticeView) -> String {
        let title =
            |group: &Group| Some(self.proposal_title(group, group.proposal(notice.proposal)?));
        (self.model.group(&notice.group).and_then(title))
            .unwrap_or_else(|| self.words.foreign(&notice.title))
    }

    /// Returns the title of a proposal that is being made. Pass it through `Words::foreign` or `Words::quoted`.
    pub(crate) fn draft_title(&self, spec: &ProposalSpec) -> String {
        let text = match &spec.text {
            Text::Linked { uri, sha256 } => TextView::Linked {
                uri: uri.clone(),
                sha256: sha256.clone(),
            },
            _ => TextView::None {},
        };
        let content = ContentView {
            text,
            actions: spec.actions.clone(),
        };
        let mut overseers = self.seats().into_iter();
        let veto = overseers.find_map(|(overseer, _)| {
            titles::of_veto(&self.words, &self.model, overseer, &spec.title, &content)
        });
        veto.unwrap_or_else(|| localised(self.site.commons(), &self.words, &spec.title, &content))
    }
}

/// Returns the unescaped title of a proposal. A mirror has no content of its own, so it is described by its original's.
pub(crate) fn title_of(
    hub: Option<&Hub>,
    model: &Model,
    words: &Words,
    group: &Group,
    proposal: &Proposal,
) -> String {
    if let Some(title) = title_with_amount(words, group, proposal) {
        return title;
    }
    let original = model.original(group, proposal);
    let named = original.and_then(|(group, original)| {
        titles::with_name(words, group, original).or_else(|| {
            titles::of_veto(words, model, group, &original.view.title, &original.content)
        })
    });
    if let Some(title) = named {
        return title;
    }
    let content = &original.map_or(proposal, |(_, original)| original).content;
    localised(hub, words, &proposal.view.title, content)
}

/// Returns a title such as "Pay €8.33 for a booking" if the commons generated `stored`, and otherwise `stored` itself.
/// Anybody can read a title, so it doesn't name the resource or the member.
fn localised(hub: Option<&Hub>, words: &Words, stored: &str, content: &ContentView) -> String {
    hub.and_then(|hub| describe(hub, words, stored, content))
        .unwrap_or_else(|| stored.to_owned())
}

fn describe(hub: &Hub, words: &Words, stored: &str, content: &ContentView) -> Option<String> {
    let coins: Vec<_> = content.actions.iter().flat_map(Action::coins).collect();
    let together = folkmoot_hub::SettledCost::all_in(content).len();
    if together > 0 && stored.ends_with(" shared costs") {
        let subject = say!(words, "motion-several-costs", count = together);
        return Some(payment_title(words, &coins, subject));
    }
    let (id, _) = folkmoot_hub::cited(content)?;
    if !stored.ends_with(&format!(" {:.8})", id.to_string())) {
        // Only the title records whether the cooperative had already joined.
        return match stored {
            "Start sharing resources with other groups" => Some(say!(words, "motion-join")),
            "Change our arrangements for shared resources" => Some(say!(words, "motion-change")),
            _ => None,
        };
    }
    let subject = match hub.read(|state| Some(state.get(id)?.kind()))? {
        Kind::Booking => "booking",
        Kind::Exchange => "exchange",
        Kind::MutualAid => "aid",
        Kind::Labour => "work",
        Kind::Investment => "investment",
        Kind::Dispute => "dispute",
        Kind::Cooperative | Kind::Member | Kind::Resource => "agreement",
    };
    let subject = words.term("motion-about", subject);
    Some(payment_title(words, &coins, subject))
}

fn payment_title(words: &Words, coins: &[&Coin], subject: String) -> String {
    match *coins {
        [] => say!(words, "motion-approve", subject = subject),
        // An amount in an unknown denomination would be in its smallest unit.
        [coin] if words.denomination(&coin.denom) != words.foreign(&coin.denom) => say!(
            words,
            "motion-pay-amount",
            amount = words.money(coin),
            subject = subject
        ),
        _ => say!(words, "motion-pay", subject = subject),
    }
}
