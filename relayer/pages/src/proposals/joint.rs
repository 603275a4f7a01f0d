//! The tree of a joint decision: each group's vote feeds the group above it.

use askama::Template;
use folkmoot_api::ballot_box::VoteStage;
use folkmoot_api::msg::{AskState, AskView, Cast, Verdict};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Signal, UpstreamBallot};
use folkmoot_services::remote::{self, Delivery};
use folkmoot_words::say;

use crate::describe::unpaid::UnpaidReason;
use crate::describe::{other_sites, status};
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Avatar, Chip, Icon, Link, Meter, Tone};

/// The most groups of a tree on one page. Each group's own page shows its branch.
const MAX_SHOWN: usize = 200;

/// One group in the tree, with the groups that it has asked.
#[derive(Template)]
#[template(path = "screens/joint_node.html")]
pub(super) struct Node {
    avatar: Avatar,
    name: Link,
    members: String,
    is_own: bool,
    chip: Chip,
    meter: Option<Meter>,
    notes: Vec<String>,
    /// A summary, and the sentences that explain how the result becomes the group's vote.
    translation: Option<(String, [String; 3])>,
    children: Vec<Node>,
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
    pub(super) fn around(
        req: &RequestContext,
        group: &Group,
        proposal: &Proposal,
        unpaid: Option<UnpaidReason>,
    ) -> Option<Self> {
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
            if let Some(reason) = unpaid.filter(|_| root.mirrors().is_none()) {
                node.chip = reason.chip(req);
            }
            builder.has_current.then_some(node)
        })
    }
}

impl Builder<'_> {
    fn node(&mut self, group: &Group, proposal: &Proposal) -> Node {
        let (req, words, view) = (self.req, &self.req.words, &proposal.view);
        self.has_current |= std::ptr::eq(proposal, self.current);
        let asks = proposal
            .asks
            .get(..proposal.asks.len().min(self.room))
            .unwrap_or_default();
        self.room -= asks.len();
        let is_readable = req.model.group(group.address()).is_some();
        let is_own = is_readable && req.seat_in(group).is_some();
        let (count, only_groups) = (
            view.electorate.seats,
            view.electorate.seats as usize == proposal.asks.len(),
        );
        let members = say!(
            words,
            if only_groups {
                "count-groups"
            } else {
                "count-members"
            },
            count = count
        );
        let mut meters = status::meters(words, proposal).into_iter();
        let meter = meters.next();
        let others = meters.map(|meter| format!("{} ({})", meter.label, meter.needs));
        let hidden = proposal.asks.len() - asks.len();
        let hidden = (hidden > 0).then(|| say!(words, "groups-hidden", count = hidden));
        Node {
            avatar: req.group_avatar(group),
            name: link(req, group, proposal),
            members: match other_sites::whereabouts(req, group) {
                Some(site) => format!("{members} · {site}"),
                None if is_own => say!(words, "including-you", members = members),
                None => members,
            },
            is_own,
            chip: chip(req, group, proposal, is_own),
            meter,
            notes: totals(req, proposal)
                .into_iter()
                .chain(status::abstention(words, proposal))
                .chain(others)
                .chain(status::kind(&req.words, proposal))
                .chain(delivery(req, group, proposal))
                .chain(hidden)
                .collect(),
            translation: (view.translation.as_ref())
                .map(|how| (req.t("translation"), words.translation(&view.rule, how))),
            children: asks
                .iter()
                .map(|ask| self.child(group, proposal, ask))
                .collect(),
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
                    return self.node(below, mirror);
                }
                ("ask-elsewhere", None)
            }
            AskState::Waiting {} => ("ask-waiting", None),
            AskState::Failed { reason } => ("ask-failed", Some(reason)),
            AskState::NotAsked { reason } => ("ask-never", reason.as_ref()),
        };
        let name = req.member_name(group, ask.seat);
        let ballot = group.ballot(joint, ask.seat);
        let vote = ballot.map(|ballot| req.vote_label(&ballot.cast, joint.view.ballot_options));
        Node {
            avatar: Avatar::group(&name),
            name: Link {
                label: name,
                href: paths::seat(group.address(), ask.seat),
            },
            members: (req.chain.group(&ask.group))
                .and_then(|below| other_sites::whereabouts(req, below))
                .filter(|_| matches!(ask.state, AskState::Asked { .. }))
                .unwrap_or_else(|| req.t(key)),
            is_own: false,
            chip: Chip::new(vote.unwrap_or_else(|| req.t("no-vote-yet")), Tone::Neutral),
            meter: None,
            notes: Vec::from_iter(
                reason.map(|reason| req.words.foreign(&req.words.reason_for_members(reason).0)),
            ),
            translation: None,
            children: Vec::new(),
        }
    }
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

fn totals(req: &RequestContext, proposal: &Proposal) -> Option<String> {
    let counts = status::choice_counts(req, proposal).into_iter();
    let counts = Vec::from_iter(counts.map(|(_, count)| count));
    (!counts.is_empty() && status::turnout(proposal) > 0).then(|| counts.join(", "))
}

/// Shows the vote that a group has cast, or that it is still voting. Only the visitor's own group shows how long.
fn chip(req: &RequestContext, group: &Group, proposal: &Proposal, is_own: bool) -> Chip {
    let words = &req.words;
    let is_uncounted = status::stage(proposal) == Some(VoteStage::NotCounted);
    let Some(up) = proposal.view.roll_up.as_ref().filter(|_| !is_uncounted) else {
        return match status::is_voting(proposal) {
            true if req.chain.is_called_off(group, proposal) => {
                Chip::new(words.term("status", "withdrawn"), Tone::Neutral)
            }
            true if !is_own => Chip::new(req.t("group-is-voting"), Tone::Warn),
            true => Chip::new(words.time_left(proposal.closes_at(), req.now()), Tone::Warn)
                .with_icon(Icon::Clock),
            false => status::chip(req, group, proposal),
        };
    };
    let delivery = remote::delivery(&req.chain, group, proposal);
    if delivery == Some(Delivery::Sent) {
        let vote = words.upstream_ballot(&up.ballot);
        return Chip::new(say!(words, "group-vote-sent", vote = vote), Tone::Warn);
    }
    let tone = match up.ballot {
        _ if delivery != Some(Delivery::Answered(Verdict::Counted)) => Tone::Neutral,
        UpstreamBallot::Signal(Signal::Yes) => Tone::Good,
        UpstreamBallot::Signal(Signal::No) => Tone::Bad,
        _ => Tone::Neutral,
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
fn delivery(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<String> {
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
