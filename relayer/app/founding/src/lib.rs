//! Plans the transactions that create a group. The group gets a predictable address and is its own admin, and its seats
//! are added in as many transactions as they need. If the process is interrupted, running it again resumes it.
//!
//! [`StandardBox`] provides the ballot box that a group's bylaws name.

mod address;
mod ballot_box;
mod error;

use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::base::v1beta1::Coin as ProtoCoin;
use cosmwasm_std::Coin;
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::founding::{MEMBERS_WAIT, SetUp};
use folkmoot_api::invitation::BatchSpec;
use folkmoot_api::joint_books::BooksTerms;
use folkmoot_api::limits::MAX_SEATS_A_MESSAGE;
use folkmoot_api::msg::{ExecuteMsg, GroupView, InstantiateMsg, SeatSpec, SeatView};
use folkmoot_chain::{execute, instantiate2};
use folkmoot_rules::Seconds;
use folkmoot_words::{Words, say};
use sha2::{Digest, Sha256};

pub use folkmoot_chain::CodeInfo;

pub use self::ballot_box::{StandardBox, all_groups};
pub use self::ballot_box::{is_group, is_proxy};
pub use self::error::FoundingError;

/// How long a new group waits for most of its invited founding members.
pub const FOUNDING_WAIT: Seconds = MEMBERS_WAIT;

/// The plan for creating one group. A stored plan lacks the last three fields, which are chosen when it is carried out.
#[derive(Debug, Clone, serde::Serialize, serde::Deserialize)]
pub struct Founding {
    /// The group's name, charter and complete list of seats.
    pub group: InstantiateMsg,
    /// The address of the account that creates the group.
    pub founder: String,
    /// The stored contract code that the group will run.
    pub code: CodeInfo,
    /// Distinguishes groups that have the same name and founder.
    pub salt: String,
    /// The founder's deposit to the treasury. It is sent in the final transaction, so it is paid only once.
    pub deposit: Vec<Coin>,
    /// With this, one transaction creates the whole group, so there is nothing to resume.
    #[serde(skip)]
    pub awaits: Option<Awaited>,
    /// The group's first bylaws. Their ballot box must exist.
    #[serde(skip)]
    pub bylaws: Option<Bylaws>,
    /// The first officers, and the rules that the charter lacks.
    #[serde(skip)]
    pub set_up: Option<SetUp>,
}

/// The people or groups that a new group waits for before it starts.
#[derive(Debug, Clone)]
pub enum Awaited {
    /// The invited founding members.
    Members {
        /// The group approves these when it is created.
        invitations: BatchSpec,
        /// The end of the wait, in Unix seconds.
        wait_until: u64,
    },
    /// The member groups of a joint venture with books.
    Partners {
        /// Every partner must agree to these.
        terms: BooksTerms,
        /// The deadline for that, in Unix seconds.
        agree_by: u64,
    },
}

impl From<Awaited> for ExecuteMsg {
    fn from(awaited: Awaited) -> Self {
        match awaited {
            Awaited::Members {
                invitations,
                wait_until,
            } => Self::InviteFounders {
                invitations,
                wait_until,
            },
            Awaited::Partners { terms, agree_by } => Self::SetVentureTerms { terms, agree_by },
        }
    }
}

/// The contents of one transaction.
#[derive(Debug)]
pub struct Batch {
    /// The messages, in execution order.
    pub messages: Vec<Any>,
    /// The number of seats that the group has after this transaction.
    pub seats: usize,
}

impl Founding {
    /// Plans a group with only its charter and its seats.
    pub const fn new(group: InstantiateMsg, founder: String, code: CodeInfo, salt: String) -> Self {
        Self {
            group,
            founder,
            code,
            salt,
            deposit: Vec::new(),
            awaits: None,
            bylaws: None,
            set_up: None,
        }
    }

