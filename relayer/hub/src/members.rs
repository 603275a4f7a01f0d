//! Members and their personal data, which is in the log only under a key that can be destroyed.

use folkmoot_commons::wire::{Accepted, Personal};
use folkmoot_commons::{
    Actor, Aggregate, Caller, Command, Enrolment, Fact, Head, Kind, Member, Nothing, Permission,
    Profile, Refusal, Role, Roles, Rule, ensure,
};
use folkmoot_journal::{Group, Succession};
use folkmoot_rules::{SeatId, Seconds};
use serde_json::json;
use uuid::Uuid;

use crate::Hub;
use crate::commands::check_key;
use crate::database::{DatabaseError, Service};
use crate::log::digest;

/// How long a profile outlasts its seat.
const AFTER_LEAVING: Seconds = Seconds::days(90);
/// How long a refusal is kept.
const REFUSALS: Seconds = Seconds::days(365);

impl Hub {
    /// Registers the caller as a member of their cooperative, unless they are one, and keeps what they tell of themselves.
    ///
    /// # Errors
    /// They have no seat, or another member has that email address.
    pub async fn enrol(
        &self,
        caller: &Caller,
        key: &str,
        personal: &Personal,
    ) -> Result<Accepted, Refusal> {
        caller.needs(Permission::Apply)?;
        check_key(key)?;
        personal.check()?;
        let home = caller.acting()?.cooperative;
        let seat = self
            .seat_of(&self.group_of(home)?, &caller.wallet)
            .ok_or_else(|| Rule::Forbidden.because("the seat has ended"))?;
        let (id, _turn) = (Member::id(home, seat), self.enrolling.lock().await);
        self.succeed(home, seat).await?;
        // within one cooperative: a refusal must not tell who belongs to another
        let email_hash = |personal: &Personal| {
            personal
                .email
                .as_ref()
                .map(|email| digest(&format!("{home} {}", email.to_lowercase())))
        };
        let taken = sqlx::query("SELECT id FROM member_keys WHERE email_hash = $1 AND id <> $2")
            .bind(email_hash(personal).unwrap_or_default())
            .bind(id.to_string());
        let is_free = taken
            .fetch_optional(self.database.of(Service::Identity))
            .await
            .map_err(DatabaseError::from)?
            .is_none();
        ensure!(is_free, Duplicate, "another member has this email address");
        let secret = self.key_for(id, home).await?;
        let kept = self.wrapped(id, home, &secret).await?;
        let mut row = json!({ "id": id, "readers": home, "secret": kept });
        self.database
            .keep(Service::Identity, "member_keys", &[row.clone()])
            .await?;
        let profile = Profile {
            ciphertext: secret.encrypt(&json!(personal).to_string())?,
        };
        let key = format!("profile {id} {key}");
        let changed = Command::new(
            Actor::server(home),
            &key,
            Some(id),
            Fact::ProfileChanged(profile),
        );
        let events = self.write(vec![registration(home, seat), changed]).await?;
        // the latest, which a key that comes again does not change
        row["email_hash"] = email_hash(&self.opened(&self.aggregate(caller, id)?).await?).into();
        self.database
            .keep(Service::Identity, "member_keys", &[row])
            .await?;
        self.accepted(events)
    }

    /// What a member tells of themselves: for them, and for whoever gives roles.
    ///
    /// # Errors
    /// The caller is neither.
    pub async fn personal(&self, caller: &Caller, member: Uuid) -> Result<Personal, Refusal> {
        let found = self.entrusted(caller, member)?;
        if let Some(Member { seat, .. }) = found.member() {
            let _turn = self.enrolling.lock().await;
            self.succeed(found.head.home, *seat).await?;
        }
        self.opened(&found).await
    }

    /// Destroys a member's key, and forgets their accounts at the identity provider.
    ///
    /// # Errors
    /// As [`Hub::personal`].
    pub async fn erase(&self, caller: &Caller, member: Uuid) -> Result<(), Refusal> {
        let (member, turn) = (self.entrusted(caller, member)?, self.enrolling.lock().await);
        self.shred(&member.head).await?;
        drop(turn);
        self.project().await
    }

    fn entrusted(&self, caller: &Caller, id: Uuid) -> Result<Aggregate, Refusal> {
        let member = self.aggregate(caller, id)?;
        ensure!(
            member.kind() == Kind::Member,
            Unknown,
            "there is no member {id}"
        );
        if caller.actor.and_then(|actor| actor.member) != Some(id) {
            caller.needs(Permission::AssignRoles)?;
            ensure!(
                caller.cooperative() == Some(member.head.home)
                    || caller.may_everywhere(Permission::AssignRoles),
                Forbidden,
                "member {id} is of another cooperative"
            );
        }
        Ok(member)
    }

