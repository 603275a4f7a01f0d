//! The gRPC services, with reflection and health checks.

mod codec;
mod outcomes;

use std::sync::Arc;
use std::time::Duration;

use folkmoot_commons::wire::{self, Results};
use folkmoot_commons::{Caller, Event, Refusal, Rule};
use folkmoot_hub::{DatabaseError, Entry, Hub};
use futures::stream::{self, BoxStream};
use futures::{FutureExt, Stream, StreamExt, TryStreamExt};
use serde_json::value::RawValue;
use serde_json::{Value, json};
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;
use tonic::transport::server::TcpIncoming;
use tonic::transport::{Identity, Server, ServerTlsConfig};
use tonic::{Code, Request, Response, Status};
use tonic_health::ServingStatus;
use tonic_health::server::HealthReporter;
use tracing::Instrument;

use self::icn::event_store_server::{EventStore, EventStoreServer};
use self::icn::governance_server::{Governance, GovernanceServer};
use self::icn::outcomes_server::OutcomesServer;
use self::icn::{
    BatchResult, EconomicEvent, EventBatch, EventQuery, EventResult, GovernanceResult, ProposalRef,
    VotingRequest, VotingSession,
};
use crate::parsing::{bearer, parse};

/// Messages, servers and clients of `schema/icn/icn.proto`.
#[allow(unused_qualifications, clippy::unwrap_used, reason = "generated")]
pub mod icn {
    // `cargo xtask gen` writes this file.
    include!("../../generated/icn.rs");
}

const TIMEOUT: Duration = Duration::from_secs(30);
/// The most bytes in one event's data. A fact's texts are limited to 16,000 bytes, and JSON can take six times as many.
const MAX_EVENT_DATA: usize = 128 * 1024;

/// Serves gRPC until `stop` is cancelled. `tls` is an optional certificate and its key, as PEM.
///
/// # Errors
/// The certificate or key is invalid, or the server fails.
pub async fn serve(
    hub: Arc<Hub>,
    listener: TcpListener,
    tls: Option<(Vec<u8>, Vec<u8>)>,
    stop: CancellationToken,
) -> Result<(), Box<dyn std::error::Error + Send + Sync>> {
    let (reporter, health) = tonic_health::server::health_reporter();
    report_health(&reporter, ServingStatus::NotServing).await;
    let becoming_ready = async {
        hub.ready().await;
        report_health(&reporter, ServingStatus::Serving).await;
    };
    let reflection = || {
        tonic_reflection::server::Builder::configure()
            .register_encoded_file_descriptor_set(include_bytes!("../../generated/icn.bin"))
            .register_encoded_file_descriptor_set(tonic_health::pb::FILE_DESCRIPTOR_SET)
    };
    let mut server = Server::builder().timeout(TIMEOUT);
    if let Some((certificate, key)) = tls {
        server = server.tls_config(
            ServerTlsConfig::new()
                .identity(Identity::from_pem(certificate, key))
                .timeout(TIMEOUT),
        )?;
    }
    let serving = server
        .add_service(health)
        .add_service(reflection().build_v1()?)
        .add_service(reflection().build_v1alpha()?)
        .add_service(EventStoreServer::new(Services(Arc::clone(&hub))))
        .add_service(GovernanceServer::new(Services(Arc::clone(&hub))))
        .add_service(OutcomesServer::new(Services(Arc::clone(&hub))))
        .serve_with_incoming_shutdown(
            TcpIncoming::from(listener).with_nodelay(Some(true)),
            stop.cancelled(),
        );
    // Don't wait for open streams, because one that follows the log never ends.
    let ended =
        stop.run_until_cancelled(futures::future::try_join(serving, becoming_ready.map(Ok)));
    ended.await.transpose()?;
    Ok(())
}

async fn report_health(reporter: &HealthReporter, status: ServingStatus) {
    // The empty name means the whole server.
    for service in ["", "icn.EventStore", "icn.Governance", "icn.Outcomes"] {
        reporter.set_service_status(service, status).await;
    }
}

struct Services(Arc<Hub>);

