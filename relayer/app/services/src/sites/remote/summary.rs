//! Summarises groups for a partner. A summary has rules, proposals, totals and books, but no people.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_api::books::is_booked;
use folkmoot_api::limits::MAX_DEPTH;
use folkmoot_api::msg::{ContentView, LinkSide, Origin, SeatView};
use folkmoot_api::special_rules::SpecialRules;
use folkmoot_journal::{About, BooksHistory, Group, Movement, Proposal, Step};
use folkmoot_rules::Electorate;

use super::former;
use super::items::{GroupSummary, Item, ProposalSummary, Relayed};
use super::scope::Scope;
use crate::base::group_names::founded_at;
use crate::base::membership::{filled_roles, group_in_seat, has_joined};
use crate::base::register::{Privacy, Reference, Registers};
use crate::books::ENTRY;
use crate::governance::ventures::silence;
use crate::links::addresses::long_words;
use crate::links::json::to_json;
use crate::links::ventures::refused_shares::refused_share_at;

/// An item with its key.
pub(super) struct Summary {
    pub(super) key: String,
    pub(super) json: String,
    /// Whether the partner gets the texts that it refers to.
    pub(super) has_texts: bool,
}

/// Summarises the shared groups in full. Their partners appear only with their votes and payments in those groups.
pub(super) fn summarise(scope: &Scope<'_>, registers: &Registers) -> Vec<Summary> {
    let mut all = Vec::new();
    let mut named = BTreeMap::<&str, &Group>::new();
    for group in &scope.shared {
        let proposals = group.proposals();
        let shared = proposals.filter(|proposal| scope.shares_proposal(group, proposal));
        for proposal in shared {
            // Another group chose a mirror's title, and could name any of this group's texts there.
            let has_texts = scope.proxy.side == LinkSide::Above || proposal.mirrors().is_none();
            let summary = proposal_summary(group, proposal, has_texts);
            if has_texts {
                let others = long_words(&summary.json).filter_map(|word| scope.chain.group(word));
                let others = others.filter(|other| may_name(scope, group, proposal, other));
                named.extend(others.map(|other| (other.address(), other)));
            }
            all.push(summary);
        }
        if scope.proxy.side == LinkSide::Above {
            let mut books = former::books(scope, group);
            hide_payers(scope, group, &mut books);
            let words = books
                .movements
                .iter()
                .flat_map(|movement| long_words(&movement.other));
            let others = words.filter_map(|word| scope.chain.group(word));
            let others = others.filter(|other| is_within_reach(group, other));
            named.extend(others.map(|other| (other.address(), other)));
            all.push(books_summary(group, books, true));
        } else if scope.proxy.side == LinkSide::Reviewed {
            all.push(books_summary(group, amounts(group, scope.until), false));
        }
    }
    let partners = partners(scope, |_| true);
    for group in partners
        .iter()
        .filter(|group| !scope.shares(group.address()))
    {
        let votes = group.proposals().filter(|vote| is_joint_vote(scope, vote));
        all.extend(votes.map(|vote| proposal_summary(group, vote, false)));
        all.push(books_summary(group, joint_payments(scope, group), false));
    }
    let mut groups: BTreeMap<_, _> = partners
        .iter()
        .map(|group| (group.address(), *group))
        .collect();
    if scope.proxy.side == LinkSide::Above {
        for joint in &scope.shared {
            let json = to_json(&*joint.state.about);
            let linked = long_words(&json).filter_map(|word| scope.chain.group(word));
            let linked =
                linked.filter(|other| !scope.is_received(other) && is_within_reach(joint, other));
            groups.extend(linked.map(|other| (other.address(), other)));
        }
    }
    named.retain(|address, group| !groups.contains_key(address) && !scope.is_received(group));
    let mut summaries = Vec::new();
    let mut fallbacks = Vec::new();
    for departure in scope.departures() {
        summaries.extend(former_venture(scope, &departure));
        fallbacks.extend(former_partners(scope, &departure, registers));
    }
    let heads = groups.into_values();
    summaries.extend(heads.map(|group| group_summary(scope, registers, group)));
    summaries.extend(all);
    summaries.extend(fallbacks);
    let names = named.into_values().map(|group| name_only(scope, group));
    summaries.extend(names.map(head_summary));
    first_of_each_key(summaries)
}

