//! The tree of a joint decision: each group's vote feeds the group above it.

use askama::Template;
use folkmoot_api::ballot_box::VoteStage;
use folkmoot_api::msg::{AskState, AskView, Cast, Verdict};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Choice, SeatId, Signal, UpstreamBallot};
use folkmoot_services::delegates::name_at;
use folkmoot_services::remote::{self, Delivery};
use folkmoot_words::say;

use super::deciding_vote::weight_of;
use super::group_card::GroupCard;
use crate::describe::{other_sites, status};
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Chip, Icon, Link, Tone};

/// The most groups of a tree on one page. Each group's own page shows its branch.
const MAX_SHOWN: usize = 200;

/// One group in the tree, with the groups that it has asked. It renders as text, and the picture draws its card.
#[derive(Template)]
#[template(path = "screens/joint_node.html")]
pub(super) struct Node {
    pub(super) card: GroupCard,
    /// Whether this branch has the page's own proposal, or a group of the reader's.
    pub(super) concerns_reader: bool,
    facts: Vec<String>,
    /// The sentences that explain how the result becomes the group's vote.
    translation: Option<[String; 3]>,
    pub(super) children: Vec<Node>,
}

impl askama::filters::HtmlSafe for Node {}

/// Builds a tree within [`MAX_SHOWN`], and notes whether it includes the page's own proposal.
struct Builder<'a> {
    req: &'a RequestContext,
    current: &'a Proposal,
    has_current: bool,
    room: usize,
}

impl Node {
    /// Returns the whole joint decision that a proposal is part of, or only its branch if the whole doesn't include it.
    /// Returns `None` if that leaves a single group.
    pub(super) fn around(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<Self> {
        if proposal.asks.is_empty() && proposal.mirrors().is_none() {
            return None;
        }
        let mut roots = req
            .model
            .original(group, proposal)
            .into_iter()
            .chain([(group, proposal)]);
        roots.find_map(|(group, root)| {
            let mut builder = Builder {
                req,
                current: proposal,
                has_current: false,
                room: MAX_SHOWN,
            };
            let mut node = builder.node(group, root);
            // The top of the page states the result.
            if root.mirrors().is_none() && !root.is_undecided() {
                node.card.chip = None;
            }
            (builder.has_current && !node.children.is_empty()).then_some(node)
        })
    }
}

impl Builder<'_> {
    fn node(&mut self, group: &Group, proposal: &Proposal) -> Node {
        let (req, words, view) = (self.req, &self.req.words, &proposal.view);
        let is_current = std::ptr::eq(proposal, self.current);
        self.has_current |= is_current;
        let asks = proposal
            .asks
            .get(..proposal.asks.len().min(self.room))
            .unwrap_or_default();
        self.room -= asks.len();
        let mut card = GroupCard::of_vote(req, group, proposal, link(req, group, proposal));
        card.chip = Some(chip(req, group, proposal, card.is_own));
        let delegates = delegates(req, group, proposal, self.room);
        self.room -= delegates.len();
        card.notes = notes(
            req,
            group,
            proposal,
            proposal.asks.len() - asks.len(),
            delegates.len(),
        );
        let mut facts = vec![members(req, group, proposal, card.is_own)];
        let meters = status::meters(words, proposal).into_iter();
        facts.extend(meters.map(|meter| {
            if meter.needs.is_empty() {
                meter.label
            } else {
                format!("{} ({})", meter.label, meter.needs)
            }
        }));
        // A vote that wasn't simply counted needs its explanation in the picture.
        let is_counted = remote::delivery(&req.chain, group, proposal)
            == Some(Delivery::Answered(Verdict::Counted));
        if is_counted && status::stage(proposal) != Some(VoteStage::NotCounted) {
            facts.extend(delivery(req, group, proposal));
        } else {
            card.notes.extend(delivery(req, group, proposal));
        }
        let children: Vec<_> = asks
            .iter()
            .map(|ask| {
                let mut child = self.child(group, proposal, ask);
                child.card.weight = weight(req, group, proposal, ask.seat);
                child.facts.extend(child.card.weight.clone());
                child
            })
            .chain(delegates)
            .collect();
        Node {
            concerns_reader: is_current
                || card.is_own
                || children.iter().any(|child| child.concerns_reader),
            card,
            facts,
            translation: (view.translation.as_ref()).map(|how| words.translation(&view.rule, how)),
            children,
        }
    }

