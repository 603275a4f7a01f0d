//! Suggestions and warnings for rules that are valid, but could cost the members their control.

use folkmoot_api::action::ActionKind;
use folkmoot_api::changes::quorum_of;
use folkmoot_api::charter::{Procedure, Round};
use folkmoot_api::special_rules::Topic;
use folkmoot_rules::{Base, Ratio, Rule};
use folkmoot_words::{Words, say};

use super::low_shares::low_share_warnings;
use super::rulebook::Rulebook;
use super::table::needed_turnout;

/// Until a group exists, the advice assumes that one in this many of its listed members will sign in.
const LISTED_PER_VOTER: u32 = 5;

/// The size of a group. Only the members who have signed in count towards a quorum on the site.
#[derive(Clone, Copy)]
pub enum VoterCount {
    SignedIn(u32),
    /// The voting members on a founder's list.
    Listed(u32),
}

/// Returns a yearly number of admissions or removals that is below half of a recall's quorum, and at least 1.
pub fn suggested_people_per_year(rules: &Rulebook, voters: VoterCount) -> u32 {
    let signed_in = match voters {
        VoterCount::SignedIn(count) => count,
        VoterCount::Listed(count) => count.div_ceil(LISTED_PER_VOTER),
    };
    let quorum = needed_turnout(
        &rules.recall_round().rule,
        signed_in,
        rules.special.quorum_cap,
    );
    (quorum.saturating_sub(1) / 2).max(1)
}

/// Returns a sentence or two for each risk.
pub fn warnings(words: &Words, rules: &Rulebook, voters: VoterCount) -> Vec<String> {
    let (members, too_many_people) = match voters {
        VoterCount::SignedIn(count) => (count, "rules-warn-people"),
        VoterCount::Listed(count) => (count, "rules-warn-people-listed"),
    };
    let low_shares = low_share_warnings(words, rules, members);
    let mut all: Vec<_> = low_shares.into_iter().map(|(_, warning)| warning).collect();
    let suggested = suggested_people_per_year(rules, voters);
    let admitted = yearly_total(rules, &[Topic::Admit]);
    let count = admitted.max(yearly_total(rules, &[Topic::Suspend, Topic::Expel]));
    if count > suggested {
        all.push(say!(
            words,
            too_many_people,
            count = count,
            suggested = suggested
        ));
    }
    let procedures = rules.charter.procedures.iter().filter_map(Procedure::round);
    // Confirming a room's election is meant to outlast the meeting.
    let confirmation = rules.special.members_rule(&Topic::Elect);
    let confirmation = confirmation.filter(|_| rules.elects_in_room());
    let special = rules.special.rules.iter();
    let special = special.filter(|rule| Some(*rule) != confirmation);
    let mut rounds = procedures.chain(special.map(|rule| &rule.round));
    if rules.meetings.is_some() && rounds.any(lacks_quorum) {
        all.push(say!(words, "rules-warn-meetings"));
    }
    let amending = rules.procedure_for(ActionKind::AmendCharter);
    let amending = amending.and_then(Procedure::round);
    if amending.is_some_and(passes_with_one_vote) {
        all.push(say!(words, "rules-warn-one-vote"));
    }
    if amending.is_some_and(|round| needs_everybody(round, members, rules.special.quorum_cap)) {
        all.push(say!(words, "rules-warn-everybody"));
    }
    all
}

/// Each rule has its own limit, so several rules add up.
fn yearly_total(rules: &Rulebook, topics: &[Topic]) -> u32 {
    let powers = rules
        .special
        .rules
        .iter()
        .filter(|rule| rule.office.is_some());
    powers
        .filter(|rule| topics.iter().any(|topic| rule.has(topic)))
        .fold(0, |sum, rule| rule.people_per_year.saturating_add(sum))
}

fn lacks_quorum(round: &Round) -> bool {
    quorum_of(&round.rule).is_none_or(|quorum| quorum == Ratio::LEAST)
}

/// False if everybody is needed only because the group is very small.
fn needs_everybody(round: &Round, members: u32, cap: Option<u32>) -> bool {
    const MANY: u32 = 1_000;
    if let Rule::Threshold(rule) = round.rule
        && rule.base == Base::Eligible
        && !rule.threshold.reached_by((MANY - 1).into(), MANY.into())
    {
        return true;
    }
    needed_turnout(&round.rule, MANY, None) == MANY
        && needed_turnout(&round.rule, members, cap) == members
}

fn passes_with_one_vote(round: &Round) -> bool {
    let counts_only_ballots = match round.rule {
        Rule::Threshold(rule) => rule.base == Base::Cast,
        Rule::Consent(rule) => rule.min_yes.is_none(),
    };
    counts_only_ballots && lacks_quorum(round)
}