type RpcResult<T> = Result<Response<T>, Status>;

impl Services {
    /// Authenticates the caller, runs a handler in a span, and audits any refusal.
    async fn call<M, T, F: Future<Output = Result<T, Refusal>>>(
        &self,
        name: &str,
        request: Request<M>,
        work: impl FnOnce(Caller, M) -> F,
    ) -> RpcResult<T> {
        let (metadata, _, message) = request.into_parts();
        let caller = self.0.authenticate(bearer(metadata.as_ref())).await;
        let working = async { work(caller.clone()?, message).await };
        let done = working
            .instrument(tracing::info_span!("call", otel.name = name))
            .await;
        if let Some(refusal) = done.as_ref().err().cloned() {
            self.0.note(caller.as_ref().ok(), name, &refusal).await;
        }
        done.map(Response::new).map_err(status)
    }

    async fn append(
        &self,
        caller: Caller,
        events: Vec<EconomicEvent>,
    ) -> Result<BatchResult, Refusal> {
        Hub::check_batch_size(events.len())?;
        let request = |one: EconomicEvent| {
            folkmoot_commons::ensure!(
                one.event_data.len() <= MAX_EVENT_DATA,
                Invalid,
                "event-data-too-large",
                bytes = one.event_data.len(),
                limit = MAX_EVENT_DATA
            );
            let data: Value = serde_json::from_slice(&one.event_data).map_err(|error| {
                Rule::Invalid.because(format!("event_data is not valid JSON: {error}"))
            })?;
            let fact = parse(
                "the event",
                Value::from_iter([("event_type", one.event_type.into()), ("data", data)]),
            )?;
            Ok((
                one.event_id,
                wire::Request {
                    aggregate_id: id(one.aggregate_id)?,
                    expected_version: one.expected_version,
                    fact,
                },
            ))
        };
        let requests: Vec<_> = events
            .into_iter()
            .map(request)
            .collect::<Result<_, Refusal>>()?;
        let named: Vec<_> = requests
            .iter()
            .filter_map(|(_, one)| one.aggregate_id)
            .collect();
        let written = self.0.submit_all(&caller, requests).await;
        let written = written.map_err(|refusal| self.explain_unknown(&caller, &named, refusal))?;
        let result = |event: &Event| EventResult {
            ok: true,
            id: event.event_id.to_string(),
            aggregate_id: event.aggregate_id.to_string(),
        };
        Ok(BatchResult {
            results: written.iter().map(result).collect(),
        })
    }

    /// The message has a field for the id of what an event creates, so callers are tempted to choose one.
    fn explain_unknown(
        &self,
        caller: &Caller,
        named: &[uuid::Uuid],
        mut refusal: Refusal,
    ) -> Refusal {
        let is_unknown = |id: &uuid::Uuid| self.0.aggregate(caller, *id).is_err();
        if refusal.rule == Rule::Unknown && named.iter().any(is_unknown) {
            let advice = "to create one, leave aggregate_id empty, and the server assigns it";
            refusal.detail = format!("{refusal}; {advice}").into();
        }
        refusal
    }
}

#[tonic::async_trait]
impl EventStore for Services {
    type StreamEventsStream = BoxStream<'static, Result<EconomicEvent, Status>>;

    async fn append_event(&self, request: Request<EconomicEvent>) -> RpcResult<EventResult> {
        let response = self
            .call("AppendEvent", request, |caller, event| {
                self.append(caller, vec![event])
            })
            .await?;
        Ok(response.map(|mut batch| batch.results.pop().unwrap_or_default()))
    }

    async fn append_events(&self, request: Request<EventBatch>) -> RpcResult<BatchResult> {
        self.call("AppendEvents", request, |caller, batch| {
            self.0.run_heavy(self.append(caller, batch.events))
        })
        .await
    }

