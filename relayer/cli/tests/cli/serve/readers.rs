//! A group's data on a site's chain has the same readers as its pages.

mod outsiders;
mod partners;
mod routes;
mod rpc;
mod upgrade;

use std::collections::BTreeMap;
use std::process::Command;

use base64::prelude::{BASE64_STANDARD, BASE64_URL_SAFE, Engine};
use harness::http;
use harness::wait::eventually;
use reqwest::Method;
use serde_json::{Value, json};

use super::site::{Site, Voter};
use super::text;
use crate::cli::harness::assert_has;

const BALANCE: &str = "443719";
const PAYMENT: &str = "60071";

/// Somebody who sends HTTP requests, with or without a credential.
struct Caller<'s> {
    site: &'s Site,
    http: reqwest::Client,
    wallet: String,
    token: Option<String>,
}

impl<'s> Caller<'s> {
    fn stranger(site: &'s Site) -> Self {
        Self {
            site,
            http: http::client(),
            wallet: String::new(),
            token: None,
        }
    }

    fn signed_in(site: &'s Site, voter: &Voter) -> Self {
        let mut caller = Self::stranger(site);
        caller.wallet = voter.address();
        let form = caller.post("/api/v1/sign-in-form", &json!({"wallet": caller.wallet}));
        let signature = voter.sign_text(&text(&form["text"]));
        let signed = json!({"challenge": form["challenge"], "signature": signature});
        caller.token = Some(text(&caller.post("/api/v1/sign-in", &signed)["token"]));
        caller
    }

    /// Sends the credential in both forms, as a token and as a browser's cookies.
    fn send(&self, method: Method, path: &str, body: Option<&Value>) -> (u16, Vec<u8>) {
        let url = format!("{}{path}", self.site.addresses.api);
        let mut request = self.http.request(method, url);
        if let Some(token) = &self.token {
            let cookies = format!("folkmoot-session={token}; folkmoot-wallet={}", self.wallet);
            request = request.bearer_auth(token).header("cookie", cookies);
        }
        if let Some(body) = body {
            request = request.json(body);
        }
        http::block_on(async {
            let response = request.send().await.unwrap();
            let status = response.status().as_u16();
            (status, response.bytes().await.unwrap().into())
        })
    }

    fn get(&self, path: &str) -> (u16, String) {
        let (status, body) = self.send(Method::GET, path, None);
        (status, String::from_utf8_lossy(&body).into())
    }

    fn post(&self, path: &str, body: &Value) -> Value {
        let (status, answer) = self.send(Method::POST, path, Some(body));
        let answer: Value = serde_json::from_slice(&answer).unwrap();
        assert!(status < 300, "{path}: {answer}");
        answer
    }

    /// Votes through the REST API, and returns the receipt once the vote is counted.
    fn vote(&self, voter: &Voter, group: &str, proposal: u64, choice: &str) -> Value {
        let path = format!("/api/v1/groups/{group}/proposals/{proposal}");
        let wanted = json!({"wallet": self.wallet, "choice": choice});
        let form = self.post(&format!("{path}/ballot-form"), &wanted);
        let ballot = voter.ballot(&form, choice);
        let accepted = Self::stranger(self.site).post(&format!("{path}/ballots"), &ballot);
        eventually("the ballot is counted", || {
            let (_, receipt) =
                self.get(&format!("/api/v1/receipts/{}", text(&accepted["receipt"])));
            let receipt: Value = serde_json::from_str(&receipt).unwrap();
            (receipt["state"] == "carried").then_some(receipt)
        })
    }

    /// Saves the caller's export under a name in the site's folder, and returns its lines.
    fn export(&self, name: &str) -> String {
        let (status, export) = self.send(Method::GET, "/chain/export", None);
        assert_eq!(status, 200);
        let file = self.site.folder.path().join(name);
        std::fs::write(&file, export).unwrap();
        let unpacked = Command::new("gzip").arg("-dc").arg(file).output().unwrap();
        String::from_utf8(unpacked.stdout).unwrap()
    }
}

/// Creates a group from the voters' wallets, with a first member whose key is in the site's keystore.
fn found(site: &Site, name: &str, key: &str, voters: &[&Voter], flags: &[&str]) -> String {
    let first = text(&site.new_key(&[key])["address"]);
    let mut sheet = format!("name,wallet\n{key} Quillfeather,{first}\n");
    for (number, voter) in voters.iter().enumerate() {
        sheet += &format!("Member {number} of {name},{}\n", voter.address());
    }
    std::fs::write(site.folder.path().join("members.csv"), sheet).unwrap();
    let create = [
        "group",
        "create",
        "--name",
        name,
        "--members-file",
        "members.csv",
    ];
    let group = text(&site.json(&[&create, flags].concat())["address"]);
    eventually("the site has read the group", || {
        (site.get(&format!("/api/v1/groups/{group}/privacy")).0 == 200).then_some(())
    });
    group
}

