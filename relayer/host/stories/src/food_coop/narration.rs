//! The terminal's story of the groups that a visitor then joins in the browser.

use super::script::{
    BAKERY, BAKERY_VOTES, FARM, FARM_VOTES, FUNDERS, GUESTS, JOINT, NETWORK, PURCHASES,
    REVIEW_DAYS, RIVERSIDE, RIVERSIDE_VOTES, TEAM, Votes,
};
use crate::narration::step::euros;

/// One part of the story.
#[derive(Debug)]
pub struct Chapter {
    /// The chapter's title.
    pub heading: &'static str,
    /// The events so far.
    pub paragraphs: Vec<String>,
    /// The visitor's remaining tasks.
    pub task: &'static str,
}

fn count(votes: Votes, mark: char) -> usize {
    votes.matches(mark).count()
}

fn score(votes: Votes) -> String {
    format!("{} yes and {} no", count(votes, 'y'), count(votes, 'n'))
}

pub(crate) fn joint_decision() -> Chapter {
    let motion = &JOINT[0];
    let cost = motion.payment.map_or(0, |(_, amount)| amount);
    let yes = count(RIVERSIDE_VOTES, 'y');
    // The later guests have voted no.
    let no = count(RIVERSIDE_VOTES, 'n') + GUESTS - 1;
    Chapter {
        heading: "Three co-ops decide together",
        paragraphs: vec![
            format!(
                "A farm, a bakery and a food co-op have formed the {NETWORK}. The farm proposes \"{}\", for {}. Each \
                 co-op votes by its own rules, and two of the three must agree.",
                motion.title,
                euros(cost.into())
            ),
            format!("{FARM} votes yes, with {}.", score(FARM_VOTES)),
            format!("{BAKERY} votes no, with {}.", score(BAKERY_VOTES)),
            format!("{RIVERSIDE} has {yes} yes and {no} no, and needs one more yes."),
        ],
        task: "Your task: cast the food co-op's last vote, which decides for all three.",
    }
}

pub(crate) fn review() -> Chapter {
    let purchase = &PURCHASES[0];
    Chapter {
        heading: "A team goes ahead, unless its funders stop it",
        paragraphs: vec![format!(
            "The {TEAM} has decided on \"{}\", for {}. It needs nobody's approval, but the {FUNDERS} have \
             less than {REVIEW_DAYS} days left to veto the payment.",
            purchase.title,
            euros(purchase.euros.into())
        )],
        task: "Your task, as a funder: skip to the deadline and let it be paid, or stop it.",
    }
}
