//! A federation decides in the room. The Bakery and the Mill vote through delegates, and the Hikers in their own group.

use folkmoot_api::charter::Role;
use folkmoot_presets::officers::office;
use folkmoot_services::rules::Edit;
use serde_json::{Value, json};

use super::groups::{admit_swimmers, offer_to_hikers};
use super::valley::{BAKERY, MILL, Valley, assert_refused, sign_prepared};
use crate::first_officers::holders;
use crate::meetings::time;
use crate::remote_steps::save_page;
use crate::room::{enter, key};
use crate::two_sites::TwoSites;
use crate::venture::{Venture, at};
use crate::{Browser, DAY};

const TESS: u32 = 2;
const CORA: u32 = 3;
/// The seat of the Hikers' group.
const HIKERS: u32 = 7;
/// The seat of the first person who joins later.
const NEWCOMER: u32 = 8;

struct Assembly {
    site: Venture,
    valley: Valley,
    /// Hana, Hugo and Hedy. Hugo represents them.
    hikers: [Browser; 3],
    /// The path of the meeting's page.
    page: String,
}

impl Assembly {
    /// Changes the federation's rules, lets the Hikers take over their vote, and opens a meeting some days later.
    async fn after(days: u64, edits: &[Edit]) -> Self {
        let (site, mut valley, mut hikers, _) = Valley::founded().await;
        if !edits.is_empty() {
            let edits = json!({ "edits": edits });
            let (_, built) = valley
                .cora
                .api_post(&valley.api("rules/proposal"), &edits)
                .await;
            let act = json!({ "act": { "propose": { "proposal": built["proposal"] } } });
            sign_prepared(&site, &valley.cora, &valley.api("prepare"), act).await;
            valley.agree(&site, 0).await;
            site.wait(29 * DAY).await;
        }
        let plan = offer_to_hikers(&site, &valley, &mut hikers[0]).await;
        Box::pin(site.agree(&mut hikers[1], &plan)).await;
        Box::pin(site.decide(&site.hikers, &mut hikers, "yes")).await;
        site.wait(days * DAY).await;
        let mut assembly = Self {
            site,
            valley,
            hikers,
            page: String::new(),
        };
        Box::pin(assembly.meet(&[("meeting-votes", "room")])).await;
        assembly
    }

    /// The chair schedules a meeting, which then begins.
    async fn meet(&mut self, more: &[(&str, &str)]) {
        let when = time(self.site.club.world.now().await + 600);
        let fields = [&[("title", "Assembly"), ("when", &*when)][..], more].concat();
        let [list, route] = [self.valley.at("meetings"), self.valley.api("meetings")];
        let cora = &mut self.valley.cora;
        cora.open(&list).await.send("meeting", &fields).await;
        let (_, meetings) = cora.api_get(&route).await;
        let ids = meetings["items"].as_array().unwrap().iter();
        let id = ids.filter_map(|meeting| meeting["id"].as_i64()).max();
        self.page = format!("{list}/{}", id.unwrap());
        self.site.wait(700).await;
        cora.open(&self.page)
            .await
            .shows(200, "Votes are taken in the room");
    }

    fn api(&self, route: &str) -> String {
        format!("/api/v1{}/{route}", self.page)
    }

    async fn post(&self, route: &str, body: Value) -> Value {
        let (status, answer) = self.valley.cora.api_post(&self.api(route), &body).await;
        assert_eq!(status, 200, "{route}: {answer}");
        answer
    }

    /// Returns the item's key.
    async fn add(&self, title: &str, matter: Value) -> String {
        let question = json!({ "title": title, "matter": matter });
        let record = self.post("questions", question).await;
        let added = record["questions"].as_array().unwrap().last().unwrap();
        added["decision"]["item"]["key"]
            .as_str()
            .unwrap()
            .to_owned()
    }

