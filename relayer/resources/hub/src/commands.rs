//! Authorizes members' requests, and writes them locally or forwards them to their home server.

use std::sync::Arc;

use folkmoot_commons::wire::{Accepted, Request, Reservation};
use folkmoot_commons::{
    Actor, Caller, Command, Complaint, Event, Fact, Head, Member, Motion, Permission, Refusal,
    Registration, Rule, Tender, authorize, ensure,
};
use folkmoot_detail::detail;
use tracing::Span;
use tracing::field::Empty;
use uuid::Uuid;

use crate::chain::{ChainReader, GroupAccounts};
use crate::event_store::{EventStore, check_batch_size, check_idempotency_key};
use crate::federation::FederationClient;
use crate::governance::Motions;

/// Whether a tender is books in its own currency, which count in that currency's smallest unit.
fn is_own_books(tender: &Tender) -> bool {
    tender.units_per_cent == 1 && tender.denom == folkmoot_api::books::denom(tender.currency.into())
}

pub(crate) struct Commands {
    chain: Arc<ChainReader>,
    accounts: Arc<GroupAccounts>,
    store: Arc<EventStore>,
    motions: Arc<Motions>,
    federation: Arc<FederationClient>,
}

impl Commands {
    pub fn new(
        chain: &Arc<ChainReader>,
        accounts: &Arc<GroupAccounts>,
        store: &Arc<EventStore>,
        motions: &Arc<Motions>,
        federation: &Arc<FederationClient>,
    ) -> Self {
        Self {
            chain: Arc::clone(chain),
            accounts: Arc::clone(accounts),
            store: Arc::clone(store),
            motions: Arc::clone(motions),
            federation: Arc::clone(federation),
        }
    }

    /// Records a fact under an idempotency key.
    ///
    /// Repeating the key returns the same event. Reusing it with different content is refused.
    pub async fn submit(
        &self,
        caller: &Caller,
        key: &str,
        request: impl Into<Request>,
    ) -> Result<Accepted, Refusal> {
        self.accepted(
            self.submit_all(caller, vec![(key.to_owned(), request.into())])
                .await?,
        )
    }

    /// Books a resource, once or as a series.
    pub async fn reserve(
        &self,
        caller: &Caller,
        key: &str,
        resource: Uuid,
        reservation: &Reservation,
    ) -> Result<Accepted, Refusal> {
        // Every booking carries the series id, so reusing the key for a longer or shorter series counts as different
        // content.
        let series = caller
            .acting()?
            .event_id(&format!("{key} {}", serde_json::json!(reservation.series)));
        let keys = (0..).map(|nth| {
            if nth == 0 {
                key.to_owned()
            } else {
                format!("{series}/{nth}")
            }
        });
        self.accepted(
            self.submit_all(
                caller,
                keys.zip(reservation.requests(resource, series)?).collect(),
            )
            .await?,
        )
    }