    /// Once a decision has given a seat to another holder, they get neither profile, accounts nor roles of the one before.
    /// The caller holds `enrolling`.
    async fn succeed(&self, home: Uuid, seat: u32) -> Result<(), Refusal> {
        let (model, group) = (self.model(), self.group_of(home)?);
        let successions = model.group(&group).map(Group::successions);
        match successions.and_then(|mut all| all.remove(&SeatId(seat))) {
            Some(since) => self.follow(home, seat, since).await,
            None => Ok(()),
        }
    }

    /// The same, for a seat that has had a succession.
    async fn follow(&self, home: Uuid, seat: u32, since: Succession) -> Result<(), Refusal> {
        let id = Member::id(home, seat);
        let (key, roles) = (
            format!("succeed {id} {}", since.proposal),
            [Role::Member].into(),
        );
        let afresh = Command::new(
            Actor::server(home),
            &key,
            Some(id),
            Fact::RolesAssigned(Roles { roles }),
        );
        let is_done = || self.database.index.has(afresh.event_id);
        if !is_done() {
            // another process may have done it, and the key would then be the new holder's
            self.book.catch_up().await?;
        }
        if is_done() {
            return Ok(());
        }
        if let Some(before) = self.read(|state| state.get(id).map(|one| one.head.clone())) {
            self.shred(&before).await?;
        }
        self.write(vec![registration(home, seat), afresh])
            .await
            .map(drop)
    }

    /// The caller holds `enrolling`.
    async fn shred(
        &self,
        Head {
            id, home, version, ..
        }: &Head,
    ) -> Result<(), Refusal> {
        for statement in [
            "DELETE FROM member_keys WHERE id = $1",
            "DELETE FROM identities WHERE member_id = $1",
        ] {
            sqlx::query(statement)
                .bind(id.to_string())
                .execute(self.database.of(Service::Identity))
                .await
                .map_err(DatabaseError::from)?;
        }
        self.write(vec![Command::new(
            Actor::server(*home),
            &format!("erase {id} {version}"),
            Some(*id),
            Fact::MemberErased(Nothing {}),
        )])
        .await
        .map(drop)
    }

    /// Takes note of each seat that a decision has given to another holder.
    pub(crate) async fn follow_successions(&self) -> Result<(), Refusal> {
        let (model, _turn) = (self.model(), self.enrolling.lock().await);
        for group in model.groups.values() {
            let Some(home) = self.cooperative_of(group.address()) else {
                continue;
            };
            for (SeatId(seat), since) in group.successions() {
                if self.read(|state| {
                    state.get(Member::id(home, seat)).is_some() && self.serves(state, home)
                }) {
                    self.follow(home, seat, since).await?;
                }
            }
        }
        Ok(())
    }

    /// Erases those who left long ago, and old refusals.
    pub(crate) async fn forget(&self) -> Result<(), Refusal> {
        let (model, _turn) = (self.model(), self.enrolling.lock().await);
        let gone: Vec<Head> = self.read(|state| {
            let left_at = |one: &Aggregate| {
                let member = one.member().filter(|member| member.profile.is_some())?;
                model
                    .group(state.group_of(one.head.home)?)?
                    .state
                    .seats
                    .get(SeatId(member.seat))?
                    .left_at
            };
            state
                .of(Kind::Member)
                .filter(|one| {
                    left_at(one).is_some_and(|at| AFTER_LEAVING.after(at) <= model.now.at)
                })
                .map(|one| one.head.clone())
                .collect()
        });
        for member in &gone {
            self.shred(member).await?;
        }
        let old = sqlx::query("DELETE FROM refusals WHERE at < $1")
            .bind(self.clock.now().saturating_sub(REFUSALS.0).cast_signed());
        old.execute(self.database.of(Service::Identity))
            .await
            .map_err(DatabaseError::from)?;
        Ok(())
    }

    /// Empty once the key is gone.
    pub(crate) async fn opened(&self, member: &Aggregate) -> Result<Personal, Refusal> {
        let key = self.key_of(member.head.id, member.head.home).await?;
        let both = key.zip(member.member().and_then(|one| one.profile.as_ref()));
        Ok(both
            .and_then(|(key, profile)| key.decrypt(&profile.ciphertext))
            .and_then(|text| serde_json::from_str(&text).ok())
            .unwrap_or_default())
    }
}

/// It may come again.
fn registration(home: Uuid, seat: u32) -> Command {
    let id = Member::id(home, seat);
    let fact = Fact::MemberRegistered(Enrolment { seat });
    Command::new(Actor::server(home), &format!("enrol {id}"), Some(id), fact)
}
