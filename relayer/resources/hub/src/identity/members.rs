//! Members and their profiles. The log holds profiles only in encrypted form, so destroying a key erases one.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use folkmoot_commons::wire::{EventQuery, Personal};
use folkmoot_commons::{
    Actor, Aggregate, BookingRequest, Caller, Command, Enrolment, Event, Fact, Head, Kind, Member,
    Nothing, Permission, Profile, Refusal, Role, Roles, Rule, State, ensure,
};
use folkmoot_detail::detail;
use folkmoot_journal::{Group, GroupCache, Model, Succession};
use folkmoot_rules::{SeatId, Seconds};
use serde_json::json;
use tokio::sync::Mutex;
use uuid::Uuid;

use super::member_keys::MemberKeys;
use crate::chain::{ChainReader, GroupAccounts};
use crate::database::{DatabaseError, Service};
use crate::event_store::{EventStore, PAGE_SIZE, check_idempotency_key};
use crate::hash::digest;
use crate::settings::Settings;
use crate::time::utc;

/// How long a profile is kept after its member has left.
const PROFILE_RETENTION: Seconds = Seconds::days(90);

pub(crate) struct Members {
    keys: MemberKeys,
    /// Held while a member's key is used or destroyed.
    key_lock: Mutex<()>,
    successions: GroupCache<BTreeMap<SeatId, Succession>>,
    /// The events of the resets that are known to be in the log, so that checking again costs no query.
    resets: Mutex<HashSet<Uuid>>,
    chain: Arc<ChainReader>,
    accounts: Arc<GroupAccounts>,
    store: Arc<EventStore>,
}

impl Members {
    pub fn new(
        settings: &Settings,
        chain: &Arc<ChainReader>,
        accounts: &Arc<GroupAccounts>,
        store: &Arc<EventStore>,
    ) -> Self {
        Self {
            keys: MemberKeys::new(settings, accounts, store),
            key_lock: Mutex::default(),
            successions: GroupCache::default(),
            resets: Mutex::default(),
            chain: Arc::clone(chain),
            accounts: Arc::clone(accounts),
            store: Arc::clone(store),
        }
    }

    /// Registers the caller as a member of their cooperative, unless they are one already.
    pub async fn register(&self, caller: &Caller) -> Result<(), Refusal> {
        caller.needs(Permission::Apply)?;
        let (home, seat) = self.seat_of(caller)?;
        let _guard = self.key_lock.lock().await;
        self.reset_if_transferred(home, seat).await?;
        let appended = self.store.append(vec![registration(home, seat)]).await;
        appended.map(drop)
    }

    /// Returns the cooperative that the caller acts for, and their seat in its group.
    fn seat_of(&self, caller: &Caller) -> Result<(Uuid, u32), Refusal> {
        let home = caller.acting()?.cooperative;
        let seat = self
            .accounts
            .seat_of(&self.store.group_of(home)?, &caller.wallet)
            .ok_or_else(|| Rule::Forbidden.because(detail!("seat-has-ended")))?;
        Ok((home, seat))
    }

    pub fn seat_of_initiator(&self, head: &Head) -> Option<(String, u32)> {
        let home = head.initiator.cooperative;
        let member = head.initiator.member?;
        let address = self.store.group_of(home).ok()?;
        let model = self.chain.model();
        let group = model.groups.get(&address)?;
        let registered = self
            .store
            .read(|state| Some(state.get(member)?.member()?.seat));
        // A steward, or a member who has only used the API or another server, may have no record here.
        let mut seats = group.state.seats.iter().map(|seat| seat.seat.0);
        let seat = registered.or_else(|| seats.find(|seat| Member::id(home, *seat) == member))?;
        let successions = self.successions.get(group, Group::changes_of_person);
        let transferred_at = successions.get(&SeatId(seat)).map(|since| utc(since.at));
        transferred_at
            .is_none_or(|at| at < head.created_at)
            .then_some((address, seat))
    }

