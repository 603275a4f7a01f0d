//! Tests each fault through a raw client, which doesn't retry or repair responses. The tests run against the embedded
//! chain, and against wasmd with `scripts/wasmd-tests`.

mod node {
    pub mod application;
    pub mod chain;
    pub mod gateway;
    pub mod socket;
    pub mod stage;
}

/// Defines each test twice: for the embedded chain and for wasmd.
macro_rules! on_both {
    ($($test:ident => $topic:ident;)*) => {
        mod embedded {
            $(#[tokio::test]
            async fn $test() {
                super::node::$topic::$test(&super::node::stage::Stage::embedded().await).await;
            })*
        }

        mod wasmd {
            $(#[tokio::test]
            #[ignore = "needs wasmd"]
            async fn $test() {
                super::node::$topic::$test(&super::node::stage::Stage::wasmd().await).await;
            })*
        }
    };
}

on_both! {
    nothing_is_changed_without_a_fault => gateway;
    statuses_come_with_their_usual_bodies => gateway;
    pages_and_error_bodies_come_as_good_answers => gateway;
    a_node_that_is_gone_has_seen_nothing => gateway;
    a_cut_answer_is_half_and_its_request_arrived => gateway;
    what_arrives_twice_happens_once => gateway;
    a_held_answer_comes_when_its_gate_opens => gateway;
    a_late_answer_is_late => gateway;
    a_fault_shows_with_its_methods_and_so_many_times => gateway;
    chance_is_the_same_from_the_same_seed => gateway;
    a_refusal_has_its_code_and_text => application;
    a_transaction_is_swallowed => application;
    a_simulation_tells_too_little_gas => application;
    a_node_behind_answers_as_a_shorter_chain => chain;
    a_node_that_catches_up_says_so => chain;
    a_stalled_node_stays_where_it_is => chain;
    a_stale_state_is_that_of_its_height => chain;
    a_chain_set_back_goes_on_from_there => chain;
    another_chain_has_another_name => chain;
    pruned_blocks_are_not_available => chain;
    results_that_are_gone_and_that_are_not_kept => chain;
    a_block_nobody_can_parse => chain;
    a_hidden_transaction_is_in_its_block => chain;
    a_node_without_an_index_says_so => chain;
    blocks_are_announced_unless_the_node_stalls => socket;
    a_socket_is_refused => socket;
}

#[tokio::test]
async fn a_contract_that_upgraded_itself_has_one_more_field() {
    node::application::a_newer_contract(&node::stage::Stage::embedded().await).await;
}
