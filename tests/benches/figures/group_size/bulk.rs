//! Puts a group's bulk data on the chain in batched transactions, and its private texts straight into the register.

use std::time::{Duration, SystemTime};

use cosmwasm_std::{coin, coins};
use folkmoot_chain::keystore::{Keystore, passphrase_of_file};
use folkmoot_chain::{Client, LocalSigner, Signer, execute, instantiate2};
use folkmoot_group::action::{Action, ActionKind};
use folkmoot_group::books::Entry;
use folkmoot_group::charter::{CharterSpec, Covers, Procedure, Round};
use folkmoot_group::limits::{MAX_BATCH, MAX_PENDING_ENTRIES, MAX_SEATS_A_MESSAGE};
use folkmoot_group::msg::{
    CharterView, ExecuteMsg, GroupView, InstantiateMsg, ProposalId, ProposalSpec, ProposalView,
    QueryMsg, SeatId, SeatSpec, Text,
};
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_protocol::reference::Reference;
use folkmoot_rules::{Choice, Ratio, Rule, Seconds, Status};
use harness::builders::{account, ethereum};
use serde_json::{Value, json};
use sqlx::{Connection, SqliteConnection};

use super::data;
use super::site::Site;
use crate::common::{Failure, ballot, pick, send_all, varied_vote};

const DENOM: &str = "books~EUR";
/// Members 2 and up who also have an account, and confirm entries in turn. One account may store only 1 MB a day.
const CLERKS: usize = 8;
/// Payments and invitations are decided in this time and with a token quorum, so that the group soon has a history.
const SHORT_VOTE: Seconds = Seconds(30);
/// The most large messages in one transaction.
const MESSAGES: usize = 4;