/// Also puts the groups before their proposals and books.
fn first_of_each_key(mut summaries: Vec<Summary>) -> Vec<Summary> {
    let mut keys = BTreeSet::new();
    summaries.retain(|summary| keys.insert(summary.key.clone()));
    summaries.sort_by_key(|summary| !summary.key.starts_with("group/"));
    summaries
}

/// Describes a venture that a shared group has left, with the lines of its books that the leaver reads.
fn former_venture(scope: &Scope<'_>, departure: &Scope<'_>) -> [Summary; 2] {
    let venture = departure.local;
    let head = GroupSummary {
        partners: former::seats(departure),
        joint_books: former::joint_books(departure),
        ..name_only(scope, venture)
    };
    let books = former::books(departure, venture);
    [head_summary(head), books_summary(venture, books, true)]
}

/// Names that venture's other partners, with their payments to and from it.
fn former_partners(
    scope: &Scope<'_>,
    departure: &Scope<'_>,
    registers: &Registers,
) -> Vec<Summary> {
    let mut all = Vec::new();
    for group in partners(departure, has_joined) {
        all.push(head_summary(GroupSummary {
            currency: registers.profile(group.address()).currency,
            ..name_only(scope, group)
        }));
        let payments = joint_payments(departure, group);
        all.push(books_summary(group, payments, false));
    }
    all
}

/// Whether the partner learns the name of a group whose address is in a proposal. Another site can put any address there.
fn may_name(scope: &Scope<'_>, group: &Group, proposal: &Proposal, other: &Group) -> bool {
    if group.remote().is_some() {
        return is_within_reach(group, other);
    }
    // The partner votes on joining a federation that has invited the group.
    if other.state.seats.last_of(group.address()).is_some()
        || group.proxy(other.address()).is_some()
    {
        return true;
    }
    let is_local = |address: &str| scope.chain.proxy(address).is_none();
    match &proposal.view.origin {
        Origin::Own { seat } => {
            let seat = group.state.seats.get(*seat);
            seat.is_some_and(|seat| seat.holder.keys().iter().all(|key| is_local(key)))
        }
        Origin::Outside { proposer } => is_local(proposer),
        _ => false,
    }
}

/// A copy can refer only to groups that came through its own link.
fn is_within_reach(group: &Group, other: &Group) -> bool {
    group.remote().is_none_or(|remote| {
        other
            .remote()
            .is_some_and(|other| other.proxy == remote.proxy)
    })
}

/// Describes a group that is only mentioned. A summary must have rules, so this has those of the link's own group.
fn name_only(scope: &Scope<'_>, group: &Group) -> GroupSummary {
    let mut about = about(scope, scope.local, false);
    about.uplinks.clear();
    about.houses.clear();
    about.reviewed.clear();
    about.documents = group.renaming().cloned().into_iter().collect();
    let view = &mut about.group;
    group.founding_name().clone_into(&mut view.name);
    group.address().clone_into(&mut view.address);
    view.chain_id.clone_from(&group.state.about.group.chain_id);
    view.electorate = Electorate::default();
    view.group_electorate = Electorate::default();
    view.core_seats = 0;
    view.proposals = 0;
    GroupSummary {
        about,
        partners: Vec::new(),
        joint_books: None,
        sums: Vec::new(),
        notices: Vec::new(),
        privacy: Privacy::Members.as_str().to_owned(),
        currency: String::new(),
        relayed: relayed(group),
        silent: Vec::new(),
        refused_share_at: None,
        special_rules: None,
        reads_special_rules: has_minimum_release(group),
        reads_balances: true,
        reads_handover: has_minimum_release(group),
        filled_roles: Vec::new(),
    }
}

fn head_summary(head: GroupSummary) -> Summary {
    Summary {
        key: format!("group/{}", head.about.group.address),
        json: to_json(&Item::Group(Box::new(head))),
        has_texts: false,
    }
}

fn relayed(group: &Group) -> Option<Relayed> {
    group.remote().map(|remote| Relayed {
        site: remote.site.clone(),
        home_address: remote.home_address.clone(),
        addresses: remote.addresses.clone(),
    })
}

