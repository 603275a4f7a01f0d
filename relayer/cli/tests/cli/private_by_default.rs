//! A site's groups are members-only by default, and no client can put their texts on its chain.

use std::sync::Arc;

use folkmoot_chain::clock::SystemClock;
use folkmoot_chain::keystore::{Keystore, passphrase_of_file};
use folkmoot_chain::{Client, Gas, Job, Writer, WriterConfig, execute, instantiate};
use harness::http;
use harness::wait::eventually;
use serde_json::{Value, json};

use super::barbecue::clubs::text;
use super::harness::{CommandOutput, assert_has};
use super::serve::site::Site;

const REFUSAL: &str = "off the chain";

/// Runs a command line in the site's home folder.
fn run(site: &Site, line: &str) -> CommandOutput {
    let words = shlex::split(line).unwrap();
    site.run(&words.iter().map(String::as_str).collect::<Vec<_>>())
}

fn json(site: &Site, line: &str) -> Value {
    run(site, &format!("{line} --json")).json()
}

fn write(site: &Site, name: &str, content: impl ToString) {
    std::fs::write(site.folder.path().join(name), content.to_string()).unwrap();
}

fn create(site: &Site, options: &str) -> String {
    text(&json(site, &format!("group create {options}"))["address"])
}

/// Returns what `/privacy` says: whether a group hides its names, and its texts.
fn hides(site: &Site, group: &str) -> [bool; 2] {
    let (_, body) = site.get(&format!("/api/v1/groups/{group}/privacy"));
    let privacy: Value = serde_json::from_str(&body).unwrap();
    ["hides_names", "hides_texts"].map(|field| privacy[field] == true)
}

/// Stops the site, and returns its chain's files as text.
fn transactions(site: &mut Site) -> String {
    site.stop();
    let files = ["chain.sqlite", "chain.sqlite-wal"]
        .map(|name| std::fs::read(site.home().join(name)).unwrap_or_default());
    String::from_utf8_lossy(&files.concat()).into_owned()
}

/// Broadcasts one message as the operator, without a simulation. Returns the refusal, if there is one.
fn broadcast(
    site: &Site,
    memo: &str,
    message: impl FnOnce(&str) -> cosmos_sdk_proto::Any,
) -> Result<String, String> {
    let passphrase = passphrase_of_file(&site.home().join("passphrase")).unwrap();
    let keystore = Keystore::open(&site.home().join("keys"), passphrase).unwrap();
    let operator = Arc::new(keystore.load(&"operator".parse().unwrap()).unwrap());
    http::block_on(async {
        let client = Client::connect(&site.addresses.node).await.unwrap();
        let config = WriterConfig::new("wasm", "0ustake".parse().unwrap());
        let writer = Writer::spawn(client, operator, Arc::new(SystemClock), config).unwrap();
        let mut job = Job::of(vec![message(writer.address())]);
        job.gas = Gas::Fixed(5_000_000);
        memo.clone_into(&mut job.memo);
        let included = writer.write(job).await.map_err(|error| error.to_string())?;
        Ok(included
            .attribute("instantiate", "_contract_address")
            .unwrap_or_default()
            .to_owned())
    })
}

fn post(site: &Site, path: &str, token: Option<&str>, body: &Value) -> (u16, Value) {
    let mut request = http::client().post(format!("{}{path}", site.addresses.api));
    if let Some(token) = token {
        request = request.bearer_auth(token);
    }
    let (status, body) = http::block_on(http::send(request.json(body)));
    (status, serde_json::from_str(&body).unwrap())
}

