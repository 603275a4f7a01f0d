//! Helpers that the benchmarks share: the program, keys, transactions, ballots, and a large group with an open proposal.

use std::path::PathBuf;
use std::time::Duration;

use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_chain::{Client, Draft, LocalSigner, Node, Signed, Signer, execute, instantiate};
use folkmoot_embedded::group_code;
use folkmoot_group::charter::CharterSpec;
use folkmoot_group::msg::{
    ExecuteMsg, InstantiateMsg, ProposalSpec, ProposalView, SeatSpec, SignedBallot, Text,
    WalletSignature,
};
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_localnet::{BlockMode, Config, Handle};
use folkmoot_rules::{BallotFields, Choice, Rule, Seconds};
use test_support::dice::Dice;
use test_support::program::{self, BINARY};

pub type Failure = Box<dyn std::error::Error + Send + Sync>;

const SEATS_A_MESSAGE: usize = 200;
const TEXT_BYTES: usize = 10_000;
const GAS: u64 = 100_000_000;
const HOSTED_GAS: u64 = 20_000_000;

/// Returns the program to measure.
pub fn binary() -> Result<PathBuf, Failure> {
    let binary = program::named_by(BINARY);
    Ok(binary.ok_or_else(|| format!("set {BINARY} to the absolute path of a folkmoot binary"))?)
}

pub fn say(line: &str) {
    println!("{line}");
}

/// Configures a chain that produces ten blocks a second and funds `addresses`.
pub fn config(addresses: &[String]) -> Config {
    Config {
        block: BlockMode::Interval(Duration::from_millis(100)),
        codes: vec![group_code()],
        extra_balances: addresses
            .iter()
            .map(|address| (address.clone(), 1_000_000))
            .collect(),
        ..Config::default()
    }
}

/// A deterministic private key for each index, in hex.
pub fn digits(index: usize) -> String {
    format!("{:064x}", index + 1)
}

/// A repeatable pseudorandom number below `limit`. Different `salt`s are independent.
pub fn pick(nth: usize, salt: u64, limit: usize) -> usize {
    Dice::new(nth as u64 + (salt << 32)).below(limit)
}

fn charter() -> CharterSpec {
    let mut charter = CharterSpec::simple(Rule::majority(), Seconds::days(3));
    charter.upstream.round.rule = Rule::three_quarters();
    charter.execution_window = Seconds::days(7);
    charter
}

/// Creates a group with a seat for each wallet, and opens a proposal with a long text. Returns the group's address.
pub async fn found(
    chain: &Handle,
    client: &Client,
    founder: &LocalSigner,
    wallets: Vec<Wallet>,
) -> Result<String, Failure> {
    let begin = InstantiateMsg {
        name: "Voters".into(),
        charter: charter(),
        seats: vec![],
        founded: false,
    };
    let code = chain.codes().first().ok_or("no code")?.0;
    let from = founder.address("wasm")?;
    send(
        client,
        founder,
        instantiate(&from, None, code, "Voters", &begin, vec![])?,
    )
    .await?;
    let group = client
        .contracts_by_code(code)
        .await?
        .pop()
        .ok_or("no contract")?;
    for chunk in wallets.chunks(SEATS_A_MESSAGE) {
        let seats = chunk.iter().map(seat).collect();
        let msg = ExecuteMsg::AddSeats { seats };
        send(client, founder, execute(&from, &group, &msg, vec![])?).await?;
    }
    send(
        client,
        founder,
        execute(&from, &group, &ExecuteMsg::Found {}, vec![])?,
    )
    .await?;
    let proposal = ProposalSpec {
        title: "A proposal with a text".into(),
        text: Text::Stored("x".repeat(TEXT_BYTES)),
        actions: vec![],
        parties: vec![],
    };
    let msg = ExecuteMsg::Propose { proposal };
    send(client, founder, execute(&from, &group, &msg, vec![])?).await?;
    Ok(group)
}

pub fn seat(wallet: &Wallet) -> SeatSpec {
    SeatSpec {
        name: wallet.to_string(),
        holder: Holder::person(vec![wallet.clone()]),
        standing: Default::default(),
        weight: None,
    }
}

/// Signs a yes ballot.
pub fn yes(
    client: &Client,
    group: &str,
    view: &ProposalView,
    voter: &EthereumSigner,
) -> Result<SignedBallot, Failure> {
    ballot(client, group, view, voter, Choice::Yes, "")
}