/// Returns the link's own group and the shared groups, with the partners at any depth whose seat is wanted.
pub(super) fn partners<'m>(scope: &Scope<'m>, is_wanted: fn(&SeatView) -> bool) -> Vec<&'m Group> {
    let mut seen = BTreeSet::new();
    let mut waiting = scope.shared.clone();
    waiting.push(scope.local);
    let mut found = Vec::new();
    while let Some(group) = waiting.pop() {
        if scope.is_received(group) || !seen.insert(group.address()) {
            continue;
        }
        let seats = group.state.seats.of_groups().filter(|seat| is_wanted(seat));
        let earlier = seats.filter(|seat| scope.until == 0 || seat.since < scope.until);
        waiting.extend(earlier.filter_map(|seat| group_in_seat(scope.chain, seat)));
        found.push(group);
    }
    found
}

/// Whether a proposal is a group's vote, at any depth, on something that the link's partner reads.
fn is_joint_vote(scope: &Scope<'_>, vote: &Proposal) -> bool {
    let mut mirror = vote;
    for _ in 0..=MAX_DEPTH {
        let Some((address, number)) = mirror.mirrors() else {
            return false;
        };
        if address == scope.proxy.address() {
            return true;
        }
        let asker = scope.chain.group(address);
        let found = asker.and_then(|asker| Some((asker, asker.proposal(number)?)));
        let Some((asker, question)) = found else {
            return false;
        };
        if scope.shares(address) && scope.shares_proposal(asker, question) {
            return vote.view.opened_at < scope.until;
        }
        mirror = question;
    }
    false
}

fn group_summary(scope: &Scope<'_>, registers: &Registers, group: &Group) -> Summary {
    let is_shared = scope.shares(group.address());
    let is_joint = is_shared && scope.proxy.side == LinkSide::Above;
    let profile = registers.profile(group.address());
    let mut notices = Vec::new();
    if is_shared && scope.proxy.side == LinkSide::House {
        let all = group.state.notices.iter();
        let of_partner = all.filter(|notice| notice.view.group == scope.proxy.address());
        notices.extend(of_partner.cloned());
    }
    let has_money = is_joint || (is_shared && scope.proxy.side == LinkSide::Reviewed);
    let sums = group.state.treasury.sums.iter().filter(|_| has_money);
    let special_rules = group.special_rules();
    let has_books = is_joint || scope.proxy.side == LinkSide::Below;
    let summary = GroupSummary {
        about: about(scope, group, is_joint),
        partners: group.state.seats.of_groups().cloned().collect(),
        joint_books: group.joint_books().filter(|_| has_books).cloned(),
        sums: sums.cloned().collect(),
        notices,
        privacy: if is_shared {
            profile.privacy.as_str().to_owned()
        } else {
            Privacy::Members.as_str().to_owned()
        },
        currency: profile.currency,
        relayed: relayed(group),
        silent: if is_joint {
            silence::lasting(group, scope.chain.now.at)
        } else {
            Vec::new()
        },
        special_rules: (is_joint && *special_rules != SpecialRules::default())
            .then(|| special_rules.clone()),
        reads_special_rules: has_minimum_release(group),
        reads_balances: true,
        reads_handover: has_minimum_release(group),
        filled_roles: if is_joint {
            filled_roles(group, scope.chain.now.at)
        } else {
            Vec::new()
        },
        refused_share_at: match scope.proxy.side {
            LinkSide::Above => refused_share_at(group, scope.local.address()),
            LinkSide::Below if group.remote().is_none() => {
                refused_share_at(group, scope.proxy.address())
            }
            _ => None,
        },
    };
    Summary {
        has_texts: is_joint && scope.until != 0,
        ..head_summary(summary)
    }
}

/// Leaves out everything about people. Only a shared joint group shows its documents and its links with outsiders.
fn about(scope: &Scope<'_>, group: &Group, is_joint: bool) -> About {
    let own = &group.state.about;
    let is_shown = |other: &str| is_joint || other == scope.proxy.address() || scope.shares(other);
    let mut about = About {
        group: own.group.clone(),
        charter: own.charter.clone(),
        earlier_charters: Vec::new(),
        uplinks: own.uplinks.clone(),
        houses: own.houses.clone(),
        reviewed: own.reviewed.clone(),
        subgroups: Vec::new(),
        representatives: Vec::new(),
        roles: Vec::new(),
        delegations: Vec::new(),
        documents: group.renaming().cloned().into_iter().collect(),
    };
    about.group.founder.clear();
    about.group.founded_at = Some(founded_at(group));
    about.uplinks.retain(|link| is_shown(&link.group));
    about.houses.retain(|link| is_shown(&link.group));
    about.reviewed.retain(|link| is_shown(&link.group));
    if is_joint {
        about.earlier_charters.clone_from(&own.earlier_charters);
        about.documents.clone_from(&own.documents);
    }
    about
}