fn wait_until_executed(site: &Site, group: &str, proposal: u64) {
    eventually("the proposal is executed", || {
        let shown = site.json(&["group", "show", group, "--proposal", &proposal.to_string()]);
        (shown["proposal"]["status"] == "executed").then_some(())
    });
}

/// A members-only club with money, a vote on a payment, and an expelled member. The site has another club too.
struct Tenants {
    site: Site,
    group: String,
    /// Members 2, 3 and 4. The last was expelled.
    voters: [Voter; 3],
    /// Member 2's receipt for her No, and member 4's for her Yes.
    receipts: [Value; 2],
    other_group: String,
    neighbour: Voter,
    /// The other club has adopted it.
    ballot_box: String,
}

impl Tenants {
    fn start() -> Self {
        let site = Site::start_with(&[("FOLKMOOT_MAX_REQUESTS_PER_MINUTE", "100000")]);
        let (voters, neighbour) = ([1, 2, 3].map(Voter::new), Voter::new(9));
        let group = found(&site, "Tenants", "ann", &voters.each_ref(), &[]);
        let other_group = found(&site, "Rowers", "rita", &[&neighbour], &["--bylaws"]);
        site.text(&["site", "issue", &group, &format!("{BALANCE}ustake")]);
        let propose = ["propose", &group, "--key", "ann", "--title"];
        let payment = format!("{other_group}:{PAYMENT}ustake");
        site.json(&[&propose[..], &["New boiler", "--contribute", &payment]].concat());
        site.json(&[&propose[..], &["Expel", "--remove", "4"]].concat());
        let callers = voters
            .each_ref()
            .map(|voter| Caller::signed_in(&site, voter));
        let receipts = [(0, "no"), (2, "yes")]
            .map(|(index, choice)| callers[index].vote(&voters[index], &group, 1, choice));
        let voted = site.text(&["vote", &group, "2", "yes", "--key", "ann", "--json"]);
        std::fs::write(site.folder.path().join("ann.json"), voted).unwrap();
        for (caller, voter) in callers.iter().zip(&voters).take(2) {
            caller.vote(voter, &group, 2, "yes");
        }
        wait_until_executed(&site, &group, 2);
        drop(callers);
        let bylaws = site.json(&["bylaws", "show", &other_group]);
        Self {
            ballot_box: text(&bylaws["bylaws"]["ballot_box"]),
            site,
            group,
            voters,
            receipts,
            other_group,
            neighbour,
        }
    }

    /// Appoints tellers in proposal 4, and returns what the first of them then stores in the ballot box.
    fn start_key_ceremony(&self) -> String {
        let (site, group) = (&self.site, self.group.as_str());
        let as_ann = |line: &[&str]| site.json(&[line, &["--key", "ann"]].concat());
        let tellers = [
            "teller",
            "appoint",
            group,
            "1",
            "2",
            "3",
            "--threshold",
            "2",
        ];
        for (number, proposal) in [(3, &["bylaws", "propose", group][..]), (4, &tellers)] {
            as_ann(proposal);
            for voter in &self.voters[..2] {
                Caller::signed_in(site, voter).vote(voter, group, number, "yes");
            }
            wait_until_executed(site, group, number);
        }
        let code = text(&site.json(&["teller", "new-code"])["code"]);
        std::fs::write(site.folder.path().join("code"), code).unwrap();
        as_ann(&["teller", "step", group, "--code-file", "code", "--yes"]);
        let query = BASE64_STANDARD.encode(self.ceremony_query());
        let path = format!(
            "/rpc/cosmwasm/wasm/v1/contract/{}/smart/{query}",
            self.ballot_box
        );
        let (_, ceremony) = Caller::signed_in(site, &self.voters[0]).get(&path);
        text(&serde_json::from_str::<Value>(&ceremony).unwrap()["data"]["steps"][0][0])
    }

    fn ceremony_query(&self) -> String {
        json!({"ceremony": {"group": self.group, "proposal": 4}}).to_string()
    }