/// A row of the register: its hash, kind, salt, text, and the member who may erase it.
type Row = (String, &'static str, String, String, usize);

pub struct Bulk {
    pub client: Client,
    pub group: String,
    /// Each member's first key, in the order of their seats.
    pub keys: Vec<String>,
    /// The site's operator, whose account also acts for member 1.
    operator: LocalSigner,
    database: SqliteConnection,
    unsaved: Vec<Row>,
    sealed: usize,
}

fn clerk(member: usize) -> LocalSigner {
    account(&data::key_name(member))
}

pub fn now() -> Result<u64, Failure> {
    Ok(SystemTime::UNIX_EPOCH.elapsed()?.as_secs())
}

impl Bulk {
    /// Creates a members-only group with the rules and bylaws of the group `template`.
    pub async fn found(site: &Site, template: &str, members: usize) -> Result<Self, Failure> {
        Self::found_with(site, template, members, |_| {}).await
    }

    /// Like [`Self::found`], with changes to the rules.
    pub async fn found_with(
        site: &Site,
        template: &str,
        members: usize,
        adjust: fn(&mut CharterSpec),
    ) -> Result<Self, Failure> {
        let mut bulk = Self::connect(site).await?;
        bulk.instantiate(template, adjust).await?;
        let keys = (1..=members).map(|member| ethereum(&data::key_name(member)));
        let wallets = keys.map(|key| Wallet::Ethereum(key.address()));
        bulk.found_with_wallets(template, wallets.collect()).await?;
        Ok(bulk)
    }

    /// Has no group until [`Self::instantiate`] creates one.
    pub async fn connect(site: &Site) -> Result<Self, Failure> {
        let passphrase = passphrase_of_file(&site.home.join("passphrase"))?;
        let keystore = Keystore::open(&site.home.join("keys"), passphrase)?;
        Ok(Self {
            client: site.client().await?,
            group: String::new(),
            keys: Vec::new(),
            operator: keystore.load(&"operator".parse()?)?,
            database: site.connect().await?,
            unsaved: Vec::new(),
            sealed: 0,
        })
    }

    /// Gives the new group a member for each wallet and the template's bylaws, and completes its founding.
    pub async fn found_with_wallets(
        &mut self,
        template: &str,
        wallets: Vec<Wallet>,
    ) -> Result<(), Failure> {
        self.keys = wallets
            .iter()
            .map(|wallet| wallet.key().to_owned())
            .collect();
        let mut seats = Vec::new();
        for (member, wallet) in (1..).zip(wallets) {
            seats.push(self.seat(member, wallet)?);
        }
        let messages = seats
            .chunks(MAX_SEATS_A_MESSAGE)
            .map(|seats| ExecuteMsg::AddSeats {
                seats: seats.to_vec(),
            });
        for some in messages.collect::<Vec<_>>().chunks(MESSAGES) {
            self.send(some).await?;
        }
        let mut view: Value = self.client.smart(template, &QueryMsg::Bylaws {}).await?;
        let bylaws = serde_json::from_value(view["bylaws"].take())?;
        self.send(&[ExecuteMsg::SetBylaws(bylaws), ExecuteMsg::Found {}])
            .await
    }

    /// Creates a group without members, to which all later calls apply.
    pub async fn instantiate(
        &mut self,
        template: &str,
        adjust: fn(&mut CharterSpec),
    ) -> Result<(), Failure> {
        let query = QueryMsg::Charter { version: None };
        let CharterView { mut charter, .. } = self.client.smart(template, &query).await?;
        let mut rule = Rule::majority();
        if let Rule::Threshold(threshold) = &mut rule {
            threshold.quorum = Ratio::LEAST;
        }
        let covers = Covers::Kinds(vec![ActionKind::Spend, ActionKind::Seats]);
        let quick = Procedure::new("quick", covers, Round::new(rule, SHORT_VOTE));
        charter.procedures.insert(0, quick);
        adjust(&mut charter);
        let earlier = self.client.contracts_by_code(1).await?;
        let name = match earlier.len() {
            1 => "Corner Shop".to_owned(),
            number => format!("Corner Shop {number}"),
        };
        let begin = InstantiateMsg {
            name: name.clone(),
            charter,
            seats: Vec::new(),
            founded: false,
        };
        let from = self.operator.address("wasm")?;
        let creation = instantiate2(&from, None, 1, &name, &begin, vec![], name.as_bytes())?;
        let mut messages = vec![creation];
        for member in 2..2 + CLERKS {
            let gift = vec![folkmoot_chain::coin(1, "ustake")];
            messages.push(folkmoot_chain::send(
                &from,
                &clerk(member).address("wasm")?,
                gift,
            ));
        }
        send_all(&self.client, &self.operator, messages).await?;
        let mut groups = self.client.contracts_by_code(1).await?.into_iter();
        self.group = groups
            .find(|group| !earlier.contains(group))
            .ok_or("no new group")?;
        sqlx::query(
            "INSERT INTO registers (grp, privacy, currency) VALUES ($1, 'members', 'EUR') ON CONFLICT (grp) DO UPDATE \
             SET privacy = 'members', currency = 'EUR', version = registers.version + 1",
        )
            .bind(&self.group)
            .execute(&mut self.database)
            .await?;
        Ok(())
    }

    fn seat(&mut self, member: usize, wallet: Wallet) -> Result<SeatSpec, Failure> {
        let mut wallets = vec![wallet];
        if member == 1 {
            wallets.push(Wallet::Cosmos(self.operator.address("wasm")?));
        } else if member < 2 + CLERKS {
            wallets.push(Wallet::Cosmos(clerk(member).address("wasm")?));
        }
        Ok(SeatSpec {
            name: self.seal("name", data::name(member), member).to_string(),
            holder: Holder::person(wallets),
            standing: Default::default(),
            weight: None,
        })
    }

    /// Returns the reference to a private text, which is stored before the next transaction.
    fn seal(&mut self, kind: &'static str, text: String, seat: usize) -> Reference {
        self.sealed += 1;
        let salt = format!("{:032x}", pick(self.sealed, 9, usize::MAX));
        let reference = Reference::of(&salt, &text);
        self.unsaved.push((reference.hex(), kind, salt, text, seat));
        reference
    }

    async fn save_texts(&mut self) -> Result<(), Failure> {
        if self.unsaved.is_empty() {
            return Ok(());
        }
        let mut transaction = self.database.begin_with("BEGIN IMMEDIATE").await?;
        sqlx::query(
            "INSERT INTO private_texts (grp, hash, kind, salt, body, seat, at) \
             SELECT $1, value->>0, value->>1, value->>2, value->>3, value->>4, $2 FROM json_each($3)",
        )
        .bind(&self.group)
        .bind(now()?.cast_signed())
        .bind(json!(std::mem::take(&mut self.unsaved)).to_string())
        .execute(&mut *transaction)
        .await?;
        sqlx::query("UPDATE registers SET version = version + 1 WHERE grp = $1")
            .bind(&self.group)
            .execute(&mut *transaction)
            .await?;
        Ok(transaction.commit().await?)
    }

    pub fn operator_address(&self) -> Result<String, Failure> {
        Ok(self.operator.address("wasm")?)
    }

    /// Sends one transaction as member 1.
    pub async fn send(&mut self, messages: &[ExecuteMsg]) -> Result<(), Failure> {
        self.save_texts().await?;
        self.send_public(messages).await
    }

    /// Like [`Self::send`], for messages without private texts.
    pub async fn send_public(&self, messages: &[ExecuteMsg]) -> Result<(), Failure> {
        self.send_as(&self.operator, messages).await
    }

    async fn send_as(&self, signer: &LocalSigner, messages: &[ExecuteMsg]) -> Result<(), Failure> {
        let from = signer.address("wasm")?;
        let calls = messages
            .iter()
            .map(|message| execute(&from, &self.group, message, vec![]));
        send_all(&self.client, signer, calls.collect::<Result<_, _>>()?).await
    }

    /// Records and confirms this many payments of dues.
    pub async fn add_entries(&mut self, count: usize) -> Result<(), Failure> {
        let entries: Vec<_> = (0..count).map(|nth| self.entry(nth)).collect();
        for (turn, some) in entries.chunks(MAX_PENDING_ENTRIES).enumerate() {
            let records = some.iter().cloned().map(ExecuteMsg::RecordEntry);
            self.send(&records.collect::<Vec<_>>()).await?;
            let confirmations = some.iter().cloned().map(ExecuteMsg::ConfirmEntry);
            self.send_as(
                &clerk(2 + turn % CLERKS),
                &confirmations.collect::<Vec<_>>(),
            )
            .await?;
        }
        Ok(())
    }

    fn entry(&mut self, nth: usize) -> Entry {
        let amount = 2_000 + 500 * pick(nth, 10, 20);
        let item = json!({
            "date": format!("2025-{:02}-{:02}", 1 + pick(nth, 11, 12), 1 + pick(nth, 12, 28)),
            "amount": amount,
            "payer": 1 + pick(nth, 13, self.keys.len()),
            "description": data::title(nth),
        });
        let record = json!({"items": [item], "reverses": null});
        Entry {
            amount: coin(amount as u128, DENOM),
            reference: self.seal("record", record.to_string(), 0).to_string(),
            reversal: false,
        }
    }

    /// Returns an action that repays a member.
    pub fn payment(&mut self, nth: usize) -> Result<Action, Failure> {
        let record = json!({
            "payee": {"member": 1 + pick(nth, 14, self.keys.len())},
            "description": data::title(nth),
            "bank_details": "",
            "receipt": null,
        });
        let reference = self.seal("record", record.to_string(), 0);
        Ok(Action::Spend {
            to: reference.address("wasm").ok_or("no address")?,
            amount: coins(100 + pick(nth, 15, 2_000) as u128, DENOM),
            cycle: None,
        })
    }

    /// Opens a proposal for each list of actions, and has `voters` members vote on it. Returns the last one's number.
    pub async fn propose(
        &mut self,
        all: Vec<Vec<Action>>,
        voters: usize,
    ) -> Result<ProposalId, Failure> {
        let view: GroupView = self.client.smart(&self.group, &QueryMsg::Group {}).await?;
        let numbers = view.proposals + 1..=view.proposals + all.len() as u64;
        let mut messages = Vec::new();
        for (number, actions) in numbers.clone().zip(all) {
            let nth = number as usize;
            let proposal = ProposalSpec {
                title: self.seal("text", data::title(nth), 0).to_string(),
                text: Text::Stored(self.seal("text", data::text(nth), 0).to_string()),
                actions,
                parties: Vec::new(),
            };
            messages.push(ExecuteMsg::Propose { proposal });
        }
        self.send(&messages).await?;
        messages.clear();
        for number in numbers.clone() {
            messages.extend(self.ballots(ProposalId(number), voters).await?);
        }
        for some in messages.chunks(MESSAGES) {
            self.send(some).await?;
        }
        Ok(ProposalId(*numbers.end()))
    }

    pub async fn wait_until_executed(&self, proposal: ProposalId) -> Result<(), Failure> {
        let query = QueryMsg::ProposalView { proposal };
        loop {
            let view: ProposalView = self.client.smart(&self.group, &query).await?;
            match view.status {
                Status::Executed => return Ok(()),
                status if status.is_final() => return Err(format!("not executed: {view:?}").into()),
                _ => tokio::time::sleep(Duration::from_secs(1)).await,
            }
        }
    }

    /// The voters are from the first half of the members, after the clerks. Half of them always vote yes.
    async fn ballots(
        &mut self,
        proposal: ProposalId,
        voters: usize,
    ) -> Result<Vec<ExecuteMsg>, Failure> {
        if voters == 0 {
            return Ok(Vec::new());
        }
        let query = QueryMsg::ProposalView { proposal };
        let view: ProposalView = self.client.smart(&self.group, &query).await?;
        let first = 2
            + CLERKS
            + pick(
                proposal.0 as usize,
                16,
                self.keys.len() / 2 - voters - CLERKS - 1,
            );
        let mut ballots = Vec::new();
        for member in first..first + voters {
            let (varied, reason) = varied_vote(member, proposal.0);
            let choice = if member % 2 == 0 { Choice::Yes } else { varied };
            let reason = if reason.is_empty() {
                reason
            } else {
                self.seal("reason", data::sentence(member), member)
                    .to_string()
            };
            let voter = ethereum(&data::key_name(member));
            ballots.push(ballot(
                &self.client,
                &self.group,
                &view,
                &voter,
                choice,
                &reason,
            )?);
        }
        let messages = ballots
            .chunks(MAX_BATCH)
            .map(|ballots| ExecuteMsg::CastBallots {
                proposal,
                ballots: ballots.to_vec(),
            });
        Ok(messages.collect())
    }

    /// Has each clerk delegate their vote to another member.
    pub async fn add_delegations(&self) -> Result<(), Failure> {
        for member in 2..2 + CLERKS {
            let message = ExecuteMsg::Delegate {
                to: Some(SeatId((member + CLERKS) as u32)),
                procedures: Vec::new(),
                until: Seconds::days(300).after(now()?),
            };
            self.send_as(&clerk(member), &[message]).await?;
        }
        Ok(())
    }
}
