//! Test vectors of the messages between sites, for authors of other implementations. They continue the proxy's vectors.

mod deliveries;

use cosmwasm_std::{HexBinary, coins};
use folkmoot_api::action::Action;
use folkmoot_api::msg::{
    Cast, ContentView, ExecuteMsg, Height, MirrorSpec, SignalSpec, TextView, Verdict,
};
use folkmoot_journal::hash_of;
use folkmoot_protocol::links::proxy::statement::{Answer, Body, Statement, hash};
use folkmoot_protocol::links::proxy::vectors::{self, TestKey};
use folkmoot_protocol::links::{
    AttachmentPage, Backlog, Envelope, Head, Party, SignedStatement, SyncMessage, Terms, VERSION,
};
use folkmoot_rules::{
    Choice, Electorate, ProposalId, Rule, SeatId, Seconds, Signal, Tally, Translation,
    UpstreamBallot,
};
use serde_json::{Value, json};

use super::trust::record::{Ballots, VoteRecord};
use crate::links::trust::items::{Item, RecordPart};
use crate::links::trust::signed::PartnerVote;

type Result<T> = std::result::Result<T, Box<dyn std::error::Error + Send + Sync>>;

const TIME: u64 = 1_800_000_000;
const PROPOSAL: ProposalId = ProposalId(7);
const MIRROR: ProposalId = ProposalId(3);
const TITLE: &str = "Hire a stall";
const YES: UpstreamBallot = UpstreamBallot::Signal(Signal::Yes);

/// Builds the content of `schema/vectors/site-protocol.json`. The farm votes yes in a joint group on the market's site.
pub fn generate() -> Result<Value> {
    let terms: Terms = serde_json::from_value(vectors::generate()?["terms"].take())?;
    let content = ContentView {
        text: TextView::None {},
        actions: vec![Action::Spend {
            to: "wasm1supplier".to_owned(),
            amount: coins(50_000, "books~EUR"),
            cycle: None,
        }],
    };
    let content_hash = hash_of(1, TITLE, &content).ok_or("the content is invalid")?;
    let vote = partner_vote(&terms, content_hash.into())?;
    let record = Item::VoteRecord(RecordPart {
        question: hash(&vote.question),
        part: 0,
        parts: 1,
        text: vote.record.clone().unwrap_or_default(),
    });
    Ok(json!({
        "secret_keys": { "farm": hash("farm"), "market": hash("market"), "farm_next": hash(deliveries::NEXT_KEY) },
        "link_id": terms.link_id()?,
        "pairing": pairing(&terms)?,
        "sync": sync(&vote, &record)?,
        "partner_vote": vote,
        "attachments": [record],
        "deliveries": deliveries::sequence(&terms)?,
        "bodies": deliveries::bodies()?,
    }))
}

fn statement(reply_to: Option<HexBinary>, message: ExecuteMsg) -> Result<String> {
    Ok(serde_json::to_string(&Statement {
        number: 9,
        previous: Some(hash("an earlier statement")),
        time: TIME,
        height: 100,
        reply_to,
        body: Body::Message(Box::new(message)),
    })?)
}

fn partner_vote(terms: &Terms, content_hash: HexBinary) -> Result<PartnerVote> {
    let asked = ExecuteMsg::OpenMirror(MirrorSpec {
        proposal: PROPOSAL,
        version: 1,
        title: TITLE.to_owned(),
        content_hash: content_hash.clone(),
        deadline: Seconds::days(7).after(TIME),
        origin_height: Height(100),
        depth: 1,
        fallback: false,
    });
    let question = statement(None, asked)?;
    let answer = ExecuteMsg::CountSignal(SignalSpec {
        proposal: PROPOSAL,
        version: 1,
        fallback: false,
        mirror: MIRROR,
        ballot: YES,
        by_group_account: true,
    });
    let mut vote = SignedStatement {
        statement: statement(Some(hash(&question)), answer)?,
        epoch: 0,
        block_hash: hash("a block"),
        signatures: Vec::new(),
    };
    let text = vote.signed_text(&terms.link_id()?, &terms.lower.proxy);
    vote.signatures.push(TestKey::new("farm")?.sign(&text));
    Ok(PartnerVote {
        terms: terms.clone(),
        site: terms.lower.url.clone(),
        changes: Vec::new(),
        question,
        vote,
        record: Some(serde_json::to_string(&record(content_hash)?)?),
    })
}

fn record(content_hash: HexBinary) -> Result<VoteRecord> {
    let mut tally = Tally::default();
    let mut ballots = Vec::new();
    for (seat, choice) in [
        (1, Choice::Yes),
        (2, Choice::No),
        (4, Choice::Yes),
        (5, Choice::Yes),
    ] {
        tally.add_ballot(choice, 1)?;
        ballots.push((SeatId(seat), Cast::Choice(choice), 1));
    }
    Ok(VoteRecord {
        mirror: MIRROR,
        content_hash,
        veto: None,
        rule: Rule::majority(),
        translation: Some(Translation::default()),
        electorate: Electorate {
            weight: 5,
            seats: 5,
        },
        tally,
        ballots: Ballots::Open(ballots),
    })
}