    /// Returns the texts that only the group's readers may see.
    fn secrets(&self) -> Vec<String> {
        let shown = self
            .site
            .json(&["group", "show", &self.group, "--proposal", "1"]);
        let mut secrets = [BALANCE, PAYMENT, "New boiler", "Quillfeather"]
            .map(str::to_owned)
            .to_vec();
        secrets.extend(["cast_ballots", "ballot_cast", "\"choice\":"].map(str::to_owned));
        secrets.extend(self.voters[..2].iter().map(Voter::address));
        let keys = self.site.json(&["keys", "list"]);
        let mut keys = keys["keys"].as_array().unwrap().iter();
        secrets.push(text(
            &keys.find(|key| key["name"] == "ann").unwrap()["address"],
        ));
        secrets.push(text(&shown["proposal"]["content_hash"]));
        secrets
    }
}

/// Returns a response in lower case, followed by everything in it that is base64, at any depth.
fn decoded(response: &str) -> String {
    let is_base64 =
        |character: char| character.is_ascii_alphanumeric() || "+/=".contains(character);
    let runs = response.split(|character| !is_base64(character));
    let inner = runs
        .filter(|run| run.len() >= 8)
        .filter_map(|run| BASE64_STANDARD.decode(run).ok());
    let inner = inner.map(|bytes| decoded(&String::from_utf8_lossy(&bytes)));
    std::iter::once(response.to_lowercase())
        .chain(inner)
        .collect::<Vec<_>>()
        .join("\n")
}

/// Whether a text has a secret. An amount doesn't count inside a longer number or a hash.
fn reveals(text: &str, secret: &str) -> bool {
    let is_amount = secret.bytes().all(|byte| byte.is_ascii_digit());
    text.match_indices(&secret.to_lowercase()).any(|(at, _)| {
        let around = [
            text[..at].chars().next_back(),
            text[at + secret.len()..].chars().next(),
        ];
        !is_amount
            || !around
                .into_iter()
                .flatten()
                .any(|next| next.is_ascii_hexdigit())
    })
}

/// Returns every answer that a caller can get from the chain, by the request.
fn chain_answers(tenants: &Tenants, caller: &Caller<'_>) -> BTreeMap<String, String> {
    let mut answers = rpc::ask_all(tenants, caller);
    answers.insert("the export".to_owned(), caller.export("asked.gz"));
    answers
}

fn assert_that_a_batch_reads_what_its_queries_do(tenants: &Tenants) {
    let ask = |caller: &Caller<'_>, query: &Value| {
        let query = BASE64_URL_SAFE.encode(query.to_string());
        let group = &tenants.group;
        let path = format!("/rpc/cosmwasm/wasm/v1/contract/{group}/smart/{query}");
        let (_, answer) = caller.get(&path);
        serde_json::from_str::<Value>(&answer).unwrap()["data"].take()
    };
    let batch = |queries: &[Value]| json!({"batch": {"queries": queries}});

    // The contract answers the first query, and the site narrows the others to her own part.
    let former = Caller::signed_in(&tenants.site, &tenants.voters[2]);
    let own = [
        json!({"seat": {"seat": 4}}),
        json!({"seats": {}}),
        json!({"group": {}}),
    ];
    let singles = own.each_ref().map(|query| ask(&former, query));
    assert!(!singles.contains(&Value::Null), "{singles:?}");
    assert_eq!(ask(&former, &batch(&own)), json!(singles));
    assert_eq!(ask(&former, &batch(&[batch(&own)])), Value::Null);

    // A member reads all of her group, but can't have it examine a group that she may not read.
    let member = Caller::signed_in(&tenants.site, &tenants.voters[0]);
    assert!(ask(&member, &batch(&own)).is_array());
    let examine = json!({"admission": {"group": tenants.other_group}});
    assert_eq!(ask(&member, &batch(&[examine])), Value::Null);
}