/// A voter's choice and reason. Six in ten are yes, three are no, and one in five has a reason. The other reasons are empty.
pub fn varied_vote(nth: usize, salt: u64) -> (Choice, String) {
    let choice = match pick(nth, salt + 1, 10) {
        0..6 => Choice::Yes,
        6..9 => Choice::No,
        _ => Choice::Abstain,
    };
    let reason = match pick(nth, salt + 2, 5) {
        0 => format!("As member {nth} said at the meeting.").repeat(1 + pick(nth, salt + 3, 5)),
        _ => String::new(),
    };
    (choice, reason)
}

/// The voters' ballots in random order, each with a [`varied_vote`].
pub fn varied_ballots(
    client: &Client,
    group: &str,
    view: &ProposalView,
    voters: &[EthereumSigner],
) -> Result<Vec<SignedBallot>, Failure> {
    let salt = view.proposal.0 * 4;
    let mut voters: Vec<_> = voters.iter().enumerate().collect();
    voters.sort_by_key(|(nth, _)| pick(*nth, salt, usize::MAX));
    let cast = |(nth, voter)| {
        let (choice, reason) = varied_vote(nth, salt);
        ballot(client, group, view, voter, choice, &reason)
    };
    voters.into_iter().map(cast).collect()
}

pub fn ballot(
    client: &Client,
    group: &str,
    view: &ProposalView,
    voter: &EthereumSigner,
    choice: Choice,
    reason: &str,
) -> Result<SignedBallot, Failure> {
    let fields = BallotFields {
        chain: client.chain_id(),
        group,
        proposal: view.proposal,
        title: &view.title,
        content_hash: view.content_hash.as_slice().try_into()?,
        choice: choice.as_str(),
        reason,
        revision: 1,
        expires: view.deadline,
    };
    let signature = WalletSignature {
        wallet: Wallet::Ethereum(voter.address()),
        signature: voter.sign_digest(&fields.eip712_digest())?.into(),
    };
    Ok(SignedBallot {
        choice,
        reason: reason.to_owned(),
        revision: fields.revision,
        expires: fields.expires,
        signatures: vec![signature],
    })
}

/// Signs and sends a transaction, and waits for its inclusion.
pub async fn send(
    client: &Client,
    signer: &LocalSigner,
    message: cosmrs::Any,
) -> Result<(), Failure> {
    broadcast(client, sign(client, signer, message).await?).await
}

/// Like [`send`], with several messages in one transaction, and only as much gas as a hosted site allows.
pub async fn send_all(
    client: &Client,
    signer: &LocalSigner,
    messages: Vec<cosmrs::Any>,
) -> Result<(), Failure> {
    broadcast(
        client,
        sign_all(client, signer, messages, HOSTED_GAS).await?,
    )
    .await
}

async fn broadcast(client: &Client, signed: Signed) -> Result<(), Failure> {
    client.broadcast(signed.bytes).await?;
    loop {
        if let Some(result) = client.transaction(signed.hash).await? {
            if result.code != 0 {
                return Err(result.log.into());
            }
            return Ok(());
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

pub async fn sign(
    client: &Client,
    signer: &LocalSigner,
    message: cosmrs::Any,
) -> Result<Signed, Failure> {
    sign_all(client, signer, vec![message], GAS).await
}

async fn sign_all(
    client: &Client,
    signer: &LocalSigner,
    messages: Vec<cosmrs::Any>,
    gas_limit: u64,
) -> Result<Signed, Failure> {
    let account = client
        .account(&signer.address("wasm")?)
        .await?
        .ok_or("a voter without an account")?;
    let draft = Draft {
        messages,
        memo: String::new(),
        timeout_height: 0,
        gas_limit,
        fee: vec![],
        granter: None,
        chain_id: client.chain_id().to_owned(),
        account,
    };
    Ok(draft.sign(signer).await?)
}

/// Prints the medians of two series of milliseconds, and their ratio.
pub fn compare_medians(label: &str, samples: [Vec<f64>; 2]) {
    let [first, second] = samples.map(|mut times| {
        times.sort_by(f64::total_cmp);
        times[times.len() / 2]
    });
    say(&format!(
        "{label}: {first:.1} ms, then {second:.1} ms, or {:.2} times",
        second / first
    ));
}
