//! The rule for a step that needs a second member.
//!
//! Two voting members must endorse it. In a group of one, that member is enough. In a group of two, one member is enough
//! after 14 days without an objection. A script's token never counts.

use folkmoot_database::internal::from_row;
use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, Seconds};

use crate::base::context::{Caller, Context};
use crate::base::database::{Database, Flag};
use crate::base::error::Error;
use crate::base::permissions::{Office, Operation, acts_as_member};

/// How long the other member of a group of two has to object.
const SILENCE: Seconds = Seconds::days(14);
/// How long only the other officers are asked.
const OFFICERS_FIRST: Seconds = Seconds::days(14);

#[derive(Clone)]
struct Answer {
    seat: u32,
    objects: bool,
    at: u64,
    /// 0 if it never suffices without a second member.
    suffices_at: u64,
}

from_row!(Answer { seat as i64, objects as Flag, at as i64, suffices_at as i64 });

/// The members' answers about one step.
pub(crate) struct Endorsements<'g> {
    group: &'g Group,
    /// Oldest first.
    answers: Vec<Answer>,
    now: u64,
}

impl<'g> Endorsements<'g> {
    pub(crate) async fn load(
        cx: Context<'_>,
        group: &'g Group,
        subject: &str,
    ) -> Result<Self, Error> {
        let endorsements = Self::read(cx, group, subject).await?;
        cx.note_deadline(endorsements.agreed_at());
        Ok(endorsements)
    }

    /// Like [`Self::load`], but notes no deadline.
    pub(crate) async fn read(
        cx: Context<'_>,
        group: &'g Group,
        subject: &str,
    ) -> sqlx::Result<Self> {
        let db = cx.db;
        let query = sqlx::query_as::<_, Answer>(
            "SELECT seat, objects, at, suffices_at FROM endorsements WHERE grp = $1 AND subject = $2 ORDER BY at, seat",
        );
        let query = query.bind(group.address()).bind(subject);
        let key = format!("endorsements/{}/{subject}", group.address());
        let read = Box::pin(query.fetch_all(db.readers()));
        let mut answers = db.cached(key, read).await?;
        for answer in answers
            .iter_mut()
            .filter(|answer| answer.suffices_at > answer.at)
        {
            let wait = answer.at..answer.suffices_at;
            answer.suffices_at = cx
                .registers
                .restrictions
                .end_of_wait(group.address(), &wait);
        }
        Ok(Self {
            group,
            answers,
            now: cx.now(),
        })
    }

    /// Counts the member who began the step, although they have stored no answer.
    pub(crate) fn count_as_first(&mut self, seat: SeatId) {
        if self.answer_of(seat).is_none() {
            let answer = Answer {
                seat: seat.0,
                objects: false,
                at: 0,
                suffices_at: 0,
            };
            self.answers.insert(0, answer);
        }
    }

    /// Returns the Unix time of the latest answer.
    pub(crate) fn answered_at(&self) -> Option<u64> {
        self.answers.last().map(|answer| answer.at)
    }

    /// Returns the Unix time from which the step is agreed. In a group of two, that can be in the future.
    pub(crate) fn agreed_at(&self) -> Option<u64> {
        let is_unopposed = self.objectors().is_empty();
        let mut in_favour = self.answers.iter().filter(|answer| !answer.objects);
        let alone = in_favour.clone().filter(|answer| {
            let was_only_member = answer.suffices_at == answer.at;
            answer.suffices_at > 0 && (is_unopposed || was_only_member)
        });
        let second = in_favour.nth(1).map(|answer| answer.at);
        alone.map(|answer| answer.suffices_at).chain(second).min()
    }

    pub(crate) fn is_agreed(&self) -> bool {
        // After a restore of the chain alone, an answer can be later than the last block.
        self.endorsers().len() > 1 || self.agreed_at().is_some_and(|at| at <= self.now)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.endorsers().is_empty()
    }

    pub(crate) fn endorsers(&self) -> Vec<SeatId> {
        let in_favour = self.answers.iter().filter(|answer| !answer.objects);
        in_favour.map(|answer| SeatId(answer.seat)).collect()
    }

    pub(crate) fn objectors(&self) -> Vec<SeatId> {
        let against = self.answers.iter().filter(|answer| answer.objects);
        against.map(|answer| SeatId(answer.seat)).collect()
    }

    fn answer_of(&self, seat: SeatId) -> Option<&Answer> {
        self.answers.iter().find(|answer| answer.seat == seat.0)
    }

    /// A member can endorse again if the group has since become small enough for that to matter.
    pub(crate) fn may_endorse(&self, cx: Context<'_>) -> bool {
        let Ok(seat) = require_voter(cx, self.group) else {
            return false;
        };
        let matters = self.answer_of(seat).is_none_or(|own| {
            let alone = suffices_at(self.group, seat, self.now);
            own.objects || alone.is_some_and(|at| at == self.now || own.suffices_at == 0)
        });
        matters && !self.is_agreed()
    }

