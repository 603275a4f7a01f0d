//! The Valley Federation's meeting. The Bakery and the Mill vote through delegates, and the Hikers in their own group.

use folkmoot_services::rules::Edit;
use harness::browser::form;
use harness::venture::Venture;
use serde_json::{Value, json};

use super::groups::offer_to_hikers;
use super::valley::{Valley, sign_prepared};
use crate::first_officers::holders;
use crate::meetings::time;
use crate::{Browser, DAY, between};

pub(super) const TESS: u32 = 2;
pub(super) const CORA: u32 = 3;
/// The seat of the Hikers' group.
pub(super) const HIKERS: u32 = 7;
/// The seat of the first person who joins later.
pub(super) const NEWCOMER: u32 = 8;

pub(super) struct Assembly {
    pub(super) site: Venture,
    pub(super) valley: Valley,
    /// Hana, Hugo and Hedy. Hugo represents them.
    pub(super) hikers: [Browser; 3],
    /// The path of the meeting's page.
    pub(super) page: String,
}

impl Assembly {
    /// Changes the federation's rules, lets the Hikers take over their vote, and opens a meeting some days later.
    pub(super) async fn after(days: u64, edits: &[Edit]) -> Self {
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
        let answers = [("our-representative", "2"), ("coop-voter", "members")];
        let agree = form(hikers[1].open(&plan).await, "agree");
        let hugo = site
            .club
            .while_polling(hikers[1].send(&agree, &answers))
            .await;
        site.club.while_polling(hugo.sign()).await;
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
    pub(super) async fn meet(&mut self, more: &[(&str, &str)]) {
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

    pub(super) fn api(&self, route: &str) -> String {
        format!("/api/v1{}/{route}", self.page)
    }

    pub(super) async fn post(&self, route: &str, body: Value) -> Value {
        let (status, answer) = self.valley.cora.api_post(&self.api(route), &body).await;
        assert_eq!(status, 200, "{route}: {answer}");
        answer
    }

    /// Returns the item's key.
    pub(super) async fn add(&self, title: &str, matter: Value) -> String {
        let question = json!({ "title": title, "matter": matter });
        let record = self.post("questions", question).await;
        let added = record["questions"].as_array().unwrap().last().unwrap();
        added["decision"]["item"]["key"]
            .as_str()
            .unwrap()
            .to_owned()
    }

    pub(super) async fn agree(&self, key: &str) {
        let agreed = json!({ "items": [{ "key": key, "result": { "method": "agreed" } }] });
        self.post("record", agreed).await;
    }

    /// Elects these members, and Hedy if `with_hedy`. She isn't on the federation's list.
    pub(super) async fn elect(&mut self, role: &str, members: &[u32], with_hedy: bool) {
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
    pub(super) async fn sign_minutes(&mut self) -> String {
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

    /// Returns each result's step of this kind, or `null`.
    pub(super) async fn steps(&self, name: &str) -> Vec<Value> {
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
    pub(super) async fn start(&mut self, button: &str) {
        let results = format!("{}/results", self.page);
        let cora = self.valley.cora.open(&results).await;
        assert_eq!(cora.html.matches(button).count(), 1, "{}", cora.html);
        let form = format!(
            "room-{}",
            between(&cora.html, "name=\"form\" value=\"room-", "\"")
        );
        Box::pin(self.site.act(cora, &results, &form, &[])).await;
    }

    /// The Bakery and the Hikers vote for the newest proposal, and the Mill is silent.
    pub(super) async fn vote(&mut self) {
        let Self {
            site,
            valley,
            hikers,
            ..
        } = self;
        Box::pin(site.decide(&valley.address, &mut valley.delegates[..1], "yes")).await;
        Box::pin(site.decide(&site.hikers, hikers, "yes")).await;
    }

    pub(super) async fn holders(&self, role: &str) -> Vec<u32> {
        holders(&self.site, &self.valley.address, role).await
    }
}
