//! Counts the statements, commits and syncs of a vote and of an idle site.
//!
//! Nothing is timed. Periodic work can only add to a count, so each budget applies to the cheapest of several samples.
//! The log of statements doesn't include the chain's own database.

use harness::mailbox::Mailbox;
use harness::wait::eventually;
use serde_json::Value;

use super::club::{Sessions, journal_height, wait_for_journal};
use super::recorder::{Event, Recorder};
use crate::cli::serve::site::Site;

const VOTES: usize = 5;
const MAX_VOTE_STATEMENTS: usize = 48;
const MAX_VOTE_COMMITS: usize = 7;
/// The ballot, the record of its transaction, and the block.
const VOTE_SYNCS: usize = 3;
/// An idle site makes a block every 5 seconds.
const MAX_STATEMENTS_PER_EMPTY_BLOCK: usize = 4;
/// A site inspects its files after a start and after a change, so its first samples aren't idle.
const MAX_IDLE_SAMPLES: usize = 20;
/// The tasks that work for a vote. Requests and jobs belong to no task, and all other tasks are periodic.
const VOTE_TASKS: [&str; 3] = ["ballot writer", "scheduler", "journal"];

#[derive(Debug)]
struct Statement {
    task: Option<String>,
    sql: String,
}

#[derive(Debug)]
struct Cost {
    statements: Vec<Statement>,
    /// The file of each commit and of each sync.
    commits: Vec<String>,
    syncs: Vec<String>,
}

fn statements(site: &Site) -> Vec<Statement> {
    let mut statements = Vec::new();
    for line in site.log().lines() {
        // The last line may be incomplete.
        let Ok(entry) = serde_json::from_str::<Value>(line) else {
            continue;
        };
        // A short statement is its own summary.
        let texts = [&entry["db.statement"], &entry["summary"]].map(Value::as_str);
        let sql = texts.into_iter().flatten().find(|sql| !sql.is_empty());
        for sql in sql.unwrap_or_default().split(';').map(str::trim) {
            if !sql.is_empty() {
                statements.push(Statement {
                    task: entry["span"]["task"].as_str().map(str::to_owned),
                    sql: sql.to_owned(),
                });
            }
        }
    }
    statements
}

/// Counts from opening the proposal until the next page has the vote.
fn cost_of_vote(site: &Site, recorder: &Recorder, club: &Sessions, proposal: usize) -> Cost {
    let mut member = club.member(site, "Hugo");
    let page = club.proposal_page(proposal);
    let earlier_statements = statements(site).len();
    let earlier_events = recorder.position();
    member.vote(&page, "vote1", &[("choice", "yes")]);
    wait_for_journal(site);

    let mut cost = Cost {
        statements: statements(site).split_off(earlier_statements),
        commits: Vec::new(),
        syncs: Vec::new(),
    };
    cost.statements.retain(|statement| {
        let task = statement.task.as_deref();
        task.is_none_or(|task| VOTE_TASKS.contains(&task))
    });
    for event in recorder.events_since(earlier_events) {
        match event {
            Event::Commit { file } => cost.commits.push(file),
            Event::Sync { file, .. } => cost.syncs.push(file),
            Event::Response(_) => {}
        }
    }
    member.waits_for(&page, "You voted");
    cost
}

/// Returns the statements from one empty block to the second after it.
fn statements_of_two_empty_blocks(site: &Site) -> Vec<Statement> {
    let wait_for_height = |height| {
        eventually("an empty block is made", || {
            (journal_height(site) >= height).then_some(())
        });
    };
    let first = journal_height(site) + 1;
    wait_for_height(first);
    let earlier = statements(site).len();
    wait_for_height(first + 2);
    statements(site).split_off(earlier)
}

#[test]
fn a_vote_and_an_idle_site_stay_within_their_budgets() {
    let mailbox = Mailbox::open();
    let (mut site, club) = Sessions::found(&mailbox, VOTES);
    site.environment.extend([
        ("FOLKMOOT_LOG", "sqlx::query=debug"),
        ("FOLKMOOT_LOG_FORMAT", "json"),
    ]);
    let recorder = Recorder::start(&mut site);
    wait_for_journal(&site);

    let votes = (1..=VOTES).map(|proposal| cost_of_vote(&site, &recorder, &club, proposal));
    let votes: Vec<_> = votes.collect();
    let least = |count: fn(&Cost) -> usize| votes.iter().map(count).min().unwrap();
    let statements = least(|cost| cost.statements.len());
    let commits = least(|cost| cost.commits.len());
    let syncs = least(|cost| cost.syncs.len());
    println!("a vote: {statements} statements, {commits} commits, {syncs} syncs");
    println!("{votes:?}");
    assert!((1..=MAX_VOTE_STATEMENTS).contains(&statements));
    assert!((VOTE_SYNCS..=MAX_VOTE_COMMITS).contains(&commits));
    assert_eq!(syncs, VOTE_SYNCS);

    let has_idle_sample = (0..MAX_IDLE_SAMPLES).any(|_| {
        let sample = statements_of_two_empty_blocks(&site);
        println!("two empty blocks: {} statements", sample.len());
        for Statement { task, sql } in &sample {
            println!("  {task:?}: {sql}");
        }
        sample.len() <= 2 * MAX_STATEMENTS_PER_EMPTY_BLOCK
    });
    assert!(has_idle_sample);
}
