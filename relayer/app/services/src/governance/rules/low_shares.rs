//! Finds majorities below half, and other shares below 1%. The contract allows both, but they are rarely intended.

use folkmoot_api::changes::quorum_of;
use folkmoot_api::charter::{CharterSpec, Round};
use folkmoot_api::special_rules::SpecialRule;
use folkmoot_rules::{Base, Fallback, Ratio, Rule};
use folkmoot_words::{Words, say};

use super::rulebook::Rulebook;
use super::table::{RuleId, rows};
use crate::signing::deciding::any_two;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LowShare {
    Majority(Ratio, Base),
    Quorum(Ratio),
    /// The Yes votes that a decision by consent needs.
    Consent(Ratio),
}

pub fn is_below_half(share: Ratio) -> bool {
    share.exceeded_by(1, 2)
}

/// False for [`Ratio::LEAST`], which stands for no minimum.
pub fn is_below_one_percent(share: Ratio) -> bool {
    share != Ratio::LEAST && share.exceeded_by(1, 100)
}

impl LowShare {
    pub fn in_rule(rule: &Rule) -> Vec<Self> {
        let support = match rule {
            Rule::Threshold(vote) => {
                is_below_half(vote.threshold).then_some(Self::Majority(vote.threshold, vote.base))
            }
            Rule::Consent(consent) => consent
                .min_yes
                .filter(|share| is_below_one_percent(*share))
                .map(Self::Consent),
        };
        let quorum = quorum_of(rule).filter(|share| is_below_one_percent(*share));
        support
            .into_iter()
            .chain(quorum.map(Self::Quorum))
            .collect()
    }

    fn in_round(round: &Round) -> Vec<Self> {
        let mut all = Self::in_rule(&round.rule);
        if let Some(Fallback::Rule { rule, .. }) =
            round.resolving.map(|resolving| resolving.fallback)
        {
            let mut in_fallback = Self::in_rule(&rule);
            in_fallback.retain(|share| !all.contains(share));
            all.extend(in_fallback);
        }
        all
    }

    pub fn in_rules(charter: &CharterSpec, special: &[SpecialRule]) -> Vec<(RuleId, Self)> {
        let mut all = Vec::new();
        // "Any two directors" is a low share by design, and its row states the risk.
        for rule in special
            .iter()
            .filter(|rule| !any_two::is_used(charter, rule))
        {
            for share in Self::in_round(&rule.round) {
                all.push((RuleId::SpecialRule(rule.name.clone()), share));
            }
        }
        for procedure in &charter.procedures {
            for share in procedure.round().into_iter().flat_map(Self::in_round) {
                all.push((RuleId::Procedure(procedure.name.clone()), share));
            }
        }
        for share in Self::in_round(&charter.upstream.round) {
            all.push((RuleId::JointVote, share));
        }
        all
    }

    /// Bylaws can give a right to a tenth of all members, and a very large group can have a quorum of 0.5%.
    pub(crate) fn may_be_intended(self, members: u32) -> bool {
        /// A share below 1% is plausible only if it takes more members than this.
        const FEW_MEMBERS: u128 = 9;
        match self {
            Self::Majority(_, Base::Cast) => false,
            // Unanimity that was typed as `1` is exactly 1%.
            Self::Majority(share, Base::Eligible) => !share.reached_by(1, 100),
            Self::Quorum(share) | Self::Consent(share) => {
                !share.reached_by(FEW_MEMBERS, members.into())
            }
        }
    }

    pub fn warning(self, words: &Words) -> String {
        let (key, share) = match self {
            Self::Majority(share, _) => ("rules-warn-low-majority", share),
            Self::Quorum(share) => ("rules-warn-low-quorum", share),
            Self::Consent(share) => ("rules-warn-low-consent", share),
        };
        say!(words, key, share = words.fraction(share))
    }
}

/// Returns a warning for each low share, which starts with the matter that its rule decides.
pub fn low_share_warnings(words: &Words, rules: &Rulebook, members: u32) -> Vec<(RuleId, String)> {
    let found = LowShare::in_rules(&rules.charter, &rules.special.rules);
    if found.is_empty() {
        return Vec::new();
    }
    let mut all = Vec::new();
    for row in rows(words, rules, members) {
        for (id, share) in found.iter().filter(|(id, _)| *id == row.id) {
            all.push((
                id.clone(),
                format!("{}: {}", row.matter, share.warning(words)),
            ));
        }
    }
    all
}