    /// Registers the caller as a member of their cooperative if necessary, and stores their profile.
    pub async fn enrol(
        &self,
        caller: &Caller,
        key: &str,
        personal: &Personal,
    ) -> Result<Vec<Event>, Refusal> {
        caller.needs(Permission::Apply)?;
        check_idempotency_key(key)?;
        personal.check()?;
        let (home, seat) = self.seat_of(caller)?;
        let (id, _guard) = (Member::id(home, seat), self.key_lock.lock().await);
        self.reset_if_transferred(home, seat).await?;
        // Addresses are unique only within a cooperative, so that a refusal doesn't reveal another's members.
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
            .fetch_optional(self.store.database().pool(Service::Identity))
            .await
            .map_err(DatabaseError::from)?
            .is_none();
        ensure!(is_free, Duplicate, "email-taken");
        let secret = self.keys.get_or_create(id, home).await?;
        let stored = self.keys.wrap(id, home, &secret).await?;
        let mut row = json!({ "id": id, "readers": home, "secret": stored });
        self.store
            .database()
            .upsert(Service::Identity, "member_keys", &[row.clone()])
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
        let events = self
            .store
            .append(vec![registration(home, seat), changed])
            .await?;
        // Hash the address in the latest profile, which a repeated key doesn't change.
        row["email_hash"] = email_hash(
            &self
                .decrypt_profile(&self.store.aggregate(caller, id)?)
                .await?,
        )
        .into();
        self.store
            .database()
            .upsert(Service::Identity, "member_keys", &[row])
            .await?;
        Ok(events)
    }

    /// Returns a member's profile to that member, or to a caller who may assign their roles.
    pub async fn profile(&self, caller: &Caller, member: Uuid) -> Result<Personal, Refusal> {
        let found = self.authorized_member(caller, member)?;
        if let Some(Member { seat, .. }) = found.member() {
            let _guard = self.key_lock.lock().await;
            self.reset_if_transferred(found.head.home, *seat).await?;
        }
        self.decrypt_profile(&found).await
    }

    /// Destroys a member's key, and unbinds their accounts at the identity provider.
    pub async fn erase(&self, caller: &Caller, member: Uuid) -> Result<(), Refusal> {
        let (member, _guard) = (
            self.authorized_member(caller, member)?,
            self.key_lock.lock().await,
        );
        self.shred(&member.head).await
    }

    /// Returns the profile of a seat's holder and the IDs of their bound accounts, whoever is asking.
    pub async fn profile_of_seat(
        &self,
        home: Uuid,
        seat: u32,
    ) -> Result<(Personal, Vec<String>), Refusal> {
        let _guard = self.key_lock.lock().await;
        self.reset_if_transferred(home, seat).await?;
        let id = Member::id(home, seat);
        let accounts = sqlx::query_scalar("SELECT id FROM identities WHERE member_id = $1")
            .bind(id.to_string())
            .fetch_all(self.store.database().pool(Service::Identity))
            .await
            .map_err(DatabaseError::from)?;
        let personal = match self.latest(id).await? {
            Some(member) => self.decrypt_profile(&member).await?,
            None => Personal::default(),
        };
        Ok((personal, accounts))
    }

    /// Returns the bookings that a seat's holder has asked for since a Unix time. It reads all of the cooperative's.
    pub async fn bookings_of_seat(
        &self,
        home: Uuid,
        seat: u32,
        since: i64,
    ) -> Result<Vec<BookingRequest>, Refusal> {
        let member = Some(Member::id(home, seat));
        let log = self.store.log();
        let mut own = Vec::new();
        for event_type in ["booking_requested", "booking_queued"] {
            let mut query = EventQuery {
                event_type: Some(event_type.to_owned()),
                ..EventQuery::default()
            };
            loop {
                let page = log.entries(Some(home), &query, &[], PAGE_SIZE).await?;
                let Some(last) = page.last() else { break };
                query.after = Some(last.position);
                for entry in page {
                    let event = entry.event()?;
                    if let Fact::BookingRequested(request) | Fact::BookingQueued(request) =
                        event.fact
                        && event.initiator.member == member
                        && event.timestamp.timestamp() >= since
                    {
                        own.push(request);
                    }
                }
            }
        }
        Ok(own)
    }

