//! Finds the groups and proposals that a block's events touch. Events are only hints: contract state shows what
//! changed.

use folkmoot_rules::ProposalId;
use std::collections::{BTreeMap, BTreeSet};

use folkmoot_api::events::Attention;
use folkmoot_chain::{BlockView, Event};
use folkmoot_protocol::seats::SeatChanges;

/// The prefix that the chain adds to a contract's event types.
const PREFIX: &str = "wasm-";
/// The attribute that names the contract.
const CONTRACT: &str = "_contract_address";
/// Events that change nothing that jobs depend on.
const IDLE: [&str; 7] = [
    "contribution_received",
    "coins_paid",
    // An oversight group emits these about an overseen group's proposals.
    "notice_taken",
    "concern_raised",
    "concern_withdrawn",
    "concern_answered",
    "veto_delivered",
];

/// The parts of a group to refresh.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Touched {
    /// Whether to refresh its totals, links, new seats and `seats`.
    pub structure: bool,
    pub seats: SeatChanges,
    pub proposals: BTreeSet<ProposalId>,
}

/// Returns the parts to refresh, by contract address.
pub(crate) fn touched(block: &BlockView) -> BTreeMap<String, Touched> {
    let mut found: BTreeMap<String, Touched> = BTreeMap::new();
    let succeeded = block.txs.iter().filter(|tx| tx.code == 0);
    let events = succeeded.flat_map(|tx| &tx.events);
    for event in events.chain(&block.events) {
        let Some(kind) = event.kind.strip_prefix(PREFIX) else {
            continue;
        };
        let Some(contract) = event.attribute(CONTRACT) else {
            continue;
        };
        if IDLE.contains(&kind) {
            continue;
        }
        let touched = found.entry(contract.to_owned()).or_default();
        match proposal(kind, event) {
            Some(proposal) => {
                touched.proposals.insert(proposal);
            }
            None => {
                touched.structure = true;
                touched.seats.add_event(kind, |key| event.attribute(key));
            }
        }
    }
    found
}

/// Returns the emitting group's own proposal that an event is about.
fn proposal(kind: &str, event: &Event) -> Option<ProposalId> {
    let number = |key| event.attribute(key)?.parse().ok();
    if kind == "attention_needed" {
        let about_proposals = [
            Attention::ExecutionFailed,
            Attention::AskFailed,
            Attention::VoteLost,
            Attention::NoticeUnanswered,
            Attention::NoticeRefused,
        ];
        let what = event.attribute("what")?;
        let is_proposal = about_proposals.iter().any(|one| one.as_str() == what);
        return is_proposal.then(|| number("subject")).flatten();
    }
    // In mirror and veto events, `proposal` belongs to the other group.
    let own = number("mirror").or_else(|| number("veto"));
    let proposal: ProposalId = own.or_else(|| number("proposal"))?;
    // A document that was adopted at founding names proposal 0, which can't be read.
    (proposal != ProposalId(0)).then_some(proposal)
}

#[cfg(test)]
mod tests {
    use folkmoot_api::events::{About, Event as GroupEvent};
    use folkmoot_api::msg::Verdict;
    use folkmoot_chain::{TxHash, TxResult};
    use folkmoot_rules::{SeatId, Signal, UpstreamBallot};

    use super::*;

    fn tx(code: u32, contract: &str, event: GroupEvent<'_>) -> TxResult {
        let event = cosmwasm_std::Event::from(event);
        let mut attributes = vec![(CONTRACT.to_owned(), contract.to_owned())];
        attributes.extend(event.attributes.into_iter().map(|one| (one.key, one.value)));
        TxResult {
            hash: TxHash::of(b"tx"),
            height: 5,
            code,
            codespace: String::new(),
            log: String::new(),
            gas_wanted: 0,
            gas_used: 0,
            events: vec![Event {
                kind: format!("{PREFIX}{}", event.ty),
                attributes,
            }],
            data: Vec::new(),
        }
    }

    #[test]
    fn a_founding_documents_event_names_no_proposal() {
        let event = Event {
            kind: format!("{PREFIX}document_adopted"),
            attributes: vec![("proposal".to_owned(), "0".to_owned())],
        };
        assert_eq!(proposal("document_adopted", &event), None);
    }

    #[test]
    fn events_lead_to_their_own_groups_proposals_and_seats() {
        let ballot = UpstreamBallot::Signal(Signal::Yes);
        let rolled_up = GroupEvent::RolledUp {
            mirror: ProposalId(4),
            group: "above",
            proposal: ProposalId(9),
            ballot: &ballot,
            verdict: Verdict::Counted,
            by_group_account: true,
        };
        let failed = GroupEvent::AttentionNeeded {
            what: Attention::ExecutionFailed,
            subject: About::Proposal(ProposalId(7)),
            reason: "",
        };
        let rising = GroupEvent::AttentionNeeded {
            what: Attention::WeightRising,
            subject: About::Seat(SeatId(3)),
            reason: "",
        };
        let left = GroupEvent::SeatLeft {
            seat: SeatId(2),
            removed: false,
        };
        let paid = GroupEvent::CoinsPaid {
            to: "somebody",
            coins: &[],
        };
        let withdrawn = GroupEvent::ProposalWithdrawn {
            proposal: ProposalId(1),
        };
        let swept = GroupEvent::ProposalWithdrawn {
            proposal: ProposalId(8),
        };
        let block = BlockView {
            height: 5,
            time: 0,
            hash: String::new(),
            parent: String::new(),
            // A call from a chain module at the end of a block.
            events: tx(0, "called", swept).events,
            txs: vec![
                tx(0, "child", rolled_up),
                tx(0, "joint", failed),
                tx(0, "joint", rising),
                tx(0, "other", left),
                tx(0, "payer", paid),
                tx(5, "broken", withdrawn),
            ],
        };
        let of = |seat: Option<SeatId>, proposals: &[ProposalId]| Touched {
            structure: seat.is_some(),
            seats: SeatChanges {
                all: false,
                named: seat.into_iter().collect(),
            },
            proposals: proposals.iter().copied().collect(),
        };
        let expected = [
            ("called".to_owned(), of(None, &[ProposalId(8)])),
            ("child".to_owned(), of(None, &[ProposalId(4)])),
            ("joint".to_owned(), of(Some(SeatId(3)), &[ProposalId(7)])),
            ("other".to_owned(), of(Some(SeatId(2)), &[])),
        ];
        assert_eq!(touched(&block), BTreeMap::from(expected));
    }
}
