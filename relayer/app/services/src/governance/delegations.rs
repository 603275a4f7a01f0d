//! Describes the scope of a delegation, lists the votes that were cast with one, and notifies the delegate.

use folkmoot_api::charter::{OWN_PROCEDURES, UPSTREAM};
use folkmoot_api::msg::{Cast, SeatView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_protocol::reader::Feature;
use folkmoot_rules::SeatId;
use folkmoot_words::{Words, say};

use crate::base::context::Context;
use crate::base::member_names::member_name;
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::paths;

/// Returns the procedures of a delegation that covers every vote. An earlier contract needs each one by name.
pub fn all_votes(group: &Group) -> Vec<String> {
    let about = &group.state.about;
    let procedures = about.charter.charter.procedures.iter();
    let mut names = if group.has(Feature::DelegatingAllVotes) {
        vec![OWN_PROCEDURES.to_owned()]
    } else {
        procedures.map(|procedure| procedure.name.clone()).collect()
    };
    names.push(UPSTREAM.to_owned());
    names
}

/// Says which votes a delegation covers.
pub fn scope(words: &Words, procedures: &[String]) -> String {
    let has = |wanted: &str| procedures.iter().any(|name| name == wanted);
    match (procedures.is_empty() || has(OWN_PROCEDURES), has(UPSTREAM)) {
        (true, true) => say!(words, "delegated-all"),
        (true, false) => say!(words, "delegated-own"),
        (false, _) => {
            let names = procedures.iter().map(|name| match name.as_str() {
                UPSTREAM => say!(words, "delegated-joint"),
                name => words.quoted_name(name),
            });
            say!(words, "delegated-some", procedures = words.list(names))
        }
    }
}

/// A vote that a delegate cast for another member.
pub struct DelegatedVote {
    pub member: SeatId,
    pub delegate: SeatId,
}

/// Returns the delegated votes that count on a proposal, in order of the members' numbers.
pub fn delegated_votes(group: &Group, proposal: &Proposal) -> Vec<DelegatedVote> {
    let mut votes = Vec::new();
    for ballot in proposal.box_ballots() {
        if ballot.cast_by != ballot.seat {
            votes.push(DelegatedVote {
                member: ballot.seat,
                delegate: ballot.cast_by,
            });
        }
    }
    // Archived ballots are slow to unpack.
    if proposal.view.tally.carried.seats.present() == 0 {
        return votes;
    }
    for ballot in group.ballots(proposal).iter() {
        if let Cast::Carried { delegate, .. } = ballot.cast
            && !ballot.lapsed
        {
            votes.push(DelegatedVote {
                member: ballot.seat,
                delegate,
            });
        }
    }
    votes
}

/// Whether it is worth asking the contract whom a member votes for. A delegation that ended during a vote still counts.
pub fn may_be_delegate(group: &Group, proposal: &Proposal, seat: SeatId) -> bool {
    let delegations = &group.state.about.delegations;
    let has_delegated = |voter| group.history.delegated_at(voter).is_some();
    delegations.iter().any(|given| given.to == seat)
        || proposal.electorate.iter().any(has_delegated)
}

/// Tells a member who has recently delegated to them.
pub(crate) fn notices(cx: Context<'_>, group: &Group, own: &SeatView) -> Vec<Notice> {
    let words = cx.words;
    let all = group.state.about.delegations.iter();
    let received = all.filter(|given| given.to == own.seat && given.until > cx.now());
    let notices = received.filter_map(|given| {
        let at = group
            .history
            .delegated_at(given.seat)
            .filter(|at| RECENT.after(*at) > cx.now())?;
        let title = say!(
            words,
            "delegation-received",
            name = member_name(words, group, given.seat),
            day = words.full_date(given.until),
            scope = scope(words, &given.procedures)
        );
        let key = format!("update/{}/delegation/{}/{at}", group.address(), given.seat);
        let path = paths::below(group.address(), "delegations");
        Some(Notice::update(cx, group, key, title, path, at))
    });
    notices.collect()
}