    /// Like [`Self::erase`] for a seat's holder, whoever is asking.
    pub async fn erase_seat(&self, home: Uuid, seat: u32) -> Result<(), Refusal> {
        let _guard = self.key_lock.lock().await;
        let id = Member::id(home, seat);
        let has_profile = |found: &Aggregate| {
            found
                .member()
                .is_some_and(|member| member.profile.is_some())
        };
        match self.latest(id).await?.filter(has_profile) {
            Some(member) => self.shred(&member.head).await,
            None => self.delete_credentials(id).await,
        }
    }

    /// Returns a member's aggregate, including any change that another process has made.
    async fn latest(&self, id: Uuid) -> Result<Option<Aggregate>, Refusal> {
        self.store.catch_up().await?;
        self.store.try_read(|state| Ok(state.get(id).cloned()))
    }

    /// Returns a member's aggregate if the caller may manage their profile.
    fn authorized_member(&self, caller: &Caller, id: Uuid) -> Result<Aggregate, Refusal> {
        let member = self.store.aggregate(caller, id)?;
        ensure!(member.kind() == Kind::Member, Unknown, "no-member", id);
        if caller.actor.and_then(|actor| actor.member) != Some(id) {
            caller.needs(Permission::AssignRoles)?;
            ensure!(
                caller.cooperative() == Some(member.head.home)
                    || caller.may_everywhere(Permission::AssignRoles),
                Forbidden,
                "member-of-another-cooperative",
                id
            );
        }
        Ok(member)
    }

    /// Resets a seat that has passed to another person, so that the new holder inherits no profile, accounts or roles.
    /// The caller must hold `key_lock`.
    async fn reset_if_transferred(&self, home: Uuid, seat: u32) -> Result<(), Refusal> {
        let (model, group) = (self.chain.model(), self.store.group_of(home)?);
        let successions = (model.groups.get(&group))
            .map(|group| self.successions.get(group, Group::changes_of_person));
        match successions.and_then(|all| all.get(&SeatId(seat)).copied()) {
            Some(since) => self.reset_seat(home, seat, since).await,
            None => Ok(()),
        }
    }

    /// Resets a transferred seat, once for each transfer. The caller must hold `key_lock`.
    async fn reset_seat(&self, home: Uuid, seat: u32, since: Succession) -> Result<(), Refusal> {
        let id = Member::id(home, seat);
        let key = match since.proposal {
            Some(proposal) => format!("succeed {id} {proposal}"),
            None => format!("succeed {id} at {}", since.height),
        };
        let roles = [Role::Member].into();
        let reset = Command::new(
            Actor::server(home),
            &key,
            Some(id),
            Fact::RolesAssigned(Roles { roles }),
        );
        let is_done = || self.is_reset_recorded(reset.event_id);
        if !is_done().await? {
            // Another process may have reset the seat, and the stored key would then be the new holder's.
            self.store.catch_up().await?;
        }
        if is_done().await? {
            return Ok(());
        }
        if let Some(before) = self
            .store
            .try_read(|state| Ok(state.get(id).map(|one| one.head.clone())))?
        {
            self.shred(&before).await?;
        }
        self.store
            .append(vec![registration(home, seat), reset])
            .await
            .map(drop)
    }

    async fn is_reset_recorded(&self, event: Uuid) -> Result<bool, Refusal> {
        let mut resets = self.resets.lock().await;
        if !resets.contains(&event) && !self.store.log().find(&[event]).await?.is_empty() {
            resets.insert(event);
        }
        Ok(resets.contains(&event))
    }

    /// Deletes a member's key and bound accounts, and records the erasure. The caller must hold `key_lock`.
    async fn shred(
        &self,
        Head {
            id, home, version, ..
        }: &Head,
    ) -> Result<(), Refusal> {
        self.delete_credentials(*id).await?;
        self.store
            .append(vec![Command::new(
                Actor::server(*home),
                &format!("erase {id} {version}"),
                Some(*id),
                Fact::MemberErased(Nothing {}),
            )])
            .await
            .map(drop)
    }

