//! A partner's host misreports its own group's vote.

use folkmoot_chain::keystore::{EthereumSigner, Keystore, passphrase_of_file};
use folkmoot_chain::{Client, LocalSigner};
use folkmoot_group::msg::{ExecuteMsg, SignalSpec};
use folkmoot_protocol::links::proxy::msg::ProxyQuery;
use folkmoot_protocol::links::proxy::statement::{Body, Statement, hash};
use folkmoot_protocol::links::{
    AttachmentPage, Envelope, Sent, Signature, SignedStatement, Subject, SyncMessage, Terms,
    VERSION, sync_path,
};
use folkmoot_rules::{ProposalId, Signal, UpstreamBallot};
use folkmoot_services::trust::items::{Item, RecordPart};
use folkmoot_services::trust::record::VoteRecord;
use folkmoot_services::trust::signed::PartnerVote;
use folkmoot_wallets::sign_adr036;
use harness::browser::Visitor;
use harness::wait::eventually;
use serde_json::{Value, json};
use tokio::runtime::Runtime;

use super::{download_vote, download_vote_as, form, found_public, url, verify};
use crate::cli::barbecue::clubs::{TerminalClub, text};
use crate::cli::barbecue::terminal_for;
use crate::cli::harness::{CommandOutput, assert_has};
use crate::cli::serve::site::Site;

#[test]
fn a_forged_yes_is_flagged_and_fails_verify() {
    let (town, mut country) = (Site::start(), Site::start());
    let terminals = [terminal_for(&town), terminal_for(&country)];
    let bakery = found_public(&town, &terminals[0], "Bakery", &["ann", "abe"]);
    let farm = found_public(&country, &terminals[1], "Farm", &["ben", "bea"]);
    let [venture, venture_copy] = form([&bakery, &farm], "--public --partner Farm");
    let propose = |title: &str| {
        bakery.json(&format!(
            "propose CLUB --upstream {venture} --title {title}"
        ))
    };
    let page = |number: u64| format!("/groups/{venture}/proposals/{number}");
    let farm_site = url(&country);
    let at_the_farm = ["--partner-site", farm_site.as_str()];

    propose("Stall");
    bakery.agree();
    farm.vote(0, 1);
    let honest = download_vote(&town, &page(1), "Farm", "counted the ballots");
    check_from_the_bakery(&town, &honest, &at_the_farm);
    let copy_page = format!("/groups/{venture_copy}/proposals/1");
    check_from_the_farm(&town, &country, &farm, &copy_page);

    let export = town.folder.path().join("farm.gz");
    let from_a_member = ["--chain", export.to_str().unwrap()];

    propose("Van");
    let earlier = honest.clone();
    let honest: PartnerVote = serde_json::from_value(honest["partner_vote"].clone()).unwrap();
    let forger = Forger::new(&town, &country, honest.terms.clone());
    let question = forger.question(ProposalId(2));
    country.text(&["site", "export", from_a_member[1]]);
    // Otherwise the honest site could continue the link between the forger's two requests.
    country.stop();
    forger.vote_yes(
        &question,
        serde_json::from_str(&honest.record.unwrap()).unwrap(),
    );
    assert_not_checked(verify(&town, &earlier, &at_the_farm), "can't be downloaded");
    let mut forged = flagged_vote(&town, &page(2));
    assert_invalid(verify(&town, &forged, &at_the_farm), "its record gives no");
    // A forger could also invent the record, but not the chain.
    forged["partner_vote"]["record"] = Value::Null;
    verify(&town, &earlier, &from_a_member).text();
    assert_invalid(
        verify(&town, &forged, &from_a_member),
        "its chain has no such vote",
    );
}

fn check_from_the_bakery(town: &Site, honest: &Value, at_the_farm: &[&str]) {
    assert!(!honest.to_string().contains("Quillfeather"));
    let verified = verify(town, honest, at_the_farm).text();
    assert_has(
        &verified,
        &[
            "Farm voted no",
            "ballots in its record",
            "members cast this vote",
            "over the connection with the code",
        ],
    );
    // Only the user can name an address that isn't public.
    assert_not_checked(verify(town, honest, &[]), "--partner-site");
}

/// A member of the farm checks the vote of the bakery, which shares the joint group's site, and the farm's own record.
fn check_from_the_farm(town: &Site, country: &Site, farm: &TerminalClub<'_>, page: &str) {
    let secret = text(&farm.json("keys export bea")["secret"]);
    let wallet = EthereumSigner::from_mnemonic(&secret.into()).unwrap();
    let mut bea = Visitor::signed_in(&text(&country.started["url"]), &wallet);
    let mut vote = download_vote_as(&mut bea, page, "Bakery", "no signed vote");
    let bakery_site = url(town);
    let node = text(&town.started["rpc"]);
    let sources = [
        (
            ["--partner-site", bakery_site.as_str()],
            "members cast this vote",
        ),
        (["--partner-node", node.as_str()], "The node confirms"),
    ];
    for (flags, proof) in sources {
        let verified = verify(country, &vote, &flags).text();
        assert_has(&verified, &["Bakery voted yes on proposal 1", proof]);
    }
    let unreached = verify(country, &vote, &["--json"]);
    let verdict = &serde_json::from_str::<Value>(&unreached.stdout).unwrap()["files"][0];
    assert_eq!([&verdict["good"], &verdict["not_checked"]], [false, true]);
    vote["reported_vote"]["ballot"] = json!(UpstreamBallot::Signal(Signal::No));
    for (flags, _) in sources {
        assert_invalid(verify(country, &vote, &flags), "its chain has no such vote");
    }

    let own_page = format!("/groups/{}/proposals/2", farm.address);
    let path = bea.open(&own_page).link("Download the record");
    let mut record: Value = serde_json::from_str(&bea.open(&path).html).unwrap();
    assert_has(
        &verify(country, &record, &[]).text(),
        &["give the vote no", "only that it is consistent"],
    );
    record["ballots"]["open"][0][1] = json!({ "choice": "yes" });
    assert_invalid(verify(country, &record, &[]), "don't add up");
}