    async fn agree(&self, key: &str) {
        let agreed = json!({ "items": [{ "key": key, "result": { "method": "agreed" } }] });
        self.post("record", agreed).await;
    }

    /// Elects these members, and Hedy if `with_hedy`. She isn't on the federation's list.
    async fn elect(&mut self, role: &str, members: &[u32], with_hedy: bool) {
        let places = members.len() + usize::from(with_hedy);
        let election = json!({ "election": { "role": role, "places": places } });
        let key = self.add(role, election).await;
        for member in members {
            self.post("nominations", json!({ "key": key, "member": member }))
                .await;
        }
        if with_hedy {
            let hedy = [
                ("room-invitee-name", "Hedy"),
                ("newcomer-email", "hedy@example.org"),
            ];
            let cora = self.valley.cora.open(&self.page).await;
            cora.send(&format!("room-invitee{key}"), &hedy)
                .await
                .shows(200, "Hedy");
        }
        self.agree(&key).await;
    }

    /// Cora and Tess sign. Returns the text.
    async fn sign_minutes(&mut self) -> String {
        let signers = json!({ "chair": { "seat": CORA }, "secretary": { "seat": TESS } });
        self.post("minutes", signers).await;
        for signer in [&mut self.valley.cora, &mut self.valley.tess] {
            Box::pin(self.site.act(signer, &self.page, "sign-minutes", &[])).await;
        }
        let (_, file) = self.valley.cora.api_get(&self.api("minutes")).await;
        file["text"]
            .as_str()
            .unwrap()
            .replace(['\u{2068}', '\u{2069}'], "")
    }

    /// Returns each result's first step, or `null`.
    async fn steps(&self, name: &str) -> Vec<Value> {
        let (_, record) = self.valley.cora.api_get(&self.api("record")).await;
        let results = record["questions"].as_array().unwrap().iter();
        let step = |result: &Value| {
            let mut steps = result["steps"].as_array().unwrap().iter();
            steps
                .find_map(|step| step.get(name))
                .cloned()
                .unwrap_or_default()
        };
        results.map(step).collect()
    }

    /// The chair starts the only confirmation on the page of results.
    async fn start(&mut self, button: &str) {
        let results = format!("{}/results", self.page);
        let cora = self.valley.cora.open(&results).await;
        assert_eq!(cora.html.matches(button).count(), 1, "{}", cora.html);
        let form = format!(
            "room-{}",
            crate::between(&cora.html, "name=\"form\" value=\"room-", "\"")
        );
        Box::pin(self.site.act(cora, &results, &form, &[])).await;
    }

    /// The Bakery and the Hikers vote for the newest proposal, and the Mill is silent.
    async fn vote(&mut self) {
        let Self {
            site,
            valley,
            hikers,
            ..
        } = self;
        Box::pin(site.decide(&valley.address, &mut valley.delegates[..1], "yes")).await;
        Box::pin(site.decide(&site.hikers, hikers, "yes")).await;
    }

    async fn holders(&self, role: &str) -> Vec<u32> {
        holders(&self.site, &self.valley.address, role).await
    }
}

fn board() -> Edit {
    Edit::Role {
        role: Role {
            places: 3,
            ..office("board")
        },
        holdover: true,
    }
}

