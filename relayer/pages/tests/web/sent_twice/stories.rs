//! Plays other tests again, while their members repeat each form that moves money or changes a membership. A crawler
//! can't reach these forms, or can't fill them in.

use harness::browser::repeating;

/// Each line has a new test's name, the forms to repeat, and a test in which they succeed.
macro_rules! stories {
    ($($name:ident: $forms:expr => $story:path;)*) => {
        $(
            #[test]
            fn $name() {
                repeating(&$forms, $story);
            }
        )*
    };
}

stories! {
    a_repayment: ["record-income", "confirm-entry", "mark-paid"]
        => crate::books::a_repayment_is_voted_on_paid_and_found_in_the_banks_statement;
    several_payments: ["propose/spend-several", "mark-paid"]
        => crate::books::identical_payments_in_one_proposal_are_marked_paid_one_by_one;
    a_members_bank_details: ["/bank-details", "keep-bank-details"]
        => crate::books::a_change_of_bank_details_is_announced_and_can_be_cancelled;
    a_disputed_bank_account: ["enter-account", "sign-account", "object-to-account", "propose-account", "apply-account"]
        => crate::bank_accounts::members_hear_of_a_change_and_one_objection_leads_to_a_vote;
    a_cancelled_payment: ["cancel-payment", "return-payment"]
        => crate::books_mistakes::a_repeated_receipt_is_pointed_out_and_its_payee_cancels_the_payment;
    a_vote_on_cancelling: ["vote-on-cancelling"]
        => crate::books_mistakes::a_vote_on_cancelling_holds_a_payment_once_and_voters_learn_if_it_was_paid;
    a_banks_fee: ["record-charges"]
        => crate::books_statements::the_transfer_with_the_reference_wins_and_a_fee_is_recorded_as_a_charge;
    a_statements_row: ["row-books", "row-transfer"]
        => crate::bank_transfers::a_row_of_the_statement_chooses_its_books_or_its_obligation;
    a_bounced_share: ["pay-share", "transfer-take-back", "transfer-enter"]
        => crate::bank_transfers::a_share_that_bounced_returns_to_a_leavers_books;
    a_share_that_arrives_twice: ["transfer-arrived", "transfer-back", "transfer-set-off"]
        => crate::bank_transfers::both_clubs_are_warned_of_a_share_that_arrives_twice_or_bounces;
    a_write_off: ["transfer-write-off", "record-received"]
        => crate::bank_transfers::closing_a_debt_shows_what_arrived_and_what_was_written_off;
    an_earlier_transfer: ["transfer-count"]
        => crate::bank_transfers::a_payment_outlives_the_partners_restore;
    a_former_partners_claim: ["pay-claim", "transfer-paid"]
        => crate::remote_parts::a_former_partner_learns_of_new_bank_accounts_only_until_it_has_paid_its_claim;
    a_correction_after_leaving: ["correct-books"]
        => crate::remote_parts::a_leaver_confirms_an_entry_and_reads_its_balance_on_its_own_site;
    a_payment_to_check: ["confirm-payment"]
        => crate::payments_to_check::a_payment_that_passed_without_the_holder_needs_two_different_members;
    a_leaving_account_holder: ["books/leave", "accept-handover"]
        => crate::joint_books::an_account_holder_that_leaves_pays_what_was_approved_and_hands_over_the_rest;
    further_shares: ["books/ask", "books/pay-in"]
        => crate::joint_books::each_partner_decides_whether_to_pay_in_more;
    closing_a_venture: ["books/close"]
        => crate::joint_books::closing_shares_out_income_to_the_cent;
    another_account_holder: ["books/holder"]
        => crate::venture_changes::a_partner_on_another_site_becomes_the_account_holder_by_a_decision;
    starting_joint_books: ["books/start", "agree"]
        => crate::joint_books_setups::an_existing_joint_group_starts_books_by_a_decision;
    a_funding_round: ["funding/pay-in", "funding/round", "funding/take-back", "do/leave"]
        => crate::funding::a_round_pays_a_supplier_and_a_funder_leaves_with_what_is_hers;
    a_contested_stake: ["confirm-stake", "contest-stake", "funding/record", "funding/accept", "funding/commit"]
        => crate::funding::every_member_is_told_of_a_share_and_a_contested_one_needs_a_vote;
    a_committees_budget: ["propose/committee", "propose/top-up", "propose/end-committee"]
        => crate::committees::a_committee_of_ticked_members_spends_a_budget_and_returns_the_rest;
    an_allowance: ["do/spend-allowance"]
        => crate::payments::an_allowance_is_given_by_a_form_shows_what_is_left_and_is_not_overspent;
    a_shared_cost: ["payment-limit", "pay-within-limit", "put-to-vote"]
        => crate::sharing_terms::a_limit_covers_paying_only_while_a_decision_says_so_and_enough_is_left;
    a_members_payment: ["answer-payment", "split-payment"]
        => crate::member_accounts::a_suggestion_takes_one_click_before_or_after_recording;
    earlier_shares: ["opening-capital", "confirm-correction"]
        => crate::member_accounts::earlier_shares_need_a_second_member_and_stakes_must_be_switched_on;
    repaying_a_share: ["repay-capital"]
        => crate::board::choosing::the_board_repays_a_share;
    the_opening_figures: ["enter-opening"]
        => crate::opening::the_treasurer_reads_why_the_shares_were_discarded_until_a_listed_member_is_erased;
    ending_a_membership: ["end-membership", "answer-list", "remove-ended", "restore-membership"]
        => crate::member_list::an_ended_member_is_mailed_once_and_undoes_the_ending_with_one_click;
    inviting_one_member: ["invite-member", "change-entry-detach"]
        => crate::member_list::a_member_is_invited_from_her_page_after_her_first_invitation_has_ended;
    a_later_list: ["invite", "ask-to-join", "requests", "claim"]
        => crate::invitations::a_later_list_and_requests_to_join_each_take_one_decision;
    suspending_votes: ["propose/suspend", "propose/restore-vote"]
        => crate::board::membership::the_list_of_arrears_leads_to_suspending_votes_and_giving_them_back;
    an_expulsion: ["propose/remove"]
        => crate::board::membership::a_suspended_member_hears_of_her_expulsion_and_wins_her_appeal;
    a_member_group: ["propose/admit-group", "propose/change"]
        => crate::names::a_member_group_can_be_admitted_and_renamed_as_bikes_at_work;
    a_new_holder: ["propose/new-holder"]
        => crate::names::only_its_own_form_gives_a_membership_away;
    replacing_a_delegate: ["federation/replace"]
        => crate::federation::groups::a_delegate_votes_until_her_coop_has_decided_to_take_over;
    handing_over: ["federation/hand-over"]
        => crate::federation::successors::a_delegate_hands_over_with_one_signature_and_the_coop_keeps_everything;
    admitting_a_coop: ["federation/admit"]
        => crate::federation::delegates::a_later_coop_owes_dues_and_a_later_officer_has_neither_dues_nor_a_vote;
    a_coop_leaves_its_federation: ["propose/leave-group"]
        => crate::federation::groups::a_coop_on_another_site_takes_over_its_vote_and_its_debt_and_then_leaves;
}