#[test]
fn every_way_of_creating_a_group_makes_it_members_only_unless_asked() {
    let mut site = Site::start();
    let ann = text(&site.new_key(&["ann"])["address"]);
    let member = format!("--member 'Ann Quillfeather={ann}'");
    let seats = format!("seats = [{{ name = 'Ann Quillfeather', wallet = '{ann}' }}]");
    let file = format!(
        "[[groups]]\nname = 'Mill'\n{seats}\nrepresentatives = ['Ann Quillfeather']\n\
         [[groups]]\nname = 'Fair'\npublic = true\nseats = [{{ name = 'Ann Openly', wallet = '{ann}' }}]"
    );
    write(&site, "groups.toml", file);
    for _ in 0..2 {
        assert_has(
            &run(&site, "deploy groups.toml").text(),
            &["Ann Quillfeather speaks"],
        );
    }
    let named = |name: &str| text(&json(&site, &format!("group show {name}"))["group"]["address"]);
    let mut private = vec![
        named("Mill"),
        create(&site, &format!("--name Choir {member}")),
        create(&site, &format!("--name Band {member} --key ann")),
    ];
    let mut public = vec![
        named("Fair"),
        create(
            &site,
            &format!("--name Market --member 'Ann Openly={ann}' --public"),
        ),
        create(
            &site,
            &format!("--name Shop --member 'Ann Openly={ann}' --public --key ann --currency USD"),
        ),
    ];

    let charter = json(&site, "charter show Choir")["charter"].take();
    let group = |name: &str| {
        let seat =
            json!({ "name": name, "holder": { "keys": { "wallets": [{ "cosmos": ann }] } } });
        json!({ "name": "Raw", "charter": charter, "seats": [seat] })
    };
    let by_transaction = |mut group: Value| {
        group["founded"] = json!(false);
        broadcast(&site, "", |sender| {
            instantiate(sender, None, 1, "raw", &group, Vec::new()).unwrap()
        })
    };
    assert_has(
        &by_transaction(group("Ann Quillfeather")).unwrap_err(),
        &["members-only"],
    );
    private
        .push(by_transaction(json!({ "name": "Raw", "charter": charter, "seats": [] })).unwrap());

    for (all, name) in [
        (&mut private, "Ann Quillfeather"),
        (&mut public, "Ann Openly"),
    ] {
        let parent = all[1].clone();
        write(&site, "subgroup.json", group(name));
        json(
            &site,
            &format!("propose {parent} --title Raw --found-subgroup subgroup.json --key ann"),
        );
        json(&site, &format!("vote {parent} 1 yes --key ann"));
        all.push(eventually("the subgroup exists", || {
            let shown = json(&site, &format!("group show {parent}"));
            shown["subgroups"][0]["group"].as_str().map(str::to_owned)
        }));
    }

    for is_restarted in [false, true] {
        if is_restarted {
            site.stop();
            site.restart();
            site.wait_until_ready();
        }
        for (all, is_hidden, status) in [(&private, true, 403), (&public, false, 200)] {
            for group in all {
                eventually("the site follows the group", || {
                    (hides(&site, group) == [is_hidden; 2]).then_some(())
                });
                eventually("its page answers", || {
                    (site.get(&format!("/groups/{group}")).0 == status).then_some(())
                });
            }
        }
    }
    let chain = transactions(&mut site);
    assert!(chain.contains("Openly") && !chain.contains("Quillfeather"));
}

#[test]
fn no_client_publishes_a_private_text() {
    let mut site = Site::start();
    let [ann, ben] = ["ann", "ben"].map(|name| text(&site.new_key(&[name])["address"]));
    let members = format!("--member Ann={ann} --member Ben={ben} --whole-period");
    let club = create(&site, &format!("--name Club {members}"));
    let fair = create(&site, &format!("--name Fair {members} --public"));
    site.text(&["names", "add", "Club", &club]);
    site.text(&["names", "add", "Fair", &fair]);
    site.text(&["keys", "fund", "ben"]);

    // Ann acts through the relayer, and Ben sends his own transactions.
    for line in [
        "propose Club --title Secret1 --dry-run --key ann",
        "propose Club --title Secret2 --text Secret3 --carry --key ann",
        "propose Club --title Secret4 --key ben",
        "vote Club 1 yes --reason Secret5 --key ann",
        "vote Club 1 no --reason Secret6 --key ben",
        "seat change Club 2 --name Secret7 --key ann",
        "books record Club 5 USD Secret8 --key ben",
        "sign ballot Club 2 no --reason Secret9 --key ann --out sealed.json",
        "carry sealed.json",
        "propose Fair --title Openly --key ben",
    ] {
        assert_eq!(run(&site, line).stderr, "", "{line}");
    }
    let own = json(&site, "register my-data --key ben").to_string();
    assert_has(&own, &["Secret6"]);
    let unreached = run(
        &site,
        "propose Club --title Secret10 --key ben --relayer http://127.0.0.1:0",
    );
    assert_ne!(unreached.code, 0, "{unreached:?}");

    refuses_signed_plain_texts(&site, &club);
    refuses_transactions(&site, &club, &fair);
    seals_forms(&site, &club, &ann);
    let chain = transactions(&mut site);
    assert!(chain.contains("Openly") && !chain.contains("Secret"));
}

