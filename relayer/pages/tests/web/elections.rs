//! Bylaws, and elections by open ballot.

use folkmoot_api::changes::{Bylaw, BylawChange};
use folkmoot_rules::Ratio;

use super::assembly::{BYLAWS, NAMES, approves, open_assembly};
use super::coop::{Coop, corner_shop};
use super::rules_editor::{propose_edits, review, save_bylaws, save_part};
use super::{Action, Browser, Club, DAY, between, charter};

const ELECTION: &str = "proposals/2";

/// Calls an election for two places, in which Eve, Fay and Gus stand.
pub(super) async fn call(method: &str) -> Club {
    let club = open_assembly(&[]).await;
    let fields = [
        ("title", "Board"),
        ("places", "2"),
        ("voting-method", method),
    ];
    club.signs("Eve", "propose/election", "review", &fields)
        .await;
    for name in &NAMES[..3] {
        club.signs(
            name,
            ELECTION,
            "stand",
            &[("candidate-statement", "<b>Me</b>")],
        )
        .await;
    }
    club
}

/// Has the members vote in turn. Each ballot is a string of the candidates' seats, with the favourite first.
pub(super) async fn vote(club: &Club, page: &str, ballots: &[&str]) {
    for (name, ballot) in NAMES.into_iter().zip(ballots) {
        let fields: Vec<_> = ballot
            .chars()
            .map(|seat| format!("candidate-{seat}"))
            .collect();
        let fields: Vec<_> = fields
            .iter()
            .map(String::as_str)
            .zip(["1", "2", "3"])
            .collect();
        club.signs(name, page, "ballot", &fields).await;
    }
}

#[tokio::test]
async fn home_shows_an_election_while_nominations_are_open() {
    let (club, invitation) = (call("up-to").await, "or nominate somebody");
    let mut hal = club.opens("Hal", ELECTION).await;
    hal.open("/").await.shows(200, invitation);
    let mut candidate = club.opens("Eve", ELECTION).await;
    candidate.open("/").await.lacks(invitation);
    club.skip(1).await;
    hal.open("/").await.lacks(invitation);
}

#[tokio::test]
async fn an_election_seats_its_winner_and_a_tie_leads_to_a_run_off() {
    let club = call("up-to").await;
    club.signs("Eve", ELECTION, "nominate-candidate", &[("nominee", "4")])
        .await;
    let mut hal = club.opens("Hal", ELECTION).await;
    hal.shows(200, "Nominated by Eve")
        .shows(200, "Accept and stand")
        .shows(200, "&#60;b&#62;Me")
        .lacks("form-ballot");
    hal.send("ballot", &[("candidate-1", "1")])
        .await
        .shows(409, "open now");
    club.signs("Hal", ELECTION, "decline-candidacy", &[]).await;
    hal.open(&club.at(ELECTION)).await.lacks("Nominated by");

    club.skip(1).await;
    hal.send("stand", &[("candidate-statement", "After all")])
        .await
        .shows(409, "After all");
    hal.send("ballot", &[])
        .await
        .shows(422, "either candidates or a blank");
    let all = [
        ("candidate-1", "1"),
        ("candidate-2", "1"),
        ("candidate-3", "1"),
    ];
    hal.send("ballot", &all)
        .await
        .shows(422, "You chose 3 candidates, and the limit is 2");
    vote(&club, ELECTION, &["12", "12", "13", "13", "2"]).await;
    club.signs("Ida", "proposals/2?for=5", "ballot", &[("blank", "on")])
        .await;
    hal.open(&club.at(ELECTION))
        .await
        .shows(200, "Your ballot is in the box")
        .shows(200, "5 of 9 voted")
        .lacks("in favour");

    club.skip(3).await;
    hal.open(&club.at(ELECTION))
        .await
        .shows(200, "Eve took office")
        .shows(200, "Fay and Gus tied")
        .shows(200, "Go to the run-off");
    let (_, election) = hal.api_get(&format!("/api/v1{}", club.at(ELECTION))).await;
    let result = &election["result"];
    assert_eq!(result["candidates"], serde_json::json!([1, 2, 3]));
    assert_eq!(result["election"]["elected"], serde_json::json!([1]));
    assert!(result.get("tally").is_none(), "{result}");
    hal.open(&club.at("proposals/2/record"))
        .await
        .shows(200, "Elected: Eve")
        .shows(200, "Blank ballot")
        .lacks("in favour");
    hal.open(&club.at("proposals/3"))
        .await
        .shows(200, "Choose 1 candidate")
        .lacks("candidate-1");
    vote(&club, "proposals/3", &["3"]).await;
    club.skip(3).await;
    hal.open(&club.at("proposals/3"))
        .await
        .shows(200, "Too few")
        .lacks("Elected");
}