#[tokio::test]
async fn attendance_and_the_minutes_count_coops_and_name_who_spoke_for_each() {
    let mut assembly = Box::pin(Assembly::after(1, &[])).await;
    let page = assembly.page.clone();
    for member in &mut assembly.hikers[1..] {
        member.open(&page).await.send("check-in", &[]).await;
    }
    let cora = assembly.valley.cora.open(&page).await;
    cora.send("check-in", &[])
        .await
        .shows(200, "1 of 3 here")
        .shows(200, "No quorum yet");
    let speaker = [
        ("speaker-coop", &*MILL.to_string()),
        ("speaker-name", "Nora <b>"),
    ];
    cora.send("speaker", &speaker)
        .await
        .shows(200, "2 of 3 here")
        .shows(200, "Quorum met")
        .lacks("Nora <b>");
    save_page(cora, "assembly");

    // A co-op is absent on the secretary's word, and a delegate can't mark other co-ops.
    let absent = json!({ "absent": [HIKERS] });
    assembly.post("attendance", absent).await;
    assembly
        .valley
        .cora
        .open(&page)
        .await
        .shows(200, "1 of 3 here");
    let present = json!({ "present": [HIKERS] });
    let route = assembly.api("attendance");
    assert_refused(
        &assembly.valley.delegates[0],
        &route,
        present.clone(),
        "meeting-not-editable",
    )
    .await;
    let officer = json!({ "speakers": [{ "coop": TESS, "name": "Tess" }] });
    assert_refused(&assembly.valley.cora, &route, officer, "room-not-a-coop").await;
    assembly.post("attendance", present).await;
    assembly
        .post(
            "record",
            json!({ "proxies": [{ "member": BAKERY, "holder": HIKERS }] }),
        )
        .await;

    let text = assembly.sign_minutes().await;
    for line in [
        "Hikers, represented by Hugo\n",
        "Mill, represented by Nora <b>\n",
        "Also present: Cora, Hedy",
        "Co-ops present: 2. By proxy: 1. The quorum is 2 of the 3 voting co-ops.",
    ] {
        assert!(text.contains(line), "{line}: {text}");
    }
}

#[tokio::test]
async fn one_joint_proposal_confirms_every_election_and_invites_a_winner() {
    // The officers are in the middle of their terms, or past the end.
    for days in [30, 350] {
        let mut assembly = Box::pin(Assembly::after(days, &[board()])).await;
        Box::pin(assembly.elect("chair", &[MILL], false)).await;
        Box::pin(assembly.elect("treasurer", &[], true)).await;
        Box::pin(assembly.elect("board", &[MILL, TESS], true)).await;
        assert!(assembly.sign_minutes().await.contains("Elected: Hedy"));
        let results = format!("{}/results", assembly.page);
        let cora = assembly.valley.cora.open(&results).await;
        cora.shows(200, "Hedy is invited, and takes office after joining");
        save_page(cora, "assembly-results");
        let ready = assembly.steps("ready").await.remove(0);
        Box::pin(assembly.start("start the confirmation")).await;

        let again = json!({ "act": { "propose": { "proposal": ready } } });
        let prepare = assembly.valley.api("prepare");
        assert_refused(
            &assembly.valley.tess,
            &prepare,
            again,
            "room-result-confirmed",
        )
        .await;
        assembly.site.wait(1).await;
        let newest = assembly.site.view(&assembly.site.hikers).await.proposals;
        let mirror = at(&assembly.site.hikers, &format!("proposals/{newest}"));
        let hana = assembly.hikers[0].open(&mirror).await;
        hana.shows(200, "confirms 3 of the meeting")
            .shows(200, "Hedy as treasurer");
        save_page(hana, "assembly-mirror");
        Box::pin(assembly.vote()).await;
        assert_eq!(assembly.holders("chair").await, [MILL]);
        assert_eq!(assembly.holders("board").await, [TESS, MILL]);
        assembly
            .valley
            .cora
            .open(&results)
            .await
            .shows(200, "Hedy needs to sign in");

        assembly.valley.welcome(&assembly.site, 2, "Hedy").await;
        assembly
            .valley
            .cora
            .open(&results)
            .await
            .shows(200, "Hedy has joined");
        let (_, officers) = assembly
            .valley
            .cora
            .api_get(&assembly.valley.api("first-officers"))
            .await;
        assert_eq!(officers["waiting"][0]["name"], "Hedy");
        for delegate in &assembly.valley.delegates[..2] {
            let path = assembly.valley.api("first-officers/confirm");
            sign_prepared(
                &assembly.site,
                delegate,
                &path,
                json!({ "members": [NEWCOMER] }),
            )
            .await;
        }
        assert_eq!(assembly.holders("treasurer").await, [NEWCOMER]);
        assert_eq!(assembly.holders("board").await, [TESS, MILL, NEWCOMER]);
        assembly
            .valley
            .cora
            .open(&results)
            .await
            .lacks("Hedy has joined")
            .lacks("start the confirmation");
    }
}