    /// Whether the caller gets a task about a step that began at a Unix time. Officers who have yet to answer are
    /// asked first, and then every voter.
    pub(crate) fn asks(&self, cx: Context<'_>, began_at: u64) -> bool {
        let Ok(seat) = require_voter(cx, self.group) else {
            return false;
        };
        let mut officers = Office::Any.serving(cx, self.group);
        officers.retain(|officer| self.answer_of(*officer).is_none());
        self.may_endorse(cx)
            && !self.objectors().contains(&seat)
            && (officers.is_empty()
                || officers.contains(&seat)
                || cx.has_reached(OFFICERS_FIRST.after(began_at)))
    }
}

/// Returns when an endorsement that is given now would suffice alone. The endorser counts even without a vote.
fn suffices_at(group: &Group, endorser: SeatId, now: u64) -> Option<u64> {
    let people = group
        .state
        .seats
        .held()
        .filter(|seat| !seat.holder.is_group());
    let voters = people.filter(|seat| acts_as_member(group, seat, now) || seat.seat == endorser);
    match voters.take(3).count() {
        1 => Some(now),
        2 => Some(SILENCE.after(now)),
        _ => None,
    }
}

pub(crate) fn require_session(cx: Context<'_>) -> Result<(), Error> {
    match cx.caller {
        Caller::Token { .. } => Err(Error::forbidden("session-required")),
        Caller::Anonymous | Caller::Wallet(_) => Ok(()),
    }
}

/// Returns the seat of a caller whose answer counts.
pub(crate) fn require_voter(cx: Context<'_>, group: &Group) -> Result<SeatId, Error> {
    // A treasurer needn't have a vote.
    if !cx.may(group, Operation::KeepBooks) {
        cx.require(group, Operation::ConfirmEntry)?;
    }
    require_session(cx)?;
    Ok(cx.member_of(group)?.seat)
}

/// Adds the caller's endorsement, which replaces their objection. Repeating it changes nothing.
pub(crate) async fn endorse<'g>(
    cx: Context<'_>,
    group: &'g Group,
    subject: &str,
) -> Result<Endorsements<'g>, Error> {
    endorse_with_proof(cx, group, subject, "").await?;
    Endorsements::load(cx, group, subject).await
}

/// Like [`endorse`], and keeps the caller's signatures.
pub(crate) async fn endorse_with_proof(
    cx: Context<'_>,
    group: &Group,
    subject: &str,
    proof: &str,
) -> Result<(), Error> {
    let seat = require_voter(cx, group)?;
    let answer = Answer {
        seat: seat.0,
        objects: false,
        at: cx.now(),
        suffices_at: suffices_at(group, seat, cx.now()).unwrap_or(0),
    };
    let earlier = Endorsements::load(cx, group, subject).await?;
    if earlier.may_endorse(cx) {
        save(cx.db, group, subject, answer, proof).await?;
    }
    Ok(())
}

/// Replaces the caller's endorsement, and keeps silence from counting. Two other members can still agree.
pub(crate) async fn object(cx: Context<'_>, group: &Group, subject: &str) -> Result<(), Error> {
    let answer = Answer {
        seat: require_voter(cx, group)?.0,
        objects: true,
        at: cx.now(),
        suffices_at: 0,
    };
    if Endorsements::load(cx, group, subject).await?.is_agreed() {
        return Err(Error::missing("not-waiting"));
    }
    Ok(save(cx.db, group, subject, answer, "").await?)
}

async fn save(
    db: &Database,
    group: &Group,
    subject: &str,
    answer: Answer,
    proof: &str,
) -> sqlx::Result<()> {
    let upsert = sqlx::query(
        "INSERT INTO endorsements (grp, subject, seat, objects, at, suffices_at, proof) VALUES ($1, $2, $3, $4, $5, $6, $7) \
         ON CONFLICT (grp, subject, seat) DO UPDATE SET objects = $4, at = $5, suffices_at = $6, proof = $7",
    );
    upsert
        .bind(group.address())
        .bind(subject)
        .bind(i64::from(answer.seat))
        .bind(i64::from(answer.objects))
        .bind(answer.at.cast_signed())
        .bind(answer.suffices_at.cast_signed())
        .bind(proof)
        .execute(db.writer())
        .await
        .map(drop)
}

/// Returns the subjects that can have been agreed since a Unix time.
pub(crate) async fn subjects_since(
    db: &Database,
    group: &Group,
    since: u64,
) -> sqlx::Result<Vec<String>> {
    let query = sqlx::query_scalar(
        "SELECT DISTINCT subject FROM endorsements WHERE grp = $1 AND (at >= $2 OR suffices_at >= $2) ORDER BY subject",
    );
    let query = query.bind(group.address()).bind(since.cast_signed());
    query.fetch_all(db.readers()).await
}