#[tokio::test]
async fn a_leader_without_a_majority_takes_office_after_a_run_off() {
    let club = call("up-to").await;
    club.skip(1).await;
    vote(&club, ELECTION, &["12", "12", "13", "1", "1"]).await;
    club.skip(3).await;
    club.opens("Hal", ELECTION)
        .await
        .shows(200, "Eve took office")
        .shows(200, "enough support for Fay")
        .shows(200, "at least 3 of the 5 ballots");
    vote(&club, "proposals/3", &["2"; 5]).await;
    club.skip(3).await;
    club.opens("Hal", "proposals/3")
        .await
        .shows(200, "Fay took office");
}

#[tokio::test]
async fn a_tie_below_the_quota_offers_another_election() {
    let club = call("stv").await;
    club.skip(1).await;
    vote(&club, ELECTION, &["1", "2", "3", "1", "1"]).await;
    club.skip(3).await;
    let offer = "Call an election for the unfilled places";
    let mut hal = club.opens("Hal", ELECTION).await;
    hal.shows(200, "Eve took office")
        .shows(200, "at least 2 of the 5 ballots")
        .shows(200, offer);
    super::remote_steps::save_page(&hal, "election-result");
    hal.shows(200, "rest-of=2");
    hal.open(&club.at("propose/election?role=board&rest-of=2"))
        .await
        .shows(200, "name=\"outgoing-1\">");
    assert!(between(&hal.html, "name=\"places\"", ">").contains("value=\"1\""));
    let fields = [
        ("title", "Board"),
        ("places", "1"),
        ("voting-method", "up-to"),
    ];
    club.signs("Hal", "propose/election?role=board", "review", &fields)
        .await;
    hal.open(&club.at(ELECTION)).await.lacks(offer);
}

#[tokio::test]
async fn a_blank_majority_rejects_all_the_candidates() {
    let club = call("up-to").await;
    club.skip(1).await;
    vote(&club, ELECTION, &["12", "12"]).await;
    for name in &NAMES[2..5] {
        club.signs(name, ELECTION, "ballot", &[("blank", "on")])
            .await;
    }
    club.skip(3).await;
    club.opens("Hal", ELECTION)
        .await
        .shows(200, "Nobody was elected")
        .shows(200, "3 ballots were blank")
        .shows(200, "against all the candidates")
        .lacks("Elected");
}

#[tokio::test]
async fn the_result_names_only_the_winners_who_took_office() {
    let club = call("up-to").await;
    club.signs(
        "Eve",
        "propose/remove",
        "review",
        &[("title", "Remove"), ("seat", "2")],
    )
    .await;
    club.skip(1).await;
    vote(&club, ELECTION, &["12"; 5]).await;
    approves(&club, 3).await;
    club.skip(3).await;
    club.opens("Hal", ELECTION)
        .await
        .shows(200, "Eve took office")
        .shows(200, "Not everybody who led")
        .lacks("Fay took office");
    club.opens("Hal", "proposals/2/record")
        .await
        .shows(200, "Elected: Eve")
        .lacks("Elected: Eve and Fay");
}

#[tokio::test]
async fn a_ranked_election_shows_its_rounds() {
    let club = call("stv").await;
    club.skip(1).await;
    let mut eve = club.opens("Eve", ELECTION).await;
    eve.send("ballot", &[("candidate-1", "1"), ("candidate-2", "1")])
        .await
        .shows(422, "the rank 1 more than once");
    vote(&club, ELECTION, &["13", "13", "13", "12", "2", "32"]).await;
    club.skip(3).await;
    eve.open(&club.at(ELECTION))
        .await
        .shows(200, "Elected: Eve and Gus")
        .shows(200, "4 first choices");
    eve.shows(200, "<dt>Gus</dt><dd>1.75</dd>")
        .shows(200, "fewest votes: Fay");
}

