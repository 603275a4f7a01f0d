//! What private partners see of each other and of their venture, and how they find groups by name.

use folkmoot_group::msg::{ProposalView, QueryMsg};
use folkmoot_rules::ProposalId;
use harness::venture::{BARBECUE, TERMS, Venture, at};

use super::between;

#[tokio::test]
async fn partners_see_each_others_name_and_totals_and_nothing_else() {
    let (site, mut hikers, [mut sam, ..]) = Venture::running().await;
    let joint = site
        .submit(&mut hikers[0], &site.venture, "statement", &BARBECUE)
        .await;
    site.decide(&site.hikers, &mut hikers[..1], "no").await;
    let vote = site.decide(&site.hikers, &mut hikers[1..], "yes").await;
    sam.open(&joint)
        .await
        .shows(200, "<strong>Hikers</strong>")
        .shows(200, "yes: 2, no: 1")
        .lacks("Hugo")
        .lacks("its own decision")
        .lacks(&vote);
    sam.open(&format!("/groups/{}", site.venture))
        .await
        .shows(200, "<strong>Hikers</strong>")
        .lacks("Hosted on another site");
    for page in [vote, at(&site.hikers, "seats"), at(&site.hikers, "talk")] {
        sam.open(&page).await.shows(403, "For members only");
    }
    let mut stranger = site.signed_in("Zed").await;
    for page in ["proposals/1", "charter", "talk", "polls", "treasury"] {
        stranger
            .open(&at(&site.venture, page))
            .await
            .shows(403, "For members only");
    }
}

#[tokio::test]
async fn an_invited_partner_reads_a_forming_venture_but_cannot_write_in_it() {
    let (site, mut hikers, mut swimmers) = Venture::clubs().await;
    let plan = site.plan(&mut hikers[0], &site.hikers, &TERMS).await;
    site.agree(&mut swimmers[0], &plan.links[0]).await;
    let sol = swimmers[2].open("/groups?search=summer").await;
    let venture = between(&sol.html, "class=\"title\" href=\"/groups/", "\"").to_owned();
    sol.open(&at(&venture, "seats")).await.shows(200, "Hikers");
    sol.open(&at(&venture, "talk")).await.shows(403, "a member");
}

#[tokio::test]
async fn a_former_partner_keeps_its_own_history_and_reads_nothing_new() {
    let (site, mut hikers, mut swimmers) = Venture::running().await;
    site.submit(&mut hikers[0], &site.venture, "statement", &BARBECUE)
        .await;
    site.both_agree(&mut hikers, &mut swimmers).await;
    let vote = site.newest(&site.swimmers).await;
    site.swimmers_leave(&mut swimmers).await;
    let later = site
        .submit(
            &mut hikers[0],
            &site.venture,
            "statement",
            &[("title", "A picnic")],
        )
        .await;
    let sam = &mut swimmers[0];
    sam.open(&vote)
        .await
        .shows(200, "A barbecue")
        .shows(200, "By the lake")
        .shows(200, "Summer Committee: passed");
    for page in [
        later,
        at(&site.venture, "talk"),
        at(&site.venture, "treasury"),
    ] {
        sam.open(&page)
            .await
            .shows(403, "Your group has left")
            .lacks("A picnic");
    }

    sam.open("/").await.lacks("A picnic");
}

#[tokio::test]
async fn a_private_group_is_chosen_by_name_and_namesakes_are_told_apart() {
    let (site, mut hikers, [mut sam, ..]) = Venture::clubs().await;
    let fields = |group| {
        [
            ("title", "Keep an eye on us"),
            ("group", group),
            ("response-time", "14"),
        ]
    };
    let form = at(&site.hikers, "propose/appoint-house");
    let hana = hikers[0].open(&form).await.lacks("Swimmers");
    hana.send("review", &fields("Swim"))
        .await
        .shows(422, "No other group on this site is called")
        .lacks("Swimmers");
    hana.send("review", &fields("swimmers"))
        .await
        .shows(200, "“Swimmers”");

    let (namesake, _) = site
        .found(
            "/found/group",
            &[("name", "Swimmers")],
            ["Ria", "Rob", "Roy"],
        )
        .await;
    let [code, other_code] =
        [&site.swimmers, &namesake].map(|address| format!("ID {}", &address[address.len() - 8..]));
    sam.open(&at(&site.swimmers, "about"))
        .await
        .shows(200, &code);
    hana.open(&form)
        .await
        .send("review", &fields("Swimmers"))
        .await
        .shows(422, "2 groups are called")
        .shows(422, &code)
        .shows(422, &other_code);
    let proposal = site
        .submit(hana, &site.hikers, "appoint-house", &fields(&site.swimmers))
        .await;
    hana.open(&proposal)
        .await
        .shows(200, &code)
        .lacks(&other_code);
    site.decide(&site.hikers, &mut hikers, "yes").await;
    sam.open("/")
        .await
        .shows(200, "Request to oversee a group: Hikers");
}

#[tokio::test]
async fn a_public_partner_shows_the_ventures_texts_only_to_its_members_and_only_until_it_left() {
    let (site, mut hikers, mut swimmers) = Venture::with_swimmers(("privacy", "public")).await;
    site.submit(&mut hikers[0], &site.venture, "statement", &BARBECUE)
        .await;
    site.both_agree(&mut hikers, &mut swimmers).await;
    let vote = site.newest(&site.swimmers).await;
    let mut stranger = site.signed_in("Zed").await;
    stranger
        .open(&vote)
        .await
        .shows(200, "Swimmers")
        .lacks("barbecue")
        .lacks("private:");
    site.swimmers_leave(&mut swimmers).await;
    stranger
        .open(&vote)
        .await
        .lacks("barbecue")
        .lacks("private:");
    site.submit(
        &mut hikers[0],
        &site.venture,
        "statement",
        &[("title", "A picnic")],
    )
    .await;

    // A public group's titles aren't sealed, so a title can be one of the venture's references.
    for (number, title, is_shown) in [(1, "A barbecue", true), (2, "A picnic", false)] {
        let query = QueryMsg::ProposalView {
            proposal: ProposalId(number),
        };
        let view: ProposalView = site
            .club
            .world
            .client
            .smart(&site.venture, &query)
            .await
            .unwrap();
        let page = site
            .submit(
                &mut swimmers[0],
                &site.swimmers,
                "statement",
                &[("title", &view.title)],
            )
            .await;
        assert_eq!(swimmers[0].open(&page).await.html.contains(title), is_shown);
    }
}