    fn child(&mut self, group: &Group, joint: &Proposal, ask: &AskView) -> Node {
        let req = self.req;
        let (key, reason) = match &ask.state {
            AskState::Asked { .. } => {
                if let Some(below) = req.any_group(&ask.group)
                    && let Some(mirror) = below.mirror_of(group.address(), joint.view.proposal)
                    && (below.remote().is_none() || agrees(group, joint, ask, mirror))
                {
                    let mut node = self.node(below, mirror);
                    // Only a withdrawn block gives a group a ballot that isn't its mirror's result.
                    if let Some(cast @ Cast::Choice(_)) =
                        group.ballot(joint, ask.seat).map(|ballot| ballot.cast)
                    {
                        let label = req.t("block-withdrawn");
                        node.card.chip = Some(Chip::new(label.clone(), tone_of_cast(&cast)));
                        node.facts.push(label);
                    }
                    return node;
                }
                ("ask-elsewhere", None)
            }
            AskState::Waiting {} => ("ask-waiting", None),
            AskState::Failed { reason } => ("ask-failed", Some(reason)),
            AskState::NotAsked { reason } => ("ask-never", reason.as_ref()),
        };
        let state = (req.chain.group(&ask.group))
            .and_then(|below| other_sites::whereabouts(req, below))
            .filter(|_| matches!(ask.state, AskState::Asked { .. }))
            .unwrap_or_else(|| req.t(key));
        let reason =
            reason.map(|reason| req.words.foreign(&req.words.reason_for_members(reason).0));
        let mut card = GroupCard::named(Link {
            label: req.member_name(group, ask.seat),
            href: paths::seat(group.address(), ask.seat),
        });
        card.notes.push(state.clone());
        card.chip = Some(match group.ballot(joint, ask.seat) {
            Some(ballot) => {
                let vote = req.vote_label(&ballot.cast, joint.view.ballot_options);
                Chip::new(vote, tone_of_cast(&ballot.cast))
            }
            None => Chip::new(req.t("no-vote-yet"), Tone::Neutral),
        });
        Node {
            card,
            concerns_reader: false,
            facts: [state].into_iter().chain(reason).collect(),
            translation: None,
            children: Vec::new(),
        }
    }
}

/// Returns up to `limit` of a federation's co-ops that vote through a delegate, if the visitor may read their ballots.
fn delegates(req: &RequestContext, group: &Group, joint: &Proposal, limit: usize) -> Vec<Node> {
    let readable = req.model.group(group.address());
    let Some(group) = readable.filter(|group| group.is_federation() && !joint.asks.is_empty())
    else {
        return Vec::new();
    };
    let seats = group.state.seats.iter();
    let voters =
        seats.filter(|seat| !seat.holder.is_group() && joint.electorate.contains(seat.seat));
    let nodes = voters.take(limit).map(|coop| {
        let ballot = group.ballot(joint, coop.seat);
        let at = ballot
            .as_ref()
            .map_or(joint.closes_at().min(req.now()), |ballot| ballot.at);
        let how = match name_at(req.services(), group, coop.seat, at) {
            Some(name) => say!(req.words, "coop-delegate", name = req.words.foreign(&name)),
            None => req.t("coop-state-delegate"),
        };
        let (vote, tone) = match ballot {
            Some(ballot) => {
                let vote = req.vote_label(&ballot.cast, joint.view.ballot_options);
                (
                    say!(req.words, "group-voted", vote = vote),
                    tone_of_cast(&ballot.cast),
                )
            }
            None => (req.t("no-vote-yet"), Tone::Neutral),
        };
        let mut card = GroupCard::named(Link {
            label: req.member_name(group, coop.seat),
            href: paths::seat(group.address(), coop.seat),
        });
        card.is_own = req.seat_in(group).is_some_and(|own| own.seat == coop.seat);
        card.weight = weight(req, group, joint, coop.seat);
        card.notes.push(how.clone());
        card.chip = Some(Chip::new(vote.clone(), tone));
        Node {
            concerns_reader: card.is_own,
            facts: [how, vote].into_iter().chain(card.weight.clone()).collect(),
            card,
            translation: None,
            children: Vec::new(),
        }
    });
    nodes.collect()
}

const fn tone_of_cast(cast: &Cast) -> Tone {
    match *cast {
        Cast::Upstream { ballot, .. } => tone_of(ballot),
        Cast::Choice(choice) | Cast::Carried { choice, .. } => match choice {
            Choice::Yes => Tone::Good,
            Choice::No | Choice::Block => Tone::Bad,
            Choice::Abstain | Choice::StandAside => Tone::Neutral,
        },
        Cast::Absent {} => Tone::Neutral,
    }
}

/// Says how many votes a member group or a co-op has, unless each has one.
fn weight(req: &RequestContext, group: &Group, joint: &Proposal, seat: SeatId) -> Option<String> {
    let electorate = joint.view.electorate;
    if electorate.weight == u64::from(electorate.seats) {
        return None;
    }
    let count = match group.ballot(joint, seat) {
        Some(ballot) => ballot.weight,
        None if joint.electorate.contains(seat) => weight_of(group, joint, seat)?,
        None => return None,
    };
    let votes = say!(req.words, "count-votes", count = count);
    let group = req.group_label(group);
    Some(say!(req.words, "flow-weight", votes = votes, group = group))
}