    /// Records several facts atomically, each with its own idempotency key.
    #[tracing::instrument(
        name = "command",
        skip_all,
        fields(
            facts = requests.len(),
            event_type = requests.first().map(|(_, first)| first.fact.name()),
            aggregate_id = Empty,
            refusal = Empty,
        )
    )]
    pub async fn submit_all(
        &self,
        caller: &Caller,
        requests: Vec<(String, Request)>,
    ) -> Result<Vec<Event>, Refusal> {
        let named = requests.first().and_then(|(_, first)| first.aggregate_id);
        let written = self.write(caller, requests).await;
        let first = written.iter().flatten().next();
        let id = first.map(|event| event.aggregate_id).or(named);
        let span = Span::current();
        span.record("aggregate_id", id.map(tracing::field::display));
        // The detail can quote what a member wrote, so only the rule is recorded.
        span.record(
            "refusal",
            written.as_ref().err().map(|refusal| refusal.rule.as_str()),
        );
        written
    }

    async fn write(
        &self,
        caller: &Caller,
        requests: Vec<(String, Request)>,
    ) -> Result<Vec<Event>, Refusal> {
        check_batch_size(requests.len())?;
        let own_group = caller
            .cooperative()
            .and_then(|own| self.store.group_of(own).ok());
        ensure!(
            own_group.is_none_or(|group| !self.accounts.is_suspended(&group)),
            Forbidden,
            "group-suspended"
        );
        let changed = requests.iter().filter_map(|(_, one)| one.aggregate_id);
        self.store.read(|state| state.prefetch(changed));
        let mut commands = Vec::new();
        for (key, request) in requests {
            commands.push(self.build_command(caller, &key, request).await?);
        }
        let referenced = commands.iter().flat_map(|one| one.fact.references());
        self.store.read(|state| state.prefetch(referenced));
        self.check_audience(caller, &commands)?;
        let mut servers = commands
            .iter()
            .map(|command| {
                self.store
                    .try_read(|state| self.accounts.home_server(state, command))
            })
            .collect::<Result<Vec<_>, _>>()?;
        servers.dedup();
        ensure!(servers.len() == 1, Invalid, "batch-for-several-servers");
        let mut server = servers.pop().flatten();
        if server.is_some() {
            // A repeated key is answered from the local log, even if the home server is down.
            let ids: std::collections::BTreeSet<_> =
                commands.iter().map(|one| one.event_id).collect();
            let ids: Vec<_> = ids.into_iter().collect();
            let known = Box::pin(self.store.log().find(&ids)).await?;
            server = server.filter(|_| known.len() < ids.len());
        }
        match server {
            None => self.store.append(commands).await,
            Some(server) => {
                self.check_homes(&commands)?;
                // Rarely used large futures are boxed here, so that they don't enlarge every command's future.
                Box::pin(self.federation.forward(&server, commands)).await
            }
        }
    }

    /// Hides the records of cooperatives that aren't the caller's partners. The rules know only about participants.
    fn check_audience(&self, caller: &Caller, commands: &[Command]) -> Result<(), Refusal> {
        self.store.try_read(|state| {
            let audience = std::cell::LazyCell::new(|| self.chain.audience(state, caller));
            for command in commands {
                let changed = Some(command.aggregate_id).filter(|id| *id != command.event_id);
                for id in command.fact.references().chain(changed) {
                    let shared = state.get(id).filter(|one| one.head.public);
                    ensure!(
                        shared.is_none_or(|one| audience.admits(one)),
                        Unknown,
                        "no-aggregate",
                        id
                    );
                }
            }
            Ok(())
        })
    }

    /// Refuses to create aggregates at a cooperative that has left the network. Its own server can't be trusted to
    /// refuse.
    fn check_homes(&self, commands: &[Command]) -> Result<(), Refusal> {
        let eligibility = self.store.eligibility();
        let mut new = commands
            .iter()
            .filter(|one| one.aggregate_id == one.event_id);
        self.store
            .read(|state| new.try_for_each(|one| eligibility.check_present(state, one.home(state))))
    }

    /// Fills in a dispute's respondents and visibility. A repeated key gets the original values, even if the agreement
    /// has changed.
    fn fill_respondents(
        &self,
        caller: &Caller,
        key: &str,
        complaint: &mut Complaint,
    ) -> Result<(), Refusal> {
        let (about, id) = (
            self.store.aggregate(caller, complaint.about)?,
            caller.acting()?.event_id(key),
        );
        let first = self.store.try_read(|state| {
            let dispute = state.get(id).and_then(|one| one.dispute());
            Ok(dispute.map(|one| one.complaint.clone()))
        })?;
        (complaint.public, complaint.against) = match first {
            Some(first) => (first.public, first.against),
            None => (about.mutual_aid().is_some(), about.head.participants),
        };
        Ok(())
    }

    /// Stops members from confirming their own labour through a seat in another cooperative.
    fn check_witness(&self, caller: &Caller, labour: Uuid) -> Result<(), Refusal> {
        let Head {
            home,
            initiator,
            title,
            ..
        } = self.store.aggregate(caller, labour)?.head;
        let model = self.chain.model();
        let seat = model
            .group(&self.store.group_of(home)?)
            .and_then(|group| group.state.seats.last_of(&caller.wallet));
        ensure!(
            seat.is_none_or(|seat| initiator.member != Some(Member::id(home, seat.seat.0))),
            OwnLabour,
            "own-work",
            title = format!("{title:?}")
        );
        Ok(())
    }

    async fn build_command(
        &self,
        caller: &Caller,
        key: &str,
        request: Request,
    ) -> Result<Command, Refusal> {
        check_idempotency_key(key)?;
        let Request {
            aggregate_id,
            expected_version,
            mut fact,
        } = request;
        let actor = match (&mut fact, aggregate_id) {
            (Fact::CooperativeProposed(registration), None) => {
                return Box::pin(self.build_registration(caller, key, registration.clone())).await;
            }
            (Fact::DisputeRaised(complaint), _) => {
                self.fill_respondents(caller, key, complaint)?;
                caller.acting()?
            }
            (Fact::LabourConfirmed(_), Some(labour)) => {
                self.check_witness(caller, labour)?;
                caller.acting()?
            }
            (Fact::RolesAssigned(_), Some(member))
                if caller.may_everywhere(Permission::AssignRoles) =>
            {
                Actor::server(self.store.aggregate(caller, member)?.head.home)
            }
            _ => caller.acting()?,
        };
        let command = Command {
            expected_version,
            ..Command::new(actor, key, aggregate_id, fact)
        };
        self.store
            .try_read(|state| authorize(state, caller, &command))?;
        Ok(command)
    }

    /// Builds the command that registers a cooperative. The event's id becomes the cooperative's id.
    async fn build_registration(
        &self,
        caller: &Caller,
        key: &str,
        registration: Registration,
    ) -> Result<Command, Refusal> {
        caller.needs(Permission::Apply)?;
        let (group, wallet) = (&registration.group, &caller.wallet);
        let seat = self
            .accounts
            .seat_of(group, wallet)
            .ok_or_else(|| Rule::Forbidden.because(detail!("no-seat-in-group", wallet, group)))?;
        ensure!(
            self.chain.is_invited(group) || self.chain.has_joined(group).await?,
            Forbidden,
            "group-not-in-network",
            group,
            network = self.chain.network
        );
        ensure!(
            folkmoot_chain::is_denom(&registration.tender.denom)
                || is_own_books(&registration.tender),
            Invalid,
            "denom-invalid",
            denom = format!("{:?}", registration.tender.denom)
        );
        // Peers would ignore a server that can't sign for the group.
        self.accounts.seal(group, "folkmoot trial").await?;
        let id = Uuid::new_v5(
            &Uuid::NAMESPACE_URL,
            format!("folkmoot:{wallet}/{key}").as_bytes(),
        );
        let id = uuid::Builder::from_custom_bytes(id.into_bytes()).into_uuid();
        self.store
            .read(|state| registration.check_unique(state, id))?;
        let actor = Actor {
            cooperative: id,
            member: Some(Member::id(id, seat)),
        };
        Ok(Command {
            event_id: id,
            ..Command::new(
                actor,
                key,
                Some(id),
                Fact::CooperativeProposed(registration),
            )
        })
    }

    /// Builds the response to a write, including the proposals that its motion needs.
    pub fn accepted(&self, events: Vec<Event>) -> Result<Accepted, Refusal> {
        let first = events
            .first()
            .ok_or_else(|| Rule::Unavailable.because(detail!("no-event-written")))?;
        let document = format!("{}{}", Motion::PREFIX, first.event_id);
        let head = self
            .store
            .read(|state| state.get(first.aggregate_id).map(|one| one.head.clone()));
        // A key that is repeated after the vote must give the same `requires_voting`.
        let was_adopted = head
            .iter()
            .flat_map(|head| &head.proofs)
            .any(|proof| proof.document == document);
        let moved = head.filter(|head| {
            head.motion
                .as_ref()
                .is_some_and(|motion| motion.document == document)
        });
        let to_sign = moved
            .as_ref()
            .map(|head| self.motions.to_sign(head))
            .unwrap_or_default();
        Ok(Accepted {
            success: true,
            event_id: first.event_id,
            aggregate_id: first.aggregate_id,
            requires_voting: moved.is_some() || was_adopted || first.fact.proposes(),
            to_sign,
            events,
        })
    }
}