    /// Describes the plan, except for the charter, with one sentence per line.
    pub fn in_words(&self, words: &Words) -> Vec<String> {
        let address = self.address().unwrap_or_default();
        let mut lines = vec![say!(
            words,
            "plan-founds",
            name = words.quoted(&self.group.name),
            address = address
        )];
        lines.extend((1_u32..).zip(&self.group.seats).map(|(number, seat)| {
            say!(
                words,
                "plan-seat",
                number = number,
                seat = words.new_seat(seat)
            )
        }));
        lines.extend(self.deposit.first().map(|_| {
            say!(
                words,
                "plan-gives",
                founder = self.founder,
                coins = words.coins(&self.deposit)
            )
        }));
        lines.push(say!(words, "plan-pays", founder = self.founder));
        lines
    }

    /// Whether one of the voters is a group, which has to decide to join.
    pub fn has_voting_group(&self) -> bool {
        let mut seats = self.group.seats.iter();
        seats.any(|seat| seat.standing.is_core() && seat.holder.is_group())
    }

    /// Returns who gets the group's money when it closes, unless that is nobody.
    pub fn heir(&self) -> Option<&str> {
        let heir = self.group.charter.first_heir(&self.founder);
        heir.filter(|heir| !folkmoot_words::is_nobody(heir))
    }

    fn salt(&self) -> [u8; 32] {
        let mut hash = Sha256::new();
        // Length prefixes keep ("ab", "c") and ("a", "bc") from hashing alike.
        for part in ["folkmoot group", &self.group.name, &self.salt] {
            hash.update(u64::try_from(part.len()).unwrap_or(u64::MAX).to_be_bytes());
            hash.update(part.as_bytes());
        }
        hash.finalize().into()
    }

    /// Computes the group's future address from its code, founder, name and salt.
    pub fn address(&self) -> Result<String, FoundingError> {
        address::predict("group", self.code.checksum, &self.founder, &self.salt())
    }

    /// Returns the transactions that remain when `done` seats already exist. Pass `None` if the contract doesn't exist
    /// yet.
    pub fn batches(&self, done: Option<usize>) -> Result<Vec<Batch>, FoundingError> {
        let mut batches = if self.awaits.is_some() {
            vec![Batch {
                messages: self.in_one_transaction()?,
                seats: self.group.seats.len(),
            }]
        } else {
            self.founding_batches(done)?
        };
        if let (Some(last), false) = (batches.last_mut(), self.deposit.is_empty()) {
            let coins = self.deposit.iter();
            let coins = coins
                .map(|it| coin(&it.amount.to_string(), &it.denom))
                .collect();
            let (founder, address) = (&self.founder, self.address()?);
            let gift = execute(founder, &address, &ExecuteMsg::Contribute {}, coins)?;
            last.messages.push(gift);
        }
        Ok(batches)
    }

    /// Returns the transaction that creates the contract without seats, and leaves its founding unfinished.
    pub fn begin(&self) -> Result<Vec<Any>, FoundingError> {
        Ok(vec![self.instantiate(
            &self.address()?,
            Vec::new(),
            false,
        )?])
    }

    /// Returns the messages that create the whole group in one transaction.
    pub fn messages(&self) -> Result<Vec<Any>, FoundingError> {
        if self.set_up.is_some() {
            return self.in_one_transaction();
        }
        let batches = self.batches(None)?.into_iter();
        Ok(batches.flat_map(|batch| batch.messages).collect())
    }

    /// Creates the group without seats, adds them, sends the settings, and completes the founding.
    fn in_one_transaction(&self) -> Result<Vec<Any>, FoundingError> {
        let address = self.address()?;
        let seats = self.group.seats.chunks(MAX_SEATS_A_MESSAGE);
        let seats = seats.map(|some| ExecuteMsg::AddSeats { seats: some.into() });
        let wait = self.awaits.clone().map(ExecuteMsg::from);
        let steps = seats.chain(wait).chain(self.last_steps());
        let steps = steps.map(|step| self.execute_message(&address, &step));
        let create = self.instantiate(&address, Vec::new(), false);
        [create].into_iter().chain(steps).collect()
    }