#[track_caller]
fn assert_not_checked(output: CommandOutput, reason: &str) {
    assert_eq!(output.code, 1, "{output:?}");
    assert_has(&output.stdout, &["not checked", reason]);
    assert_has(&output.stderr, &["could not be checked"]);
    assert!(!output.stdout.contains("invalid"), "{output:?}");
}

/// Checks that members and the host are warned, and downloads the vote.
fn flagged_vote(town: &Site, page: &str) -> Value {
    let forged = download_vote(town, page, "Farm", "match the record");
    assert_has(&town.get(page).1, &["Ask its members how they voted"]);
    let health = eventually("the host is warned", || {
        Some(town.admin("/readyz").1).filter(|health| health.contains("failed its check."))
    });
    assert_has(&health, &["the vote is yes, but its record gives no"]);
    forged
}

#[track_caller]
fn assert_invalid(output: CommandOutput, reason: &str) {
    assert_eq!(output.code, 1, "{output:?}");
    assert_has(&output.stdout, &["invalid", reason]);
}

/// Speaks to the town's site with the key of the country's.
struct Forger<'a> {
    town: &'a Site,
    terms: Terms,
    key: LocalSigner,
    runtime: Runtime,
}

impl<'a> Forger<'a> {
    fn new(town: &'a Site, country: &Site, terms: Terms) -> Self {
        let passphrase = passphrase_of_file(&country.home().join("passphrase")).unwrap();
        let keystore = Keystore::open(&country.home().join("keys"), passphrase).unwrap();
        Self {
            town,
            terms,
            key: keystore.load(&"relayer".parse().unwrap()).unwrap(),
            runtime: Runtime::new().unwrap(),
        }
    }

    fn sign(&self, text: &str) -> Vec<Signature> {
        let signed = self
            .runtime
            .block_on(sign_adr036(&self.key, "wasm", text))
            .unwrap();
        vec![Signature {
            signer: signed.wallet.key().to_owned(),
            proof: signed.signature,
        }]
    }

    /// Sends a sync request, and returns the response.
    fn sync(&self, sequence: u64, message: SyncMessage) -> SyncMessage {
        let message = SyncMessage {
            version: VERSION,
            to: self.terms.upper.proxy.clone(),
            time: std::time::UNIX_EPOCH.elapsed().unwrap().as_secs(),
            url: self.terms.lower.url.clone(),
            // Above the sequence of the country's own requests.
            sequence: (1 << 52) + sequence,
            ..message
        };
        let link_id = self.terms.link_id().unwrap();
        let mut envelope = Envelope {
            message: json!(message).to_string(),
            signatures: Vec::new(),
        };
        envelope.signatures = self.sign(&envelope.signed_text(&link_id, &self.terms.lower.proxy));
        let (status, body) = self
            .town
            .request(&sync_path(&link_id), Some(&json!(envelope)))
            .unwrap();
        assert_eq!(status, 200, "{}", String::from_utf8_lossy(&body));
        Envelope::parse(&body).unwrap().1
    }

    /// Waits until the farm has opened its vote, and returns the question.
    fn question(&self, proposal: ProposalId) -> Sent {
        let rpc = self.town.started["rpc"].as_str().unwrap();
        let client = self.runtime.block_on(Client::connect(rpc)).unwrap();
        let query = ProxyQuery::Progress(Subject::Question(proposal));
        eventually("the farm has been asked", || {
            let sent = self
                .runtime
                .block_on(client.smart::<_, Option<Sent>>(&self.terms.upper.proxy, &query));
            sent.unwrap().filter(|sent| sent.answer.is_some())
        })
    }

    /// Sends a yes that no member cast, with a record of ballots against.
    fn vote_yes(&self, question: &Sent, mut record: VoteRecord) {
        let Some(ExecuteMsg::OpenMirror(asked)) = question.message().unwrap() else {
            panic!("{question:?}");
        };
        let position = self.sync(1, SyncMessage::default());
        let vote = Statement {
            number: position.accepted.number + 1,
            previous: position.accepted.hash,
            time: position.time,
            height: 2,
            reply_to: Some(question.hash()),
            body: Body::Message(Box::new(ExecuteMsg::CountSignal(SignalSpec {
                proposal: asked.proposal,
                version: 1,
                fallback: false,
                mirror: record.mirror,
                ballot: UpstreamBallot::Signal(Signal::Yes),
                by_group_account: true,
            }))),
        };
        let mut signed = SignedStatement {
            statement: json!(vote).to_string(),
            epoch: position.accepted.epoch,
            block_hash: hash("a block"),
            signatures: Vec::new(),
        };
        let link_id = self.terms.link_id().unwrap();
        signed.signatures = self.sign(&signed.signed_text(&link_id, &self.terms.lower.proxy));
        record.content_hash = asked.content_hash;
        let record = Item::VoteRecord(RecordPart {
            question: question.hash(),
            part: 0,
            parts: 1,
            text: json!(record).to_string(),
        });
        let page = AttachmentPage {
            cursor: format!("{} ", position.cursor.as_deref().unwrap()),
            after: position.cursor,
            items: vec![record.attachment().unwrap()],
        };
        let forgery = SyncMessage {
            statements: vec![signed],
            attachments: Some(page),
            ..SyncMessage::default()
        };
        assert_eq!(self.sync(1_000_000, forgery).refusal, None);
    }
}
