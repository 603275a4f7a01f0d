//! Members and their personal data, which is in the log only under a key that can be destroyed.

use base64::prelude::{BASE64_STANDARD, Engine};
use folkmoot_commons::wire::{Accepted, Personal};
use folkmoot_commons::{
    Actor, Aggregate, Caller, Command, Enrolment, Fact, Head, Kind, Member, Nothing, Permission,
    Profile, Refusal, Rule, ensure,
};
use folkmoot_rules::{SeatId, Seconds};
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::hmac;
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
        let secret = self
            .secret_of(id)
            .await?
            .unwrap_or_else(|| hex::encode(rand::random::<[u8; 32]>()));
        let mut row = json!({ "id": id, "readers": home, "secret": secret });
        self.database
            .keep(Service::Identity, "member_keys", &[row.clone()])
            .await?;
        let profile = encrypt(&secret, personal)
            .ok_or_else(|| Rule::Unavailable.because("the profile can't be encrypted"))?;
        let command = |key: String, fact| Command::new(Actor::server(home), &key, Some(id), fact);
        let events = self
            .write(vec![
                command(
                    format!("enrol {id}"),
                    Fact::MemberRegistered(Enrolment { seat }),
                ),
                command(format!("profile {id} {key}"), Fact::ProfileChanged(profile)),
            ])
            .await?;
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
        Ok(self.opened(&self.entrusted(caller, member)?).await?)
    }

    /// Destroys a member's key, and forgets their accounts at the identity provider.
    ///
    /// # Errors
    /// As [`Hub::personal`].
    pub async fn erase(&self, caller: &Caller, member: Uuid) -> Result<(), Refusal> {
        self.shred(&self.entrusted(caller, member)?.head).await?;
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

    async fn shred(
        &self,
        Head {
            id, home, version, ..
        }: &Head,
    ) -> Result<(), Refusal> {
        let _turn = self.enrolling.lock().await;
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

    /// Erases those who left long ago, and old refusals.
    pub(crate) async fn forget(&self) -> Result<(), Refusal> {
        let model = self.model();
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
    pub(crate) async fn opened(&self, member: &Aggregate) -> Result<Personal, DatabaseError> {
        let both = self
            .secret_of(member.head.id)
            .await?
            .zip(member.member().and_then(|one| one.profile.as_ref()));
        Ok(both
            .and_then(|(secret, profile)| decrypt(&secret, profile))
            .unwrap_or_default())
    }

    async fn secret_of(&self, member: Uuid) -> Result<Option<String>, DatabaseError> {
        Ok(
            sqlx::query_scalar("SELECT secret FROM member_keys WHERE id = $1")
                .bind(member.to_string())
                .fetch_optional(self.database.of(Service::Identity))
                .await?,
        )
    }
}

fn derive(secret: &str, purpose: &str) -> hmac::Tag {
    hmac::sign(
        &hmac::Key::new(hmac::HMAC_SHA256, secret.as_bytes()),
        purpose.as_bytes(),
    )
}

fn cipher(secret: &str) -> Option<LessSafeKey> {
    UnboundKey::new(&CHACHA20_POLY1305, derive(secret, "key").as_ref())
        .ok()
        .map(LessSafeKey::new)
}

/// The nonce is derived from the text: a command that comes again has the same content, and no two texts share a nonce.
fn encrypt(secret: &str, personal: &Personal) -> Option<Profile> {
    let text = json!(personal).to_string();
    let nonce: [u8; NONCE_LEN] = *derive(secret, &format!("nonce {text}"))
        .as_ref()
        .first_chunk()?;
    let mut bytes = text.into_bytes();
    cipher(secret)?
        .seal_in_place_append_tag(
            Nonce::assume_unique_for_key(nonce),
            Aad::empty(),
            &mut bytes,
        )
        .ok()?;
    Some(Profile {
        ciphertext: BASE64_STANDARD.encode([&nonce[..], &bytes].concat()),
    })
}

fn decrypt(secret: &str, profile: &Profile) -> Option<Personal> {
    let mut bytes = BASE64_STANDARD.decode(&profile.ciphertext).ok()?;
    let (nonce, sealed) = bytes.split_first_chunk_mut()?;
    serde_json::from_slice(
        cipher(secret)?
            .open_in_place(Nonce::assume_unique_for_key(*nonce), Aad::empty(), sealed)
            .ok()?,
    )
    .ok()
}