#[tokio::test]
async fn a_member_is_told_of_their_recusal_and_voters_of_a_strange_ballot_box() {
    let club = open_assembly(&["bylaw-recusal"]).await;
    club.opens("Eve", "proposals/1").await.lacks("standard");
    club.signs(
        "Eve",
        "propose/remove",
        "review",
        &[("title", "Remove"), ("seat", "8")],
    )
    .await;
    club.opens("Lou", "proposals/2")
        .await
        .shows(200, "about you, so you have no vote")
        .lacks("form-vote");
    club.opens("Eve", "proposals/2")
        .await
        .shows(200, "Lou has no vote")
        .shows(200, "0 of 8 voted");

    // A second group without an admin passes the contract's check, but isn't a ballot box.
    let founder = club.world.address("founder");
    let seats = vec![super::member("Ann")];
    let group = folkmoot_group::msg::InstantiateMsg {
        name: "box".to_owned(),
        charter: charter(3),
        seats,
        founded: true,
    };
    let before = folkmoot_founding::all_groups(&club.world.client)
        .await
        .unwrap();
    let create =
        folkmoot_chain::instantiate2(&founder, None, 1, "box", &group, vec![], b"box").unwrap();
    club.world.transact("founder", vec![create]).await;
    let after = folkmoot_founding::all_groups(&club.world.client)
        .await
        .unwrap();
    let other = after.iter().find(|one| !before.contains(one)).unwrap();
    let bylaws = folkmoot_presets::default_bylaws(&charter(3), other);
    club.world
        .propose(
            "Ann",
            &club.group,
            "A new box",
            vec![Action::AdoptBylaws(bylaws.into())],
        )
        .await;
    club.settles().await;
    club.opens("Eve", "proposals/3")
        .await
        .shows(200, "could report false results");
}

#[tokio::test]
async fn the_bylaws_form_keeps_an_exact_share_that_was_not_edited() {
    let club = open_assembly(&[]).await;
    let mut actions = club.actions_of(1).await;
    let [Action::AdoptBylaws(bylaws)] = actions.as_mut_slice() else {
        panic!("{actions:?}")
    };
    bylaws.min_support = Ratio::new(1, 3).unwrap();
    club.world
        .propose("Ann", &club.group, "A third", actions.clone())
        .await;
    club.settles().await;
    approves(&club, 2).await;
    let mut eve = club.opens("Eve", "propose/bylaws").await;
    eve.shows(200, "value=\"34\"");
    save_part(&mut eve, &[("max-proxies", "2")]).await;
    propose_edits(&club, &mut eve).await;
    approves(&club, 3).await;
    let view = club.world.contract(&club.group).bylaws().await.unwrap();
    let bylaws = view.bylaws.unwrap();
    assert_eq!(
        (bylaws.max_proxies, bylaws.min_support),
        (2, Ratio::new(1, 3).unwrap())
    );
}

async fn with_secret_elections() -> (Coop, [Browser; 3]) {
    Coop::gathered(corner_shop("members").with(&[("election-ballots", "secret")])).await
}

#[tokio::test]
async fn a_new_group_with_secret_elections_is_told_what_an_election_needs() {
    let (mut coop, _) = with_secret_elections().await;
    let [rules, election, tellers] =
        ["charter", "propose/election", "propose/tellers"].map(|page| coop.at(page));
    coop.eve
        .open(&rules)
        .await
        .shows(200, "Ballots are secret for elections");
    coop.eve
        .open(&election)
        .await
        .shows(200, "at least 5 voters")
        .shows(200, &tellers);
    coop.eve
        .open(&tellers)
        .await
        .send("review", &[("title", "T"), ("tellers-1", "on")])
        .await
        .shows(422, "You chose 1");
    let mut stranger = coop.club.member("Fay").await;
    for page in [
        "elections",
        "tellers.json",
        "proposals/1/paper.json",
        "proposals/1/ballots.json",
    ] {
        stranger
            .open(&coop.at(page))
            .await
            .shows(403, "For members only");
    }
}

#[tokio::test]
async fn a_small_group_is_told_why_its_joint_votes_cannot_be_secret() {
    let (mut coop, _) = Coop::with_members("members").await;
    let form = coop.at("propose/bylaws");
    let fields = [&BYLAWS[..], &[("bylaw-upstream", "on")]].concat();
    coop.eve.open(&form).await;
    save_bylaws(&mut coop.eve, &fields).await;
    coop.club.while_polling(review(&mut coop.eve)).await;
    coop.eve
        .shows(
            409,
            "unable to vote, because a secret ballot needs at least 5 voters",
        )
        .lacks("form-sign");
}

#[tokio::test]
async fn first_bylaws_need_a_session_because_they_may_deploy_the_ballot_box() {
    let club = Club::open().await;
    let mut eve = club.opens("Eve", "propose/bylaws").await;
    save_bylaws(&mut eve, &BYLAWS).await;
    club.while_polling(review(&mut eve)).await;
    eve.shows(403, "Sign in");
    assert_eq!(club.world.transactions("carrier").await, 0);
}

/// Has Ada prepare her candidacy in an open election. Returns her browser on the sign page.
async fn candidacy(privacy: &str) -> (Coop, Browser) {
    let (coop, mut members) = Coop::with_members(privacy).await;
    save_bylaws(members[0].open(&coop.at("propose/bylaws")).await, &BYLAWS).await;
    propose_edits(&coop.club, &mut members[0]).await;
    coop.wait(8 * DAY).await;
    coop.passes(&mut members, "").await;
    coop.wait(2 * DAY).await;
    let [mut ada, ..] = members;
    let fields = [
        ("title", "Board"),
        ("places", "1"),
        ("voting-method", "up-to"),
    ];
    coop.act(&mut ada, "propose/election?role=board", "review", &fields)
        .await;
    ada.open(&coop.at(ELECTION))
        .await
        .send("stand", &[("candidate-statement", "I bake")])
        .await
        .shows(200, "I bake");
    (coop, ada)
}