    async fn stream_events(
        &self,
        request: Request<EventQuery>,
    ) -> RpcResult<Self::StreamEventsStream> {
        let token = bearer(request.metadata().as_ref()).to_owned();
        let open = |_, message: EventQuery| async move {
            let query = wire::EventQuery {
                event_type: non_empty(message.event_type),
                aggregate_id: id(message.aggregate_id)?,
                after: Some(message.after),
                limit: None,
            };
            let pages = Arc::clone(&self.0).stream(token, query, message.follow);
            Ok(prefetch(pages)
                .map_ok(|page| stream::iter(page).map(to_message))
                .try_flatten()
                .map_err(status)
                .boxed())
        };
        self.call("StreamEvents", request, open).await
    }
}

#[tonic::async_trait]
impl Governance for Services {
    async fn initiate_voting(&self, request: Request<VotingRequest>) -> RpcResult<VotingSession> {
        let initiate = |caller, message: VotingRequest| async move {
            let signed = non_empty(message.signature).map(|signature| wire::Signature {
                signature: signature.into(),
                expires: message.expires,
            });
            let new = wire::NewProposal {
                aggregate_id: id(message.aggregate_id)?,
                title: non_empty(message.title),
                description: non_empty(message.description),
                signed,
            };
            let wire::Signing {
                text,
                expires,
                receipt,
                ..
            } = self.0.propose(&caller, new).await?;
            Ok(VotingSession {
                text,
                expires,
                receipt: receipt.unwrap_or_default(),
            })
        };
        self.call("InitiateVoting", request, initiate).await
    }

    async fn tally(&self, request: Request<ProposalRef>) -> RpcResult<GovernanceResult> {
        let tally = |caller, message: ProposalRef| async move {
            let id = id(message.id)?
                .unwrap_or_else(|| folkmoot_hub::proposal_id(&message.group, message.proposal));
            let Results {
                status,
                outcome,
                electorate,
                votes,
                ..
            } = self.0.results(&caller, id).await?;
            let mut result = GovernanceResult {
                id: id.to_string(),
                status,
                outcome,
                electorate,
                weights: [].into(),
            };
            for vote in votes {
                *result.weights.entry(vote.vote_type).or_default() += vote.vote_weight;
            }
            Ok(result)
        };
        self.call("Tally", request, tally).await
    }
}

/// Reads the next item while the previous one is being sent.
fn prefetch<T: Send + 'static>(
    items: impl Stream<Item = T> + Send + 'static,
) -> impl Stream<Item = T> {
    let (sender, receiver) = futures::channel::mpsc::channel(1);
    let (reading, wanted) = items.map(Ok).forward(sender).remote_handle();
    tokio::spawn(reading);
    // Dropping the handle cancels the reading task.
    receiver.chain(wanted.into_stream().flat_map(|_| stream::empty()))
}

fn non_empty(text: String) -> Option<String> {
    Some(text).filter(|text| !text.is_empty())
}

fn id(text: String) -> Result<Option<uuid::Uuid>, Refusal> {
    parse("an id", json!(non_empty(text)))
}

fn to_message(entry: Entry) -> Result<EconomicEvent, Refusal> {
    #[derive(serde::Deserialize)]
    struct Parts<'a> {
        event_id: String,
        aggregate_id: String,
        timestamp: String,
        #[serde(borrow)]
        data: &'a RawValue,
    }
    let Parts {
        event_id,
        aggregate_id,
        timestamp,
        data,
    } = serde_json::from_slice(entry.body.as_bytes()).map_err(DatabaseError::from)?;
    Ok(EconomicEvent {
        event_id,
        event_type: entry.event_type,
        aggregate_id,
        timestamp,
        event_data: data.get().into(),
        position: entry.position,
        record: entry.body.into(),
        expected_version: None,
    })
}

fn status(Refusal { rule, detail }: Refusal) -> Status {
    let code = match rule.status() {
        401 => Code::Unauthenticated,
        403 => Code::PermissionDenied,
        404 => Code::NotFound,
        409 => Code::FailedPrecondition,
        412 => Code::Aborted,
        503 => Code::Unavailable,
        _ => Code::InvalidArgument,
    };
    let mut status = Status::new(code, format!("{:.1000}", detail.as_str()));
    status.metadata_mut().insert(
        "folkmoot-rule",
        tonic::metadata::MetadataValue::from_static(rule.as_str()),
    );
    status
}