#[test]
fn no_route_or_method_shows_a_members_only_group_to_outsiders() {
    let tenants = Tenants::start();
    let (site, mut secrets) = (&tenants.site, tenants.secrets());
    secrets.push(tenants.start_key_ceremony());
    let script = [
        "token",
        "create",
        &tenants.other_group,
        "Audit",
        "--key",
        "rita",
    ];
    let mut with_token = Caller::stranger(site);
    with_token.token = Some(text(&site.json(&script)["secret"]));
    for (who, caller) in [
        ("a stranger", Caller::stranger(site)),
        (
            "a member of another club",
            Caller::signed_in(site, &tenants.neighbour),
        ),
        ("a token for another club", with_token),
        (
            "a former member",
            Caller::signed_in(site, &tenants.voters[2]),
        ),
    ] {
        let mut answers = chain_answers(&tenants, &caller);
        answers.extend(routes::ask_all(&tenants, &caller));
        let mut leaks = Vec::new();
        for (request, answer) in answers {
            let answer = decoded(&answer);
            let found = secrets.iter().filter(|secret| reveals(&answer, secret));
            leaks.extend(found.map(|secret| format!("{request}: {secret}")));
        }
        assert!(leaks.is_empty(), "{who} reads:\n{}", leaks.join("\n"));
    }

    // The same requests show a member every secret, so the search above would have found them.
    let member = Caller::signed_in(site, &tenants.voters[0]);
    let mut all: String = chain_answers(&tenants, &member)
        .into_values()
        .map(|answer| decoded(&answer))
        .collect();
    all += &decoded(
        &member
            .get(&format!("/groups/{}/proposals/1", tenants.group))
            .1,
    );
    for secret in &secrets {
        assert!(reveals(&all, secret), "a member doesn't get {secret}");
    }

    assert_that_a_batch_reads_what_its_queries_do(&tenants);

    let (credentials, address) = site.addresses.node.split_once('@').unwrap();
    assert_eq!(http::get(&format!("{}/status", site.addresses.node)).0, 200);
    assert_eq!(http::get(&format!("http://{address}/status")).0, 401);
    let password = credentials.rsplit(':').next().unwrap();
    let help = site.text(&["group", "list", "--help"]);
    for output in [
        site.log(),
        help,
        site.run(&["doctor"]).stdout,
        site.started.to_string(),
    ] {
        assert!(!output.contains(password), "{output}");
    }
    let metrics = decoded(&site.admin("/metrics").1);
    assert!(!secrets[2..].iter().any(|secret| reveals(&metrics, secret)));
}

#[test]
fn a_receipt_is_proved_by_a_partial_export_and_replayed_by_a_whole_one() {
    let tenants = Tenants::start();
    let site = &tenants.site;
    let save = |name: &str, receipt: &Value| {
        std::fs::write(site.folder.path().join(name), receipt.to_string()).unwrap();
    };
    save("member.json", &tenants.receipts[0]);
    let partial = Caller::signed_in(site, &tenants.voters[0]).export("member.gz");
    let said = site.text(&["verify", "member.gz", "member.json"]);
    assert_has(
        &said,
        &[
            "It was not replayed",
            "member 2 on proposal 1",
            "and it is.",
        ],
    );

    let said = site.text(&["verify", "member.gz", "ann.json"]);
    assert_has(&said, &["and it is.", "the choice `yes`"]);

    // A host who changes one hidden transaction changes every later block's hash.
    let (before, after) = partial.split_once("{\"hash\":\"").unwrap();
    let changed = format!("{before}{{\"hash\":\"{}{}", "0".repeat(64), &after[64..]);
    let file = site.folder.path().join("changed");
    std::fs::write(&file, changed).unwrap();
    assert!(Command::new("gzip").arg(file).status().unwrap().success());
    let said = site.run(&["verify", "changed.gz", "member.json"]);
    assert_eq!(said.code, 1);
    assert_has(&said.stdout, &["history was rewritten"]);

    // A former member still gets her own receipt, and no other.
    let former = Caller::signed_in(site, &tenants.voters[2]);
    let [others, own] = tenants
        .receipts
        .each_ref()
        .map(|receipt| former.get(&format!("/api/v1/receipts/{}", text(&receipt["receipt"]))));
    assert_eq!(
        others,
        former.get(&format!("/api/v1/receipts/{}", "0".repeat(64)))
    );
    save("former.json", &serde_json::from_str(&own.1).unwrap());
    former.export("former.gz");
    let said = site.text(&["verify", "former.gz", "former.json"]);
    assert_has(
        &said,
        &["That block is unchanged, and has the receipt's transaction"],
    );

    // The neighbour joins the Tenants too, and may then read every group.
    let admit = format!("Neighbour={}", tenants.neighbour.address());
    let propose = [
        "propose",
        &tenants.group,
        "--title",
        "Admit",
        "--admit",
        &admit,
    ];
    site.json(&[&propose[..], &["--key", "ann"]].concat());
    for voter in &tenants.voters[..2] {
        Caller::signed_in(site, voter).vote(voter, &tenants.group, 3, "yes");
    }
    let neighbour = Caller::signed_in(site, &tenants.neighbour);
    eventually("her export is whole", || {
        neighbour
            .export("whole.gz")
            .contains("\"format\":1")
            .then_some(())
    });
    let said = site.text(&["verify", "whole.gz", "member.json"]);
    assert_has(&said, &["Replayed chain", "and it is."]);
}