    fn last_steps(&self) -> Vec<ExecuteMsg> {
        let bylaws = self.bylaws.clone().map(Box::new);
        let steps = [
            bylaws.map(ExecuteMsg::SetBylaws),
            self.set_up.clone().map(ExecuteMsg::from),
            Some(ExecuteMsg::Found {}),
        ];
        steps.into_iter().flatten().collect()
    }

    fn founding_batches(&self, done: Option<usize>) -> Result<Vec<Batch>, FoundingError> {
        let address = self.address()?;
        let last_steps = self.last_steps();
        let all = &self.group.seats;
        let mut batches = Vec::new();
        let mut seats = done.unwrap_or(0);
        let next = |from: usize| all.iter().skip(from).take(MAX_SEATS_A_MESSAGE).cloned();
        if done.is_none() {
            let first: Vec<SeatSpec> = next(0).collect();
            seats = first.len();
            // Without settings, the only last step is `found`, which the first message can include.
            let founded = seats == all.len() && last_steps.len() == 1;
            batches.push(Batch {
                messages: vec![self.instantiate(&address, first, founded)?],
                seats,
            });
            if founded {
                return Ok(batches);
            }
        }
        loop {
            let more: Vec<SeatSpec> = next(seats).collect();
            seats = seats.saturating_add(more.len());
            let mut messages = Vec::new();
            if !more.is_empty() {
                messages
                    .push(self.execute_message(&address, &ExecuteMsg::AddSeats { seats: more })?);
            }
            let last = seats == all.len();
            if last {
                for step in &last_steps {
                    messages.push(self.execute_message(&address, step)?);
                }
            }
            batches.push(Batch { messages, seats });
            if last {
                return Ok(batches);
            }
        }
    }

    fn instantiate(
        &self,
        address: &str,
        seats: Vec<SeatSpec>,
        founded: bool,
    ) -> Result<Any, FoundingError> {
        let message = InstantiateMsg {
            seats,
            founded,
            ..self.group.clone()
        };
        let label = folkmoot_rules::contract_label(&self.group.name);
        let salt = self.salt();
        Ok(instantiate2(
            &self.founder,
            Some(address),
            self.code.id,
            &label,
            &message,
            Vec::new(),
            &salt,
        )?)
    }

    fn execute_message(&self, address: &str, message: &ExecuteMsg) -> Result<Any, FoundingError> {
        Ok(execute(&self.founder, address, message, Vec::new())?)
    }

    /// Checks that an unfinished group on chain matches the start of this plan, and returns the number of seats it
    /// already has.
    pub fn check_begun(
        &self,
        group: &GroupView,
        seats: &[SeatView],
    ) -> Result<usize, FoundingError> {
        let name = &self.group.name;
        let address = &group.address;
        if group.founded_at.is_some() {
            return Err(FoundingError::Refused(format!(
                "you have founded {name} already, at {address}: name a --salt to found another of that name"
            )));
        }
        for (there, wanted) in seats.iter().zip(&self.group.seats) {
            if there.name != wanted.name || there.standing != wanted.standing {
                return Err(FoundingError::Refused(format!(
                    "the founding of {name} at {address} was begun with {:?} in seat {}, not {:?}: found it with the \
                     same members, or another one with a --salt",
                    there.name, there.seat, wanted.name
                )));
            }
        }
        if seats.len() > self.group.seats.len() {
            return Err(FoundingError::Refused(format!(
                "the founding of {name} at {address} has {} seats already, more than the {} named now",
                seats.len(),
                self.group.seats.len()
            )));
        }
        Ok(seats.len())
    }
}

fn coin(amount: &str, denom: &str) -> ProtoCoin {
    ProtoCoin {
        amount: amount.to_owned(),
        denom: denom.to_owned(),
    }
}

#[cfg(test)]
mod tests;