fn sync(vote: &PartnerVote, record: &Item) -> Result<Value> {
    let terms = &vote.terms;
    let head = |text: &str| Head {
        epoch: 0,
        number: 9,
        hash: Some(hash(text)),
    };
    let message = SyncMessage {
        version: VERSION,
        to: terms.upper.proxy.clone(),
        time: TIME,
        url: terms.lower.url.clone(),
        sent: head(&vote.vote.statement),
        accepted: head(&vote.question),
        sequence: 1,
        statements: vec![vote.vote.clone()],
        takes_attachments: true,
        attachments: Some(AttachmentPage {
            after: None,
            cursor: "|1".to_owned(),
            items: vec![record.attachment()?],
        }),
        ..SyncMessage::default()
    };
    let (text, request) = seal(&message, terms, &terms.lower)?;
    let result = result_of(vote)?;
    let answer = SyncMessage {
        version: VERSION,
        to: terms.lower.proxy.clone(),
        time: TIME,
        url: terms.upper.url.clone(),
        sent: Head {
            number: 10,
            ..head(&result.statement)
        },
        accepted: message.sent,
        reply_to: Some(request.hash()),
        statements: vec![result],
        takes_attachments: true,
        cursor: Some("|1".to_owned()),
        release: Some("0.2.0".to_owned()),
        backlog: Backlog {
            unreadable: 1,
            since: Some(TIME),
            ..Backlog::default()
        },
        ..SyncMessage::default()
    };
    let (response_text, response) = seal(&answer, terms, &terms.upper)?;
    Ok(
        json!({ "signed_text": text, "request": request, "response_signed_text": response_text, "response": response }),
    )
}

/// Returns the market's statement that it has counted the vote.
fn result_of(vote: &PartnerVote) -> Result<SignedStatement> {
    let statement = Statement {
        number: 10,
        previous: Some(hash(&vote.question)),
        time: TIME,
        height: 101,
        reply_to: Some(hash(&vote.vote.statement)),
        body: Body::Result(Answer::Verdict(Verdict::Counted)),
    };
    let mut signed = SignedStatement {
        statement: serde_json::to_string(&statement)?,
        epoch: 0,
        block_hash: hash("a block"),
        signatures: Vec::new(),
    };
    let text = signed.signed_text(&vote.terms.link_id()?, &vote.terms.upper.proxy);
    signed.signatures.push(TestKey::new("market")?.sign(&text));
    Ok(signed)
}

/// Returns the text that the sender signs, and the signed message.
fn seal(message: &SyncMessage, terms: &Terms, sender: &Party) -> Result<(String, Envelope)> {
    let mut envelope = Envelope {
        message: serde_json::to_string(message)?,
        signatures: Vec::new(),
    };
    let text = envelope.signed_text(&terms.link_id()?, &sender.proxy);
    envelope
        .signatures
        .push(TestKey::new(&sender.name)?.sign(&text));
    Ok((text, envelope))
}

fn pairing(terms: &Terms) -> Result<Value> {
    let secret = "a link's secret";
    let place = |name| json!({ "name": name, "share": "20000", "weight": null });
    let offer = json!({
        "kind": "venture", "name": "market", "denom": "books~EUR", "votes": "equal", "account_holder": 0,
        "voting_period": Seconds::days(7), "is_public": false, "oversight": null,
        "places": [place("bakery"), place("farm")], "number": 1, "expires": Seconds::days(14).after(TIME),
    });
    let bakery = json!({ "name": "bakery", "site": terms.upper.url, "members": 8 });
    let status = json!({
        "stage": "inviting", "deadline": Seconds::days(14).after(TIME), "earlier": [], "holder": null,
        "partners": [{ "state": "waiting", "group": bakery }, { "state": "invited", "group": null }],
    });
    let answer = json!({
        "offer": hash(&offer.to_string()), "party": terms.lower, "members": 12, "period": terms.period,
        "time_to_decide": Seconds::days(7),
    });
    let invitation = |terms: Option<&Terms>| json!({ "invitation": { "offer": offer, "status": status, "terms": terms } });
    let reply = json!({ "reply": { "secret": secret, "answer": answer, "state": "waiting" } });
    let mut notes = Vec::new();
    for (party, body) in [
        (&terms.lower, json!({ "request": {} })),
        (&terms.upper, invitation(None)),
        (&terms.lower, reply),
        (&terms.upper, invitation(Some(terms))),
    ] {
        let note = json!({ "version": 1, "link": hash(secret), "time": TIME, "site": party.url, "body": body });
        notes.push(signed_note(&party.name, note.to_string())?);
    }
    Ok(notes.into())
}

/// Signs a pairing note with the test key of this name.
pub fn signed_note(key: &str, note: String) -> Result<Value> {
    let text = format!("Folkmoot pairing {}", hash(&note).to_hex());
    let signature = TestKey::new(key)?.sign(&text);
    Ok(json!({ "note": note, "signer": signature.signer, "proof": signature.proof }))
}
