//! Clients for NATS JetStream and Kafka.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use async_nats::jetstream;
use folkmoot_outbound::tls::{client_config, system_roots_and};
use rskafka::client::partition::{Compression, PartitionClient, UnknownTopicHandling};
use rskafka::client::{ClientBuilder, Credentials, SaslConfig};
use secrecy::ExposeSecret;
use uuid::Uuid;

use super::address::{Address, Kind, Mechanism};

pub(super) type BrokerError = Box<dyn std::error::Error + Send + Sync>;

/// How long the broker may take to accept a connection, or to acknowledge one message.
pub(super) const TIMEOUT: Duration = Duration::from_secs(30);
/// The number of partitions in a Kafka topic that we create.
const PARTITIONS: i32 = 3;
/// How long Kafka's client retries a request before it reports the error.
const RETRY_DEADLINE: Duration = Duration::from_secs(10);

pub(super) struct Message {
    /// The event's position in its log.
    pub position: u64,
    pub topic: &'static str,
    pub id: Uuid,
    /// Messages with the same stream id stay in order.
    pub stream: Uuid,
    pub payload: String,
}

pub(super) enum Broker {
    Nats(Box<jetstream::Context>),
    Kafka(BTreeMap<&'static str, Vec<PartitionClient>>),
}

impl Broker {
    /// Connects, and creates the stream or topics if they don't exist. Trusts the PEM `authorities` as well as the
    /// system's.
    pub async fn connect(
        address: &Address,
        authorities: &[u8],
        topics: &[&'static str],
    ) -> Result<Self, BrokerError> {
        let tls = address
            .uses_tls
            .then(|| system_roots_and(authorities).map(client_config))
            .transpose()?;
        let login = address.login.as_ref();
        let login =
            login.map(|(user, password)| (user.clone(), password.expose_secret().to_owned()));
        match address.kind {
            Kind::Nats => {
                let mut options = async_nats::ConnectOptions::new();
                if let Some((user, password)) = login {
                    options = options.user_and_password(user, password);
                }
                if let Some(tls) = tls {
                    options = options.require_tls(true).tls_client_config(tls);
                }
                Self::nats(options.connect(&address.servers).await?, topics).await
            }
            Kind::Kafka(mechanism) => {
                let mut client = ClientBuilder::new(address.servers.clone());
                if let Some((user, password)) = login {
                    let sasl = match mechanism {
                        Mechanism::Plain => SaslConfig::Plain,
                        Mechanism::ScramSha256 => SaslConfig::ScramSha256,
                        Mechanism::ScramSha512 => SaslConfig::ScramSha512,
                    };
                    client = client.sasl_config(sasl(Credentials::new(user, password)));
                }
                if let Some(tls) = tls {
                    client = client.tls_config(Arc::new(tls));
                }
                // By default the client retries forever, and never reports a wrong password or certificate.
                let client = client.backoff_config(rskafka::BackoffConfig {
                    deadline: Some(RETRY_DEADLINE),
                    ..Default::default()
                });
                Self::kafka(client.build().await?, topics).await
            }
        }
    }

    async fn nats(
        client: async_nats::Client,
        topics: &[&'static str],
    ) -> Result<Self, BrokerError> {
        let mut context = jetstream::new(client);
        context.set_timeout(TIMEOUT);
        let subjects = topics.iter().map(ToString::to_string).collect();
        context
            .get_or_create_stream(jetstream::stream::Config {
                name: "ICN".to_owned(),
                subjects,
                ..Default::default()
            })
            .await?;
        Ok(Self::Nats(Box::new(context)))
    }

    async fn kafka(
        client: rskafka::client::Client,
        topics: &[&'static str],
    ) -> Result<Self, BrokerError> {
        let (known, mut all) = (client.list_topics().await?, BTreeMap::<_, Vec<_>>::new());
        for name in topics.iter().copied() {
            let partitions = known
                .iter()
                .find(|topic| topic.name == name)
                .map(|topic| topic.partitions.clone());
            if partitions.is_none() {
                // A replication factor of -1 means the cluster's default.
                client
                    .controller_client()?
                    .create_topic(name, PARTITIONS, -1, 10_000)
                    .await?;
            }
            for partition in partitions.unwrap_or_else(|| (0..PARTITIONS).collect()) {
                all.entry(name).or_default().push(
                    client
                        .partition_client(name, partition, UnknownTopicHandling::Retry)
                        .await?,
                );
            }
        }
        Ok(Self::Kafka(all))
    }

    /// Returns once the broker has acknowledged the message.
    pub async fn send(&self, message: &Message) -> Result<(), BrokerError> {
        let (id, payload) = (message.id.to_string(), message.payload.clone());
        match self {
            Self::Nats(context) => {
                let mut headers = async_nats::HeaderMap::new();
                headers.insert(async_nats::header::NATS_MESSAGE_ID, id);
                context
                    .publish_with_headers(message.topic, headers, payload.into())
                    .await?
                    .await?;
            }
            Self::Kafka(topics) => {
                let partitions = topics
                    .get(message.topic)
                    .ok_or("a topic has no partition")?;
                let record = rskafka::record::Record {
                    key: Some(message.stream.to_string().into()),
                    value: Some(payload.into()),
                    headers: [("event_id".to_owned(), id.into())].into(),
                    timestamp: std::time::SystemTime::now().into(),
                };
                partitions[message.stream.as_u128() as usize % partitions.len()]
                    .produce(vec![record], Compression::NoCompression)
                    .await?;
            }
        }
        Ok(())
    }
}
