//! The storage cost of a vote, in keys and bytes. It doesn't depend on the text or the number of members or votes.
//!
//! `cargo test --workspace --test suite cost -- --nocapture` prints the table for docs/performance.md.

use folkmoot_group::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_rules::Choice;

use crate::world::{Group, Person, Proposal, Touched, World, spec};

const TEXTS: [usize; 3] = [0, 10_000, 25_000];
const MEMBERS: [usize; 3] = [3, 50, 5_000];
/// Large groups are founded in several messages of this size.
const SEATS_A_MESSAGE: usize = 200;
/// The tolerance in bytes. Numbers in keys have a fixed length, but those in values vary: a seat, a proposal and a
/// tally's eight parts.
const DIGITS: usize = 16;

/// What one message read and wrote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Cost {
    reads: Touched,
    writes: Touched,
}

fn cost_of(world: &World) -> Cost {
    Cost {
        reads: world.meter().reads(),
        writes: world.meter().writes(),
    }
}

/// Founds a group of `count` members. The first signs ballots, and the others send transactions.
fn group_of(world: &World, count: usize) -> (Group, Vec<Person>) {
    let mut people = vec![world.ethereum("a signer")];
    people.extend(world.crowd("member", count - 1));
    let founding = world.group(&format!("Group of {count}")).unfinished();
    let founder = founding.founder();
    let group = founding.found();
    for chunk in people.chunks(SEATS_A_MESSAGE) {
        let seats = chunk.iter().map(Person::seat).collect();
        world
            .attempt(&founder, &group.address, &ExecuteMsg::AddSeats { seats })
            .ok();
    }
    world
        .attempt(&founder, &group.address, &ExecuteMsg::Found {})
        .ok();
    (group, people)
}

fn proposal_of(person: &Person, group: &Group, bytes: usize) -> Proposal {
    let text = Text::Stored("x".repeat(bytes));
    person.proposes_spec(
        group,
        ProposalSpec {
            text,
            ..spec("A proposal", vec![])
        },
    )
}

/// The cost of each step of a proposal, for one text length and group size.
struct Row {
    text: usize,
    members: usize,
    propose: Cost,
    first: Cost,
    last: Cost,
    signed: Cost,
    /// Set if the proposal passed.
    execute: Option<Cost>,
}

fn measured(world: &World, group: &Group, people: &[Person], text: usize) -> Row {
    let proposal = proposal_of(&people[1], group, text);
    // Open another proposal, so that opening is the last thing metered.
    let propose = {
        let again = proposal_of(&people[1], group, text);
        assert_ne!(again.id, proposal.id);
        cost_of(world)
    };
    let vote = |person: &Person| {
        person.votes(&proposal, Choice::Yes);
        cost_of(world)
    };
    let (first, last) = (vote(&people[1]), vote(people.last().unwrap()));
    let signed = vote(&people[0]);
    world.advance_to(proposal.deadline());
    let executed = proposal
        .execution()
        .outcome()
        .is_ok()
        .then(|| cost_of(world));
    Row {
        text,
        members: people.len(),
        propose,
        first,
        last,
        signed,
        execute: executed,
    }
}

#[test]
fn a_vote_costs_the_same_at_any_text_and_membership() {
    let world = World::new().without_dumps();
    let mut rows = vec![];
    for members in MEMBERS {
        let (group, people) = group_of(&world, members);
        rows.extend(TEXTS.map(|text| measured(&world, &group, &people, text)));
    }
    print_table(&rows);
    let steps: [(&str, Step); 3] = [
        ("first vote", |row| row.first),
        ("last vote", |row| row.last),
        ("signed ballot", |row| row.signed),
    ];
    for (step, cost) in steps {
        let base = cost(&rows[0]);
        for row in &rows {
            let cost = cost(row);
            let at = format!(
                "{step} at {} bytes of text and {} members",
                row.text, row.members
            );
            assert_eq!(
                (cost.reads.keys, cost.writes.keys),
                (base.reads.keys, base.writes.keys),
                "{at}"
            );
            for (bytes, base) in [
                (cost.reads.bytes, base.reads.bytes),
                (cost.writes.bytes, base.writes.bytes),
            ] {
                assert!(
                    bytes.abs_diff(base) <= DIGITS,
                    "{at}: {bytes} bytes, {base} at least"
                );
            }
            // The text length makes no difference at all.
            let same_group = rows
                .iter()
                .find(|other| other.members == row.members)
                .unwrap();
            assert!(
                cost.reads
                    .bytes
                    .abs_diff(self::step(same_group, step).reads.bytes)
                    <= 4,
                "{at}"
            );
        }
    }
    // A vote must never cost more than opening the proposal.
    for row in &rows {
        assert!(row.first.writes.keys <= row.propose.writes.keys);
        assert!(row.first.writes.bytes <= row.propose.writes.bytes);
    }
}

