//! Runs the whole benchmark: sets up accounts, code and groups, then measures every operation unpinned and pinned.

use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result};
use flate2::Compression;
use flate2::write::GzEncoder;
use folkmoot_api::msg::SeatSpec;
use folkmoot_chain::{TxResult, attribute, coin, send, store_code};

use super::chain::{Chain, Sender};
use super::federation::{self, Federation};
use super::groups::{Code, Founder, Group, INTERNAL, charter};
use super::lifecycle::{Fixture, Member, VotingGroup};
use super::member_actions::{Members, OverseenGroup};
use super::network::Network;
use super::operation::{Batching, Operation};
use super::rows::Rows;
use super::vote_order::turn;
use super::{accounts, orders, pin, ranked, secret};

/// The sizes of the groups whose own proposals are measured.
const MEMBERS: [usize; 3] = [3, 50, 1_000];
/// Groups up to this size are created in one message, which is measured.
const MAX_SINGLE_MESSAGE_GROUP: usize = 50;
/// Each group's initial balance.
const TREASURY: u128 = 100_000;

/// The sizes of the overseen group, one of whose members leaves, and of its oversight group.
const OPERATING: usize = 4;
const HOUSE: usize = 3;

/// Every account and wallet in the benchmark.
struct People {
    funder: Sender,
    validator: Sender,
    payee: String,
    assemblies: Vec<Vec<Member>>,
    voters: Vec<Vec<federation::Member>>,
    signers: Vec<Vec<federation::Member>>,
    houses: Members,
    /// The accounts that open proposals in the groups of signing wallets.
    openers: Vec<Sender>,
}

/// Stores both contracts on the network and measures every operation.
pub async fn measure(network: &Network, wasm: &Path, box_wasm: &Path) -> Result<Rows> {
    let mut rows = Rows::default();
    let chain = Chain::connect(network).await?;
    let people = People::set_up(&chain, network).await?;
    send_coins(&chain, &people, &mut rows).await?;
    let (code, stored) = store(&chain, &people.funder, wasm).await?;
    rows.record(Operation::Store, &stored);
    let (box_code, _) = store(&chain, &people.funder, box_wasm).await?;
    round(&chain, &code, &box_code, &people, &mut rows).await?;
    pin::pin(&chain, &people.validator, code.id).await?;
    pin::pin(&chain, &people.validator, box_code.id).await?;
    rows.pinned = true;
    round(&chain, &code, &box_code, &people, &mut rows).await?;
    Ok(rows)
}

impl People {
    async fn set_up(chain: &Chain, network: &Network) -> Result<Self> {
        let funder = chain.sender(network.funder()?).await?;
        let mut signers = vec![accounts::account("payee", 0)?];
        for members in MEMBERS {
            for number in account_holders(members) {
                signers.push(accounts::account(&format!("group of {members}"), number)?);
            }
        }
        for group in 0..3 {
            signers.push(accounts::account(&format!("ballots {group}"), 0)?);
            for number in 0..3 {
                signers.push(accounts::account(&format!("votes {group}"), number)?);
            }
        }
        for number in 0..OPERATING {
            signers.push(accounts::account("operation", number)?);
        }
        for number in 0..HOUSE {
            signers.push(accounts::account("house", number)?);
        }
        for name in orders::openers() {
            signers.push(accounts::account(&name, 0)?);
        }
        let mut senders = accounts::set_up(chain, &funder, signers).await?.into_iter();
        let mut next = || senders.next().context("too few accounts");
        let payee = next()?.address;
        let mut assemblies = vec![];
        for members in MEMBERS {
            assemblies.push(assembly(members, &mut next)?);
        }
        let (mut voters, mut signers) = (vec![], vec![]);
        for group in 0..3 {
            signers.push(ballot_signers(group, next()?)?);
            voters.push(vec![voter(next()?), voter(next()?), voter(next()?)]);
        }
        let operation = (0..OPERATING).map(|_| next()).collect::<Result<_>>()?;
        let house = (0..HOUSE).map(|_| next()).collect::<Result<_>>()?;
        let openers = orders::openers().map(|_| next()).collect::<Result<_>>()?;
        Ok(Self {
            funder,
            houses: Members { operation, house },
            openers,
            validator: chain.sender(network.validator()?).await?,
            payee,
            assemblies,
            voters,
            signers,
        })
    }
}

/// The indexes of the members who have accounts. In a large group, only members whose vote is measured have one.
fn account_holders(members: usize) -> impl Iterator<Item = usize> {
    (0..members)
        .filter(move |place| members <= MAX_SINGLE_MESSAGE_GROUP || turn(*place, members).is_some())
}

