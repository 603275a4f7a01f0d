//! The rounds of a count by single transferable vote.

use askama::Template;
use folkmoot_api::ballot_box::VoteView;
use folkmoot_counting::stv::{Round, SCALE, Step, TieBreak};
use folkmoot_journal::{Group, Proposal};
use folkmoot_words::{Language, Words, say};

use crate::request::RequestContext;
use crate::ui::Facts;

#[derive(Template)]
#[template(path = "elections/rounds.html")]
pub(super) struct Rounds {
    summary: String,
    quota: String,
    /// Each round's heading, explanation and totals.
    all: Vec<(String, String, Facts)>,
}

impl askama::filters::HtmlSafe for Rounds {}

impl Rounds {
    /// Returns `None` for other voting methods.
    pub(super) fn of(
        req: &RequestContext,
        group: &Group,
        proposal: &Proposal,
        vote: &VoteView,
    ) -> Option<Self> {
        let words = &req.words;
        let rankings: Vec<_> = proposal
            .box_ballots()
            .iter()
            .filter_map(|one| one.candidates.as_deref())
            .collect();
        let (count, _) =
            folkmoot_booth::recount_election(vote, &rankings, proposal.election_result()).ok()?;
        let stv = count.stv?;
        let names: Vec<_> = stv
            .candidates
            .iter()
            .map(|seat| req.member_name(group, *seat))
            .collect();
        let rounds = (1_usize..).zip(&stv.count.rounds).map(|(number, round)| {
            let lost = (req.t("stv-non-transferable"), &round.non_transferable);
            let totals = names.iter().cloned().zip(&round.votes).chain([lost]);
            let totals = totals
                .filter(|(_, units)| **units > 0)
                .map(|(name, units)| (name, votes(words, *units).into()));
            (
                say!(words, "stv-round", number = number),
                explain(words, round, &names),
                Facts(totals.collect()),
            )
        });
        Some(Self {
            summary: req.t("stv-rounds"),
            quota: say!(words, "stv-quota", count = stv.count.quota),
            all: rounds.collect(),
        })
    }
}

fn explain(words: &Words, round: &Round, names: &[String]) -> String {
    let list = |indices: &[usize]| {
        words.list(
            indices
                .iter()
                .filter_map(|index| names.get(*index).cloned()),
        )
    };
    let step = match &round.step {
        Step::FirstPreferences => say!(words, "stv-first"),
        Step::Surplus(winner) => say!(words, "stv-surplus", name = list(&[*winner])),
        Step::Exclusion(last) => say!(words, "stv-exclusion", names = list(last)),
    };
    let tie = round.tie.as_ref().map(|tie| {
        let names = list(&tie.candidates);
        match tie.broken_by {
            TieBreak::EarlierRound(index) => {
                say!(words, "stv-tie", names = names, number = index + 1)
            }
            TieBreak::NoEffect => say!(words, "stv-harmless-tie", names = names),
            TieBreak::Lot => say!(words, "stv-tie-by-preferences", names = names),
        }
    });
    let elected = (!round.elected.is_empty())
        .then(|| say!(words, "stv-wins", names = list(&round.elected)) + ".");
    [step]
        .into_iter()
        .chain(tie)
        .chain(elected)
        .collect::<Vec<_>>()
        .join(" ")
}

/// Keeps all five decimals, because the last can decide a round.
fn votes(words: &Words, units: u64) -> String {
    let point = if words.language == Language::English {
        '.'
    } else {
        ','
    };
    let exact = format!("{}{point}{:05}", units / SCALE, units % SCALE);
    exact
        .trim_end_matches('0')
        .trim_end_matches(point)
        .to_owned()
}