    async fn delete_credentials(&self, member: Uuid) -> Result<(), Refusal> {
        for statement in [
            "DELETE FROM member_keys WHERE id = $1",
            "DELETE FROM identities WHERE member_id = $1",
        ] {
            sqlx::query(statement)
                .bind(member.to_string())
                .execute(self.store.database().pool(Service::Identity))
                .await
                .map_err(DatabaseError::from)?;
        }
        Ok(())
    }

    /// Resets every seat that a decision has transferred to another holder.
    pub(crate) async fn reset_transferred_seats(&self) -> Result<(), Refusal> {
        let (model, _guard) = (self.chain.model(), self.key_lock.lock().await);
        for group in model.groups.values() {
            let Some(home) = self.store.cooperative_of(group.address()) else {
                continue;
            };
            let successions = self.successions.get(group, Group::changes_of_person);
            for (&SeatId(seat), &since) in successions.iter() {
                let holder = group.state.seats.get(SeatId(seat));
                let has_left = holder.is_some_and(|one| one.left_at.is_some());
                if self.store.read(|state| {
                    // An evicted former member has no profile, so don't fetch them every second.
                    let member = if has_left {
                        state.get_in_memory(Member::id(home, seat))
                    } else {
                        state.get(Member::id(home, seat))
                    };
                    member.is_some() && self.accounts.serves(state, home)
                }) {
                    self.reset_seat(home, seat, since).await?;
                }
            }
        }
        Ok(())
    }

    /// Erases the profiles of members who left more than [`PROFILE_RETENTION`] ago. Former members without a profile
    /// then leave memory.
    pub(crate) async fn erase_departed(&self) -> Result<(), Refusal> {
        let (model, _guard) = (self.chain.model(), self.key_lock.lock().await);
        let has_profile = |one: &Aggregate| one.member().is_some_and(|it| it.profile.is_some());
        let is_expired = |at: u64| PROFILE_RETENTION.after(at) <= model.now.at;
        let expired: Vec<Head> = self.store.read(|state| {
            state
                .in_memory_of(Kind::Member)
                .filter(|one| {
                    has_profile(one) && left_at(&model, state, one).is_some_and(is_expired)
                })
                .map(|one| one.head.clone())
                .collect()
        });
        for member in &expired {
            self.shred(member).await?;
        }
        self.store.retire(|state| {
            state
                .in_memory_of(Kind::Member)
                .filter(|one| !has_profile(one) && left_at(&model, state, one).is_some())
                .collect()
        });
        Ok(())
    }

    /// Wraps every member's key with their group's current account.
    pub(crate) async fn rewrap_keys(&self) -> Result<(), Refusal> {
        self.keys.rewrap().await
    }

    /// Decrypts a member's profile. Returns an empty one if the key is gone.
    pub(crate) async fn decrypt_profile(&self, member: &Aggregate) -> Result<Personal, Refusal> {
        let key = self.keys.get(member.head.id, member.head.home).await?;
        let both = key.zip(member.member().and_then(|one| one.profile.as_ref()));
        Ok(both
            .and_then(|(key, profile)| key.decrypt(&profile.ciphertext))
            .and_then(|text| serde_json::from_slice(text.as_bytes()).ok())
            .unwrap_or_default())
    }
}

/// Returns when a member's seat ended, in Unix seconds.
fn left_at(model: &Model, state: &State, member: &Aggregate) -> Option<u64> {
    let group = model.group(state.group_of(member.head.home)?)?;
    group
        .state
        .seats
        .get(SeatId(member.member()?.seat))?
        .left_at
}

/// Builds the idempotent command that registers a seat's member.
fn registration(home: Uuid, seat: u32) -> Command {
    let id = Member::id(home, seat);
    let fact = Fact::MemberRegistered(Enrolment { seat });
    Command::new(Actor::server(home), &format!("enrol {id}"), Some(id), fact)
}
