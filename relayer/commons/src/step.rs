//! The context in which one command changes one aggregate, with the operations that the rules of all kinds share.

use chrono::{DateTime, TimeDelta, Utc};
use chrono_tz::Tz;
use serde::Serialize;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use uuid::Uuid;

use crate::{
    Command, Currency, Head, Money, Motion, Payment, Refusal, Rule, State, Status, ensure,
};

/// The maximum length of a name or a title, in bytes.
pub const MAX_NAME: usize = 200;
/// The maximum length of any other text, in bytes.
pub const MAX_TEXT: usize = 4_000;
/// The most entries in a list, and the most bookings in a series.
pub const MAX_LIST: usize = 60;
/// The maximum total length of the texts in a fact, in bytes.
const MAX_FACT: usize = 16_000;
/// How long cooperatives have to adopt a motion before it lapses.
pub const DECIDING: TimeDelta = TimeDelta::days(90);

/// Which rules apply. A rule that is added after a release must not refuse that release's events.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mode {
    /// A new command, on its home server.
    Command,
    /// An event that is stored, or that another server wrote.
    Replay,
    /// A booking's event as release f30740b computed it: days are in UTC, and a late cancellation always costs its fee.
    ReplayOld,
}

pub(crate) struct Step<'a> {
    pub mode: Mode,
    pub state: &'a State,
    pub command: &'a Command,
    pub now: DateTime<Utc>,
    /// The aggregate's head, which the rules update in place.
    pub head: Head,
}

impl Step<'_> {
    pub fn side(&self) -> Uuid {
        self.command.actor.cooperative
    }

    /// Returns the zone in which a resource's days are counted.
    pub fn zone_of(&self, resource: Uuid) -> Tz {
        match self.mode {
            Mode::ReplayOld => Tz::UTC,
            _ => self.state.zone(resource),
        }
    }

    pub fn name_of(&self, id: Uuid) -> String {
        self.state
            .get(id)
            // The caller may have chosen the id, so don't reveal the title of anything but a cooperative.
            .filter(|one| one.cooperative().is_some())
            .map_or_else(|| id.to_string(), |one| one.head.title.clone())
    }

    pub fn currency_of(&self, cooperative: Uuid) -> Result<Currency, Refusal> {
        Ok(self
            .state
            .cooperative(cooperative)?
            .registration
            .tender
            .currency)
    }

    pub fn titled(&mut self, what: &str, title: &str) -> Result<(), Refusal> {
        check_name(what, title)?;
        title.clone_into(&mut self.head.title);
        Ok(())
    }

    /// Sets the home cooperative and the other participants. All must be registered, and the actor must belong to one.
    pub fn between(
        &mut self,
        home: Uuid,
        others: impl IntoIterator<Item = Uuid>,
    ) -> Result<(), Refusal> {
        self.head.home = home;
        self.head.participants = distinct(others.into_iter().chain([home]));
        self.head
            .participants
            .iter()
            .try_for_each(|one| self.state.cooperative(*one).map(drop))?;
        self.by(&self.head.participants)
    }

    pub fn by(&self, sides: &[Uuid]) -> Result<(), Refusal> {
        let names = || {
            sides
                .iter()
                .map(|one| self.name_of(*one))
                .collect::<Vec<_>>()
                .join(" or ")
        };
        ensure!(
            sides.contains(&self.side()),
            OtherSide,
            "{} is for {} to say, not for {}",
            self.command.fact.name(),
            names(),
            self.name_of(self.side())
        );
        Ok(())
    }

    pub fn only_while(&self, statuses: &[Status]) -> Result<(), Refusal> {
        match statuses.contains(&self.head.status) {
            true => Ok(()),
            false => Err(self.out_of_turn()),
        }
    }

    pub fn out_of_turn(&self) -> Refusal {
        let Head { title, status, .. } = &self.head;
        Rule::OutOfTurn.because(format!(
            "{title:?} is {status}, and {} is not its next step",
            self.command.fact.name()
        ))
    }

    /// Sets the status, and clears any outstanding confirmations, motion and deadline.
    pub fn becomes(&mut self, status: Status) {
        self.head.status = status;
        self.head.awaiting.clear();
        self.head.motion = None;
        self.head.lapses_at = None;
    }

    /// Records the actor's confirmation. Returns true if it was the last one needed.
    pub fn confirm(&mut self) -> Result<bool, Refusal> {
        if self.head.awaiting.is_empty() {
            return Err(self.out_of_turn());
        }
        self.by(&self.head.awaiting)?;
        let side = self.side();
        self.head.awaiting.retain(|one| *one != side);
        Ok(self.head.awaiting.is_empty())
    }

    /// Puts terms to a vote of all participants.
    pub fn propose(&mut self, what: &str, terms: impl Serialize) {
        self.becomes(Status::Proposed);
        self.head.lapses_at = self.now.checked_add_signed(DECIDING);
        self.put_motion(what, terms, self.head.participants.clone(), Vec::new());
    }

    /// Creates a motion for treasuries to pay `to`, leaving out its own share and zero amounts. Returns true if
    /// anything is owed.
    pub fn charge(&mut self, to: Uuid, charges: impl IntoIterator<Item = (Uuid, Money)>) -> bool {
        let owed = charges
            .into_iter()
            .filter(|(from, amount)| *from != to && amount.cents > 0);
        let payments: Vec<_> = owed
            .map(|(from, amount)| Payment { from, to, amount })
            .collect();
        if !payments.is_empty() {
            self.put_motion(
                "payment",
                payments.clone(),
                payments.iter().map(|one| one.from).collect(),
                payments,
            );
        }
        self.head.motion.is_some()
    }

    fn put_motion(
        &mut self,
        what: &str,
        terms: impl Serialize,
        deciders: Vec<Uuid>,
        payments: Vec<Payment>,
    ) {
        let document = format!("{}{}", Motion::PREFIX, self.command.event_id);
        let parties: Value = self
            .head
            .participants
            .iter()
            .map(|one| (one.to_string(), self.name_of(*one)))
            .collect();
        let mut text = json!({ "document": document, "about": self.head.id, "title": self.head.title, "amount": self.head.amount, "parties": parties, what: terms });
        // Sort the keys, so that the bytes don't depend on the features of `serde_json`.
        text.sort_all_objects();
        let text = text.to_string();
        let title = format!("Commons: {what} {:.8}", self.head.id.to_string());
        self.head.motion = Some(Box::new(Motion {
            document,
            title,
            sha256: hex::encode(Sha256::digest(&text)),
            text,
            moved_at: self.now,
            deciders,
            payments,
        }));
    }

    /// Replaces the motion with the command's proofs that every decider adopted it.
    pub fn carry(&mut self) -> Result<(), Refusal> {
        let motion = self.head.motion.take().ok_or_else(|| self.out_of_turn())?;
        self.head
            .proofs
            .extend(motion.proven_by(&self.command.proofs)?);
        Ok(())
    }

    /// Records one treasury's payment from the command's proofs. Returns true if it was the last one owed.
    pub fn pay(&mut self) -> Result<bool, Refusal> {
        let mut motion = self.head.motion.take().ok_or_else(|| self.out_of_turn())?;
        let (payment, proof) = motion.take_payment(&self.command.proofs)?;
        self.head.proofs.push(proof);
        self.head.paid.push(payment);
        self.head.motion = Some(motion).filter(|rest| !rest.payments.is_empty());
        Ok(self.head.motion.is_none())
    }

    /// Adopts the proposed terms, and moves to `status`.
    pub fn approve(&mut self, status: Status) -> Result<(), Refusal> {
        self.only_while(&[Status::Proposed])?;
        self.carry()?;
        self.becomes(status);
        Ok(())
    }

    /// Checks each participant's `liability` against its mandate, and records the decisions that set the mandates as
    /// proofs.
    pub fn under_mandate(
        &mut self,
        liability: impl Fn(Uuid) -> Option<Money>,
    ) -> Result<(), Refusal> {
        if self.head.participants.len() < 2 {
            return Ok(());
        }
        for id in self.head.participants.clone() {
            let name = self.name_of(id);
            let named = self
                .command
                .proofs
                .iter()
                .find(|proof| proof.cooperative == id);
            let (proof, mandate) = crate::cooperative::mandate(self.state, id, named)?;
            let mandate = mandate.ok_or_else(|| {
                Rule::Unproven.because(format!(
                    "{name} decides each dealing by a vote; propose an exchange"
                ))
            })?;
            if let Some(most) = liability(id).filter(|most| most.cents > 0) {
                ensure!(
                    most.currency == mandate.currency && most.cents <= mandate.cents,
                    Unproven,
                    "it may cost {name} {most}, and its members may commit {mandate} without a vote; propose an exchange"
                );
            }
            self.head.proofs.push(proof.clone());
        }
        Ok(())
    }
}