/// Signs a ballot and an order whose texts no site has seen, as any other client could.
fn refuses_signed_plain_texts(site: &Site, club: &str) {
    let plain = json!({ "propose": { "proposal": { "title": "Secret11" } } });
    for (unsigned, [kind, field], value) in [
        (
            "ballot {club} 3 no",
            ["ballot", "reason"],
            json!("Secret12"),
        ),
        ("order {club} --leave", ["order", "act"], plain),
    ] {
        let unsigned = unsigned.replace("{club}", club);
        let path = site.folder.path().join("plain.json");
        run(
            site,
            &format!("sign {unsigned} --seat 1 --format adr036 --out plain.json"),
        )
        .text();
        let mut file: Value = serde_json::from_slice(&std::fs::read(&path).unwrap()).unwrap();
        file[kind][field] = value;
        file["to_sign"] = Value::Null;
        if kind == "order" {
            file["title"] = json!("Secret11");
        }
        write(site, "plain.json", file);
        run(site, "sign add plain.json --key ann").text();
        let refused = run(site, "carry plain.json");
        assert_has(&format!("{refused:?}"), &[REFUSAL]);
        std::fs::remove_file(path).unwrap();
    }
}

/// The chain would keep each of these transactions, although the contract refuses them.
fn refuses_transactions(site: &Site, club: &str, fair: &str) {
    let spec = json!({ "title": "Secret13" });
    let vote = json!({ "vote": { "proposal": 1, "choice": "yes", "reason": "Secret14" } });
    let in_fair = |action: Value| json!({ "propose": { "proposal": { "title": "Openly", "actions": [action] } } });
    let call = json!({ "contract": club, "msg": cosmwasm_std::to_json_binary(&vote).unwrap(), "funds": [] });
    let entry = json!({ "amount": { "amount": "5", "denom": "books~USD" }, "reference": "Secret15", "reversal": false });
    for (group, memo, message) in [
        (club, "", json!({ "propose": { "proposal": spec } })),
        (club, "", vote.clone()),
        (club, "", json!({ "record_entry": entry })),
        (
            club,
            "",
            json!({ "ballot_box": { "proposal": 1, "request": { "stand": "Secret16" } } }),
        ),
        (club, "", json!({ "porpose": { "proposal": spec } })),
        (club, "Secret17", json!({ "contribute": {} })),
        (
            fair,
            "",
            json!({ "propose_upstream": { "group": club, "proposal": spec } }),
        ),
        (
            fair,
            "",
            in_fair(json!({ "propose_upstream": { "group": club, "proposal": spec } })),
        ),
        (fair, "", in_fair(json!({ "call": call }))),
        (
            fair,
            "",
            json!({ "raise_concern": { "group": club, "proposal": 1, "text": "Secret18" } }),
        ),
        (
            club,
            "",
            json!({ "raise_concern": { "group": fair, "proposal": 1, "text": "Secret19" } }),
        ),
    ] {
        let sent = broadcast(site, memo, |sender| {
            execute(sender, group, &message, Vec::new()).unwrap()
        });
        let refusal = sent.unwrap_err();
        assert!(refusal.contains(club), "{message}: {refusal}");
    }
}

fn seals_forms(site: &Site, club: &str, ann: &str) {
    let token = |access: &str| {
        text(&json(site, &format!("token create Club Forms {access} --key ann"))["secret"])
    };
    let (reader, writer) = (token(""), token("--write"));
    let act = json!({ "propose": { "proposal": { "title": "Secret20", "text": { "stored": "Secret20" } } } });
    for (form, request, field) in [
        (
            "proposals/3/ballot-form",
            json!({ "wallet": ann, "choice": "no", "reason": "Secret21" }),
            "/reason",
        ),
        (
            "order-form",
            json!({ "wallet": ann, "act": act }),
            "/order/act/propose/proposal/title",
        ),
    ] {
        let path = format!("/api/v1/groups/{club}/{form}");
        assert_eq!(post(site, &path, None, &request).0, 401);
        assert_eq!(post(site, &path, Some(&reader), &request).0, 403);
        let [first, second] = [(); 2].map(|()| post(site, &path, Some(&writer), &request).1);
        assert!(!first.to_string().contains("Secret"), "{first}");
        assert_has(&text(first.pointer(field).unwrap()), &["private:"]);
        assert_eq!(first.pointer(field), second.pointer(field));
    }
}
