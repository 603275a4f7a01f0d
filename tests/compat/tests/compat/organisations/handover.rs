//! The Hall in 0.1.4: an open handover, a task, and a member whose membership has ended.

use harness::wait::until;

use super::meetings::holders;
use super::member::Member;
use super::start;
use crate::release::Release;

const HANDOVER: u64 = 1;

#[test]
fn an_open_handover_finishes_before_the_terms_end() {
    let (site, _mailbox) = start(Release::named("3efa8d57"));
    let roy = Member::signed_in(&site, "Roy");
    assert_eq!(holders(&roy, "board"), ["Rob", "Sol", "Sue"]);
    // It needs three votes, so the two from before the upgrade must count.
    roy.vote_yes("hall", HANDOVER);
    until("the handover has three votes", || {
        roy.lines("hall", "proposals", &["voted"]) == ["3"]
    });

    // Members have a week to object.
    site.pass_days(7);
    let roy = Member::signed_in(&site, "Roy");
    until("the winners are in office", || {
        holders(&roy, "board") == ["Hedy", "Roy", "Sue"]
    });
    assert_eq!(holders(&roy, "chair"), ["Sol"]);
}

#[test]
fn a_task_stays_open_and_an_ended_membership_stays_ended() {
    let (site, _mailbox) = start(Release::named("3efa8d57"));
    Member::signed_in(&site, "Roy").assert_page_shows("/", "Paint the door");
    let former = Member::signed_in(&site, "Hugo").lines("hall", "people?status=former", &["name"]);
    assert!(former.contains(&"Tom".to_owned()), "{former:?}");
}