pub(crate) fn distinct(ids: impl IntoIterator<Item = Uuid>) -> Vec<Uuid> {
    std::collections::BTreeSet::from_iter(ids)
        .into_iter()
        .collect()
}

pub(crate) fn check_name(what: &str, name: &str) -> Result<(), Refusal> {
    ensure!(!name.trim().is_empty(), Invalid, "{what} is empty");
    ensure!(
        name.len() <= MAX_NAME,
        Invalid,
        "{what} has {} bytes, at most {MAX_NAME} are allowed",
        name.len()
    );
    ensure!(
        folkmoot_rules::visible(name, false) == name,
        Invalid,
        "{what} is not one line of visible text"
    );
    Ok(())
}

/// Checks every text and list in a member's input against the limits. It walks the JSON, so no field can be forgotten.
pub(crate) fn check_input(input: &impl Serialize) -> Result<(), Refusal> {
    let bytes = measure("data", &json!(input))?;
    ensure!(
        bytes <= MAX_FACT,
        Invalid,
        "the texts have {bytes} bytes together, at most {MAX_FACT} are allowed"
    );
    Ok(())
}

fn measure(what: &str, value: &Value) -> Result<usize, Refusal> {
    match value {
        // Calendar programs end their lines with CRLF.
        Value::String(text) if what == "rrule" && text.contains("\r\n") => {
            measure(what, &text.replace('\r', "").into())
        }
        Value::String(text) => {
            ensure!(
                text.len() <= MAX_TEXT,
                Invalid,
                "{what} has {} bytes, at most {MAX_TEXT} are allowed",
                text.len()
            );
            ensure!(
                folkmoot_rules::visible(text, true) == *text,
                Invalid,
                "{what} has a control character or a direction mark"
            );
            Ok(text.len())
        }
        Value::Array(list) => {
            ensure!(
                list.len() <= MAX_LIST,
                Invalid,
                "{what} has {} entries, at most {MAX_LIST} are allowed",
                list.len()
            );
            list.iter().map(|one| measure(what, one)).sum()
        }
        Value::Object(fields) => fields.iter().map(|(name, one)| measure(name, one)).sum(),
        _ => Ok(0),
    }
}