/// Selects one step's cost from a row.
type Step = fn(&Row) -> Cost;

fn step(row: &Row, name: &str) -> Cost {
    match name {
        "first vote" => row.first,
        "last vote" => row.last,
        _ => row.signed,
    }
}

/// The hundredth vote costs the same as the second.
#[test]
fn a_vote_costs_the_same_after_any_number_of_votes() {
    let world = World::new().without_dumps();
    let (group, people) = group_of(&world, 100);
    let proposal = proposal_of(&people[1], &group, 10);
    let costs: Vec<Cost> = people[1..]
        .iter()
        .map(|person| {
            person.votes(&proposal, Choice::Yes);
            let twice = world.meter().read_twice();
            assert!(twice.is_empty(), "a ballot reads nothing twice: {twice:?}");
            cost_of(&world)
        })
        .collect();
    for cost in &costs {
        assert_eq!(
            (cost.reads.keys, cost.writes.keys),
            (costs[0].reads.keys, costs[0].writes.keys)
        );
        // The tally is stored from the first vote on.
        assert!(cost.reads.bytes.abs_diff(costs[1].reads.bytes) <= 2 * DIGITS);
        assert!(cost.writes.bytes.abs_diff(costs[1].writes.bytes) <= DIGITS);
    }
}

#[test]
fn executing_never_reads_the_text() {
    let world = World::new().without_dumps();
    let (group, people) = group_of(&world, 3);
    let costs = TEXTS.map(|text| measured(&world, &group, &people, text).execute.unwrap());
    for cost in costs {
        assert_eq!(
            (cost.reads.keys, cost.writes.keys),
            (costs[0].reads.keys, costs[0].writes.keys)
        );
        assert!(cost.reads.bytes.abs_diff(costs[0].reads.bytes) <= DIGITS);
    }
}

#[test]
fn a_ballot_in_a_batch_costs_no_more_than_alone() {
    let world = World::new().without_dumps();
    let signers: Vec<Person> = (0..20)
        .map(|number| world.ethereum(&format!("signer {number}")))
        .collect();
    let host = world.cosmos("a host");
    let group = world
        .group("Signers")
        .people(&signers)
        .people([&host])
        .found();
    let proposal = host.proposes(&group, "By signature", vec![]);
    signers[0].votes(&proposal, Choice::Yes);
    let alone = cost_of(&world);
    let ballots = signers[1..]
        .iter()
        .map(|signer| signer.signs(&proposal, Choice::Yes))
        .collect();
    world.carries(&proposal, ballots);
    let batch = cost_of(&world);
    assert!(
        batch.reads.keys <= 19 * alone.reads.keys && batch.writes.keys <= 19 * alone.writes.keys,
        "{alone:?} {batch:?}"
    );
}

#[expect(clippy::print_stdout, reason = "the table is for docs/performance.md")]
fn print_table(rows: &[Row]) {
    println!("| members | text | step | keys read | bytes read | keys written | bytes written |");
    println!("|---|---|---|---|---|---|---|");
    for row in rows {
        let steps = [
            ("propose", Some(row.propose)),
            ("first vote", Some(row.first)),
            ("last vote", Some(row.last)),
            ("signed ballot", Some(row.signed)),
            ("execute", row.execute),
        ];
        for (name, cost) in steps {
            let Some(Cost { reads, writes }) = cost else {
                continue;
            };
            println!(
                "| {} | {} | {name} | {} | {} | {} | {} |",
                row.members, row.text, reads.keys, reads.bytes, writes.keys, writes.bytes
            );
        }
    }
}
