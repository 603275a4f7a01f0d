//! Opens a default site after seven months of use, and carries on. `organisations.sh` describes its groups and people.

mod balances;
mod claims;
mod devices;
mod handover;
mod meetings;
mod member;
mod member_list;

use harness::browser::repeating;
use harness::mailbox::Mailbox;
use harness::wait::until;
use serde_json::json;

use self::member::Member;
use crate::release::Release;
use crate::site::hosted::Hosted;
use crate::site::recorded_answers::assert_same_answers;

fn start(release: Release) -> (Hosted, Mailbox) {
    let mailbox = Mailbox::open();
    let mut site = Hosted::of(release, "organisations");
    site.use_mailbox(&mailbox);
    site.start();
    (site, mailbox)
}

#[test]
fn every_group_gives_the_same_answers() {
    for release in Release::all_with("organisations") {
        let (site, _mailbox) = start(release);
        assert_same_answers(&site);
    }
}

#[test]
fn people_who_never_signed_in_keep_their_accounts_with_or_without_a_name() {
    let (site, _mailbox) = start(Release::named("80006bb4"));
    let ada = Member::signed_in(&site, "Ada");
    assert_eq!(
        ada.lines(
            "riverside",
            "books/accounts",
            &["name", "due", "paid", "capital"]
        ),
        [
            // Otto and Pia, whose names the release deleted.
            ", 6000, 0",
            ", 6000, 10000",
            "Ada Quill, 14000, 4000, 10000",
            "Bo Lindqvist, 14000, 0, 10000",
            "Cy Moreau, 14000, 0, 10000",
            "Nora Weiss, 10000, 0, 10000",
            "Ria Novak, 20000, 8000, 10000",
            "Rob Tanaka, 9000, 0, 10000",
            "Una Petrov, 0, 0",
        ]
    );
    assert_eq!(
        ada.lines("riverside", "invitations", &["batch", "count", "joined"]),
        ["1, 7, 4", "2, 1, 0"]
    );
    for (batch, expected) in [(1, "Nora Weiss, expired"), (2, "Una Petrov, sent")] {
        let route = format!("invitations/{batch}/people");
        let mut absent = ada.lines("riverside", &route, &["name", "status"]);
        absent.retain(|line| !line.ends_with("joined"));
        assert_eq!(absent, [expected]);
    }
}

#[test]
fn two_officers_say_who_is_a_member_and_the_treasurer_adds_the_missed_dues() {
    let (site, _mailbox) = start(Release::named("80006bb4"));
    let [ada, bo] = ["Ada", "Bo"].map(|name| Member::signed_in(&site, name));
    assert!(bo.inbox().to_string().contains("Check who is a member"));
    assert_eq!(
        bo.lines("riverside", "people?status=unconfirmed", &["name"]),
        ["Nora Weiss", "Una Petrov"]
    );
    let mut changes = Vec::new();
    for account in ada.items("riverside", "books/accounts") {
        let change = match account["name"].as_str().unwrap() {
            "Nora Weiss" => json!({ "confirm": {} }),
            "Una Petrov" => json!("dismiss"),
            "" if account["paid"] == "10000" => json!({ "confirm": { "name": "Pia Santos" } }),
            "" => json!("erase"),
            _ => continue,
        };
        changes.push(json!({ "member": account["member"], "change": change }));
    }
    bo.post(
        "riverside",
        "member-list/changes",
        &json!({ "changes": changes }),
    );
    let request = &ada.get("riverside", "member-list/waiting")["requests"][0];
    ada.post(
        "riverside",
        "member-list/answer",
        &json!({ "id": request["id"], "confirm": true }),
    );
    let draft = &ada.items("riverside", "books/corrections")[0];
    ada.post(
        "riverside",
        "books/corrections/answer",
        &json!({ "id": draft["id"], "confirm": true }),
    );

    // Seven months cost $140. Nora also owed $40 at the start.
    let accounts = ada.lines("riverside", "books/accounts", &["name", "due"]);
    for expected in [
        ", 6000",
        "Nora Weiss, 18000",
        "Pia Santos, 14000",
        "Una Petrov, 0",
    ] {
        assert!(accounts.contains(&expected.to_owned()), "{accounts:?}");
    }
    assert_eq!(bo.items("riverside", "register").len(), 7);
    assert!(!bo.inbox().to_string().contains("Check who is a member"));
}

#[test]
fn the_form_that_says_who_is_a_member_has_its_effect_once() {
    let (site, _mailbox) = start(Release::named("80006bb4"));
    let mut bo = Member::signed_in(&site, "Bo");
    let accounts = Member::signed_in(&site, "Ada").items("riverside", "books/accounts");
    let nora = accounts
        .iter()
        .find(|account| account["name"] == "Nora Weiss");
    let number = nora.unwrap()["member"].to_string();
    let tick = format!("listed-members-{number}");
    repeating(&["check-members"], || {
        let fields = [("shown", &*number), (&*tick, "on")];
        bo.send("riverside", "member-list", "check-members", &fields);
    });
    let waiting = bo.get("riverside", "member-list/waiting");
    assert_eq!(
        waiting["requests"].as_array().unwrap().len(),
        1,
        "{waiting}"
    );
}

#[test]
fn the_board_and_the_federation_finish_their_open_votes() {
    for release in Release::all_with("organisations") {
        let (site, _mailbox) = start(release);
        let [ada, bo, cy, roy] =
            ["Ada", "Bo", "Cy", "Roy"].map(|name| Member::signed_in(&site, name));
        let board = &ada.get("riverside", "offices")["offices"][0];
        assert_eq!(board["holders"].as_array().unwrap().len(), 3);
        assert_eq!(board["left"]["money"]["amount"], "158000");
        assert_eq!(ada.get("riverside", "books")["to_pay"], json!([]));
        // Ada has voted already. Two votes are enough only on the board.
        bo.vote_yes("riverside", 4);
        until("the board approves the shelves", || {
            ada.get("riverside", "books")["to_pay"][0]["amount"] == "24000"
        });

        let mut coops = vec![
            "Hikers, delegate",
            "Riverside, group, 7000",
            "Swimmers, delegate, 12000",
        ];
        // Release 0.1.2 deleted the name of the Mill, which never answered.
        if site.release.commit != "80006bb4" {
            coops.insert(1, "Mill, expired, 12000");
        }
        assert_eq!(
            roy.lines("valley", "federation/members", &["name", "state", "owed"]),
            coops
        );
        assert_eq!(roy.get("valley", "books")["to_pay"], json!([]));
        for member in [&ada, &bo, &cy] {
            member.vote_yes("riverside", 5);
        }
        until("the federation approves the fair", || {
            roy.get("valley", "books")["to_pay"][0]["amount"] == "70000"
        });
        site.assert_chain_verifies("");
    }
}