#[tokio::test]
async fn a_candidate_exports_and_erases_their_statement() {
    let (coop, mut ada) = candidacy("members").await;
    coop.club.while_polling(ada.sign()).await;
    ada.open(&coop.at(ELECTION)).await.shows(200, "I bake");
    ada.open("/my-data?format=json").await.shows(200, "I bake");
    ada.open("/my-data")
        .await
        .shows(200, "Meetings and their minutes")
        .send(&format!("erase-data{}-2", coop.group), &[])
        .await;
    ada.open(&coop.at(ELECTION))
        .await
        .shows(200, "Member 2")
        .lacks("I bake");
}

#[tokio::test]
async fn only_its_signer_reads_a_private_groups_request_to_the_ballot_box() {
    for privacy in ["members", "names"] {
        let (mut coop, mut ada) = candidacy(privacy).await;
        let mut outsider = Browser::of(&coop.club.relay, "Fay").await;
        outsider
            .open(&ada.path)
            .await
            .shows(403, "For members only")
            .lacks("I bake");
        let path = ada.path.clone();
        coop.eve
            .open(&path)
            .await
            .shows(403, "Only the member who prepared this")
            .lacks("I bake");
        ada.open(&path).await.shows(200, "I bake");
    }
}

#[tokio::test]
async fn a_small_consumer_cooperative_switches_to_open_elections_and_calls_one_for_its_board() {
    let (coop, mut members) = with_secret_elections().await;
    let (ada, board) = (&mut members[0], "propose/election?role=board");
    ada.open(&coop.at(board))
        .await
        .shows(200, "at least 5 voters, and the group has 4")
        .shows(200, "Propose open elections");
    let title = between(&ada.html, "name=\"title\" value=\"", "\"").to_owned();
    ada.shows(
        200,
        &format!("action=\"{}", coop.at("propose/open-elections")),
    );
    coop.act(
        ada,
        "propose/open-elections",
        "review",
        &[("title", &title)],
    )
    .await;
    ada.open(&coop.at("elections"))
        .await
        .shows(200, "is under way")
        .lacks("Propose open elections");
    coop.wait(8 * DAY).await;
    coop.passes(&mut members, "").await;
    coop.wait(2 * DAY).await;

    let ada = &mut members[0];
    ada.open(&coop.at("propose/open-elections"))
        .await
        .shows(200, "Call an election")
        .lacks("open elections");
    let fields = [
        ("title", "Board"),
        ("places", "3"),
        ("voting-method", "up-to"),
    ];
    coop.act(ada, board, "review", &fields).await;
    ada.open(&coop.at(ELECTION))
        .await
        .shows(200, "Fill 3 places in the role “board”");
}

#[tokio::test]
async fn a_group_without_tellers_is_offered_open_elections_and_keeps_its_other_bylaws() {
    let club = open_assembly(&["bylaw-elections", "bylaw-recusal"]).await;
    club.opens("Eve", "propose/election")
        .await
        .shows(200, "have enough tellers")
        .shows(200, "Propose open elections");
    club.signs(
        "Eve",
        "propose/open-elections",
        "review",
        &[("title", "Open")],
    )
    .await;
    let mut actions = club.actions_of(1).await;
    let [Action::AdoptBylaws(bylaws)] = actions.as_mut_slice() else {
        panic!("{actions:?}")
    };
    let change = BylawChange::new(bylaws, Bylaw::SecretElections(false));
    assert_eq!(
        club.actions_of(2).await,
        [Action::ChangeBylaws(vec![change])]
    );
}

#[tokio::test]
async fn a_refusal_by_the_ballot_box_is_in_the_members_language() {
    let club = call("up-to").await;
    let (mut fay, nominee) = (club.opens("Fay", ELECTION).await, [("nominee", "4")]);
    fay.send("nominate-candidate", &nominee).await;
    club.signs("Eve", ELECTION, "nominate-candidate", &nominee)
        .await;
    club.while_polling(fay.sign()).await;
    for (language, text) in [
        ("en", ">That member is already nominated or standing.<"),
        ("es", ">Ese miembro ya tiene una candidatura.<"),
    ] {
        fay.cookies
            .insert("folkmoot-language".to_owned(), language.to_owned());
        club.while_polling(fay.send("retry", &[])).await;
        assert!(fay.html.contains(text), "{}", fay.html);
    }
}
