//! The query `batch`, which answers several queries from one block.

use folkmoot_group::limits::MAX_BATCHED_QUERIES;
use folkmoot_group::msg::{ProposalId, QueryMsg};
use serde_json::Value;

use crate::world::{Group, World};

fn club() -> Group {
    let world = World::new();
    let people = world.crowd("member", 2);
    let group = world.group("Club").people(&people).found();
    people[0].proposes(&group, "Paddles", vec![]);
    group
}

fn batch(group: &Group, queries: Vec<QueryMsg>) -> Result<Vec<Value>, String> {
    group.try_ask(&QueryMsg::Batch { queries })
}

#[test]
fn a_batch_has_the_answers_of_its_queries_in_their_order() {
    let group = club();
    let proposal = ProposalId(1);
    let queries = vec![
        QueryMsg::Content { proposal },
        QueryMsg::Budget {},
        QueryMsg::Roles {},
        QueryMsg::Group {},
    ];
    let singles: Vec<Value> = queries.iter().map(|query| group.ask(query)).collect();
    assert_eq!(batch(&group, queries), Ok(singles));
    assert_eq!(batch(&group, vec![]), Ok(vec![]));
}

#[test]
fn a_batch_fails_with_the_error_of_its_failing_query() {
    let group = club();
    let proposal = ProposalId(7);
    let unknown = QueryMsg::Content { proposal };
    let alone = group.try_ask::<Value>(&unknown).unwrap_err();
    assert_eq!(batch(&group, vec![QueryMsg::Group {}, unknown]), Err(alone));
}

#[test]
fn a_batch_is_limited_and_has_no_batch_in_it() {
    let group = club();
    let of_length = |length| batch(&group, vec![QueryMsg::Group {}; length]);
    assert_eq!(of_length(MAX_BATCHED_QUERIES).unwrap().len(), 50);
    let too_long = of_length(MAX_BATCHED_QUERIES + 1).unwrap_err();
    assert!(
        too_long.contains("at most 50 queries, not 51"),
        "{too_long}"
    );
    let nested = batch(&group, vec![QueryMsg::Batch { queries: vec![] }]).unwrap_err();
    assert!(nested.contains("another batch"), "{nested}");
}