#[tokio::test]
async fn the_results_say_that_a_winner_never_joined() {
    let mut assembly = Box::pin(Assembly::after(1, &[])).await;
    Box::pin(assembly.elect("secretary", &[], true)).await;
    assembly.sign_minutes().await;
    Box::pin(assembly.start("start the confirmation")).await;
    Box::pin(assembly.vote()).await;
    assembly.site.wait(91 * DAY).await;
    let results = format!("{}/results", assembly.page);
    assembly
        .valley
        .cora
        .open(&results)
        .await
        .shows(200, "The invitation for Hedy ended unused");
}

#[tokio::test]
async fn a_winner_is_invited_first_if_one_vote_for_both_would_need_everybody() {
    let mut assembly = Box::pin(Assembly::after(1, &[Edit::ElectInRoom(true)])).await;
    Box::pin(assembly.elect("secretary", &[], true)).await;
    assembly.sign_minutes().await;
    assert_eq!(assembly.steps("ready").await, [Value::Null]);
    Box::pin(assembly.start("propose the invitation")).await;
    assert_eq!(assembly.steps("invite").await, [Value::Null]);
    Box::pin(assembly.vote()).await;
    assembly.valley.welcome(&assembly.site, 2, "Hedy").await;
    let ready = assembly.steps("ready").await.remove(0);
    assert_eq!(ready["actions"][0]["appoint"]["seat"], NEWCOMER, "{ready}");
}

#[tokio::test]
async fn a_nomination_needs_one_person_who_is_named_once() {
    let assembly = Box::pin(Assembly::after(1, &[])).await;
    let election = json!({ "election": { "role": "secretary", "places": 1 } });
    let key = assembly.add("Secretary", election).await;
    let route = assembly.api("nominations");
    for (nomination, code) in [
        (
            json!({ "key": key, "member": HIKERS }),
            "room-candidate-group",
        ),
        (json!({ "key": key }), "room-one-candidate"),
        (
            json!({ "key": key, "invitee": { "name": "tess" } }),
            "room-invitee-listed",
        ),
        (
            json!({ "key": key, "invitee": { "name": " " } }),
            "name must have",
        ),
        (
            json!({ "key": key, "invitee": { "name": "Al", "email": "al" } }),
            "full email address",
        ),
    ] {
        assert_refused(&assembly.valley.cora, &route, nomination, code).await;
    }
    let hedy = |name: &str| json!({ "key": key, "invitee": { "name": name } });
    assembly.post("nominations", hedy("Hedy")).await;
    let record = assembly.post("nominations", hedy("hedy")).await;
    let candidates = &record["questions"][0]["decision"]["item"]["candidates"];
    assert_eq!(candidates.as_array().unwrap().len(), 1);
    let withdrawal = json!({ "key": key, "member": candidates[0], "withdraw": true });
    let record = assembly.post("nominations", withdrawal).await;
    assert!(!record.to_string().contains("Hedy"), "{record}");
}