fn proposal_summary(group: &Group, proposal: &Proposal, has_texts: bool) -> Summary {
    let number = proposal.view.proposal;
    let signed = |hash: &str, shown: &ContentView| {
        let relayed = group.remote().and_then(|remote| remote.signed.get(hash));
        relayed.map_or_else(|| shown.clone(), |signed| ContentView::clone(signed))
    };
    let timeline = group.timeline(number);
    let earlier = timeline.into_iter().flat_map(|timeline| &timeline.contents);
    let earlier = earlier.map(|(hash, content)| (hash.clone(), signed(hash, content)));
    let steps = timeline.into_iter().flat_map(|timeline| &timeline.steps);
    let steps = steps.map(|step| Step {
        place: None,
        ..step.clone()
    });
    let mut totals = proposal.without_people(group);
    totals.content = signed(&proposal.view.content_hash.to_hex(), &proposal.content);
    let summary = ProposalSummary {
        group: group.address().to_owned(),
        proposal: totals,
        earlier: earlier.collect(),
        steps: steps.collect(),
    };
    Summary {
        key: format!("proposal/{}/{number}", group.address()),
        json: to_json(&Item::Proposal(Box::new(summary))),
        has_texts,
    }
}

fn books_summary(group: &Group, history: BooksHistory, has_texts: bool) -> Summary {
    let group = group.address().to_owned();
    Summary {
        key: format!("books/{group}"),
        json: to_json(&Item::Books { group, history }),
        has_texts,
    }
}

/// Replaces each entry's reference that names another member with a reference to no text.
fn hide_payers(scope: &Scope<'_>, group: &Group, books: &mut BooksHistory) {
    let confirmed = books
        .movements
        .iter_mut()
        .filter(|movement| movement.cause == ENTRY);
    let confirmed = confirmed.map(|movement| &mut movement.other);
    let recorded = books
        .entries
        .iter_mut()
        .map(|recorded| &mut recorded.entry.reference);
    let mut numbers: BTreeMap<String, usize> = BTreeMap::new();
    for reference in recorded.chain(confirmed) {
        let payer = reference.split('/').next().unwrap_or_default();
        if scope.hides_payer(payer, group.address()) {
            // A hash of the reference itself could be guessed.
            let next = numbers.len();
            let number = numbers.entry(reference.clone()).or_insert(next);
            *reference = Reference::of("withheld", &number.to_string()).to_string();
        }
    }
}

/// Returns a team's ledger for its overseers, without payers, payees and descriptions, which can name members.
fn amounts(team: &Group, until: u64) -> BooksHistory {
    let movements = team.history.movements.iter();
    let movements = movements.take_while(|movement| movement.at <= until);
    // With another cause, the overseers' site would show a payment as waiting for a transfer that it never hears of.
    let movements = movements.map(|movement| Movement {
        tx: None,
        other: String::new(),
        cause: ENTRY.to_owned(),
        ..movement.clone()
    });
    BooksHistory {
        movements: movements.collect(),
        ..BooksHistory::default()
    }
}

/// Returns a partner's payments to and from the link's joint groups, without its balance.
fn joint_payments(scope: &Scope<'_>, group: &Group) -> BooksHistory {
    let is_joint = |address: &str| match scope.proxy.side {
        LinkSide::Above => scope.shares(address),
        LinkSide::Below => address == scope.proxy.address(),
        LinkSide::House | LinkSide::Reviewed => false,
    };
    let movements = group.history.movements.iter().filter(|movement| {
        let other = movement.other.split('/').next().unwrap_or_default();
        let may_be_dues = is_booked(&movement.coin)
            && !movement.is_incoming
            && scope.hides_payer(group.address(), other);
        is_joint(other)
            && !may_be_dues
            && (movement.at <= scope.until || former::finishes_payment(scope, group, movement))
    });
    let movements = movements.map(|movement| Movement {
        tx: None,
        balance: None,
        ..movement.clone()
    });
    BooksHistory {
        movements: movements.collect(),
        ..BooksHistory::default()
    }
}

fn has_minimum_release(group: &Group) -> bool {
    let remote = group.remote();
    remote.is_none_or(|remote| remote.has_minimum_release)
}