fn assembly(members: usize, next: &mut impl FnMut() -> Result<Sender>) -> Result<Vec<Member>> {
    let with_account: Vec<usize> = account_holders(members).collect();
    let member = |place| {
        Ok(if with_account.contains(&place) {
            Member::Account(next()?)
        } else {
            Member::Wallet(accounts::ethereum(&format!("group of {members}"), place)?)
        })
    };
    (0..members).map(member).collect()
}

fn voter(account: Sender) -> federation::Member {
    federation::Member {
        account: Some(account),
        wallet: None,
    }
}

/// Three members who vote by signed ballot. One needs an account, to open proposals. In the first group, which also
/// opens the joint proposal, that is a voter with both a wallet and an account. In the others it is the third member.
fn ballot_signers(group: usize, account: Sender) -> Result<Vec<federation::Member>> {
    let wallet = |number| accounts::ethereum(&format!("ballots {group}"), number);
    let signer = |number| -> Result<federation::Member> {
        Ok(federation::Member {
            account: None,
            wallet: Some(wallet(number)?),
        })
    };
    if group == 0 {
        let opener = federation::Member {
            wallet: Some(wallet(0)?),
            ..voter(account)
        };
        return Ok(vec![opener, signer(1)?, signer(2)?]);
    }
    Ok(vec![signer(0)?, signer(1)?, voter(account)])
}

async fn send_coins(chain: &Chain, people: &People, rows: &mut Rows) -> Result<()> {
    let from = &people.funder;
    let coins = send(&from.address, &people.payee, vec![coin(500, &chain.denom)]);
    let result = chain
        .send_and_wait(from, "sending coins", vec![coins])
        .await?;
    rows.record(Operation::BankSend, &result);
    Ok(())
}

async fn store(chain: &Chain, by: &Sender, wasm: &Path) -> Result<(Code, TxResult)> {
    let bytes = std::fs::read(wasm)
        .with_context(|| format!("{}; build it with scripts/build-wasm", wasm.display()))?;
    let mut packed = GzEncoder::new(vec![], Compression::best());
    packed.write_all(&bytes)?;
    let store_code = store_code(&by.address, packed.finish()?);
    let sent = chain
        .send_large(by, "storing the code", vec![store_code])
        .await?;
    let result = chain.included(&sent).await?;
    let id = attribute(&result.events, "store_code", "code_id");
    let id = id.context("the event has no code id")?.parse()?;
    let info = chain.client.code_info(id).await?;
    let checksum = info
        .context("the code that was stored is not there")?
        .checksum
        .0;
    Ok((Code { id, checksum }, result))
}

/// Measures every operation once, in new groups.
async fn round(
    chain: &Chain,
    code: &Code,
    box_code: &Code,
    people: &People,
    rows: &mut Rows,
) -> Result<()> {
    let founder = Founder {
        chain,
        code,
        funder: &people.funder,
        pinned: rows.pinned,
    };
    let fixture = Fixture {
        chain,
        relayer: &people.funder,
        payee: &people.payee,
    };
    let mut assemblies = vec![];
    for members in &people.assemblies {
        let group = create(&founder, members, rows).await?;
        assemblies.push(VotingGroup { group, members });
    }
    fixture.measure_lifecycles(&assemblies, rows).await?;
    if let Some(first) = assemblies.first() {
        fixture.carried(first, rows).await?;
    }
    let voters = Federation::create("votes", &founder, &fixture, &people.voters).await?;
    voters.decide(Batching::StepByStep, &fixture, rows).await?;
    voters.decide(Batching::Votes, &fixture, rows).await?;
    let signers = Federation::create("ballots", &founder, &fixture, &people.signers).await?;
    signers.decide(Batching::Ballots, &fixture, rows).await?;
    let rights = OverseenGroup::create(&founder, &fixture, &people.houses).await?;
    rights.measure(rows).await?;
    orders::measure(&founder, &fixture, &people.openers, rows).await?;
    secret::measure(&founder, box_code, rows).await?;
    if !founder.pinned {
        ranked::measure(&founder, box_code, rows).await?;
    }
    Ok(())
}

/// Creates and funds a group with these members.
async fn create(founder: &Founder<'_>, members: &[Member], rows: &mut Rows) -> Result<Group> {
    let funder = founder.funder;
    let count = members.len();
    let name = format!("group of {count}");
    let seats = members.iter().enumerate();
    let seats: Vec<SeatSpec> = seats
        .map(|(place, member)| member.seat(place + 1))
        .collect();
    let charter = charter(INTERNAL, &funder.address);
    let group = if count <= MAX_SINGLE_MESSAGE_GROUP {
        let (group, result) = founder.found(&name, charter, seats).await?;
        rows.record(Operation::Instantiate(count), &result);
        group
    } else {
        founder.found_large(&name, charter, seats).await?
    };
    let funding = group.contribute(&funder.address, TREASURY, &founder.chain.denom)?;
    founder
        .chain
        .send_and_wait(funder, "filling a treasury", vec![funding])
        .await?;
    Ok(group)
}