fn members(req: &RequestContext, group: &Group, proposal: &Proposal, is_own: bool) -> String {
    let count = proposal.view.electorate.seats;
    let key = if count as usize == proposal.asks.len() {
        "count-groups"
    } else if group.is_federation() {
        "count-coops"
    } else {
        "count-members"
    };
    let members = say!(req.words, key, count = count);
    if is_own {
        say!(req.words, "including-you", members = members)
    } else {
        members
    }
}

/// Returns what is unusual about a group's vote. `hidden` of its member groups aren't in the tree, and `delegates` of
/// its direct voters are.
fn notes(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    hidden: usize,
    delegates: usize,
) -> Vec<String> {
    let words = &req.words;
    let voters = proposal.view.electorate.seats as usize;
    let people = voters.saturating_sub(proposal.asks.len() + delegates);
    let is_mixed = people > 0 && !proposal.asks.is_empty();
    let notes = [
        status::kind(words, proposal),
        status::abstention(words, proposal),
        is_mixed.then(|| say!(words, "flow-direct-voters", count = people)),
        (hidden > 0).then(|| say!(words, "groups-hidden", count = hidden)),
        other_sites::whereabouts(req, group),
    ];
    notes.into_iter().flatten().collect()
}

/// Whether another site's account of its vote is about this content, and has the vote that the joint group counted.
fn agrees(group: &Group, joint: &Proposal, ask: &AskView, mirror: &Proposal) -> bool {
    let reported = mirror.view.roll_up.as_ref().map(|vote| vote.ballot);
    let is_same_vote = match group.ballot(joint, ask.seat).map(|ballot| ballot.cast) {
        Some(Cast::Upstream { ballot, .. }) => reported == Some(ballot),
        _ => true,
    };
    is_same_vote && mirror.view.content_hash == joint.view.content_hash
}

/// Names a group, with a link to its vote if the visitor may read that.
fn link(req: &RequestContext, group: &Group, proposal: &Proposal) -> Link {
    let readable = req.model.group(group.address());
    let href = readable.map(|group| paths::proposal(group.address(), proposal.view.proposal));
    Link {
        label: req.group_label(group),
        href: href.unwrap_or_default(),
    }
}

const fn tone_of(ballot: UpstreamBallot) -> Tone {
    match ballot {
        UpstreamBallot::Signal(Signal::Yes) => Tone::Good,
        UpstreamBallot::Signal(Signal::No) => Tone::Bad,
        _ => Tone::Neutral,
    }
}

/// Shows the vote that a group has cast, or that it is still voting. Only the visitor's own group shows how long.
fn chip(req: &RequestContext, group: &Group, proposal: &Proposal, is_own: bool) -> Chip {
    let words = &req.words;
    let is_uncounted = status::stage(proposal) == Some(VoteStage::NotCounted);
    let Some(up) = proposal.view.roll_up.as_ref().filter(|_| !is_uncounted) else {
        return if !status::is_voting(proposal) || req.chain.is_called_off(group, proposal) {
            status::chip(req, group, proposal)
        } else if !is_own {
            Chip::new(req.t("group-is-voting"), Tone::Warn)
        } else {
            Chip::new(words.time_left(proposal.closes_at(), req.now()), Tone::Warn)
                .with_icon(Icon::Clock)
        };
    };
    let delivery = remote::delivery(&req.chain, group, proposal);
    if delivery == Some(Delivery::Sent) {
        let vote = words.upstream_ballot(&up.ballot);
        return Chip::new(say!(words, "group-vote-sent", vote = vote), Tone::Warn);
    }
    let tone = if delivery == Some(Delivery::Answered(Verdict::Counted)) {
        tone_of(up.ballot)
    } else {
        Tone::Neutral
    };
    Chip::new(
        say!(
            words,
            "group-voted",
            vote = words.upstream_ballot(&up.ballot)
        ),
        tone,
    )
}

/// Says whether a group's vote was counted. It gives no deadline, which a member could take for their own.
pub(super) fn delivery(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<String> {
    let (words, view, stage) = (&req.words, &proposal.view, status::stage(proposal));
    match &view.roll_up {
        _ if stage == Some(VoteStage::NotCounted) => Some(req.t("delivery-not-counted")),
        None if stage == Some(VoteStage::Counting) => {
            let at = words.moment(view.deadline, req.now());
            Some(say!(words, "delivery-after-count", at = at))
        }
        Some(_) => other_sites::delivery(req, group, proposal),
        None => None,
    }
}