#[tokio::test]
async fn a_representative_adds_a_motion_and_results_under_one_rule_share_a_proposal() {
    let mut assembly = Box::pin(Assembly::after(1, &[])).await;
    let page = assembly.page.clone();
    let id = page.rsplit('/').next().unwrap();
    let statement = json!({ "title": "A fair", "matter": { "actions": [] } });
    let route = assembly.api("questions");
    assert_refused(
        &assembly.hikers[2],
        &route,
        statement,
        "room-representatives-only",
    )
    .await;
    let form = assembly
        .valley
        .at(&format!("propose/statement?meeting={id}"));
    let hugo = assembly.hikers[1].open(&form).await;
    hugo.send("review", &[("title", "A fair"), ("meeting", id)])
        .await
        .shows(200, "1. A fair");
    for (coop, email) in [("Dairy", "dara@example.org"), ("Forge", "finn@example.org")] {
        let fields = [
            ("coop-name", coop),
            ("delegate-name", "Dara"),
            ("newcomer-email", email),
            ("meeting", id),
        ];
        let form = assembly
            .valley
            .at(&format!("federation/admit?meeting={id}"));
        assembly
            .valley
            .cora
            .open(&form)
            .await
            .send("review", &fields)
            .await
            .shows(200, coop);
    }
    let cora = assembly.valley.cora.open(&page).await;
    enter(
        cora,
        &[(1, "yes", "1"), (1, "no", "2")],
        &[("button", "save-record")],
    )
    .await;
    for key in [key(cora, 2), key(cora, 3)] {
        assembly.agree(&key).await;
    }
    let text = assembly.sign_minutes().await;
    assert!(
        text.contains("Proposed by Hikers") && text.contains("Lost. For: 1"),
        "{text}"
    );
    Box::pin(assembly.start("start the confirmation")).await;
    Box::pin(assembly.vote()).await;
    let coops = assembly.valley.coops().await;
    assert_eq!(coops[1..3], ["Dairy invited", "Forge invited"]);
}

#[tokio::test]
async fn the_board_meets_in_a_room_and_counts_its_directors() {
    let mut assembly = Box::pin(Assembly::after(1, &[board()])).await;
    Box::pin(assembly.elect("board", &[TESS, CORA, MILL], false)).await;
    assembly.sign_minutes().await;
    Box::pin(assembly.start("start the confirmation")).await;
    Box::pin(assembly.vote()).await;
    Box::pin(assembly.meet(&[("meeting-of", "role:board"), ("meeting-votes", "site")])).await;
    assembly
        .post("attendance", json!({ "present": [TESS, CORA] }))
        .await;
    let key = assembly.add("A fair", json!({ "actions": [] })).await;
    assembly.agree(&key).await;
    let text = assembly.sign_minutes().await;
    assert!(
        text.contains("The quorum is 2 of the 3 who hold the role"),
        "{text}"
    );
}

#[tokio::test]
async fn a_coop_on_another_site_gets_the_agenda_and_counts_in_the_room() {
    let (sites, (_, mut swimmers)) = Box::pin(TwoSites::with_clubs()).await;
    let mut valley = Box::pin(Valley::found(&sites.town)).await;
    let copy = Box::pin(admit_swimmers(&sites, &mut valley, &mut swimmers)).await;
    let start = sites.town.club.world.now().await + 600;
    let meeting = json!({ "title": "Assembly", "at": start, "in_room": true });
    let (_, called) = valley
        .cora
        .api_post(&valley.api("meetings"), &meeting)
        .await;
    let route = |name: &str| valley.api(&format!("meetings/{}/{name}", called["id"]));
    let question = json!({ "title": "A fair", "matter": { "actions": [] } });
    valley.cora.api_post(&route("questions"), &question).await;
    sites.wait(700).await;
    let (_, list) = swimmers[0]
        .api_get(&format!("/api/v1{}", at(&copy, "meetings")))
        .await;
    let page = at(&copy, &format!("meetings/{}", list["items"][0]["id"]));
    swimmers[0].open(&page).await.shows(200, "A fair");

    let speaker = json!({ "speakers": [{ "coop": 7, "name": "Sam" }] });
    valley.cora.api_post(&route("attendance"), &speaker).await;
    let (_, record) = valley.cora.api_get(&route("record")).await;
    let present = json!([{ "account": 7, "name": "Swimmers", "speakers": ["Sam"] }]);
    assert_eq!(record["attendance"]["coops"], present);
    assert_eq!(record["roll"]["voters"], 4);
}
